//! Warns a member that operators want to replace their keys, and lets them object.

use dctrl_proto::v1::{OpenDecision, decision::Kind};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::Holder, error::Fault};

/// Keys that are about to take the member's place.
pub(crate) async fn recoveries(
    holder: &Holder,
    member_id: &str,
) -> Result<Vec<OpenDecision>, Fault> {
    let open = holder.facts(&["decision"]).await?.open;
    let of = |one: &OpenDecision| match one.decision.as_ref().and_then(|it| it.kind.as_ref()) {
        Some(Kind::Recovery(it)) => it.member_id == member_id,
        _ => false,
    };
    Ok(open.into_iter().filter(of).collect())
}

pub(crate) fn objection(open: &OpenDecision) -> Markup {
    html! {
        section {
            h2 { "Is somebody taking your place?" }
            p {
                "Operators have been told that you have lost your keys, and want to give your "
                "tab to another one. If that is not so, object. Until it is settled, nothing "
                "leaves your tab."
            }
            (form::button("decision.withdraw", &json!({"decision_id": open.id}), "I object"))
        }
    }
}
