//! Where a node takes connections that stay open.

use std::{fs, io::Write, net::SocketAddr};

use anyhow::Result;

use super::{FRAMES_PORT, Federation, NODE_PORTS, PAGES_PORT};
use crate::socket::{Kind, Listeners};

impl Federation {
    /// Gives a node TLS frames from its next start on, with a certificate of its own.
    ///
    /// # Errors
    /// If a file cannot be written.
    pub fn with_frames(&self, node: u16) -> Result<Listeners> {
        let key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?;
        let cert = rcgen::CertificateParams::new(["localhost".to_owned()])?.self_signed(&key)?;
        let dir = self.node_dir(node.into());
        fs::write(dir.join("frames.pem"), cert.pem())?;
        fs::write(dir.join("frames.key"), key.serialize_pem())?;
        let at =
            |port| SocketAddr::from(([127, 0, 0, 1], self.ports.base() + NODE_PORTS * node + port));
        let listeners = Listeners::new(at(PAGES_PORT), at(FRAMES_PORT), cert.der())?;
        let listen = listeners.address(Kind::Frames);
        self.add_settings(node, &format!("[frames]\nlisten = \"{listen}\"\ntls_certificate = \"frames.pem\"\ntls_key = \"frames.key\""))?;
        Ok(listeners)
    }

    /// Adds a table to a node's settings.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn add_settings(&self, node: u16, table: &str) -> Result<()> {
        let mut file = fs::File::options()
            .append(true)
            .open(self.node_dir(node.into()).join("node.toml"))?;
        Ok(writeln!(file, "\n{table}")?)
    }
}
