//! Which personal data can be kept. Whoever seals it checks that: the ledger cannot read it.

use crate::calendar::Day;
use crate::dues::remainder;
use crate::v1::{Club, PersonalDetails, Refusal, RefusalCode};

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

impl PersonalDetails {
    /// Each field by its name.
    #[must_use]
    pub fn fields(&self) -> [(&'static str, &str); 8] {
        [
            ("number", &self.number),
            ("name", &self.name),
            ("mail", &self.mail),
            ("phone", &self.phone),
            ("address", &self.address),
            ("born_on", &self.born_on),
            ("iban", &self.iban),
            ("notes", &self.notes),
        ]
    }

    /// The same, each on one line, and the IBAN without spaces.
    #[must_use]
    pub fn tidied(mut self) -> Self {
        let Self {
            name,
            mail,
            phone,
            address,
            born_on,
            iban,
            number,
            notes,
            language,
        } = &mut self;
        *iban = iban.split_whitespace().collect::<String>().to_uppercase();
        for text in [name, mail, phone, address, born_on, number, notes, language] {
            let words = text.split(|sign: char| sign.is_whitespace() || sign.is_control());
            *text = words
                .filter(|word| !word.is_empty())
                .collect::<Vec<_>>()
                .join(" ");
        }
        self
    }

    /// # Errors
    /// One INVALID that names all that is wrong.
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
                "mail" if !is_email(text) => {
                    format!("{text:?} is no mail address, such as bob@example.org.")
                }
                "born_on" if Day::parse(text).is_none() => {
                    format!("{text:?} is no day, such as 1990-02-28.")
                }
                "iban" if text.len() < 15 || remainder(text) != Some(1) => {
                    format!("The IBAN {text:?} is mistyped.")
                }
                _ => return None,
            };
            Some((field, words))
        };
        let (fields, words): (Vec<_>, Vec<_>) = self.fields().into_iter().filter_map(fault).unzip();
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
