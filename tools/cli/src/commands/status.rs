//! `dctrl status`

use dctrl_proto::v1::{GetStatusRequest, Status};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::{
    safe::printable,
    text::{self, short, time},
};

use crate::{context::Context, failure::Failure};

/// Shows the status of one node, and of the federation as that node sees it.
///
/// # Errors
/// If no node answers.
pub async fn run(context: &mut Context) -> Result<(), Failure> {
    let answer = context
        .nodes
        .query(async |mut client| client.get_status(GetStatusRequest {}).await)
        .await?;
    context.out.answer(&answer, human)
}

fn human(status: &Status) -> String {
    let mut text = format!(
        "{}{}, cluster {}\nnode {} ({}), version {}\n",
        printable(&status.federation),
        if status.network.is_empty() {
            String::new()
        } else {
            format!(" on {}", status.network)
        },
        short(&status.cluster),
        printable(&status.node),
        status.node_index,
        status.version,
    );
    text += &format!(
        "height {}, final {}, round {}, at {}\nstate {}  pool {}  undecided events {}\n",
        status.height,
        status.final_height,
        status.round,
        time(status.time_ms),
        short(&status.state_digest),
        status.pool,
        status.undecided_events,
    );
    match &status.chain_tip {
        Some(tip) => text += &format!("chain tip {} {}\n", tip.height, short(&tip.hash)),
        None if status.network.is_empty() => {}
        None => text += "chain tip not agreed yet\n",
    }
    for backend in &status.chain_backends {
        text += &format!("backend {}\n", printable(backend));
    }
    for rate in &status.rates {
        let price = printable(&text::rate(rate));
        text += &format!("rate {price}, agreed at height {}\n", rate.height);
    }
    if status.is_standby {
        text += "this node is a standby, and has no vote\n";
    }
    if !status.peers.is_empty() || !status.standbys.is_empty() {
        text += &peers(status).to_string();
    }
    for actor in status.actors.iter().filter(|one| one.lag_ms >= 1_000) {
        text += &format!(
            "{} is busy with block {} for {} ms\n",
            printable(&actor.name),
            actor.height,
            actor.lag_ms
        );
    }
    for alert in &status.alerts {
        text += &format!("alert: {}\n", printable(alert));
    }
    text
}

fn peers(status: &Status) -> Table {
    let mut table = Table::new(&["PEER", ">INDEX", "REACHABLE", ">HEARD", ">EVENT", "FORKED"]);
    for peer in &status.peers {
        table.row([
            peer.name.clone(),
            peer.index.to_string(),
            yes(peer.reachable),
            heard(peer.last_heard_ms_ago),
            peer.last_event_sequence.to_string(),
            yes(peer.forked),
        ]);
    }
    for peer in &status.standbys {
        table.row([
            format!("{} (standby)", peer.name),
            peer.index.to_string(),
            yes(peer.reachable),
            heard(peer.last_heard_ms_ago),
            "-".to_owned(),
            "-".to_owned(),
        ]);
    }
    table
}

/// A node that has never been heard from is reported with the largest number.
fn heard(ms_ago: u64) -> String {
    match ms_ago {
        u64::MAX => "never".to_owned(),
        _ => format!("{ms_ago} ms ago"),
    }
}

pub(crate) fn yes(is: bool) -> String {
    if is { "yes" } else { "no" }.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::{ChainTip, PeerStatus};

    #[test]
    fn a_status_names_heights_peers_and_alerts() {
        let status = Status {
            federation: "demo".into(),
            cluster: vec![0xaa; 32],
            network: "regtest".into(),
            node: "alpha".into(),
            version: "0.1.0".into(),
            height: 12,
            final_height: 11,
            round: 40,
            time_ms: 1_750_000_000_000,
            state_digest: vec![0xbb; 32],
            chain_tip: Some(ChainTip {
                height: 7,
                hash: vec![0xcc; 32],
                votes: Vec::new(),
            }),
            peers: vec![
                PeerStatus {
                    name: "bravo".into(),
                    index: 1,
                    reachable: true,
                    last_heard_ms_ago: 15,
                    last_event_sequence: 99,
                    ..PeerStatus::default()
                },
                PeerStatus {
                    name: "charlie".into(),
                    index: 2,
                    last_heard_ms_ago: u64::MAX,
                    last_event_sequence: -1,
                    ..PeerStatus::default()
                },
            ],
            alerts: vec!["disk nearly full".into()],
            chain_backends: vec!["chain.backend[0]: at block 7, followed".into()],
            ..Status::default()
        };
        let expected = "\
demo on regtest, cluster aaaaaaaaaa…
node alpha (0), version 0.1.0
height 12, final 11, round 40, at 2025-06-15T15:06:40.000Z
state bbbbbbbbbb…  pool 0  undecided events 0
chain tip 7 cccccccccc…
backend chain.backend[0]: at block 7, followed
PEER     INDEX  REACHABLE      HEARD  EVENT  FORKED
bravo        1  yes        15 ms ago     99  no
charlie      2  no             never     -1  no
alert: disk nearly full
";
        assert_eq!(human(&status), expected);
    }
}
