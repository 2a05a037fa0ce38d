//! The result of an action that needs somebody else's consent before it takes effect.

const OFFER: &str = "offer/";
const DECISION: &str = "decision/";

/// What an action waits for. The subject of its receipt says so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pending<'a> {
    /// A member has to accept the offer with this id.
    Offer(&'a str),
    /// The operators have to approve the proposal with this id.
    Decision(&'a str),
}

impl<'a> Pending<'a> {
    /// Reads the subject of a receipt. `None` means that the action has taken effect.
    #[must_use]
    pub fn of(subject: &'a str) -> Option<Self> {
        let id = |prefix, digits: usize| {
            let id = subject.strip_prefix(prefix)?;
            (id.len() == digits).then_some(id)
        };
        // A slot is also named with a slash, but has 16 characters at most.
        (id(OFFER, 17).map(Self::Offer)).or(id(DECISION, 64).map(Self::Decision))
    }

    /// The subject of the receipt.
    #[must_use]
    pub fn subject(self) -> String {
        match self {
            Self::Offer(id) => format!("{OFFER}{id}"),
            Self::Decision(id) => format!("{DECISION}{id}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slot_of_a_machine_called_offer_is_no_offer() {
        let offer = Pending::Offer("o3f2a9c0e1b4d5a68");
        assert_eq!(Pending::of(&offer.subject()), Some(offer));
        assert_eq!(Pending::of("offer/A1"), None);
    }
}
