//! `vend.quote`: a price and a fresh address for one unit, or the price held
//! on the buyer's tab.
//!
//! Whatever could keep the machine from dispensing is a refusal here, before
//! any payment is asked for.

use dctrl_proto::action::{Payload, Role};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::VendState::{Quoted, Reserved};
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{
    Machine, MemberId, Product, Refusal, Sats, SiteId, Vend, VendCharge, VendQuote,
};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{address, ids, public_key};
use crate::identity::members::suspension;
use crate::identity::sites::rights;
use crate::identity::{club_records, foreign_members, members, nodes};
use crate::money::exchange_rates::rates;
use crate::money::{
    accounts::{self, spending},
    tabs, vend_records, wallet,
};
use crate::vending::catalogue::{self, stock};
use crate::vending::fridge;
use crate::vending::lightning;
use crate::vending::machines::sellable;
use crate::vending::prices::quote::{Priced, priced};
use crate::vending::programs::promotion::Promoted;
use crate::vending::vends::{self, quotes};

/// A vend's id, from the id of the action that asked for it.
fn vend_id(caller: &Caller) -> String {
    ids::fresh('v', caller)
}

/// What is sold, and how it is paid.
pub(crate) struct Quote {
    /// Its price in sats is 0 if bitcoin cannot pay.
    priced: Priced,
    charge: Option<VendCharge>,
}

impl Quote {
    fn in_currency(product: Product, promoted: Promoted, charge: Option<VendCharge>) -> Self {
        Self {
            priced: Priced {
                product,
                price_sats: Sats::ZERO,
                promoted,
            },
            charge,
        }
    }
}

/// The price that the buyer pays, in the way that they have asked for.
fn price(
    quote: &VendQuote,
    view: &View<'_>,
    caller: &Caller,
    machine: &Machine,
    offered: Product,
) -> Result<Quote, Refusal> {
    if quote.from_account {
        own_tab(caller, &quote.member_id)?;

        let terms = accounts::require_terms(view.state, &machine.site)?;
        let (charge, promoted) =
            vends::charge::plan(view, &terms, &machine.site, &quote.member_id, &offered)?;
        ensure(
            quote.amount_max == 0 || charge.amount <= quote.amount_max,
            || precond(reason!("vend.price/raised")),
        )?;
        spending::require_key(view, caller, &terms, charge.amount)?;
        return Ok(Quote::in_currency(offered, promoted, Some(charge)));
    }
    if !quote.basket.is_empty() {
        ensure(caller.has(Role::Machine), || denied(reason!("vend.basket")))?;
        fridge::require_fridge(machine)?;
        wallet::require_address(view)?;
        wallet::require_seen(view)?;
        let (price_sats, total) = fridge::in_sats(view, machine, &quote.basket)?;
        let priced = Priced {
            product: offered.at(Some(&total)),
            price_sats,
            promoted: Promoted::No,
        };
        return Ok(Quote {
            priced,
            charge: None,
        });
    }
    // Paying from a tab works even if the nodes are not watching bitcoin.
    let can_pay = if quote.from_tab {
        address::require_wallet(view.genesis.has_wallet())
    } else {
        wallet::require_watched(view).and_then(|()| wallet::require_seen(view))
    };
    let in_sats = can_pay.and_then(|()| {
        priced(
            view,
            caller,
            &machine.site,
            &quote.member_id,
            offered.clone(),
        )
    });
    // On a machine's own screen, a fob or cash can still pay.
    let takes_currency = || {
        caller.has(Role::Machine)
            && (wallet::is_optional(view.state)
                || accounts::terms_at(view.state, &machine.site).is_some())
    };
    let takes_card = || {
        caller.has(Role::Node)
            && quote.member_id.is_empty()
            && vends::card::price(view, &nodes::name(view.state, caller), machine, &offered)
                .is_some()
    };
    match in_sats {
        Ok(priced) => Ok(Quote {
            priced,
            charge: None,
        }),
        Err(_) if !quote.from_tab && (takes_currency() || takes_card()) => {
            Ok(Quote::in_currency(offered, Promoted::No, None))
        }
        Err(refusal) => Err(refusal),
    }
}

impl Action for VendQuote {
    type Plan = (Quote, Option<Vend>);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)?;
        if !self.basket.is_empty() {
            fridge::check("basket", &self.basket)?;
        }
        if !self.description_hash.is_empty() {
            ids::bytes32("description_hash", &self.description_hash)?;
        }
        let ways = [self.from_tab, self.from_account, !self.basket.is_empty()];
        ensure(ways.iter().filter(|way| **way).count() <= 1, || {
            invalid("from_account", reason!("vend.from_account"))
        })?;
        if self.member_id.is_empty() {
            ensure(!self.from_tab && !self.from_account, || {
                invalid("from_tab", reason!("vend.from_tab"))
            })?;
            if self.claim_key.is_empty() {
                return Ok(());
            }
            return public_key::check("claim_key", &self.claim_key);
        }
        ensure(self.claim_key.is_empty(), || {
            invalid("claim_key", reason!("vend.claim_key"))
        })?;
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        caller.require_own(&self.machine_id)?;
        // A payment on the chain can vanish, and would be the member's debt.
        caller.require_own_key_unless(self.from_tab || self.from_account)?;
        let machine = rights::known_machine(view.state, caller, &self.machine_id)?;
        if caller.member.is_some() && rights::is_private(view.state, &machine.site) {
            let permission = if self.from_tab {
                Permission::Tab
            } else {
                Permission::Buy
            };
            rights::require_permission(view.state, caller, &machine.site, permission)?;
        }
        let slot = catalogue::slot(view.state, &self.machine_id, &self.slot)?;
        buyer(view, caller, &self.member_id, &machine.site)?;
        sellable::require(view, &machine)?;
        sellable::require_slot(&machine, &slot, self.basket.is_empty())?;
        // A purchase that is paid at once leaves no quote open.
        let stays_open = !(self.from_tab || self.from_account);
        let displaced = match stays_open || !view.has(Change::QuotesHoldNothing) {
            true => quotes::require_room(view, caller, &self.machine_id)?,
            false => None,
        };
        let product = catalogue::product(view.state, &slot.product_id)
            .ok_or_else(|| not_found(reason!("product/removed")))?;
        let plan = price(self, view, caller, &machine, slot.offers(&product))?;
        let price_sats = plan.priced.price_sats;
        let most = self.price_sats_max;
        ensure(most == Sats::ZERO || price_sats <= most, || {
            precond(reason!("vend.price/quote", price_sats))
        })?;
        if self.from_tab {
            own_tab(caller, &self.member_id)?;
            foreign_members::require_welcome(view, &self.member_id, &machine.site)?;
            club_records::require_unlocked(view.state, &self.member_id, &machine.site)?;
            members::limits::require(view, caller, price_sats)?;
            tabs::can_spend(view, &self.member_id, price_sats)?;
        }
        let free = vend_records::find(view.state, &vend_id(caller)).is_err();
        ensure(free, || precond(reason!("vend.id")))?;
        address::require_unused(view)?;
        Ok((plan, displaced))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        quotes::make_room(scope, plan.1);
        let (plan, charge) = (plan.0.priced, plan.0.charge);
        let holds_at_once = !scope.has(Change::QuotesHoldNothing);
        // A promotion can make a price in sats 0, but only for a member who asks themselves.
        let is_for_card = caller.has(Role::Node) && self.member_id.is_empty();
        let in_currency = charge.is_some()
            || (plan.price_sats == Sats::ZERO && (caller.has(Role::Machine) || is_for_card));
        let rate = match &plan.product.price {
            Some(Price::PriceFiat(fiat)) if !in_currency => rates::agree(scope, &fiat.currency),
            _ => None,
        };
        let address_index = scope.take_address_index();
        // Only show an address if a bitcoin payment is expected.
        let takes_bitcoin = !self.from_tab && !in_currency;
        let address = if takes_bitcoin {
            scope.address(address_index)
        } else {
            String::new()
        };
        let mut vend = Vend {
            id: vend_id(caller),
            machine_id: self.machine_id,
            slot: self.slot,
            product_id: plan.product.id,
            member_id: self.member_id,
            price_sats: plan.price_sats,
            rate,
            address_index,
            address,
            expires_at_ms: scope.time_ms() + u64::from(scope.policy().quote_ms),
            quoted_by: caller.principal.encode(),
            claim_key: self.claim_key,
            posted: plan
                .product
                .price
                .filter(|_| {
                    (!holds_at_once && plan.price_sats > Sats::ZERO)
                        || in_currency
                        || !self.basket.is_empty()
                        || crate::vending::programs::exist(scope)
                })
                .map(Into::into),
            basket: self.basket,
            ..Vend::default()
        };
        scope.put_bytes(vend_records::newest_key(address_index), vend.id.as_bytes());
        vends::step(scope, &mut vend, Quoted, "A price was quoted.");
        if holds_at_once && vend.basket.is_empty() {
            stock::hold(scope, &mut vend);
        }
        plan.promoted.note(scope, &vend);
        if takes_bitcoin {
            lightning::sale::offer(scope, &mut vend, self.description_hash);
        }
        let detail = match holds_at_once {
            true => "One unit is held.",
            false => "It waits for payment.",
        };
        vends::step(scope, &mut vend, Reserved, detail);
        if self.from_tab || charge.is_some() {
            vend.waits_until_ms = caller.waits_until_ms(&scope.view(), Self::ACTION);
        }
        if let Some(charge) = charge {
            spending::count_key(scope, caller, &charge.site_id, charge.amount);
            vends::charge::pay(scope, &mut vend, charge);
        } else if self.from_tab {
            members::limits::count(scope, caller, vend.price_sats);
            vends::pay_from_tab(scope, &mut vend);
        } else {
            quotes::opened(scope, &vend, caller);
        }
        vend.id
    }
}

/// Refuses to sell on somebody else's tab, or on that of a member who may not buy.
fn buyer(
    view: &View<'_>,
    caller: &Caller,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    if member_id.is_empty() {
        return Ok(());
    }
    let own = caller
        .member
        .as_ref()
        .is_some_and(|own| own.id == member_id);
    let may_name_others = [Role::Operator, Role::Staff, Role::Machine, Role::Node]
        .iter()
        .any(|role| caller.has(*role));
    ensure(own || may_name_others, || denied(reason!("vend.member")))?;
    let member = members::find(view.state, member_id)
        .ok_or_else(|| not_found(reason!("member/unknown", id = member_id)))?;
    ensure(
        suspension::is_active_at(view.state, &member, site_id),
        || {
            let status = member.status().as_str_name().to_lowercase();
            denied(reason!("member.status/buyer", status))
        },
    )
}

/// Only a member may spend from their tab. Otherwise a machine or operator, who can name any member
/// as the buyer, could spend everybody's money.
fn own_tab(caller: &Caller, member_id: &MemberId) -> Result<(), Refusal> {
    let own = caller.member.as_ref().map(|own| own.id.as_str());
    ensure(own == Some(member_id), || denied(reason!("vend.tab")))
}
