//! The list of a member's contracts, and those that are waiting for their signature.

pub(super) mod detail;
pub(super) mod draft;

use axum::response::Response;
use dctrl_proto::v1::{
    Contract, ContractKind, ListContractsRequest, MemberId, Refusal, dctrl_server::Dctrl,
};
use dctrl_ui::features::contract;
use dctrl_ui::features::names::Names;
use maud::{Markup, html};

use super::navigation;
use crate::common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams};

pub(crate) const PATH: &str = "/me/contracts";

register! {
    member(PATH, ANY, get(page)).help("club/contracts")
        .community(40, "contracts", || t!("contracts-contracts"));
    section(MyPage::Home, 20, |user| Box::pin(to_sign(user)));
    search_link("contract", |_, hit| Some(format!("{PATH}/{}", hit.id)));
}

fn kind_name(kind: ContractKind) -> String {
    match kind {
        ContractKind::Membership | ContractKind::Unspecified => t!("contracts-membership"),
        ContractKind::Hosting => t!("contracts-hosting"),
        ContractKind::RevenueShare => t!("contracts-revenue-share"),
    }
}

fn button_text(kind: ContractKind) -> String {
    match kind {
        ContractKind::Membership | ContractKind::Unspecified => t!("contracts-for-membership"),
        ContractKind::Hosting => t!("contracts-for-hosting"),
        ContractKind::RevenueShare => t!("contracts-for-revenue-share"),
    }
}

fn row(one: &Contract, names: &Names) -> Markup {
    html! {
        li {
            span class="what" {
                a href={(PATH) "/" (one.id)} { (dctrl_ui::text::personal(&one.title)) }
                small { (kind_name(one.kind())) @for part in [one.site_id.as_str()].into_iter().chain(one.member_ids.iter().map(|id| names.of(id))).filter(|it| !it.is_empty()) { " · " (part) } }
            }
            (contract::state(one).mark())
        }
    }
}

async fn names_in(user: &CurrentUser, contracts: &[Contract]) -> Result<Names, Refusal> {
    let ids: Vec<_> = contracts.iter().flat_map(|one| &one.member_ids).collect();
    user.names(ids).await
}

/// The contracts that the user has yet to sign, for their own page and the admin start page.
async fn to_sign(user: &CurrentUser) -> Result<Markup, Refusal> {
    let member_id = if user.has_admin_access() {
        MemberId::NONE
    } else {
        user.member.id.clone()
    };
    let request = ListContractsRequest {
        member_id,
        proposed: true,
        ..ListContractsRequest::default()
    };
    let mut open = user
        .call(request, |api, it| api.list_contracts(it))
        .await?
        .contracts;
    open.retain(|one| user.caller.is_awaited(one));
    let names = names_in(user, &open).await?;
    Ok(html! {
        @if !open.is_empty() {
            section id="to-sign" { h2 { (t!("contracts-for-you-to-sign")) } ul class="rows" { @for one in &open { (row(one, &names)) } } }
        }
    })
}

async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let member_id = if user.has_admin_access() {
        MemberId::NONE
    } else {
        user.member.id.clone()
    };
    let request = ListContractsRequest {
        member_id,
        after: params.text("after").to_owned(),
        ..ListContractsRequest::default()
    };
    let list = user.call(request, |api, it| api.list_contracts(it)).await?;
    let names = names_in(&user, &list.contracts).await?;
    let main = html! {
        h1 data-still { (t!("contracts-contracts")) }
        (navigation(PATH))
        (to_sign(&user).await?)
        section {
            h2 { (t!("common-all")) }
            @if list.contracts.is_empty() { p { (t!("contracts-there-are-none-yet")) } }
            ul class="rows" { @for one in &list.contracts { (row(one, &names)) } }
            @if !list.next.is_empty() { a class="act third" href={(PATH) "?after=" (list.next)} { (t!("menu-more")) } }
        }
        section {
            h2 { (t!("contracts-propose-one")) }
            div class="acts" {
                @for (kind, name) in draft::KINDS { a class="act second" id=(name) href={(draft::PATH) "?kind=" (name)} { (button_text(kind)) } }
            }
        }
    };
    Ok(user.page(&t!("contracts-contracts"), &main))
}
