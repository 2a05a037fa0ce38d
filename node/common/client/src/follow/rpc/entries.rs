//! Shows a door's entries to its club's data custodians, and to no other node.

use std::sync::PoisonError;

use dctrl_proto::v1::{DoorEntries, door_reply::Reply, door_request::Request};

use super::{ALL_TIMEOUT, RpcClient, RpcError};

impl RpcClient {
    /// Asks each node that has one of these CURVE keys, and hands over its answer as soon as it is there.
    ///
    /// # Errors
    /// If a socket cannot be used.
    pub fn show_entries(
        &self,
        custodians: &[Vec<u8>],
        entries: DoorEntries,
        mut answered: impl FnMut(DoorEntries),
    ) -> Result<(), RpcError> {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        links.move_on();
        let ((id, bytes), count) = (links.encode(Request::Entries(entries)), links.links.len());
        let first = links.preferred;
        for node in (0..count).map(|step| (first % count + step) % count) {
            let key = links.links[node].endpoint.curve_public;
            if custodians.iter().any(|it| *it == key)
                && let Some(Reply::Entries(it)) = links.ask(node, id, &bytes, false, ALL_TIMEOUT)?
            {
                links.preferred = node;
                answered(it);
            }
        }
        Ok(())
    }
}
