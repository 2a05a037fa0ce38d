//! Manages the certificate of `https.listen`. The node uses a self-signed one until [`Renewer`] has
//! obtained a public one by ACME.

mod acme;
mod expiry;

use std::{
    fs,
    path::{Path, PathBuf},
    sync::Arc,
    time::{Duration, Instant},
};

use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock;
use dctrl_http::Certificates;
use dctrl_settings::{Config, Https, home};
use dctrl_ui::t;

pub use expiry::ExpiryWatch;
use expiry::Validity;

/// The waits after failures. Let's Encrypt pauses a domain that fails more than once a day for long.
const RETRY_MIN: Duration = Duration::from_secs(60);
const RETRY_MAX: Duration = Duration::from_secs(24 * 60 * 60);

/// The folder of certificates beside a node's key or settings.
pub fn folder(sibling: &Path) -> PathBuf {
    sibling.with_file_name("https")
}

/// Loads the domain's certificate, or else the self-signed one, which is created if it is missing.
pub fn load(folder: &Path, domain: Option<&str>) -> anyhow::Result<Arc<Certificates>> {
    let (certificates, own) = (Certificates::default(), folder.join("self-signed.pem"));
    if !own.exists() {
        let made = rcgen::generate_simple_self_signed(["localhost".to_owned()])?;
        home::write(&own, made.signing_key.serialize_pem() + &made.cert.pem())?;
    }
    let public = domain
        .map(|domain| folder.join(format!("{domain}.pem")))
        .filter(|file| file.exists());
    certificates.show(&fs::read_to_string(public.unwrap_or(own))?)?;
    Ok(Arc::new(certificates))
}

/// The worker that gets the domain's certificate, and renews it.
pub struct Renewer {
    settings: Https,
    domain: String,
    folder: PathBuf,
    certificates: Arc<Certificates>,
    incidents: Health,
    /// When to try again, and the wait after the next failure.
    retry: (Instant, Duration),
}

impl Renewer {
    /// Creates the worker, or returns `None` if `https.domain` is not set.
    pub fn new(
        config: &Config,
        certificates: Arc<Certificates>,
        incidents: Health,
    ) -> Option<Self> {
        let domain = config.https.domain.clone()?;
        Some(Self {
            settings: config.https.clone(),
            domain,
            folder: folder(&config.key),
            certificates,
            incidents,
            retry: (Instant::now(), RETRY_MIN),
        })
    }

    fn file(&self) -> PathBuf {
        self.folder.join(format!("{}.pem", self.domain))
    }

    async fn renew(&self) -> anyhow::Result<()> {
        let pem = acme::order(
            &self.settings,
            &self.domain,
            &self.folder,
            &self.certificates,
        )
        .await?;
        self.certificates.show(&pem)?;
        Ok(home::write(&self.file(), pem)?)
    }
}

impl Worker for Renewer {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let is_fresh = Validity::read(&self.file()).is_some_and(|it| !it.is_due(clock::now_s()));
        if is_fresh || Instant::now() < self.retry.0 {
            return Ok(Next::Idle);
        }
        match context.block_on_with_grace(Duration::ZERO, self.renew()) {
            Some(Ok(())) => {
                tracing::info!(domain = self.domain, "the certificate has arrived");
                self.incidents.clear("certificate");
                // If this server's clock is ahead, even a new certificate looks old.
                let life = Validity::read(&self.file()).map_or(RETRY_MAX, Validity::life);
                self.retry = (Instant::now() + (life / 3).min(2 * RETRY_MAX), RETRY_MIN);
            }
            Some(Err(error)) => {
                self.incidents.raise(
                    "certificate",
                    t!(
                        "recorded-incident-certificate",
                        domain = self.domain,
                        why = format!("{error:#}")
                    ),
                );
                self.retry = (
                    Instant::now() + self.retry.1,
                    RETRY_MAX.min(4 * self.retry.1),
                );
            }
            None => {}
        }
        Ok(Next::Idle)
    }
}
