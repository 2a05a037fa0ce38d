//! Turns an entry of the ledger's outbox into an email, from the state at the time of sending.

use dctrl_api::{Decryptor, Gateway, NodeClient};
use dctrl_auth::Identity;
use dctrl_email_templates::{self as templates, Rendered, Values};
use dctrl_ledger::StateRead;
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::query;
use dctrl_proto::email_template::message_id;
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::{
    GetReportRequest, MailKind, MailTemplate, MemberId, MemberMail, Payout, Person,
    PersonalDetails, ReportKind, Vend,
};
use dctrl_ui::{features::report, format::money};

use super::delivery::Email;

/// How emails link to this node's pages.
pub struct Links {
    /// The address of the pages, without a slash at the end.
    pub url: String,
    /// The path at which a member, by id, turns off emails that are not essential.
    pub opt_out_path: fn(&Identity, &MemberId) -> String,
}

/// All of an email that is not personal.
pub(super) struct Draft {
    pub(super) person: Person,
    mail: MemberMail,
    template: MailTemplate,
    values: Values,
    /// The page that it leads to, for who can sign in.
    path: Option<&'static str>,
    tables: Vec<(String, String)>,
}

/// Nothing if the email is not this node's to send.
pub(super) fn draft(
    gateway: &Gateway,
    state: &dyn StateRead,
    node: &str,
    id: u64,
) -> Option<Draft> {
    let mut matter =
        query::email_context(state, id).filter(|it| it.mail.taken && it.mail.sender == node)?;
    let (mut mail, mut tables) = (matter.mail, Vec::new());
    let texts = Decryptor::new(
        state,
        gateway.keyring(),
        Viewer::of_member(state, &mail.member_id),
    );
    texts.all(&mut mail);
    if let Some(template) = &mut matter.template {
        // News that this node cannot decrypt yet is left to another sender.
        let is_readable =
            Encrypted::parse(&template.text).is_none_or(|it| texts.content(&it).is_ok());
        is_readable.then(|| texts.all(template))?;
    }
    let (path, what) = match mail.kind() {
        MailKind::Payout => ("/desk", payout(&query::payout(state, &mail.about).ok()?)),
        MailKind::Alarm => ("/desk", mail.about.clone()),
        MailKind::Contract => ("/me/contracts", mail.about.clone()),
        MailKind::Promise => ("/me/lists", mail.about.clone()),
        MailKind::Webhook => ("/desk/webhooks", mail.about.clone()),
        MailKind::Addon => ("/desk/addons", mail.about.clone()),
        MailKind::Loan => ("/me/things", mail.about.clone()),
        MailKind::Uncertain => ("/desk", uncertain(&query::vend(state, &mail.about).ok()?)),
        MailKind::Report => ("/desk/reports", reports(&texts, &mail, &mut tables)),
        MailKind::News => ("/me", String::new()),
        _ => ("/me/dues", String::new()),
    };
    let mut values = matter
        .invoice
        .map(|invoice| templates::invoice_values(&matter.club, &matter.view, &invoice))
        .unwrap_or_default();
    values.extend([("club", matter.name), ("what", what)]);
    Some(Draft {
        person: query::person(state, &mail.member_id),
        template: matter
            .template
            .unwrap_or_else(|| templates::standard(mail.kind())),
        path: matter.view.has_key.then_some(path),
        mail,
        values,
        tables,
    })
}

fn payout(payout: &Payout) -> String {
    let Payout {
        id,
        creator,
        purpose,
        awaits,
        ..
    } = payout;
    let (sats, awaits) = (
        money::sats(payout.amount_sats),
        if awaits.is_empty() {
            "nothing any more"
        } else {
            awaits
        },
    );
    format!(
        "{creator} proposes to pay out {sats}: {purpose}\n\nIt waits for {awaits}. Check it before you agree:\ndctrl payout review {id}"
    )
}

fn uncertain(vend: &Vend) -> String {
    let (
        Vend {
            id,
            machine_id,
            slot,
            reason,
            ..
        },
        price,
    ) = (vend, dctrl_ui::features::cash::price(vend));
    format!(
        "Nobody knows whether vend {id} for {price} has come out. {reason}\n\nLook into slot {slot} of machine {machine_id}, and say it at the desk."
    )
}

/// Attaches all that a site has, and gives the main figures in words.
fn reports(texts: &Decryptor<'_>, mail: &MemberMail, tables: &mut Vec<(String, String)>) -> String {
    let (month, height) = (&mail.about, mail.height);
    let mut words = format!("The reports of {month} are attached, as of height {height}.");
    for (kind, name, _) in report::KINDS {
        let request = GetReportRequest {
            kind: kind.into(),
            site_id: mail.site_id.clone(),
            from: month.clone(),
            to: month.clone(),
            height,
            group: String::new(),
        };
        let Ok(made) = texts.report(request) else {
            continue;
        };
        if let (ReportKind::Income | ReportKind::Members, [row]) = (kind, &made.rows[..]) {
            words += if kind == ReportKind::Income {
                "\n\nIncome, in sats where no currency is named"
            } else {
                "\n\nMembers"
            };
            words.extend(
                made.numbers
                    .iter()
                    .zip(report::numbers(&made, &row.numbers))
                    .map(|(name, one)| format!("\n{}: {one}", name.replace('_', " "))),
            );
        }
        tables.push((format!("{name}-{month}.csv"), report::spreadsheet(&made)));
    }
    words
}

impl Draft {
    /// Adds the recipient's name and address, which only the vault can decrypt.
    pub(super) fn addressed(
        mut self,
        client: &NodeClient,
        links: &Links,
        details: PersonalDetails,
    ) -> Email {
        let (id, link) = (&self.mail.member_id, |path: &str| {
            format!("{}{path}", links.url)
        });
        let opt_out = (!self.mail.kind().is_essential())
            .then(|| link(&(links.opt_out_path)(&client.identity, id)));
        let name = if details.name.is_empty() {
            id.as_str()
        } else {
            &details.name
        };
        self.values.extend([
            ("name", name.to_owned()),
            ("link", self.path.map(link).unwrap_or_default()),
        ]);
        let Rendered {
            subject,
            text,
            html,
        } = templates::render(&self.template, &self.values, opt_out.as_deref());
        Email {
            message_id: message_id(&client.cluster(), self.mail.id),
            name: details.name,
            to: details.mail,
            subject,
            text,
            html,
            opt_out,
            tables: self.tables,
        }
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::Sats;

    use super::*;

    #[test]
    fn a_payout_and_an_uncertain_vend_are_described_in_exactly_these_words() {
        let proposed = Payout {
            id: "p1".to_owned(),
            creator: "olga".into(),
            purpose: "Rent".to_owned(),
            amount_sats: Sats(500),
            ..Payout::default()
        };
        assert_eq!(
            payout(&proposed),
            "olga proposes to pay out 500\u{a0}sats: Rent\n\nIt waits for nothing any more. \
             Check it before you agree:\ndctrl payout review p1"
        );
        let vend = Vend {
            id: "v1".to_owned(),
            machine_id: "mate".into(),
            slot: "2".to_owned(),
            reason: "The power failed.".to_owned(),
            price_sats: Sats(500),
            ..Vend::default()
        };
        assert_eq!(
            uncertain(&vend),
            "Nobody knows whether vend v1 for 500\u{a0}sats has come out. The power failed.\n\n\
             Look into slot 2 of machine mate, and say it at the desk."
        );
    }
}
