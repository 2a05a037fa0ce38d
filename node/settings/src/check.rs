//! Finds settings that are well formed but cannot be used, alone or together.

use std::net::SocketAddr;

use dctrl_http::{Endpoint, HttpError};
use dctrl_telemetry::SinkError;
use dctrl_ui::components::{accent::NoColour, pictures::PictureError};
use dctrl_workers::{biller::BillerError, email::MailError, exchange_rates::FixedRateError};
use thiserror::Error;

use crate::{Config, PriceSourceError};

/// A setting that the operator has to correct.
#[derive(Debug, Error)]
pub enum InvalidSetting {
    /// The first setting is of no use without the second.
    #[error("{0} needs {1}, too")]
    Needs(&'static str, &'static str),
    /// A listener has a certificate without a key, or the reverse.
    #[error("{0}.tls_certificate and {0}.tls_key belong together: set both")]
    HalfTls(&'static str),
    /// A listener would be reachable from outside without TLS.
    #[error("{0}: {1}")]
    Listener(&'static str, #[source] HttpError),
    /// A listener fails [`Endpoint::check`].
    #[error("{0}: {1}")]
    Endpoint(&'static str, HttpError),
    /// Two listeners have the same port.
    #[error("{0} and {1} both use the port {2}: give each its own")]
    SamePort(&'static str, &'static str, u16),
    /// A URL is malformed. The second field names its setting.
    #[error("{1}: {0:?} is no URL, such as https://mate.example.org")]
    Url(String, &'static str),
    /// The accent colour is malformed.
    #[error("web.accent: {0}")]
    Accent(#[from] NoColour),
    /// The product pictures cannot be read.
    #[error("web.pictures: {0}")]
    Pictures(#[from] PictureError),
    /// A fixed exchange rate is malformed.
    #[error("price.fixed: {0}")]
    FixedRate(#[from] FixedRateError),
    /// An exchange rate source is invalid.
    #[error(transparent)]
    PriceSource(#[from] PriceSourceError),
    /// The `[database]` section is invalid.
    #[error("database: {0}")]
    Database(#[from] SinkError),
    /// The `[mail]` section is invalid.
    #[error(transparent)]
    Mail(#[from] MailError),
    /// The `[biller]` section is invalid.
    #[error(transparent)]
    Biller(#[from] BillerError),
}

impl Config {
    /// Checks everything that needs neither the genesis nor the node's data.
    ///
    /// # Errors
    /// The first invalid setting.
    pub fn validate(&self) -> Result<(), InvalidSetting> {
        self.price.sources()?;
        self.price.fixed_rates()?;
        let (listen, tls) = (self.api.listen, self.api.tls());
        let endpoints = [
            ("api", Some(Endpoint { listen, tls })),
            ("web", self.pages()?.map(|pages| pages.endpoint)),
            ("frames", self.frames_endpoint()?),
        ];
        for (name, endpoint) in endpoints {
            let checked = endpoint.map_or(Ok(()), |it| it.check());
            checked.map_err(|error| InvalidSetting::Endpoint(name, error))?;
        }
        self.metrics_endpoint()?;
        if self.database.url.is_some() {
            self.database.check()?;
        }
        self.mail_server()?;
        let all = self.listeners();
        for (at, (name, one)) in all.iter().enumerate() {
            let overlaps = |other: &SocketAddr| {
                other.port() == one.port()
                    && (other.ip() == one.ip()
                        || other.ip().is_unspecified()
                        || one.ip().is_unspecified())
            };
            if let Some((earlier, _)) = all[..at].iter().find(|(_, other)| overlaps(other)) {
                return Err(InvalidSetting::SamePort(earlier, name, one.port()));
            }
        }
        Ok(())
    }
}
