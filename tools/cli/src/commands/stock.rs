//! `dctrl stock`

use clap::{Args, Subcommand};
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{CashCount, GetPickListRequest, MachineId, PickList, RouteSet};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::stock,
    parse,
    terminal::text::{or_dash, time},
};

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

/// Restocking.
#[derive(Debug, Subcommand)]
pub enum StockCommand {
    /// List the goods to take on a restocking trip, and where they go
    Pick {
        /// The route to restock [default: all machines that you fill]
        route: Option<String>,
    },
    /// Show a machine's lots and its latest counts
    Show {
        /// The machine
        machine_id: MachineId,
    },
    /// Set which machines are on a restocking route
    Route {
        /// The route's id, such as monday
        id: String,
        /// The machines, in the order in which you visit them
        #[arg(value_delimiter = ',', required_unless_present = "remove")]
        machine_ids: Vec<MachineId>,
        /// Remove the route
        #[arg(long, conflicts_with = "machine_ids")]
        remove: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Record a count of the coins and notes in a machine
    Cash(CashArgs),
}

/// What was found and left.
#[derive(Args, Debug)]
pub struct CashArgs {
    /// The machine
    machine_id: MachineId,
    /// The currency, such as EUR
    currency: String,
    /// The total that you found in the machine, such as 42.50
    #[arg(long, value_name = "AMOUNT")]
    counted: String,
    /// The amount that you left in the machine
    #[arg(long, value_name = "AMOUNT")]
    left: String,
    /// Why the count differs from `dctrl machines list`, or what happened to change that was owed
    #[arg(long)]
    reason: Option<String>,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl stock …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: StockCommand) -> Result<(), Failure> {
    match command {
        StockCommand::Pick { route } => {
            show(
                context,
                route.unwrap_or_default(),
                MachineId::NONE,
                to_bring,
            )
            .await
        }
        StockCommand::Show { machine_id } => show(context, String::new(), machine_id, inside).await,
        StockCommand::Route {
            id,
            machine_ids,
            submit,
            ..
        } => submit_and_show(context, &submit, &RouteSet { id, machine_ids }).await,
        StockCommand::Cash(args) => count_cash(context, args).await,
    }
}

async fn count_cash(context: &mut Context, args: CashArgs) -> Result<(), Failure> {
    let currency = args.currency.trim().to_uppercase();
    let units = |text| {
        let units = parse::amount(&currency, decimals(&currency), text).and_then(|units| {
            u32::try_from(units).map_err(|_| "that is more than a machine holds".to_owned())
        });
        units.map_err(|why| Failure::usage("cash.amount", why))
    };
    let count = CashCount {
        counted: units(&args.counted)?,
        left: units(&args.left)?,
        machine_id: args.machine_id,
        currency,
        reason: args.reason.unwrap_or_default(),
    };
    submit_and_show(context, &args.submit, &count).await
}

async fn show(
    context: &mut Context,
    route_id: String,
    machine_id: MachineId,
    human: fn(&PickList) -> String,
) -> Result<(), Failure> {
    let request = GetPickListRequest {
        route_id,
        machine_id,
    };
    let answer = context
        .nodes
        .query(async |mut client| client.get_pick_list(request.clone()).await)
        .await?;
    context.out.answer(&answer, human)
}

fn to_bring(list: &PickList) -> String {
    let mut totals = Table::new(&[">TAKE", "PRODUCT"]);
    for (name, units) in list.totals() {
        totals.row([units.to_string(), name.to_owned()]);
    }
    let mut slots = Table::new(&["MACHINE", "SLOT", "PRODUCT", ">PAST DATE", ">PUT IN"]);
    for one in list
        .stops
        .iter()
        .flat_map(|stop| &stop.slots)
        .filter(|one| one.bring > 0)
    {
        let slot = one.slot.clone().unwrap_or_default();
        slots.row([
            slot.machine_id.into(),
            slot.slot,
            one.product_name.clone(),
            one.expired.to_string(),
            one.bring.to_string(),
        ]);
    }
    let routes: Vec<&str> = list.routes.iter().map(|route| route.id.as_str()).collect();
    let more = if list.more {
        "not all machines fit on one list: name a route\n"
    } else {
        ""
    };
    format!(
        "{totals}\n{slots}routes: {}\n{more}",
        or_dash(&routes.join(", "))
    )
}

fn inside(list: &PickList) -> String {
    let (mut lots, mut visits) = (
        Table::new(&["SLOT", "PRODUCT", "FROM THE FRONT"]),
        Table::new(&["TIME", "WHO", "SLOT", "WHAT"]),
    );
    for stop in &list.stops {
        for one in &stop.slots {
            let all: Vec<String> = one.lots.iter().map(stock::lot).collect();
            lots.row([
                one.slot.clone().unwrap_or_default().slot,
                one.product_name.clone(),
                or_dash(&all.join("; ")).to_owned(),
            ]);
        }
        for one in &stop.visits {
            let said = one.said.clone().unwrap_or_default();
            visits.row([
                time(one.time_ms),
                one.member_id.to_string(),
                said.slot.clone(),
                stock::visit(&said),
            ]);
        }
    }
    format!("{lots}\n{visits}")
}
