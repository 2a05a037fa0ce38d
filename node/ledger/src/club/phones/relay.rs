//! What a node needs to pass a request on, and to answer for it. None of it is part of the state.

use std::collections::BTreeMap;
use std::rc::Rc;

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{DoorOpen, Machine, PhoneRequest, Refusal, SignedAction};

use crate::StateRead;
use crate::club::{doors, workshop};
use crate::core::caller::Caller;
use crate::core::envelope;
use crate::core::money::HOUR_MS;
use crate::core::refuse::precond;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::machine_records;

/// The rule of the refusal that asks for a relay.
pub const NEEDS_RELAY: &str = "machine.private";
/// Far more than a club asks for in the hour for which a relay's receipt is kept.
const REMEMBERED_MAX: usize = 10_000;

/// A request that is ready to be encrypted.
pub struct Relay {
    /// For which it is.
    pub machine: Machine,
    /// What that gets.
    pub request: PhoneRequest,
    /// Who signed, as in [`Admitted`](crate::Admitted).
    pub signer: String,
    /// What its receipt will name.
    pub subject: String,
}

/// Prepares an action that [`admit`](crate::admit) has refused with [`NEEDS_RELAY`].
///
/// # Errors
/// If what the agent has shown to this node speaks against it.
pub fn relay(state: &dyn StateRead, now_ms: u64, action: &SignedAction) -> Result<Relay, Refusal> {
    let scope = Scope::open(state, tables::meta(state).height, now_ms);
    let envelope = envelope::read(&Rc::new(action.clone()), &scope)?.judged(|| true)?;
    let (caller, body) = (Caller::identify(&scope, &envelope)?, &envelope.body);
    let (machine_id, pass, subject) = if body.name == DoorOpen::NAME {
        let id = tables::decode::<DoorOpen>(b"", &body.payload).machine_id;
        let pass =
            doors::phone_list::pass(state, &doors::entrance(state, &id)?, caller.member_id()?);
        (id.clone(), pass, id.into())
    } else {
        workshop::relayed(state, now_ms, &caller, body)?
    };
    Ok(Relay {
        machine: machine_records::find(state, &machine_id)?,
        request: PhoneRequest {
            body: action.body.clone(),
            key: action.key.clone(),
            signature: action.signature.clone(),
            pass: pass.ok_or_else(|| precond(reason!("machine.private")))?,
        },
        signer: caller.principal.encode(),
        subject,
    })
}

/// The `machine.relay` that stands for a member's action.
#[derive(Clone, Debug)]
pub struct StandIn {
    /// Its id.
    pub id: [u8; 32],
    /// When it becomes void.
    pub expires_at_ms: u64,
    /// The name of the member's action.
    pub name: String,
    /// As in [`Relay`].
    pub subject: String,
}

/// By the id of the member's action.
#[derive(Default)]
struct StandIns(BTreeMap<[u8; 32], StandIn>);

/// Remembers what this node has submitted for the action with this id.
pub fn note_stand_in(state: &dyn StateRead, now_ms: u64, id: [u8; 32], it: StandIn) {
    if let Some((cache, _)) = state.cache() {
        cache.with(|all: &mut StandIns| {
            let life_ms = u64::from(all.0.len() < REMEMBERED_MAX) * HOUR_MS;
            all.0.retain(|_, it| now_ms < it.expires_at_ms + life_ms);
            all.0.insert(id, it);
        });
    }
}

/// What this node has submitted for the action with this id.
#[must_use]
pub fn stand_in(state: &dyn StateRead, id: &[u8; 32]) -> Option<StandIn> {
    let (cache, _) = state.cache()?;
    cache.with(|all: &mut StandIns| all.0.get(id).cloned())
}
