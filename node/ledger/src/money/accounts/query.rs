//! Reads of site accounts and their statements.

use std::collections::BTreeMap;

use dctrl_proto::account::books;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    AccountList, AccountTerms, ListAccountsRequest, MemberId, Refusal, SiteAccount, SiteEntry,
    SiteId, SitePosting,
};

use super::{journal, keys};
use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::page::{Page, bad_cursor, by_id, page_rows};
use crate::core::tables;
use crate::identity::sites::{self, people, rights};
use crate::money::accounts;

/// The terms of the accounts that members pay from at a site.
#[must_use]
pub fn account_terms(state: &dyn StateRead, site_id: &SiteId) -> Option<AccountTerms> {
    accounts::terms_at(state, site_id)
}

/// A member's account at a site.
#[must_use]
pub fn site_account(
    state: &dyn StateRead,
    terms: &AccountTerms,
    member_id: &MemberId,
) -> SiteAccount {
    accounts::account(state, terms, member_id)
}

fn require_staff(state: &dyn StateRead, reader: &Reader, site_id: &SiteId) -> Result<(), Refusal> {
    match reader {
        Reader::Staff(id) if rights::has(state, id, site_id, Permission::Read) => Ok(()),
        // The answers include entries.
        Reader::Program(key) if !key.reads("site-entry") => Err(key.lacks("site-entry")),
        Reader::Program(key) if crate::identity::visibility::reaches(state, key, site_id) => Ok(()),
        _ => audience::require_officer(reader),
    }
}

/// A site's accounts, a member's accounts, or one statement.
///
/// # Errors
/// UNAUTH or DENIED for others' accounts, and INVALID for a bad cursor.
pub fn accounts(
    state: &dyn StateRead,
    reader: &Reader,
    request: &ListAccountsRequest,
) -> Result<AccountList, Refusal> {
    let ListAccountsRequest {
        site_id,
        member_id,
        after,
        limit,
        journal,
    } = request;
    let mut list = AccountList {
        height: tables::meta(state).height,
        ..AccountList::default()
    };
    if site_id.is_empty() {
        audience::require_self(reader, member_id)?;
        list.terms = terms_of(state, member_id);
        list.accounts = list
            .terms
            .iter()
            .map(|it| accounts::account(state, it, member_id))
            .collect();
        return Ok(list);
    }
    if *journal {
        require_staff(state, reader, site_id)?;
        return entries(state, request, list);
    }
    let terms = accounts::terms_at(state, site_id);
    if reader.member_id() != Some(member_id) {
        require_staff(
            state,
            reader,
            terms.as_ref().map_or(site_id, |it| &it.site_id),
        )?;
    } else if !rights::is_shown(state, Some(member_id), site_id)
        && !terms_of(state, member_id)
            .iter()
            .any(|it| it.site_id == site_id)
    {
        return Err(sites::unknown(site_id));
    }
    let Some(terms) = terms else { return Ok(list) };
    if member_id.is_empty() {
        of_site(state, &terms, *limit as usize, after, &mut list);
    } else {
        list.accounts
            .push(accounts::account(state, &terms, member_id));
        statement(state, &terms.site_id, request, &mut list)?;
    }
    list.terms.push(terms);
    Ok(list)
}

/// Of each site at which a member has an account, or could have one.
pub(crate) fn terms_of(state: &dyn StateRead, member_id: &MemberId) -> Vec<AccountTerms> {
    let prefix = keys::of_member(member_id, &SiteId::NONE);
    let used = tables::rows::<String>(state, &prefix).map(SiteId::from);
    let sites = used.chain(
        people::of(state, member_id)
            .into_iter()
            .map(|row| row.site_id),
    );
    let all = sites.filter_map(|id| accounts::terms_at(state, &id));
    let by_site: BTreeMap<SiteId, AccountTerms> = all.map(|it| (it.site_id.clone(), it)).collect();
    by_site.into_values().collect()
}

fn of_site(
    state: &dyn StateRead,
    terms: &AccountTerms,
    limit: usize,
    after: &str,
    list: &mut AccountList,
) {
    let table = keys::account(&terms.site_id, &MemberId::NONE);
    let page = by_id(state, &table, limit, after, |it: &SiteAccount| {
        it.member_id.to_string()
    });
    (list.accounts, list.next) = (page.rows, page.next);
    let own = books::OWN.iter().filter(|_| after.is_empty());
    list.books.extend(own.map(|name| SitePosting {
        account: (*name).to_owned(),
        amount: journal::balance(state, &terms.site_id, &terms.currency, name),
    }));
}

/// A page of a site's books. A club has them even if it keeps no balances.
fn entries(
    state: &dyn StateRead,
    request: &ListAccountsRequest,
    list: AccountList,
) -> Result<AccountList, Refusal> {
    let after: u64 = match request.after.as_str() {
        "" => 0,
        number => number.parse().map_err(|_| bad_cursor())?,
    };
    let last = journal::last(state, &request.site_id);
    let numbers = (after..last).take(page_rows(request.limit as usize));
    let rows =
        Vec::from_iter(numbers.map(|before| journal::entry(state, &request.site_id, before + 1)));
    let cursor = |entry: &SiteEntry| entry.number.to_string();
    let next = rows
        .last()
        .filter(|entry| entry.number < last)
        .map(cursor)
        .unwrap_or_default();
    let page = Page { rows, next }.within_bytes(cursor);
    Ok(AccountList {
        entries: page.rows,
        next: page.next,
        ..list
    })
}

fn statement(
    state: &dyn StateRead,
    site_id: &SiteId,
    request: &ListAccountsRequest,
    list: &mut AccountList,
) -> Result<(), Refusal> {
    let (member_id, rows) = (&request.member_id, page_rows(request.limit as usize));
    let after = match request.after.as_str() {
        "" => None,
        number => Some(keys::statement_line(
            site_id,
            member_id,
            number.parse().map_err(|_| bad_cursor())?,
        )),
    };
    let lines = state.scan(
        &keys::statement(site_id, member_id),
        after.as_deref(),
        rows + 1,
    );
    let entry = |(key, value): &(Vec<u8>, Vec<u8>)| {
        journal::entry(state, site_id, tables::decode(key, value))
    };
    list.entries = lines.iter().take(rows).map(entry).collect();
    if let Some(last) = list.entries.last().filter(|_| lines.len() > rows) {
        list.next = last.number.to_string();
    }
    Ok(())
}
