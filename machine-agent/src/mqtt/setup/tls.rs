//! Gives the broker a certificate that it signs itself, and which every client pins.
//!
//! The key is RSA, because Tasmota's fingerprints work with nothing else on many plugs. ring cannot
//! generate such a key, so the program `openssl` does.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context;
use ring::digest;

use super::{Owner, write, write_private};

/// What a device needs to recognise the broker.
pub(super) struct Certificate {
    pub(super) file: PathBuf,
    pub(super) pem: String,
    /// As Tasmota's command `MqttFingerprint1` takes it.
    pub(super) fingerprint: String,
}

fn openssl(words: &str, file: Option<&Path>) -> anyhow::Result<String> {
    let mut command = Command::new("openssl");
    let output = command.args(words.split(' ')).args(file).output();
    let output = output.context("cannot run openssl: install it")?;
    let complaint = String::from_utf8_lossy(&output.stderr);
    anyhow::ensure!(output.status.success(), "openssl: {}", complaint.trim());
    Ok(String::from_utf8(output.stdout)?)
}

/// This computer's IPv4 addresses. Older Shellys look for an address among the DNS names.
fn names() -> String {
    let interfaces = nix::ifaddrs::getifaddrs().into_iter().flatten();
    let addresses = interfaces.filter_map(|it| Some(it.address?.as_sockaddr_in()?.ip()));
    let more = String::from_iter(addresses.map(|it| format!(",IP:{it},DNS:{it}")));
    format!("DNS:localhost{more}")
}

/// Tasmota hashes a tag, the exponent and the modulus, each after its length.
fn fingerprint(modulus: &[u8]) -> String {
    let mut hash = digest::Context::new(&digest::SHA1_FOR_LEGACY_USE_ONLY);
    for part in [&b"ssh-rsa"[..], &[1, 0, 1], modulus] {
        hash.update(&(part.len() as u32).to_be_bytes());
        hash.update(part);
    }
    Vec::from_iter(hash.finish().as_ref().iter().map(|it| format!("{it:02X}"))).join(" ")
}

/// Makes whichever of the key, the certificate and the listener on port 8883 is missing.
pub(super) fn ensure(folder: &Path, owner: Owner) -> anyhow::Result<Certificate> {
    let [key, file, settings] =
        ["dctrl.key", "dctrl.crt", "conf.d/dctrl-tls.conf"].map(|name| folder.join(name));
    let is_new = !key.exists();
    let secret = match is_new {
        true => openssl("genrsa 2048", None)?,
        false => fs::read_to_string(&key)?,
    };
    write_private(&key, &secret, owner)?;
    if is_new || !file.exists() {
        // Nobody would renew it on each plug, and a Shelly refuses a server that is an authority.
        let request = format!(
            "req -new -x509 -config /dev/null -days 36500 -subj /CN=dctrl-broker \
             -addext basicConstraints=CA:FALSE -addext subjectAltName={} -key",
            names()
        );
        write(&file, &openssl(&request, Some(&key))?, 0o644)?;
    }
    let modulus = openssl("x509 -noout -modulus -in", Some(&file))?;
    let modulus = hex::decode(modulus.trim().trim_start_matches("Modulus="));
    let fingerprint = fingerprint(&modulus.context("dctrl.crt has no RSA key")?);
    if !settings.exists() {
        let (file, key) = (file.display(), key.display());
        let text = format!("listener 8883\ncertfile {file}\nkeyfile {key}\n");
        write(&settings, &text, 0o644)?;
    }
    Ok(Certificate {
        pem: fs::read_to_string(&file)?,
        file,
        fingerprint,
    })
}
