//! Reads the vend that a payment, a claim or a refund belongs to.
//!
//! `vending::vends` writes these records and lists the tables.

use dctrl_proto::v1::{Refusal, SiteId, Vend};

use crate::StateRead;
use crate::core::audience::Whose;
use crate::core::keys::text;
use crate::core::refuse::not_found;
use crate::core::scope::{Change, View};
use crate::core::tables;
use crate::identity::machine_places;

pub(crate) const VENDS: &[u8] = b"vend/";

pub(crate) const VENDS_NEWEST: &[u8] = b"vend-newest/";

pub(crate) fn key(id: &str) -> Vec<u8> {
    text(VENDS, id)
}

/// Finds a vend by its address; sorts the newest first.
pub(crate) fn newest_key(address_index: u32) -> Vec<u8> {
    [VENDS_NEWEST, &(u32::MAX - address_index).to_be_bytes()].concat()
}

/// The vend with this id.
pub(crate) fn find(state: &dyn StateRead, id: &str) -> Result<Vend, Refusal> {
    tables::read(state, &key(id)).ok_or_else(|| no_vend(id))
}

pub(crate) fn no_vend(id: &str) -> Refusal {
    not_found(reason!("vend", id))
}

/// The vend to which an address was given.
pub(crate) fn at_address(state: &dyn StateRead, address_index: u32) -> Option<String> {
    let id = state.get(&newest_key(address_index))?;
    Some(String::from_utf8(id).expect("a vend's id is text"))
}

/// The site at which a sale was made, if its machine has moved since.
pub(crate) fn former_site(view: &View<'_>, vend: &Vend) -> Option<SiteId> {
    let find =
        || machine_places::former_site(view.state, &vend.machine_id, machine_places::time_of(vend));
    view.has(Change::PastStaysAtSite).then(find)?
}

/// The buyer's, and that of who asked for the price or redeemed the claim; a guest's
/// names nobody.
pub(crate) fn whose(vend: &Vend) -> Whose {
    match Whose::of([&vend.member_id, &vend.redeemed_by], &vend.quoted_by) {
        Whose::Members(ids) if ids.is_empty() => Whose::Guests,
        whose => whose,
    }
}
