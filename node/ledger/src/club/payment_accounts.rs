//! Where a club's money goes: the bank account on its invoices, and its account for card payments.
//!
//! Only somebody who manages the club names one, on a device of their own, and the board is told.

use dctrl_proto::credential::{BANK_ACCOUNT, CARD_ACCOUNT};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{CardAccount, CardSet, Club, Credential, CredentialOrigin, Refusal, SiteId};

use crate::StateRead;
use crate::club::{clubs, dues};
use crate::core::caller::Caller;
use crate::core::credential::{Announcement, Fate, Kind, Recipients};
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::migration::Migration;
use crate::core::refuse::{denied, ensure, exists};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::credentials::{self, Maker};
use crate::identity::sites::rights;
use crate::identity::{club_records, responsibility};
use crate::money::card_accounts;

pub(crate) static FEATURE: Feature = Feature {
    name: "payment_accounts",
    derived: &[Derived::Index(&BY_PROVIDER_ID)],
    migrations: &[&EXISTING_CARD_ACCOUNTS, &super::treasury::OPEN_CLAIMS],
    credentials: &[
        &Kind {
            name: BANK_ACCOUNT,
            fate: Fate::Lingers(switch_bank_account),
            end: |scope, it| switch_bank_account(scope, it, false),
            ..Kind::DEFAULT
        },
        &Kind {
            name: CARD_ACCOUNT,
            fate: Fate::Stops(|scope, it, is_on| change_cards(scope, it, |it| it.is_on = is_on)),
            end: |scope, it| change_cards(scope, it, |it| (it.is_on, it.node) = Default::default()),
            ..Kind::DEFAULT
        },
    ],
    ..Feature::NONE
};

/// Far more than an honest board needs, so that nobody can use them up unnoticed.
const EMAILS_MAX: u64 = 20;

/// The card accounts that are in use.
static BY_PROVIDER_ID: Index = Index {
    name: "card-accounts-by-provider-id",
    table: card_accounts::ACCOUNTS,
    groups: |key, value| {
        let it: CardAccount = tables::decode(key, value);
        Vec::from_iter((it.is_on || !it.node.is_empty()).then_some(it.account_id))
    },
};

/// Protocol version 3 did not record who had connected one, so it counts as the responsible operator's.
static EXISTING_CARD_ACCOUNTS: Migration = Migration {
    name: "card-account-credentials",
    table: card_accounts::ACCOUNTS,
    visit: |scope, key, value| {
        let it: CardAccount = tables::decode(key, value);
        let operator_id = responsibility::for_site(scope, &it.site_id);
        if it.is_on
            && rights::has_while_active(scope, &operator_id, &it.site_id, Permission::Manage)
            && credentials::find(scope, CARD_ACCOUNT, &it.site_id).is_none()
        {
            record(
                scope,
                CARD_ACCOUNT,
                &it.site_id,
                &Maker::named(&operator_id),
                &it.account_id,
                false,
            );
        }
    },
};

fn record(
    scope: &mut Scope<'_>,
    kind: &str,
    site_id: &SiteId,
    maker: &Maker,
    label: &str,
    replaces: bool,
) {
    let it = Credential {
        label: label.to_owned(),
        is_sensitive: replaces,
        ..credentials::by_role(site_id, &maker.id, Permission::Manage)
    };
    credentials::record(scope, kind, site_id, maker, it);
}

fn tell_board(scope: &mut Scope<'_>, topic: &'static str, site_id: &SiteId, maker: &Maker) {
    let announcement = Announcement {
        topic,
        id: &maker.id,
        site_id,
        to: Recipients::Board,
        per_day: EMAILS_MAX,
    };
    announcement.send(scope);
}

fn switch_bank_account(scope: &mut Scope<'_>, it: &Credential, is_on: bool) {
    let mut club = tables::must(club_records::require(scope, &it.site_id));
    club.bank_account = if is_on {
        it.label.clone()
    } else {
        String::new()
    };
    clubs::save(scope, club);
    dues::review_club_soon(scope, &it.site_id);
}

fn change_cards(scope: &mut Scope<'_>, it: &Credential, change: impl FnOnce(&mut CardAccount)) {
    if let Some(mut account) = card_accounts::find(scope, &it.site_id) {
        change(&mut account);
        card_accounts::save(scope, account);
        dues::review_club_soon(scope, &it.site_id);
    }
}

/// Refuses a program that changes a club's bank account.
pub(super) fn require_person(
    view: &View<'_>,
    caller: &Caller,
    before: &Club,
    club: &Club,
) -> Result<(), Refusal> {
    let is_changed = view.has(Change::Credentials) && before.bank_account != club.bank_account;
    ensure(
        !is_changed || caller.origin == CredentialOrigin::Own,
        || denied(reason!("key.limited/program")),
    )
}

pub(super) fn bank_account_saved(
    scope: &mut Scope<'_>,
    caller: &Caller,
    before: &Club,
    club: &Club,
) {
    if !scope.has(Change::Credentials) || before.bank_account == club.bank_account {
        return;
    }
    let (maker, site_id) = (Maker::of(caller), &club.site_id);
    // Removing it first must not make the next one look harmless.
    let replaces = !before.bank_account.is_empty()
        || credentials::find(scope, BANK_ACCOUNT, site_id).is_some();
    record(
        scope,
        BANK_ACCOUNT,
        site_id,
        &maker,
        &club.bank_account,
        replaces,
    );
    if !before.site_id.is_empty() {
        tell_board(scope, BANK_ACCOUNT, site_id, &maker);
    }
}

/// Whether these settings send the members' payments anywhere new, or let another node charge their cards.
fn directs_money(state: &dyn StateRead, set: &CardSet) -> bool {
    let before = card_accounts::find(state, &set.site_id).unwrap_or_default();
    before.account_id != set.account_id
        || (set.is_on && !before.is_on)
        || (!set.node.is_empty() && before.node != set.node)
}

/// Leaves it to treasurers to switch payments off, and to replace the key of the same account.
pub(super) fn require_cards(
    view: &View<'_>,
    caller: &Caller,
    set: &CardSet,
) -> Result<(), Refusal> {
    if !view.has(Change::Credentials) || !directs_money(view.state, set) {
        return Ok(());
    }
    rights::require_permission(view.state, caller, &set.site_id, Permission::Manage)?;
    // Each club would book the other's payments. The ledger cannot check an id, so another operator's
    // claim to it does not count against the club that has had it before.
    let is_returning = card_accounts::find(view.state, &set.site_id)
        .is_some_and(|it| it.account_id == set.account_id);
    let operator = |site_id| responsibility::for_site(view.state, site_id);
    let users: Vec<CardAccount> = BY_PROVIDER_ID.first(view.state, &set.account_id, 2);
    let mut others = users.iter().filter(|it| it.site_id != set.site_id);
    ensure(
        others.all(|it| is_returning && operator(&it.site_id) != operator(&set.site_id)),
        || exists(reason!("card.taken")),
    )
}

/// Call it before saving the account.
pub(super) fn cards_set(scope: &mut Scope<'_>, caller: &Caller, set: &CardSet) {
    if !scope.has(Change::Credentials) {
        return;
    }
    let maker = Maker::of(caller);
    if directs_money(scope, set) {
        record(
            scope,
            CARD_ACCOUNT,
            &set.site_id,
            &maker,
            &set.account_id,
            false,
        );
        tell_board(scope, CARD_ACCOUNT, &set.site_id, &maker);
    }
    // One that has stopped stays on the club's list for as long as it is connected.
    let has_stopped =
        credentials::find(scope, CARD_ACCOUNT, &set.site_id).is_some_and(|it| it.is_stopped);
    if !set.is_on && (!has_stopped || set.node.is_empty()) {
        credentials::forget(scope, CARD_ACCOUNT, &set.site_id);
    }
}
