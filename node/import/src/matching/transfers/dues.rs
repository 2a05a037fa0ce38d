//! Follows what each transfer does to a member's invoices, as the ledger will.

use std::collections::BTreeMap;

use dctrl_proto::bank::{FEES_IN_A_ROW_MAX, OPEN_MAX, REOPENED_MAX};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Club, DuesInvoice, DuesState, MemberId, Membership, MembershipView, SiteId};
use dctrl_ui::features::dues;

struct Invoice {
    as_stored: DuesInvoice,
    open: u64,
    /// By transfer, so that it can come back.
    paid: u64,
}

impl From<DuesInvoice> for Invoice {
    fn from(it: DuesInvoice) -> Self {
        Self {
            open: it.open_amount(),
            paid: it.transferred_amount,
            as_stored: it,
        }
    }
}

impl Invoice {
    fn is_payable(&self) -> bool {
        self.open > 0 && self.as_stored.state() != DuesState::Disputed
    }
}

/// One member's dues.
#[derive(Default)]
pub(super) struct Dues {
    membership: Membership,
    /// The oldest first.
    invoices: Vec<Invoice>,
}

pub(super) fn of_members(all: &[MembershipView]) -> BTreeMap<MemberId, Dues> {
    let one = |view: &MembershipView| {
        let membership = view.membership.clone().filter(|it| !it.released)?;
        let invoices = view.open.iter().cloned().map(Invoice::from).collect();
        Some((
            membership.member_id.clone(),
            Dues {
                membership,
                invoices,
            },
        ))
    };
    all.iter().filter_map(one).collect()
}

impl Dues {
    /// Takes in the settled invoices too, the newest first. Only money that goes back needs them.
    pub(super) fn know(&mut self, site_id: &SiteId, invoices: Vec<DuesInvoice>) {
        let own = invoices
            .into_iter()
            .take_while(|it| it.site_id == *site_id)
            .enumerate();
        let own = own.filter(|(age, it)| *age < REOPENED_MAX || it.is_open());
        let invoice = |(age, it): (usize, DuesInvoice)| Invoice {
            paid: if age < REOPENED_MAX {
                it.transferred_amount
            } else {
                0
            },
            ..it.into()
        };
        self.invoices = own.map(invoice).collect();
        self.invoices.reverse();
    }

    /// What is open of each invoice, in the order in which they are paid.
    pub(super) fn open(&self) -> impl Iterator<Item = u64> {
        self.invoices
            .iter()
            .filter(|it| it.is_payable())
            .map(|it| it.open)
    }

    pub(super) fn owes(&self, invoice_id: &str) -> bool {
        self.invoices
            .iter()
            .any(|it| it.open > 0 && it.as_stored.id == invoice_id)
    }

    /// Whether an amount is that of an invoice which was out on that day, or of the oldest ones.
    pub(super) fn fits(&self, club: &Club, day: Day, amount: u64) -> bool {
        let was_out = |it: &&Invoice| {
            // An invoice that was issued late is for a time in which the member may have paid.
            let days = [&it.as_stored.due_on, &it.as_stored.from_on].map(|day| Day::parse(day));
            let due = days.into_iter().flatten().min().unwrap_or_default();
            it.is_payable() && day.until(due) <= club.notice_days.into()
        };
        let mut sum = 0;
        self.invoices.iter().filter(was_out).any(|it| {
            sum += it.open;
            [sum, it.open].contains(&amount)
        })
    }

    /// Whether an amount is what was paid for an invoice, or for the newest ones.
    pub(super) fn was_paid(&self, amount: u64) -> bool {
        let credit = self.membership.credit_amount;
        let mut sum = 0;
        self.invoices
            .iter()
            .rev()
            .map(|it| it.paid)
            .chain([0])
            .any(|paid| {
                sum += paid;
                [paid, sum, sum + credit, credit].contains(&amount)
            })
    }

    /// The most that can go back.
    pub(super) fn returnable(&self) -> u64 {
        self.membership.credit_amount + self.invoices.iter().map(|it| it.paid).sum::<u64>()
    }

    /// Whether the member can get an invoice for the fee of a debit that came back on this day.
    pub(super) fn can_be_charged(&self, day: &str) -> bool {
        let was_debited =
            |it: &Invoice| it.as_stored.was_returned || it.as_stored.was_debited_by(day);
        let fees = self
            .invoices
            .iter()
            .rev()
            .take_while(|it| it.as_stored.is_fee())
            .count();
        self.membership.standing().runs()
            && fees < FEES_IN_A_ROW_MAX
            && self.open().count() < OPEN_MAX
            && self.invoices.iter().any(was_debited)
    }

    /// Pays invoices in the ledger's order, and names them.
    pub(super) fn pay(&mut self, club: &Club, day: &str, mut amount: u64) -> String {
        let (mut paid, mut payable) = (
            Vec::new(),
            Vec::from_iter(self.invoices.iter_mut().filter(|it| it.is_payable())),
        );
        payable.sort_by_key(|it| it.as_stored.payment_rank(day, amount >= it.open));
        for it in payable {
            let part = amount.min(it.open);
            (amount, it.open, it.paid) = (amount - part, it.open - part, it.paid + part);
            match (part, it.open) {
                (0, _) => break,
                (_, 0) => paid.push(it.as_stored.id.clone()),
                _ => paid.push(t!("transfers-part-of", invoice = it.as_stored.id)),
            }
        }
        if amount > 0 {
            self.membership.credit_amount = self.membership.credit_amount.saturating_add(amount);
            paid.push(t!(
                "transfers-in-advance",
                amount = dues::amount(club, amount)
            ));
        }
        paid.join(", ")
    }

    /// Takes an amount out of what was paid in advance, then out of the invoice with this id, and then
    /// out of the newest ones. The debits that have come back on this day end.
    pub(super) fn take_back(&mut self, amount: u64, invoice_id: &str, day: &str) {
        let credit = &mut self.membership.credit_amount;
        let mut left = amount.saturating_sub(*credit);
        *credit = credit.saturating_sub(amount);
        let mut invoices = Vec::from_iter(self.invoices.iter_mut().rev());
        invoices.sort_by_key(|it| it.as_stored.id != invoice_id);
        for it in invoices {
            let is_pending = it.open > 0 && !invoice_id.is_empty() && it.as_stored.id != invoice_id;
            let part = left.min(it.paid);
            (left, it.open, it.paid) = (left - part, it.open + part, it.paid - part);
            if it.open > 0 && !is_pending && it.as_stored.was_debited_by(day) {
                it.as_stored.debit_on.clear();
                it.as_stored.was_returned = true;
            }
        }
    }
}
