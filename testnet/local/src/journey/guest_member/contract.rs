//! What the operators of both federations do. Both are on the south's chain.

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{Partner, PayoutState};

use super::TOP_UP_SATS;
use crate::federation::Federation;
use crate::journey::fittings::{LIMIT, prints, run};
use crate::wait::until;

/// Of a node's ports.
const PARTNERS_PORT: u16 = 8;

pub(super) async fn found(north: &mut Federation, south: &Federation) -> Result<()> {
    let chain = format!(
        "http://127.0.0.1:{}",
        south.base_port() + crate::ports::CHAIN
    );
    for node in 0..4 {
        north.start_node_with(node, &[("DCTRL_NODE__CHAIN__URL", &chain)])?;
    }
    north.nodes_ready().await?;
    run(
        south,
        &[
            "decisions propose-site alpha --operator operator",
            "key new fob.key",
        ],
    )
    .await?;
    for (own, name, other) in [(&*north, "north", south), (south, "south", &*north)] {
        let endpoints = [0, 1, 2, 3]
            .map(|node| format!("127.0.0.1:{}", own.node_ports(node)[0] + PARTNERS_PORT));
        run(
            own,
            &[&format!(
                "partners card ../{name}.json --endpoint {}",
                endpoints.join(",")
            )],
        )
        .await?;
        run(other, &[&format!("partners propose {name} ../{name}.json --credit 100000 --deadline 10s --silence 24s")]).await?;
    }
    run(north, &["--key keys/alice.key submit tab.top_up {}"]).await?;
    let address = address_of(north).await?;
    south.chain()?.pay(&address, TOP_UP_SATS).await?;
    south.mine(6).await?;
    prints(north, "prove tab alice", "200,000 sats").await?;
    prints(north, "partners list", "in force").await?;
    prints(south, "partners list", "in force").await
}

async fn address_of(north: &Federation) -> Result<String> {
    let request = dctrl_proto::v1::GetTabRequest {
        member_id: "alice".into(),
        ..Default::default()
    };
    let view = north
        .client()?
        .grpc()
        .get_tab(request)
        .await?
        .into_inner()
        .tab;
    Ok(view.and_then(|it| it.tab).context("no tab")?.address)
}

/// Waits until this is due to the partner, and that from it.
async fn owes(federation: &Federation, due: (u64, u64)) -> Result<Partner> {
    until(LIMIT, format!("{due:?} to be due"), async || {
        let it: Partner = serde_json::from_value(
            federation.cli().line("partners list").await?["partners"][0].take(),
        )?;
        Ok(((it.due_to_them_sats.0, it.due_from_them_sats.0) == due).then_some(it))
    })
    .await
}

/// Returns the transaction's id.
pub(super) async fn settle(north: &Federation, south: &Federation, sats: u64) -> Result<String> {
    run(south, &["partners settle north"]).await?;
    let statements = [
        owes(north, (sats, 0)).await?.statement,
        owes(south, (0, sats)).await?.statement,
    ];
    ensure!(statements[0] == statements[1], "{statements:?}");
    prints(north, "doctor", "dctrl partners pay south").await?;
    let id = north
        .make_payout(["partners", "pay", "south"].map(str::to_owned).into())
        .await?
        .id;
    north.approve_payout(&id, 2).await?;
    for copayer in [1, 2] {
        north.sign_payout(&id, copayer).await?;
    }
    north.payout_reaches(&id, &[PayoutState::Broadcast]).await?;
    south.mine(6).await?;
    let payout = north.payout_settles(&id).await?;
    for federation in [north, south] {
        owes(federation, (0, 0)).await?;
    }
    Ok(hex::encode(payout.settled_txid))
}
