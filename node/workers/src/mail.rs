//! Send mail by SMTP, what somebody waits for before all else.
//!
//! A mail that the server does not take now is tried again, ever more rarely; one that it refuses
//! is given up. Both are told to the operator until a mail goes out again.
//!
//! Deliberately absent: a disk. These mails hold codes, and are of use for minutes. Those that the
//! ledger [`owed`] go by a connection of their own, so no code waits for them.

mod outbox;
pub mod owed;

use std::io;
use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use lettre::message::{Mailbox, header::ContentType};
use lettre::transport::smtp::authentication::Credentials;
use lettre::transport::smtp::client::{Certificate, Tls, TlsParameters};
use lettre::transport::smtp::{self, SmtpTransportBuilder};
use lettre::{Address, Message, SmtpTransport, Transport};
use serde::Deserialize;
use thiserror::Error;

use outbox::{LANE_MAX, Outbox};

/// How long the server may take for each step.
const PATIENCE: Duration = Duration::from_secs(15);

/// How the way to the server is protected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Security {
    /// TLS after the greeting; nothing is sent to a server that does not offer it.
    #[default]
    Starttls,
    /// TLS from the first byte.
    Tls,
    /// Not at all, for a server on this computer.
    None,
}

/// Through which server mail goes out.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MailConfig {
    /// Its name; empty where there is no mail.
    pub host: String,
    /// The usual one for its security where none is named.
    pub port: Option<u16>,
    /// How the way there is protected.
    pub security: Security,
    /// PEM file of an authority beside the public ones.
    pub authority: Option<PathBuf>,
    /// As whom the node signs in there.
    pub user: Option<String>,
    /// The sender.
    pub from: String,
    /// The only clubs whose mail is sent; none for all.
    pub sites: Vec<String>,
}

/// Why no mail can be sent with these settings.
#[derive(Debug, Error)]
pub enum MailError {
    /// The sender.
    #[error("mail.from: {0:?} is no sender, such as \"Mate <mate@example.org>\"")]
    From(String),
    /// Codes would cross the network in clear.
    #[error("mail.security: without TLS, mail goes only to a server on this computer")]
    Plain,
    /// The authority's file.
    #[error("mail.authority: {0}")]
    Authority(#[source] io::Error),
    /// Its certificate.
    #[error("mail: {0}")]
    Tls(#[from] smtp::Error),
}

/// One mail.
pub struct Mail<'m> {
    /// The address.
    pub to: &'m str,
    /// Its subject.
    pub subject: &'m str,
    /// Plain text.
    pub text: &'m str,
    /// Somebody waits for it.
    pub is_urgent: bool,
    /// Of the server's user.
    pub password: Option<&'m str>,
}

/// Whether mail can be addressed so.
#[must_use]
pub fn is_address(text: &str) -> bool {
    text.parse::<Address>().is_ok()
}

/// Settings that were found good.
#[derive(Clone)]
pub struct Server {
    transport: SmtpTransportBuilder,
    user: Option<String>,
    from: Mailbox,
}

impl Server {
    /// Checks the settings, and connects to nothing.
    ///
    /// # Errors
    /// The setting that is wrong.
    pub fn new(config: &MailConfig) -> Result<Self, MailError> {
        let host = config.host.trim();
        let mut tls = TlsParameters::builder(host.to_owned());
        if let Some(file) = &config.authority {
            let pem = std::fs::read(file).map_err(MailError::Authority)?;
            tls = tls.add_root_certificate(Certificate::from_pem(&pem)?);
        }
        let is_here = host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        let (tls, port) = match config.security {
            Security::Starttls => (Tls::Required(tls.build()?), smtp::SUBMISSION_PORT),
            Security::Tls => (Tls::Wrapper(tls.build()?), smtp::SUBMISSIONS_PORT),
            Security::None if is_here => (Tls::None, smtp::SMTP_PORT),
            Security::None => return Err(MailError::Plain),
        };
        let transport = SmtpTransport::builder_dangerous(host)
            .tls(tls)
            .timeout(Some(PATIENCE));
        Ok(Self {
            transport: transport.port(config.port.unwrap_or(port)),
            user: config.user.clone(),
            from: config
                .from
                .parse()
                .map_err(|_| MailError::From(config.from.clone()))?,
        })
    }

    fn connection(&self, password: Option<&str>) -> SmtpTransportBuilder {
        let mut transport = self.transport.clone();
        if let Some((user, password)) = self.user.clone().zip(password) {
            transport = transport.credentials(Credentials::new(user, password.to_owned()));
        }
        transport
    }

    fn prepare(&self, mail: &Mail<'_>) -> Option<Ready> {
        let unique: [u8; 16] = ring::rand::generate(&ring::rand::SystemRandom::new())
            .ok()?
            .expose();
        let message = Message::builder()
            .from(self.from.clone())
            .to(Mailbox::new(None, mail.to.parse().ok()?))
            .message_id(Some(format!(
                "<{}@{}>",
                hex::encode(unique),
                self.from.email.domain()
            )))
            .subject(mail.subject)
            .header(ContentType::TEXT_PLAIN)
            .body(mail.text.to_owned());
        Some((self.connection(mail.password).build(), message.ok()?))
    }
}

type Ready = (SmtpTransport, Message);

#[derive(Clone, Default)]
struct Trouble(Arc<Mutex<Option<String>>>);

impl Trouble {
    fn set(&self, why: Option<&str>) {
        if let Some(why) = why {
            tracing::warn!(why, "a mail did not go out");
        }
        let alert = why.map(|why| format!("A mail did not go out: {why}"));
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = alert;
    }
}

/// Hands mail to a thread, which ends with the last clone.
#[derive(Clone)]
pub struct Mailer {
    server: Server,
    mails: SyncSender<(Ready, bool)>,
    trouble: Trouble,
}

impl Mailer {
    /// Starts the thread.
    ///
    /// # Errors
    /// Where the system has none.
    pub fn start(server: Server) -> io::Result<Self> {
        let (mails, coming) = mpsc::sync_channel(LANE_MAX);
        let trouble = Trouble::default();
        let told = trouble.clone();
        std::thread::Builder::new()
            .name("mail".to_owned())
            .spawn(move || deliver(&coming, &told))?;
        Ok(Self {
            server,
            mails,
            trouble,
        })
    }

    /// Takes a mail without waiting.
    pub fn send(&self, mail: &Mail<'_>) {
        match self
            .server
            .prepare(mail)
            .map(|ready| self.mails.try_send((ready, mail.is_urgent)).is_ok())
        {
            Some(true) => {}
            Some(false) => self.trouble.set(Some("too many wait")),
            None => self.trouble.set(Some("its address is none")),
        }
    }

    /// What needs the operator.
    #[must_use]
    pub fn trouble(&self) -> Option<String> {
        self.trouble
            .0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

fn deliver(coming: &Receiver<(Ready, bool)>, trouble: &Trouble) {
    let mut outbox = Outbox::new();
    loop {
        let first = match coming.recv_timeout(outbox.wait(Instant::now())) {
            Err(RecvTimeoutError::Disconnected) => return,
            first => first.ok(),
        };
        for (ready, is_urgent) in first.into_iter().chain(coming.try_iter()) {
            if !outbox.add(ready, is_urgent, Instant::now()) {
                trouble.set(Some("too many wait"));
            }
        }
        let Some(waiting) = outbox.take(Instant::now()) else {
            continue;
        };
        let (transport, message) = &waiting.mail;
        let error = transport.send(message).err();
        trouble.set(error.as_ref().map(ToString::to_string).as_deref());
        if error.is_some_and(|error| !error.is_permanent()) {
            outbox.again(waiting, Instant::now());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;

    use super::*;

    fn config() -> MailConfig {
        MailConfig {
            host: "127.0.0.1".into(),
            from: "Mate <mate@example.org>".into(),
            ..MailConfig::default()
        }
    }

    #[test]
    fn nothing_is_said_to_a_server_that_offers_no_tls() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = Some(listener.local_addr().unwrap().port());
        let heard = std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            stream.write_all(b"220 here\r\n").unwrap();
            let lines = BufReader::new(stream.try_clone().unwrap())
                .lines()
                .map_while(Result::ok);
            lines
                .inspect(|_| drop(stream.write_all(b"250 ok\r\n")))
                .collect::<String>()
        });
        let mail = Mail {
            to: "bob@example.org",
            subject: "s",
            text: "t",
            is_urgent: true,
            password: None,
        };
        let (transport, message) = Server::new(&MailConfig { port, ..config() })
            .unwrap()
            .prepare(&mail)
            .unwrap();
        assert!(
            transport
                .send(&message)
                .unwrap_err()
                .to_string()
                .contains("STARTTLS")
        );
        let heard = heard.join().unwrap();
        assert!(
            heard.starts_with("EHLO") && !heard.contains("example.org"),
            "{heard}"
        );
    }

    #[test]
    fn what_could_leak_a_code_is_refused() {
        let plain = MailConfig {
            host: "mail.example.org".into(),
            security: Security::None,
            ..config()
        };
        assert!(matches!(Server::new(&plain), Err(MailError::Plain)));
        assert!(is_address("bob+mate@example.org"));
        for wrong in [
            "",
            "bob",
            "bob@example.org\r\nBcc: eve@example.org",
            "a@example.org, b@example.org",
        ] {
            assert!(!is_address(wrong), "{wrong}");
        }
    }
}
