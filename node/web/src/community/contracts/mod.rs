//! The list of a member's contracts, and those that are waiting for their signature.

pub(super) mod detail;
pub(super) mod draft;

use axum::response::Response;
use dctrl_proto::v1::{Contract, ListContractsRequest, Refusal, dctrl_server::Dctrl};
use dctrl_ui::features::contract;
use maud::{Markup, html};

use super::navigation;
use crate::common::{current_user::Holder, error::Fault, query::Asked};

pub(crate) const HERE: &str = "/me/contracts";

fn row(one: &Contract) -> Markup {
    html! {
        li {
            span class="what" {
                a href={(HERE) "/" (one.id)} { (one.title) }
                small { (one.kind().words()) @for part in [&one.site_id].into_iter().chain(&one.member_ids).filter(|it| !it.is_empty()) { " · " (part) } }
            }
            (contract::state(one).mark())
        }
    }
}

/// On the member's page, and on the desk.
pub(crate) async fn to_sign(holder: &Holder) -> Result<Markup, Refusal> {
    let member_id = if holder.has_desk() {
        String::new()
    } else {
        holder.member.id.clone()
    };
    let question = ListContractsRequest {
        member_id,
        proposed: true,
        ..ListContractsRequest::default()
    };
    let mut open = holder
        .ask(question, |to, it| to.list_contracts(it))
        .await?
        .contracts;
    open.retain(|one| holder.caller.is_awaited(one));
    Ok(html! {
        @if !open.is_empty() {
            section id="to-sign" { h2 { "For you to sign" } ul class="rows" { @for one in &open { (row(one)) } } }
        }
    })
}

/// `GET /me/contracts`
pub(crate) async fn page(holder: Holder, asked: Asked) -> Result<Response, Fault> {
    let member_id = if holder.has_desk() {
        String::new()
    } else {
        holder.member.id.clone()
    };
    let question = ListContractsRequest {
        member_id,
        after: asked.text("after").to_owned(),
        ..ListContractsRequest::default()
    };
    let list = holder.ask(question, |to, it| to.list_contracts(it)).await?;
    let main = html! {
        h1 data-still { "Contracts" }
        (navigation(HERE))
        (to_sign(&holder).await?)
        section {
            h2 { "All" }
            @if list.contracts.is_empty() { p { "There are none yet." } }
            ul class="rows" { @for one in &list.contracts { (row(one)) } }
            @if !list.next.is_empty() { a class="act third" href={(HERE) "?after=" (list.next)} { "More" } }
        }
        section {
            h2 { "Propose one" }
            div class="acts" {
                @for (kind, name) in draft::KINDS { a class="act second" id=(name) href={(draft::HERE) "?kind=" (name)} { "For " (kind.words()) } }
            }
        }
    };
    Ok(holder.page("Contracts", &main))
}
