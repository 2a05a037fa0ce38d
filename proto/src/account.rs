//! Calculations on site accounts, their entries and the baskets that they pay for.

use crate::currency::{amount_in, cash_price};
use crate::door::is_listed;
use crate::v1::{
    AccountTerms, BasketLine, MemberId, OfflineAllowance, Product, SiteAccount, SiteEntry,
};

/// The largest amount of one entry or limit, in a currency's smallest unit.
pub const AMOUNT_MAX: u64 = 100_000_000_000;
/// The maximum number of lines in a basket.
pub const LINES_MAX: usize = 20;
/// The maximum number of units in a line.
pub const COUNT_MAX: u32 = 99;
/// For how long buyers can undo a purchase from a fridge on their own.
pub const UNDO_MS: u64 = 5 * 60 * 1000;

/// The names of the accounts in a site's books. One that ends in `:` is followed by a member's id.
pub mod books {
    /// The site's cash box.
    pub const CASH: &str = "asset:cash";
    /// Money at its bank that is no line of a statement. Those are in the accounts below this one.
    pub const BANK: &str = "asset:bank";
    /// Bitcoin that members have paid into the site's budget, at the rate of that moment.
    pub const BITCOIN: &str = "asset:bitcoin";
    /// Open invoices that cannot be paid with bitcoin.
    pub const DUES_OWED: &str = "asset:dues:";
    /// Members' balances.
    pub const MEMBERS: &str = "liability:member:";
    /// Bottle deposits.
    pub const DEPOSITS: &str = "liability:deposits:";
    /// Dues that were paid in advance.
    pub const DUES_CREDIT: &str = "liability:dues:";
    /// Shares of sales that the site has not paid yet.
    pub const SHARES: &str = "liability:share:";
    /// Prices of purchases that a machine has not delivered yet.
    pub const HELD: &str = "liability:held";
    /// Balances that were carried over from earlier records.
    pub const OPENING: &str = "equity:opening";
    /// Income from sales.
    pub const SALES: &str = "income:sales";
    /// Income from dues.
    pub const DUES: &str = "income:dues";
    /// Shares of sales that go to others under a contract.
    pub const SHARED: &str = "expense:shares";
    /// Corrections of balances.
    pub const CORRECTIONS: &str = "expense:corrections";
    /// Offline sales that no member could be charged for.
    pub const OFFLINE_LOSSES: &str = "expense:offline-losses";

    /// What banks have charged for transfers and returned debits.
    pub const BANK_FEES: &str = "expense:bank-fees";
    /// Bank fees that were passed on to members.
    pub const FEES: &str = "income:fees";
    /// Lines of the books, as far as nobody has said what they were for.
    pub const UNASSIGNED: &str = "liability:unassigned";
    /// Money on its way between two of the club's accounts.
    pub const TRANSIT: &str = "asset:transit";
    /// Approved expense claims that are not paid yet.
    pub const CLAIMS: &str = "liability:claims:";
    /// Income from donations.
    pub const DONATIONS: &str = "income:donations";
    /// Other income. The id of a category follows.
    pub const INCOME: &str = "income:other:";
    /// Other expenses. The id of a category follows.
    pub const EXPENSES: &str = "expense:other:";

    /// The accounts of a site that keeps balances, other than its members'.
    pub const OWN: [&str; 12] = [
        CASH,
        BANK,
        BITCOIN,
        HELD,
        OPENING,
        SALES,
        DUES,
        SHARED,
        CORRECTIONS,
        OFFLINE_LOSSES,
        BANK_FEES,
        FEES,
    ];
}

/// The name of a member's account of one kind, such as [`books::MEMBERS`].
#[must_use]
pub fn named(kind: &str, member_id: &MemberId) -> String {
    format!("{kind}{member_id}")
}

/// A barcode in the one spelling under which it is stored. Scanners differ in whether they give a
/// 12-digit UPC the leading zero of an EAN.
#[must_use]
pub fn barcode(scanned: &str) -> Option<String> {
    let code = scanned.replace(char::is_whitespace, "");
    let is_plain = code
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let is_upc = code.len() == 12 && code.bytes().all(|byte| byte.is_ascii_digit());
    (is_plain && (4..=32).contains(&code.len()))
        .then(|| if is_upc { format!("0{code}") } else { code })
}

impl SiteAccount {
    /// How far the balance may go below zero.
    #[must_use]
    pub fn limit(&self, terms: &AccountTerms) -> u64 {
        self.credit_limit.unwrap_or(terms.credit_limit)
    }
}

impl SiteEntry {
    /// What it debits to the accounts whose names begin with `accounts`.
    #[must_use]
    pub fn debit(&self, accounts: &str) -> i64 {
        let postings = self.postings.iter();
        postings
            .filter(|one| one.account.starts_with(accounts))
            .map(|one| one.amount)
            .sum()
    }

    /// What it adds to its member's balance.
    #[must_use]
    pub fn change(&self) -> i64 {
        -self.debit(books::MEMBERS)
    }
}

impl BasketLine {
    /// A line at the product's current price, or `None` if that is not in this currency.
    #[must_use]
    pub fn of(slot: &str, product: &Product, currency: &str, count: u32) -> Option<Self> {
        let deposit = product
            .deposit
            .as_ref()
            .and_then(|it| amount_in(it, currency));
        Some(Self {
            slot: slot.to_owned(),
            product_id: product.id.clone(),
            count,
            price: cash_price(product, currency)?.into(),
            deposit: deposit.unwrap_or_default().into(),
            returned: false,
        })
    }

    /// What the goods cost without their deposit.
    #[must_use]
    pub fn goods(&self) -> i64 {
        if self.returned {
            0
        } else {
            self.times(self.price)
        }
    }

    /// The deposit, which is negative for empty bottles.
    #[must_use]
    pub fn deposits(&self) -> i64 {
        self.times(self.deposit) * if self.returned { -1 } else { 1 }
    }

    /// The cost of the goods plus the deposit.
    #[must_use]
    pub fn total(&self) -> i64 {
        self.goods() + self.deposits()
    }

    fn times(&self, amount: u64) -> i64 {
        amount.min(AMOUNT_MAX).cast_signed() * i64::from(self.count.min(COUNT_MAX))
    }
}

/// What a basket costs.
#[must_use]
pub fn total(lines: &[BasketLine]) -> i64 {
    lines.iter().map(BasketLine::total).sum()
}

impl OfflineAllowance {
    /// Whether a fob may buy.
    #[must_use]
    pub fn has(&self, fob_id: &[u8]) -> bool {
        is_listed(&self.fobs, fob_id)
    }
}

/// It has no floating-point fields.
impl Eq for crate::v1::SaleCharge {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_barcode_has_one_spelling() {
        assert_eq!(barcode(" 4 029764 001807\r"), barcode("4029764001807"));
        assert_eq!(barcode("036000291452"), barcode("0036000291452"));
        for bad in ["", "12", "https://example.org", &"1".repeat(33)] {
            assert_eq!(barcode(bad), None, "{bad}");
        }
    }
}
