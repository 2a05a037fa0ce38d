//! SEPA direct debits: what can be collected, the advance notice, and the file for the bank.

mod days;
mod mandates;
#[cfg(test)]
mod tests;

use dctrl_proto::bank::PARTS_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    DebitItem, DebitStart, DirectDebit, DuesInvoice, MemberId, MembershipView, PersonalDetails,
};
use dctrl_ui::features::dues;
use dctrl_ui::format::date;

use crate::pdf::Block;
use crate::{Error, Issuer, invoice, sepa};
pub use days::{check_day, earliest_day, upload_by};
use mandates::Mandates;

/// Whether an invoice's debit has come back, or it is the fee for that. The member was asked to
/// transfer the money, so it is collected only if the treasurer says so.
#[must_use]
pub fn follows_return(invoice: &DuesInvoice) -> bool {
    invoice.was_returned || invoice.is_fee()
}

/// Whether a member should wait for a direct debit, and not pay an invoice themselves.
#[must_use]
pub fn is_expected(issuer: &Issuer, details: &PersonalDetails, invoice: &DuesInvoice) -> bool {
    let is_usual = issuer.club.can_debit(&issuer.invoicing) && !follows_return(invoice);
    details.has_mandate() && (invoice.debit_number > 0 || is_usual)
}

/// The advance notice of an invoice's debit. Before its day is set, it says that one will come.
#[must_use]
pub fn notice(issuer: &Issuer, view: &MembershipView, invoice: &DuesInvoice) -> String {
    let (membership, details) = (
        view.membership.clone().unwrap_or_default(),
        view.details.clone().unwrap_or_default(),
    );
    let ending = details
        .iban
        .get(details.iban.len().saturating_sub(4)..)
        .unwrap_or_default();
    let first = match invoice.debit_number {
        0 => t!("documents-you-need-not-do", ending = ending),
        _ => t!(
            "documents-on-we-will-collect",
            ending = ending,
            day = date::day(&invoice.debit_on),
            amount = dues::amount(&issuer.club, invoice.debit_amount),
            period = dues::period(invoice)
        ),
    };
    let mandate = t!(
        "documents-mandate-reference",
        id = mandates::reference(&membership, &details)
    );
    let creditor = t!("documents-creditor-id", id = issuer.invoicing.creditor_id);
    format!("{first}\n\n{mandate}\n{creditor}")
}

/// An open invoice of a member who has given a mandate.
#[derive(Debug)]
pub struct Collectable<'v> {
    /// The invoice, which is not part of any other direct debit.
    pub invoice: &'v DuesInvoice,
    /// The member gets no email, so the treasurer has to give the notice herself.
    pub lacks_email: bool,
    /// Why the bank would reject it. It has to be left out then.
    pub obstacle: Option<String>,
    /// No known debit has used the mandate for 36 months. One from an earlier program may have.
    pub may_have_lapsed: bool,
}

impl Collectable<'_> {
    /// What the treasurer has to know about the mandate.
    #[must_use]
    pub fn warning(&self) -> Option<String> {
        match &self.obstacle {
            Some(reason) => Some(t!("papers-debit-left-out", reason = reason)),
            None => self
                .may_have_lapsed
                .then(|| t!("papers-debit-may-have-lapsed")),
        }
    }
}

/// The open invoices of all members who have signed a mandate by today, for a debit on
/// `collect_on`. `debits` are the club's earlier ones.
#[must_use]
pub fn collectable<'v>(
    issuer: &Issuer,
    members: &'v [MembershipView],
    debits: &[DirectDebit],
    today: Day,
    collect_on: Day,
) -> Vec<Collectable<'v>> {
    let mandates = Mandates::new(issuer, members, &today.to_string());
    let unused = mandates.unused(debits, collect_on);
    let memberships = members.iter().flat_map(|view| &view.membership);
    let mut all = Vec::new();
    for mandate in memberships.filter_map(|it| mandates.of(&it.member_id)) {
        let view = mandate.view;
        let lacks_email = !view
            .person
            .iter()
            .any(|it| it.gets(dctrl_proto::v1::MailKind::Debit));
        let open = view.open.iter().filter(|it| it.is_collectable());
        all.extend(open.map(|invoice| Collectable {
            invoice,
            lacks_email,
            obstacle: mandates.check(mandate).err(),
            may_have_lapsed: unused.contains(&mandate.membership.member_id),
        }));
    }
    all
}

/// A member's name, or else the id.
fn name<'a>(members: &'a [MembershipView], id: &'a MemberId) -> &'a str {
    let is_it = |view: &&MembershipView| view.membership.iter().any(|it| it.member_id == *id);
    let details = members
        .iter()
        .find(is_it)
        .and_then(|it| it.details.as_ref());
    details.map_or(id.as_str(), |it| &it.name)
}

/// The actions that start collecting these invoices: one for each thousand.
///
/// # Errors
/// Says why the bank would reject the day or one of the debits.
pub fn start(
    issuer: &Issuer,
    members: &[MembershipView],
    today: Day,
    collect_on: &str,
    mut invoice_ids: Vec<String>,
) -> Result<Vec<DebitStart>, String> {
    mandates::club_iban(issuer)?;
    check_day(issuer, collect_on, today)?;
    let mandates = Mandates::new(issuer, members, &today.to_string());
    for id in invoice_ids.iter().map(|id| DuesInvoice::member_in(id)) {
        let mandate = mandates
            .of(&id)
            .ok_or_else(|| t!("papers-debit-no-mandate"));
        mandate
            .and_then(|it| mandates.check(it))
            .map_err(|reason| {
                t!(
                    "papers-debit-member-refused",
                    name = name(members, &id),
                    reason = reason
                )
            })?;
    }
    invoice_ids.sort();
    invoice_ids.dedup();
    let start = |ids: &[String]| DebitStart {
        site_id: issuer.club.site_id.clone(),
        collect_on: collect_on.to_owned(),
        invoice_ids: ids.to_vec(),
    };
    Ok(invoice_ids.chunks(PARTS_MAX).map(start).collect())
}

/// Such as `direct-debit-3-2027-02-01.xml`.
#[must_use]
pub fn file_name(debit: &DirectDebit) -> String {
    format!("direct-debit-{}-{}.xml", debit.number, debit.collect_on)
}

/// The pain.008 file of a direct debit. `members` have their personal data.
///
/// # Errors
/// Says why this debit must not go to the bank.
pub fn file(
    issuer: &Issuer,
    debit: &DirectDebit,
    members: &[MembershipView],
) -> Result<String, String> {
    let iban = mandates::club_iban(issuer)?;
    if debit.is_cancelled {
        return Err(t!("documents-this-direct-debit-was"));
    }
    if let Some(Err(why)) = Day::parse(&debit.collect_on).map(days::require_banking_day) {
        return Err(format!("{why} {}", t!("papers-debit-announce-again")));
    }
    let mandates = Mandates::new(issuer, members, &debit.collect_on);
    let one = |item: &DebitItem| {
        let id = item.member_id();
        let mandate = mandates
            .of(&id)
            .ok_or_else(|| t!("documents-has-no-mandate-any", name = name(members, &id)))?;
        let (view, membership, details) = (mandate.view, mandate.membership, mandate.details);
        let address = mandates.check(mandate).map_err(|reason| {
            t!(
                "papers-debit-member-refused",
                name = details.name,
                reason = reason
            )
        })?;
        let invoice = view.open.iter().find(|it| {
            it.id == item.invoice_id
                && it.debit_number == debit.number
                && it.open_amount() >= item.amount
        });
        let invoice =
            invoice.ok_or_else(|| t!("documents-invoice-of-was-paid", name = details.name))?;
        let reference = membership.reference();
        Ok(sepa::Debit {
            end_to_end_id: debit.end_to_end_id(membership, item),
            cents: item.amount,
            name: [&details.account_holder, &details.name]
                .into_iter()
                .find(|it| !it.is_empty())
                .cloned()
                .unwrap_or_default(),
            address,
            iban: details.iban.clone(),
            mandate_id: mandate.reference.clone(),
            mandate_signed_on: details.mandate_signed_on.clone(),
            text: format!(
                "{reference} {} {}",
                invoice.number_or_id(),
                dues::period(invoice)
            ),
        })
    };
    let created =
        jiff::Timestamp::from_second(debit.time_ms.cast_signed() / 1000).unwrap_or_default();
    let collection = sepa::Collection {
        id: debit.id.clone(),
        created: created.to_string(),
        collect_on: debit.collect_on.clone(),
        creditor: sepa::Creditor {
            name: match issuer.payee.as_str() {
                "" => issuer.invoicing.name.clone(),
                holder => holder.to_owned(),
            },
            iban,
            id: issuer.invoicing.creditor_id.clone(),
        },
        debits: debit.items.iter().map(one).collect::<Result<_, String>>()?,
    };
    Ok(collection.xml())
}

/// A mandate for a member to sign, filled in with what the club knows.
///
/// # Errors
/// If the PDF cannot be written.
pub fn mandate_form(issuer: &Issuer, view: &MembershipView) -> Result<Vec<u8>, Error> {
    let (membership, details) = (
        view.membership.clone().unwrap_or_default(),
        view.details.clone().unwrap_or_default(),
    );
    let (own, title) = (&issuer.invoicing, t!("documents-sepa-direct-debit-mandate"));
    let holder = if details.account_holder.is_empty() {
        &details.name
    } else {
        &details.account_holder
    };
    let line = |label: String, value: &str| match value {
        "" => Block::Text(format!("\n{label}: {}", "_".repeat(44))),
        value => Block::Text(format!("\n{label}: {value}")),
    };
    let blocks = vec![
        Block::Letterhead {
            sender: invoice::letterhead_lines(&own.name, &own.address),
            recipient: invoice::letterhead_lines(&details.name, &details.address),
            facts: vec![
                (t!("documents-creditor-id-2"), own.creditor_id.clone()),
                (
                    t!("documents-mandate-reference-2"),
                    mandates::reference(&membership, &details),
                ),
            ],
        },
        Block::Title(title.clone()),
        Block::Text(t!("documents-i-authorise-to-collect", club = own.name)),
        Block::Text(t!("documents-i-can-ask-my")),
        Block::Text(t!(
            "documents-i-will-be-told",
            count = own.debit_notice_days
        )),
        line(t!("documents-account-holder"), holder),
        line(
            t!("page-address"),
            if details.account_holder.is_empty() {
                &details.address
            } else {
                ""
            },
        ),
        line("IBAN".to_owned(), &details.iban),
        line(t!("documents-place-and-date"), ""),
        line(t!("documents-signature"), ""),
    ];
    issuer.document(title, blocks).render()
}
