//! `dctrl slots`

use clap::Subcommand;
use dctrl_proto::v1::{Machine, MachineId, SlotRestock, SlotSet};
use dctrl_ui::terminal::table::printable;

use super::machines::{serves, views};
use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// The slots of machines.
#[derive(Debug, Subcommand)]
pub enum SlotsCommand {
    /// Book goods put in, or found missing
    Restock {
        /// The machine
        #[arg(long, value_name = "ID")]
        machine: MachineId,
        /// The slot
        #[arg(long)]
        slot: String,
        /// Units put in
        #[arg(long, default_value = "0")]
        added: u32,
        /// Units found missing or spoilt
        #[arg(long, default_value = "0", requires = "reason")]
        shrinkage: u32,
        /// Why units are missing
        #[arg(long, default_value = "", hide_default_value = true)]
        reason: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Say which product a slot sells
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
        /// Units that fit
        #[arg(long)]
        capacity: u32,
        /// Refuse it if the slot has another version by now; 0 for a new one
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
/// A refusal, or no node.
pub async fn run(context: &mut Context, command: SlotsCommand) -> Result<(), Failure> {
    match command {
        SlotsCommand::Restock {
            machine,
            slot,
            added,
            shrinkage,
            reason,
            submit,
        } => {
            let payload = SlotRestock {
                machine_id: machine,
                slot,
                added,
                shrinkage,
                reason,
            };
            submit_and_show(context, &submit, &payload).await
        }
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
            if let Some(warning) = machine.and_then(|one| unserved(&one, &payload.slot)) {
                eprintln!("warning: {warning}");
            }
            Ok(())
        }
    }
}

/// The machine's record, if a node shows it.
async fn find(context: &Context, id: &str) -> Option<Machine> {
    views(context, &id.into()).await.ok()?.pop()?.machine
}

/// The note for a slot that the machine's agent cannot serve. It is not an error, because a slot
/// may be filled before the machine is wired.
fn unserved(machine: &Machine, slot: &str) -> Option<String> {
    if serves(machine, slot)? {
        return None;
    }
    let there = machine.served.clone().unwrap_or_default().slots.join(", ");
    let there = if there.is_empty() { "none" } else { &there };
    Some(printable(&format!(
        "nothing is sold from {slot} yet: the agent of {} serves {there}; name all its slots in its \
         agent.toml, each as [[slot]], and start it again",
        machine.id
    )))
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::ServedSlots;

    #[test]
    fn who_sets_up_a_slot_is_warned_if_the_agent_does_not_serve_it() {
        let mut machine = Machine {
            id: "m1".into(),
            ..Machine::default()
        };
        assert_eq!(unserved(&machine, "B3"), None, "it has not said");
        let slots = vec!["B1".to_owned(), "B2".to_owned()];
        machine.served = Some(ServedSlots { slots });
        assert_eq!(unserved(&machine, "B2"), None);
        let warning = unserved(&machine, "B3").unwrap();
        assert!(warning.contains("agent of m1 serves B1, B2"), "{warning}");
    }
}
