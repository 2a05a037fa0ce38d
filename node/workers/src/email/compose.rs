//! Turns an entry of the ledger's outbox into an email, from the state at the time of sending.

use dctrl_api::{Decryptor, Gateway, NodeClient};
use dctrl_auth::Identity;
use dctrl_email_templates::{self as templates, Rendered, Values};
use dctrl_ledger::StateRead;
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::query::{self, EmailContext};
use dctrl_proto::email_template::message_id;
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::{
    Club, GetReportRequest, MailKind, MailTemplate, MemberField, MemberId, MemberMail,
    MembershipView, Person, PersonalDetails, ReportKind,
};
use dctrl_ui::{
    features::names::Names,
    todo::{self, Todo},
};
use dctrl_ui::{
    features::{membership::value, report},
    format::{date, money},
    t,
    text::{Language, Surroundings, recorded},
};

use super::delivery::Email;
use super::dues::{card_failure, debit_notice, invoice_values, papers, thanks};
use super::{membership, security};

/// How emails link to this node's pages.
pub struct Links {
    /// The address of the pages, without a slash at the end.
    pub url: String,
    /// The path at which a member, by id, turns off emails that are not essential.
    pub opt_out_path: fn(&Identity, &MemberId) -> String,
}

/// An email that lacks only what this node adds: its links and its id.
pub(super) struct Draft {
    mail: MemberMail,
    details: PersonalDetails,
    language: Language,
    template: MailTemplate,
    values: Values,
    /// Those of the club's own fields, by label.
    own_values: Vec<(String, String)>,
    /// The page that it leads to.
    path: String,
    attachments: Vec<(String, Vec<u8>)>,
}

fn context(state: &dyn StateRead, node: &str, id: u64) -> Option<EmailContext> {
    query::email_context(state, id).filter(|it| it.mail.taken && it.mail.sender == node)
}

/// Whose details [`draft`] needs, the recipient first. Nothing if the email is not this node's to send.
pub(super) fn persons(state: &dyn StateRead, node: &str, id: u64) -> Option<Vec<Person>> {
    let matter = context(state, node, id)?;
    let other = membership::other_person(&matter).or_else(|| security::other_person(&matter.mail));
    Some(
        [matter.mail.member_id]
            .iter()
            .chain(&other)
            .map(|id| query::person(state, id))
            .collect(),
    )
}

/// Writes an email in its recipient's language, or in the club's if the words are the club's own.
pub(super) fn draft(
    gateway: &Gateway,
    state: &dyn StateRead,
    node: &str,
    id: u64,
    mut details: PersonalDetails,
    other_name: Option<String>,
) -> Option<Draft> {
    let mut matter = context(state, node, id)?;
    membership::address(&matter, &mut details);
    let decryptor = Decryptor::new(state, gateway.keyring(), Viewer::default());
    let person = query::person(state, &matter.mail.member_id);
    decryptor.add_club_record(&person, &matter.club.site_id, &mut details);
    if let Some(invoice) = matter
        .invoice
        .as_ref()
        .filter(|it| person.is_newer_than(it))
    {
        let record = query::club_record(state, &person.member_id, &invoice.site_id);
        let kept = decryptor.club_part(&record, &record.addressees);
        matter.view.addressee = kept.filter(|it| !it.name.is_empty());
    }
    details.settle_values(&matter.club.fields, false);
    let own = Language::find(&details.language).filter(|_| matter.template.is_none());
    let language = own
        .or_else(|| Language::find(&matter.language))
        .unwrap_or_default();
    let around = Surroundings {
        has_one_server: query::has_one_server(state, node),
        zone: query::common_zone(state, node),
    };
    Surroundings::apply(Some(around), || {
        language.apply(|| written(gateway, state, matter, details, other_name))
    })
}

fn written(
    gateway: &Gateway,
    state: &dyn StateRead,
    mut matter: EmailContext,
    details: PersonalDetails,
    other_name: Option<String>,
) -> Option<Draft> {
    matter.view.details = Some(details.clone());
    let (mut mail, mut attachments) = (matter.mail.clone(), papers(state, &matter));
    let texts = Decryptor::new(
        state,
        gateway.keyring(),
        Viewer::of_member(state, &mail.member_id),
    );
    texts.all(&mut mail);
    if let Some(template) = &mut matter.template {
        // The club has written it, and can redirect the email.
        let viewer = Viewer::of_member(state, &mail.member_id).within(state, &mail.site_id);
        let texts = Decryptor::new(state, gateway.keyring(), viewer);
        // News that this node cannot decrypt yet is left to another sender.
        let is_readable =
            Encrypted::parse(&template.text).is_none_or(|it| texts.content(&it).is_ok());
        is_readable.then(|| texts.all(template))?;
    }
    let (path, what) = match mail.kind() {
        MailKind::Report => (
            "/desk/reports".to_owned(),
            reports(state, &texts, &mail, &mut attachments),
        ),
        MailKind::Donation => ("/me".to_owned(), thanks(!attachments.is_empty())),
        MailKind::Price | MailKind::Membership | MailKind::Board => {
            membership::told(&matter, other_name)
        }
        MailKind::Security => {
            let (path, what, template) = security::told(&matter, other_name);
            matter.template = Some(template);
            (path, what)
        }
        _ => told(state, &matter, &mail)?,
    };
    let own_value = |it: &MemberField| (it.label.clone(), value(it, details.value(&it.id)));
    let mut values = invoice_values(&matter);
    if mail.kind() == MailKind::Invoice && matter.invoice.iter().any(|it| it.is_fee()) {
        matter.template = Some(templates::fee());
    }
    values.extend([("club", matter.name), ("what", what)]);
    Some(Draft {
        own_values: matter.club.shown_fields().map(own_value).collect(),
        language: Language::current(),
        template: matter
            .template
            .unwrap_or_else(|| templates::standard(mail.kind())),
        path,
        mail,
        details,
        values,
        attachments,
    })
}

/// The page that an email leads to, and what it says besides its template.
fn told(
    state: &dyn StateRead,
    matter: &EmailContext,
    mail: &MemberMail,
) -> Option<(String, String)> {
    let quoted = |todo: Todo| (todo.path.clone(), todo.text());
    let about = |path: &str| (path.to_owned(), recorded(&mail.about));
    Some(match mail.kind() {
        MailKind::Payout => quoted(todo::payout(
            &query::payout(state, &mail.about).ok()?,
            &Names::default(),
        )),
        MailKind::Uncertain => quoted(todo::uncertain(&query::vend(state, &mail.about).ok()?)),
        MailKind::Alarm => about("/desk"),
        MailKind::Contract => about("/me/contracts"),
        MailKind::Promise => about("/me/lists"),
        MailKind::Webhook => about("/desk/webhooks"),
        MailKind::Addon => about("/desk/addons"),
        MailKind::Workshop => about("/me/tools"),
        MailKind::Loan => about("/me/things"),
        MailKind::LowBalance => (
            format!("/me/balance/{}", mail.site_id),
            low_balance(state, mail, &matter.club, &matter.view)?,
        ),
        MailKind::Application => (
            format!("/desk/members/{}?site={}", mail.about, mail.site_id),
            String::new(),
        ),
        MailKind::Approval => ("/desk/federation".to_owned(), String::new()),
        MailKind::Debit => ("/me/dues".to_owned(), debit_notice(matter)?),
        MailKind::Card => ("/me/dues".to_owned(), card_failure(matter)),
        MailKind::Notice => ("/me/dues".to_owned(), notice(&mail.about)),
        MailKind::SignedIn => (
            "/me/account".to_owned(),
            date::local(mail.time_ms, &matter.club.clocks()),
        ),
        MailKind::Recovery => ("/me".to_owned(), recovery(state, &mail.about, &matter.club)),
        MailKind::Freeze if mail.about == "freeze" => ("/me".to_owned(), t!("freeze-email-begun")),
        MailKind::Freeze => ("/me".to_owned(), t!("freeze-email-ending")),
        MailKind::Documents | MailKind::News | MailKind::Declined => {
            ("/me".to_owned(), String::new())
        }
        _ => ("/me/dues".to_owned(), String::new()),
    })
}

/// Confirms a notice, or that it was taken back if there is no last day.
fn notice(last_on: &str) -> String {
    match last_on {
        "" => t!("compose-notice-was-taken-back"),
        day => t!("compose-we-confirm-that-your", day = date::day(day)),
    }
}

/// Says how far the replacement of a member's keys has come.
fn recovery(state: &dyn StateRead, decision_id: &str, club: &Club) -> String {
    match query::open_decision(state, decision_id).map(|open| open.effective_at_ms) {
        None => t!("compose-request-is-no-longer"),
        Some(0) => t!("compose-operators-have-not-approved"),
        Some(at_ms) => t!(
            "compose-operators-have-approved-it",
            time = date::local(at_ms, &club.clocks())
        ),
    }
}

/// The balance as it is now, and how to top it up.
fn low_balance(
    state: &dyn StateRead,
    mail: &MemberMail,
    club: &Club,
    view: &MembershipView,
) -> Option<String> {
    let terms = query::account_terms(state, &mail.site_id)?;
    let balance = money::amount(
        &terms.currency,
        query::site_account(state, &terms, &mail.member_id).balance,
    );
    let by_bank = view
        .membership
        .as_ref()
        .filter(|one| one.site_id == mail.site_id && !club.bank_account.is_empty());
    Some(match by_bank {
        None => t!("compose-your-balance-is-you", balance = balance),
        Some(one) => format!(
            "{}\n{}\n{}",
            t!("compose-your-balance-is-you-can", balance = balance),
            club.bank_account,
            t!("compose-reference", reference = one.top_up_reference())
        ),
    })
}

/// Attaches all that a site has, and gives the main figures in words.
fn reports(
    state: &dyn StateRead,
    texts: &Decryptor<'_>,
    mail: &MemberMail,
    attachments: &mut Vec<(String, Vec<u8>)>,
) -> String {
    let (month, height) = (&mail.about, mail.height);
    let mut words = t!(
        "compose-reports-of-are-attached",
        month = month,
        height = height
    );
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
            let has_sats = made.numbers.iter().any(|name| name == "sales");
            words += "\n\n";
            words += &match kind {
                ReportKind::Income if has_sats => t!("compose-income-in-sats-where"),
                ReportKind::Income => t!("overview-income"),
                _ => t!("menu-members"),
            };
            words.extend(
                made.numbers
                    .iter()
                    .zip(report::numbers(&made, &row.numbers))
                    .map(|(name, one)| format!("\n{}: {one}", report::heading(name))),
            );
        }
        let is_unused = made.numbers.is_empty()
            || (kind == ReportKind::Chores && query::wallets(state).descriptor.is_empty());
        if is_unused {
            continue;
        }
        attachments.push((
            format!("{name}-{month}.csv"),
            report::spreadsheet(&made).into(),
        ));
    }
    words
}

impl Draft {
    pub(super) fn addressed(mut self, client: &NodeClient, links: &Links) -> Email {
        let details = self.details;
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
        self.values
            .extend([("name", name.to_owned()), ("link", link(&self.path))]);
        let own = self
            .own_values
            .iter()
            .map(|(label, value)| (label.as_str(), value.clone()));
        let values = own.chain(self.values).collect();
        let Rendered {
            subject,
            text,
            html,
        } = self
            .language
            .apply(|| templates::render(&self.template, &values, opt_out.as_deref()));
        Email {
            message_id: message_id(&client.cluster(), self.mail.id),
            name: details.name,
            to: details.mail,
            subject,
            text,
            html,
            opt_out,
            attachments: self.attachments,
        }
    }
}
