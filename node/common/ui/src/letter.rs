//! Mail to members: the standard words, and a template as text and HTML.

use dctrl_proto::mail::fill;
use maud::DOCTYPE;
use std::collections::BTreeMap;

use dctrl_proto::v1::{Billing, Club, DuesInvoice, MailKind, MailTemplate, MembershipView};
use maud::{Markup, html};

use crate::{
    features::dues,
    format::{date, money},
};

/// What a template's placeholders stand for.
pub type Values = BTreeMap<&'static str, String>;

/// A mail as it is read.
#[derive(Clone, Debug, serde::Serialize)]
pub struct Letter {
    /// One line.
    pub subject: String,
    /// Plain.
    pub text: String,
    /// The same as a document.
    pub html: String,
}

/// The words where a club has none of its own.
#[must_use]
pub fn standard(kind: MailKind) -> MailTemplate {
    let (subject, text) = match kind {
        MailKind::Invoice => (
            "your dues for {period}",
            "Your dues for {period} are {amount}, due on {pay_by}.\n\n{how_to_pay}",
        ),
        MailKind::Reminder => (
            "a reminder of your dues",
            "{open} for {period} are still open, due on {pay_by}.\n\n{how_to_pay}",
        ),
        MailKind::Warning => (
            "your dues are overdue",
            "{open} for {period} were due on {pay_by}, and have not come. {lock}\n\n{how_to_pay}",
        ),
        MailKind::Locked => (
            "your tab is locked",
            "{open} for {period} are unpaid, so your tab is locked until you pay.\n\n{how_to_pay}",
        ),
        MailKind::Receipt => (
            "thank you",
            "Invoice {invoice} of {amount} for {period} is paid.",
        ),
        MailKind::Reopened => (
            "a payment has gone back",
            "A payment has gone back, so {open} for {period} are due on {pay_by}.\n\n{how_to_pay}",
        ),
        MailKind::Report => ("the month's reports", "{what}"),
        MailKind::Payout => ("a payout awaits you", "{what}"),
        MailKind::Alarm => ("a machine needs you", "{what}"),
        MailKind::Uncertain => ("did it come out?", "{what}"),
        MailKind::Contract => ("about a contract", "{what}"),
        MailKind::Promise => ("something is due", "{what}"),
        MailKind::Webhook => ("a webhook is paused", "{what}"),
        MailKind::Addon => ("about an add-on", "{what}"),
        MailKind::Loan => ("a loan has run out", "{what}"),
        MailKind::News | MailKind::Unspecified => ("news", ""),
    };
    MailTemplate {
        kind: kind.into(),
        subject: format!("{{club}}: {subject}"),
        text: format!("Hello {{name}},\n\n{text}\n\n{{club}}\n{{link}}"),
    }
}

/// What a mail about an invoice can say. It asks for earlier open ones, too: they are paid first.
#[must_use]
pub fn of_invoice(club: &Club, view: &MembershipView, invoice: &DuesInvoice) -> Values {
    let membership = view.membership.clone().unwrap_or_default();
    let all = view
        .payable()
        .filter(|one| one.id < invoice.id)
        .chain([invoice]);
    let (sats, units) = all.fold((0, 0), |(sats, units), one| {
        (sats + one.open_sats(), units + one.open_amount())
    });
    let (sum, mut ways) = (dues::amount(club, units), Vec::new());
    if units != invoice.amount {
        ways.push(format!(
            "With earlier invoices and payments, {sum} are open."
        ));
    }
    if membership.terms.iter().any(|terms| terms.by_biller) && invoice.billing() == Billing::None {
        ways.push("They are collected on that day, unless you pay before.".to_owned());
    }
    ways.push(format!(
        "In bitcoin, {}:\n{}",
        money::sats(sats),
        money::uri(&invoice.address, sats)
    ));
    if !club.bank_account.is_empty() {
        ways.push(format!(
            "At the bank, {sum}:\n{}\nReference: {}",
            club.bank_account,
            membership.reference()
        ));
    }
    if view.has_key {
        ways.push("Your page has the quickest ways to pay.".to_owned());
    }
    let lock = (!invoice.lock_on.is_empty()).then(|| {
        format!(
            "Without them, your tab is locked on {}.",
            date::day(&invoice.lock_on)
        )
    });
    Values::from([
        ("invoice", invoice.id.clone()),
        ("period", dues::period(invoice)),
        ("amount", dues::billed(invoice)),
        ("open", dues::amount(club, invoice.open_amount())),
        ("pay_by", date::day(&invoice.pay_by)),
        ("how_to_pay", ways.join("\n\n")),
        ("lock", lock.unwrap_or_default()),
    ])
}

/// Fills in a template that was checked. Where such mail can be ended, the link stands below.
#[must_use]
pub fn write(template: &MailTemplate, values: &Values, opt_out: Option<&str>) -> Letter {
    let filled = |text| {
        fill(text, |name| {
            Some(values.get(name).map_or("", String::as_str))
        })
        .unwrap_or_default()
    };
    let subject = filled(&template.subject).replace(char::is_control, " ");
    let mut text = filled(&template.text).replace('\r', "").trim().to_owned();
    text.extend(opt_out.map(|link| format!("\n\nTo get only essential mail:\n{link}")));
    let html = html! {
        (DOCTYPE)
        html lang="en" {
            head { meta charset="utf-8"; meta name="viewport" content="width=device-width"; title { (subject) } }
            body style="font: 17px/1.5 system-ui, sans-serif; max-width: 36em; margin: 1em; overflow-wrap: anywhere" {
                @for paragraph in text.split("\n\n") {
                    p { @for (at, line) in paragraph.lines().enumerate() { @if at > 0 { br; } (linked(line)) } }
                }
            }
        }
    };
    Letter {
        subject,
        text: text + "\n",
        html: html.into_string(),
    }
}

fn linked(line: &str) -> Markup {
    html! {
        @for word in line.split_inclusive(' ') {
            @let link = word.trim_end_matches([' ', '.', ',', '!', '?', ':']);
            @if ["https://", "http://", "bitcoin:"].iter().any(|scheme| link.starts_with(scheme)) {
                a href=(link) { (link) } (word[link.len()..])
            } @else { (word) }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_placeholder_has_a_value_and_a_name_stays_text() {
        let mut values = of_invoice(
            &Club::default(),
            &MembershipView::default(),
            &DuesInvoice::default(),
        );
        values.extend(
            ["name", "club", "link", "what"].map(|name| (name, "<b>{open}\r\nBcc: x".to_owned())),
        );
        for kind in (1..).map_while(|number| MailKind::try_from(number).ok()) {
            assert_eq!(standard(kind).check(), Ok(()));
            assert!(
                kind.placeholders()
                    .iter()
                    .all(|name| values.contains_key(name))
            );
            let letter = write(&standard(kind), &values, None);
            assert!(letter.html.contains("Hello &lt;b&gt;{open}") && !letter.html.contains("<b>"));
            assert!(!letter.subject.contains(['\r', '\n']));
        }
    }
}
