//! The part of a member's page that lists their latest purchases.

use dctrl_proto::v1::{ListRequest, Member, Vend, dctrl_server::Dctrl};
use dctrl_ui::features::{cash, vend};
use maud::{Markup, html};

use crate::common::{current_user::CurrentUser, error::ErrorPage};

/// How many purchases are shown.
const BOUGHT_MAX: usize = 6;

/// Staff see other people's vends too, so their own are searched for among this many.
const SEARCHED_MAX: u32 = 200;

pub(crate) async fn section(user: &CurrentUser, member: &Member) -> Result<Markup, ErrorPage> {
    let own_alone = u32::try_from(BOUGHT_MAX).unwrap_or(SEARCHED_MAX);
    let request = ListRequest {
        limit: if user.has_admin_access() {
            SEARCHED_MAX
        } else {
            own_alone
        },
        ..ListRequest::default()
    };
    let vends = user
        .call(request, |api, it| api.list_vends(it))
        .await?
        .vends;
    // What a site account has paid is on its statement, once the machine has answered.
    let own = vends.into_iter().filter(|vend| {
        vend.member_id == member.id
            && (vend.charge.is_none()
                || !vend::stage(vend).step.is_end()
                || vend.state() == dctrl_proto::v1::VendState::Uncertain)
    });
    let own: Vec<Vend> = own.take(BOUGHT_MAX).collect();
    if own.is_empty() {
        return Ok(html! {});
    }
    let ids = own.iter().map(|vend| vend.product_id.clone()).collect();
    let products = user.site().products(ids).await?;
    let name = |vend: &Vend| {
        let product = products.get(&vend.product_id);
        product.map_or_else(|| vend.product_id.clone(), |one| one.name.clone())
    };
    Ok(html! {
        section {
            h2 { "Bought" }
            ul class="rows" {
                @for vend in &own {
                    li {
                        span class="what" { (name(vend)) " for " (cash::price(vend)) }
                        (vend::stage(vend).mark())
                    }
                }
            }
            // No script updates the page during a password session.
            @if user.session.is_some() { a class="act third" href="/me" { "Look again" } }
        }
    })
}
