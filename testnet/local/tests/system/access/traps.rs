//! Mistakes that systems of this kind have made.
//!
//! That each request has exactly one answer, `ways` checks of every one. Short packets are in
//! `malformed`, and a hold that is captured twice is in the ledger's tests of tabs.

use anyhow::{Result, ensure};
use dctrl_proto::{
    action::signing_bytes,
    v1::{ActionBody, SignedAction},
};
use dctrl_testnet::web;
use prost::Message;
use serde_json::{Value, json};

use super::cast::{Cast, Who};
use crate::stage::Stage;
use crate::ways::WAYS;

pub(super) async fn all(stage: &Stage, cast: &Cast) -> Result<()> {
    no_money_comes_of_nothing(stage, cast).await?;
    a_signature_counts_once_and_for_all_that_it_covers(stage, cast).await?;
    what_is_unknown_or_foreign_is_no_success(cast).await?;
    no_signature_is_magic(cast).await?;
    ids_are_no_paths(cast).await
}

/// On every transport.
pub(super) async fn answered(cast: &Cast, action: &SignedAction, expected: &str) -> Result<()> {
    for way in WAYS {
        let said = cast.ways.submit(way, action).await?;
        ensure!(said == expected, "{way:?}: {said:?}, not {expected:?}");
    }
    Ok(())
}

fn gift(sats: impl Into<Value>) -> Value {
    json!({"to_member_id": "siteguest", "sats": sats.into()})
}

pub(super) async fn balance(stage: &Stage, id: &str) -> Result<Value> {
    Ok(stage.cli().line(&format!("tab show {id}")).await?["tab"]["balance_sats"].take())
}

fn changed(action: &SignedAction, change: fn(&mut ActionBody)) -> Result<SignedAction> {
    let mut body = ActionBody::decode(&*action.body)?;
    change(&mut body);
    Ok(SignedAction {
        body: body.encode_to_vec(),
        ..action.clone()
    })
}

async fn no_money_comes_of_nothing(stage: &Stage, cast: &Cast) -> Result<()> {
    for sats in [0, 1 << 63, u64::MAX] {
        answered(
            cast,
            &cast.sign(Who::Member, "tab.transfer", &gift(sats))?,
            "INVALID tab.amount",
        )
        .await?;
    }
    answered(
        cast,
        &cast.sign(Who::SiteMember, "tab.transfer", &gift(1))?,
        "PRECOND tab.balance",
    )
    .await?;
    ensure!(balance(stage, "siteguest").await? == 0);
    Ok(())
}

async fn a_signature_counts_once_and_for_all_that_it_covers(
    stage: &Stage,
    cast: &Cast,
) -> Result<()> {
    stage
        .cli()
        .line("tab cash alice --sats 1000 --reason cash")
        .await?;
    let signed = cast.sign(Who::Member, "tab.transfer", &gift(7))?;
    answered(cast, &signed, "").await?;
    let changes: [fn(&mut ActionBody); 4] = [
        |body| body.name = "refund.request".into(),
        |body| body.request_id[0] ^= 1,
        |body| body.expires_at_ms += 1,
        |body| body.payload.extend([0x10, 9]),
    ];
    for change in changes {
        answered(cast, &changed(&signed, change)?, "UNAUTH action.signature").await?;
    }
    ensure!(balance(stage, "siteguest").await? == 7);
    Ok(())
}

async fn what_is_unknown_or_foreign_is_no_success(cast: &Cast) -> Result<()> {
    let signed = cast.sign(Who::Operator, "tab.top_up", &json!({}))?;
    for (mut action, expected) in [
        (
            changed(&signed, |body| body.name = "tab.mint".into())?,
            "NOTFOUND action.name",
        ),
        (
            changed(&signed, |body| body.cluster[0] ^= 1)?,
            "UNAUTH action.cluster",
        ),
    ] {
        action.signature = cast.keys[&Who::Operator]
            .sign(&signing_bytes(&action.body))
            .to_vec();
        answered(cast, &action, expected).await?;
    }
    Ok(())
}

async fn no_signature_is_magic(cast: &Cast) -> Result<()> {
    let signed = cast.sign(
        Who::Machine,
        "vend.quote",
        &json!({"machine_id": "m1", "slot": "A1"}),
    )?;
    for length in [64, 65, 256] {
        for pattern in [&[0][..], &[0xff], b"#machine", &signed.key] {
            let signature = pattern.iter().copied().cycle().take(length).collect();
            answered(
                cast,
                &SignedAction {
                    signature,
                    ..signed.clone()
                },
                "UNAUTH action.signature",
            )
            .await?;
        }
    }
    // Under a key of small order one signature holds for everything.
    let weak = json!({"id": "weak", "key": "00".repeat(32), "status": "Active"});
    answered(
        cast,
        &cast.sign(Who::Operator, "member.set", &json!({"member": weak}))?,
        "INVALID key.point",
    )
    .await?;
    let weak = json!({"id": "weak", "key": "00".repeat(32), "curve_key": "01".repeat(32)});
    answered(
        cast,
        &cast.sign(Who::Operator, "machine.set", &json!({"machine": weak}))?,
        "INVALID key.point",
    )
    .await
}

async fn ids_are_no_paths(cast: &Cast) -> Result<()> {
    for id in ["../node.key", "alpha/operator", "a' OR '1'='1"] {
        let site = json!({"site": {"id": id, "name": "x"}});
        answered(
            cast,
            &cast.sign(Who::Operator, "site.set", &site)?,
            "INVALID id.format",
        )
        .await?;
    }
    Ok(())
}

/// Who waits in vain is told so, as a program reads it.
pub(super) async fn without_a_quorum(stage: &mut Stage, cast: &Cast) -> Result<()> {
    stage.kill_nodes(&[1, 2, 3]);
    let action = cast.sign(Who::Member, "tab.top_up", &json!({}))?;
    let request = json!({"action": action, "wait_for": "Final", "timeout_ms": 200});
    let answer = web::post(&format!("{}actions", cast.ways.rest), &request)?;
    ensure!(
        answer.status == 504 && !answer.text("rule").is_empty(),
        "{answer:?}"
    );
    let said = stage
        .cli()
        .run(&["submit", "tab.top_up", "{}", "--timeout", "1", "--json"])
        .await?;
    let report: Value = serde_json::from_str(&said.out)?;
    ensure!(
        said.code == 5 && report["error"]["code"] == "DEADLINE",
        "{said:?}"
    );
    Ok(())
}
