//! Reads of a club's books.

use std::collections::BTreeMap;

use dctrl_proto::account::books as names;
use dctrl_proto::books::{CASH, MAIN, asset, for_receipt};
use dctrl_proto::v1::{
    BookDay, BookLine, BookSettings, BooksList, BooksReply, Club, ExpenseClaim, GetBooksRequest,
    MemberId, Refusal, SiteId, SitePosting,
};

use super::{CLAIMS, DAYS, LINES, claims, key, lines, payments, settings, site_in};
use crate::StateRead;
use crate::club::clubs;
use crate::core::audience::Reader;
use crate::core::page::{self, PAGE_ROWS_MAX, Page};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::money::accounts::journal;
use crate::money::card_accounts;

/// So many of a member's payments fit into one message beside a page of lines.
const PAYMENTS_MAX: usize = 500;

/// By club: how many open questions it has, and the height at which they were counted. Counting takes long
/// after many lines were decided, because the store passes over each deleted entry of the index.
#[derive(Default)]
struct Questions(BTreeMap<SiteId, (u64, u32)>);

/// How many open questions a club's books have, and how many claims wait for a decision.
pub(crate) fn waiting(state: &dyn StateRead, site_id: &SiteId) -> [u32; 2] {
    let count = |prefix: Vec<u8>| {
        let found = state.scan(&prefix, None, PAGE_ROWS_MAX);
        found.iter().map(|_| 1).sum()
    };
    let questions = || count(lines::GROUPS.prefix(site_id));
    // While the index is being built, it gains entries although no line changes.
    let cache = state.cache().filter(|_| lines::GROUPS.is_complete(state));
    let questions = cache.map_or_else(questions, |(cache, height)| {
        cache.with(|Questions(all): &mut Questions| {
            let known = all.get(site_id).filter(|(before, _)| {
                (cache.changed(LINES, *before, height)).is_some_and(|keys| keys.is_empty())
            });
            let count = known.map_or_else(questions, |(_, count)| *count);
            all.insert(site_id.clone(), (height, count));
            count
        })
    });
    [questions, count(claims::GROUPS.prefix(site_id))]
}

/// The club's settings, and the lines with a member's donations that an email is `about`.
#[must_use]
pub fn donations(
    state: &dyn StateRead,
    site_id: &SiteId,
    member_id: &MemberId,
    about: &str,
) -> (BookSettings, Vec<BookLine>) {
    let (year, line_id) = about.split_once('/').unwrap_or_default();
    let mut all: Vec<BookLine> = lines::GROUPS.rows(state, &format!("{site_id}/{member_id}"));
    all.retain(|it| it.booked_on.split('-').next() == Some(year) && it.donated_by(member_id) != 0);
    (
        settings::find(state, site_id),
        for_receipt(all, member_id, line_id),
    )
}

/// The clubs whose books have lines.
fn clubs_with_lines(state: &dyn StateRead) -> impl Iterator<Item = SiteId> {
    let after =
        |last: Option<Vec<u8>>| Some(site_in(&state.scan(LINES, last.as_deref(), 1).pop()?.0));
    let end = |site_id: &SiteId| [key(LINES, site_id, ""), vec![u8::MAX]].concat();
    std::iter::successors(after(None), move |site_id| after(Some(end(site_id))))
}

/// A member's lines and claims at the clubs that one `may_read`.
pub(crate) fn of_member(
    state: &dyn StateRead,
    id: &MemberId,
    may_read: impl Fn(SiteId) -> bool,
) -> (Vec<BookLine>, Vec<ExpenseClaim>) {
    let clubs = clubs_with_lines(state).filter(|site_id| may_read(site_id.clone()));
    let lines = clubs.flat_map(|site_id| lines::GROUPS.rows(state, &format!("{site_id}/{id}")));
    let lines = lines.map(|mut it: BookLine| {
        it.parts.retain(|part| part.member_id == id);
        it.booking
            .iter_mut()
            .for_each(|it| it.parts.retain(|part| part.member_id == id));
        it.attachment = None;
        it
    });
    let claims = tables::mentioning(state, CLAIMS, id).filter_map(|(key, value)| {
        let mut it: ExpenseClaim = tables::decode(&key, &value);
        it.attachment = None;
        (it.member_id == id && may_read(site_in(&key))).then_some(it)
    });
    (lines.collect(), claims.collect())
}

/// A page of the lines in one group of the index, whose entries end like the lines' own keys.
fn indexed(state: &dyn StateRead, site_id: &SiteId, group: &str, after: &str) -> Page<BookLine> {
    let prefix = [lines::GROUPS.prefix(group), format!("{site_id}/").into()].concat();
    let line = |entry: &[u8], _: &[u8]| {
        let path = String::from_utf8_lossy(&entry[prefix.len()..]);
        tables::read(state, &key(LINES, site_id, &path)).expect("an indexed line is there")
    };
    let after = page::from_id(&prefix, after);
    page::filtered(
        state,
        &prefix,
        after,
        PAGE_ROWS_MAX,
        line,
        |_| true,
        BookLine::path,
    )
}

fn between(state: &dyn StateRead, request: &GetBooksRequest) -> Result<Page<BookLine>, Refusal> {
    ids::day("from_on", &request.from_on)?;
    if !request.line_id.is_empty() {
        let path = format!("{}/{}", request.from_on, request.line_id);
        return Ok(Page {
            rows: Vec::from_iter(tables::read(state, &key(LINES, &request.site_id, &path))),
            next: String::new(),
        });
    }
    ids::day("to_on", &request.to_on)?;
    let (table, after) = (
        key(LINES, &request.site_id, ""),
        (&request.after).max(&request.from_on),
    );
    let mut page = page::by_id(state, &table, PAGE_ROWS_MAX, after, BookLine::path);
    if (page.rows.last()).is_some_and(|last| last.booked_on > request.to_on) {
        page.rows.retain(|it| it.booked_on <= request.to_on);
        page.next.clear();
    }
    Ok(page)
}

fn overview(state: &dyn StateRead, club: &Club, reply: &mut BooksReply) {
    let settings = settings::find(state, &club.site_id);
    let listed = settings.accounts.iter().map(|it| it.id.as_str());
    let ids = [MAIN, CASH].into_iter();
    let accounts = ids.chain(listed.filter(|id| ![MAIN, CASH].contains(id)));
    let others = [names::BANK, names::TRANSIT, names::UNASSIGNED].map(str::to_owned);
    reply.balances = Vec::from_iter(
        accounts
            .map(asset)
            .chain(others)
            .map(|account| SitePosting {
                amount: journal::balance(state, &club.site_id, &club.currency, &account),
                account,
            }),
    );
    reply.settings = Some(settings);
    if let Some(it) =
        card_accounts::find(state, &club.site_id).filter(|it| it.is_on || !it.node.is_empty())
    {
        // An export may count days in another time zone.
        reply.cards_from_on = club.clocks().day(it.read_from_ms()).plus(2).to_string();
    }
    reply.closed_year = journal::closed_year(state, &club.site_id);
}

/// The settings and balances of a club's books, or a page of one of their lists.
///
/// # Errors
/// If the reader may not read the club's records; NOTFOUND; INVALID for a malformed date.
pub fn books(
    state: &dyn StateRead,
    reader: &Reader,
    request: &GetBooksRequest,
) -> Result<BooksReply, Refusal> {
    let (site_id, member_id, after) = (&request.site_id, &request.member_id, &request.after);
    let mut reply = BooksReply {
        height: tables::meta(state).height,
        ..BooksReply::default()
    };
    if request.list() != BooksList::Claims || reader.member_id() != Some(member_id) {
        clubs::query::require_site_reader(state, reader, site_id)?;
        club_records::require(state, site_id)?;
    }
    ids::id("site_id", site_id)?;
    let lines = match request.list() {
        BooksList::Unspecified => {
            overview(state, &club_records::require(state, site_id)?, &mut reply);
            return Ok(reply);
        }
        BooksList::Days => {
            let cursor = |it: &BookDay| format!("{}/{}", it.account_id, it.day);
            let page = page::by_id(state, &key(DAYS, site_id, ""), PAGE_ROWS_MAX, after, cursor);
            (reply.days, reply.next) = (page.rows, page.next);
            return Ok(reply);
        }
        BooksList::Claims => {
            let (table, cursor) = (key(CLAIMS, site_id, ""), |it: &ExpenseClaim| it.id.clone());
            let is_wanted = |it: &ExpenseClaim| member_id.is_empty() || it.member_id == member_id;
            let page = page::kept_by_id(state, &table, PAGE_ROWS_MAX, after, is_wanted, cursor);
            let page = page.within_bytes(cursor);
            (reply.claims, reply.next) = (page.rows, page.next);
            return Ok(reply);
        }
        BooksList::Lines => between(state, request)?,
        BooksList::Questions => indexed(state, site_id, site_id, after),
        BooksList::Payments => indexed(state, site_id, &format!("{site_id}/{member_id}"), after),
    };
    let lines = lines.within_bytes(BookLine::path);
    if request.list() == BooksList::Payments && lines.next.is_empty() {
        let mut all = payments::of(state, site_id, member_id);
        reply.payments = all.split_off(all.len().saturating_sub(PAYMENTS_MAX));
    }
    (reply.lines, reply.next) = (lines.rows, lines.next);
    Ok(reply)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::keys::{INDEX_PROGRESS, text};
    use crate::{Cache, ChangeSet, MemoryState};

    #[derive(Default)]
    struct Node(MemoryState, Cache, u64);

    impl StateRead for Node {
        fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
            self.0.get(key)
        }

        fn scan(&self, prefix: &[u8], after: Option<&[u8]>, n: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
            self.0.scan(prefix, after, n)
        }

        fn cache(&self) -> Option<(&Cache, u64)> {
            Some((&self.1, self.2))
        }
    }

    #[test]
    fn a_question_counts_as_soon_as_the_build_of_the_index_reaches_it() {
        let (mut node, site_id) = (Node::default(), SiteId::from("hall"));
        assert_eq!(waiting(&node, &site_id), [0, 0]);
        let entry = [lines::GROUPS.prefix(&site_id), b"line".to_vec()].concat();
        let built = [entry, text(INDEX_PROGRESS, lines::GROUPS.name)];
        (node.0).apply(&ChangeSet::from_iter(built.map(|key| (key, Some(vec![])))));
        node.1.note(0, 1, Vec::new());
        node.2 = 1;
        assert_eq!(waiting(&node, &site_id), [1, 0]);
    }
}
