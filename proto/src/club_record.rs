//! Separates what a club records about a member from what the member says about themselves.

use base64::{Engine, engine::general_purpose::STANDARD};
use prost::Message;
use ring::digest::{SHA256, digest};

use crate::claim::parts;
use crate::v1::{ClubRecord, DuesInvoice, MemberField, MemberFieldAccess, Person, PersonalDetails};

/// How many earlier addresses a club keeps for one member's invoices.
const ADDRESSEES_MAX: usize = 20;

impl Person {
    /// Whether the details were saved after an invoice, and so could say anything about its addressee.
    #[must_use]
    pub fn is_newer_than(&self, invoice: &DuesInvoice) -> bool {
        invoice
            .history
            .first()
            .is_some_and(|it| it.time_ms < self.saved_ms)
    }

    /// Changes with the sealed details and with the club's record, so that a split replaces only what
    /// it was made from.
    #[must_use]
    pub fn state_digest(&self, record: &ClubRecord) -> Vec<u8> {
        let sealed = self.details.as_ref().map_or(&[][..], |it| &it.sealed);
        let all = [sealed, &self.club_sealed, &record.encode_to_vec()];
        (digest(&SHA256, &parts(b"dctrl/person-split/1\0", &all)).as_ref()).to_vec()
    }
}

impl PersonalDetails {
    /// The form that a [`ClubRecord`] encrypts. It is empty if they are.
    #[must_use]
    pub fn to_text(&self) -> String {
        STANDARD.encode(self.encode_to_vec())
    }

    /// The reverse of [`Self::to_text`].
    #[must_use]
    pub fn from_text(text: &str) -> Option<Self> {
        Self::decode(&*STANDARD.decode(text).ok()?).ok()
    }

    /// Moves to `entries` what only the club may say in a version that it has written. An import's
    /// notes on a member whom it has added have no earlier values, and stay.
    pub fn move_entries(&mut self, fields: &[MemberField], was_added: bool, entries: &mut Self) {
        let is_members = |id: &str| {
            (fields.iter()).any(|it| it.id == id && it.access() == MemberFieldAccess::Change)
        };
        for it in self.values.extract_if(.., |it| !is_members(&it.field_id)) {
            entries.set_value(&it.field_id, it.value);
        }
        if !was_added && !self.before_import.is_empty() {
            entries.before_import = std::mem::take(&mut self.before_import);
        }
    }

    /// Drops the copies of the club's values from a version that the member has written.
    pub fn drop_entries(&mut self, fields: &[MemberField]) {
        let is_clubs = |id: &str| {
            (fields.iter()).any(|it| it.id == id && it.access() != MemberFieldAccess::Change)
        };
        self.values.retain(|it| !is_clubs(&it.field_id));
    }

    /// Adds a club's entries to what a vault has opened. A value that is not split off yet is newer.
    pub fn add_entries(&mut self, entries: Self) {
        self.club_values.extend(entries.values);
        if self.before_import.is_empty() {
            self.before_import = entries.before_import;
        }
    }

    /// Brings a club's addressees up to its newest invoice. What they say of earlier invoices stays,
    /// whatever the member's `details` claim now. The same goes for the newest, if they were saved after it.
    pub fn follow_invoices(
        &mut self,
        details: &Self,
        saved_ms: u64,
        (first_ms, newest_ms): (u64, u64),
    ) {
        if !details.number.is_empty() {
            self.number.clone_from(&details.number);
        }
        let (name, address) = details.address_at(newest_ms);
        if (name, address) == (&self.name, &self.address)
            || (!self.name.is_empty() && saved_ms > newest_ms)
        {
            return;
        }
        let last = self.former_addresses.last();
        let known_ms = last.map_or(0, |it| it.until_ms).max(first_ms);
        let between = details.former_addresses.iter();
        let mut between = Vec::from_iter(
            (between.filter(|it| known_ms < it.until_ms && it.until_ms <= newest_ms)).cloned(),
        );
        if !self.name.is_empty() {
            let until_ms = between.first().map_or(newest_ms, |it| it.until_ms);
            let known = crate::v1::FormerAddress {
                until_ms,
                name: std::mem::take(&mut self.name),
                address: std::mem::take(&mut self.address),
            };
            between.splice(..between.len().min(1), [known]);
        }
        self.former_addresses.extend(between);
        let excess = self.former_addresses.len().saturating_sub(ADDRESSEES_MAX);
        self.former_addresses.drain(..excess);
        (self.name, self.address) = (name.to_owned(), address.to_owned());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(address: &str) -> PersonalDetails {
        PersonalDetails {
            name: "Vera".into(),
            address: address.into(),
            ..Default::default()
        }
    }

    #[test]
    fn each_invoice_keeps_its_addressee_whatever_the_member_claims_later() {
        let mut kept = PersonalDetails::default();
        let moved = at("B").replacing(&at("A").replacing(&at("Other club"), 5), 20);
        kept.follow_invoices(&moved, 20, (10, 30));
        let again = at("C").replacing(&moved, 40);
        kept.follow_invoices(&again, 40, (10, 30));
        let forged = PersonalDetails {
            number: "7".into(),
            ..at("Forged")
        };
        kept.follow_invoices(&forged, 45, (10, 30));
        assert_eq!(kept.number, "7");
        assert_eq!(kept.address, "B", "no invoice has the new one yet");
        kept.follow_invoices(&again, 45, (30, 50));
        let history = at("Forged").replacing(&at("Forged too").replacing(&at("X"), 41), 55);
        kept.follow_invoices(&history, 55, (50, 60));
        let addresses = [10, 30, 50, 60].map(|ms| kept.address_at(ms).1);
        assert_eq!(addresses, ["A", "B", "C", "Forged"]);
        assert!(!format!("{kept:?}").contains("Other club"));
    }

    #[test]
    fn splitting_changes_nothing_that_staff_see() {
        let fields = [0, 1, 2].map(|access| MemberField {
            id: access.to_string(),
            access,
            ..MemberField::default()
        });
        let mut whole = at("A");
        whole.before_import = "{}".into();
        for id in ["0", "1", "2"] {
            whole.set_value(id, format!("value {id}"));
        }
        let (mut rest, mut entries) = (whole.clone(), PersonalDetails::default());
        rest.move_entries(&fields, false, &mut entries);
        assert_eq!((rest.values.len(), &*rest.before_import), (1, ""));
        let mut seen = rest.clone().confirmed_by(&rest);
        seen.add_entries(PersonalDetails::from_text(&entries.to_text()).unwrap());
        seen.settle_values(&fields, true);
        assert_eq!(seen, whole);
    }
}
