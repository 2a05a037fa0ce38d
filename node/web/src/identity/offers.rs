//! Offers that wait for a member's consent, as the member and the site see them.

use dctrl_proto::v1::Refusal;
use dctrl_ui::components::form;
use dctrl_ui::features::{names::Names, offer};
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::CurrentUser, time};

register! { section(MyPage::Home, 10, |user| Box::pin(to_answer(user))); }

/// The offers that the user has to answer.
async fn to_answer(user: &CurrentUser) -> Result<Markup, Refusal> {
    let own = [format!("{}/", user.member.id)].into();
    let offers = user.records_by_id("offer", own).await?.offers;
    Ok(html! {
        @for one in offers.iter().filter(|one| !one.accepted) {
            @let body = json!({"offer_id": one.id});
            section class="offer" {
                h2 { (t!("to-do-asks-for-your-consent", name = one.offered_by)) }
                p { (offer::terms(&Names::default(), one)) }
                p class="quiet" { (t!("offers-nothing-changes-unless-you")) " " (t!("offers-end-of-offer")) " " (time::relative(one.expires_at_ms)) "." }
                div class="acts" {
                    (form::button("offer.accept", &body, &t!("membership-accept-label")))
                    (form::button("offer.decline", &body, &t!("membership-decline")))
                }
            }
        }
    })
}
