//! Invoices and receipts for dues.

use dctrl_proto::bank::included_tax;
use dctrl_proto::v1::{
    DuesInvoice, DuesState, GetClubRequest, GetMembershipRequest, Membership, MembershipReply,
    MembershipView, PersonalDetails,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::dues;
use dctrl_ui::format::{address, date, money};

use crate::pdf::Block;
use crate::{Error, Issuer, debit, percent, sepa};

/// The text of a QR code with which a banking app fills in a transfer. Only euros have one,
/// and only if the holder of the account is known.
#[must_use]
pub fn bank_code(issuer: &Issuer, membership: &Membership, amount: u64) -> Option<String> {
    sepa::epc_qr_text(
        Some(&issuer.payee).filter(|name| !name.is_empty())?,
        &issuer.sepa_account()?,
        amount,
        &membership.reference(),
    )
}

/// An invoice with all the data needed to print it.
#[derive(Debug)]
pub struct Paper<'a> {
    /// With the details that the invoice was issued with.
    pub issuer: &'a Issuer,
    /// The member, with their personal data if those can be read.
    pub view: &'a MembershipView,
    /// The invoice in its current state.
    pub invoice: &'a DuesInvoice,
    /// Whether to confirm the payment instead of requesting it. Only valid for a paid invoice.
    pub is_receipt: bool,
}

/// A name with its address below it.
pub(crate) fn letterhead_lines(name: &str, text: &str) -> Vec<String> {
    /// What fits into the window of an envelope.
    const LINES_MAX: usize = 6;
    let text = address::ordered(text);
    // Members' addresses are kept on one line.
    let separator = if text.contains('\n') { '\n' } else { ',' };
    let lines = text.splitn(LINES_MAX, separator).map(str::trim);
    [name]
        .into_iter()
        .chain(lines)
        .filter(|line| !line.is_empty())
        .map(str::to_owned)
        .collect()
}

impl Paper<'_> {
    /// Such as `invoice-2027-0001.pdf`.
    #[must_use]
    pub fn file_name(&self) -> String {
        let kind = if self.is_receipt {
            "receipt"
        } else {
            "invoice"
        };
        format!("{kind}-{}.pdf", self.invoice.number_or_id())
    }

    /// # Errors
    /// If the PDF cannot be written.
    pub fn pdf(&self) -> Result<Vec<u8>, Error> {
        let number = self.invoice.number_or_id();
        let title = if self.is_receipt {
            t!("documents-receipt-for-invoice", number = number)
        } else {
            t!("documents-invoice", number = number)
        };
        let mut blocks = vec![self.letterhead(), Block::Title(title.clone()), self.items()];
        blocks.extend(self.reduction().into_iter().chain(self.payment()));
        self.issuer.document(title, blocks).render()
    }

    fn details(&self) -> PersonalDetails {
        self.view.details.clone().unwrap_or_default()
    }

    fn money(&self, units: i64) -> String {
        money::local(&self.invoice.currency, self.invoice.decimals, units)
    }

    /// A day that earlier protocol versions did not note is that of a step in the history.
    fn day_or(&self, day: &str, step: Option<&dctrl_proto::v1::DuesStep>) -> String {
        match step.filter(|_| day.is_empty()) {
            Some(step) => date::day(&self.issuer.club.clocks().day(step.time_ms).to_string()),
            None => date::day(day),
        }
    }

    fn letterhead(&self) -> Block {
        let (invoice, own) = (self.invoice, &self.issuer.invoicing);
        let details = self
            .view
            .addressee
            .clone()
            .unwrap_or_else(|| self.details());
        let issued_ms = invoice.history.first().map_or(u64::MAX, |it| it.time_ms);
        let (name, address) = details.address_at(issued_ms);
        let name = if name.is_empty() {
            &invoice.member_id
        } else {
            name
        };
        let facts = [
            (
                t!("documents-invoice-number"),
                invoice.number_or_id().to_owned(),
            ),
            (
                t!("documents-invoice-date"),
                self.day_or(&invoice.issued_on, invoice.history.first()),
            ),
            (t!("documents-member-number"), details.number.clone()),
        ];
        Block::Letterhead {
            sender: letterhead_lines(&own.name, &own.address),
            recipient: letterhead_lines(name, address),
            facts: facts
                .into_iter()
                .filter(|(_, value)| !value.is_empty())
                .collect(),
        }
    }

    fn items(&self) -> Block {
        let invoice = self.invoice;
        let plan = self
            .issuer
            .club
            .plan(&invoice.plan_id)
            .map(|plan| &plan.name);
        let what = match Some(&invoice.plan_name)
            .filter(|name| !name.is_empty())
            .or(plan)
        {
            _ if invoice.is_fee() => dues::period(invoice),
            Some(plan) => t!(
                "documents-membership-dues",
                plan = plan,
                period = dues::period(invoice)
            ),
            None => t!(
                "documents-membership-dues-2",
                period = dues::period(invoice)
            ),
        };
        let gross = invoice.amount.cast_signed();
        let rate = invoice.tax_basis_points * 10 + invoice.tax_tenths;
        let tax = included_tax(gross, rate);
        let rebate = invoice.rebate_amount.cast_signed();
        let rebate = rebate - included_tax(rebate, rate);
        let mut rows = vec![vec![what, self.money(gross - tax + rebate)]];
        rows.extend((rebate > 0).then(|| vec![t!("change-paid-before"), self.money(-rebate)]));
        if rate > 0 {
            rows.push(vec![
                t!("documents-tax", rate = percent(rate)),
                self.money(tax),
            ]);
        }
        Block::Table {
            headings: vec![t!("documents-description"), t!("common-amount")],
            labels: 1,
            rows,
            totals: vec![vec![t!("report-total"), self.money(gross)]],
        }
    }

    /// The items stay as they were issued, so a later change is stated below them.
    fn reduction(&self) -> Option<Block> {
        let (day, amount) = (
            &self.invoice.cut_on,
            self.money(self.invoice.cut_amount.cast_signed()),
        );
        (!day.is_empty())
            .then(|| Block::Text(t!("change-cut", day = date::day(day), amount = amount)))
    }

    fn payment(&self) -> Vec<Block> {
        let (invoice, amount) = (
            self.invoice,
            self.money(self.invoice.asked_amount().cast_signed()),
        );
        let day = self.day_or(&invoice.paid_on, invoice.history.last());
        let text = match invoice.state() {
            DuesState::Paid if self.is_receipt => {
                t!("documents-we-received-on-thank", amount = amount, day = day)
            }
            DuesState::Paid => t!("documents-this-invoice-was-paid", day = day),
            DuesState::Waived => t!("documents-what-was-open-of", day = day),
            _ if debit::is_expected(self.issuer, &self.details(), invoice) => {
                debit::notice(self.issuer, self.view, invoice)
            }
            _ => return self.ways_to_pay(),
        };
        vec![Block::Text(text)]
    }

    fn ways_to_pay(&self) -> Vec<Block> {
        let (invoice, club) = (self.invoice, &self.issuer.club);
        let (open, membership) = (
            invoice.open_amount(),
            self.view.membership.clone().unwrap_or_default(),
        );
        let mut blocks = vec![Block::Text(t!(
            "documents-please-pay-by",
            amount = self.money(open.cast_signed()),
            day = date::day(&invoice.pay_by)
        ))];
        let transfer = vec![
            t!("documents-by-bank-transfer"),
            club.bank_account.clone(),
            t!("compose-reference", reference = membership.reference()),
        ];
        match bank_code(self.issuer, &membership, open) {
            Some(data) => blocks.push(Block::Qr {
                data,
                lines: [transfer, vec![t!("documents-scan-code-with-your")]].concat(),
            }),
            None if !club.bank_account.is_empty() => blocks.push(Block::Text(transfer.join("\n"))),
            None if !invoice.takes_bitcoin() => {
                blocks.push(Block::Text(t!("my-dues-please-pay-treasurer")))
            }
            None => {}
        }
        if invoice.takes_bitcoin() {
            let (first, second) = invoice.address.split_at(invoice.address.len() / 2);
            blocks.push(Block::Qr {
                data: money::scanned(&money::uri(&invoice.address, invoice.open_sats())),
                lines: vec![
                    t!("documents-in-bitcoin"),
                    money::sats(invoice.open_sats()),
                    first.to_owned(),
                    second.to_owned(),
                ],
            });
        }
        blocks
    }
}

/// Asks for all that the papers of an invoice show, however old it is.
#[must_use]
pub fn request(id: &str) -> GetMembershipRequest {
    GetMembershipRequest {
        member_id: DuesInvoice::member_in(id),
        details: true,
        from_invoice: id.to_owned(),
    }
}

/// The name and the bytes of the PDF of one of a member's invoices, or of its receipt.
///
/// # Errors
/// The outer error comes from `reader`. The inner one says why there is no such document.
pub async fn download<R: ClubReader>(
    reader: &R,
    member: &MembershipReply,
    id: &str,
    is_receipt: bool,
) -> Result<Result<(String, Vec<u8>), String>, R::Error> {
    let Some(invoice) = member.invoices.iter().find(|it| it.id == id) else {
        return Ok(Err(t!("documents-there-is-no-such")));
    };
    if is_receipt && invoice.state() != DuesState::Paid {
        return Ok(Err(t!("documents-this-invoice-is-not")));
    }
    let request = GetClubRequest {
        site_id: invoice.site_id.clone(),
        invoicing_version: invoice.invoicing_version,
        with_logo: true,
        ..GetClubRequest::default()
    };
    let (issuer, view) = (
        &reader.read_club(request).await?.into(),
        &member.view.clone().unwrap_or_default(),
    );
    let paper = Paper {
        issuer,
        view,
        invoice,
        is_receipt,
    };
    Ok(paper
        .pdf()
        .map(|pdf| (paper.file_name(), pdf))
        .map_err(|error| error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_receipt_of_a_reduced_invoice_confirms_only_what_was_paid() {
        let invoice = DuesInvoice {
            currency: "EUR".into(),
            decimals: 2,
            state: DuesState::Paid.into(),
            amount: 12_000,
            transferred_amount: 9_000,
            waived_amount: 3_000,
            cut_amount: 3_000,
            cut_on: "2027-10-01".into(),
            ..DuesInvoice::default()
        };
        let paper = Paper {
            issuer: &Issuer::default(),
            view: &MembershipView::default(),
            invoice: &invoice,
            is_receipt: true,
        };
        let text = format!("{:?} {:?}", paper.reduction(), paper.payment());
        assert!(
            text.contains("30.00") && text.contains("90.00") && !text.contains("120.00"),
            "{text}"
        );
    }
}
