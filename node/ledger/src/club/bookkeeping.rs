//! The actions that put money into site accounts and take it out.

use dctrl_proto::account::{books, named};
use dctrl_proto::action::Payload;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{
    AccountConvert, AccountCorrect, AccountDeposit, AccountLimit, AccountOpen, AccountPayDues,
    AccountPayShare, AccountTerms, EntryKind, FiatPrice, MemberId, Refusal, Sats, SiteAccount,
    SiteEntry, SiteId,
};

use crate::StateRead;
use crate::club::dues;
use crate::core::caller::{Caller, Principal};
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{ensure, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::sites::rights;
use crate::identity::{club_records, members};
use crate::money::accounts::{self, check_amount, journal};
use crate::money::exchange_rates::costs;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{self, tabs};

/// By site and member: the opening balance, so that undoing it cannot stand in for a correction.
const OPENINGS: &[u8] = b"opening-balance/";

pub(crate) static FEATURE: Feature = Feature {
    name: "bookkeeping",
    tables: &[&[OPENINGS]],
    actions: actions![
        AccountConvert,
        AccountCorrect,
        AccountDeposit,
        AccountLimit,
        AccountOpen,
        AccountPayDues,
        AccountPayShare
    ],
    ..Feature::NONE
};

fn check(site_id: &SiteId, member_id: &MemberId, amount: u64) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::id("member_id", member_id)?;
    check_amount("amount", amount, 1)
}

/// The terms of a member's account, provided that the signer handles cash for the account's site.
fn for_cashier(
    view: &View<'_>,
    caller: &Caller,
    site_id: &SiteId,
    member_id: &MemberId,
) -> Result<AccountTerms, Refusal> {
    let terms = cash_terms(view, caller, site_id)?;
    accounts::require_holder(view.state, &terms, site_id, member_id)?;
    Ok(terms)
}

fn cash_terms(view: &View<'_>, caller: &Caller, site_id: &SiteId) -> Result<AccountTerms, Refusal> {
    rights::known_site(view.state, caller, site_id)?;
    let terms = accounts::require_terms(view.state, site_id)?;
    rights::require_admin_key(view.state, caller, &terms.site_id, Permission::Cash)?;
    Ok(terms)
}

fn signed(amount: u64, is_negative: bool) -> i64 {
    amount.cast_signed() * if is_negative { -1 } else { 1 }
}

fn way(by_bank: bool) -> (EntryKind, &'static str) {
    if by_bank {
        (EntryKind::Bank, books::BANK)
    } else {
        (EntryKind::Cash, books::CASH)
    }
}

/// An entry that adds `amount` to a member's balance, against the account `other`.
fn entry(
    terms: &AccountTerms,
    member_id: &MemberId,
    (kind, other): (EntryKind, &str),
    amount: i64,
) -> SiteEntry {
    SiteEntry {
        postings: journal::transfer(other, &named(books::MEMBERS, member_id), amount),
        ..journal::draft(terms, member_id, kind)
    }
}

/// Posts a manually recorded entry, and collects any dues that the new balance now covers.
fn book(scope: &mut Scope<'_>, caller: &Caller, entry: SiteEntry) -> String {
    let by_id = caller.signing_member().id.clone();
    let entry = journal::post(scope, SiteEntry { by_id, ..entry });
    if entry.change() > 0
        && accounts::terms_at(scope, &entry.site_id).is_some_and(|it| it.pays_dues)
    {
        dues::review(scope, &entry.member_id);
    }
    entry.member_id.into()
}

impl Action for AccountDeposit {
    type Plan = SiteEntry;

    fn check(&self) -> Result<(), Refusal> {
        ids::id_or_none("transfer_id", &self.transfer_id)?;
        check(&self.site_id, &self.member_id, self.amount)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteEntry, Refusal> {
        let (state, member_id) = (view.state, &self.member_id);
        let is_own_cash = caller.member_id()? == member_id
            && !self.by_bank
            && !self.paid_out
            && self.transfer_id.is_empty();
        let own = accounts::terms_at(state, &self.site_id).filter(|terms| {
            is_own_cash
                && terms.self_service
                && rights::has(state, member_id, &self.site_id, Permission::Tab)
        });
        let terms = own.map_or_else(|| for_cashier(view, caller, &self.site_id, member_id), Ok)?;
        dues::require_unrecorded(state, &terms.site_id, &self.transfer_id)?;
        // A bank can take a transfer back although the money is spent.
        let is_covered =
            self.amount.cast_signed() <= accounts::account(state, &terms, member_id).balance;
        ensure(!self.paid_out || self.by_bank || is_covered, || {
            precond(reason!("account.balance/exceeded"))
        })?;
        let entry = entry(
            &terms,
            member_id,
            way(self.by_bank),
            signed(self.amount, self.paid_out),
        );
        Ok(SiteEntry {
            reference: self.transfer_id.clone(),
            ..entry
        })
    }

    fn execute(self, entry: SiteEntry, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if !self.transfer_id.is_empty() {
            dues::record_transfer(scope, &entry.site_id, &self.transfer_id, &self.member_id);
        }
        book(scope, caller, entry)
    }
}

impl Action for AccountCorrect {
    type Plan = AccountTerms;

    fn check(&self) -> Result<(), Refusal> {
        ids::text("reason", &self.reason)?;
        ensure(!self.reason.trim_ascii().is_empty(), || {
            invalid("reason", reason!("account.reason"))
        })?;
        check(&self.site_id, &self.member_id, self.amount)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<AccountTerms, Refusal> {
        for_cashier(view, caller, &self.site_id, &self.member_id)
    }

    fn execute(self, terms: AccountTerms, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let against = (EntryKind::Correction, books::CORRECTIONS);
        let entry = entry(
            &terms,
            &self.member_id,
            against,
            signed(self.amount, self.subtract),
        );
        book(
            scope,
            caller,
            SiteEntry {
                reason: self.reason,
                ..entry
            },
        )
    }

    fn readers(self, state: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        let site_id = accounts::terms_at(state, &self.site_id)?.site_id;
        Some(ActionTexts::new(TextUse::for_staff(
            &site_id,
            &self.member_id,
        )))
    }
}

fn opening(terms: &AccountTerms, member_id: &MemberId) -> Vec<u8> {
    text(OPENINGS, &format!("{}/{member_id}", terms.site_id))
}

impl Action for AccountOpen {
    type Plan = AccountTerms;

    fn check(&self) -> Result<(), Refusal> {
        check(&self.site_id, &self.member_id, self.amount)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<AccountTerms, Refusal> {
        let terms = for_cashier(view, caller, &self.site_id, &self.member_id)?;
        let is_opened = accounts::account(view.state, &terms, &self.member_id).has_opening_balance;
        let given = tables::read(view.state, &opening(&terms, &self.member_id));
        ensure(
            !self.undo || given == Some(signed(self.amount, self.owes)),
            || precond(reason!("account.opening/missing")),
        )?;
        ensure(!is_opened || self.undo, || {
            exists(reason!("account.opening/exists"))
        })?;
        Ok(terms)
    }

    fn execute(self, terms: AccountTerms, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let against = (EntryKind::Opening, books::OPENING);
        let amount = signed(self.amount, self.owes != self.undo);
        let id = book(
            scope,
            caller,
            entry(&terms, &self.member_id, against, amount),
        );
        let key = opening(&terms, &self.member_id);
        if self.undo {
            scope.delete(key);
            let account = accounts::account(scope, &terms, &self.member_id);
            accounts::save(
                scope,
                SiteAccount {
                    has_opening_balance: false,
                    ..account
                },
            );
        } else {
            scope.put(key, &amount);
        }
        id
    }
}

impl Action for AccountLimit {
    type Plan = SiteAccount;

    fn check(&self) -> Result<(), Refusal> {
        check_amount("credit_limit", self.credit_limit(), 0)?;
        check(&self.site_id, &self.member_id, 1)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteAccount, Refusal> {
        let terms = for_cashier(view, caller, &self.site_id, &self.member_id)?;
        Ok(accounts::account(view.state, &terms, &self.member_id))
    }

    fn execute(self, account: SiteAccount, scope: &mut Scope<'_>, _: &Caller) -> String {
        accounts::save(
            scope,
            SiteAccount {
                credit_limit: self.credit_limit,
                ..account
            },
        );
        self.member_id.into()
    }
}

impl Action for AccountConvert {
    type Plan = SiteEntry;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        check_amount("amount", self.amount, 1)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteEntry, Refusal> {
        let (state, member_id) = (view.state, caller.member_id()?);
        rights::known_site(state, caller, &self.site_id)?;
        let terms = accounts::require_terms(state, &self.site_id)?;
        accounts::require_holder(state, &terms, &self.site_id, member_id)?;
        let sats = costs::in_sats(
            view,
            &Price::PriceFiat(FiatPrice::of(&terms.currency, self.amount)),
        )?;
        ensure(
            self.price_sats_max == Sats::ZERO || sats <= self.price_sats_max,
            || precond(reason!("vend.price/payment", sats)),
        )?;
        members::limits::require(view, caller, sats)?;
        tabs::owns(state, &PrepaidBalance::tab(member_id), sats)?;
        let entry = entry(
            &terms,
            member_id,
            (EntryKind::Bitcoin, books::BITCOIN),
            self.amount.cast_signed(),
        );
        Ok(SiteEntry {
            paid_sats: sats,
            ..entry
        })
    }

    fn execute(self, entry: SiteEntry, scope: &mut Scope<'_>, caller: &Caller) -> String {
        members::limits::count(scope, caller, entry.paid_sats);
        let (tab, budget) = (
            PrepaidBalance::tab(&entry.member_id),
            money::books::budget(&entry.site_id),
        );
        prepaid_balance::spend(
            scope,
            &entry.site_id,
            money::books::CONVERSION,
            &tab,
            &budget,
            entry.paid_sats,
        );
        book(scope, caller, entry)
    }
}

impl Action for AccountPayDues {
    type Plan = AccountTerms;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        check_amount("amount", self.amount, 1)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<AccountTerms, Refusal> {
        let (state, member_id) = (view.state, &self.member_id);
        let is_own = caller.member_id()? == member_id;
        if !is_own {
            caller.may(Self::ACTION, view)?;
            rights::require_admin_key(
                state,
                caller,
                &club_records::site_of(state, member_id),
                Permission::Cash,
            )?;
        }
        let membership = club_records::membership(state, member_id)?;
        let terms = dues::in_currency::account_terms(
            state,
            &club_records::require(state, &membership.site_id)?,
        )
        .ok_or_else(|| precond(reason!("account.terms/currency")))?;
        if is_own {
            accounts::spending::require_key(view, caller, &terms, self.amount)?;
        }
        let open = dues::invoices::open(state, &membership);
        ensure(
            self.amount <= open.iter().map(|it| it.open_amount()).sum(),
            || precond(reason!("dues.amount/more_than_open")),
        )?;
        ensure(
            self.amount.cast_signed() <= accounts::account(state, &terms, member_id).balance,
            || precond(reason!("account.balance/too_low")),
        )?;
        Ok(terms)
    }

    fn execute(self, terms: AccountTerms, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if caller.signing_member().id == self.member_id {
            accounts::spending::count_key(scope, caller, &terms.site_id, self.amount);
        }
        let mut file = dues::File::of(scope, &self.member_id);
        dues::in_currency::from_account(
            scope,
            &terms,
            &mut file.membership,
            self.amount,
            &caller.signing_member().id,
        );
        file.close(scope);
        self.member_id.into()
    }
}

impl Action for AccountPayShare {
    type Plan = AccountTerms;

    fn check(&self) -> Result<(), Refusal> {
        check(&self.site_id, &self.member_id, self.amount)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<AccountTerms, Refusal> {
        let terms = cash_terms(view, caller, &self.site_id)?;
        ensure(
            self.amount.cast_signed()
                <= accounts::account(view.state, &terms, &self.member_id).shares,
            || precond(reason!("account.shares")),
        )?;
        Ok(terms)
    }

    fn execute(self, terms: AccountTerms, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let owed = named(books::SHARES, &self.member_id);
        let postings = journal::transfer(&owed, way(self.by_bank).1, self.amount.cast_signed());
        book(
            scope,
            caller,
            SiteEntry {
                postings,
                ..journal::draft(&terms, &self.member_id, EntryKind::Share)
            },
        )
    }
}
