//! Hands requests by phone to the door or the workshop.

use std::collections::VecDeque;
use std::sync::Arc;

use dctrl_auth::Identity;
use dctrl_client::follow::Verified;
use dctrl_proto::phone::OWN_SESSION;
use dctrl_proto::v1::MachineId;
use dctrl_proto::v1::bus_body::Event;

use super::{Agent, AgentError};
use crate::phone::{Request, Seen, Wish};
use crate::screen::ScreenContext;
use crate::{clock, door, workshop};

const WAITING_MAX: usize = 32;

pub(super) struct Phones {
    identity: Arc<Identity>,
    cluster: [u8; 32],
    machine_id: MachineId,
    seen: Seen,
    /// Those whose passes are not on the list. After a sign-in, that can be a moment behind.
    waiting: VecDeque<(Request, Verified)>,
}

impl Phones {
    pub(super) fn open(context: &ScreenContext<'_>) -> Self {
        Self {
            identity: Arc::clone(&context.identity),
            cluster: context.federation.cluster,
            machine_id: context.config.machine.clone(),
            seen: Seen::open(&context.config.journal),
            waiting: VecDeque::new(),
        }
    }
}

impl Agent {
    /// Call it after the door or the workshop has heard the frame.
    pub(super) fn phones_hear(&mut self, frame: &Verified) -> Result<(), AgentError> {
        let (phones, Some(time_ms)) = (&mut self.phones, self.machine.time_ms(clock::now())) else {
            return Ok(());
        };
        if let Some(Event::Request(it)) = &frame.body.event {
            match Request::open(&it.sealed, &phones.identity, &phones.cluster, time_ms) {
                Some(request) => phones.waiting.push_back((request, frame.clone())),
                None => tracing::warn!("a request by phone has expired, or is not valid"),
            }
            (phones.waiting).drain(..phones.waiting.len().saturating_sub(WAITING_MAX));
        }
        for (request, frame) in std::mem::take(&mut phones.waiting) {
            let is_fresh = self.machine.is_fresh(clock::now(), &frame);
            let is_listed = match &request.wish {
                Wish::Open(id) => {
                    *id == self.phones.machine_id
                        && (self.entrance.iter()).any(|it| it.doorkeeper.has_pass(&request.digest))
                }
                _ => (self.tools.iter()).any(|it| it.workshop.has_pass(&request.digest)),
            };
            if !is_listed {
                self.phones
                    .waiting
                    .extend(is_fresh.then_some((request, frame)));
            } else if (self.phones.seen.note(&request, time_ms)).map_err(AgentError::Memory)? {
                match request.wish {
                    Wish::Open(_) => self.at_door(door::Input::Phone(request, is_fresh))?,
                    Wish::Start(..) if !is_fresh => {}
                    // An end that names its session cannot hit a later one.
                    Wish::Stop(it) if !is_fresh && it.session_id == OWN_SESSION => {}
                    _ => self.at_tools(workshop::Input::Phone(request))?,
                }
            }
        }
        Ok(())
    }
}
