//! Decides whether a running node may take over or rewind now, and says what that would do.

use std::{path::PathBuf, time::Duration};

use anyhow::{Context as _, bail, ensure};
use dctrl_api::Gateway;
use dctrl_ledger::query;
use dctrl_proto::v1::{Incident, RosterNode};
use dctrl_settings::Config;
use dctrl_ui::t;
use dctrl_workers::incidents::utc;

use super::{Step, lost};

/// For this long after a start, a node cannot know who else is there.
const LISTENING: Duration = Duration::from_secs(13);

/// A step that is allowed now.
pub struct Plan {
    /// The step to save before the restart.
    pub step: Step,
    /// Its consequences, as sentences for the operator.
    pub lines: Vec<String>,
    /// Whether every other node is reachable and has no newer blocks.
    pub is_certain: bool,
}

/// The genesis file that machines need after a takeover from several voters.
pub(crate) fn pinned_genesis(config: &Config) -> PathBuf {
    config.log.dir.join("genesis-after-takeover.json")
}

fn names<'r>(nodes: impl Iterator<Item = &'r RosterNode>) -> String {
    Vec::from_iter(nodes.map(RosterNode::name)).join(", ")
}

fn incident(gateway: &Gateway, id: &str) -> Option<Incident> {
    (gateway.live)()
        .incidents
        .into_iter()
        .find(|one| one.id == id)
}

/// Plans a takeover, or explains why it is not allowed. `uptime` is the time since the start.
pub fn take_over(config: &Config, gateway: &Gateway, uptime: Duration) -> anyhow::Result<Plan> {
    let (status, live, key) = (gateway.status()?, (gateway.live)(), &gateway.identity.key);
    let roster = query::roster(&gateway.store.snapshot());
    let own = roster
        .with_key(key)
        .filter(|_| super::shut_out(config).is_none())
        .context(t!("plan-this-server-is-not"))?;
    ensure!(
        !own.is_standby || roster.nodes.len() == 1,
        t!("plan-where-several-servers-vote")
    );
    let others = || roster.all().filter(|one| one.key() != key);
    ensure!(
        uptime >= LISTENING || others().count() == 0,
        t!("plan-this-server-has-only")
    );
    ensure!(
        ["quorum", "seat"]
            .iter()
            .any(|id| incident(gateway, id).is_some()),
        t!("plan-federation-works-so-there")
    );
    ensure!(
        status.height > 0 || roster.nodes.len() > 1,
        t!("recorded-incident-no-data")
    );
    let contact = |node: &RosterNode| live.peer(node.key());
    let is_heard = |node: &&RosterNode| contact(node).is_some_and(|peer| peer.reachable);
    let ahead = |node: &RosterNode| {
        contact(node).map_or(0, |peer| peer.height.saturating_sub(status.height))
    };
    if let Some(node) = others().filter(is_heard).find(|node| ahead(node) > 0) {
        bail!(t!("plan-this-server-is-still", node = node.name()));
    }
    let missing_blocks = others().map(ahead).max().unwrap_or(0);
    let (replaced, unheard) = (
        names(others().filter(|one| !one.is_standby)),
        names(others().filter(|one| one.is_standby && !is_heard(one))),
    );
    let lines = [
        Some(t!(
            "plan-goes-on-as-only",
            node = own.name(),
            time = utc(status.time_ms)
        )),
        (missing_blocks > 0)
            .then(|| t!("recorded-incident-missing-blocks", count = missing_blocks)),
        (!replaced.is_empty()).then(|| t!("plan-shut-out-until-invited", replaced = replaced)),
        (!replaced.is_empty()).then(|| t!("plan-personal-data-that-only")),
        (!unheard.is_empty()).then(|| t!("plan-make-sure-that-none", unheard = unheard)),
        (roster.nodes.len() > 1).then(|| {
            t!(
                "plan-machines-obey-no-single",
                file = pinned_genesis(config).display()
            )
        }),
    ];
    Ok(Plan {
        step: Step::TakeOver { missing_blocks },
        lines: lines.into_iter().flatten().collect(),
        is_certain: others().all(|one| is_heard(&one)),
    })
}

/// Plans to discard future-dated history, or explains why that is not possible.
pub fn rewind(config: &Config, gateway: &Gateway) -> anyhow::Result<Plan> {
    let clock = incident(gateway, "clock")
        .filter(|one| !one.command.is_empty())
        .context(t!("plan-nothing-of-this-server"))?;
    let mut lines = vec![t!(
        "plan-do-this-only-if",
        time = utc(dctrl_host::clock::now_ms())
    )];
    if !clock.is_halt {
        lines.push(t!("plan-server-asks-others-to"));
        return Ok(Plan {
            step: Step::NewDisk,
            lines,
            is_certain: true,
        });
    }
    ensure!(
        super::rewind::is_possible(&gateway.store.snapshot(), dctrl_host::clock::now_ms())?,
        t!("plan-this-server-no-longer")
    );
    let (now_ms, last_ms) = (dctrl_host::clock::now_ms(), gateway.status()?.time_ms);
    lines.extend([
        t!(
            "plan-whatever-was-entered-or",
            count = lost::count_after(&gateway.store, now_ms)?,
            days = last_ms.saturating_sub(now_ms).div_ceil(86_400_000),
            file = lost::file(config).display()
        ),
        t!(
            "plan-undo",
            file = super::rewind::undo_file(config).display()
        ),
    ]);
    Ok(Plan {
        step: Step::Rewind,
        lines,
        is_certain: true,
    })
}

/// Plans to take the seat back from a copy of this node, or explains why there is no need.
pub fn reclaim(gateway: &Gateway) -> anyhow::Result<Plan> {
    incident(gateway, "copy").context("No copy has taken this server's seat.")?;
    let line = "This server asks the others for its seat, which takes up to a minute. The copy is then \
                shut out, so make sure that it is the copy that you no longer need.";
    Ok(Plan {
        step: Step::NewDisk,
        lines: vec![line.to_owned()],
        is_certain: true,
    })
}
