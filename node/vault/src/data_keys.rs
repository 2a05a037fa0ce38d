//! The keys to members' personal data, kept in line with the ledger.
//!
//! Old blocks hold each data key, wrapped for the vault's key of that time. So the vault takes the
//! data keys in, and after an erasure replaces its own key, too.

use dctrl_auth::curve_public_of;
use dctrl_auth::sealed::{self, Key};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

use dctrl_proto::v1::{
    DataKeeper, KeeperAnnounce, MemberId, Person, PersonalDetails, Refusal, RefusalCode, SharedKey,
};

use crate::{Secret, Unsealed};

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
}

/// What the ledger says, at one height.
#[derive(Clone, Debug)]
pub struct Custody {
    /// That height.
    pub height: u64,
    /// This node; with nothing but its name before it has announced a key.
    pub custodian: DataKeeper,
    /// Everybody, with the data custodians that lack their key.
    pub persons: Vec<(Person, Vec<DataKeeper>)>,
    /// Whether `persons` has only those who changed since the last time. The others' keys stay.
    pub is_partial: bool,
}

fn public(own: &Secret) -> Vec<u8> {
    curve_public_of(&own.key()).to_vec()
}

impl DataKeys {
    /// Only a key that opens this very record counts, so a wrap that somebody has copied from
    /// another member is never handed on.
    fn open(&self, person: &Person) -> Option<(String, Key, PersonalDetails)> {
        let details = person.details.as_ref()?;
        let kept = self
            .members
            .get(&person.member_id)
            .and_then(|(node, text)| {
                let mut key = Key::default();
                hex::decode_to_slice(text.expose(), &mut *key).ok()?;
                details
                    .wraps
                    .iter()
                    .any(|wrap| wrap.node == *node)
                    .then_some((node, key))
            });
        let unwrapped = self.own.iter().flat_map(|own| {
            let public = public(own);
            let wraps = details.wraps.iter().filter(move |wrap| wrap.key == public);
            wraps.filter_map(|wrap| Some((&wrap.node, sealed::unwrap(wrap, &own.key())?)))
        });
        kept.into_iter().chain(unwrapped).find_map(|(node, key)| {
            sealed::open(&person.member_id, &details.sealed, &key)
                .map(|opened| (node.clone(), key, opened))
        })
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
    /// Takes in the keys that the ledger gives this node, and destroys all others, with the
    /// passwords of who was erased. Says which key is the vault's, and what to hand on.
    ///
    /// # Errors
    /// The disk; or a state that is older than the vault, which would destroy what is needed;
    /// or a partial list before a whole one, because the file may have been replaced.
    pub fn keep_up(
        &mut self,
        custody: &Custody,
        now: u64,
    ) -> Result<(KeeperAnnounce, Vec<SharedKey>), Refusal> {
        if custody.is_partial && !self.has_seen_all {
            let message = "The vault was opened again, and has to see all data keys first.";
            return Err(Refusal::rule(
                RefusalCode::Unavailable,
                "vault.behind",
                message,
            ));
        }
        let before = &self.contents().data_keys;
        if custody.height < before.height {
            return Err(Refusal::rule(
                RefusalCode::Unavailable,
                "vault.ahead",
                "The node has not caught up with its vault.",
            ));
        }
        let mut next = before.clone();
        if !custody.is_partial {
            next.members.clear();
        }
        let (mut shares, mut erased) = (Vec::new(), Vec::new());
        for (person, lacking) in &custody.persons {
            let (id, version) = (&person.member_id, person.version);
            next.members.remove(id);
            erased.extend((person.erased_height > before.height).then_some(id));
            let mut wraps = person.details.iter().flat_map(|details| &details.wraps);
            let is_given = wraps.any(|wrap| wrap.node == custody.custodian.node);
            if (is_given || before.members.contains_key(id))
                && let Some((node, key, _)) = before.open(person)
            {
                let wraps = lacking
                    .iter()
                    .filter(|_| is_given)
                    .filter_map(|custodian| sealed::wrap(&key, custodian));
                let wraps = wraps.map(Some).chain(person.handover.then_some(None));
                shares.extend(wraps.map(|wrap| SharedKey {
                    member_id: id.clone(),
                    version,
                    wrap,
                }));
                next.members
                    .insert(id.clone(), (node, hex::encode(key).into()));
            }
        }
        let announce = next.renew(&custody.custodian);
        if next != *before || !erased.is_empty() {
            next.height = custody.height;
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
        self.has_seen_all = true;
        Ok((announce, shares))
    }

    /// Opens personal data for `who`; nothing if this vault has no key to it.
    ///
    /// # Errors
    /// If that cannot be noted.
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
            .map(|one| Some(self.contents().data_keys.open(one)?.2))
            .collect())
    }
}
