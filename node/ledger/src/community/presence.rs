//! Who lets others see that they are connected. Who is connected never enters the ledger.

use dctrl_proto::v1::{MemberId, PresenceSet, PresentList, Refusal, SiteId};

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;

const HIDDEN: &[u8] = b"presence-hidden/";

pub(crate) static FEATURE: Feature = Feature {
    name: "presence",
    tables: &[&[HIDDEN]],
    actions: actions![PresenceSet],
    ..Feature::NONE
};

impl Action for PresenceSet {
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, _: &View<'_>, caller: &Caller) -> Result<MemberId, Refusal> {
        Ok(caller.member_id()?.to_owned())
    }

    fn execute(self, member_id: MemberId, scope: &mut Scope<'_>, _: &Caller) -> String {
        if self.hidden {
            scope.put(text(HIDDEN, &member_id), &true);
        } else {
            scope.delete(text(HIDDEN, &member_id));
        }
        member_id.into()
    }
}

/// The `connected` members who belong to a site. Hidden members appear absent, even to officers.
///
/// # Errors
/// DENIED for non-members, whether or not the site exists.
pub fn present(
    state: &dyn StateRead,
    reader: &Reader,
    principal: &str,
    site_id: &SiteId,
    mut connected: Vec<MemberId>,
) -> Result<PresentList, Refusal> {
    audience::require_known(reader)?;
    let belongs = |id: &MemberId| rights::belongs(state, id, site_id);
    let hides = |id: &str| state.get(&text(HIDDEN, id)).is_some();
    let own = principal.strip_prefix("member/");
    ensure(
        *reader == Reader::Officer || own.is_some_and(|id| belongs(&id.into())),
        || denied(reason!("reader.role/presence")),
    )?;
    connected.retain(|id| belongs(id) && !hides(id));
    Ok(PresentList {
        member_ids: connected,
        hidden: own.is_some_and(hides),
    })
}
