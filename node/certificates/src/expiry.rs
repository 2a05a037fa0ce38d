//! Reads when certificates end, and warns of those that nobody has renewed.

use std::{
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock;
use dctrl_http::Endpoint;
use dctrl_settings::Config;
use dctrl_ui::t;
use x509_cert::{Certificate, der::Decode};

const DAY_S: u64 = 24 * 60 * 60;
const POLL: Duration = Duration::from_secs(10);

/// When a certificate begins and ends, in seconds since the Unix epoch.
#[derive(Clone, Copy)]
pub(crate) struct Validity(u64, u64);

impl Validity {
    /// That of the first certificate in a PEM file.
    pub(crate) fn read(file: &Path) -> Option<Self> {
        Self::of(&fs::read(file).ok()?)
    }

    fn of(text: &[u8]) -> Option<Self> {
        let first = pem::parse_many(text)
            .ok()?
            .into_iter()
            .find(|it| it.tag() == "CERTIFICATE")?;
        let validity = Certificate::from_der(first.contents())
            .ok()?
            .tbs_certificate
            .validity;
        let [begins, ends] =
            [validity.not_before, validity.not_after].map(|it| it.to_unix_duration().as_secs());
        Some(Self(begins, ends))
    }

    pub(crate) fn life(self) -> Duration {
        Duration::from_secs(self.1.saturating_sub(self.0))
    }

    /// Whether only a third of its lifetime is left.
    pub(crate) fn is_due(self, now_s: u64) -> bool {
        now_s + self.life().as_secs() / 3 >= self.1
    }

    fn warning(self, file: &Path, now_s: u64) -> Option<String> {
        match self.1.checked_sub(now_s) {
            None => Some(t!(
                "recorded-incident-certificate-ended",
                file = file.display()
            )),
            Some(left_s) => (left_s < (self.life().as_secs() / 6).min(14 * DAY_S)).then(|| {
                t!(
                    "recorded-incident-certificate-ends",
                    file = file.display(),
                    days = left_s.div_ceil(DAY_S)
                )
            }),
        }
    }
}

/// The worker that watches all of a node's certificates.
pub struct ExpiryWatch {
    files: Vec<PathBuf>,
    /// The gRPC listener, and the certificate with which it has started.
    api: (Endpoint, Option<Vec<u8>>),
    incidents: Health,
    restart: Box<dyn Fn() + Send>,
}

fn certificate_of(endpoint: &Endpoint) -> Option<Vec<u8>> {
    fs::read(&endpoint.tls.as_ref()?.0).ok()
}

impl ExpiryWatch {
    /// Returns `None` if there is nothing to watch. It calls `restart` when gRPC has a new
    /// certificate, because that listener alone cannot reload one.
    pub fn new(
        config: &Config,
        incidents: Health,
        restart: impl Fn() + Send + 'static,
    ) -> Option<Self> {
        let managed = config
            .https
            .domain
            .as_ref()
            .map(|domain| super::folder(&config.key).join(format!("{domain}.pem")));
        let all = [
            &managed,
            &config.web.tls_certificate,
            &config.api.tls_certificate,
            &config.frames.tls_certificate,
        ];
        let files = Vec::from_iter(all.into_iter().flatten().cloned());
        let api = Endpoint {
            listen: config.api.listen,
            tls: config.api.tls(),
        };
        (!files.is_empty()).then(|| Self {
            files,
            api: (api.clone(), certificate_of(&api)),
            incidents,
            restart: Box::new(restart),
        })
    }
}

impl Worker for ExpiryWatch {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let warning = self
            .files
            .iter()
            .find_map(|file| Validity::read(file)?.warning(file, clock::now_s()));
        self.incidents.set("certificate-expiry", warning);
        let (api, at_start) = &self.api;
        if certificate_of(api) != *at_start && api.check().is_ok() {
            (self.restart)();
        }
        Ok(Next::Pause(POLL))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_certificate_is_renewed_and_then_warned_of_by_its_own_dates() {
        for (month, day, renewed, warned) in [(1, 7, 4, 6), (4, 1, 60, 77)] {
            let (mut terms, key) = (
                rcgen::CertificateParams::default(),
                rcgen::KeyPair::generate().unwrap(),
            );
            terms.not_before = rcgen::date_time_ymd(2030, 1, 1);
            terms.not_after = rcgen::date_time_ymd(2030, month, day);
            let text = key.serialize_pem() + &terms.self_signed(&key).unwrap().pem();
            let validity = Validity::of(text.as_bytes()).unwrap();
            let days = || (0..100).map(|day| validity.0 + day * DAY_S);
            let warning = |time| validity.warning(Path::new("web.crt"), time);
            assert_eq!(days().position(|time| validity.is_due(time)), Some(renewed));
            assert_eq!(
                days().position(|time| warning(time).is_some()),
                Some(warned)
            );
            assert!(warning(validity.1 + 1).unwrap().contains("has expired"));
        }
    }
}
