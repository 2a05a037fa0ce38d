//! The invoices that one report has read.
//!
//! The journal is in the order of time, and invoices are stored by member. So a member's next
//! invoices are read together with the first one that is asked for.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{MemberId, Sats, SiteId};
use prost::Message;

use crate::StateRead;
use crate::club::dues;

/// How many are remembered: about 13 MB.
const KNOWN_MAX: usize = 120_000;
/// How many are read ahead at most.
const AHEAD_MAX: usize = 13;

/// What never changes of an invoice.
#[derive(Clone)]
pub(super) struct Invoice {
    pub(super) debtor: Rc<Debtor>,
    pub(super) amount: u64,
    pub(super) sats: Sats,
    pub(super) due_on: Day,
}

/// Those fields of a stored `DuesInvoice`. They decode much faster than the whole.
#[derive(Message)]
struct Stored {
    #[prost(string, tag = "1")]
    id: String,
    #[prost(string, tag = "2")]
    member_id: String,
    #[prost(string, tag = "3")]
    site_id: String,
    #[prost(string, tag = "7")]
    due_on: String,
    #[prost(uint64, tag = "8")]
    amount: u64,
    #[prost(string, tag = "9")]
    currency: String,
    #[prost(uint64, tag = "11")]
    sats: u64,
}

/// Who owes which club, in what currency. A member's invoices share it.
pub(super) struct Debtor {
    /// Counts from 0 within a report. A member who is read again gets another number.
    pub(super) number: usize,
    pub(super) site_id: SiteId,
    pub(super) member_id: MemberId,
    pub(super) currency: String,
}

#[allow(
    clippy::disallowed_types,
    reason = "it is asked by key, and never gone through"
)]
type Known = std::collections::HashMap<Box<str>, Invoice>;

pub(super) struct Invoices {
    ahead: Cell<usize>,
    debtors: Cell<usize>,
    known: RefCell<Known>,
}

impl Invoices {
    /// For a report of so many months.
    pub(super) fn new(months: usize) -> Self {
        Self {
            ahead: Cell::new(AHEAD_MAX.min(months + 1)),
            debtors: Cell::new(0),
            known: RefCell::default(),
        }
    }

    pub(super) fn find(&self, state: &dyn StateRead, id: &str) -> Option<Invoice> {
        let mut known = self.known.borrow_mut();
        if let Some(invoice) = known.get(id) {
            return Some(invoice.clone());
        }
        let found: Vec<Stored> = dues::invoices::with_later(state, id, self.ahead.get());
        if known.len() >= KNOWN_MAX {
            // With very many members, what was read ahead would be gone before it is needed.
            self.ahead.update(|ahead| ahead / 2);
            known.clear();
        }
        let mut last: Option<Rc<Debtor>> = None;
        for it in found {
            last.take_if(|last| {
                (
                    last.site_id.as_str(),
                    last.member_id.as_str(),
                    &last.currency,
                ) != (&it.site_id, &it.member_id, &it.currency)
            });
            let debtor = last.get_or_insert_with(|| {
                Rc::new(Debtor {
                    number: self.debtors.replace(self.debtors.get() + 1),
                    site_id: it.site_id.into(),
                    member_id: it.member_id.into(),
                    currency: it.currency,
                })
            });
            let invoice = Invoice {
                debtor: Rc::clone(debtor),
                amount: it.amount,
                sats: Sats(it.sats),
                due_on: dues::day(&it.due_on),
            };
            known.insert(it.id.into(), invoice);
        }
        known.get(id).cloned()
    }
}
