//! Drafts a contract or a new version in two steps: enter the terms, then review them and add the
//! text.

use axum::response::Response;
use dctrl_proto::{
    contract::WHOLE,
    site::Permission,
    v1::{
        Contract, ContractKind, ContractTerms, GetContractRequest, Refusal, Share,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::contract, format::number::decimal};
use maud::{Markup, html};
use serde_json::json;

use super::detail;
use crate::{
    common::{
        current_user::CurrentUser,
        error::ErrorPage,
        query::{QueryParams, typed},
        records::Records,
    },
    community::{contracts, navigation},
};

pub(crate) const PATH: &str = "/me/contracts/new";
pub(crate) const KINDS: [(ContractKind, &str); 3] = [
    (ContractKind::Membership, "membership"),
    (ContractKind::Hosting, "hosting"),
    (ContractKind::RevenueShare, "shares"),
];
const SHARES_MAX: usize = 20;
/// How many empty rows the form offers.
const SHARES_MORE: usize = 2;

register! { member(PATH, ANY, get(page).post(submit)); }

/// `GET /me/contracts/new`. The query gives the `kind` of a new contract, or the contract that this
/// is a version `of`.
async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let mut before = Contract::default();
    if !params.text("of").is_empty() {
        let request = GetContractRequest {
            id: params.id("of"),
            ..GetContractRequest::default()
        };
        before = user
            .call(request, |api, it| api.get_contract(it))
            .await?
            .contract
            .unwrap_or_default();
    }
    let mut terms = before.live().next_back().map_or_else(
        || ContractTerms {
            kind: KINDS
                .into_iter()
                .find(|(_, name)| *name == params.text("kind"))
                .unwrap_or(KINDS[0])
                .0
                .into(),
            notice_days: 30,
            ..ContractTerms::default()
        },
        |one| ContractTerms {
            starts_on: String::new(),
            ..one.says().clone()
        },
    );
    let has_terms = !params.text("title").is_empty();
    if has_terms {
        read(&params, before.id.is_empty(), &mut terms)
            .map_err(|refusal| ErrorPage::before_payment(refusal, contracts::PATH))?;
    }
    let title = heading(terms.kind());
    let records = user.records(&["site", "club"]).await?;
    let members = user.suggested_members(Permission::Manage, &params).await?;
    let main = html! {
        h1 data-still { (title) }
        (members)
        (navigation(contracts::PATH))
        @if has_terms {
            (review(&before, &terms))
            section { details { summary { (t!("draft-change-terms")) } (fields(&user, &records, &before, &terms)) } }
        } @else {
            section { (fields(&user, &records, &before, &terms)) }
        }
    };
    Ok(user.page(&title, &main))
}

fn heading(kind: ContractKind) -> String {
    match kind {
        ContractKind::Membership | ContractKind::Unspecified => t!("draft-contract-for-membership"),
        ContractKind::Hosting => t!("draft-contract-for-hosting"),
        ContractKind::RevenueShare => t!("draft-contract-for-revenue-share"),
    }
}

fn read(params: &QueryParams, is_new: bool, terms: &mut ContractTerms) -> Result<(), Refusal> {
    if is_new {
        terms.site_id = params.id("site");
        terms.member_id = params.id("member");
        terms.machine_id = params.id("machine");
    }
    [terms.title, terms.starts_on, terms.ends_on] =
        ["title", "starts_on", "ends_on"].map(|name| params.text(name).to_owned());
    (terms.term_months, terms.notice_days) = (
        params.number("term_months", 0)?,
        params.number("notice_days", 0)?,
    );
    terms.price = params.cost(
        "price",
        &params.text("currency").to_uppercase().replace("SATS", ""),
    )?;
    terms.plan_id = params.id("plan");
    terms.budget_per_mille = params.number("budget", 1)?;
    terms.shares.clear();
    for at in (0..SHARES_MAX).filter(|at| !params.text(&format!("who{at}")).is_empty()) {
        terms.shares.push(Share {
            member_id: params.id(&format!("who{at}")),
            address: params.text(&format!("address{at}")).to_owned(),
            per_mille: params.number(&format!("percent{at}"), 1)?,
        });
    }
    if terms.kind() == ContractKind::RevenueShare {
        let given = terms
            .shares
            .iter()
            .map(|one| one.per_mille)
            .chain([terms.budget_per_mille]);
        terms.federation_per_mille = given.fold(WHOLE, u32::saturating_sub);
    }
    Ok(())
}

fn review(before: &Contract, terms: &ContractTerms) -> Markup {
    let body = json!({"contract_id": before.id, "expected_version": before.version, "terms": ContractTerms { text: String::new(), ..terms.clone() }});
    html! {
        section id="review" {
            h2 { (terms.title) }
            (detail::terms(&contract::terms(terms)))
            (form::signed_then("contract.propose", &body, "/me/contracts", &html! {
                (form::lines(&t!("draft-whatever-else-is-agreed"), "terms.text", &terms.text, 8))
                p class="quiet" { (t!("draft-this-binds-nobody-yet")) }
                div class="acts" { button class="act" id="propose" { (t!("draft-propose-it")) } }
            }))
        }
    }
}

fn fields(
    user: &CurrentUser,
    records: &Records,
    before: &Contract,
    terms: &ContractTerms,
) -> Markup {
    let (kind, is_new) = (terms.kind(), before.id.is_empty());
    let mut sites: Vec<(&str, &str)> = records
        .sites
        .iter()
        .map(|site| (site.id.as_str(), site.name.as_str()))
        .collect();
    sites.sort_by_key(|(id, _)| {
        (
            terms.site_id != *id,
            !user.caller.sites.iter().any(|row| row.site_id == *id),
        )
    });
    let has_wallet = user.site().has_wallet();
    let (price, currency) = terms.price.as_ref().map(typed).unwrap_or_default();
    let member = if terms.member_id.is_empty() {
        &user.member.id
    } else {
        &terms.member_id
    };
    let plans: Vec<String> = records
        .clubs
        .iter()
        .flat_map(|club| &club.plans)
        .map(|plan| plan.id.clone())
        .collect();
    html! {
        form method="get" action=(PATH) {
            (form::hidden("of", &before.id))
            (form::hidden("kind", KINDS.into_iter().find(|(one, _)| *one == kind).unwrap_or(KINDS[0]).1))
            label { (t!("draft-title")) input name="title" value=(terms.title) autocomplete="off" required; }
            @if is_new { (form::choice(&t!("common-site"), "site", &sites)) }
            @if kind == ContractKind::RevenueShare { (shares(terms, has_wallet)) } @else {
                @if is_new { (form::member(&t!("draft-member-who-pays"), "member", member)) }
                @if is_new && kind == ContractKind::Hosting { (form::line(&t!("draft-machine-if-it-is"), "machine", &terms.machine_id)) }
                @if kind == ContractKind::Membership { (form::line(&t!("draft-clubs-plan", plans = plans.join(", ")), "plan", &terms.plan_id)) }
                div class="choices" {
                    (form::amount(&t!("draft-price-for-month"), "price", &price))
                    @if has_wallet { (form::line(&t!("draft-in-sats-or-currency"), "currency", if currency.is_empty() { "sats" } else { currency })) }
                    @else { (form::line(&t!("draft-in-currency-such-as"), "currency", currency)) }
                }
            }
            div class="choices" {
                (form::day(&t!("draft-first-day-if-not"), "starts_on", &terms.starts_on))
                (form::day(&t!("draft-last-day-if-it"), "ends_on", &terms.ends_on))
                (form::amount(&t!("draft-minimum-term-in-months"), "term_months", &terms.term_months.to_string()))
                (form::amount(&t!("draft-notice-in-days"), "notice_days", &terms.notice_days.to_string()))
            }
            div class="acts" { button class="act" id="next" { (t!("draft-go-on")) } }
        }
    }
}

fn shares(terms: &ContractTerms, has_wallet: bool) -> Markup {
    let rows = terms
        .shares
        .iter()
        .cloned()
        .chain(std::iter::repeat_n(Share::default(), SHARES_MORE))
        .take(SHARES_MAX);
    let percent = |per_mille: u32| {
        if per_mille == 0 {
            String::new()
        } else {
            decimal(per_mille.into(), 1)
        }
    };
    html! {
        @for (at, one) in rows.enumerate() {
            div class="choices" {
                (form::line(&t!("draft-member", number = at + 1), &format!("who{at}"), &one.member_id))
                (form::amount(&t!("draft-their-percent"), &format!("percent{at}"), &percent(one.per_mille)))
            }
            @if has_wallet { (form::line(&t!("draft-their-bitcoin-address"), &format!("address{at}"), &one.address)) }
        }
        @if has_wallet {
            (form::amount(&t!("draft-percent-for-sites-budget"), "budget", &percent(terms.budget_per_mille)))
            p class="quiet" { (t!("draft-rest-stays-with-federation")) }
        } @else {
            p class="quiet" { (t!("draft-rest-stays-with-site")) }
        }
    }
}
