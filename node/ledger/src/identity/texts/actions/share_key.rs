//! `text_key.share`: a data custodian hands keys to one that lacks them, or completes a handover.

use dctrl_proto::v1::{Refusal, TextKeyShare};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::persons::custodians;
use crate::identity::{nodes, texts};

const SHARES_MAX: usize = 100;

impl Action for TextKeyShare {
    /// The signer's name.
    type Plan = String;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.shares.len() <= SHARES_MAX, || {
            invalid(
                "text_key.shares",
                "shares",
                format!("At most {SHARES_MAX} at once."),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        Ok(nodes::name(view.state, caller))
    }

    fn execute(self, by: String, scope: &mut Scope<'_>, _: &Caller) -> String {
        for share in self.shares {
            let found = texts::text_key(scope, &share.key_id);
            let Some(before) = found.filter(|key| custodians::was_given(&by, &key.wraps)) else {
                continue;
            };
            let named = texts::custodians_at(scope, &texts::site_of_key(scope, &before));
            let mut key = before.clone();
            match &share.wrap {
                Some(wrap) => custodians::add_wrap(&mut key.wraps, wrap, &named),
                None if custodians::is_among(&named, &by) => {
                    custodians::drop_former(scope, &mut key.wraps, &named);
                    key.retired |= key.wraps != before.wraps;
                }
                None => {}
            }
            if key != before {
                texts::save(scope, &key);
            }
        }
        by
    }
}
