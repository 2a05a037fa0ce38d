//! Adds to a generated action what chance cannot find: signatures, and a machine's next number.

use dctrl_consensus::crypto::{Ed25519Signer, Signer};
use dctrl_ledger::query;
use dctrl_proto::action::Payload;
use dctrl_proto::fob::{pay_bytes, sale_bytes};
use dctrl_proto::member_key::{invitation_proof_bytes, key_proof_bytes};
use dctrl_proto::v1::{
    FobPay, InvitationAccept, KeyAdd, MachineHeartbeat, MachineId, MachineReport, PartnerDeliver,
    PasskeySignIn, PayoutSign, SaleCharge, ToolReport,
};
use prost::Message;

use super::cast::{self, HOSTILE_COPAYER, Side};
use super::federation::{Act, Federation};
use super::generator::Generator;
use super::{copayers, partner, passkey};
use crate::payouts::founding::seed;

fn change<P: Payload + Message + Default>(
    act: &Act,
    edit: impl FnOnce(P) -> Option<P>,
) -> Option<Act> {
    let payload = edit(P::decode(act.encoded.as_slice()).ok()?)?;
    Some(Act::typed(act.key.clone(), &payload))
}

impl Generator {
    /// A signature by a key whose secret the side has.
    fn sign(&mut self, side: Side, key: &[u8], bytes: &[u8]) -> Option<Vec<u8>> {
        let new = self.new_keys.iter().find(|(_, new)| new == key);
        let new = new.map(|(number, _)| cast::newcomer(*number));
        let party = new.or_else(|| self.means(side).secrets.get(key).copied())?;
        Some(
            Ed25519Signer::from_seed(&seed(party))
                .sign(bytes)
                .0
                .to_vec(),
        )
    }

    fn tap(&mut self, side: Side, cluster: &[u8], sale: SaleCharge) -> SaleCharge {
        let bytes = sale_bytes(cluster, &sale.machine_id, &sale.sale_id);
        let proof = self.sign(side, &sale.fob_id, &bytes).unwrap_or_default();
        SaleCharge { proof, ..sale }
    }

    fn swipe(
        &mut self,
        side: Side,
        cluster: &[u8],
        agent: &MachineId,
        it: ToolReport,
    ) -> ToolReport {
        let bytes = sale_bytes(cluster, agent, &it.session_id);
        let mut sign = |fob_id| self.sign(side, fob_id, &bytes).unwrap_or_default();
        let (proof, learner_proof) = (sign(&it.fob_id), sign(&it.learner_fob_id));
        ToolReport {
            proof,
            learner_proof,
            ..it
        }
    }

    /// The action with the proofs that the side can make. It is tried without them if it cannot.
    pub(super) fn prove(&mut self, side: Side, act: Act, federation: &Federation) -> Act {
        let (state, cluster) = (&federation.state, &federation.cluster);
        let proven = match act.action.name {
            KeyAdd::NAME => change(&act, |it: KeyAdd| {
                let member = query::caller(state, &act.key).ok()?.member?;
                let bytes = key_proof_bytes(cluster, &member.id);
                let proof = self.sign(side, &it.key.as_ref()?.key, &bytes)?;
                Some(KeyAdd { proof, ..it })
            }),
            InvitationAccept::NAME => change(&act, |it: InvitationAccept| {
                let bytes = invitation_proof_bytes(cluster, &act.key, &it.member_id);
                let proof = self.sign(side, &it.key, &bytes)?;
                Some(InvitationAccept { proof, ..it })
            }),
            MachineReport::NAME => change(&act, |it: MachineReport| {
                let machine = query::machine(state, &it.machine_id).ok()?;
                Some(MachineReport {
                    incarnation: machine.incarnation,
                    number: machine.last_report_number + 1,
                    sale: it.sale.map(|sale| self.tap(side, cluster, sale)),
                    tool: it.tool.map(|it| self.swipe(side, cluster, &machine.id, it)),
                    ..it
                })
            }),
            _ if side != Side::Hostile => None,
            MachineHeartbeat::NAME => change(&act, |it: MachineHeartbeat| {
                let incarnation = query::machine(state, &it.machine_id).ok()?.incarnation;
                Some(MachineHeartbeat { incarnation, ..it })
            }),
            FobPay::NAME => change(&act, |it: FobPay| {
                let proof = self.sign(side, &it.fob_id, &pay_bytes(cluster, &it.vend_id))?;
                Some(FobPay { proof, ..it })
            }),
            SaleCharge::NAME => change(&act, |it| Some(self.tap(side, cluster, it))),
            PasskeySignIn::NAME => change(&act, |it| passkey::respond(cluster, it)),
            PayoutSign::NAME => change(&act, |it: PayoutSign| {
                let payout = query::payout(state, &it.payout_id).ok()?;
                copayers::signatures(&payout, HOSTILE_COPAYER)
            }),
            PartnerDeliver::NAME => change(&act, |_| {
                let seen = partner::record(federation)?;
                let any = |_| partner::any_message(&seen, &self.freed_keys, &mut self.prng);
                partner::deliver(federation, (0..3).filter_map(any).collect())
            }),
            _ => None,
        };
        proven.unwrap_or(act)
    }
}
