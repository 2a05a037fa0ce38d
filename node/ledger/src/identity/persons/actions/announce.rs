//! `keeper.announce`: a node's vault has a key, or a new one.

use dctrl_proto::v1::{DataKeeper, KeeperAnnounce, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;
use crate::identity::persons::custodians;

const SITES_MAX: usize = 100;

impl Action for KeeperAnnounce {
    type Plan = DataKeeper;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.mail_sites.len() <= SITES_MAX, || {
            invalid("mail_sites", reason!("keeper.sites", max = SITES_MAX))
        })?;
        self.mail_sites
            .iter()
            .try_for_each(|id| ids::id("mail_sites", id))?;
        ids::text("pages_url", &self.pages_url)?;
        ids::bytes32("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<DataKeeper, Refusal> {
        let node = nodes::name(view.state, caller);
        let before = custodians::custodian(view.state, &node).unwrap_or_default();
        ensure(before.key == self.before, || {
            aborted(reason!("keeper.before"))
        })?;
        Ok(DataKeeper {
            node,
            key: self.key.clone(),
            generation: before.generation + u64::from(self.lost),
            owes_renewal: before.owes_renewal && before.key == self.key,
            sends_mail: self.sends_mail,
            mail_sites: self.mail_sites.clone(),
            pages_url: self.pages_url.clone(),
        })
    }

    fn execute(self, custodian: DataKeeper, scope: &mut Scope<'_>, _: &Caller) -> String {
        custodians::save(scope, &custodian);
        custodian.node
    }
}
