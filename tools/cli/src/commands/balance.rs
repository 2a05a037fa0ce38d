//! `dctrl trial-balance`

use clap::Args;
use dctrl_proto::v1::{Balances, GetBalancesRequest};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::text::grouped;

use crate::{context::Context, failure::Failure};

/// The books.
#[derive(Args, Debug)]
pub struct BalanceArgs {
    /// Only accounts whose name starts with this
    #[arg(long, default_value = "", hide_default_value = true)]
    prefix: String,
}

/// Runs `dctrl trial-balance`.
///
/// # Errors
/// If no node answers.
pub async fn run(context: &mut Context, args: BalanceArgs) -> Result<(), Failure> {
    let request = GetBalancesRequest {
        prefix: args.prefix,
    };
    let answer = context
        .nodes
        .query(async |mut client| client.get_balances(request.clone()).await)
        .await?;
    context.out.answer(&answer, human)
}

fn human(balances: &Balances) -> String {
    let mut table = Table::new(&["ACCOUNT", ">SATS"]);
    for account in &balances.accounts {
        table.row([account.name.clone(), grouped(account.balance_sats.0)]);
    }
    table.row(["sum of these".to_owned(), grouped(balances.sum_sats.0)]);
    table.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::{Account, SignedSats};

    #[test]
    fn the_books_end_with_their_sum() {
        let account = |name: &str, balance_sats| Account {
            name: name.into(),
            balance_sats,
        };
        let balances = Balances {
            height: 5,
            accounts: vec![
                account("assets:bitcoin", SignedSats(1500)),
                account("income:vends", SignedSats(-1500)),
            ],
            sum_sats: SignedSats::ZERO,
            cover: None,
        };
        let expected = "\
ACCOUNT           SATS
assets:bitcoin   1,500
income:vends    -1,500
sum of these         0
";
        assert_eq!(human(&balances), expected);
    }
}
