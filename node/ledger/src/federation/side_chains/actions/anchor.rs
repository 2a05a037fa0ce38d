//! `chains.anchor`: a quorum of the side chain's nodes has signed it, so whoever brings it adds
//! nothing.

use dctrl_consensus::Certificate;
use dctrl_proto::side::{self, anchor_key};
use dctrl_proto::v1::{Anchor, ChainsAnchor, Refusal, SideChain};

use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, unauth};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::federation::side_chains;
use crate::identity::nodes::consensus;

impl Action for ChainsAnchor {
    type Plan = (SideChain, Anchor);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("name", &self.name)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<Self::Plan, Refusal> {
        let chain = side_chains::find(view.state, &self.name)?;
        let roster = consensus::roster(0, &chain.nodes);
        // Protocol version 3 has first terms only, and would charge for the extra read.
        let id = match chain.term_ms {
            0 => consensus::cluster(&chain.id),
            _ => consensus::cluster(&side::id(&tables::meta(view.state).cluster, &chain.term())),
        };
        let holds = |it: &Certificate| roster.is_some_and(|roster| it.verify(&roster, &id).is_ok());
        let certificate = Certificate::decode(&self.certificate).ok().filter(holds);
        let header = certificate
            .ok_or_else(|| unauth(reason!("chain.certificate")))?
            .header;
        let is_new = chain
            .anchor
            .as_ref()
            .is_none_or(|last| last.height < header.index);
        ensure(is_new && !chain.closed, || {
            aborted(reason!("chain.anchor/outdated"))
        })?;
        let anchor = Anchor {
            height: header.index,
            header: header.hash().0.to_vec(),
            time_ms: view.time_ms,
        };
        Ok((chain, anchor))
    }

    fn execute(self, (mut chain, anchor): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        // This bounds what a side chain adds to the state; half of the pause leaves room for
        // clocks. The guard cannot tell: before an action is ordered it knows only the last block's
        // time.
        let interval_s = side_chains::anchors::interval_s(scope, &chain);
        let pause_ms = 500 * u64::from(interval_s);
        if chain
            .anchor
            .iter()
            .any(|last| anchor.time_ms < last.time_ms + pause_ms)
        {
            return String::new();
        }
        side_chains::anchors::count(scope, &chain);
        scope.put(
            anchor_key(&chain.term(), anchor.height).into_bytes(),
            &anchor,
        );
        chain.anchor = Some(anchor);
        side_chains::save(scope, chain)
    }
}
