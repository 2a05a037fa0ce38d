//! Takes a statement out of the books again.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::books::DAYS_MAX;
use dctrl_proto::v1::{BankImport, BankUndo, BookDay, BooksList, BooksRemove, Club, MemberId};
use dctrl_ui::club_reader::ClubReader;

use super::super::Step;
use super::balances;

/// One transfer that is taken back.
#[derive(Debug)]
pub struct Undone {
    /// The day on which the bank booked it.
    pub booked_on: String,
    /// Negative if it went out.
    pub amount: i64,
    /// The members whose money it is.
    pub member_ids: Vec<MemberId>,
    /// The action to submit.
    pub step: Step,
}

/// The transfers of an import in the order in which to undo them, and the actions that follow.
///
/// # Errors
/// Any error from `reader`.
pub async fn undo<R: ClubReader>(
    reader: &R,
    club: &Club,
    import: &BankImport,
) -> Result<(Vec<Undone>, Vec<Step>), R::Error> {
    let site_id = &club.site_id;
    let (from, to) = (&import.from_on, &import.to_on);
    let mut bookings = reader
        .bookings(site_id.clone(), from.clone(), to.clone())
        .await?;
    bookings.retain(|it| it.import_ms == import.import_ms && !it.is_of_line);
    let mut all = Vec::from_iter(bookings.into_iter().map(|it| Undone {
        amount: it.total(),
        member_ids: it.parts.into_iter().map(|part| part.member_id).collect(),
        step: Step::Undo(BankUndo {
            site_id: site_id.clone(),
            booked_on: it.booked_on.clone(),
            transfer_id: it.id,
            is_quiet: true,
        }),
        booked_on: it.booked_on,
    }));
    let mut lines = reader.book_lines(site_id, from, to).await?;
    lines.retain(|it| it.import_ms == import.import_ms);
    let days = reader.books(site_id, BooksList::Days).await?.days;
    let mut removed = BTreeMap::<_, i64>::new();
    for it in &lines {
        *removed.entry((&it.account_id, &it.booked_on)).or_default() += it.change();
    }
    let stated = days.iter().filter(|it| it.import_ms == import.import_ms);
    let forgotten = Vec::from_iter(stated.map(|it| BookDay {
        balance: None,
        import_ms: 0,
        ..it.clone()
    }));
    let mut last = Vec::from_iter(
        forgotten
            .chunks(DAYS_MAX)
            .map(|days| balances::state(club, days.to_vec())),
    );
    // An opening balance goes with the last statement of its account.
    for id in BTreeSet::from_iter(lines.iter().map(|it| &it.account_id)) {
        if let Some(opening) = balances::find_opening(reader, club, &days, id).await? {
            let mut later = days
                .iter()
                .filter(|it| it.account_id == *id && it.day > opening.booked_on);
            if later.all(|it| it.change == removed.get(&(id, &it.day)).copied().unwrap_or(0)) {
                last.extend(balances::remove_opening(club, &opening));
            }
        }
    }
    all.extend(lines.iter().map(|it| Undone {
        booked_on: it.booked_on.clone(),
        amount: it.amount,
        member_ids: it.member_ids().cloned().collect(),
        step: Step::Remove(BooksRemove {
            site_id: site_id.clone(),
            booked_on: it.booked_on.clone(),
            line_id: it.id.clone(),
        }),
    }));
    // A payment that has come back can be undone only after its return.
    all.sort_by_key(|it| it.amount >= 0);
    Ok((all, last))
}
