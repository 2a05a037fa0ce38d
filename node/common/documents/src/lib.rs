//! Writes a club's paperwork.
//!
//! - [`invoice`] makes invoices and receipts as PDF, [`donation`] receipts for donations, and
//!   [`annual`] the annual report.
//! - [`debit`] prepares SEPA direct debits, with their notices and the file for the bank.
//! - [`books`] exports a year for an accounting program or a tax adviser.
//!
//! Nothing here reads a clock or uses the network, and the only files it opens are installed fonts.

#[macro_use]
extern crate dctrl_ui;

pub mod annual;
pub mod books;
pub mod debit;
pub mod donation;
pub mod icalendar;
pub mod invoice;
mod pdf;
mod sepa;

pub use pdf::{Error, is_logo, unprintable};

use dctrl_proto::v1::{Club, ClubReply, Invoicing, InvoicingSet, PlanTax};
use dctrl_ui::text::Language;

/// The club in whose name a document is written.
#[derive(Clone, Debug, Default)]
pub struct Issuer {
    /// Its settings.
    pub club: Club,
    /// Its details. The name is never empty.
    pub invoicing: Invoicing,
    /// Its logo, or empty for none. Documents leave it out unless [`is_logo`] holds.
    pub logo: Vec<u8>,
    /// The holder of its bank account, whom banks compare with the IBAN. Empty if nobody has said.
    pub payee: String,
}

impl Issuer {
    /// The site's name stands in for a legal name that was not given.
    #[must_use]
    pub fn new(club: Club, site_name: &str, mut invoicing: Invoicing) -> Self {
        let names = [
            &invoicing.account_holder,
            &invoicing.name,
            &holder_in(&club.bank_account),
        ];
        let payee = names.into_iter().find(|name| !name.is_empty()).cloned();
        if invoicing.name.is_empty() {
            site_name.clone_into(&mut invoicing.name);
        }
        Self {
            club,
            invoicing,
            logo: Vec::new(),
            payee: payee.unwrap_or_default(),
        }
    }

    /// The club's IBAN, if it can be paid in euros.
    fn sepa_account(&self) -> Option<String> {
        self.club
            .iban()
            .filter(|_| self.club.currency == "EUR" && self.club.decimals == 2)
    }

    fn document(&self, title: String, blocks: Vec<pdf::Block>) -> pdf::Document {
        let Invoicing {
            name,
            tax_number,
            footer,
            ..
        } = &self.invoicing;
        let tax = (!tax_number.is_empty()).then(|| t!("documents-tax-number", number = tax_number));
        let first = [Some(name.clone()), tax]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" · ");
        pdf::Document {
            title,
            language: Language::current().code().to_owned(),
            footer: format!("{first}\n{footer}").trim().replace('\r', ""),
            logo: self.logo.clone(),
            blocks,
        }
    }
}

/// The name that stands before the IBAN in the free text of a bank account.
fn holder_in(bank_account: &str) -> String {
    let first = bank_account
        .split([',', ';', '\n'])
        .next()
        .unwrap_or_default();
    let words = first.split_whitespace().take_while(|word| {
        let is_iban = word
            .get(2..4)
            .is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit()));
        !is_iban && !word.to_uppercase().starts_with("IBAN")
    });
    Vec::from_iter(words).join(" ")
}

impl From<ClubReply> for Issuer {
    fn from(reply: ClubReply) -> Self {
        let invoicing = reply.invoicing.unwrap_or_else(usual_invoicing);
        Self {
            logo: reply.logo,
            ..Self::new(reply.club.unwrap_or_default(), &reply.name, invoicing)
        }
    }
}

/// Formats a tax rate in thousandths of a percent for display, such as `7.7`.
#[must_use]
pub fn percent(rate: u32) -> String {
    let text = dctrl_ui::format::number::decimal(rate.into(), 3);
    match text.split_once(['.', ',']) {
        Some(_) => text
            .trim_end_matches('0')
            .trim_end_matches(['.', ','])
            .to_owned(),
        None => text,
    }
}

/// Reads a typed tax rate, such as `19`, `7,7` or `14.975 %`, in thousandths of a percent.
///
/// # Errors
/// If the text is not a valid rate. The message explains the format.
pub fn parse_percent(typed: &str) -> Result<u32, String> {
    let typed = typed.trim().trim_end_matches('%').trim();
    let (whole, part) = typed.split_once(['.', ',']).unwrap_or((typed, ""));
    let rate = format!("{whole}{part:0<3}")
        .parse()
        .ok()
        .filter(|rate| part.len() <= 3 && *rate <= 100_000);
    rate.ok_or_else(|| t!("documents-write-tax-rate-in"))
}

/// Gives a plan a tax rate in thousandths of a percent, or none for 0.
pub fn set_tax(invoicing: &mut Invoicing, plan_id: &str, rate: u32) {
    invoicing.taxes.retain(|tax| tax.plan_id != plan_id);
    invoicing.taxes.extend((rate > 0).then(|| PlanTax {
        plan_id: plan_id.to_owned(),
        basis_points: rate / 10,
        tenths: rate % 10,
    }));
}

/// The action that saves a club's details as somebody has typed them.
#[must_use]
pub fn save_invoicing(club: &Club, mut typed: Invoicing) -> InvoicingSet {
    typed.creditor_id = typed
        .creditor_id
        .split_whitespace()
        .collect::<String>()
        .to_uppercase();
    typed.taxes.retain(|tax| club.plan(&tax.plan_id).is_some());
    InvoicingSet {
        site_id: club.site_id.clone(),
        invoicing: Some(typed),
        logo: None,
    }
}

/// The details of a club that has not given any.
#[must_use]
pub fn usual_invoicing() -> Invoicing {
    Invoicing {
        debit_notice_days: 14,
        ..Invoicing::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payment_code_names_the_holder_of_the_account_and_never_the_site() {
        let payee = |bank_account: &str, name: &str, account_holder: &str| {
            let club = Club {
                bank_account: bank_account.into(),
                ..Club::default()
            };
            let details = Invoicing {
                name: name.into(),
                account_holder: account_holder.into(),
                ..Invoicing::default()
            };
            Issuer::new(club, "The Lab", details).payee
        };
        let iban = "DE89 3704 0044 0532 0130 00";
        assert_eq!(payee(iban, "Lab e.V.", "Vera Lind"), "Vera Lind");
        assert_eq!(payee(iban, "Lab e.V.", ""), "Lab e.V.");
        assert_eq!(payee(&format!("Lab e.V. IBAN: {iban}"), "", ""), "Lab e.V.");
        assert_eq!(payee(iban, "", ""), "");
    }

    #[test]
    fn a_tax_rate_is_read_as_people_type_it_and_written_back() {
        for (typed, rate, written) in [
            ("19", 19_000, "19"),
            (" 7,7 %", 7_700, "7.7"),
            ("14.975", 14_975, "14.975"),
            ("100", 100_000, "100"),
            ("", 0, "0"),
        ] {
            assert_eq!(
                (parse_percent(typed), percent(rate).as_str()),
                (Ok(rate), written)
            );
        }
        for typed in ["-1", "101", "1.2345", "much"] {
            assert!(parse_percent(typed).is_err(), "{typed}");
        }
    }
}
