//! `refund.request`: set a balance or a claim aside, to be paid on the chain to
//! an address that the payer has signed for. A payout carries it out.

use dctrl_proto::claim::refund_bytes;
use dctrl_proto::v1::{MemberId, Refund, RefundRequest, RefundState, Refusal, Sats};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{address, ids, tables};
use crate::identity::members;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::tabs::{self, claims, keys, refunds};
use crate::money::{books, payouts, vend_records};

/// Less is dust for some kind of address, and is not relayed, satoshi.
pub(super) const REFUND_SATS_MIN: Sats = Sats(546);
/// Longest address, bytes: bech32 has at most 90.
const ADDRESS_BYTES_MAX: usize = 90;

impl Action for RefundRequest {
    /// Whose credit it is, and where it would be written down.
    type Plan = (PrepaidBalance, String);

    fn check(&self) -> Result<(), Refusal> {
        if !self.vend_id.is_empty() {
            ids::id("vend_id", &self.vend_id)?;
        }
        tabs::amount(self.sats)?;
        ensure(self.sats >= REFUND_SATS_MIN, || {
            invalid("sats", reason!("refund.dust", min = REFUND_SATS_MIN))
        })?;
        ensure(self.address.len() <= ADDRESS_BYTES_MAX, || {
            invalid("address", reason!("refund.address"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let network = address::network(view.genesis)?;
        address::script(&self.address, network, "refund.address", "address")?;
        let most = payouts::most(&payouts::rules(view.genesis));
        ensure(self.sats <= most || most == Sats::ZERO, || {
            precond(reason!("refund.tier", most))
        })?;
        let prepaid_balance = if self.vend_id.is_empty() {
            members::limits::require(view, caller, self.sats)?;
            PrepaidBalance::tab(caller.member_id()?)
        } else {
            let vend = vend_records::find(view.state, &self.vend_id)?;
            claims::is_claim(&vend)?;
            let cluster = tables::meta(view.state).cluster;
            let bytes = refund_bytes(&cluster, &vend.id, self.sats, &self.address);
            claims::is_theirs(&vend, caller, &bytes, &self.signature)?;
            PrepaidBalance::of(&vend)
        };
        tabs::owns(view.state, &prepaid_balance, self.sats)?;
        let id = format!("r{}", hex::encode(&caller.action_id[..8]));
        let free = view.state.get(&keys::refund(&id)).is_none();
        ensure(free, || precond(reason!("refund.id")))?;
        Ok((prepaid_balance, id))
    }

    fn execute(
        self,
        (prepaid_balance, id): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let member_id = match &prepaid_balance {
            PrepaidBalance::Tab(member_id) => member_id.clone(),
            PrepaidBalance::Claim(_) => MemberId::NONE,
        };
        if !member_id.is_empty() {
            members::limits::count(scope, caller, self.sats);
        }
        let to = books::refund(&id);
        prepaid_balance::spend(
            scope,
            &id,
            "set aside for a refund",
            &prepaid_balance,
            &to,
            self.sats,
        );
        let refund = Refund {
            id: id.clone(),
            member_id,
            vend_id: self.vend_id,
            sats: self.sats,
            address: self.address,
            action_id: caller.action_id.to_vec(),
            proof: self.signature,
            state: RefundState::RefundOpen.into(),
            height: scope.height(),
            time_ms: scope.time_ms(),
            asked_by: caller.principal.encode(),
            ..Refund::default()
        };
        refunds::save(scope, refund);
        id
    }
}
