//! `dctrl debts`

use clap::Subcommand;
use dctrl_proto::v1::{Cover, GetBalancesRequest, Sats};
use dctrl_ui::features::{cover, names::Names};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::text::{grouped, plain};

use crate::context::Context;
use crate::failure::Failure;

/// What operators owe for cash, Lightning and credit.
#[derive(Debug, Subcommand)]
pub enum DebtsCommand {
    /// Show each operator's debt and limit, and whether the wallet covers what is owed
    List,
}

/// Runs `dctrl debts …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: DebtsCommand) -> Result<(), Failure> {
    match command {
        DebtsCommand::List => {
            let cover = load(context).await?;
            context.out.show(&cover, human)
        }
    }
}

/// The wallet's cover.
pub(super) async fn load(context: &Context) -> Result<Cover, Failure> {
    let request = GetBalancesRequest {
        prefix: "asset:bitcoin".to_owned(),
    };
    let asked = context
        .nodes
        .query(async |mut client| client.get_balances(request.clone()).await);
    Ok(asked.await?.reply.cover.unwrap_or_default())
}

fn human(it: &Cover) -> String {
    let mut table = Table::new(&[
        "OWED BY",
        ">CASH",
        ">LIGHTNING",
        ">CREDIT",
        ">TOTAL",
        ">LIMIT",
    ]);
    let number = |sats: Sats| grouped(sats.saturating_signed().0);
    for debt in &it.debts {
        let limit = debt.limit_sats.filter(|_| it.limited);
        table.row([
            cover::debtor(&Names::default(), &debt.operator_id),
            number(debt.cash_sats),
            number(debt.lightning_sats.saturating_add(debt.held_sats)),
            number(debt.credit_sats),
            number(debt.total_sats()),
            limit.map_or_else(|| "none".to_owned(), number),
        ]);
    }
    let upgrading = cover::alerts(&Names::default(), it)
        .into_iter()
        .filter(|_| it.upgrading);
    let lines = upgrading
        .chain([cover::summary(it)])
        .map(|line| plain(&line) + "\n");
    format!("{table}{}", lines.collect::<String>())
}
