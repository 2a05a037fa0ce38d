//! `dctrl slots`

use clap::Subcommand;
use dctrl_proto::v1::{Machine, MachineId, SlotSet};
use dctrl_ui::terminal::safe::printable;

use super::machines::views;
use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// The slots of machines.
#[derive(Debug, Subcommand)]
pub enum SlotsCommand {
    /// Set which product a slot sells
    Set {
        /// The machine
        #[arg(long, value_name = "ID")]
        machine: MachineId,
        /// The slot
        #[arg(long)]
        slot: String,
        /// The product
        #[arg(long, value_name = "ID")]
        product: String,
        /// The number of units that fit in the slot
        #[arg(long)]
        capacity: u32,
        /// Change the slot only if it is still at this version; 0 for a new slot
        #[arg(long, value_name = "VERSION")]
        expected_version: Option<u64>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Runs `dctrl slots …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: SlotsCommand) -> Result<(), Failure> {
    match command {
        SlotsCommand::Set {
            machine,
            slot,
            product,
            capacity,
            expected_version,
            submit,
        } => {
            let payload = SlotSet {
                machine_id: machine,
                slot,
                product_id: product,
                capacity,
                expected_version,
            };
            submit_and_show(context, &submit, &payload).await?;
            let machine = find(context, &payload.machine_id).await;
            if let Some(warning) =
                machine.and_then(|one| dctrl_ui::todo::unserved(&one, &payload.slot))
            {
                eprintln!(
                    "warning: nothing is sold from {} yet. {}",
                    payload.slot,
                    printable(&warning)
                );
            }
            Ok(())
        }
    }
}

/// The machine's record, if a node shows it.
async fn find(context: &Context, id: &str) -> Option<Machine> {
    views(context, &id.into()).await.ok()?.pop()?.machine
}
