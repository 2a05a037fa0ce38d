//! Puts what a club has recorded about its members under the club's keys, as soon as it is saved.
//!
//! Hidden fields and an import's earlier values are taken out of the member's details, which go with
//! the member to another club. The addressees of invoices are copied, so that they outlast the details.

use std::time::Duration;

use dctrl_api::{Decryptor, NodeClient};
use dctrl_auth::sealed::seal_as_they_are;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::query::{self, ClearText, PersonsSeen, SplitContext};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MemberId, PersonSplit, PersonalDetails, Refusal, SplitPerson};
use dctrl_vault::{VaultHandle, Versions};
use prost::Message;

/// Members who are looked at in one step, and the most that one action takes.
const PERSONS_MAX: usize = 100;
const BYTES_MAX: usize = 40 << 10;
/// Unsealing a vault does not have to make a block.
const SEALED_POLL: Duration = Duration::from_secs(10);

/// The worker of a data custodian. New blocks wake it.
pub struct ClubRecordWorker {
    client: NodeClient,
    vault: VaultHandle,
    seen: Option<PersonsSeen>,
    /// Those who have changed up to there, and have not been looked at yet.
    waiting: Vec<MemberId>,
}

/// A split, and those of its two texts that have changed.
struct Draft {
    split: SplitPerson,
    texts: [Option<String>; 2],
}

impl Worker for ClubRecordWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.go_on().await?) })
    }
}

impl ClubRecordWorker {
    /// A worker that begins by looking at all members.
    #[must_use]
    pub fn new(client: NodeClient, vault: VaultHandle) -> Self {
        Self {
            client,
            vault,
            seen: None,
            waiting: Vec::new(),
        }
    }

    async fn go_on(&mut self) -> Result<Next, Refusal> {
        if self.client.service.gateway().keyring().is_none() {
            return Ok(Next::After(SEALED_POLL));
        }
        if self.waiting.is_empty() {
            let before = self.seen.clone();
            let changes = self.client.read(|state, _| {
                let is_on = Change::DataStaysWithClub.is_in(query::meta(state).rules);
                is_on.then(|| query::person_changes(state, before))
            });
            if let Some(changes) = changes.await {
                self.seen = Some(changes.seen);
                self.waiting = Vec::from_iter(changes.persons.into_iter().map(|it| it.0.member_id));
            }
        }
        if self.waiting.is_empty() {
            return Ok(Next::Idle);
        }
        let rest = self.waiting.len().saturating_sub(PERSONS_MAX);
        let drafts = self.drafts(self.waiting[rest..].to_vec()).await?;
        let mut splits = self.encrypted(drafts).await?;
        while !splits.is_empty() {
            let mut bytes = 0;
            let fitting = splits.iter().take_while(|it| {
                bytes += it.encoded_len();
                bytes <= BYTES_MAX
            });
            let count = fitting.count().max(1);
            let persons = splits.drain(..count).collect();
            self.client.act(&PersonSplit { persons }).await?;
        }
        self.waiting.truncate(rest);
        Ok(Next::Pause(Duration::ZERO))
    }

    async fn drafts(&self, ids: Vec<MemberId>) -> Result<Vec<Draft>, Refusal> {
        let keyring = self.client.service.gateway().keyring();
        let stored = self.client.read(move |state, node| {
            let decryptor = Decryptor::new(state, keyring, Viewer::default());
            let with_parts = |id| {
                let it = query::split_context(state, node, id)?;
                let entries = decryptor.club_part(&it.record, &it.record.entries)?;
                let addressees = decryptor.club_part(&it.record, &it.record.addressees)?;
                Some((it, [entries, addressees]))
            };
            Vec::from_iter(ids.iter().filter_map(with_parts))
        });
        let stored = stored.await;
        let drafts = self.vault.ask(move |kept, _| {
            let vault = kept.vault.unsealed()?;
            let drafts = stored.into_iter().filter_map(|(it, parts)| {
                let versions = vault.versions(&it.person)?;
                draft(it, versions, &parts)
            });
            Ok(Vec::from_iter(drafts))
        });
        drafts.await
    }

    /// Leaves out a split whose texts cannot be encrypted now.
    async fn encrypted(&self, drafts: Vec<Draft>) -> Result<Vec<SplitPerson>, Refusal> {
        let mut clear = Vec::new();
        for Draft { split, texts } in &drafts {
            let uses = split.record.iter().flat_map(query::club_record_uses);
            for ((position, text), usage) in (0..).zip(texts).zip(uses) {
                let text = text.clone().filter(|it| !it.is_empty());
                clear.extend(text.map(|text| ClearText {
                    row: split.replaces.clone(),
                    position,
                    usage,
                    text,
                }));
            }
        }
        let rows = match clear.is_empty() {
            true => Vec::new(),
            false => self.client.service.encrypt_stored(clear).await?,
        };
        let fill = |Draft { mut split, texts }| {
            let record = split.record.as_mut()?;
            let stored = [&mut record.entries, &mut record.addressees];
            for ((position, text), stored) in (0..).zip(texts).zip(stored) {
                let own = rows.iter().filter(|row| row.key == split.replaces);
                let mut own = own.flat_map(|row| &row.texts);
                match text.as_deref() {
                    None => {}
                    Some("") => stored.clear(),
                    Some(_) => {
                        stored.clone_from(&own.find(|it| it.position == position)?.encrypted)
                    }
                }
            }
            Some(split)
        };
        Ok(drafts.into_iter().filter_map(fill).collect())
    }
}

/// What has to change about one member, if anything. `stored` has the entries and the addressees.
fn draft(it: SplitContext, versions: Versions, stored: &[PersonalDetails; 2]) -> Option<Draft> {
    let (person, mut record) = (&it.person, it.record.clone());
    let (id, [mut entries, mut addressees]) = (&person.member_id, stored.clone());
    let (mut present, mut club) = (versions.present.clone(), versions.club.clone());
    if std::mem::replace(&mut record.version, person.version) != person.version {
        entries.before_import.clear();
    }
    if !person.is_unconfirmed {
        present.move_entries(&it.fields, it.was_added, &mut entries);
    } else {
        present.drop_entries(&it.fields);
        if let Some(club) = &mut club {
            // The member's own change has ended the undo of an import.
            club.before_import.clear();
            club.move_entries(&it.fields, true, &mut entries);
        }
    }
    entries
        .values
        .retain(|value| it.fields.iter().any(|field| field.id == value.field_id));
    if let Some(invoiced_ms) = it.invoiced_ms {
        let confirmed = match person.is_unconfirmed {
            true => (present.clone()).confirmed_by(&club.clone().unwrap_or_default()),
            false => present.clone(),
        };
        addressees.follow_invoices(&confirmed, person.saved_ms, invoiced_ms);
    }
    let mut split = SplitPerson {
        replaces: person.state_digest(&it.record),
        record: Some(record),
        ..SplitPerson::default()
    };
    if (&present, &club) != (&versions.present, &versions.club) {
        if let Some(club) = &club {
            let (sealed, key) = seal_as_they_are(id, club, &[]);
            (split.club_sealed, present.club_key) = (sealed.sealed, key.to_vec());
        }
        split.details = Some(seal_as_they_are(id, &present, &it.custodians).0);
    }
    let changed = |now: &PersonalDetails, before| (now != before).then(|| now.to_text());
    let texts = [
        changed(&entries, &stored[0]),
        changed(&addressees, &stored[1]),
    ];
    (split.details.is_some() || texts != [None, None]).then_some(Draft { split, texts })
}
