//! Decrypts the personal texts in an answer, as far as this node can and the reader may.

mod access_log;

use std::cell::{Ref, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_auth::text_cipher::{Keyring, TextCipher};
use dctrl_ledger::personal::{TextUse, Viewer};
use dctrl_ledger::{StateRead, query};
use dctrl_proto::refusal::look_up_recorded;
use dctrl_proto::text::{self, ERASED, Encrypted, NOT_FOR_READER, Texts};
use dctrl_proto::v1::{
    ClubRecord, ContractTerms, ContractVersion, GetReportRequest, Person, PersonalDetails, Refusal,
    Report, SiteId, TextContent, TextKey, TextReaders,
};
use prost::Message;

/// Decrypts for one reader, at one state.
pub struct Decryptor<'s> {
    /// The state that the texts are from.
    pub state: &'s dyn StateRead,
    keyring: Option<Arc<Keyring>>,
    viewer: std::cell::LazyCell<Viewer, Box<dyn FnOnce() -> Viewer + 's>>,
    /// By id: each key that was asked for and still exists, and whether this node has it.
    keys: RefCell<BTreeMap<String, (TextKey, Option<TextCipher>)>>,
}

impl<'s> Decryptor<'s> {
    /// Without a keyring, it only puts notes in the place of encrypted texts.
    #[must_use]
    pub fn new(state: &'s dyn StateRead, keyring: Option<Arc<Keyring>>, viewer: Viewer) -> Self {
        Self::lazy(state, keyring, || viewer)
    }

    /// The same, but it finds out who reads only if there is something to decrypt.
    pub(crate) fn lazy(
        state: &'s dyn StateRead,
        keyring: Option<Arc<Keyring>>,
        viewer: impl FnOnce() -> Viewer + 's,
    ) -> Self {
        Self {
            state,
            keyring,
            viewer: std::cell::LazyCell::new(Box::new(viewer)),
            keys: RefCell::default(),
        }
    }

    /// Decrypts one text.
    ///
    /// # Errors
    /// The note that the reader sees instead.
    pub fn content(&self, encrypted: &Encrypted) -> Result<TextContent, String> {
        self.content_if(encrypted, |key, readers| {
            self.viewer.may_read(self.state, key, readers, encrypted)
        })
    }

    /// One part of a club's record, whoever reads. It is empty once it is erased, and `None` if this
    /// node lacks the key.
    #[must_use]
    pub fn club_part(&self, record: &ClubRecord, text: &str) -> Option<PersonalDetails> {
        let Some(encrypted) = Encrypted::parse(text) else {
            return Some(PersonalDetails::default());
        };
        // A custodian could put another club's text into the record of one of its own members.
        let owners = query::club_record_uses(record).map(|it| it.owner);
        let is_own = |key: &TextKey, readers: &TextReaders| {
            readers.only_board && owners.contains(&key.owner())
        };
        match self.content_if(&encrypted, is_own) {
            Ok(content) => PersonalDetails::from_text(&content.text),
            Err(note) => (note == ERASED).then(PersonalDetails::default),
        }
    }

    /// A club's entries about a member, for the present version of their details.
    #[must_use]
    pub fn club_entries(&self, person: &Person, record: &ClubRecord) -> Option<PersonalDetails> {
        let mut entries = self.club_part(record, &record.entries)?;
        if record.version != person.version {
            entries.before_import.clear();
        }
        Some(entries)
    }

    /// Adds those to details that the vault has opened. The caller removes what its reader may not see.
    pub fn add_club_record(
        &self,
        person: &Person,
        site_id: &SiteId,
        details: &mut PersonalDetails,
    ) {
        let record = query::club_record(self.state, &person.member_id, site_id);
        details.add_entries(self.club_entries(person, &record).unwrap_or_default());
    }

    /// A key that still exists, with its cipher if this node has it.
    fn key(&self, id: &str) -> Option<Ref<'_, (TextKey, Option<TextCipher>)>> {
        if !self.keys.borrow().contains_key(id) {
            let key = query::text_key(self.state, id)?;
            let cipher = self.keyring.as_ref().and_then(|it| it.cipher(&key));
            self.keys.borrow_mut().insert(id.to_owned(), (key, cipher));
        }
        Some(Ref::map(self.keys.borrow(), |keys| &keys[id]))
    }

    fn content_if(
        &self,
        encrypted: &Encrypted,
        may_read: impl Fn(&TextKey, &TextReaders) -> bool,
    ) -> Result<TextContent, String> {
        let held = self.key(&encrypted.key_id).ok_or(ERASED)?;
        let (key, cipher) = &*held;
        let Some(cipher) = cipher else {
            let holders = query::text_key_holders(self.state, key);
            let holders: Vec<&str> = holders.iter().map(String::as_str).collect();
            return Err(if holders.is_empty() {
                NOT_FOR_READER.to_owned()
            } else {
                text::elsewhere(&holders)
            });
        };
        cipher
            .decrypt(encrypted)
            .filter(|it| may_read(key, &it.readers.clone().unwrap_or_default()))
            .ok_or_else(|| NOT_FOR_READER.to_owned())
    }

    /// Replaces the encrypted parts of a text.
    pub fn text(&self, text: &mut String) {
        // The ledger could not check what another custodian has encrypted.
        let is_harmful = |sign: char| {
            (sign.is_control() && !"\r\n\t".contains(sign))
                || matches!(sign, '\u{202d}' | '\u{202e}')
        };
        text::replace(text, |encrypted| match self.content(encrypted) {
            Ok(content) => content.text.replace(is_harmful, "\u{fffd}"),
            Err(note) => note,
        });
    }

    /// Replaces all encrypted texts of a message, and the refusals that it records by their words.
    pub fn all(&self, message: &mut impl Texts) {
        message.texts(&mut |field, text| {
            look_up_recorded(field, text);
            self.text(text);
        });
    }

    /// Removes the texts that cannot be read, and replaces the others. Neither joins the letters
    /// around it into a word, or a search for that word would reveal what it hides.
    pub(crate) fn readable(&self, message: &mut impl Texts) {
        message.texts(&mut |field, text| {
            look_up_recorded(field, text);
            let space = if text::is_encrypted(text) { "" } else { " " };
            text::replace(text, |encrypted| {
                let content = self.content(encrypted).unwrap_or_default();
                format!("{space}{}{space}", content.text)
            });
        });
    }

    /// The ids of the keys that were needed, and that this node does not have.
    #[must_use]
    pub fn missing_keys(&self) -> BTreeSet<String> {
        let keys = self.keys.borrow();
        keys.iter()
            .filter(|(_, (_, cipher))| cipher.is_none())
            .map(|(id, _)| id.clone())
            .collect()
    }

    /// Decrypts a version of a contract so that the reader can still check it against its digest.
    pub(crate) fn contract_version(&self, contract_id: &str, version: &mut ContractVersion) {
        self.all(version);
        let Ok(mut signed) = ContractTerms::decode(version.document.as_slice()) else {
            return;
        };
        let cluster = query::meta(self.state).cluster;
        if dctrl_proto::contract::digest(&cluster, contract_id, version.number, &version.document)
            == version.digest
        {
            let encrypted = [&signed.title, &signed.text]
                .into_iter()
                .filter_map(|text| Encrypted::parse(text));
            version.salts = encrypted
                .filter_map(|one| Some(self.content(&one).ok()?.salt))
                .collect();
        } else {
            // It was signed in clear, and encrypted later.
            self.all(&mut signed);
            version.document = signed.encode_to_vec();
        }
    }

    /// Makes a report, with the names of groups in clear both in the request and in the rows.
    ///
    /// # Errors
    /// Those of [`query::report`].
    pub fn report(&self, mut request: GetReportRequest) -> Result<Report, Refusal> {
        if !request.group.is_empty()
            && let Some(choice) =
                query::key_choice(self.state, &TextUse::group(&request.site_id).owner)
            && let Some(key) = choice.usable.first()
        {
            let knows = self.viewer.knows_groups(self.state, &choice.owner.site_id);
            let cipher = self
                .keyring
                .as_ref()
                .filter(|_| knows)
                .and_then(|keyring| keyring.cipher(key));
            let cipher = cipher.ok_or_else(|| crate::encrypt::not_here(&choice.custodians))?;
            request.group = cipher
                .encrypt(&request.group, &TextReaders::default(), &[], &[])
                .0
                .to_string();
        }
        let mut report = query::report(self.state, request)?;
        let before = report.rows.clone();
        self.all(&mut report);
        if report.rows != before {
            report
                .rows
                .sort_by(|one, other| one.labels.cmp(&other.labels));
        }
        Ok(report)
    }
}
