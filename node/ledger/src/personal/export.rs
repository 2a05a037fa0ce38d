//! Collects everything that the state has about one member.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, JournalEntry, MemberId, Passage, PersonalData, Receipt, Refusal};

use crate::StateRead;
use crate::club::{clubs, contracts, doors, fobs, reports};
use crate::core::audience::{Audience, Reader, Whose};
use crate::core::records::{RecordEvent, Source, sources};
use crate::core::{keys, receipts, tables};
use crate::identity::{machine_records, members, visibility};
use crate::jobs::email;
use crate::money::books;

/// All that is stored about a member except their details, with its texts still encrypted. It reads
/// whole tables. `is_own` says that the member is asking; others get only what `reader` may see.
///
/// # Errors
/// NOTFOUND.
pub fn personal_data(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
    is_own: bool,
) -> Result<PersonalData, Refusal> {
    let (member, meta) = (members::require(state, member_id)?, tables::meta(state));
    let may_read =
        |site_id| is_own || clubs::query::require_site_reader(state, reader, &site_id).is_ok();
    let is_shown = |one: &Passage| {
        may_read(
            machine_records::find(state, &one.machine_id)
                .unwrap_or_default()
                .site,
        )
    };
    let records = records(state, reader, member_id);
    let versions = records.iter().flat_map(|body| match &body.event {
        Some(Event::Contract(contract)) => contracts::texts::versions(state, contract),
        _ => Vec::new(),
    });
    let mut fobs = fobs::of(state, member_id);
    for fob in &mut fobs {
        fob.last.take_if(|last| !is_shown(last));
    }
    let is_theirs =
        |one: &Passage| one.member_id == member_id || fobs.iter().any(|fob| fob.id == one.fob_id);
    let signed = members::all_keys(&member)
        .filter(|_| is_own)
        .flat_map(|key| receipts_of(state, key));
    let mut receipts: Vec<Receipt> = signed.collect();
    receipts.sort_by_key(|one| one.height);
    let history = reports::log::rows(state, meta.height).filter(|row| {
        matches!(&row.event, Some(Event::Membership(one)) if one.member_id == member_id && may_read(one.site_id.clone()))
    });
    Ok(PersonalData {
        height: meta.height,
        time_ms: meta.time_ms,
        member_id: member_id.clone(),
        contract_versions: versions.collect(),
        journal: journal(state, member_id),
        access_log: doors::access_log::all(state)
            .filter(|one| is_theirs(one) && is_shown(one))
            .collect(),
        emails: email::of_member(state, member_id),
        membership_history: history.collect(),
        person: clubs::query::view(state, member_id).person,
        records,
        fobs,
        receipts,
        ..PersonalData::default()
    })
}

/// The records that name the member or belong to them, and that both they and the reader may see.
fn records(state: &dyn StateRead, reader: &Reader, member_id: &MemberId) -> Vec<BusBody> {
    let as_field = [
        &[u8::try_from(member_id.len()).unwrap_or_default()],
        member_id.as_bytes(),
    ]
    .concat();
    let is_about = |source: &Source, value: &[u8], record: &RecordEvent| {
        let is_owner = match source.audience {
            Audience::Member(whose) | Audience::Sale(whose) => {
                matches!(whose(state, &record.event), Whose::Members(ids) if ids.contains(member_id))
            }
            _ => false,
        };
        let is_named = || value.windows(as_field.len()).any(|bytes| bytes == as_field);
        let sees = |reader: &Reader| visibility::sees(state, reader, &record.topic, &record.event);
        (is_owner || is_named()) && sees(&Reader::Member(member_id.clone())) && sees(reader)
    };
    let mut all: Vec<&Source> = sources().collect();
    all.sort_by_key(|source| source.number);
    let found = all.into_iter().flat_map(|source| {
        tables::walk(state, source.table).filter_map(move |(key, value)| {
            (source.record)(state, &key, &value).filter(|record| is_about(source, &value, record))
        })
    });
    found
        .map(|record| BusBody {
            topic: record.topic,
            event: Some(record.event),
            ..BusBody::default()
        })
        .collect()
}

/// The entries that post to one of the member's accounts.
fn journal(state: &dyn StateRead, member_id: &MemberId) -> Vec<JournalEntry> {
    let accounts = [
        "liability:tab",
        "liability:dues",
        "asset:dues",
        "liability:share",
    ]
    .map(|kind| format!("{kind}:{member_id}"));
    let is_theirs = |account: &String| accounts.contains(account);
    let all = tables::rows(state, books::keys::JOURNAL);
    all.filter(|entry: &JournalEntry| entry.postings.iter().any(|one| is_theirs(&one.account)))
        .collect()
}

fn receipts_of(state: &dyn StateRead, key: &[u8]) -> Vec<Receipt> {
    let prefix = keys::request(key, &[]);
    let requests = tables::walk(state, &prefix);
    requests
        .filter_map(|(_, action_id)| receipts::find(state, &action_id))
        .collect()
}
