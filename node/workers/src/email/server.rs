//! The mail server's settings, and how to connect to it.

use std::io;
use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

use dctrl_host::clock::now_s;
use dctrl_proto::v1::{MailCause, SiteId};
use dctrl_vault::{Secret, outbox::PlainEmail};
use lettre::message::{Mailbox, header::ContentType};
use lettre::transport::smtp::authentication::Credentials;
use lettre::transport::smtp::client::{Certificate, Tls, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use lettre::transport::smtp::{self, SmtpTransportBuilder};
use lettre::{Address, Message, SmtpTransport, Transport, address::Envelope};
use serde::Deserialize;
use thiserror::Error;

use super::{Allowance, Job, Unsent};

/// How long the server may take for each step.
pub(super) const TIMEOUT: Duration = Duration::from_secs(15);

/// How the connection to the server is protected.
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

/// The settings of the outgoing mail server.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MailConfig {
    /// The server's host name. Empty if no email is sent.
    pub host: String,
    /// Defaults to the standard port for `security`.
    pub port: Option<u16>,
    /// How the connection is protected.
    pub security: Security,
    /// PEM file of an authority in addition to the public ones.
    pub authority: Option<PathBuf>,
    /// The user name for signing in to the server.
    pub user: Option<String>,
    /// The sender.
    pub from: String,
    /// The only clubs whose email is sent; none for all.
    pub sites: Vec<SiteId>,
    /// How many emails the provider accepts in 24 hours; 0 for any number.
    pub daily_limit: Option<u32>,
    /// The mailer runs in a process of its own.
    pub separate: bool,
    /// The host of this node's pages, by which it greets the server.
    #[serde(skip)]
    pub own_host: String,
    /// Where emails are counted towards the daily limit.
    #[serde(skip)]
    pub sent_file: PathBuf,
}

/// Why no email can be sent with these settings.
#[derive(Debug, Error)]
pub enum MailError {
    /// The sender's address is invalid.
    #[error("mail.from: {0:?} is no sender, such as \"Mate <mate@example.org>\"")]
    From(String),
    /// Codes would cross the network in clear.
    #[error("mail.security: without TLS, mail goes only to a server on this computer")]
    Plain,
    /// The certificate authority's file cannot be read.
    #[error("mail.authority: {0}")]
    Authority(#[source] io::Error),
    /// The authority's certificate cannot be used for TLS.
    #[error("mail: {0}")]
    Tls(#[from] smtp::Error),
}

/// Why an email has not gone out.
#[derive(Debug, Error)]
pub enum SendError {
    /// The recipient's address is invalid.
    #[error("the recipient is no email address")]
    Address,
    /// The server rejected the credentials.
    #[error("the mail server does not accept the user name and password")]
    Login,
    /// The server does not accept passwords at all.
    #[error("the mail server accepts no passwords")]
    NoPasswords,
    /// Anything else.
    #[error(transparent)]
    Other(smtp::Error),
}

/// Whether the text is a valid email address.
#[must_use]
pub fn is_address(text: &str) -> bool {
    text.parse::<Address>().is_ok()
}

/// A mail server with validated settings.
#[derive(Clone)]
pub struct Server {
    transport: SmtpTransportBuilder,
    user: Option<String>,
    /// The user, host and port, which a password belongs to.
    pub(super) account: String,
    pub(super) from: Mailbox,
    /// Its daily limit.
    pub allowance: Allowance,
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
            .hello_name(greeting(&config.own_host))
            .timeout(Some(TIMEOUT));
        let (user, port) = (config.user.as_deref(), config.port.unwrap_or(port));
        Ok(Self {
            transport: transport.port(port),
            account: format!("{}@{host}:{port}", user.unwrap_or_default()),
            user: config.user.clone(),
            allowance: Allowance::new(host, config.daily_limit, config.sent_file.clone()),
            from: sender(&config.from).ok_or_else(|| MailError::From(config.from.clone()))?,
        })
    }

    /// Sends one email at once, and waits for the server's answer. `password` is that of its user.
    ///
    /// # Errors
    /// Why the email was not accepted.
    pub fn send(
        &self,
        to: &str,
        subject: &str,
        text: &str,
        password: Option<&str>,
    ) -> Result<(), SendError> {
        let email = PlainEmail {
            to: to.to_owned(),
            subject: subject.to_owned(),
            text: text.into(),
            is_urgent: true,
        };
        let id = hex::encode(dctrl_auth::random::<16>());
        let message = self.plain(&id, &email).ok_or(SendError::Address)?;
        let sent = self.connection(password).build().send(&message);
        sent.map_err(|error| match Unsent::from(&error).cause {
            MailCause::SignIn => SendError::Login,
            MailCause::NoPasswords => SendError::NoPasswords,
            _ => SendError::Other(error),
        })?;
        self.allowance.count(now_s());
        Ok(())
    }

    /// Hands in an email that the node has composed.
    pub(super) fn deliver(&self, job: &Job) -> Result<(), Unsent> {
        // Otherwise a new provider's password would go to the old one.
        if job.account != self.account {
            let why = "the mail settings have changed, so restart `dctrl-node effect mail`";
            return Err(Unsent::new(MailCause::Unreachable, why));
        }
        let envelope = Envelope::new(
            Some(self.from.email.clone()),
            Vec::from_iter(address(&job.to)),
        )
        .map_err(|_| Unsent::new(MailCause::Address, "its address is none"))?;
        let connection = self.connection(job.password.as_ref().map(Secret::expose));
        let transport = connection.timeout(Some(job.timeout)).build();
        match transport.send_raw(&envelope, job.message.expose().as_bytes()) {
            Ok(_) => Ok(()),
            Err(error) if error.is_client() && !job.to.is_ascii() => Err(Unsent::new(
                MailCause::Message,
                "the server takes only ASCII before the @ of an address",
            )),
            Err(error) => Err(Unsent::from(&error)),
        }
    }

    fn connection(&self, password: Option<&str>) -> SmtpTransportBuilder {
        let mut transport = self.transport.clone();
        if let Some((user, password)) = self.user.clone().zip(password) {
            transport = transport.credentials(Credentials::new(user, password.to_owned()));
        }
        transport
    }

    /// The same `id` gives the same Message-ID.
    pub(super) fn plain(&self, id: &str, email: &PlainEmail) -> Option<Message> {
        Message::builder()
            .from(self.from.clone())
            .to(Mailbox::new(None, address(&email.to)?))
            .message_id(Some(format!("<{id}@{}>", self.from.email.domain())))
            .subject(&email.subject)
            .header(ContentType::TEXT_PLAIN)
            .body(email.text.expose().to_owned())
            .ok()
    }
}

/// Google Workspace's relay refuses the usual greeting, `[127.0.0.1]`.
fn greeting(own_host: &str) -> ClientId {
    match own_host.trim_matches(['[', ']']).parse() {
        Ok(IpAddr::V4(address)) => ClientId::Ipv4(address),
        Ok(IpAddr::V6(address)) => ClientId::Ipv6(address),
        Err(_) if own_host.is_empty() => ClientId::default(),
        Err(_) => ClientId::Domain(own_host.to_owned()),
    }
}

/// An address with its domain in ASCII, which every server takes.
pub(super) fn address(text: &str) -> Option<lettre::Address> {
    let (user, domain) = text
        .rsplit_once('@')
        .filter(|(_, domain)| !domain.is_ascii())
        .unwrap_or((text, ""));
    match domain {
        "" => user.parse().ok(),
        _ => lettre::Address::new(user, idna::domain_to_ascii(domain).ok()?).ok(),
    }
}

fn sender(text: &str) -> Option<Mailbox> {
    let Mailbox { name, email } = text.parse().ok()?;
    Some(Mailbox::new(name, address(email.as_ref())?))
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
    fn a_server_that_offers_no_tls_hears_only_the_greeting_with_our_own_name() {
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
        let own_host = "club.example.net".into();
        let server = Server::new(&MailConfig {
            port,
            own_host,
            ..config()
        })
        .unwrap();
        let error = server.send("bob@example.org", "s", "t", None).unwrap_err();
        assert!(error.to_string().contains("STARTTLS"));
        let heard = heard.join().unwrap();
        assert!(
            heard.starts_with("EHLO club.example.net") && !heard.contains("example.org"),
            "{heard}"
        );
    }

    #[test]
    fn a_mailer_with_old_settings_does_not_send_the_new_password() {
        let with_host = |host: &str| {
            Server::new(&MailConfig {
                host: host.into(),
                port: Some(1),
                ..config()
            })
            .unwrap()
        };
        let job = Job {
            to: "bob@example.org".into(),
            message: "Hello".into(),
            account: with_host("127.0.0.2").account,
            password: Some("for the new provider".into()),
            timeout: TIMEOUT,
        };
        let unsent = with_host("127.0.0.1").deliver(&job).unwrap_err();
        assert!(unsent.why.contains("restart"), "{}", unsent.why);
    }

    #[test]
    fn a_plain_email_has_exactly_these_headers() {
        let email = PlainEmail {
            to: "bob@example.org".into(),
            subject: "Mate: Your code".into(),
            text: "Hello\n".into(),
            is_urgent: true,
        };
        let message = Server::new(&config()).unwrap().plain("7a", &email).unwrap();
        let date = message.headers().get_raw("Date").unwrap();
        assert_eq!(
            String::from_utf8(message.formatted())
                .unwrap()
                .replace("\r\n", "\n"),
            format!(
                "From: Mate <mate@example.org>\nTo: bob@example.org\nMessage-ID: <7a@example.org>\n\
                 Subject: Mate: Your code\nContent-Type: text/plain; charset=utf-8\n\
                 Content-Transfer-Encoding: 7bit\nDate: {date}\n\nHello\n"
            )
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
