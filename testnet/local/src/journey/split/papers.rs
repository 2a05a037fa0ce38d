//! A contract as programs see it, and as a file.

use std::fs;

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, ContractState, FollowRequest, GetContractRequest};
use prost::Message;
use serde_json::json;

use crate::cli::Cli;
use crate::federation::Federation;
use crate::journey::fittings::{LIMIT, run};
use crate::story::Story;
use crate::wait::within;
use crate::web;

/// Reads the newest version and signs it; a stream tells that it is in force then.
pub(super) async fn sign(federation: &Federation, id: &str, member: &str) -> Result<()> {
    let shown = federation
        .cli()
        .line(&format!("contracts show {id} --key keys/{member}.key"))
        .await?;
    let (digest, height) = (
        shown["versions"][0]["digest"]
            .as_str()
            .context("no digest")?,
        shown["height"].as_u64().context("no height")?,
    );
    let wanted = FollowRequest {
        after_height: height,
        after_sub_index: u32::MAX,
        topics: vec!["contract".into()],
        ..FollowRequest::default()
    };
    let mut told = federation
        .client_of(2)
        .grpc()
        .follow(wanted)
        .await?
        .into_inner();
    run(
        federation,
        &[&format!(
            "contracts sign {id} {} --key keys/{member}.key",
            &digest[..16]
        )],
    )
    .await?;
    let frame = within(LIMIT, "the contract's change", async {
        Ok(told.message().await?)
    })
    .await?
    .context("the stream has ended")?;
    let event = BusBody::decode(frame.body.as_slice())?.event;
    ensure!(
        matches!(&event, Some(Event::Contract(it)) if it.state() == ContractState::Active),
        "{event:?}"
    );
    Ok(())
}

/// Gives what is said of a copy in which a share was changed.
pub(super) async fn prove(federation: &Federation, id: &str, story: &mut Story) -> Result<String> {
    story.step("REST and gRPC give the same, whole and by fields");
    let token = format!(
        "Bearer {}",
        federation.cli().run(&["key", "token"]).await?.ok()?.trim()
    );
    for fields in ["", "state,current.terms.shares"] {
        let request = GetContractRequest {
            id: id.to_owned(),
            fields: vec![fields.to_owned()],
            version: 0,
        };
        let by_grpc = json!(
            federation
                .client_of(0)
                .grpc()
                .get_contract(request)
                .await?
                .into_inner()
        );
        let url = format!(
            "{}api/v1/contracts/{id}?fields={fields}",
            federation.pages_url(0)
        );
        let by_rest = web::ask("GET", &url, &[("authorization", &token)], "")?.body;
        ensure!(
            ["contract", "versions"]
                .iter()
                .all(|part| by_rest[part] == by_grpc[part]),
            "{by_rest} is not {by_grpc}"
        );
        ensure!(
            by_rest["contract"]["state"] == "Active"
                && (by_rest["contract"]["id"] == id) == fields.is_empty(),
            "{by_rest}"
        );
    }

    story.step(
        "Alice's copy verifies with nothing but the genesis file, and a changed one does not",
    );
    verify_copy(federation, id).await
}

async fn verify_copy(federation: &Federation, id: &str) -> Result<String> {
    run(
        federation,
        &[&format!(
            "contracts export {id} copy.json --key keys/alice.key"
        )],
    )
    .await?;
    let (settings, file) = (
        federation.dir().join("offline.toml"),
        federation.dir().join("copy.json"),
    );
    fs::write(&settings, "genesis = 'genesis.json'\n")?;
    let offline = Cli::new(federation.cli().program().to_owned()).with_config(settings);
    let checked = offline.line("contracts verify copy.json").await?;
    ensure!(
        checked["attested"]["signed"].as_u64() >= Some(3)
            && checked["version"]["signatures"].as_array().map(Vec::len) == Some(3),
        "{checked}"
    );
    let (copy, mut said) = (fs::read_to_string(&file)?, String::new());
    for (was, now) in [
        ("\"member_id\": \"operator\"", "\"member_id\": \"mallory\""),
        ("\"per_mille\": 400", "\"per_mille\": 900"),
    ] {
        fs::write(&file, copy.replace(was, now))?;
        let refused = offline
            .run(&["contracts".as_ref(), "verify".as_ref(), file.as_os_str()])
            .await?;
        ensure!(
            refused.code != 0 && refused.err.contains("contract.copy"),
            "a copy with {now}: {refused:?}"
        );
        said = refused.err.trim().to_owned();
    }
    Ok(said)
}
