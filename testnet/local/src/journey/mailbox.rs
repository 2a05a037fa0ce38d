//! A real mail server on this computer: Exim, which wants STARTTLS and a password, keeps what it
//! gets and relays nothing.
//!
//! `gone@…` is refused with 550, and each `later@…` is put off once with 451.

mod queue;

use std::{
    cell::RefCell,
    collections::BTreeSet,
    env, fs,
    net::Ipv4Addr,
    os::unix::fs::{MetadataExt, PermissionsExt, chown},
    path::Path,
    process::Command,
    time::Duration,
};

use anyhow::{Context, Result};
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use tempfile::TempDir;

use crate::{
    ports::{Ports, free_ports},
    process::Process,
    wait::until,
};

pub(super) const USER: &str = "node";
pub(super) const PASSWORD: &str = "postage";

/// User and group of the server if we are root, which Exim refuses as its user.
const NOBODY: u32 = 65_534;

/// How long the server may take to start, and a mail to come.
const TIMEOUT: Duration = Duration::from_secs(60);

/// One mail to one recipient, decoded. Lines end with `\n`, and what the mail lacks is empty.
#[derive(Clone, Debug, Default)]
pub(super) struct Email {
    /// As the envelope says.
    pub(super) to: String,
    /// Without its angle brackets.
    pub(super) message_id: String,
    pub(super) subject: String,
    pub(super) text: String,
    pub(super) html: String,
    /// Headers and body, not decoded.
    pub(super) raw: String,
}

/// The server ends, and its folder goes, when this is dropped.
pub(super) struct Mailbox {
    server: Process,
    folder: TempDir,
    ports: Ports,
    /// How many emails [`Self::next`] has passed.
    seen: usize,
    known: RefCell<queue::Known>,
}

impl Mailbox {
    /// Starts the program that `DCTRL_SMTP` names, and waits until it listens.
    pub(super) async fn open() -> Result<Self> {
        let program = env::var_os("DCTRL_SMTP")
            .context("DCTRL_SMTP names no mail server: go by `cargo xtask journey`")?;
        let folder = tempfile::Builder::new().prefix("dctrl-mail-").tempdir()?;
        let (home, ports) = (folder.path(), free_ports()?);
        // The server's user may not reach root's cache folder.
        fs::copy(&program, home.join("exim"))
            .with_context(|| format!("no mail server at {}", program.display()))?;
        certify(home)?;
        configure(home, ports.base())?;
        let mut server = Process::start("the mail server", &command(home)?, &home.join("log"))?;
        until(TIMEOUT, "the mail server", async || {
            server.must_live()?;
            let log = fs::read_to_string(home.join("mainlog"))?;
            Ok(log.contains("listening for SMTP").then_some(()))
        })
        .await?;
        Ok(Self {
            server,
            folder,
            ports,
            seen: 0,
            known: RefCell::default(),
        })
    }

    /// The section of a `node.toml`; [`PASSWORD`] belongs in the vault.
    pub(super) fn settings(&self) -> String {
        format!(
            "[mail]\nhost = '{}'\nport = {}\nsecurity = 'starttls'\nauthority = '{}'\n\
             user = '{USER}'\nfrom = 'Mate <mate@example.org>'\n",
            Ipv4Addr::LOCALHOST,
            self.ports.base(),
            self.authority().display()
        )
    }

    /// The PEM file of who has signed its certificate.
    pub(super) fn authority(&self) -> std::path::PathBuf {
        self.folder.path().join("authority.pem")
    }

    /// Its host and port.
    pub(super) fn address(&self) -> String {
        format!("{}:{}", Ipv4Addr::LOCALHOST, self.ports.base())
    }

    /// All that was accepted so far, in order, and twice what came twice.
    pub(super) fn all(&self) -> Result<Vec<Email>> {
        queue::read(self.folder.path(), &mut self.known.borrow_mut())
    }

    /// The text of the next mail with these words.
    pub(super) async fn next(&mut self, words: &str) -> Result<String> {
        until(TIMEOUT, format!("the mail {words:?}"), async || {
            self.server.must_live()?;
            for email in without_repeats(self.all()?).skip(self.seen) {
                self.seen += 1;
                if email.subject.contains(words) || email.text.contains(words) {
                    return Ok(Some(email.text));
                }
            }
            Ok(None)
        })
        .await
    }

    /// The text of any email with these words, whenever it has come.
    pub(super) async fn find(&mut self, words: &str) -> Result<String> {
        self.seen = 0;
        self.next(words).await
    }

    /// The next code.
    pub(super) async fn code(&mut self) -> Result<String> {
        let mail = self.next("Your code").await?;
        let code = mail.lines().find(|line| line.parse::<u32>().is_ok());
        code.map(str::to_owned).context("a mail without a code")
    }
}

impl Drop for Mailbox {
    fn drop(&mut self) {
        // Each connection has a process of its own.
        self.server.kill_all();
    }
}

/// A node that is killed just after sending an email sends it again. Mail programs show it once.
fn without_repeats(all: Vec<Email>) -> impl Iterator<Item = Email> {
    let mut seen = BTreeSet::new();
    all.into_iter()
        .filter(move |it| seen.insert((it.to.clone(), it.message_id.clone())))
}

/// rcgen's certificates are valid from 1975 on, so also for a node whose clock is set back.
fn certify(home: &Path) -> Result<()> {
    let mut authority = CertificateParams::default();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    authority
        .distinguished_name
        .push(DnType::CommonName, "Mail");
    let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate()?)?;
    let key = KeyPair::generate()?;
    let server = CertificateParams::new([Ipv4Addr::LOCALHOST.to_string()])?;
    let server = server.signed_by(&key, &authority)?;
    fs::write(home.join("authority.pem"), authority.pem())?;
    fs::write(home.join("server.pem"), server.pem() + &key.serialize_pem())?;
    Ok(())
}

fn configure(home: &Path, port: u16) -> Result<()> {
    let text = format!(
        "FOLDER = {}\nPORT = {port}\nUSER = {USER}\nPASSWORD = {PASSWORD}\n{}",
        home.display(),
        include_str!("mailbox/exim.conf")
    );
    Ok(fs::write(home.join("exim.conf"), text)?)
}

/// Hands the folder to the server's user; the command that runs Exim as that user.
fn command(home: &Path) -> Result<Command> {
    let mut command = Command::new("setpriv");
    let ours = fs::metadata("/proc/self")?;
    let (user, group) = if ours.uid() == 0 {
        command.args([format!("--reuid={NOBODY}"), format!("--regid={NOBODY}")]);
        // A change of user makes the kernel forget that the process ends with us.
        command.args(["--clear-groups", "--pdeathsig=keep"]);
        (NOBODY, NOBODY)
    } else {
        (ours.uid(), ours.gid())
    };
    // Exim does not start without a user of this name.
    let account = format!("Debian-exim:x:{user}:{group}::/:/bin/false\n");
    fs::write(home.join("passwd"), account)?;
    fs::write(home.join("group"), format!("Debian-exim:x:{group}:\n"))?;
    for file in fs::read_dir(home)? {
        chown(file?.path(), Some(user), Some(group))?;
    }
    fs::set_permissions(home, fs::Permissions::from_mode(0o700))?;
    chown(home, Some(user), Some(group))?;
    command
        .arg(home.join("exim"))
        // In the foreground, and without a socket for queue runners.
        .args(["-bdf", "-oY", "-C"])
        .arg(home.join("exim.conf"))
        .env("LD_PRELOAD", "libnss_wrapper.so")
        .env("NSS_WRAPPER_PASSWD", home.join("passwd"))
        .env("NSS_WRAPPER_GROUP", home.join("group"));
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_email_that_was_sent_again_is_not_taken_for_the_next_one() {
        let all = [("ann", "1"), ("bob", "1"), ("ann", "1"), ("ann", "2")].map(|(to, id)| Email {
            to: to.into(),
            message_id: id.into(),
            ..Email::default()
        });
        let shown = without_repeats(all.into()).map(|it| it.to + &it.message_id);
        assert_eq!(Vec::from_iter(shown), ["ann1", "bob1", "ann2"]);
    }
}
