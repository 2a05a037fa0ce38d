//! `partner.deliver`: the partner's partner messages are carried out in their order. One that makes
//! no sense is counted and passed over, so that no partner can stop this ledger.

use dctrl_consensus::BlockHeader;
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{Partner, PartnerDeliver, PartnerLetter, Refusal, Sats};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::SATS_MAX;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::partners::catch_up::{self, Direction};
use crate::federation::partners::origin::{self, Proven};
use crate::federation::partners::{self, calls, guests, messages, money};

/// Whether it made sense.
pub(in crate::federation::partners) fn carry_out(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    message: PartnerLetter,
    source: &BlockHeader,
) -> bool {
    match message.kind {
        Some(Kind::Offer(mut offer)) => {
            // It may always end the contract.
            let is_fit =
                offer.credit_sats_max <= SATS_MAX && ids::text("address", &offer.address).is_ok();
            if !is_fit {
                (offer.credit_sats_max, offer.address) = (Sats::ZERO, String::new());
            }
            partner.theirs = Some(offer);
            return is_fit;
        }
        Some(Kind::Member(reported)) => return guests::update(scope, partner, reported, source),
        Some(Kind::Transfer(transfer)) => return money::receive(scope, partner, &transfer),
        Some(Kind::Statement(statement)) => return money::stated(scope, partner, statement),
        Some(Kind::Question(question)) => calls::answer(scope, partner, message.number, &question),
        Some(Kind::Answer(answer)) => calls::answered(scope, partner, answer),
        Some(Kind::Settle(_)) if money::is_first(scope, partner) => money::settle(scope, partner),
        Some(Kind::Settle(_)) | None => return false,
    }
    true
}

impl Action for PartnerDeliver {
    type Plan = Proven;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("origin", &self.origin)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<Proven, Refusal> {
        let proven = origin::prove(view.state, self, view.protocol_version)?;
        partners::limits::require_delivery(view, &proven.partner)?;
        Ok(proven)
    }

    fn execute(
        self,
        Proven { mut partner, said }: Proven,
        scope: &mut Scope<'_>,
        _: &Caller,
    ) -> String {
        let said =
            said.filter(|(dispatch, source)| catch_up::take(scope, &mut partner, dispatch, source));
        let read_before = partner.read;
        if let Some((dispatch, source)) = said {
            let through = dispatch.read.min(partner.written);
            messages::acknowledge(scope, &mut partner, through);
            for message in dispatch.letters.into_iter().take(messages::AT_ONCE_MAX) {
                if message.number == partner.read + 1
                    && messages::waiting(&partner) < messages::UNREAD_FROM
                {
                    partner.read += 1;
                    let is_fit = carry_out(scope, &mut partner, message.clone(), &source);
                    if is_fit {
                        catch_up::remember(scope, &partner, Direction::Read, message);
                    }
                    partner.unfit_letters += u64::from(!is_fit);
                }
            }
        }
        partners::limits::count_delivery(scope, &partner, partner.read - read_before);
        partners::save(scope, &partner);
        partner.id
    }
}
