//! What a mail of the outbox says, as things are when it is sent.

use dctrl_ledger::StateRead;
use dctrl_ledger::query;
use dctrl_proto::mail::message_id;
use dctrl_proto::v1::{
    GetReportRequest, MailKind, MailTemplate, MemberMail, Payout, Person, PersonalDetails,
    ReportKind, Vend,
};
use dctrl_ui::{
    features::report,
    format::money,
    letter::{self, Values},
};
use dctrl_workers::mail::owed::Owed;

use super::Office;

/// All of a mail that is not personal.
pub(super) struct Draft {
    pub(super) person: Person,
    mail: MemberMail,
    template: MailTemplate,
    values: Values,
    /// The page that it leads to, for who can sign in.
    path: Option<&'static str>,
    tables: Vec<(String, String)>,
}

/// Nothing where the mail is not this node's to send.
pub(super) fn draft(state: &dyn StateRead, node: &str, id: u64) -> Option<Draft> {
    let matter =
        query::mail_matter(state, id).filter(|it| it.mail.taken && it.mail.sender == node)?;
    let (mail, mut tables) = (matter.mail, Vec::new());
    let (path, what) = match mail.kind() {
        MailKind::Payout => ("/desk", payout(&query::payout(state, &mail.about).ok()?)),
        MailKind::Alarm => ("/desk", mail.about.clone()),
        MailKind::Contract => ("/me/contracts", mail.about.clone()),
        MailKind::Promise => ("/me/lists", mail.about.clone()),
        MailKind::Webhook => ("/desk/webhooks", mail.about.clone()),
        MailKind::Addon => ("/desk/addons", mail.about.clone()),
        MailKind::Loan => ("/me/things", mail.about.clone()),
        MailKind::Uncertain => ("/desk", uncertain(&query::vend(state, &mail.about).ok()?)),
        MailKind::Report => ("/desk/reports", reports(state, &mail, &mut tables)),
        MailKind::News => ("/me", String::new()),
        _ => ("/me/dues", String::new()),
    };
    let mut values = matter
        .invoice
        .map(|invoice| letter::of_invoice(&matter.club, &matter.view, &invoice))
        .unwrap_or_default();
    values.extend([("club", matter.name), ("what", what)]);
    Some(Draft {
        person: query::person(state, &mail.member_id),
        template: matter
            .template
            .unwrap_or_else(|| letter::standard(mail.kind())),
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
fn reports(state: &dyn StateRead, mail: &MemberMail, tables: &mut Vec<(String, String)>) -> String {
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
        let Ok(made) = query::report(state, request) else {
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
    pub(super) fn addressed(mut self, office: &Office, details: PersonalDetails) -> Owed {
        let (id, link) = (&self.mail.member_id, |path: &str| {
            format!("{}{path}", office.url)
        });
        let opt_out = (!self.mail.kind().is_essential())
            .then(|| link(&dctrl_web::opt_out_path(&office.identity, id)));
        let name = if details.name.is_empty() {
            id
        } else {
            &details.name
        };
        self.values.extend([
            ("name", name.clone()),
            ("link", self.path.map(link).unwrap_or_default()),
        ]);
        let letter::Letter {
            subject,
            text,
            html,
        } = letter::write(&self.template, &self.values, opt_out.as_deref());
        Owed {
            message_id: message_id(&office.cluster(), self.mail.id),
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
