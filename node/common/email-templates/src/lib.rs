//! The standard wording of the emails that the ledger orders, and how a template becomes text and
//! HTML.
//!
//! This is a crate of its own because `dctrl email` shows previews, and must not link a node.

use std::collections::BTreeMap;

use dctrl_proto::email_template::{fill, single_braces};
use dctrl_proto::v1::{
    Billing, Club, ClubReply, DuesInvoice, MailKind, MailTemplate, MembershipView, Sats,
};
use dctrl_ui::components::prose::linked;
use dctrl_ui::features::dues;
use dctrl_ui::format::{date, money};
use dctrl_ui::{
    t,
    text::{self, Language},
};
use maud::{DOCTYPE, html};

/// What a template's placeholders stand for.
pub type Values = BTreeMap<&'static str, String>;

/// An email as its recipient reads it.
#[derive(Clone, Debug, serde::Serialize)]
pub struct Rendered {
    /// The subject, on one line.
    pub subject: String,
    /// The body as plain text.
    pub text: String,
    /// The body as an HTML document.
    pub html: String,
}

/// The template that is used if a club has none of its own. It is the message `email-kind-KIND`.
#[must_use]
pub fn standard(kind: MailKind) -> MailTemplate {
    from_message(
        kind,
        &format!("email-kind-{}", kind.word().replace('_', "-")),
    )
}

/// The template of an invoice for the fee of a returned debit.
#[must_use]
pub fn fee() -> MailTemplate {
    from_message(MailKind::Invoice, "email-kind-fee")
}

/// The template of an email whose subject is this message, and whose text the sender puts together.
#[must_use]
pub fn with_subject(kind: MailKind, id: &str) -> MailTemplate {
    let subject = text::find(id, &[]).unwrap_or_default();
    MailTemplate {
        subject: format!("{{club}}: {subject}"),
        ..standard(kind)
    }
}

fn from_message(kind: MailKind, id: &str) -> MailTemplate {
    let placeholders = Vec::from_iter(
        kind.placeholders()
            .into_iter()
            .map(|name| (name, format!("{{{name}}}"))),
    );
    let subject = text::find(&format!("{id}.subject"), &placeholders)
        .unwrap_or_else(|| t!("email-kind-news.subject"));
    // Most kinds say only what the sender has put together.
    let text = text::find(id, &placeholders).unwrap_or_else(|| {
        if kind.placeholders().contains(&"what") {
            "{what}"
        } else {
            ""
        }
        .to_owned()
    });
    MailTemplate {
        kind: kind.into(),
        subject: format!("{{club}}: {subject}"),
        text: format!(
            "{}\n\n{text}\n\n{{club}}\n{{link}}",
            t!("invite-hello", name = "{name}")
        ),
    }
}

/// The values for an email about an invoice. It asks for earlier open invoices too, because payments
/// settle those first.
#[must_use]
pub fn invoice_values(
    club: &Club,
    view: &MembershipView,
    invoice: &DuesInvoice,
    takes_cards: bool,
) -> Values {
    let membership = view.membership.clone().unwrap_or_default();
    let all = view
        .payable()
        .filter(|one| one.id < invoice.id)
        .chain([invoice]);
    let (sats, units) = all.fold((Sats::ZERO, 0), |(sats, units), one| {
        (sats + one.open_sats(), units + one.open_amount())
    });
    let (sum, mut ways) = (dues::amount(club, units), Vec::new());
    if units != invoice.amount {
        ways.push(t!("templates-with-earlier-invoices-and", sum = sum));
    }
    if membership.terms.iter().any(|terms| terms.by_biller) && invoice.billing() == Billing::None {
        ways.push(t!("templates-they-are-collected-on"));
    }
    if takes_cards {
        ways.push(t!("cards-email-link"));
    }
    if invoice.takes_bitcoin() {
        ways.push(format!(
            "{}\n{}",
            t!("templates-in-bitcoin", sats = money::sats(sats)),
            money::uri(&invoice.address, sats)
        ));
    } else if club.bank_account.is_empty() && !takes_cards {
        ways.push(t!("my-dues-please-pay-treasurer"));
    }
    if !club.bank_account.is_empty() {
        ways.push(format!(
            "{}\n{}\n{}",
            t!("templates-at-bank", sum = sum),
            club.bank_account,
            t!("compose-reference", reference = membership.reference())
        ));
    }
    if view.has_key && !takes_cards {
        ways.push(t!("templates-your-page-has-quickest"));
    }
    let lock = (!invoice.lock_on.is_empty()).then(|| {
        t!(
            "templates-without-them-your-membership",
            day = date::day(&invoice.lock_on)
        )
    });
    let amount = match invoice.state() {
        dctrl_proto::v1::DuesState::Paid => dues::amount(club, invoice.asked_amount()),
        _ => dues::billed(invoice),
    };
    Values::from([
        ("invoice", invoice.number_or_id().to_owned()),
        ("period", dues::period(invoice)),
        ("amount", amount),
        ("open", dues::amount(club, invoice.open_amount())),
        ("pay_by", date::day(&invoice.pay_by)),
        ("how_to_pay", ways.join("\n\n")),
        ("lock", lock.unwrap_or_default()),
    ])
}

/// A template filled in with a member and an invoice that are made up, for a preview.
#[must_use]
pub fn example(reply: &ClubReply, template: &MailTemplate, now_ms: u64) -> Rendered {
    let club = reply.club.clone().unwrap_or_default();
    let from = club.clocks().day(now_ms).first(1);
    let amount = club.plans.first().map_or(0, |plan| plan.amount).max(1);
    let invoice = DuesInvoice {
        id: "example.0001".to_owned(),
        from_on: from.to_string(),
        to_on: from.first(1).plus(-1).to_string(),
        pay_by: from.to_string(),
        lock_on: from.plus(22).to_string(),
        amount,
        sats: Sats(match club.currency.as_str() {
            _ if reply.without_bitcoin => 0,
            "" => amount,
            _ => 21_000,
        }),
        currency: club.currency.clone(),
        decimals: club.decimals,
        address: "ADDRESS".to_owned(),
        ..DuesInvoice::default()
    };
    let mut values = BTreeMap::from_iter(
        club.shown_fields()
            .map(|it| (&*it.label, format!("[{}]", it.label))),
    );
    values.extend(invoice_values(
        &club,
        &MembershipView::default(),
        &invoice,
        false,
    ));
    values.extend([
        ("name", "Alex Example".to_owned()),
        ("club", reply.name.clone()),
        ("link", "https://example.org/me".to_owned()),
    ]);
    let opt_out = (!template.kind().is_essential()).then_some("https://example.org/mail/off");
    render(template, &values, opt_out)
}

/// Fills in a template that was checked. An opt-out link goes at the end.
#[must_use]
pub fn render(
    template: &MailTemplate,
    values: &BTreeMap<&str, String>,
    opt_out: Option<&str>,
) -> Rendered {
    let filled = |text| {
        fill(&single_braces(text), |name| {
            Some(values.get(name).map_or("", String::as_str))
        })
        .unwrap_or_default()
    };
    let subject = filled(&template.subject).replace(char::is_control, " ");
    let mut text = filled(&template.text).replace('\r', "").trim().to_owned();
    text.extend(
        opt_out.map(|link| format!("\n\n{}\n{link}", t!("templates-to-get-only-essential"))),
    );
    let html = html! {
        (DOCTYPE)
        html lang=(Language::current().code()) {
            head { meta charset="utf-8"; meta name="viewport" content="width=device-width"; title { (subject) } }
            body style="font: 17px/1.5 system-ui, sans-serif; max-width: 36em; margin: 1em; overflow-wrap: anywhere" {
                @for paragraph in text.split("\n\n") {
                    p { @for (at, line) in paragraph.lines().enumerate() { @if at > 0 { br; } (linked(line)) } }
                }
            }
        }
    };
    Rendered {
        subject,
        text: text + "\n",
        html: html.into_string(),
    }
}

#[cfg(test)]
mod tests;
