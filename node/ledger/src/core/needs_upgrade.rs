//! Tells people when they ask for something that the running protocol version cannot do yet.
//!
//! Only the checks before consensus use this. In a block, the older version refuses such an action
//! as unknown and drops such a field, as it did when it was released.

use dctrl_proto::action;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::Refusal;

use crate::core::wire;

/// Refuses an action that came with a later protocol version, or that sets a field which did.
/// Unknown names and damaged payloads pass, because they have refusals of their own.
pub(crate) fn check(name: &str, payload: &[u8], protocol_version: u32) -> Result<(), Refusal> {
    let needs_upgrade = action::known(name, NEWEST).is_some_and(|action| {
        !action.is_in(protocol_version)
            || wire::has_later_fields(action.payload, payload, protocol_version)
    });
    match needs_upgrade {
        true => Err(action::needs_upgrade()),
        false => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::action::ACTIONS;
    use dctrl_proto::protocol_version::OLDEST;

    use super::*;

    #[test]
    fn the_newest_action_needs_the_upgrade_until_its_version_runs() {
        let action = ACTIONS.iter().max_by_key(|it| it.since_rules).unwrap();
        let refusal = check(action.name, &[], action.since_rules - 1).unwrap_err();
        assert_eq!(refusal.rule, "protocol.version");
        assert_eq!(check(action.name, &[], action.since_rules), Ok(()));
        assert_eq!(check("no.such_action", &[], OLDEST), Ok(()));
    }

    #[test]
    fn a_later_field_needs_the_upgrade_and_one_that_no_version_knows_does_not() {
        // The tests' schema has field 14 from the newest version on, and never field 15.
        let (later, unknown, damaged) = ([14 << 3, 1], [15 << 3, 1], [14 << 3]);
        let passes = |payload: &[u8], version| check("time.tick", payload, version).is_ok();
        assert!(!passes(&later, OLDEST) && !passes(&[later, unknown].concat(), OLDEST));
        assert!(passes(&later, NEWEST) && passes(&[], OLDEST));
        assert!(passes(&unknown, OLDEST) && passes(&damaged, OLDEST));
    }
}
