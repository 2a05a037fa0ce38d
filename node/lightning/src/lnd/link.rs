//! HTTPS to an LND, with its macaroon.

use std::{cell::Cell, error::Error, fs, io::Read, path::Path};

use dctrl_http::pinned;
use reqwest::{
    blocking::Client,
    header::{HeaderMap, HeaderValue},
    redirect::Policy,
};
use serde_json::Value;

use super::Settings;
use crate::{
    LightningError,
    backend::{CALL_TIMEOUT, refused},
};

/// Longest answer, bytes: thousands of channels.
const ANSWER_BYTES_MAX: u64 = 32 << 20;
/// What LND says of an invoice that it has not. Its code for that is also that of a wrong path.
const UNKNOWN: [&str; 2] = ["unable to locate invoice", "there are no existing invoices"];

pub(super) struct Link {
    settings: Settings,
    /// Made anew after a failure: LND renews its certificate by itself.
    client: Cell<Option<Client>>,
}

impl Link {
    pub(super) fn new(settings: Settings) -> Self {
        Self {
            settings,
            client: Cell::new(None),
        }
    }

    fn client(&self) -> Result<Client, LightningError> {
        let Settings {
            certificate,
            macaroon,
            ..
        } = &self.settings;
        let at = |file: &Path, error: &dyn Error| refused(format!("{}: {error}", file.display()));
        let tls = pinned::config(certificate, "lightning.certificate")
            .map_err(|error| at(certificate, &*error))?;
        let bytes = fs::read(macaroon).map_err(|error| at(macaroon, &error))?;
        let digits = String::from_utf8_lossy(&bytes).replace(['\u{feff}', ' ', '\r', '\n'], "");
        let mut macaroon = HeaderValue::try_from(hex::encode(hex::decode(digits).unwrap_or(bytes)))
            .map_err(refused)?;
        macaroon.set_sensitive(true);
        let mut headers = HeaderMap::new();
        headers.insert("grpc-metadata-macaroon", macaroon);
        Client::builder()
            .use_preconfigured_tls(tls)
            .https_only(true)
            .no_proxy()
            .redirect(Policy::none())
            .default_headers(headers)
            .timeout(CALL_TIMEOUT)
            .build()
            .map_err(refused)
    }

    /// POST if there is a body. Nothing if LND does not know the invoice.
    pub(super) fn ask(
        &self,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Option<Value>, LightningError> {
        let client = self.client.take().map_or_else(|| self.client(), Ok)?;
        let base = self.settings.url.trim().trim_end_matches('/');
        let request = match body {
            Some(body) => client.post(format!("{base}{path}")).json(body),
            None => client.get(format!("{base}{path}")),
        };
        let away = |error: &dyn Error| {
            let cause = std::iter::successors(Some(error), |one| (*one).source()).last();
            LightningError::Away(format!("{base}: {}", cause.unwrap_or(error)))
        };
        let response = request.send().map_err(|error| away(&error))?;
        let (status, mut bytes) = (response.status(), Vec::new());
        response
            .take(ANSWER_BYTES_MAX)
            .read_to_end(&mut bytes)
            .map_err(|error| away(&error))?;
        let answer: Value = serde_json::from_slice(&bytes)
            .map_err(|_| refused(format!("{base} is not the REST port of an LND: {status}")))?;
        let message = answer["message"].as_str().unwrap_or_default();
        if !status.is_success() && !UNKNOWN.iter().any(|words| message.contains(words)) {
            return Err(refused(format!("LND says {status}: {message}")));
        }
        self.client.set(Some(client));
        Ok(status.is_success().then_some(answer))
    }
}
