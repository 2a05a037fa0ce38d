//! The fields that a club defines for its members, and their values.

use crate::v1::{Club, FieldValue, MailTemplate, MemberField, MemberFieldAccess, PersonalDetails};

impl PersonalDetails {
    /// The value of one of the club's fields, which may be empty.
    #[must_use]
    pub fn value(&self, field_id: &str) -> &str {
        let found = self.values.iter().find(|it| it.field_id == field_id);
        found.map_or("", |it| &it.value)
    }

    /// Sets that value. One that is cleared keeps its entry, so that the club's does not come back.
    pub fn set_value(&mut self, field_id: &str, value: String) {
        match self.values.iter_mut().find(|it| it.field_id == field_id) {
            Some(entry) => entry.value = value,
            None if value.is_empty() => {}
            None => self.values.push(FieldValue {
                field_id: field_id.to_owned(),
                value,
            }),
        }
    }

    /// Reduces what a vault has opened to the values that count and that the reader may see. A
    /// member's own word counts only for the fields that they may change.
    pub fn settle_values(&mut self, fields: &[MemberField], is_for_staff: bool) {
        let [own, club] = [&mut self.values, &mut self.club_values].map(std::mem::take);
        for field in fields {
            let find = |all: &[FieldValue]| all.iter().find(|it| it.field_id == field.id).cloned();
            self.values.extend(match field.access() {
                MemberFieldAccess::Change => find(&own).or_else(|| find(&club)),
                MemberFieldAccess::Hidden if !is_for_staff => None,
                _ => find(&club),
            });
        }
    }
}

impl Club {
    /// The fields that a member can see of their own, and that emails can therefore contain.
    pub fn shown_fields(&self) -> impl Iterator<Item = &MemberField> {
        self.fields
            .iter()
            .filter(|it| it.access() != MemberFieldAccess::Hidden)
    }
}

impl MemberField {
    /// What stands for it in an email. Released protocol versions refuse unknown single braces.
    #[must_use]
    pub fn placeholder(&self) -> String {
        format!("{{{{{}}}}}", self.label)
    }
}

impl MailTemplate {
    /// This template with the club's own fields filled in, so that the rest can be checked.
    #[must_use]
    pub fn without_fields(&self, club: &Club) -> Self {
        let mut plain = self.clone();
        for placeholder in club.shown_fields().map(MemberField::placeholder) {
            for text in [&mut plain.subject, &mut plain.text] {
                *text = text.replace(&placeholder, "-");
            }
        }
        plain
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_cannot_forge_a_value_of_the_club_nor_read_a_hidden_one() {
        let fields = [0, 1, 2].map(|access| MemberField {
            id: access.to_string(),
            access,
            ..MemberField::default()
        });
        let [own, club] = ["own", "club"].map(|value| {
            let mut details = PersonalDetails::default();
            for id in ["0", "1", "2", "removed"] {
                details.set_value(id, value.into());
            }
            PersonalDetails {
                club_values: details.values.clone(),
                ..details
            }
        });
        for (is_for_staff, expected) in [
            (true, &["own", "club", "club"][..]),
            (false, &["own", "club"]),
        ] {
            let mut seen = own.clone().confirmed_by(&club);
            seen.settle_values(&fields, is_for_staff);
            assert!(
                seen.values.iter().map(|it| &it.value).eq(expected) && seen.club_values.is_empty()
            );
        }
    }
}
