//! The admin page of the federation: its decisions, nodes and operators.

use axum::response::Response;
use maud::html;

use super::decisions;
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::error::ErrorPage,
    forms::Choices,
    identity::recovery,
};

register! {
    member("/desk/federation", ANY, get(page)).help("operators/decisions")
        .menu(Group::More, 10, || t!("menu-federation"), |it| it.caller.is_officer());
    rare_action::<v1::ChainsCreate>(110);
    rare_action::<v1::ChainsClose>(120);
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (records, status) = (
        admin.records(&["decision", "rules", "site"]).await?,
        admin.own_status().await?,
    );
    let (people, is_operator) = (admin.federation_people().await?, admin.is("operator"));
    let choices = Choices {
        members: admin.picker(&people, &[]),
        sites: records
            .sites
            .iter()
            .map(|site| (site.id.to_string(), site.name.clone()))
            .collect(),
        nodes: admin.node_choices().await?,
        ..Choices::default()
    };
    // Operators have to know whose keys they replace, and a member may have no nickname.
    let mut names = people.names.clone();
    let recovered = records.open.iter().filter_map(recovery::recovery);
    names.0.extend(
        admin
            .full_names(recovered.map(|it| it.member_id.clone()).collect())
            .await?
            .0,
    );
    let officers = html! { div class="list" {
        @for one in people.all().filter(|one| !one.offices().is_empty()) {
            (parts::row(&one.name, "", &html! { @for office in one.offices() { (parts::tag(Tone::Plain, &office)) } }))
        }
    } };
    let buttons = html! {
        (parts::link(&t!("common-partners"), "/desk/partners"))
        (parts::link(&t!("overview-explorer"), "/chain"))
        @if is_operator { (parts::link(&t!("common-log"), "/desk/log"))  }
    };
    let content = html! {
        div class="columns" {
            div class="stack" {
                @for pause in &records.rules.paused { (decisions::paused(&admin, pause, &records, &people.names)) }
                @for open in &records.open { (decisions::open(&admin, open, &records, &names)) }
                @if records.open.is_empty() { section { p class="quiet" { (t!("overview-no-decision-is-open")) } } }
                @if is_operator { (decisions::proposals(&admin, &choices)) }
            }
            div class="stack" { (super::servers::card(&admin, &status, &people).await?) (parts::card(&t!("overview-who-answers-for-federation"), &html! {}, &officers)) }
        }
    };
    Ok(admin.show(&t!("menu-federation"), &buttons, &content))
}
