//! The connection to an MQTT broker, through which the agent reaches plugs and readers.
//!
//! Nothing is ever queued for later: a command that arrived after an outage could switch a tool on
//! with nobody there, or off in the middle of a job. So each connection has a client of its own, with
//! a clean session, and commands are neither retained nor repeated.

pub mod devices;
pub mod home_assistant;
pub mod setup;
pub mod simulated;

use std::io::ErrorKind;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

use rumqttc::{
    Client, Event, LastWill, MqttOptions, Packet, QoS, SubscribeFilter, TlsConfiguration, TlsError,
    Transport,
};

use crate::config::MqttConfig;

/// Also how long a dead connection can go unnoticed, twice over.
const KEEP_ALIVE: Duration = Duration::from_secs(5);
const RETRY: Duration = Duration::from_millis(500);
/// Enough to configure and announce all tools at once.
const WAITING_MAX: usize = 2_048;
const PACKET_BYTES_MAX: usize = 1 << 20;

/// A message to or from the broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Its topic.
    pub topic: String,
    /// Its text.
    pub payload: String,
    /// The broker keeps it for later subscribers, so one that arrives may be old.
    pub is_retained: bool,
}

impl Message {
    /// A message that is not retained.
    pub fn new(topic: impl Into<String>, payload: impl Into<String>) -> Self {
        Self {
            topic: topic.into(),
            payload: payload.into(),
            is_retained: false,
        }
    }
}

/// What the connection's thread has to say.
#[derive(Debug)]
pub enum Heard {
    /// It is connected, or why it is not.
    Health(Result<(), String>),
    /// A message has come.
    Message(Message),
}

/// Publishes through the present connection.
#[derive(Clone, Default)]
pub struct Publisher(Arc<Mutex<Option<Client>>>);

impl Publisher {
    /// Sends a message now, or drops it.
    pub fn publish(&self, it: Message) {
        if let Some(client) = &*self.0.lock().unwrap_or_else(PoisonError::into_inner) {
            drop(client.try_publish(it.topic, QoS::AtMostOnce, it.is_retained, it.payload));
        }
    }

    fn set(&self, client: Option<Client>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = client;
    }
}

/// Who connects, and what for.
pub struct Login {
    /// The broker and the password.
    pub config: MqttConfig,
    /// Unique at the broker.
    pub client_id: String,
    /// The topic filters to subscribe to.
    pub topics: Vec<String>,
    /// The broker publishes `offline` there when the connection ends.
    pub status_topic: String,
}

/// Connects again and again, until `stop` is set or `deliver` returns false.
pub fn start(
    login: Login,
    stop: Arc<AtomicBool>,
    deliver: impl Fn(Heard) -> bool + Send + 'static,
) -> Publisher {
    let host = login.config.host.as_deref().unwrap_or_default();
    if login.config.certificate.is_none() && !matches!(host, "localhost" | "127.0.0.1" | "::1") {
        tracing::warn!(
            "the connection to the broker is not encrypted: set `mqtt.certificate` and `mqtt.port`"
        );
    }
    let publisher = Publisher::default();
    let shared = publisher.clone();
    thread::spawn(move || {
        let deliver = |heard| !stop.load(Ordering::Relaxed) && deliver(heard);
        loop {
            let why = serve(&login, &shared, &deliver);
            shared.set(None);
            if !deliver(Heard::Health(Err(why))) {
                return;
            }
            thread::sleep(RETRY);
        }
    });
    publisher
}

/// Serves one connection, and returns why it has ended.
fn serve(login: &Login, publisher: &Publisher, deliver: &dyn Fn(Heard) -> bool) -> String {
    let config = &login.config;
    let host = config.host.clone().unwrap_or_default();
    let mut options = MqttOptions::new(&login.client_id, &host, config.port);
    options
        .set_keep_alive(KEEP_ALIVE)
        .set_max_packet_size(PACKET_BYTES_MAX, PACKET_BYTES_MAX)
        .set_last_will(LastWill::new(
            &login.status_topic,
            "offline",
            QoS::AtMostOnce,
            true,
        ));
    if let Some(password) = &config.password {
        options.set_credentials(&config.user, password);
    }
    if let Some(file) = &config.certificate {
        let tls = match dctrl_http::pinned::config(file, "mqtt.certificate") {
            Ok(tls) => TlsConfiguration::Rustls(Arc::new(tls)),
            Err(error) => return format!("`mqtt.certificate` cannot be read: {error}"),
        };
        options.set_transport(Transport::Tls(tls));
    }
    let (client, mut connection) = Client::new(options, WAITING_MAX);
    connection.eventloop.network_options.set_tcp_nodelay(true);
    for event in connection.iter() {
        let heard = match event {
            Ok(Event::Incoming(Packet::ConnAck(_))) => {
                let topics = login.topics.iter().cloned();
                drop(client.try_subscribe_many(
                    topics.map(|it| SubscribeFilter::new(it, QoS::AtMostOnce)),
                ));
                publisher.set(Some(client.clone()));
                publisher.publish(Message {
                    is_retained: true,
                    ..Message::new(&login.status_topic, "online")
                });
                Heard::Health(Ok(()))
            }
            Ok(Event::Incoming(Packet::Publish(it))) => Heard::Message(Message {
                topic: it.topic,
                payload: String::from_utf8_lossy(&it.payload).into_owned(),
                is_retained: it.retain,
            }),
            Ok(_) => continue,
            Err(rumqttc::ConnectionError::ConnectionRefused(_)) => {
                return format!("the broker at {host} has refused `mqtt.user` or `mqtt.password`");
            }
            Err(rumqttc::ConnectionError::Tls(TlsError::Io(error)))
                if error.kind() == ErrorKind::InvalidData =>
            {
                return format!(
                    "the broker at {host} has not shown the certificate in `mqtt.certificate`"
                );
            }
            // One text for all causes, so that an outage is reported once.
            Err(error) => {
                tracing::debug!(%error, "the broker is lost");
                break;
            }
        };
        if !deliver(heard) {
            break;
        }
    }
    format!("the broker at {host}:{} does not answer", config.port)
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpListener;
    use std::path::Path;

    use rumqttc::tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject};
    use rumqttc::tokio_rustls::rustls::{ServerConfig, ServerConnection, StreamOwned, crypto};

    use super::*;

    /// Logs in at a broker that has the key in `folder`. Returns why that has failed, if it has.
    fn log_in(folder: &Path, certificate: &Path) -> Option<String> {
        let shown = CertificateDer::from_pem_file(folder.join("dctrl.crt")).unwrap();
        let key = PrivateKeyDer::from_pem_file(folder.join("dctrl.key")).unwrap();
        let tls = ServerConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()));
        let tls = tls.with_safe_default_protocol_versions().unwrap();
        let tls = tls.with_no_client_auth().with_single_cert(vec![shown], key);
        let tls = ServerConnection::new(Arc::new(tls.unwrap())).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let config = serde_json::json!({
            "host": "127.0.0.1", "port": listener.local_addr().unwrap().port(),
            "certificate": certificate, "user": "agent", "password": "secret",
            "home_assistant": false, "bits": "all", "reversed": false,
        });
        thread::spawn(move || {
            let mut stream = StreamOwned::new(tls, listener.accept()?.0);
            stream.read_exact(&mut [0])?;
            // CONNACK
            stream.write_all(&[0x20, 2, 0, 0])?;
            stream.read_to_end(&mut Vec::new())
        });
        let login = Login {
            config: serde_json::from_value(config).unwrap(),
            client_id: "test".to_owned(),
            topics: Vec::new(),
            status_topic: "status".to_owned(),
        };
        let publisher = Publisher::default();
        let why = serve(&login, &publisher, &|_| false);
        publisher.0.lock().unwrap().is_none().then_some(why)
    }

    #[test]
    fn with_a_certificate_the_agent_logs_in_only_at_the_broker_that_shows_it() {
        let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let [ours, other] = folders.each_ref().map(|it| it.path());
        for folder in [ours, other] {
            setup::add(folder, setup::AGENT).unwrap();
        }
        assert_eq!(log_in(ours, &ours.join("dctrl.crt")), None);
        let why = log_in(other, &ours.join("dctrl.crt")).unwrap();
        assert!(why.contains("has not shown the certificate"), "{why}");
        let why = log_in(ours, &ours.join("missing.crt")).unwrap();
        assert!(why.contains("cannot be read"), "{why}");
    }
}
