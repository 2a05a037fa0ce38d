//! A real ElectrumX over a bitcoind, with its standard limits.

use std::{
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use dctrl_bitcoin::ElectrumConfig;

use crate::conformance::bitcoind::{Bitcoind, free_ports};

const TIMEOUT: Duration = Duration::from_secs(60);

pub(crate) struct ElectrumX {
    data: tempfile::TempDir,
    port: u16,
    tls_port: u16,
    child: Child,
}

impl ElectrumX {
    pub(crate) fn start(bitcoind: &Bitcoind) -> Self {
        let program = std::env::var_os("DCTRL_ELECTRUMX")
            .expect("DCTRL_ELECTRUMX is not set: run this test by `cargo xtask test`");
        let data = tempfile::tempdir().unwrap();
        let [port, tls_port, rpc_port] = free_ports();
        let own = rcgen::generate_simple_self_signed([]).unwrap();
        let (certificate, key) = (
            data.path().join("server.crt"),
            data.path().join("server.key"),
        );
        std::fs::write(&certificate, own.cert.pem()).unwrap();
        std::fs::write(&key, own.signing_key.serialize_pem()).unwrap();
        let child = Command::new(program)
            .env("COIN", "Bitcoin")
            .env("NET", "regtest")
            .env("DB_ENGINE", "leveldb")
            .env("DB_DIRECTORY", data.path())
            .env("DAEMON_URL", bitcoind.url())
            .env(
                "SERVICES",
                format!(
                    "tcp://127.0.0.1:{port},ssl://127.0.0.1:{tls_port},rpc://127.0.0.1:{rpc_port}"
                ),
            )
            .env("SSL_CERTFILE", certificate)
            .env("SSL_KEYFILE", key)
            .env("DAEMON_POLL_INTERVAL_BLOCKS", "200")
            .env("DAEMON_POLL_INTERVAL_MEMPOOL", "200")
            .env("PEER_DISCOVERY", "")
            .env("ALLOW_ROOT", "1")
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let electrumx = Self {
            data,
            port,
            tls_port,
            child,
        };
        let deadline = Instant::now() + TIMEOUT;
        let is_closed = |port| std::net::TcpStream::connect(("127.0.0.1", port)).is_err();
        while is_closed(port) || is_closed(tls_port) {
            assert!(Instant::now() < deadline, "ElectrumX does not answer");
            std::thread::sleep(Duration::from_millis(100));
        }
        electrumx
    }

    pub(crate) fn over_tcp(&self) -> ElectrumConfig {
        ElectrumConfig {
            key: "chain".to_owned(),
            url: format!("tcp://127.0.0.1:{}", self.port),
            certificate: None,
        }
    }

    pub(crate) fn over_tls(&self) -> ElectrumConfig {
        ElectrumConfig {
            url: format!("ssl://127.0.0.1:{}", self.tls_port),
            certificate: Some(self.data.path().join("server.crt")),
            ..self.over_tcp()
        }
    }
}

impl Drop for ElectrumX {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
