//! Which slots the machine can serve. Each heartbeat says so, because an order for
//! any other slot fails here, and so had better not be sold.

use std::collections::BTreeMap;

use dctrl_proto::v1::ServedSlots;

use super::SlotLine;

/// Longest name of a slot in the ledger, bytes.
const NAME_BYTES_MAX: usize = 16;
/// Most slots that a machine has in the ledger.
const SLOTS_MAX: usize = 200;

/// Whether a slot of the ledger can have this name, and so be ordered.
#[must_use]
pub fn can_be_ordered(name: &str) -> bool {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (1..=NAME_BYTES_MAX).contains(&name.len()) && name.bytes().all(plain)
}

/// What a heartbeat says of `slots`; nothing if there are more than the ledger
/// takes.
pub(super) fn served(slots: &BTreeMap<String, SlotLine>) -> Option<ServedSlots> {
    let names = slots.keys().filter(|name| can_be_ordered(name));
    let slots: Vec<String> = names.cloned().collect();
    (slots.len() <= SLOTS_MAX).then_some(ServedSlots { slots })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(names: &[&str]) -> Option<Vec<String>> {
        let line = SlotLine {
            line: 1,
            pulse_ms: 1,
        };
        let slots = names.iter().map(|name| ((*name).to_owned(), line));
        served(&slots.collect()).map(|served| served.slots)
    }

    #[test]
    fn names_that_no_slot_of_the_ledger_has_are_not_said() {
        let names = [
            "B2",
            "left drawer",
            "A1",
            "",
            "a-very-long-slot-name",
            "Süß",
        ];
        assert_eq!(said(&names), Some(vec!["A1".to_owned(), "B2".to_owned()]));
        assert_eq!(said(&["left drawer"]), Some(Vec::new()));
    }

    #[test]
    fn nothing_is_said_of_more_slots_than_the_ledger_takes() {
        let names: Vec<String> = (0..=SLOTS_MAX).map(|one| format!("S{one}")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        assert!(said(&names).is_none());
        assert!(said(&names[1..]).is_some());
    }
}
