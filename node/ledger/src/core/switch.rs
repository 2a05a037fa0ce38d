//! The switch block, which takes a state from a protocol version that this program no longer
//! executes to one that it does.
//!
//! The block already runs under the new version. It builds all indexes and the proof tree, and runs
//! all migrations, without a budget: no participant can cause such a block. Like an approved
//! upgrade, it ends with a new roster. It has no actions, and deadlines wait for the next block.
//!
//! Its transactions are a `RosterChange` between two empty ones. Consensus never orders an empty
//! transaction. A [recovery block](super::recovery) and a [void note](super::void) have one in the
//! last place but one, where this form has none.

use dctrl_proto::v1::{Recovery, RosterChange};
use prost::Message;

use super::scope::Scope;
use super::void;

/// The transactions of a block that switches to `version`, and carries out a recovery if given one.
#[must_use]
pub fn transactions(version: u32, recovery: Option<&Recovery>) -> Vec<Vec<u8>> {
    let change = RosterChange {
        rules: version,
        recovery: recovery.cloned(),
        ..RosterChange::default()
    };
    vec![Vec::new(), change.encode_to_vec(), Vec::new()]
}

/// The version that a block switches to, if these are the transactions of a switch block.
#[must_use]
pub fn version<T: AsRef<[u8]>>(transactions: &[T]) -> Option<u32> {
    transactions.first().filter(|it| it.as_ref().is_empty())?;
    let all: Vec<&[u8]> = transactions.iter().map(AsRef::as_ref).collect();
    parse(void::split(&all).0).map(|change| change.rules)
}

fn parse(transactions: &[&[u8]]) -> Option<RosterChange> {
    match transactions {
        [[], bytes @ [_, ..], []] => RosterChange::decode(*bytes).ok(),
        _ => None,
    }
}

/// Takes up the new version if the block is a switch to a higher one, and returns what it asks for.
pub(super) fn begin(scope: &mut Scope<'_>, transactions: &[&[u8]]) -> Option<RosterChange> {
    let change = parse(transactions).filter(|it| it.rules > scope.protocol_version())?;
    scope.switch_to(change.rules);
    Some(change)
}
