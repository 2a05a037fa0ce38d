//! Emails with codes and invitations, which wait here because they must not be in the ledger.
//!
//! Each is a file of its own beside the vault and under its key, so that inviting a whole club does
//! not rewrite the vault once for each member.

use std::collections::{BTreeMap, VecDeque};
use std::fs;
use std::io::ErrorKind;
use std::path::PathBuf;

use dctrl_proto::v1::{Refusal, RefusalCode};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use zeroize::Zeroizing;

use crate::cipher::{self, Key};
use crate::unsealed::{PRIVATE, disk};
use crate::{Files, Secret};

/// Of the urgent emails, and of the others.
const WAITING_MAX: usize = 10_000;
/// How long an urgent email is worth sending.
const URGENT_S: u64 = 24 * 60 * 60;
const LOG: &str = "log";
const LOGGED_MAX: usize = 500;
const LOGGED_S: u64 = 30 * 24 * 60 * 60;

/// An email in plain text.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct PlainEmail {
    /// The address.
    pub to: String,
    /// One line without any secret.
    pub subject: String,
    /// It may have a code or a link that signs somebody in.
    pub text: Secret,
    /// Somebody is waiting for it.
    pub is_urgent: bool,
}

/// What an email is about.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Kind {
    /// An invitation.
    Invitation,
    /// A code, a link or a warning.
    SignIn,
}

/// What a club may know about an email.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Summary {
    /// Its reader.
    pub member_id: String,
    /// What it is about. Its subject could name another club.
    pub kind: Kind,
    /// When it was written.
    pub time: u64,
    /// Whether a mail server has taken it; `None` while it waits.
    pub was_sent: Option<bool>,
}

/// The emails of an unsealed vault.
pub struct Outbox {
    folder: PathBuf,
    key: Key,
    /// By id, with the urgent ones second.
    waiting: [BTreeMap<String, Summary>; 2],
    unannounced: Vec<(String, bool)>,
    /// Newest first.
    log: VecDeque<Summary>,
}

impl Outbox {
    /// Reads what was left when the vault was last open.
    pub(crate) fn open(files: &Files, key: Key) -> Self {
        let mut outbox = Self {
            folder: files.vault.with_added_extension("outbox"),
            key,
            waiting: Default::default(),
            unannounced: Vec::new(),
            log: VecDeque::new(),
        };
        outbox.log = outbox.read(LOG).ok().flatten().unwrap_or_default();
        for file in fs::read_dir(&outbox.folder).into_iter().flatten().flatten() {
            let id = file.file_name().to_string_lossy().into_owned();
            if hex::decode(&id).is_ok()
                && let Ok(Some((summary, email))) = outbox.read(&id)
            {
                outbox.list(id, summary, &email);
            }
        }
        outbox.unannounced.sort();
        outbox
    }

    fn read<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, Refusal> {
        let sealed = match fs::read(self.folder.join(name)) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            read => read.map_err(|error| disk(&self.folder, error))?,
        };
        Ok(cipher::open(&self.key, &sealed).and_then(|plain| serde_json::from_slice(&plain).ok()))
    }

    fn write(&self, name: &str, value: &impl Serialize) -> Result<(), Refusal> {
        let write = || {
            let plain = Zeroizing::new(serde_json::to_vec(value)?);
            fs::create_dir_all(&self.folder)?;
            PRIVATE.write(&self.folder.join(name), &cipher::seal(&self.key, &plain))
        };
        write().map_err(|error| disk(&self.folder, error))
    }

    fn list(&mut self, id: String, summary: Summary, email: &PlainEmail) {
        self.unannounced.push((id.clone(), email.is_urgent));
        self.waiting[usize::from(email.is_urgent)].insert(id, summary);
    }

    /// Returns once the email is on disk.
    pub(crate) fn add(
        &mut self,
        member_id: String,
        kind: Kind,
        email: &PlainEmail,
        now: u64,
    ) -> Result<(), Refusal> {
        if self.waiting[usize::from(email.is_urgent)].len() >= WAITING_MAX {
            let message = "Too many emails are waiting at this node. Try again later.";
            return Err(Refusal::rule(
                RefusalCode::Exhausted,
                "mail.outbox",
                message,
            ));
        }
        let id = format!("{now:010x}{}", hex::encode(dctrl_auth::random::<11>()));
        let summary = Summary {
            member_id,
            kind,
            time: now,
            was_sent: None,
        };
        self.write(&id, &(&summary, email))?;
        self.list(id, summary, email);
        Ok(())
    }

    /// The ids that are new since the last call or since unsealing, each with whether it is urgent.
    pub fn announce(&mut self) -> Vec<(String, bool)> {
        std::mem::take(&mut self.unannounced)
    }

    /// An email, unless it is gone, damaged, or has a code that has long expired.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn get(&self, id: &str, now: u64) -> Result<Option<PlainEmail>, Refusal> {
        let found = self.read::<(Summary, PlainEmail)>(id)?;
        let found =
            found.filter(|(summary, email)| !email.is_urgent || now < summary.time + URGENT_S);
        Ok(found.map(|(_, email)| email))
    }

    /// Deletes an email that was sent or given up, and keeps its summary.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn finish(&mut self, id: &str, was_sent: bool, now: u64) -> Result<(), Refusal> {
        let Some(mut summary) = self.waiting.iter_mut().find_map(|all| all.remove(id)) else {
            return Ok(());
        };
        summary.was_sent = Some(was_sent);
        self.log.retain(|one| now < one.time + LOGGED_S);
        self.log.push_front(summary);
        self.log.truncate(LOGGED_MAX);
        fs::remove_file(self.folder.join(id)).map_err(|error| disk(&self.folder, error))?;
        self.write(LOG, &self.log)
    }

    /// Those that wait, and then those of the last 30 days.
    #[must_use]
    pub fn summaries(&self, now: u64) -> Vec<Summary> {
        let waiting = self.waiting.iter().rev().flat_map(BTreeMap::values);
        let logged = self.log.iter().filter(|one| now < one.time + LOGGED_S);
        waiting.chain(logged).cloned().collect()
    }
}
