//! Orders a `machine.relay` in the place of a member's request by phone: `phone.proto`.

use std::sync::Arc;

use dctrl_auth::{Identity, fresh_request_id, padded_box};
use dctrl_host::clock;
use dctrl_ledger::query::{self, NEEDS_RELAY, StandIn};
use dctrl_ledger::{Admitted, StateRead, admit};
use dctrl_proto::action::action_id;
use dctrl_proto::v1::{ActionBody, MachineRelay, Refusal, SignedAction, Submitted};
use prost::Message;

use super::{Admission, Outcome, Source};

/// How long a relay may wait for its order.
const EXPIRY_MS: u64 = 60_000;

impl Admission {
    /// Lets it pass requests on, signed by this node.
    #[must_use]
    pub fn relaying_as(mut self, identity: Arc<Identity>) -> Self {
        self.identity = Some(identity);
        self
    }

    /// What becomes of an action that the ledger has refused.
    pub(super) fn relay(
        &self,
        state: &dyn StateRead,
        action: &SignedAction,
        refusal: Refusal,
        source: Source,
    ) -> Outcome {
        let (id, now_ms) = (action_id(action), clock::now_ms());
        let taken = Submitted {
            action_id: id.to_vec(),
            receipt: None,
        };
        if query::stand_in(state, &id).is_some() {
            return Ok(taken);
        }
        let Some(node) = self
            .identity
            .as_ref()
            .filter(|_| refusal.rule == NEEDS_RELAY)
        else {
            return Err(refusal);
        };
        let relay = query::relay(state, now_ms, action)?;
        let payload = MachineRelay {
            sealed: padded_box::seal(&relay.machine.curve_key, &relay.request).ok_or(refusal)?,
            machine_id: relay.machine.id,
        };
        let body = ActionBody::decode(action.body.as_slice()).unwrap_or_default();
        // The member's own expiry could tell which program they use.
        let expires_at_ms = now_ms.max(query::meta(state).time_ms) + EXPIRY_MS;
        let cluster = body.cluster.as_slice().try_into().unwrap_or_default();
        let own = node.sign_action(&cluster, fresh_request_id(), expires_at_ms, &payload);
        // It takes the member's share of the pool.
        let admitted = Admitted {
            signer: Some(relay.signer),
            ..admit(state, now_ms, &own)?
        };
        let stand_in = StandIn {
            id: admitted.id,
            expires_at_ms,
            name: body.name,
            subject: relay.subject,
        };
        self.hand_on(&own, admitted, source)?;
        query::note_stand_in(state, now_ms, id, stand_in);
        Ok(taken)
    }
}
