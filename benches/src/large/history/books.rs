//! The treasurer's part of the history. A third of the members pay by bank transfer, a third by card,
//! and the payments of the others are recorded by hand.

use anyhow::Result;
use dctrl_host::clock;
use dctrl_proto::calendar::Day;
use serde_json::{Value, json};

use super::{Club, Writer, is_late};
use crate::import::{DUES, SITE, member_id};

const CARD_ACCOUNT: &str = "acct_1";
const LINES_AT_ONCE: usize = 100;
/// One member in so many gives a donation each month, and the club pays as many bills.
const MEMBERS_PER_DONATION: usize = 50;

impl Club {
    pub(super) fn open_books(&self, writer: &mut Writer) -> Result<()> {
        let cards =
            json!({"site_id": SITE, "account_id": CARD_ACCOUNT, "node": "alpha", "is_on": true});
        writer.say(&self.operator, "card.set", cards)?;
        writer.wait()
    }

    /// Books a month's payments, and closes the year before in March.
    pub(super) fn keep_books(&self, writer: &mut Writer, today: Day) -> Result<()> {
        let payers = |way: u32| {
            (way..self.size.members)
                .step_by(3)
                .filter(|it| !is_late(*it))
        };
        for number in payers(0) {
            let id = format!("{}-{number}", today.month());
            let paid = json!({"member_id": member_id(number), "amount": DUES, "id": id});
            writer.say(&self.operator, "dues.transfer", paid)?;
        }
        for number in payers(1) {
            let references = ["txn", "ch"].map(|it| format!("{it}_{}_{number}", clock::now_ms()));
            let paid = json!({
                "site_id": SITE, "account_id": CARD_ACCOUNT, "purpose": "Dues", "member_id": member_id(number),
                "time_ms": clock::now_ms(), "line": {"amount": DUES, "fee": 55, "references": references},
            });
            writer.say(&self.node, "card.book", paid)?;
        }
        let checked = json!({"site_id": SITE, "account_id": CARD_ACCOUNT});
        writer.say(&self.node, "card.checked", checked)?;
        self.import_statement(writer, today, &Vec::from_iter(payers(2)))?;
        if today.0.month() == 3 {
            let closed = json!({"site_id": SITE, "year": today.0.year() - 1});
            writer.say(&self.operator, "books.close", closed)?;
        }
        writer.wait()
    }

    /// Adds a bank statement with the dues of `payers`, some donations and some bills.
    fn import_statement(&self, writer: &mut Writer, today: Day, payers: &[u32]) -> Result<()> {
        let day = today.to_string();
        let line = |id: String, amount: i64, parts: Value| json!({"id": id, "account_id": "main", "booked_on": day, "amount": amount, "parts": parts});
        let dues = |number| line(format!("{day}-{number}"), DUES.cast_signed(), json!([]));
        let mut lines = Vec::from_iter(payers.iter().map(dues));
        for number in (0..self.size.members).step_by(MEMBERS_PER_DONATION) {
            let gift =
                json!([{"purpose": "Donation", "member_id": member_id(number), "amount": 500}]);
            let bill = json!([{"purpose": "Expense", "category_id": "rent", "amount": -9_000}]);
            lines.push(line(format!("gift-{number}"), 500, gift));
            lines.push(line(format!("bill-{number}"), -9_000, bill));
        }
        for some in lines.chunks(LINES_AT_ONCE) {
            let added = json!({"site_id": SITE, "lines": some});
            writer.say(&self.operator, "books.add", added)?;
        }
        writer.wait()?;
        for number in payers {
            let parts = json!([{"member_id": member_id(*number), "amount": DUES}]);
            let assigned = json!({"site_id": SITE, "booked_on": day, "line_id": format!("{day}-{number}"), "booking": {"parts": parts}});
            writer.say(&self.operator, "books.assign", assigned)?;
        }
        Ok(())
    }
}
