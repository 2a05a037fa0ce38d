//! `person.share`: a data custodian hands keys to one that is new, or has lost its vault.

use dctrl_proto::v1::{PersonShare, Refusal, WrappedKey};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;
use crate::identity::persons::{self, custodians};

const SHARES_MAX: usize = 100;

impl Action for PersonShare {
    /// The signer's name.
    type Plan = String;

    const COST: u64 = 1_000;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.shares.len() <= SHARES_MAX, || {
            invalid("shares", reason!("person.shares", max = SHARES_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        Ok(nodes::name(view.state, caller))
    }

    fn execute(self, by: String, scope: &mut Scope<'_>, _: &Caller) -> String {
        for share in self.shares {
            let mut person = persons::person(scope, &share.member_id);
            let named = custodians::of_member(scope, &share.member_id);
            let was_given = |wraps: &[WrappedKey]| {
                custodians::was_given(&scope.view(), &by, wraps, || named.clone())
            };
            if person.version != share.version {
                let mut earlier = person.earlier.iter_mut();
                let found = earlier.find(|it| it.version == share.version);
                if let Some(wrap) = &share.wrap
                    && let Some(details) = found.and_then(|it| it.details.as_mut())
                    && was_given(&details.wraps)
                {
                    custodians::add_wrap(&mut details.wraps, wrap, &named);
                    custodians::settle(scope, person);
                }
                continue;
            }
            if !was_given(custodians::wraps(&person)) {
                continue;
            }
            if share.wrap.is_none() && person.handover && custodians::is_among(&named, &by) {
                custodians::take_over(scope, person, &by, &named);
            } else if let Some(wrap) = &share.wrap
                && let Some(details) = &mut person.details
            {
                let before = details.wraps.clone();
                custodians::add_wrap(&mut details.wraps, wrap, &named);
                if details.wraps != before {
                    custodians::settle(scope, person);
                }
            }
        }
        by
    }
}
