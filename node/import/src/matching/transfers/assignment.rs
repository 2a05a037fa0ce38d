//! What a person has decided about a transfer.

use std::collections::BTreeMap;

use dctrl_proto::v1::{Club, MemberId};
use dctrl_ui::parse;

/// Whose a transfer is. With neither shares nor a direct debit, it is not dues.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Assignment {
    /// One for each member and purpose.
    pub shares: Vec<Share>,
    /// The number of the direct debit that the bank has credited in one sum.
    pub debit: Option<u32>,
    /// The member gets an invoice for the fee of a returned debit.
    pub charges_fee: bool,
}

/// One member's part of a transfer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Share {
    /// Whose it is.
    pub member_id: MemberId,
    /// The amount. Defaults to the remainder, or to what fits the member's invoices.
    pub amount: Option<u64>,
    /// It is for their balance, and not for dues.
    pub to_balance: bool,
}

impl Assignment {
    /// Reads pairs of a line and `MEMBER[:AMOUNT][:balance][:fee]`, `debit:NUMBER` or nothing.
    /// Several pairs for one line split its transfer.
    ///
    /// # Errors
    /// Names the pair that cannot be read, or that contradicts another.
    pub fn parse(club: &Club, pairs: &[(String, String)]) -> Result<BTreeMap<usize, Self>, String> {
        let mut all = BTreeMap::<usize, Self>::new();
        for (line, text) in pairs {
            let wrong = |why: String| format!("{line}={text}: {why}");
            let line = line
                .parse()
                .map_err(|_| wrong(t!("transfers-there-is-no-such")))?;
            let was_whole = all.get(&line).map(|it| it.shares.is_empty());
            let it = all.entry(line).or_default();
            let count = it.shares.len();
            it.add(club, text).map_err(wrong)?;
            if was_whole.is_some_and(|was_whole| was_whole || it.shares.len() == count) {
                return Err(wrong(t!("transfers-this-line-has-another")));
            }
        }
        Ok(all)
    }

    fn add(&mut self, club: &Club, text: &str) -> Result<(), String> {
        let text = text.to_lowercase();
        let mut words = text.split(':').map(str::trim);
        let mut share = Share {
            member_id: words.next().unwrap_or_default().into(),
            ..Share::default()
        };
        if let Some(number) = text
            .strip_prefix("debit:")
            .and_then(|it| it.trim().parse().ok())
        {
            self.debit = Some(number);
            return Ok(());
        }
        for word in words {
            match word {
                "balance" => share.to_balance = true,
                "fee" => self.charges_fee = true,
                amount => {
                    share.amount = Some(parse::amount(&club.currency, club.decimals, amount)?)
                }
            }
        }
        self.shares.extend((!text.is_empty()).then_some(share));
        Ok(())
    }
}
