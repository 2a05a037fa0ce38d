//! The fields that people fill in, as the option `(field)` describes them.

pub use crate::v1::field_info::Kind;

/// One field of a form, or one argument of a command.
#[derive(Debug)]
pub struct Field {
    /// Where it is in the JSON of the outermost message, such as `terms.plan_id`.
    pub path: &'static str,
    /// Its own message and name, such as `MembershipTerms-plan_id`. Translations use this.
    pub id: &'static str,
    /// The label, in English.
    pub label: &'static str,
    /// The help text, in English. May be empty.
    pub help: &'static str,
    /// How it is typed or chosen. Never [`Kind::Automatic`].
    pub kind: Kind,
    /// What a new form shows, as a person would type it.
    pub default: &'static str,
    /// Whether it must not be left empty.
    pub is_required: bool,
    /// Whether it takes several values.
    pub is_list: bool,
    /// The only values that people are offered. Empty for any.
    pub choices: &'static [&'static str],
}

include!(concat!(env!("OUT_DIR"), "/fields.rs"));

/// The described fields of a message such as `SlotSet`, including those of the messages in it.
#[must_use]
pub fn of(message: &str) -> &'static [Field] {
    let found = MESSAGES.iter().find(|(name, _)| *name == message);
    found.map_or(&[], |(_, fields)| fields)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_fields_have_their_json_path_and_a_kind() {
        let described = |message, path| {
            let field = of(message).iter().find(|field| field.path == path);
            field.map(|field| (field.kind, field.default))
        };
        assert_eq!(
            described("DecisionPropose", "decision.kind.release.member_id"),
            Some((Kind::Member, ""))
        );
        assert_eq!(
            described("ClubSet", "club.notice_days"),
            Some((Kind::Number, "14"))
        );
        assert_eq!(described("ClubSet", "club.zone_rule"), None);
    }
}
