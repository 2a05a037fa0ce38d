//! `fob.pay`: charges the purchase on a machine's screen to the fob's owner.

use dctrl_proto::action::Payload;
use dctrl_proto::fob::{PIN_SECRET_FIELD, PIN_SECRET_ID_BYTES, WRONG_PIN, pay_bytes};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Fob, FobPay, Machine, MemberId, Refusal, Sats, SiteId, Vend, VendCharge, VendState,
};

use crate::StateRead;
use crate::club::fobs::{self, keys};
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exhausted, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::signatures::holds;
use crate::core::{ids, public_key, tables};
use crate::identity::sites::rights;
use crate::identity::{club_records, foreign_members, machine_records, members};
use crate::money::{accounts, tabs, vend_records};
use crate::vending::programs::promotion::Promoted;
use crate::vending::{catalogue, machines, prices, vends};

fn may_buy(view: &View<'_>, member_id: &MemberId, site_id: &SiteId, sats: Sats) -> bool {
    let state = view.state;
    members::find(state, member_id)
        .is_some_and(|one| members::suspension::is_active_at(state, &one, site_id))
        && (!rights::is_private(state, site_id)
            || rights::has(state, member_id, site_id, Permission::Tab))
        && foreign_members::require_welcome(view, member_id, site_id).is_ok()
        && club_records::require_unlocked(state, member_id, site_id).is_ok()
        && members::limits::require_undisputed(view, member_id).is_ok()
        && tabs::can_spend(view, member_id, sats).is_ok()
}

/// Checks the fob's limits, but not its PIN: a guard's failures do not count as wrong attempts.
fn require_within(view: &View<'_>, fob: &Fob, sats: Sats, pay: &FobPay) -> Result<(), Refusal> {
    let has_pin = !pay.pin_key.is_empty();
    let within = |most| {
        members::limits::cap(most).allows(view.state, &keys::spent(&fob.id), view.time_ms, sats)
    };
    let chooses = view.time_ms < fob.new_pin_until_ms;
    if !has_pin && !chooses && within(fob.day_sats) {
        return Ok(());
    }
    ensure((fob.has_pin || chooses) && within(fob.pin_day_sats), || {
        exhausted(reason!("fob.day"))
    })?;
    ensure(!fob.is_pin_blocked(), || denied(reason!("fob.pin_blocked")))?;
    let stored = view.state.get(&keys::pin(&fob.id)).unwrap_or_default();
    let secret_id = stored.get(ids::DIGEST_BYTES..).unwrap_or_default();
    ensure(
        secret_id.is_empty() || secret_id == pay.pin_secret_id,
        || denied(reason!("fob.pin_machine")),
    )?;
    ensure(has_pin, || {
        let mut refusal = precond(match chooses {
            true => reason!("fob.new_pin"),
            false => reason!("fob.pin"),
        });
        if !secret_id.is_empty() || chooses {
            PIN_SECRET_FIELD.clone_into(&mut refusal.field);
        }
        refusal
    })
}

/// What the site account would be charged, or `None` if none pays at this machine.
fn from_account(
    view: &View<'_>,
    machine: &Machine,
    vend: &Vend,
    fob: &Fob,
) -> Option<Result<(VendCharge, Promoted), Refusal>> {
    let terms = accounts::terms_at(view.state, &machine.site).filter(|terms| {
        vend.basket.is_empty() && fobs::pays_from_account(view.state, fob, terms, machine)
    })?;
    let offered = catalogue::offered(view.state, vend)?;
    Some(
        vends::charge::plan(view, &terms, &machine.site, &fob.member_id, &offered)
            .map_err(fobs::for_machine),
    )
}

impl Action for FobPay {
    /// The charge is set if a site account pays instead of the tab.
    type Plan = (Fob, Vend, Promoted, Option<VendCharge>);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("vend_id", &self.vend_id)?;
        if !self.pin_key.is_empty() {
            public_key::check("pin_key", &self.pin_key)?;
        }
        ensure(
            matches!(self.pin_secret_id.len(), 0 | PIN_SECRET_ID_BYTES),
            || {
                invalid(
                    PIN_SECRET_FIELD,
                    reason!("bytes.length/or_empty", bytes = PIN_SECRET_ID_BYTES),
                )
            },
        )?;
        ids::bytes32("fob_id", &self.fob_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let state = view.state;
        let mut vend = vend_records::find(state, &self.vend_id)?;
        caller.require_own(&vend.machine_id)?;
        ensure(
            vend.state() == VendState::Reserved && vends::is_on_screen(&vend, &vend.machine_id),
            || precond(reason!("vend.state/no_fob")),
        )?;
        let machine = machine_records::find(state, &vend.machine_id)?;
        machines::sellable::require(view, &machine)?;
        if view.has(Change::QuotesHoldNothing) && vend.basket.is_empty() {
            let slot = catalogue::slot(state, &vend.machine_id, &vend.slot)?;
            machines::sellable::require_slot(&machine, &slot, !vend.holds_stock)?;
        }
        let bytes = pay_bytes(&tables::meta(state).cluster, &vend.id);
        let has_pin = !self.pin_key.is_empty();
        ensure(
            holds(&self.fob_id, &bytes, &self.proof)
                && (!has_pin || holds(&self.pin_key, &bytes, &self.pin_proof)),
            || denied(reason!("fob.proof")),
        )?;
        let fob = fobs::find(state, &self.fob_id)?;
        fobs::require_valid(&fob)?;
        let refusal = match from_account(view, &machine, &vend, &fob) {
            Some(Ok((charge, promoted))) => return Ok((fob, vend, promoted, Some(charge))),
            Some(Err(refusal)) if refusal.rule != "account.price" => refusal,
            _ => fobs::account::cannot_pay(),
        };
        let theirs = prices::member::Own::new(view, &machine.site, &fob.member_id);
        let own = catalogue::offered(state, &vend)
            .filter(|_| vend.basket.is_empty())
            .map(|it| theirs.price(view, &it, vend.price_sats));
        let (own, promoted) = own.unwrap_or_default();
        vend.price_sats = own.map_or(vend.price_sats, |(_, sats)| sats);
        // The refusal tells the machine neither who owns the fob nor why they cannot pay.
        ensure(
            !vend.address.is_empty()
                && fob.confirmed
                && (fob.everywhere || fobs::is_at_home(state, &fob, &machine.site))
                && may_buy(view, &fob.member_id, &machine.site, vend.price_sats),
            || refusal,
        )?;
        require_within(view, &fob, vend.price_sats, self)?;
        Ok((fob, vend, promoted, None))
    }

    fn execute(
        self,
        (mut fob, mut vend, promoted, charge): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        if !self.pin_key.is_empty() && charge.is_none() {
            let pin = [self.pin_key, self.pin_secret_id].concat();
            if !fob.has_pin {
                (fob.has_pin, fob.new_pin_until_ms) = (true, 0);
                scope.put_bytes(keys::pin(&fob.id), &pin);
            }
            let is_right = scope.get(&keys::pin(&fob.id)) == Some(pin);
            fob.wrong_pins = if is_right { 0 } else { fob.wrong_pins + 1 };
            fobs::save(scope, &fob);
            if !is_right {
                return WRONG_PIN.to_owned();
            }
        }
        if charge.is_none() {
            members::limits::cap(fob.day_sats).add(scope, keys::spent(&fob.id), vend.price_sats);
        }
        vend.member_id = fob.member_id;
        vend.claim_key.clear();
        vend.waits_until_ms = caller.waits_until_ms(&scope.view(), Self::ACTION);
        promoted.note(scope, &vend);
        match charge {
            Some(charge) => vends::charge::pay(scope, &mut vend, charge),
            None => vends::pay_from_tab(scope, &mut vend),
        }
        vend.id
    }
}
