//! The pages for people and REST, in addition to the gRPC service.

use std::sync::Arc;

use dctrl_api::{Gateway, Service};
use dctrl_auth::Identity;
use dctrl_engine::stopping::{self, Shutdown};
use dctrl_hosting::Hosting;
use dctrl_http::{Endpoint, Http, HttpError};
use dctrl_ui::components::{
    accent::{Accent, NoColour},
    pictures::{PictureError, Pictures},
};
use dctrl_vault::VaultHandle;
use dctrl_web::Site;
use thiserror::Error;
use tokio::sync::watch;

use crate::{
    config::{Config, Web},
    play_money,
};

/// Why there are no pages.
#[derive(Debug, Error)]
pub enum PagesError {
    /// The server.
    #[error("web: {0}")]
    Http(#[from] HttpError),
    /// The colour.
    #[error("web.accent: {0}")]
    Accent(#[from] NoColour),
    /// The pictures.
    #[error("web.pictures: {0}")]
    Pictures(#[from] PictureError),
    /// One of the two files of TLS.
    #[error("web.tls_certificate and web.tls_key belong together: set both")]
    HalfTls,
    /// A URL of pages, and its setting.
    #[error("{1}: {0:?} is no URL, such as https://mate.example.org")]
    Url(String, &'static str),
}

/// The settings of the pages, read and found good.
pub(crate) struct Pages {
    pub(crate) endpoint: Endpoint,
    https: Option<std::net::SocketAddr>,
    accent: Option<Accent>,
    pictures: Pictures,
    url: Option<String>,
    has_mail: bool,
    others: Vec<String>,
    origins: Vec<String>,
    chain_url: Option<String>,
}

/// A listener that is served.
pub(crate) struct Open {
    pub(crate) name: &'static str,
    pub(crate) http: Http,
    pub(crate) stop: watch::Sender<bool>,
}

impl Pages {
    /// What the settings say; nothing if there are to be no pages.
    pub(crate) fn new(config: &Config) -> Result<Option<Self>, PagesError> {
        let Web {
            listen: Some(listen),
            tls_certificate,
            tls_key,
            url,
            others,
            origins,
            accent,
            pictures,
        } = config.web.clone()
        else {
            return Ok(None);
        };
        if tls_certificate.is_some() != tls_key.is_some() {
            return Err(PagesError::HalfTls);
        }
        let own = tls_certificate.zip(tls_key);
        let api = || {
            let (certificate, key) = (&config.api.tls_certificate, &config.api.tls_key);
            certificate.clone().zip(key.clone())
        };
        // A proxy on this computer has the certificate.
        let tls = own.or_else(|| api().filter(|_| !listen.ip().is_loopback()));
        let others = others.iter().map(|other| origin(other, "web.others"));
        Ok(Some(Self {
            endpoint: Endpoint { listen, tls },
            https: config.https.listen,
            accent: accent.map(|text| text.parse()).transpose()?,
            pictures: pictures
                .map(|folder| Pictures::read(&folder))
                .transpose()?
                .unwrap_or_default(),
            url: url.map(|url| origin(&url, "web.url")).transpose()?,
            has_mail: !config.mail.host.is_empty(),
            others: others.collect::<Result<_, _>>()?,
            origins: origins
                .iter()
                .map(|one| origin(one, "web.origins"))
                .collect::<Result<_, _>>()?,
            chain_url: config.chain.simulated().map(str::to_owned),
        }))
    }

    /// Serves them.
    pub(crate) async fn open(
        self,
        gateway: Gateway,
        identity: Arc<Identity>,
        vault_handle: Option<VaultHandle>,
        hosting: Arc<Hosting>,
        server: Arc<dyn dctrl_web::server::Server>,
        certificates: Option<Arc<dctrl_http::Certificates>>,
    ) -> Result<Vec<Open>, PagesError> {
        let (stop, stopped) = watch::channel(false);
        // Strangers come here, whoever may read the API.
        let service = Arc::new(Service::new(gateway, true, stopped.clone()));
        let origins = self
            .url
            .iter()
            .chain(&self.others)
            .chain(&self.origins)
            .cloned()
            .collect();
        let socket = dctrl_api::sockets::router(Arc::clone(&service), origins);
        let site = Site {
            service,
            identity,
            hosting,
            play_money: self.chain_url.map(play_money::payer),
            url: self.url,
            vault: vault_handle,
            has_mail: self.has_mail,
            others: self.others,
            accent: self.accent,
            pictures: self.pictures,
            server,
            stopped: stopped.clone(),
        };
        let shutdown = || {
            let mut stopped = stopped.clone();
            // A dropped sender asks for the same.
            async move { drop(stopped.wait_for(|stopped| *stopped).await) }
        };
        let routes = dctrl_web::router(site, dctrl_manual::router()).merge(socket);
        let https = self
            .https
            .zip(certificates)
            .map(|(listen, it)| dctrl_http::serve_https(listen, it, routes.clone(), shutdown()));
        let all = https.transpose()?.into_iter().chain([dctrl_http::serve(
            self.endpoint,
            routes,
            shutdown(),
        )
        .await?]);
        Ok(all
            .map(|http| Open {
                name: "pages",
                http,
                stop: stop.clone(),
            })
            .collect())
    }
}

impl Open {
    pub(crate) async fn stop(self, shutdown: &mut Shutdown) {
        let _ = self.stop.send(true);
        shutdown
            .hear(self.name, stopping::API, self.http.join())
            .await;
    }
}

/// The part of a URL that all pages of a node begin with.
fn origin(url: &str, setting: &'static str) -> Result<String, PagesError> {
    let trimmed = url.trim().trim_end_matches('/');
    let host = ["http://", "https://"]
        .iter()
        .find_map(|scheme| trimmed.strip_prefix(scheme));
    let plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | ':' | '[' | ']');
    match host {
        Some(host) if !host.is_empty() && host.chars().all(plain) => Ok(trimmed.to_owned()),
        _ => Err(PagesError::Url(url.to_owned(), setting)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_nodes_pages_are_named_by_scheme_and_host() {
        for (url, is) in [
            ("https://mate.example.org/", "https://mate.example.org"),
            (" http://[::1]:8080", "http://[::1]:8080"),
        ] {
            assert_eq!(origin(url, "web.url").unwrap(), is);
        }
        for wrong in [
            "mate.example.org",
            "https://",
            "https://a/b",
            "https://a; script-src *",
        ] {
            assert!(origin(wrong, "web.url").is_err(), "{wrong}");
        }
    }
}
