//! `text_key.share`: a data custodian hands keys to one that lacks them, or completes a handover.

use dctrl_proto::v1::{Refusal, TextKey, TextKeyShare};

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

    const COST: u64 = 500;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.shares.len() <= SHARES_MAX, || {
            invalid("shares", reason!("text_key.shares", max = SHARES_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        Ok(nodes::name(view.state, caller))
    }

    fn execute(self, by: String, scope: &mut Scope<'_>, _: &Caller) -> String {
        for share in self.shares {
            let found = texts::text_key(scope, &share.key_id);
            let named_for =
                |key: &TextKey| texts::custodians_at(scope, &texts::site_of_key(scope, key));
            let was_given = |key: &TextKey| {
                custodians::was_given(&scope.view(), &by, &key.wraps, || named_for(key))
            };
            let Some(before) = found.filter(was_given) else {
                continue;
            };
            let named = named_for(&before);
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
