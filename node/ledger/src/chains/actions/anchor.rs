//! `chains.anchor`: a quorum of the chain's nodes has signed it, so whoever brings it adds nothing.

use dctrl_consensus::Certificate;
use dctrl_proto::side::anchor_key;
use dctrl_proto::v1::{Anchor, ChainsAnchor, Refusal, SideChain};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, unauth};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::{chains, replay};

impl Action for ChainsAnchor {
    type Plan = (SideChain, Anchor);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("name", &self.name)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<Self::Plan, Refusal> {
        let chain = chains::find(view.state, &self.name)?;
        let (roster, id) = (replay::roster(0, &chain.nodes), replay::cluster(&chain.id));
        let holds = |it: &Certificate| roster.is_some_and(|roster| it.verify(&roster, &id).is_ok());
        let certificate = Certificate::decode(&self.certificate).ok().filter(holds);
        let header = certificate
            .ok_or_else(|| {
                unauth(
                    "chain.certificate",
                    "The chain's nodes have not signed this.",
                )
            })?
            .header;
        // Half of the pause leaves room for clocks, and bounds what a chain adds to this state.
        let is_new = chain.anchor.as_ref().is_none_or(|last| {
            last.height < header.index
                && last.time_ms + 500 * u64::from(chain.anchor_s) <= view.time_ms
        });
        ensure(is_new && !chain.closed, || {
            aborted(
                "chain.anchor",
                "A later block is anchored, or one just now, or the chain is closed.",
            )
        })?;
        let anchor = Anchor {
            height: header.index,
            header: header.hash().0.to_vec(),
            time_ms: view.time_ms,
        };
        Ok((chain, anchor))
    }

    fn execute(self, (mut chain, anchor): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put(anchor_key(&chain.name, anchor.height).into_bytes(), &anchor);
        chain.anchor = Some(anchor);
        chains::save(scope, chain)
    }
}
