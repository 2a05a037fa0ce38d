//! Opens the listeners for the web pages, REST and TLS frames.

use std::sync::Arc;

use dctrl_api::{Access, Gateway, Service, sockets};
use dctrl_auth::Identity;
use dctrl_engine::stopping::{self, Shutdown};
use dctrl_hosting::Hosting;
use dctrl_http::{Endpoint, Http, HttpError};
use dctrl_settings::Pages;
use dctrl_vault::VaultHandle;
use dctrl_web::Site;
use dctrl_workers::{cards::Cards, sso::Provider, webhook::Chats};
use tokio::sync::watch;

use crate::play_money;

/// An open listener.
pub(crate) struct Listener {
    pub(crate) name: &'static str,
    pub(crate) http: Http,
    pub(crate) stop: watch::Sender<bool>,
}

impl Listener {
    pub(crate) async fn stop(self, shutdown: &mut Shutdown) {
        let _ = self.stop.send(true);
        shutdown
            .hear(self.name, stopping::API, self.http.join())
            .await;
    }
}

/// What the pages share with the workers. All of it needs the vault.
#[derive(Clone)]
pub(crate) struct VaultServices {
    pub(crate) vault: VaultHandle,
    pub(crate) cards: Arc<Cards>,
    pub(crate) sso: Arc<Provider>,
    pub(crate) chats: Chats,
}

/// Serves the pages, REST and the WebSocket.
pub(crate) async fn pages(
    pages: Pages,
    gateway: Gateway,
    identity: Arc<Identity>,
    services: Option<VaultServices>,
    hosting: Arc<Hosting>,
    server: Arc<crate::operations::Operations>,
    certificates: Option<Arc<dctrl_http::Certificates>>,
) -> Result<Vec<Listener>, HttpError> {
    let (stop, stopped) = watch::channel(false);
    // This listener is public, so it authenticates readers regardless of `api.readers`.
    let service = Arc::new(Service::new(gateway, Access::Public, stopped.clone()));
    let origins = pages
        .url
        .iter()
        .chain(&pages.others)
        .chain(&pages.origins)
        .cloned()
        .collect();
    let socket = sockets::router(Arc::clone(&service), origins);
    let rescue = server.rescue_pages();
    let site = Site {
        service,
        identity,
        hosting,
        play_money: pages.chain_url.map(play_money::payer),
        url: pages.url,
        vault: services.as_ref().map(|it| it.vault.clone()),
        cards: services.as_ref().map(|it| it.cards.clone()),
        sso: services.as_ref().map(|it| it.sso.clone()),
        chats: services.map(|it| it.chats),
        has_mail: pages.has_mail,
        others: pages.others,
        accent: pages.accent,
        pictures: pages.pictures,
        server,
        stopped: stopped.clone(),
    };
    let shutdown = || {
        let mut stopped = stopped.clone();
        // Dropping the sender also stops the listener.
        async move { drop(stopped.wait_for(|stopped| *stopped).await) }
    };
    let routes =
        rescue.unwrap_or_else(|| dctrl_web::router(site, dctrl_manual::router()).merge(socket));
    let https = pages
        .https
        .zip(certificates)
        .map(|(listen, it)| dctrl_http::serve_https(listen, it, routes.clone(), shutdown()));
    let all = https.transpose()?.into_iter().chain([dctrl_http::serve(
        pages.endpoint,
        routes,
        shutdown(),
    )
    .await?]);
    Ok(all
        .map(|http| Listener {
            name: "pages",
            http,
            stop: stop.clone(),
        })
        .collect())
}

/// Serves the API over TLS frames.
pub(crate) fn frames(endpoint: &Endpoint, gateway: Gateway) -> Result<Listener, HttpError> {
    let (stop, stopped) = watch::channel(false);
    // This listener is public, so it authenticates readers regardless of `api.readers`.
    let http = sockets::serve_frames(
        endpoint,
        Arc::new(Service::new(gateway, Access::Public, stopped)),
    )?;
    Ok(Listener {
        name: "frames",
        http,
        stop,
    })
}
