//! Reads site accounts and their statements, for members and for staff.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{
    AccountList, AccountTerms, EntryKind, ListAccountsRequest, MemberId, Product, Refusal,
    SiteAccount, SiteEntry, SiteId, dctrl_server::Dctrl,
};
use dctrl_ui::features::account;

use crate::common::{
    current_user::CurrentUser,
    service::{PAGE_ROWS, or_empty},
};

impl CurrentUser {
    /// One page of accounts or entries. What the user may not read is empty.
    pub(crate) async fn account_page(
        &self,
        site_id: &SiteId,
        member_id: &MemberId,
        limit: u32,
        after: String,
    ) -> Result<AccountList, Refusal> {
        let request = ListAccountsRequest {
            site_id: site_id.clone(),
            member_id: member_id.clone(),
            after,
            limit,
            ..Default::default()
        };
        or_empty(self.call(request, |api, it| api.list_accounts(it)).await)
    }

    /// All accounts of a site or of a member, or with both, a whole statement.
    pub(crate) async fn accounts(
        &self,
        site_id: &SiteId,
        member_id: &MemberId,
    ) -> Result<AccountList, Refusal> {
        let mut all = self
            .account_page(site_id, member_id, PAGE_ROWS, String::new())
            .await?;
        while !all.next.is_empty() {
            let page = self
                .account_page(site_id, member_id, PAGE_ROWS, all.next)
                .await?;
            all.accounts
                .extend(page.accounts.into_iter().filter(|_| member_id.is_empty()));
            all.entries.extend(page.entries);
            all.next = page.next;
        }
        Ok(all)
    }

    /// A member's account at a site.
    pub(crate) async fn account(
        &self,
        site_id: &SiteId,
        member_id: &MemberId,
    ) -> Result<SiteAccount, Refusal> {
        Ok(self
            .account_page(site_id, member_id, 1, String::new())
            .await?
            .accounts
            .pop()
            .unwrap_or_default())
    }

    /// The user's own account that pays at a site, if the site keeps any.
    pub(crate) async fn own_account(
        &self,
        site_id: &SiteId,
    ) -> Result<Option<(AccountTerms, SiteAccount)>, Refusal> {
        if site_id.is_empty() {
            return Ok(None);
        }
        let mut page = self
            .account_page(site_id, &self.member.id, 1, String::new())
            .await?;
        Ok(page.terms.pop().zip(page.accounts.pop()))
    }
}

/// An account with its entries, the newest first.
pub(super) struct Statement {
    pub(super) terms: AccountTerms,
    pub(super) account: SiteAccount,
    pub(super) entries: Vec<SiteEntry>,
    /// The cursor of the entries before these; empty if there are none.
    pub(super) next: String,
    products: BTreeMap<String, Product>,
}

impl Statement {
    /// With all entries. `None` if the site keeps no accounts.
    pub(super) async fn load(
        user: &CurrentUser,
        site_id: &SiteId,
        member_id: &MemberId,
    ) -> Result<Option<Self>, Refusal> {
        Self::of(user, user.accounts(site_id, member_id).await?).await
    }

    pub(super) async fn of(
        user: &CurrentUser,
        mut list: AccountList,
    ) -> Result<Option<Self>, Refusal> {
        let lines = list.entries.iter().flat_map(|entry| &entry.lines);
        let products = user
            .site()
            .products(lines.map(|line| line.product_id.clone()).collect())
            .await?;
        let whose = list.terms.pop().zip(list.accounts.pop());
        Ok(whose.map(|(terms, account)| Self {
            terms,
            account,
            entries: list.entries,
            next: list.next,
            products,
        }))
    }

    pub(super) fn text(&self, entry: &SiteEntry) -> String {
        account::entry(entry, |id| {
            self.products.get(id).map_or(id, |it| &it.name).to_owned()
        })
    }

    /// The ids of the sales that were undone.
    pub(super) fn undone(&self) -> BTreeSet<&str> {
        let refunds = self
            .entries
            .iter()
            .filter(|entry| entry.kind() == EntryKind::Refund);
        refunds.map(|entry| entry.reference.as_str()).collect()
    }
}

/// Whether an entry is a sale from a fridge, or an offline one, that still stands. A machine's own
/// purchases only hold their price.
pub(super) fn can_be_undone(entry: &SiteEntry, undone: &BTreeSet<&str>) -> bool {
    entry.kind() == EntryKind::Purchase
        && entry.debit(dctrl_proto::account::books::HELD) == 0
        && !undone.contains(entry.reference.as_str())
}
