//! `dctrl machines`

mod sticker;

use clap::Subcommand;
use dctrl_auth::Identity;
use dctrl_proto::v1::{
    ListRequest, Machine, MachineId, MachineList, MachineReset, MachineSet, MachineView, SiteId,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::cash,
    terminal::text::{or_dash, short_text, time},
};

use super::{find_row, status::yes};
use crate::{
    commands::key::KeyArg,
    context::Context,
    failure::Failure,
    pages::{PageArgs, more},
    submit::{SubmitArgs, submit_and_show},
};

/// Machines and what they hold.
#[derive(Debug, Subcommand)]
pub enum MachinesCommand {
    /// List machines and their slots
    List(PageArgs),
    /// Print the QR code that opens a machine's page on a phone
    Sticker(sticker::StickerArgs),
    /// Register a machine, or change only the settings that you give
    Set {
        /// The machine's id
        id: MachineId,
        /// The site where the machine stands
        #[arg(long)]
        site: Option<SiteId>,
        /// The agent's public key, or a key file, which also supplies its CURVE key
        #[arg(long, value_name = "HEX|KEYFILE")]
        public_key: Option<KeyArg>,
        /// The agent's CURVE key, if you give the public key in hexadecimal
        #[arg(long, value_name = "HEX|KEYFILE")]
        curve_key: Option<KeyArg>,
        /// Whether the machine may sell
        #[arg(long, value_name = "true|false")]
        enabled: Option<bool>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Revoke a machine's keys, for example because its disk was lost or copied
    Revoke {
        /// The machine's id
        id: MachineId,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Let a machine that lost its journal start afresh
    Reset {
        /// The machine's id
        id: MachineId,
        /// The agent's new public key, if it also lost its key
        #[arg(long, value_name = "HEX|KEYFILE")]
        public_key: Option<KeyArg>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Runs `dctrl machines …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: MachinesCommand) -> Result<(), Failure> {
    match command {
        MachinesCommand::List(page) => {
            let answer = context
                .nodes
                .query(async |mut client| client.list_machines(page.request()).await)
                .await?;
            context.out.answer(&answer, human)
        }
        MachinesCommand::Sticker(args) => sticker::run(context, args).await,
        MachinesCommand::Revoke { id, submit } => revoke(context, &id, &submit).await,
        MachinesCommand::Set {
            id,
            site,
            public_key,
            curve_key,
            enabled,
            submit,
        } => {
            let mut machine = find(context, &id).await?.unwrap_or_else(|| Machine {
                id,
                enabled: true,
                ..Machine::default()
            });
            machine.site = site.unwrap_or(machine.site);
            if let Some(key) = public_key {
                machine.key = key.public.to_vec();
                machine.curve_key = key.curve.map_or(machine.curve_key, |curve| curve.to_vec());
            }
            if let Some(key) = curve_key {
                machine.curve_key = key.curve.unwrap_or(key.public).to_vec();
            }
            machine.enabled = enabled.unwrap_or(machine.enabled);
            submit_and_show(
                context,
                &submit,
                &MachineSet {
                    machine: Some(machine),
                },
            )
            .await
        }
        MachinesCommand::Reset {
            id,
            public_key,
            submit,
        } => {
            let key = public_key
                .map(|key| key.public.to_vec())
                .unwrap_or_default();
            submit_and_show(
                context,
                &submit,
                &MachineReset {
                    machine_id: id,
                    key,
                },
            )
            .await
        }
    }
}

/// A machine always has keys, so it gets some that nobody keeps.
async fn revoke(context: &mut Context, id: &str, submit: &SubmitArgs) -> Result<(), Failure> {
    let missing = || Failure::not_found("machine", format!("there is no machine {id}"));
    let nobody = Identity::generate().map_err(anyhow::Error::from)?;
    let machine = Some(Machine {
        key: nobody.public_key().to_vec(),
        curve_key: nobody.curve_public().to_vec(),
        enabled: false,
        ..find(context, id).await?.ok_or_else(missing)?
    });
    submit_and_show(context, submit, &MachineSet { machine }).await
}

async fn find(context: &Context, id: &str) -> Result<Option<Machine>, Failure> {
    let view = find_row!(context.nodes, list_machines, machines, |view| {
        view.machine
            .as_ref()
            .is_some_and(|machine| machine.id == id)
    });
    Ok(view.and_then(|view| view.machine))
}

/// Whether the machine's agent can serve a slot; nothing if it has not said.
pub(super) fn serves(machine: &Machine, slot: &str) -> Option<bool> {
    machine.served.is_some().then(|| machine.serves(slot))
}

/// One machine, or all.
pub(super) async fn views(context: &Context, id: &MachineId) -> Result<Vec<MachineView>, Failure> {
    let mut request = ListRequest {
        limit: super::SEARCH_PAGE_ROWS,
        machine_id: id.clone(),
        after: String::new(),
    };
    let mut all = Vec::new();
    for _ in 0..super::SEARCH_PAGES_MAX {
        let page = context
            .nodes
            .query(async |mut client| client.list_machines(request.clone()).await)
            .await?
            .reply;
        all.extend(page.machines);
        if page.next.is_empty() {
            break;
        }
        request.after = page.next;
    }
    Ok(all)
}

/// What sensors say, and the cash: a line for each.
fn conditions(list: &MachineList) -> String {
    let mut lines = String::new();
    for one in list
        .machines
        .iter()
        .filter_map(|view| view.condition.as_ref())
    {
        let calm = one
            .readings
            .iter()
            .filter(|it| !it.alarm)
            .map(|it| it.words.clone());
        let needs = cash::needs(one)
            .into_iter()
            .map(|words| format!("ALARM: {words}"));
        for words in needs.chain(calm).chain(one.cash.iter().map(cash::inside)) {
            lines +=
                &(dctrl_ui::terminal::safe::printable(&format!("{}: {words}", one.machine_id))
                    + "\n");
        }
    }
    lines
}

fn human(list: &MachineList) -> String {
    let mut machines = Table::new(&[
        "MACHINE",
        "SITE",
        "SELLS",
        "HEARTBEAT",
        "VEND",
        ">QUEUE",
        ">RUN",
    ]);
    let mut slots = Table::new(&[
        "MACHINE",
        "SLOT",
        "PRODUCT",
        ">STOCK",
        ">HELD",
        ">SOLD",
        ">SHRINKAGE",
        ">OF",
        "SERVED",
    ]);
    for view in &list.machines {
        let Some(machine) = &view.machine else {
            continue;
        };
        let sells = match view.not_sellable.as_str() {
            "" if view.is_tool_agent => "a workshop".to_owned(),
            "" if view.door.is_some() => "a door".to_owned(),
            "" => yes(true),
            why => format!("no: {why}"),
        };
        machines.row([
            machine.id.to_string(),
            or_dash(&machine.site).to_owned(),
            sells,
            time(machine.heartbeat_at_ms),
            short_text(&machine.outstanding_vend),
            machine.queue.len().to_string(),
            machine.incarnation.to_string(),
        ]);
        for slot in &view.slots {
            slots.row([
                slot.machine_id.to_string(),
                slot.slot.clone(),
                or_dash(&slot.product_id).to_owned(),
                slot.stock.to_string(),
                slot.held.to_string(),
                slot.sold.to_string(),
                slot.shrinkage.to_string(),
                slot.capacity.to_string(),
                match slot.is_jammed() {
                    true => "no: jammed".to_owned(),
                    false => serves(machine, &slot.slot).map_or_else(|| "-".to_owned(), yes),
                },
            ]);
        }
    }
    format!(
        "{machines}\n{slots}{}{}",
        conditions(list),
        more(&list.next)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::{ServedSlots, Slot};

    fn slot(name: &str) -> Slot {
        Slot {
            machine_id: "m1".into(),
            slot: name.into(),
            product_id: "club-mate".into(),
            capacity: 20,
            stock: 19,
            sold: 1,
            received: 20,
            ..Slot::default()
        }
    }

    #[test]
    fn a_machine_that_cannot_sell_says_why() {
        let list = MachineList {
            height: 9,
            machines: vec![MachineView {
                machine: Some(Machine {
                    id: "m1".into(),
                    site: "alpha".into(),
                    incarnation: 1,
                    ..Machine::default()
                }),
                slots: vec![slot("A1")],
                not_sellable: "no heartbeat".into(),
                ..MachineView::default()
            }],
            next: "m1".into(),
        };
        let expected = "\
MACHINE  SITE   SELLS             HEARTBEAT  VEND  QUEUE  RUN
m1       alpha  no: no heartbeat  -          -         0    1

MACHINE  SLOT  PRODUCT    STOCK  HELD  SOLD  SHRINKAGE  OF  SERVED
m1       A1    club-mate     19     0     1          0  20  -
more with --after m1
";
        assert_eq!(human(&list), expected);
    }

    #[test]
    fn a_slot_that_the_agent_cannot_serve_is_seen() {
        let list = MachineList {
            machines: vec![MachineView {
                machine: Some(Machine {
                    served: Some(ServedSlots {
                        slots: vec!["A1".into()],
                    }),
                    ..Machine::default()
                }),
                slots: vec![slot("A1"), slot("A4")],
                ..MachineView::default()
            }],
            ..MachineList::default()
        };
        let shown = human(&list);
        let last = |slot: &str| {
            let start = format!("m1       {slot} ");
            let mut lines = shown.lines();
            lines.find(|line| line.starts_with(&start)).unwrap()
        };
        assert!(last("A1").ends_with("yes") && last("A4").ends_with("no"));
    }
}
