//! `vend.quote`: a price and a fresh address for one unit, or the price held
//! on the buyer's tab.
//!
//! Whatever could keep the machine from dispensing is a refusal here, before
//! any payment is asked for.

use dctrl_proto::action::Role;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::VendState::{Quoted, Reserved};
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{MemberId, Refusal, Sats, SiteId, Vend, VendQuote};
use dctrl_wallet::Chain;

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{address, ids, public_key};
use crate::identity::members::suspension;
use crate::identity::sites::rights;
use crate::identity::{club_records, foreign_members, members};
use crate::money::exchange_rates::rates;
use crate::money::{tabs, vend_records};
use crate::vending::catalogue::{self, stock};
use crate::vending::lightning;
use crate::vending::machines::sellable;
use crate::vending::prices::quote::{Priced, priced};
use crate::vending::vends::{self, quotes};

/// A vend's id, from the id of the action that asked for it.
fn vend_id(caller: &Caller) -> String {
    ids::fresh('v', caller)
}

impl Action for VendQuote {
    type Plan = Priced;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)?;
        if self.member_id.is_empty() {
            ensure(!self.from_tab, || {
                let message = "A guest has no tab.";
                invalid("vend.from_tab", "from_tab", message)
            })?;
            if self.claim_key.is_empty() {
                return Ok(());
            }
            return public_key::check("claim_key", &self.claim_key);
        }
        ensure(self.claim_key.is_empty(), || {
            let message = "A member is credited on the tab, without a claim.";
            invalid("vend.claim_key", "claim_key", message)
        })?;
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Priced, Refusal> {
        caller.require_own(&self.machine_id)?;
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
        sellable::require_slot(&machine, &self.slot)?;
        ensure(slot.stock > 0, || {
            let message = format!("Slot {} of {} is empty.", slot.slot, machine.id);
            precond("slot.stock", message)
        })?;
        quotes::require_room(view, caller, &self.machine_id)?;
        let product = catalogue::product(view.state, &slot.product_id)
            .ok_or_else(|| not_found("product", "The slot's product is gone."))?;
        let plan = priced(
            view,
            caller,
            &machine.site,
            &self.member_id,
            slot.offers(&product),
        )?;
        let price_sats = plan.price_sats;
        let most = self.price_sats_max;
        ensure(most == Sats::ZERO || price_sats <= most, || {
            let message =
                format!("The price has gone up to {price_sats} sats. Nothing was bought.");
            precond("vend.price", message)
        })?;
        if self.from_tab {
            own_tab(caller, &self.member_id)?;
            foreign_members::require_welcome(view.state, &self.member_id, &machine.site)?;
            club_records::require_unlocked(view.state, &self.member_id, &machine.site)?;
            members::limits::require(view, caller, price_sats)?;
            tabs::can_spend(view.state, &self.member_id, price_sats)?;
        }
        let free = vend_records::find(view.state, &vend_id(caller)).is_err();
        ensure(free, || {
            precond("vend.id", "Ask again with another request id.")
        })?;
        address::require_unused(view)?;
        Ok(plan)
    }

    fn execute(self, plan: Priced, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let rate = match &plan.product.price {
            Some(Price::PriceFiat(fiat)) => rates::agree(scope, &fiat.currency),
            _ => None,
        };
        let address_index = scope.take_address_index();
        // Nobody is to pay if the tab pays, so that no address is shown.
        let address = if self.from_tab {
            String::new()
        } else {
            scope
                .wallet()
                .address(Chain::Payments, address_index)
                .to_string()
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
                .filter(|_| crate::vending::programs::exist(scope))
                .map(Into::into),
            ..Vend::default()
        };
        scope.put_bytes(vend_records::newest_key(address_index), vend.id.as_bytes());
        vends::step(scope, &mut vend, Quoted, "A price was quoted.");
        stock::hold(scope, &mut vend);
        plan.promoted.note(scope, &vend);
        if !self.from_tab {
            lightning::sale::offer(scope, &mut vend);
        }
        vends::step(scope, &mut vend, Reserved, "One unit is held.");
        if self.from_tab {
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
    ensure(own || may_name_others, || {
        denied("vend.member", "You can buy for yourself or as a guest.")
    })?;
    let member = members::find(view.state, member_id)
        .ok_or_else(|| not_found("member", format!("There is no member {member_id}.")))?;
    ensure(
        suspension::is_active_at(view.state, &member, site_id),
        || {
            let status = member.status().as_str_name().to_lowercase();
            denied("member.status", format!("The membership is {status}."))
        },
    )
}

/// Only the member spends what is on the tab: a machine or operator that could
/// name any member would otherwise hold everybody's money.
fn own_tab(caller: &Caller, member_id: &MemberId) -> Result<(), Refusal> {
    let own = caller.member.as_ref().map(|own| own.id.as_str());
    ensure(own == Some(member_id), || {
        denied("vend.tab", "You can buy on your own tab only.")
    })
}
