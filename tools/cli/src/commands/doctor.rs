//! `dctrl doctor`: lists what needs attention, and the command for each. The admin start page does
//! the same in a browser.

use dctrl_proto::{
    action::Payload,
    site::{Permission, permits},
    v1::{
        CallerReply, GetCallerRequest, GetStatusRequest, ListContractsRequest, ListRequest,
        PayoutState, SlotRestock, Vend, VendResolve,
    },
};
use dctrl_ui::features::{cover, offer};
use dctrl_ui::terminal::{
    table::printable,
    text::{plain, sats},
};
use serde::Serialize;

use super::{club, decisions, sites};
use crate::{clubs, context::Context, failure::Failure};

/// Rows of each list that are looked at.
const ROWS: u32 = 1000;

/// Something that needs somebody.
#[derive(Debug, Serialize)]
struct Need {
    /// What is the matter.
    what: String,
    /// What to do about it; empty if the words say it.
    command: String,
}

/// Runs `dctrl doctor`.
///
/// # Errors
/// A refusal, or no node.
pub async fn run(context: &mut Context) -> Result<(), Failure> {
    let mut needs = alerts(context).await?;
    needs.extend(decided(context).await?);
    // Who is no member, or not known as one, is shown all that the node shows them.
    let asked = context
        .nodes
        .query(async |mut client| client.get_caller(GetCallerRequest::default()).await);
    let caller = asked
        .await
        .ok()
        .map(|answer| answer.reply)
        .filter(|it| it.member.is_some());
    if caller.as_ref().is_none_or(CallerReply::is_officer) {
        needs.extend(of_cover(context).await?);
        needs.extend(payouts(context).await?);
        needs.extend(of_federation(context).await?);
    }
    needs.extend(machines(context, caller.as_ref()).await?);
    needs.extend(losses(context).await?);
    if let Some(caller) = &caller {
        needs.extend(offers(context, caller).await?);
        needs.extend(contracts(context, caller).await?);
        needs.extend(of_programs(context, caller).await?);
    }
    needs.extend(of_clubs(context, &caller.unwrap_or_default()).await?);
    // The node's alerts have the alarms of machines, too.
    let mut seen = std::collections::BTreeSet::new();
    needs.retain(|one| seen.insert((one.what.clone(), one.command.clone())));
    context.out.show(&needs, |needs| words(needs))
}

fn need(what: impl Into<String>, command: impl Into<String>) -> Need {
    Need {
        what: what.into(),
        command: command.into(),
    }
}

fn rows() -> ListRequest {
    ListRequest {
        limit: ROWS,
        ..ListRequest::default()
    }
}

async fn alerts(context: &Context) -> Result<Vec<Need>, Failure> {
    let status = context
        .nodes
        .query(async |mut client| client.get_status(GetStatusRequest {}).await)
        .await?
        .reply;
    Ok(status.alerts.into_iter().map(|one| need(one, "")).collect())
}

/// A gap in the cover, debts near their limit, or that the protocol version checks neither.
async fn of_cover(context: &Context) -> Result<Vec<Need>, Failure> {
    if let Some(it) = super::debts::load(context).await? {
        let alerts = cover::alerts(&it).into_iter();
        return Ok(alerts
            .map(|what| need(plain(&what), "dctrl debts list"))
            .collect());
    }
    let warning = cover::unprotected(context.protocol_version().await?);
    Ok(vec![need(warning, "dctrl nodes upgrade")])
}

async fn offers(context: &Context, caller: &CallerReply) -> Result<Vec<Need>, Failure> {
    let mut open = super::offers::all(context).await?;
    open.retain(|one| !one.accepted && caller.member.iter().any(|it| it.id == one.member_id));
    let needs = open.iter().map(|one| {
        let what = format!(
            "{} asks for your consent: {}",
            one.offered_by,
            plain(&offer::terms(one))
        );
        need(what, format!("dctrl offers accept|decline {}", one.id))
    });
    Ok(needs.collect())
}

async fn of_clubs(context: &Context, caller: &CallerReply) -> Result<Vec<Need>, Failure> {
    let mut needs = Vec::new();
    for row in caller
        .sites
        .iter()
        .filter(|row| permits(&row.roles, Permission::Read))
    {
        if let Some((_, reply)) = clubs::if_any(clubs::club(context, &row.site_id, &[]).await)? {
            needs.extend(club::needs(&reply).map(|what| need(what, "")));
        }
    }
    Ok(needs)
}

async fn of_federation(context: &Context) -> Result<Vec<Need>, Failure> {
    let (mut needs, now_ms) = (Vec::new(), dctrl_host::clock::now_ms());
    for it in super::partners::all(context).await? {
        let words = dctrl_ui::features::partner::needs(&it, now_ms).into_iter();
        let command = |words: &str| {
            if words.ends_with("due to them") {
                format!("dctrl partners pay {}", it.id)
            } else {
                "dctrl partners list".to_owned()
            }
        };
        needs.extend(
            words.map(|words| need(format!("partner {}: {words}", it.id), command(&words))),
        );
    }
    let faults = super::federation::executors::all(context)
        .await?
        .into_iter();
    let odd = faults.filter(|it| it.quarantined_until_ms > now_ms);
    needs.extend(odd.map(|it| {
        need(
            format!("node {} had another result than the others", it.node),
            "dctrl federation faults",
        )
    }));
    Ok(needs)
}

async fn of_programs(context: &Context, caller: &CallerReply) -> Result<Vec<Need>, Failure> {
    use dctrl_ui::features::program::{health, is_unwell, trouble};
    let manages = |id: &str| {
        caller
            .sites
            .iter()
            .any(|row| row.site_id == id && permits(&row.roles, Permission::Manage))
    };
    let programs = super::programs::all(context)
        .await?
        .into_iter()
        .filter(|it| manages(&it.site_id) && !trouble(it).is_empty());
    let addons = super::addons::all(context)
        .await?
        .into_iter()
        .filter(|it| manages(&it.site_id) && is_unwell(it));
    let programs = programs.map(|it| {
        need(
            format!("program {} of {}: {}", it.id, it.site_id, trouble(&it)),
            "dctrl programs list",
        )
    });
    Ok(programs
        .chain(addons.map(|it| {
            need(
                format!("add-on {} of {}: {}", it.id, it.site_id, health(&it)),
                "",
            )
        }))
        .collect())
}

async fn contracts(context: &Context, caller: &CallerReply) -> Result<Vec<Need>, Failure> {
    let request = ListContractsRequest {
        proposed: true,
        ..ListContractsRequest::default()
    };
    let open = context
        .nodes
        .query(async |mut client| client.list_contracts(request.clone()).await)
        .await?
        .reply
        .contracts;
    let awaiting = open.iter().filter(|one| caller.is_awaited(one));
    Ok(awaiting
        .map(|one| {
            need(
                format!("the contract “{}” waits for your signature", one.title),
                format!("dctrl contracts show {}", one.id),
            )
        })
        .collect())
}

async fn decided(context: &Context) -> Result<Vec<Need>, Failure> {
    let known = decisions::known(context).await?;
    let open = known.open.iter().map(|open| {
        let approve = format!("dctrl decisions approve {}", open.id);
        let what = format!("{} proposes something to decide", open.proposed_by);
        need(what, approve)
    });
    let paused = known.rules.paused.iter().map(|pause| {
        let part = dctrl_ui::features::decisions::part(pause.part());
        let what = format!("{part} are paused by {}: {}", pause.by, pause.reason);
        need(what, format!("dctrl decisions propose-resume {part}"))
    });
    Ok(open.chain(paused).collect())
}

async fn payouts(context: &Context) -> Result<Vec<Need>, Failure> {
    let payouts = context
        .nodes
        .query(async |mut client| client.list_payouts(rows()).await)
        .await?
        .reply
        .payouts;
    let waits = |state| {
        use PayoutState::{Approved, Proposed, Signing};
        matches!(state, Proposed | Approved | Signing)
    };
    let waiting = payouts.into_iter().filter(|one| waits(one.state()));
    let needs = waiting
        .map(|one| {
            let what = format!(
                "a payout of {} waits for {}",
                sats(one.amount_sats),
                one.awaits
            );
            need(what, format!("dctrl payout review {}", one.id))
        })
        .collect();
    Ok(needs)
}

async fn losses(context: &Context) -> Result<Vec<Need>, Failure> {
    let invoices = super::lightning::known(context).await?.invoices;
    let listed = invoices.iter().filter(|one| one.needs_operator());
    Ok(listed
        .map(|one| {
            need(
                dctrl_ui::features::lightning::loss(one),
                format!("dctrl lightning dismiss {}", one.id),
            )
        })
        .collect())
}

fn to_resolve(vend: &Vend) -> Need {
    let (machine, slot) = (&vend.machine_id, &vend.slot);
    let what = format!("did it come out of {machine}, slot {slot}? Look into the machine");
    let resolve = "--outcome dispensed|credited --reason …";
    need(what, format!("dctrl vend resolve {} {resolve}", vend.id))
}

/// At the machines that the caller looks after.
async fn machines(context: &Context, caller: Option<&CallerReply>) -> Result<Vec<Need>, Failure> {
    let sites = sites::known(context).await?.sites;
    let uncertain = context
        .nodes
        .query(async |mut client| client.list_uncertain(rows()).await)
        .await?
        .reply
        .vends;
    let machines = context
        .nodes
        .query(async |mut client| client.list_machines(rows()).await)
        .await?
        .reply
        .machines;
    let mut needs = Vec::new();
    for view in machines {
        let machine = view.machine.unwrap_or_default();
        let (id, may) = (&machine.id, |action| {
            caller.is_none_or(|it| it.may(action, &machine.site, &sites))
        });
        if may(VendResolve::ACTION) {
            needs.extend(
                uncertain
                    .iter()
                    .filter(|vend| vend.machine_id == *id)
                    .map(to_resolve),
            );
        }
        if !may(SlotRestock::ACTION) {
            continue;
        }
        if !view.not_sellable.is_empty() {
            let fails = if view.door.is_some() {
                "takes no orders"
            } else {
                "does not sell"
            };
            needs.push(need(format!("{id} {fails}: {}", view.not_sellable), ""));
        }
        let alarms = view
            .condition
            .iter()
            .flat_map(dctrl_ui::features::cash::needs);
        needs.extend(alarms.map(|words| need(format!("{id}: {words}"), "")));
        let empty = view.slots.iter().filter(|slot| slot.stock + slot.held == 0);
        needs.extend(empty.map(|slot| {
            let what = format!("{id}, slot {}: no {} left", slot.slot, slot.product_id);
            let restock = "dctrl slots restock --machine";
            need(
                what,
                format!("{restock} {id} --slot {} --added N", slot.slot),
            )
        }));
    }
    Ok(needs)
}

fn words(needs: &[Need]) -> String {
    if needs.is_empty() {
        return "Nothing needs you now.\n".to_owned();
    }
    let line = |one: &Need| {
        let what = printable(&one.what);
        match one.command.is_empty() {
            true => format!("{what}\n"),
            false => format!("{what}\n    {}\n", printable(&one.command)),
        }
    };
    needs.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_need_has_its_command_below() {
        assert_eq!(words(&[]), "Nothing needs you now.\n");
        let shown = words(&[need("m1 is silent", ""), need("fill\u{1b} it", "dctrl x")]);
        assert_eq!(shown, "m1 is silent\nfill\u{fffd} it\n    dctrl x\n");
    }
}
