//! `payout.propose`: pay these recipients from the federation's wallet, or make
//! one coin of its small ones.

use dctrl_proto::v1::{
    FederationPart, Payout, PayoutCover, PayoutPropose, PayoutTier, PayoutVersion, Refusal,
};

use crate::core::caller::Caller;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids};
use crate::money::payouts::{self, Source, keys};
use crate::money::provisional;

/// What the guard has found out: whom it pays, the tier, and the transaction.
pub(crate) struct Proposed {
    source: Source,
    tier: PayoutTier,
    version: PayoutVersion,
    cover: Option<PayoutCover>,
}

/// Builds the transaction of a payout that pays nobody.
type Inward = fn(&View<'_>, [u8; 2]) -> Result<PayoutVersion, Refusal>;

impl Action for PayoutPropose {
    type Plan = Proposed;

    const COST: u64 = 4_000;

    fn check(&self) -> Result<(), Refusal> {
        ids::text("purpose", &self.purpose)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Proposed, Refusal> {
        decided::require_running(view, FederationPart::Payouts)?;
        let inward: Option<Inward> = match self {
            Self { sweep: true, .. } => Some(payouts::sweep),
            Self {
                consolidate: true, ..
            } => {
                payouts::consolidations::require_turn(view, caller)?;
                Some(payouts::consolidation)
            }
            _ => None,
        };
        Proposed::new(view, caller, payouts::source(view, self)?, inward)
    }

    fn execute(self, plan: Proposed, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let id = plan.carry_out(scope, caller, self.purpose);
        if self.consolidate && !self.sweep {
            payouts::consolidations::note(scope, caller, &id);
        }
        id
    }
}

impl Proposed {
    pub(crate) fn new(
        view: &View<'_>,
        caller: &Caller,
        source: Source,
        inward: Option<Inward>,
    ) -> Result<Self, Refusal> {
        let tier = if inward.is_some() {
            payouts::require_consolidation(view, caller)?
        } else {
            payouts::require_proposal(view, caller, &source)?
        };
        payouts::require_free_id(view, caller)?;
        let draw = [caller.action_id[30], caller.action_id[31]];
        let version = match inward {
            Some(build) => build(view, draw)?,
            None => payouts::first(view, &source.recipients, draw)?,
        };
        let cover = payouts::require_cover(view, &source, version.fee_sats)?;
        Ok(Self {
            source,
            tier,
            version,
            cover,
        })
    }

    /// Returns the payout's id.
    pub(crate) fn carry_out(
        self,
        scope: &mut Scope<'_>,
        caller: &Caller,
        purpose: String,
    ) -> String {
        provisional::note_proposal(scope);
        let Self {
            source,
            tier,
            version,
            cover,
        } = self;
        let mut payout = Payout {
            purpose,
            amount_sats: source.recipients.iter().map(|one| one.amount_sats).sum(),
            recipients: source.recipients,
            accounts: source.accounts,
            approvals_needed: tier.approvals,
            delay_ms: tier.delay_ms,
            cover,
            ..payouts::new(scope, caller, &version)
        };
        let id = payout.id.clone();
        payouts::take_day(scope, &payout);
        payouts::lock(scope, &mut payout, &version);
        let paid = payout.amount_sats;
        payouts::reserve(scope, &mut payout, paid, version.fee_sats, "proposed");
        payout.versions.push(version);
        let newest = keys::payout_newest(payout.proposed_at_ms, &id);
        scope.put_bytes(newest, id.as_bytes());
        payouts::save(scope, payout, "Proposed; the transaction is fixed.");
        id
    }
}
