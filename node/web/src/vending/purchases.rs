//! The part of a member's page that lists their latest purchases.

use dctrl_proto::v1::{ListRequest, Member, Vend, dctrl_server::Dctrl};
use dctrl_ui::{features::vend, format::money};
use maud::{Markup, html};

use crate::common::{current_user::Holder, error::Fault};

/// Purchases that are shown.
const BOUGHT_MAX: usize = 6;

/// Who sees the vends of others finds the own ones among so many.
const LOOKED_AT: u32 = 200;

pub(crate) async fn bought(holder: &Holder, member: &Member) -> Result<Markup, Fault> {
    let own_alone = u32::try_from(BOUGHT_MAX).unwrap_or(LOOKED_AT);
    let question = ListRequest {
        limit: if holder.has_desk() {
            LOOKED_AT
        } else {
            own_alone
        },
        ..ListRequest::default()
    };
    let vends = holder
        .ask(question, |to, it| to.list_vends(it))
        .await?
        .vends;
    let own = vends.into_iter().filter(|vend| vend.member_id == member.id);
    let own: Vec<Vend> = own.take(BOUGHT_MAX).collect();
    if own.is_empty() {
        return Ok(html! {});
    }
    let ids = own.iter().map(|vend| vend.product_id.clone()).collect();
    let products = holder.site().products(ids).await?;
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
                        span class="what" { (name(vend)) " for " (money::sats(vend.price_sats)) }
                        (vend::stage(vend).mark())
                    }
                }
            }
            // No script renews the page of a session.
            @if holder.session.is_some() { a class="act third" href="/me" { "Look again" } }
        }
    })
}
