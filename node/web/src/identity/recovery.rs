//! Warns a member that operators want to replace their keys, and lets them object.

use dctrl_proto::v1::{MemberId, OpenDecision, decision::Kind};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::CurrentUser, error::ErrorPage};

/// Loads the open decisions that would replace the member's keys.
pub(crate) async fn recoveries(
    user: &CurrentUser,
    member_id: &MemberId,
) -> Result<Vec<OpenDecision>, ErrorPage> {
    let open = user.records(&["decision"]).await?.open;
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
