//! Fills a node with history for `cargo xtask bench restart`. The actions take the usual path: they
//! are signed, admitted, ordered, applied and synced.
//!
//! Each action saves a member's record unchanged, so only the receipts make the state grow.

mod bulk;

pub use bulk::{Filling, NodeFiles, fill_bulk};

use std::path::PathBuf;

use anyhow::{Context, Result, anyhow};
use dctrl_api::Progress;
use dctrl_auth::{Identity, fresh_request_id};
use dctrl_engine::admission::Admission;
use dctrl_host::clock;
use dctrl_ledger::{StateRead, audience::Reader, query};
use dctrl_proto::v1::{MemberSet, RefusalCode, SignedAction};
use dctrl_store::Store;
use tokio::{runtime::Handle, sync::watch};

/// How many actions are submitted together.
const ACTIONS_PER_BATCH: u64 = 256;

/// How long an action stays valid. This allows for a very busy disk.
const LIFE_MS: u64 = 3_600_000;

/// What to fill a node with.
#[derive(Debug, Clone)]
pub struct Fill {
    /// How many actions.
    pub actions: u64,
    /// The key of an operator.
    pub key: PathBuf,
}

/// Submits the actions and waits until they are final. Call it on a thread that may block, inside
/// the runtime.
///
/// # Errors
/// If the key cannot be read, or an action is refused.
pub fn fill(
    order: &Fill,
    store: &Store,
    admission: &Admission,
    mut progress: watch::Receiver<Progress>,
) -> Result<u64> {
    let member = Identity::load(&order.key)?;
    let (cluster, payload) = {
        let state = store.snapshot();
        (cluster(&state)?, payload(&state)?)
    };
    let make = |_: u64| {
        let expires_at_ms = clock::now_ms() + LIFE_MS;
        member.sign_action(&cluster, fresh_request_id(), expires_at_ms, &payload)
    };
    let runtime = Handle::current();
    for first in (0..order.actions).step_by(usize::try_from(ACTIONS_PER_BATCH).unwrap_or(1)) {
        let mut rest: Vec<SignedAction> = (first..order.actions.min(first + ACTIONS_PER_BATCH))
            .map(make)
            .collect();
        loop {
            progress.borrow_and_update();
            let outcomes = admission.submit_all(&rest);
            let mut refused = Vec::new();
            for (action, outcome) in rest.into_iter().zip(outcomes) {
                match outcome {
                    Ok(_) => {}
                    Err(refusal) if refusal.code() == RefusalCode::Exhausted => {
                        refused.push(action)
                    }
                    Err(refusal) => return Err(anyhow!("{refusal}")),
                }
            }
            rest = refused;
            if rest.is_empty() {
                break;
            }
            // Room comes with the next block.
            let ended = |_| anyhow!("the pipeline has ended");
            runtime.block_on(progress.changed()).map_err(ended)?;
        }
    }
    let all = |now: &Progress| admission.is_empty() && now.final_height >= now.applied_height;
    let ended = |_| anyhow!("the pipeline has ended");
    let now = runtime.block_on(progress.wait_for(all)).map_err(ended)?;
    Ok(now.final_height)
}

/// The federation that the actions are for.
fn cluster(state: &dyn StateRead) -> Result<[u8; 32]> {
    let cluster = query::meta(state).cluster.try_into();
    cluster.ok().context("the cluster has no id")
}

/// The payload of every action.
fn payload(state: &dyn StateRead) -> Result<MemberSet> {
    let row = query::members(state, &Reader::Officer, 1, "")
        .rows
        .into_iter()
        .next();
    let row = row.context("there is no member")?;
    Ok(MemberSet {
        home_site_id: "".into(),
        member: Some(row),
        keep_name: false,
    })
}
