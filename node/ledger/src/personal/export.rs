//! Collects everything that the state has about one member.

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, JournalEntry, MemberId, Passage, PersonalData, Receipt, Refusal};

use super::owners::{OwnRows, OwnerIndex, account_holders};
use crate::StateRead;
use crate::club::{clubs, contracts, doors, fobs, reports, treasury};
use crate::community::messages;
use crate::core::audience::{Audience, Reader, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source, sources};
use crate::core::refuse::invalid;
use crate::core::{keys, personal, receipts, tables};
use crate::identity::{machine_places, members, texts, visibility};
use crate::jobs::email;
use crate::money::books;

/// The most receipts per page of an export. An operator can have hundreds of thousands.
pub const RECEIPTS_MAX: usize = 2_000;

/// All that is stored about a member except their details, with its texts still encrypted. Without an
/// index, it reads every row of every year. `is_own` says that the member is asking; others get only
/// what `reader` may see.
///
/// # Errors
/// NOTFOUND.
pub fn personal_data(
    state: &dyn StateRead,
    index: Option<&dyn OwnerIndex>,
    reader: &Reader,
    member_id: &MemberId,
    is_own: bool,
) -> Result<PersonalData, Refusal> {
    members::require(state, member_id)?;
    let meta = tables::meta(state);
    let may_read =
        |site_id| is_own || clubs::query::require_site_reader(state, reader, &site_id).is_ok();
    let is_shown =
        |one: &Passage| may_read(machine_places::site_at(state, &one.machine_id, one.time_ms));
    let rows = &OwnRows::new(state, index, member_id);
    let records = records(state, rows, Some(reader).filter(|_| !is_own), member_id);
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
    let signed = match is_own {
        true => signed_by(state, member_id, "", RECEIPTS_MAX)?,
        false => PersonalData::default(),
    };
    let history = rows.of(reports::log::LOG);
    let history = history.map(|(key, value)| tables::decode(&key, &value)).filter(|row: &BusBody| {
        matches!(&row.event, Some(Event::Membership(one)) if one.member_id == member_id && may_read(one.site_id.clone()))
    });
    let (book_lines, expense_claims) = treasury::query::of_member(state, member_id, may_read);
    Ok(PersonalData {
        book_lines,
        expense_claims,
        changes: crate::club::member_records::history::elsewhere(state, member_id)
            .into_iter()
            .filter(|one| may_read(one.site_id.clone()))
            .collect(),
        height: meta.height,
        time_ms: meta.time_ms,
        member_id: member_id.clone(),
        contract_versions: versions.collect(),
        journal: journal(rows, member_id),
        access_log: doors::access_log::all(state)
            .filter(|one| is_theirs(one) && is_shown(one))
            .collect(),
        emails: email::of_member(state, member_id),
        membership_history: history.collect(),
        person: clubs::query::view(state, member_id).person,
        records,
        fobs,
        ..signed
    })
}

/// The records that the member has written, and those that name them or belong to them and that they
/// may see. Another reader gets as much of that as they may see.
fn records(
    state: &dyn StateRead,
    rows: &OwnRows<'_>,
    other: Option<&Reader>,
    member_id: &MemberId,
) -> Vec<BusBody> {
    let as_field = [
        &[u8::try_from(member_id.len()).unwrap_or_default()],
        member_id.as_bytes(),
    ]
    .concat();
    let is_about = |source: &Source, key: &[u8], value: &[u8], record: &RecordEvent| {
        let is_owner = match source.audience {
            Audience::Member(whose) | Audience::Sale(whose) => {
                matches!(whose(state, &record.event), Whose::Members(ids) if ids.contains(member_id))
            }
            _ => false,
        };
        let is_named = || value.windows(as_field.len()).any(|bytes| bytes == as_field);
        let sees = |reader: &Reader| visibility::sees(state, reader, &record.topic, &record.event);
        (is_owner || is_named())
            && (sees(&Reader::Member(member_id.clone()))
                || has_text_of(state, key, value, member_id))
            && other.is_none_or(sees)
    };
    let mut all: Vec<&Source> = sources().collect();
    all.sort_by_key(|source| source.number);
    let found = all.into_iter().flat_map(|source| {
        let candidates = match source.data_copy {
            DataCopy::Indexed(_) => rows.of(source.table),
            DataCopy::IfNamed => Box::new(tables::mentioning(state, source.table, member_id)),
            DataCopy::IfNamedOrOwned => Box::new(tables::walk(state, source.table)),
        };
        candidates.filter_map(move |(key, value)| {
            (source.record)(state, &key, &value)
                .filter(|record| is_about(source, &key, &value, record))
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

/// Whether a row has a text that the member may read, and that is under their key or addressed to them.
fn has_text_of(state: &dyn StateRead, key: &[u8], value: &[u8], member_id: &MemberId) -> bool {
    let mut is_found = false;
    if let Some(table) = personal::table_of(key) {
        (table.texts)(state, key, value, &mut |usage, _| {
            is_found |= !usage.readers.only_board
                && (usage.owner.member_id == *member_id
                    || messages::is_addressed_to(
                        state,
                        &texts::site_of(state, &usage.owner),
                        &usage.readers,
                        member_id,
                    ));
        });
    }
    is_found
}

/// The entries that post to one of the member's accounts.
fn journal(rows: &OwnRows<'_>, member_id: &MemberId) -> Vec<JournalEntry> {
    let all = rows.of(books::keys::JOURNAL);
    all.map(|(key, value)| tables::decode(&key, &value))
        .filter(|entry| account_holders(entry).contains(member_id))
        .collect()
}

/// A page of receipts for actions signed with a member's current keys. Pages are split by request
/// id, and each is sorted oldest first. `from` is empty, or the previous page's `more_receipts`.
///
/// # Errors
/// NOTFOUND, or INVALID for a malformed cursor.
pub fn signed_by(
    state: &dyn StateRead,
    member_id: &MemberId,
    from: &str,
    limit: usize,
) -> Result<PersonalData, Refusal> {
    let (member, meta) = (members::require(state, member_id)?, tables::meta(state));
    let from = hex::decode(from).map_err(|_| invalid("receipts_from", reason!("page.after")))?;
    let prefixes =
        BTreeSet::from_iter(members::all_keys(&member).map(|key| keys::request(key, &[])));
    let mut requests = prefixes.iter().flat_map(|prefix| {
        tables::walk_after(
            state,
            prefix,
            Some(from.clone()).filter(|from| from >= prefix),
        )
    });
    let part = Vec::from_iter(requests.by_ref().take(limit));
    // Older protocol versions let a member register a key with which somebody else had signed.
    let main_ms = tables::read(state, &members::keys::main_key_since(&member.key)).unwrap_or(0);
    let is_earlier = |request: &[u8], receipt: &Receipt| {
        let further = member
            .keys
            .iter()
            .find(|one| request.starts_with(&keys::request(&one.key, &[])));
        receipt.time_ms < further.map_or(main_ms, |one| one.since_ms)
    };
    let own = |(request, id): &(Vec<u8>, Vec<u8>)| {
        receipts::find(state, id).filter(|receipt| !is_earlier(request, receipt))
    };
    let mut receipts = Vec::from_iter(part.iter().filter_map(own).map(Receipt::with_words));
    receipts.sort_by_key(|one| one.height);
    Ok(PersonalData {
        height: meta.height,
        time_ms: meta.time_ms,
        member_id: member_id.clone(),
        receipts,
        more_receipts: requests
            .next()
            .and(part.last())
            .map(|(key, _)| hex::encode(key))
            .unwrap_or_default(),
        ..PersonalData::default()
    })
}
