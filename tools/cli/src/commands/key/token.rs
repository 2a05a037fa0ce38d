//! `dctrl key token`

use clap::Args;
use dctrl_auth::{
    scopes::Scopes,
    token::{self, Terms},
};
use dctrl_host::clock;
use dctrl_proto::genesis::cluster_id;
use serde_json::json;

use crate::{context::Context, failure::Failure};

/// What a token reads.
#[derive(Args, Debug)]
pub struct ScopeArgs {
    /// Read only these topics, such as `vend.m1`, `price.` or `machine.*.status`; `!tab` denies
    /// one. May be repeated
    #[arg(long, value_name = "PATTERN")]
    scope: Vec<String>,
}

impl ScopeArgs {
    pub(crate) fn terms(self) -> Result<Terms, Failure> {
        let scopes = Scopes::try_from(self.scope)
            .map_err(|error| Failure::usage("token.scope", error.to_string()))?;
        Ok(Terms {
            scopes,
            ..Terms::fresh()
        })
    }
}

pub(super) fn show(
    context: &mut Context,
    scopes: ScopeArgs,
    once: bool,
    node: Option<&str>,
) -> Result<(), Failure> {
    let (terms, cluster) = (
        Terms {
            once,
            node: node.map(|name| name.trim().to_lowercase()),
            ..scopes.terms()?
        },
        cluster_id(context.genesis()?),
    );
    let token = token::issue_on(&terms, &context.identity()?, &cluster, clock::now());
    context
        .out
        .show(&json!({"token": token, "id": terms.id}), |_| {
            format!("{token}\n")
        })
}
