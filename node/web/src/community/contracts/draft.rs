//! Drafts a contract or a new version in two steps: enter the terms, then review them and add the
//! text.

use axum::response::Response;
use dctrl_proto::{
    contract::WHOLE,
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
        current_user::Holder,
        error::Fault,
        query::{Asked, typed},
        records::Facts,
    },
    community::{contracts, navigation},
};

pub(crate) const HERE: &str = "/me/contracts/new";
pub(crate) const KINDS: [(ContractKind, &str); 3] = [
    (ContractKind::Membership, "membership"),
    (ContractKind::Hosting, "hosting"),
    (ContractKind::RevenueShare, "shares"),
];
const SHARES_MAX: usize = 20;
/// Empty rows of the form.
const SHARES_MORE: usize = 2;

/// `GET /me/contracts/new`, of a `kind` or `of` a contract.
pub(crate) async fn page(holder: Holder, asked: Asked) -> Result<Response, Fault> {
    let mut before = Contract::default();
    if !asked.text("of").is_empty() {
        let question = GetContractRequest {
            id: asked.id("of"),
            ..GetContractRequest::default()
        };
        before = holder
            .ask(question, |to, it| to.get_contract(it))
            .await?
            .contract
            .unwrap_or_default();
    }
    let mut terms = before.live().next_back().map_or_else(
        || ContractTerms {
            kind: KINDS
                .into_iter()
                .find(|(_, name)| *name == asked.text("kind"))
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
    let has_terms = !asked.text("title").is_empty();
    if has_terms {
        read(&asked, before.id.is_empty(), &mut terms)
            .map_err(|refusal| Fault::unpaid(refusal, contracts::HERE))?;
    }
    let title = format!("A contract for {}", terms.kind().words());
    let facts = holder.facts(&["site", "club"]).await?;
    let main = html! {
        h1 data-still { (title) }
        (navigation(contracts::HERE))
        @if has_terms {
            (review(&before, &terms))
            section { details { summary { "Change the terms" } (fields(&holder, &facts, &before, &terms)) } }
        } @else {
            section { (fields(&holder, &facts, &before, &terms)) }
        }
    };
    Ok(holder.page(&title, &main))
}

fn read(asked: &Asked, is_new: bool, terms: &mut ContractTerms) -> Result<(), Refusal> {
    if is_new {
        [terms.site_id, terms.member_id, terms.machine_id] =
            ["site", "member", "machine"].map(|name| asked.id(name));
    }
    [terms.title, terms.starts_on, terms.ends_on] =
        ["title", "starts_on", "ends_on"].map(|name| asked.text(name).to_owned());
    (terms.term_months, terms.notice_days) = (
        asked.number("term_months", 0)?,
        asked.number("notice_days", 0)?,
    );
    terms.price = asked.cost(
        "price",
        &asked.text("currency").to_uppercase().replace("SATS", ""),
    )?;
    terms.plan_id = asked.id("plan");
    terms.budget_per_mille = asked.number("budget", 1)?;
    terms.shares.clear();
    for at in (0..SHARES_MAX).filter(|at| !asked.text(&format!("who{at}")).is_empty()) {
        terms.shares.push(Share {
            member_id: asked.id(&format!("who{at}")),
            address: asked.text(&format!("address{at}")).to_owned(),
            per_mille: asked.number(&format!("percent{at}"), 1)?,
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
            (form::signed_then("contract.propose", &body, "/me/contracts?done", &html! {
                (form::lines("Whatever else is agreed", "terms.text", &terms.text, 8))
                p class="quiet" { "This binds nobody yet. All parties sign it next, you too." }
                div class="acts" { button class="act" id="propose" { "Propose it" } }
            }))
        }
    }
}

fn fields(holder: &Holder, facts: &Facts, before: &Contract, terms: &ContractTerms) -> Markup {
    let (kind, is_new) = (terms.kind(), before.id.is_empty());
    let mut sites: Vec<(&str, &str)> = facts
        .sites
        .iter()
        .map(|site| (site.id.as_str(), site.name.as_str()))
        .collect();
    sites.sort_by_key(|(id, _)| {
        (
            *id != terms.site_id,
            !holder.caller.sites.iter().any(|row| row.site_id == *id),
        )
    });
    let (price, currency) = terms.price.as_ref().map(typed).unwrap_or_default();
    let member = if terms.member_id.is_empty() {
        &holder.member.id
    } else {
        &terms.member_id
    };
    let plans: Vec<String> = facts
        .clubs
        .iter()
        .flat_map(|club| &club.plans)
        .map(|plan| plan.id.clone())
        .collect();
    html! {
        form method="get" action=(HERE) {
            (form::hidden("of", &before.id))
            (form::hidden("kind", KINDS.into_iter().find(|(one, _)| *one == kind).unwrap_or(KINDS[0]).1))
            label { "Title" input name="title" value=(terms.title) autocomplete="off" required; }
            @if is_new { (form::choice("Site", "site", &sites)) }
            @if kind == ContractKind::RevenueShare { (shares(terms)) } @else {
                @if is_new { (form::line("The member who pays", "member", member)) }
                @if is_new && kind == ContractKind::Hosting { (form::line("The machine, if it is for one", "machine", &terms.machine_id)) }
                @if kind == ContractKind::Membership { (form::line(&format!("The club's plan: {}", plans.join(", ")), "plan", &terms.plan_id)) }
                div class="choices" {
                    (form::amount("Price for a month", "price", &price))
                    (form::line("In sats, or a currency such as EUR", "currency", if currency.is_empty() { "sats" } else { currency }))
                }
            }
            div class="choices" {
                (form::day("First day, if not at once", "starts_on", &terms.starts_on))
                (form::day("Last day, if it has one", "ends_on", &terms.ends_on))
                (form::amount("Least term, in months", "term_months", &terms.term_months.to_string()))
                (form::amount("Notice, in days", "notice_days", &terms.notice_days.to_string()))
            }
            div class="acts" { button class="act" id="next" { "Go on" } }
        }
    }
}

fn shares(terms: &ContractTerms) -> Markup {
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
                (form::line(&format!("Member {}", at + 1), &format!("who{at}"), &one.member_id))
                (form::amount("Their percent", &format!("percent{at}"), &percent(one.per_mille)))
            }
            (form::line("Their bitcoin address", &format!("address{at}"), &one.address))
        }
        (form::amount("Percent for the site's budget", "budget", &percent(terms.budget_per_mille)))
        p class="quiet" { "The rest stays with the federation. The next step has room for more members." }
    }
}
