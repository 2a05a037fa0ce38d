//! The keys to members' personal data, kept in line with the ledger.
//!
//! Old blocks hold each data key, wrapped for the vault's key of that time. So the vault takes the
//! data keys in, and after an erasure replaces its own key, too.

mod versions;

use dctrl_auth::curve_public_of;
use dctrl_auth::sealed::{self, Key};
use dctrl_auth::text_cipher::Keyring;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{
    DataKeeper, EarlierContact, EarlierDetails, KeeperAnnounce, MemberId, Person, PersonalDetails,
    Refusal, RefusalCode, SealedDetails, SharedKey, SharedTextKey, TextKey, WrappedKey,
};

use crate::{Secret, Unsealed};
pub use versions::Versions;

/// Members that one line of the audit log names.
const NOTED_MAX: usize = 20;

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct DataKeys {
    /// Of the state that they were brought in line with.
    height: u64,
    /// The vault's own, the newest last.
    own: Vec<Secret>,
    /// The announced key whose place the newest was made to take.
    replaces: Vec<u8>,
    /// By member: under which name the node was given it, and the key.
    members: BTreeMap<MemberId, (String, Secret)>,
    /// By member: the key to `Person.club_sealed`, which older programs do not carry forward.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    club_keys: BTreeMap<MemberId, Secret>,
    /// By member: the keys to `Person.earlier`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    earlier_keys: BTreeMap<MemberId, Vec<Secret>>,
    /// The keys to texts, by their owner and their id.
    #[serde(default)]
    texts: BTreeMap<String, BTreeMap<String, Secret>>,
}

/// A text key, with the custodians that lack it, and whether this node is to end its handover.
pub(crate) type TextKeyCustody = (TextKey, Vec<DataKeeper>, bool);

/// What the node has to submit after its vault has caught up.
#[derive(Debug)]
pub struct CustodyWork {
    /// The vault's own key.
    pub announce: KeeperAnnounce,
    /// Keys to personal details.
    pub shares: Vec<SharedKey>,
    /// Keys to texts.
    pub text_shares: Vec<SharedTextKey>,
}

/// How to write to a member. The vault keeps these in memory, to find members by their address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    /// The member's id.
    pub member_id: MemberId,
    /// Their full name; may be empty.
    pub name: String,
    /// The email address, as stored.
    pub address: String,
    /// The code of their language; may be empty.
    pub language: String,
    /// If the address is a guardian's: when the member turns 18.
    pub until_ms: Option<u64>,
}

/// Whether somebody who types `typed` means this address.
pub(crate) fn is_address(address: &str, typed: &str) -> bool {
    let folded = |text: &'_ str| text.trim().to_lowercase();
    !address.is_empty() && folded(address) == folded(typed)
}

/// What the ledger says, at one height.
#[derive(Clone, Debug)]
pub struct Custody {
    /// That height.
    pub height: u64,
    /// This node. Only its name is set until it has announced a key.
    pub custodian: DataKeeper,
    /// Everybody, with the data custodians that lack their key.
    pub persons: Vec<(Person, Vec<DataKeeper>)>,
    /// By owner: all their text keys.
    pub text_keys: BTreeMap<String, Vec<TextKeyCustody>>,
    /// Whether this lists only the people who changed since last time. The others' keys are kept.
    pub is_partial: bool,
}

fn public(own: &Secret) -> Vec<u8> {
    curve_public_of(&own.key()).to_vec()
}

fn from_hex(secret: &Secret) -> Option<Key> {
    let mut key = Key::default();
    hex::decode_to_slice(secret.expose(), &mut *key).ok()?;
    Some(key)
}

/// Decrypts details, without an address or IBAN that has changed behind the ledger's back.
fn checked(member_id: &str, details: &SealedDetails, key: &Key) -> Option<PersonalDetails> {
    let mut opened = sealed::open(member_id, &details.sealed, key)?;
    let differs = |stated: &[u8], actual: Vec<u8>| !stated.is_empty() && stated != actual;
    if differs(&details.mail_digest, sealed::mail_digest(&opened)) {
        opened.mail.clear();
        opened.guardian_mail.clear();
    }
    if differs(&details.guardian_digest, sealed::guardian_digest(&opened)) {
        opened.guardian_mail.clear();
    }
    if differs(&details.iban_digest, sealed::iban_digest(&opened)) {
        opened.iban.clear();
    }
    // Earlier releases copied a guardian's address into the child's.
    if is_address(&opened.mail, &opened.guardian_mail) {
        opened.mail.clear();
    }
    Some(opened)
}

/// The key to one version for those who lack it, if this node was given it.
fn wraps_for(
    lacking: &[DataKeeper],
    own: &DataKeeper,
    details: Option<&SealedDetails>,
    key: &Key,
) -> Vec<WrappedKey> {
    let given = || details.iter().flat_map(|it| &it.wraps);
    let lacks = |it: &&DataKeeper| {
        given().any(|wrap| wrap.node == own.node)
            && !given().any(|wrap| (&wrap.node, wrap.generation) == (&it.node, it.generation))
    };
    let lacking = lacking.iter().filter(lacks);
    lacking.filter_map(|it| sealed::wrap(key, it)).collect()
}

fn share(member_id: &MemberId, version: u64, wrap: Option<WrappedKey>) -> SharedKey {
    SharedKey {
        member_id: member_id.clone(),
        version,
        wrap,
    }
}

impl DataKeys {
    fn keyring(&self) -> Keyring {
        let taken = self.texts.values().flatten();
        Keyring {
            own: self.own.iter().map(Secret::key).collect(),
            taken: taken
                .filter_map(|(id, secret)| Some((id.clone(), from_hex(secret)?)))
                .collect(),
        }
    }

    /// Keeps exactly the text keys that this node is given, and says what to hand on.
    fn keep_text_keys(&mut self, keyring: &Keyring, custody: &Custody) -> Vec<SharedTextKey> {
        let mut shares = Vec::new();
        for (owner, keys) in &custody.text_keys {
            self.texts.remove(owner);
            for (key, lacking, takes_over) in keys {
                let is_given = key
                    .wraps
                    .iter()
                    .any(|wrap| wrap.node == custody.custodian.node);
                let Some(secret) = is_given.then(|| keyring.secret(key)).flatten() else {
                    continue;
                };
                let wraps = lacking
                    .iter()
                    .filter_map(|custodian| sealed::wrap(&secret, custodian));
                let wraps = wraps.map(Some).chain(takes_over.then_some(None));
                shares.extend(wraps.map(|wrap| SharedTextKey {
                    key_id: key.id.clone(),
                    wrap,
                }));
                self.texts
                    .entry(owner.clone())
                    .or_default()
                    .insert(key.id.clone(), hex::encode(secret).into());
            }
        }
        shares
    }

    /// The keys that this vault can unwrap, each with the name under which it was given to the node.
    fn unwrapped<'a>(
        &'a self,
        details: &'a SealedDetails,
    ) -> impl Iterator<Item = (&'a String, Key)> {
        self.own.iter().flat_map(|own| {
            let public = public(own);
            let wraps = details.wraps.iter().filter(move |wrap| wrap.key == public);
            wraps.filter_map(|wrap| Some((&wrap.node, sealed::unwrap(wrap, &own.key())?)))
        })
    }

    /// Only a key that opens this very record counts, so a wrap that somebody has copied from
    /// another member is never handed on.
    fn open(&self, person: &Person) -> Option<(String, Key, PersonalDetails)> {
        let details = person.details.as_ref()?;
        let kept = self
            .members
            .get(&person.member_id)
            .and_then(|(node, text)| {
                let key = from_hex(text)?;
                details
                    .wraps
                    .iter()
                    .any(|wrap| wrap.node == *node)
                    .then_some((node, key))
            });
        kept.into_iter()
            .chain(self.unwrapped(details))
            .find_map(|(node, key)| {
                let opened = checked(&person.member_id, details, &key)?;
                Some((node.clone(), key, opened))
            })
    }

    /// The earlier versions that the ledger has kept, as far as this vault has their keys.
    fn earlier<'a>(
        &'a self,
        person: &'a Person,
    ) -> impl Iterator<Item = (Key, &'a EarlierDetails, EarlierContact)> {
        let id = &person.member_id;
        person.earlier.iter().filter_map(move |it| {
            let details = it.details.as_ref()?;
            let kept = self.earlier_keys.get(id).into_iter().flatten();
            let kept = kept.chain(self.members.get(id).map(|(_, key)| key));
            let unwrapped = self.unwrapped(details).map(|(_, key)| key);
            kept.filter_map(from_hex).chain(unwrapped).find_map(|key| {
                let opened = checked(id, details, &key)?;
                let contact = EarlierContact {
                    version: it.version,
                    mail: opened.own_or_guardians_mail().to_owned(),
                    iban: opened.iban,
                };
                Some((key, it, contact))
            })
        })
    }

    /// Takes the keys to a person's earlier versions over from `before`, and returns those to hand on.
    fn keep_earlier_keys(
        &mut self,
        before: &Self,
        person: &Person,
        own: &DataKeeper,
        lacking: &[DataKeeper],
    ) -> Vec<SharedKey> {
        let (id, mut shares) = (&person.member_id, Vec::new());
        self.earlier_keys.remove(id);
        let former_name = before.members.get(id).map(|(node, _)| node);
        let is_own = |wrap: &WrappedKey| wrap.node == own.node || Some(&wrap.node) == former_name;
        for (key, it, _) in before.earlier(person) {
            if !it.details.iter().flat_map(|it| &it.wraps).any(is_own) {
                continue;
            }
            for wrap in wraps_for(lacking, own, it.details.as_ref(), &key) {
                shares.push(share(id, it.version, Some(wrap)));
            }
            let kept = self.earlier_keys.entry(id.clone()).or_default();
            kept.push(hex::encode(key).into());
        }
        shares
    }

    /// Destroys own keys before the announced one, and makes a new one if that is due.
    fn renew(&mut self, custodian: &DataKeeper) -> KeeperAnnounce {
        let at = self.own.iter().position(|own| public(own) == custodian.key);
        self.own.drain(..at.unwrap_or_default());
        if self.own.is_empty()
            || ((at.is_none() || custodian.owes_renewal) && self.replaces != custodian.key)
        {
            self.own.push(Secret::fresh());
            self.replaces.clone_from(&custodian.key);
        }
        KeeperAnnounce {
            key: self.own.last().map(public).unwrap_or_default(),
            before: custodian.key.clone(),
            lost: at.is_none() && !custodian.key.is_empty(),
            ..KeeperAnnounce::default()
        }
    }
}

impl Unsealed {
    /// The keys with which the node encrypts and decrypts texts. Their use is not audited, because
    /// nearly every page has some.
    pub fn keyring(&mut self) -> Arc<Keyring> {
        let keyring = self
            .keyring
            .take()
            .unwrap_or_else(|| Arc::new(self.contents().data_keys.keyring()));
        Arc::clone(self.keyring.insert(keyring))
    }

    /// Imports the keys that the ledger gives this node, and destroys all others along with the
    /// passwords of erased members. Returns the vault's key to announce, and the keys to share.
    ///
    /// # Errors
    /// If the disk fails. If the state is older than the vault, which would destroy needed keys. If
    /// a partial list comes before a full one, because the file may have been replaced.
    pub fn keep_up(&mut self, custody: &Custody, now: u64) -> Result<CustodyWork, Refusal> {
        self.require_current(custody)?;
        let keyring = self.keyring();
        let before = &self.contents().data_keys;
        let mut next = before.clone();
        if !custody.is_partial {
            next.members.clear();
            next.club_keys.clear();
            next.earlier_keys.clear();
            next.texts.clear();
        }
        let text_shares = next.keep_text_keys(&keyring, custody);
        let (mut shares, mut erased, mut contacts) = (Vec::new(), Vec::new(), Vec::new());
        for (person, lacking) in &custody.persons {
            let (id, version) = (&person.member_id, person.version);
            next.members.remove(id);
            next.club_keys.remove(id);
            shares.extend(next.keep_earlier_keys(before, person, &custody.custodian, lacking));
            erased.extend((person.erased_height > before.height).then_some(id));
            let mut wraps = person.details.iter().flat_map(|details| &details.wraps);
            let is_given = wraps.any(|wrap| wrap.node == custody.custodian.node);
            if (is_given || before.members.contains_key(id))
                && let Some((node, key, details)) = before.open(person)
            {
                if let Some((key, _)) = before.club_version(person, &details) {
                    next.club_keys.insert(id.clone(), hex::encode(key).into());
                }
                contacts.push((id, details));
                let wraps = wraps_for(lacking, &custody.custodian, person.details.as_ref(), &key);
                let wraps = wraps
                    .into_iter()
                    .map(Some)
                    .chain(person.handover.then_some(None));
                shares.extend(wraps.map(|wrap| share(id, version, wrap)));
                next.members
                    .insert(id.clone(), (node, hex::encode(key).into()));
            }
        }
        let announce = next.renew(&custody.custodian);
        if next != *before || !erased.is_empty() {
            next.height = custody.height;
            self.keyring = None;
            self.change(
                "node",
                &format!("data keys as of height {}", next.height),
                now,
                |contents| {
                    contents.data_keys = next;
                    for id in erased {
                        contents.accounts.remove(id.as_str());
                    }
                },
            )?;
        }
        self.note_seen(custody, contacts);
        Ok(CustodyWork {
            announce,
            shares,
            text_shares,
        })
    }

    fn require_current(&self, custody: &Custody) -> Result<(), Refusal> {
        if custody.is_partial && !self.has_seen_all {
            let message = "The vault was opened again, and has to see all data keys first.";
            return Err(Refusal::rule(
                RefusalCode::Unavailable,
                "vault.behind",
                message,
            ));
        }
        if custody.height < self.contents().data_keys.height {
            return Err(Refusal::rule(
                RefusalCode::Unavailable,
                "vault.ahead",
                "The node has not caught up with its vault.",
            ));
        }
        Ok(())
    }

    /// Brings what is kept in memory up to date.
    fn note_seen(&mut self, custody: &Custody, opened: Vec<(&MemberId, PersonalDetails)>) {
        (self.has_seen_all, self.contacts_height) = (true, custody.height);
        if !custody.is_partial {
            self.contacts.clear();
        }
        for (person, _) in &custody.persons {
            self.contacts.remove(&person.member_id);
        }
        for (id, details) in opened {
            let contact = Contact {
                member_id: id.clone(),
                address: details.own_or_guardians_mail().to_owned(),
                until_ms: (details.guardianship_ends_on()).map(|day| Zone::default().at_ms(day, 0)),
                name: details.name,
                language: details.language,
            };
            self.contacts.insert(id.clone(), contact);
        }
    }

    /// The height up to which [`Self::with_address`] knows the members' details.
    #[must_use]
    pub fn contacts_height(&self) -> u64 {
        self.contacts_height
    }

    /// The members who have this email address. A family can share one.
    ///
    /// # Errors
    /// If the audit log cannot be written.
    pub fn with_address(&mut self, typed: &str, now: u64) -> Result<Vec<Contact>, Refusal> {
        let all = self
            .contacts
            .values()
            .filter(|one| is_address(&one.address, typed))
            .filter(|one| one.until_ms.is_none_or(|until_ms| now * 1000 < until_ms));
        let found: Vec<Contact> = all.take(NOTED_MAX).cloned().collect();
        let ids: Vec<&str> = found.iter().map(|one| one.member_id.as_str()).collect();
        self.note(
            "sign-in",
            &format!("looked up an address: [{}]", ids.join(" ")),
            now,
        )?;
        Ok(found)
    }

    /// Decrypts personal data for `who`. An entry is `None` if this vault has no key to it.
    ///
    /// # Errors
    /// If the audit log cannot be written.
    pub fn details(
        &mut self,
        who: &str,
        persons: &[Person],
        now: u64,
    ) -> Result<Vec<Option<PersonalDetails>>, Refusal> {
        for some in persons.chunks(NOTED_MAX) {
            let ids: Vec<&str> = some.iter().map(|one| one.member_id.as_str()).collect();
            self.note(who, &format!("read details of {}", ids.join(" ")), now)?;
        }
        Ok(persons
            .iter()
            .map(|one| self.contents().data_keys.confirmed(one, who))
            .collect())
    }
}
