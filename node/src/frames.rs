//! The listener for TLS frames.

use std::{net::SocketAddr, path::PathBuf, sync::Arc};

use dctrl_api::{Gateway, Service, sockets};
use dctrl_http::{Endpoint, HttpError};
use serde::Deserialize;
use thiserror::Error;
use tokio::sync::watch;

use crate::{config::Config, pages::Open};

/// The keys of `[frames]`.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Frames {
    /// Address and port; without it there is no such listener.
    pub listen: Option<SocketAddr>,
    /// PEM certificate chain; that of the API if it is not named.
    pub tls_certificate: Option<PathBuf>,
    /// PEM private key.
    pub tls_key: Option<PathBuf>,
}

/// Why there is no such listener.
#[derive(Debug, Error)]
pub enum FramesError {
    /// The server.
    #[error("frames: {0}")]
    Http(#[from] HttpError),
    /// One of the two files of TLS.
    #[error("frames.tls_certificate and frames.tls_key belong together: set both")]
    HalfTls,
}

/// Where it is to be, if anywhere.
pub(crate) fn endpoint(config: &Config) -> Result<Option<Endpoint>, FramesError> {
    let Frames {
        listen: Some(listen),
        tls_certificate,
        tls_key,
    } = config.frames.clone()
    else {
        return Ok(None);
    };
    if tls_certificate.is_some() != tls_key.is_some() {
        return Err(FramesError::HalfTls);
    }
    let api = config
        .api
        .tls_certificate
        .clone()
        .zip(config.api.tls_key.clone());
    let tls = tls_certificate.zip(tls_key).or(api);
    if tls.is_none() && !listen.ip().is_loopback() {
        return Err(HttpError::PlainOutside(listen).into());
    }
    Ok(Some(Endpoint { listen, tls }))
}

pub(crate) fn open(endpoint: &Endpoint, gateway: Gateway) -> Result<Open, FramesError> {
    let (stop, stopped) = watch::channel(false);
    // Strangers come here, whoever may read the API.
    let http = sockets::serve_frames(endpoint, Arc::new(Service::new(gateway, true, stopped)))?;
    Ok(Open {
        name: "frames",
        http,
        stop,
    })
}
