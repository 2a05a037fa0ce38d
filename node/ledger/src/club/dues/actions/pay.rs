//! `dues.pay`: from the tab to dues, or what is not needed there back.

use dctrl_proto::v1::{DuesPay, MemberId, Refusal};

use crate::club::dues::{self, money};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::{club_records, members};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{provisional, tabs};

impl Action for DuesPay {
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let id = club_records::membership(view.state, caller.member_id()?)?.member_id;
        if self.back {
            caller.require_own_key_unless(false)?;
            let has = money::credit_sats(view.state, &id);
            ensure(self.sats <= has, || precond(reason!("dues.credit", has)))?;
            provisional::require_final(view, &money::credit(&id), self.sats)?;
        } else {
            club_records::require_billed(view.state, &id)?;
            members::limits::require(view, caller, self.sats)?;
            let tab = PrepaidBalance::tab(&id);
            tabs::owns(view.state, &tab, self.sats)?;
            provisional::require_few(view, &tab.credit(), self.sats)?;
            if provisional::is_crowded(view, &money::credit(&id)) {
                provisional::require_final(view, &tab.credit(), self.sats)?;
            }
        }
        Ok(id)
    }

    fn execute(self, id: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if self.back {
            money::onto_tab(scope, &id, self.sats);
        } else {
            members::limits::count(scope, caller, self.sats);
            prepaid_balance::spend(
                scope,
                &id,
                "for dues",
                &PrepaidBalance::tab(&id),
                &money::credit(&id),
                self.sats,
            );
            dues::review(scope, &id);
        }
        id.into()
    }
}
