//! A club's whole books: the lines of its bank statements and cash book, and expense claims.
//!
//! A line enters the [journal](crate::money::accounts::journal) against the account of open
//! questions, and assigning it moves the money on from there. So the bank accounts agree with the
//! statements whatever has been decided. The money is the club's own, so the club is believed.

mod assignment;
pub(super) mod attachments;
mod claims;
pub(super) mod lines;
pub(crate) mod newest;
mod payments;
pub(crate) mod query;
pub(super) mod settings;

use dctrl_proto::v1::{BookLine, ExpenseClaim, MemberId, SiteId, TextReaders};
use prost::Message;

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::index::Derived;
use crate::core::keys::text;
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::tables;

pub(super) use assignment::{booking_undone, require_unreversed};
pub(super) use claims::OPEN_CLAIMS;
pub(super) use payments::has_return;

/// By club, day and id.
const LINES: &[u8] = b"book-line/";
/// By club, account and day.
const DAYS: &[u8] = b"book-day/";
/// By club.
const SETTINGS: &[u8] = b"book-settings/";
/// By club and id.
const CLAIMS: &[u8] = b"expense-claim/";
/// By club and entry: a payment that was moved or undone, or its reversal. See also [`booking_day`].
const MOVED: &[u8] = b"book-moved/";
/// By club and by line or claim: the file that nodes have to keep.
pub(crate) const ATTACHMENTS: &[u8] = b"book-attachment/";
/// By operator: the size of the attachments at their sites.
const ATTACHED_BYTES: &[u8] = b"book-attached-bytes/";

pub(crate) static FEATURE: Feature = Feature {
    name: "treasury",
    tables: &[&[
        LINES,
        DAYS,
        SETTINGS,
        CLAIMS,
        MOVED,
        ATTACHMENTS,
        ATTACHED_BYTES,
    ]],
    derived: &[
        Derived::Index(&lines::GROUPS),
        Derived::Index(&lines::BY_REFERENCE),
        Derived::Index(&claims::GROUPS),
        Derived::Index(&payments::BY_MEMBER),
    ],
    actions: actions![
        BooksAdd,
        BooksAssign,
        BooksAttach,
        BooksBalances,
        BooksClose,
        BooksMovePayment,
        BooksRemove,
        BooksSendReceipt,
        BooksSet,
        ExpenseDecide,
        ExpenseSubmit,
        ExpenseWithdraw
    ],
    personal: &[
        PersonalTable::of_texts(LINES, |_, key, value, visit| line_texts(key, value, visit)),
        PersonalTable::of_texts(CLAIMS, |_, key, value, visit| {
            claim_texts(key, value, visit)
        }),
    ],
    watched: &[LINES],
    audit: lines::audit,
    ..Feature::NONE
};

fn key(table: &[u8], site_id: &SiteId, rest: &str) -> Vec<u8> {
    text(table, &format!("{site_id}/{rest}"))
}

/// The key of the day of a booking in a closed year.
pub(super) fn booking_day(site_id: &SiteId, transfer_id: &str) -> Vec<u8> {
    key(MOVED, site_id, &format!("day/{transfer_id}"))
}

/// Whether a club has amounts in its books that would be wrong in another currency.
pub(super) fn is_in_use(state: &dyn StateRead, site_id: &SiteId) -> bool {
    let has_rows = |table| !state.scan(&key(table, site_id, ""), None, 1).is_empty();
    [LINES, DAYS, CLAIMS].into_iter().any(has_rows)
}

/// The club that a row belongs to.
fn site_in(key: &[u8]) -> SiteId {
    let site = key.split(|byte| *byte == b'/').nth(1).unwrap_or_default();
    String::from_utf8_lossy(site).into_owned().into()
}

/// The texts of the books are under the club's own key, because it has to keep them when a member
/// is erased. Its staff read them, and so does `member_id` if there is one.
pub(super) fn text_use(site_id: &SiteId, member_id: Option<&MemberId>) -> TextUse {
    let readers = TextReaders {
        staff: true,
        member_ids: Vec::from_iter(member_id.cloned()),
        ..TextReaders::default()
    };
    TextUse::at_site(site_id, &MemberId::NONE, readers)
}

fn line_texts(key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let (mut it, usage) = (
        tables::decode::<BookLine>(key, value),
        text_use(&site_in(key), None),
    );
    let texts = [
        &mut it.party,
        &mut it.party_account,
        &mut it.text,
        &mut it.bank_reference,
        &mut it.doubt,
    ];
    let key = it.attachment.iter_mut().map(|file| &mut file.key);
    (texts.into_iter().chain(key)).for_each(|text| visit(&usage, text));
    it.encode_to_vec()
}

fn claim_texts(key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut it: ExpenseClaim = tables::decode(key, value);
    let usage = text_use(&site_in(key), Some(&it.member_id));
    visit(&usage, &mut it.text);
    if let Some(file) = &mut it.attachment {
        visit(&usage, &mut file.key);
    }
    it.encode_to_vec()
}
