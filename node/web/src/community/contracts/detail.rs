//! The page of one contract, with its versions and what a party can do.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{Contract, ContractVersion, GetContractRequest, Sats, dctrl_server::Dctrl},
};
use dctrl_ui::{components::form, features::contract, format::money, text::personal};
use maud::{Markup, html};
use serde_json::json;

use super::draft;
use crate::{
    common::{
        confirm::button_with_warning, current_user::CurrentUser, error::ErrorPage,
        query::QueryParams,
    },
    community::{contracts, navigation},
};

register! { member("/me/contracts/{id}", ANY, get(page).post(submit)); }

/// Lists each term with its name.
pub(crate) fn terms(all: &[(String, String)]) -> Markup {
    html! { dl { @for (name, words) in all { dt { (name) } dd { (words) } } } }
}

fn version(version: &ContractVersion) -> Markup {
    html! {
        p { strong { (personal(&version.says().title)) } }
        (terms(&contract::of_version(version)))
        @if !version.says().text.is_empty() { p class="prose" { (personal(&version.says().text)) } }
        p class="quiet signing" { (contract::signing(version)) }
        small { (t!("detail-digest")) " " code { (hex::encode(&version.digest)) } }
    }
}

/// `GET /me/contracts/{id}`, with the versions up to `version`.
async fn page(
    user: CurrentUser,
    Path(id): Path<String>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    let request = GetContractRequest {
        id: id.clone(),
        version: params.number("version", 0)?,
        fields: Vec::new(),
    };
    let reply = user.call(request, |api, it| api.get_contract(it)).await?;
    let (it, own) = (reply.contract.unwrap_or_default(), &user.member.id);
    let is_party = it.member_ids.contains(own) || user.has(Permission::Manage, &it.site_id);
    let (stage, oldest) = (
        contract::state(&it),
        reply.versions.last().map_or(1, |one| one.number),
    );
    let earlier = reply
        .versions
        .iter()
        .filter(|one| it.live().all(|live| live.number != one.number));
    let main = html! {
        h1 data-still { (personal(&it.title)) }
        (navigation(contracts::PATH))
        div id="state" { (stage.mark()) p { (stage.sentence) } }
        @if it.paid_sats > Sats::ZERO { p class="quiet" { (t!("detail-paid-so-far", amount = money::sats(it.paid_sats))) } }
        @if let Some(one) = &it.proposed {
            section id="proposed" { h2 { (t!("detail-version-to-be-signed", number = one.number)) } (version(one)) (answers(&user, &it, one, is_party)) }
        }
        @if let Some(one) = &it.next { section { h2 { (t!("detail-version-for-later", number = one.number)) } (version(one)) } }
        @if let Some(one) = &it.current { section { h2 { (t!("detail-version", number = one.number)) } (version(one)) } }
        section {
            @if (is_party || user.is("operator")) && (it.binds() || it.proposed.is_some()) {
                div class="acts" { a class="act third" id="amend" href={(draft::PATH) "?of=" (id)} { (t!("detail-propose-other-terms")) } }
            }
            @if is_party && it.binds() && it.notice_by.is_empty() && !it.agreed().all(ContractVersion::is_decided) {
                (button_with_warning(&t!("membership-give-notice"), &t!("detail-it-ends-as-early"), "contract.notice", &json!({"contract_id": id})))
            }
            @for one in earlier { details { summary { (t!("detail-version", number = one.number)) } (version(one)) } }
            @if oldest > 1 { a class="act third" href={(contracts::PATH) "/" (id) "?version=" (oldest - 1)} { (t!("detail-earlier-versions")) } }
            p class="quiet" { (t!("detail-to-save-copy-that")) " " code { "dctrl contracts export " (id) " FILE" } }
        }
    };
    Ok(user.page(&personal(&it.title), &main))
}

fn answers(user: &CurrentUser, it: &Contract, version: &ContractVersion, is_party: bool) -> Markup {
    let body = json!({"contract_id": it.id, "version": version.number});
    html! {
        @if user.caller.is_awaited(it) {
            @let body = json!({"contract_id": it.id, "version": version.number, "digest": hex::encode(&version.digest)});
            (form::signed("contract.sign", &body, &html! { div class="acts" { button class="act" id="sign" { (t!("detail-sign-this-version")) } } }))
        }
        @if is_party || version.proposed_by == user.member.id {
            details id="decline" {
                summary { (t!("detail-turn-it-down")) }
                (form::signed("contract.decline", &body, &html! {
                    (form::note(&t!("detail-why"), "reason"))
                    div class="acts" { button class="act second" { (t!("detail-turn-it-down")) } }
                }))
            }
        }
    }
}
