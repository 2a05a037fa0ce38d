//! What a club has recorded about a member, under the club's keys: `ClubRecord` in `person.proto`.

use dctrl_proto::text::{Encrypted, is_encrypted};
use dctrl_proto::v1::{
    ClubRecord, DataKeeper, MemberField, MemberId, Membership, Person, PersonSplit, Refusal, Sats,
    SealedDetails, SignedSats, SiteId, SplitPerson, TextReaders,
};
use prost::Message;

use crate::StateRead;
use crate::club::dues::{former, invoices};
use crate::core::caller::Caller;
use crate::core::feature::{Feature, Reaches};
use crate::core::keys::text;
use crate::core::personal::{PersonalTable, TextUse};
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::persons::{self, custodians};
use crate::identity::sites::people;
use crate::identity::{club_records, members, nodes, texts};
use crate::money::accounts;

/// By member and club.
const RECORDS: &[u8] = b"club-record/";
const PERSONS_MAX: usize = 100;
/// More than twenty addresses, or all of a club's fields, take when they are encrypted.
const TEXT_BYTES_MAX: usize = 24 << 10;

pub(crate) static FEATURE: Feature = Feature {
    name: "club-data",
    tables: &[&[RECORDS]],
    actions: actions![PersonSplit],
    personal: &[PersonalTable {
        table: RECORDS,
        texts: |_, key, value, visit| {
            let mut it: ClubRecord = tables::decode(key, value);
            let [entries, addressees] = club_record_uses(&it);
            visit(&entries, &mut it.entries);
            visit(&addressees, &mut it.addressees);
            it.encode_to_vec()
        },
        erase: |scope, key, value, _| {
            let mut it: ClubRecord = tables::decode(key, value);
            let is_destroyed = |it: Encrypted| texts::text_key(scope, &it.key_id).is_none();
            if Encrypted::parse(&it.entries).is_some_and(is_destroyed) {
                it.entries.clear();
                scope.put(key.to_vec(), &it);
            }
        },
    }],
    blocks_erasure: require_no_debt,
    ..Feature::NONE
};

/// Whoever is owed money needs to know by whom.
fn require_no_debt(
    state: &dyn StateRead,
    member_id: &MemberId,
    reaches: &Reaches<'_>,
) -> Result<(), Refusal> {
    let balances = accounts::query::terms_of(state, member_id).into_iter();
    let owes_balance = balances
        .map(|terms| accounts::account(state, &terms, member_id))
        .any(|it| it.balance < 0 && reaches(state, &it.site_id));
    let present = club_records::membership(state, member_id).ok();
    let clubs = people::of(state, member_id)
        .into_iter()
        .map(|it| it.site_id);
    let owes_dues = (clubs.chain(present.map(|it| it.site_id)))
        .filter_map(|site_id| club_records::present_or_former(state, member_id, &site_id))
        .any(|it| former::owed(state, &it) > 0 && reaches(state, &it.site_id));
    let tab = members::tab(state, member_id);
    let owes_sats = tab.balance_sats < SignedSats::ZERO || tab.debt_sats > Sats::ZERO;
    ensure(!(owes_balance || owes_dues || owes_sats), || {
        precond(reason!("person.debt"))
    })
}

/// How a record's entries and its addressees are encrypted. The member reads neither as a text.
#[must_use]
pub fn club_record_uses(it: &ClubRecord) -> [TextUse; 2] {
    let readers = TextReaders {
        only_board: true,
        ..TextReaders::default()
    };
    [&it.member_id, &MemberId::NONE].map(|id| TextUse::at_site(&it.site_id, id, readers.clone()))
}

fn key(member_id: &MemberId, site_id: &SiteId) -> Vec<u8> {
    text(RECORDS, &format!("{member_id}/{site_id}"))
}

/// What a club has recorded about a member, which may be nothing.
#[must_use]
pub fn club_record(state: &dyn StateRead, member_id: &MemberId, site_id: &SiteId) -> ClubRecord {
    tables::read(state, &key(member_id, site_id)).unwrap_or_else(|| ClubRecord {
        member_id: member_id.clone(),
        site_id: site_id.clone(),
        ..ClubRecord::default()
    })
}

/// The records of all clubs about a member.
#[must_use]
pub fn club_records_of(state: &dyn StateRead, member_id: &MemberId) -> Vec<ClubRecord> {
    tables::rows(state, &key(member_id, &SiteId::NONE)).collect()
}

/// What a data custodian needs to know to bring a member's [`ClubRecord`] up to date.
#[derive(Clone, Debug)]
pub struct SplitContext {
    /// The member's sealed details.
    pub person: Person,
    /// The club's present record.
    pub record: ClubRecord,
    /// The club's own fields.
    pub fields: Vec<MemberField>,
    /// For whom the details are sealed anew.
    pub custodians: Vec<DataKeeper>,
    /// An import has added the member, and has replaced nothing.
    pub was_added: bool,
    /// When the club issued its first and its newest invoice, if they need an addressee.
    pub invoiced_ms: Option<(u64, u64)>,
}

/// The times of the invoices. Those of an import that can be undone, or has been, do not count.
fn invoiced_ms(state: &dyn StateRead, it: &Membership, record: &ClubRecord) -> Option<(u64, u64)> {
    let is_fresh =
        it.last_import.is_some_and(|mark| mark.is_added) && it.invoices as usize == it.open.len();
    if it.joined_on.is_empty() || is_fresh {
        return None;
    }
    let mut times = invoices::newest(state, it)
        .filter(|invoice| invoice.site_id == it.site_id && invoice.amount > 0)
        .filter_map(|invoice| Some(invoice.history.first()?.time_ms));
    let newest_ms = times.next()?;
    // Afterwards the record has all that lies before, and need not be read against every invoice.
    let first_ms = match record.addressees.is_empty() {
        true => times.last(),
        false => times.next(),
    };
    Some((first_ms.unwrap_or(newest_ms), newest_ms))
}

/// The custodians of the member's club, if `node` is one and no handover is going on.
fn custodians_for(state: &dyn StateRead, node: &str, person: &Person) -> Option<Vec<DataKeeper>> {
    let club = club_records::find(state, &club_records::site_of(state, &person.member_id))?;
    let named = custodians::trusted(state, Some(&club));
    let is_settled = person.details.is_some() && !person.handover;
    (is_settled && custodians::is_among(&named, node)).then_some(named)
}

/// `None` if it is not for this node to split these details now.
#[must_use]
pub fn split_context(state: &dyn StateRead, node: &str, id: &MemberId) -> Option<SplitContext> {
    let (person, site_id) = (persons::person(state, id), club_records::site_of(state, id));
    let custodians = custodians_for(state, node, &person)?;
    let record = club_record(state, id, &site_id);
    let membership = club_records::membership(state, id).ok();
    let membership = membership.filter(|it| it.site_id == site_id);
    let mark = membership.as_ref().and_then(|it| it.last_import);
    Some(SplitContext {
        invoiced_ms: membership.and_then(|it| invoiced_ms(state, &it, &record)),
        was_added: mark.is_some_and(|it| it.is_added),
        fields: club_records::find(state, &site_id)?.fields,
        custodians,
        person,
        record,
    })
}

fn split(scope: &mut Scope<'_>, node: &str, it: SplitPerson) -> Option<()> {
    let record = it.record?;
    let (id, site_id) = (&record.member_id, &record.site_id);
    let mut person = persons::person(scope, id);
    let named = custodians_for(scope, node, &person)?;
    let is_current = *site_id == club_records::site_of(scope, id)
        && it.replaces == person.state_digest(&club_record(scope, id, site_id));
    is_current.then_some(())?;
    if let Some(new) = it.details {
        let new = persons::require_sealed(&new, &named).ok()?;
        let details = Some(SealedDetails {
            sealed: new.sealed,
            wraps: new.wraps,
            ..person.details?
        });
        // A key is shared by the number of its version, so one version has one key.
        for earlier in (person.earlier.iter_mut()).filter(|it| it.version == person.version) {
            earlier.details.clone_from(&details);
        }
        (person.details, person.club_sealed) = (details, it.club_sealed);
        persons::save(scope, &person);
    }
    scope.put(key(id, site_id), &record);
    Some(())
}

impl Action for PersonSplit {
    /// The signer's name.
    type Plan = String;

    const COST: u64 = 2_000;

    fn check(&self) -> Result<(), Refusal> {
        let fits = |it: &SplitPerson| it.club_sealed.len() <= persons::SEALED_BYTES_MAX;
        ensure(
            self.persons.len() <= PERSONS_MAX && self.persons.iter().all(fits),
            || invalid("persons", reason!("person.shares", max = PERSONS_MAX)),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        let records = self.persons.iter().flat_map(|it| &it.record);
        let fits =
            |text: &String| text.is_empty() || (is_encrypted(text) && text.len() <= TEXT_BYTES_MAX);
        ensure(
            records
                .flat_map(|it| [&it.entries, &it.addressees])
                .all(fits),
            || invalid("persons", reason!("person.record", max = TEXT_BYTES_MAX)),
        )?;
        Ok(nodes::name(view.state, caller))
    }

    fn execute(self, node: String, scope: &mut Scope<'_>, _: &Caller) -> String {
        for it in self.persons {
            split(scope, &node, it);
        }
        node
    }
}
