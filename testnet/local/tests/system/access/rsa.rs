//! A client that signs with OpenSSL, as `dctrl key add` tells it to.

use std::{fs, process::Command};

use anyhow::{Context, Result, ensure};
use dctrl_proto::{
    action::signing_bytes,
    member_key::fingerprint,
    v1::{KeyKind, SignedAction},
};
use serde_json::json;

use super::{
    cast::{Cast, Who},
    traps::answered,
};
use crate::stage::Stage;

const PSS: &str = "-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen";

fn shell(stage: &Stage, line: &str) -> Result<Vec<u8>> {
    let said = Command::new("sh")
        .args(["-c", line])
        .current_dir(stage.dir())
        .output()?;
    ensure!(
        said.status.success(),
        "{line}: {}",
        String::from_utf8_lossy(&said.stderr)
    );
    Ok(said.stdout)
}

/// Makes a key, and gives what its proof is.
async fn made(stage: &Stage, name: &str, bits: u32) -> Result<String> {
    shell(
        stage,
        &format!(
            "openssl genrsa -out {name}.pem {bits} && openssl rsa -in {name}.pem -pubout -out {name}.pub"
        ),
    )?;
    let message = stage
        .cli()
        .line(&format!("key add {name}.pub"))
        .await
        .err()
        .context("taken without a proof")?;
    let message = format!("{message:#}");
    let how = message
        .lines()
        .find(|line| line.starts_with("echo"))
        .with_context(|| message.clone())?;
    Ok(String::from_utf8(shell(
        stage,
        &how.replace("PRIVATE", name),
    )?)?)
}

pub(super) async fn all(stage: &Stage, cast: &Cast) -> Result<()> {
    let cli = stage.cli();
    let weak = cli
        .line(&format!(
            "key add weak.pub --proof {}",
            made(stage, "weak", 1024).await?
        ))
        .await;
    ensure!(
        format!("{weak:?}").contains("UNAUTH (key.strength)"),
        "{weak:?}"
    );
    cli.line(&format!(
        "key add own.pub --proof {}",
        made(stage, "own", 2048).await?
    ))
    .await?;
    let public = shell(
        stage,
        "openssl rsa -in own.pem -RSAPublicKey_out -outform DER",
    )?;
    let key = fingerprint(KeyKind::RsaPss, &public);
    let signed = |options: &str| -> Result<SignedAction> {
        let body = cast.sign(Who::Operator, "tab.top_up", &json!({}))?.body;
        fs::write(stage.dir().join("to-sign"), signing_bytes(&body))?;
        let signature = shell(stage, &format!("openssl dgst -sha256 {options} to-sign"))?;
        Ok(SignedAction {
            body,
            key: key.clone(),
            signature,
            received_at_ms: 0,
        })
    };
    let right = format!("{PSS}:32 -sign own.pem");
    answered(cast, &signed(&right)?, "").await?;
    let others = made(stage, "other", 2048).await?;
    let mut short = signed(&right)?;
    short.signature.pop();
    for wrong in [
        short,
        signed("-sign own.pem")?,
        signed(&right.replace("32", "20"))?,
        signed(&right.replace("own", "other"))?,
    ] {
        answered(cast, &wrong, "UNAUTH action.signature").await?;
    }
    exponent_one(stage, cast, &others).await?;
    cli.line(&format!("key revoke {}", hex::encode(&key)))
        .await?;
    answered(cast, &signed(&right)?, "UNAUTH action.signature").await
}

/// With it, the padded message is its own signature.
async fn exponent_one(stage: &Stage, cast: &Cast, proof: &str) -> Result<()> {
    let recover = "openssl pkeyutl -verifyrecover -inkey other.pem -pkeyopt rsa_padding_mode:none";
    let padded = shell(stage, &format!("echo {proof} | base64 -d | {recover}"))?;
    let mut public = shell(
        stage,
        "openssl rsa -in other.pem -RSAPublicKey_out -outform DER",
    )?;
    public.splice(public.len() - 5.., [2, 1, 1]);
    public[3] -= 2;
    let key = json!({"kind": "RsaPss", "key": hex::encode(fingerprint(KeyKind::RsaPss, &public)), "public": hex::encode(public)});
    let add = cast.sign(
        Who::Operator,
        "key.add",
        &json!({"key": key, "proof": hex::encode(padded)}),
    )?;
    answered(cast, &add, "UNAUTH key.proof").await
}
