//! Which personal data can be kept. Whoever seals it checks that: the ledger cannot read it.

use crate::bank::{is_iban, is_mandate_id};
use crate::calendar::{Day, Zone};
use crate::v1::{
    Club, EarlierContact, FormerAddress, PersonalDetails, Refusal, RefusalCode, SealedDetails,
};

/// Of one field but the notes.
const FIELD_BYTES_MAX: usize = 254;
const NOTES_BYTES_MAX: usize = 2_000;

fn is_email(text: &str) -> bool {
    let parts = |text: &str, more: &str| {
        let fits = |sign: char| sign.is_alphanumeric() || more.contains(sign);
        text.split('.')
            .all(|part| !part.is_empty() && part.chars().all(fits))
    };
    text.split_once('@').is_some_and(|(user, domain)| {
        parts(user, "!#$%&'*+-/=?^_`{|}~") && parts(domain, "-") && domain.contains('.')
    })
}

impl Club {
    /// The longest retention time that a club can choose.
    pub const RETENTION_DAYS_MAX: u32 = 3_650;

    /// For how many days access logs and other traces are kept.
    #[must_use]
    pub fn retention(&self) -> u32 {
        match self.retention_days {
            0 => 30,
            days => days,
        }
    }
}

impl SealedDetails {
    /// The digest of an IBAN or a guardian's address that is not there.
    pub const ABSENT: &[u8] = &[0];
}

impl PersonalDetails {
    /// Each field by its name.
    #[must_use]
    pub fn fields(&self) -> [(&'static str, &str); 14] {
        [
            ("number", &self.number),
            ("name", &self.name),
            ("mail", &self.mail),
            ("phone", &self.phone),
            ("address", &self.address),
            ("born_on", &self.born_on),
            ("iban", &self.iban),
            ("notes", &self.notes),
            ("mandate_id", &self.mandate_id),
            ("mandate_signed_on", &self.mandate_signed_on),
            ("account_holder", &self.account_holder),
            ("guardian_name", &self.guardian_name),
            ("guardian_mail", &self.guardian_mail),
            ("guardian_phone", &self.guardian_phone),
        ]
    }

    /// The same, to be changed.
    pub fn fields_mut(&mut self) -> [(&'static str, &mut String); 14] {
        [
            ("number", &mut self.number),
            ("name", &mut self.name),
            ("mail", &mut self.mail),
            ("phone", &mut self.phone),
            ("address", &mut self.address),
            ("born_on", &mut self.born_on),
            ("iban", &mut self.iban),
            ("notes", &mut self.notes),
            ("mandate_id", &mut self.mandate_id),
            ("mandate_signed_on", &mut self.mandate_signed_on),
            ("account_holder", &mut self.account_holder),
            ("guardian_name", &mut self.guardian_name),
            ("guardian_mail", &mut self.guardian_mail),
            ("guardian_phone", &mut self.guardian_phone),
        ]
    }

    /// The names of the fields, and the ids of the club's own, in which these differ from `before`.
    #[must_use]
    pub fn changed_from(&self, before: &Self) -> Vec<String> {
        let both = self.fields().into_iter().zip(before.fields());
        let usual = both
            .filter(|(now, before)| now != before)
            .map(|((name, _), _)| name.to_owned());
        let own = self
            .values
            .iter()
            .filter(|it| it.value != before.value(&it.field_id));
        usual.chain(own.map(|it| it.field_id.clone())).collect()
    }

    /// Whether they have reached an age on a day. `None` without a date of birth.
    #[must_use]
    pub fn has_age(&self, years: u8, day: Day) -> Option<bool> {
        Some(Day::parse(&self.born_on)?.plus_months(i64::from(years) * 12) <= day)
    }

    /// Whether they are known to be under 18, or have a guardian and no date of birth.
    #[must_use]
    pub fn is_minor(&self, day: Day) -> bool {
        let has_guardian = !self.guardian_name.is_empty() || !self.guardian_mail.is_empty();
        self.has_age(18, day)
            .map_or(has_guardian, |is_adult| !is_adult)
    }

    /// The address that gets the member's email and signs them in: their own, or else a guardian's
    /// while they are a minor.
    #[must_use]
    pub fn mail_on(&self, day: Day) -> &str {
        match self.mail.is_empty() && !self.is_minor(day) {
            true => "",
            false => self.own_or_guardians_mail(),
        }
    }

    /// The same, whatever their age.
    #[must_use]
    pub fn own_or_guardians_mail(&self) -> &str {
        match self.mail.is_empty() {
            true => &self.guardian_mail,
            false => &self.mail,
        }
    }

    /// The day from which [`Self::mail_on`] has no address, if that is a guardian's.
    #[must_use]
    pub fn guardianship_ends_on(&self) -> Option<Day> {
        let born_on = Day::parse(&self.born_on).filter(|_| self.mail.is_empty())?;
        Some(born_on.plus_months(18 * 12))
    }

    /// The address and IBAN of an earlier version, if the ledger has kept that.
    #[must_use]
    pub fn earlier_at(&self, version: u64) -> Option<&EarlierContact> {
        self.earlier.iter().find(|it| it.version == version)
    }

    /// These details with each field on one line, and the IBAN without spaces.
    #[must_use]
    pub fn tidied(mut self) -> Self {
        fn tidy(text: &mut String) {
            let words = text.split(|sign: char| sign.is_whitespace() || sign.is_control());
            *text = Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ");
        }
        self.fields_mut()
            .into_iter()
            .for_each(|(_, text)| tidy(text));
        self.values.iter_mut().for_each(|it| tidy(&mut it.value));
        tidy(&mut self.language);
        self.iban = self.iban.replace(' ', "").to_uppercase();
        self
    }

    /// These details as somebody has typed them over `before`. A mandate is for one account, so a new
    /// IBAN ends it unless it comes with a new one.
    #[must_use]
    pub fn replacing(self, before: &Self, now_ms: u64) -> Self {
        let mut now = self.tidied();
        now.remember_address(before, now_ms);
        // Vaults take such an address for a copy of the guardian's, which an adult would not get email at.
        if now.mail.eq_ignore_ascii_case(&now.guardian_mail)
            && !now.is_minor(Zone::default().day(now_ms))
        {
            now.guardian_mail.clear();
        }
        if now.iban != before.iban && now.mandate_signed_on == before.mandate_signed_on {
            now.mandate_signed_on.clear();
            if now.mandate_id == before.mandate_id {
                now.mandate_id.clear();
            }
        }
        now.before_import.clear();
        now
    }

    /// Keeps the name and address of `before` for the invoices so far, if these details differ.
    pub fn remember_address(&mut self, before: &Self, now_ms: u64) {
        self.former_addresses.clone_from(&before.former_addresses);
        let has_changed = (&self.name, &self.address) != (&before.name, &before.address);
        if has_changed && !before.name.is_empty() {
            self.former_addresses.push(FormerAddress {
                until_ms: now_ms,
                name: before.name.clone(),
                address: before.address.clone(),
            });
        }
    }

    /// The name and the address as they were at this time.
    #[must_use]
    pub fn address_at(&self, time_ms: u64) -> (&str, &str) {
        let mut former = self.former_addresses.iter();
        let then = former.find(|it| time_ms < it.until_ms);
        then.map_or((&self.name, &self.address), |it| (&it.name, &it.address))
    }

    /// These details of a member's own writing, with what only their club may say taken from `club`.
    /// A member can end their mandate, but cannot make or change one.
    #[must_use]
    pub fn confirmed_by(mut self, club: &Self) -> Self {
        fn mandate(it: &PersonalDetails) -> [&String; 4] {
            [
                &it.iban,
                &it.account_holder,
                &it.mandate_id,
                &it.mandate_signed_on,
            ]
        }
        if mandate(&self) != mandate(club) {
            self.mandate_id.clear();
            self.mandate_signed_on.clear();
        }
        // Undoing an import would write this back in the club's name.
        if self.before_import != club.before_import {
            self.before_import.clear();
        }
        self.number.clone_from(&club.number);
        self.club_values.clone_from(&club.values);
        self
    }

    /// Checks what somebody has typed over `before`. What they have left as it was passes, so that
    /// details from an import or an earlier release can still be edited.
    ///
    /// # Errors
    /// INVALID if the name was taken away, or the date of birth has not come yet.
    pub fn check_change(&self, before: &Self, now_ms: u64) -> Result<(), Refusal> {
        let has_name = |it: &Self| it.name.contains(char::is_alphanumeric);
        // It may be tomorrow already where they live.
        let latest = Zone::default().day(now_ms).plus(1);
        let born_on = self.born_on.trim();
        let (field, words) = if has_name(before) && !has_name(self) {
            ("name", "The name cannot be left empty.")
        } else if born_on != before.born_on && Day::parse(born_on).is_some_and(|it| it > latest) {
            ("born_on", "The date of birth cannot be in the future.")
        } else {
            return Ok(());
        };
        Err(Refusal::field(
            RefusalCode::Invalid,
            "person.details",
            field,
            words,
        ))
    }

    /// # Errors
    /// A single INVALID refusal that lists every problem.
    pub fn check(&self) -> Result<(), Refusal> {
        let fault = |(field, text): (&'static str, &str)| {
            let most = if field == "notes" {
                NOTES_BYTES_MAX
            } else {
                FIELD_BYTES_MAX
            };
            let words = match field {
                _ if text.is_empty() => return None,
                _ if text.len() > most => format!("The {field} can have {most} bytes at most."),
                "mail" | "guardian_mail" if !is_email(text) => {
                    format!("{text:?} is no mail address, such as bob@example.org.")
                }
                "born_on" | "mandate_signed_on" if Day::parse(text).is_none() => {
                    format!("{text:?} is no day, such as 1990-02-28.")
                }
                "mandate_signed_on" if self.iban.is_empty() => "A mandate needs an IBAN.".to_owned(),
"mandate_id" if !is_mandate_id(text) => "A mandate reference has up to 35 characters: letters without accents, digits and plain punctuation.".to_owned(),
"iban" if !is_iban(text) => {
                    format!("The IBAN {text:?} is mistyped.")
                }
                _ => return None,
            };
            Some((field, words))
        };
        let own = self.values.iter().map(|it| ("value", it.value.as_str()));
        let (fields, words): (Vec<_>, Vec<_>) = self
            .fields()
            .into_iter()
            .chain(own)
            .filter_map(fault)
            .unzip();
        if fields.is_empty() {
            return Ok(());
        }
        Err(Refusal::field(
            RefusalCode::Invalid,
            "person.details",
            fields.join(", "),
            words.join(" "),
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_earlier_address_is_kept_until_the_time_of_its_change() {
        let at = |address: &str| PersonalDetails {
            name: "Vera".into(),
            address: address.into(),
            ..Default::default()
        };
        let moved = at("B").replacing(&at("A").replacing(&Default::default(), 5), 10);
        let now = at("C").replacing(&at("B").replacing(&moved, 15), 20);
        assert_eq!([1, 10, 20].map(|ms| now.address_at(ms).1), ["A", "B", "C"]);
        assert_eq!(now.former_addresses.len(), 2);
    }

    #[test]
    fn only_an_adult_can_take_a_guardians_address_as_their_own() {
        let guardian_of = |born_on: &str| {
            let details = PersonalDetails {
                mail: "home@example.org".into(),
                guardian_mail: "Home@example.org".into(),
                born_on: born_on.into(),
                ..Default::default()
            };
            let now = details.replacing(&Default::default(), 1_800_000_000_000);
            now.guardian_mail
        };
        assert_eq!(
            ["2001-03-04", "2020-03-04"].map(guardian_of),
            ["", "Home@example.org"]
        );
    }

    #[test]
    fn one_refusal_names_all_that_is_wrong() {
        let details = |mail: &str, born_on: &str, iban: &str| {
            PersonalDetails {
                mail: mail.into(),
                born_on: born_on.into(),
                iban: iban.into(),
                ..Default::default()
            }
            .tidied()
        };
        assert_eq!(
            details(
                " o'neil+x@müller.example ",
                "2000-02-29",
                "de89 3704 0044 0532 0130 00"
            )
            .check(),
            Ok(())
        );
        let wrong = details(
            "a@b.example\r\nBcc: c@d.example",
            "1900-02-29",
            "DE89370400440532013001",
        );
        assert_eq!(wrong.check().unwrap_err().field, "mail, born_on, iban");
    }
}
