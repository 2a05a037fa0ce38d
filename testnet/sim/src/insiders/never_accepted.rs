//! Why the hostile side never gets some actions accepted, however many seeds are played.

use dctrl_proto::action::Description;

const REASONS: &[(&str, &str)] = &[
    (
        "chains.anchor",
        "It needs a block that a side chain's nodes have certified, and this world runs no consensus.",
    ),
    (
        "clock.confirm",
        "Only a sole voter confirms its time, and this world has four.",
    ),
    (
        "server_key.set",
        "It needs a signature of a member's key, which only the set-up makes.",
    ),
    (
        "vend.call",
        "It needs a payment that counts minutes after its quote, and this world pays at once.",
    ),
];

/// The reason for an action. Without one, too few seeds were played or `business.txt` lacks a line.
pub(super) fn reason(action: &Description, protocol_version: u32) -> Option<&'static str> {
    if !action.is_in(protocol_version) {
        return Some("This protocol version does not have it.");
    }
    let found = REASONS.iter().find(|(name, _)| *name == action.name);
    found.map(|(_, reason)| *reason)
}
