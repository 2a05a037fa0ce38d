//! `dctrl submit`: any action there is, with its payload as JSON.

use std::{
    fs,
    io::{self, Read},
};

use anyhow::Context as _;
use clap::Args;
use dctrl_proto::action;

use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, describe, submit_encoded},
};

/// What to sign.
#[derive(Args, Clone, Debug)]
pub struct AnyArgs {
    /// The action's name; `dctrl actions` lists them all, with examples
    name: String,
    /// The payload as JSON, `@FILE` to read it from a file, or `-` for standard input
    #[arg(default_value = "{}", hide_default_value = true)]
    body: String,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl submit`.
///
/// # Errors
/// If the body is not valid for that action, and as [`submit_encoded`].
pub async fn run(context: &mut Context, args: AnyArgs) -> Result<(), Failure> {
    let action = action::find(&args.name).map_err(Failure::Refused)?;
    let payload = action.payload_from_json(&read(&args.body)?);
    let payload = payload.map_err(Failure::Refused)?;
    let outcome = submit_encoded(context, &args.submit, action, payload).await?;
    context
        .out
        .answer(&outcome, |outcome| describe(action.name, outcome))
}

fn read(body: &str) -> anyhow::Result<String> {
    if body == "-" {
        let mut text = String::new();
        let read = io::stdin().lock().read_to_string(&mut text);
        read.context("cannot read the payload from standard input")?;
        return Ok(text);
    }
    match body.strip_prefix('@') {
        Some(path) => fs::read_to_string(path).with_context(|| format!("cannot read {path}")),
        None => Ok(body.to_owned()),
    }
}
