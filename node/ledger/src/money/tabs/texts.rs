//! The free text in the journal entries of cash and transfers.

use dctrl_proto::v1::{JournalEntry, MemberId};
use prost::Message;

use crate::StateRead;
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::tables;
use crate::identity::club_records;
use crate::money::books;

pub(super) const JOURNAL: PersonalTable = PersonalTable::of_texts(books::keys::JOURNAL, texts);

/// For the reason of an entry on a member's tab, and for the other member of a transfer.
pub(crate) fn usage(
    state: &dyn StateRead,
    member_id: &MemberId,
    other: Option<&MemberId>,
) -> TextUse {
    let mut usage = TextUse::for_staff(&club_records::site_of(state, member_id), member_id);
    usage.readers.member_ids.extend(other.cloned());
    usage
}

fn texts(state: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut entry: JournalEntry = tables::decode(key, value);
    let Some((what, typed)) = entry.text.split_once(": ") else {
        return value.to_vec();
    };
    let usage = match what.split(' ').collect::<Vec<_>>()[..] {
        ["cash", "paid", _] => usage(state, &entry.reference.as_str().into(), None),
        ["transfer", "from", from, "to", to] => usage(state, &from.into(), Some(&to.into())),
        _ => return value.to_vec(),
    };
    let mut typed = typed.to_owned();
    visit(&usage, &mut typed);
    entry.text = format!("{what}: {typed}");
    entry.encode_to_vec()
}
