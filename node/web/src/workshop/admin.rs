//! The admin page of the workshop: its tools, its trainings and its visitors.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{
        Refusal, Tool, ToolSet, ToolTestResult, Training, TrainingSet, WorkshopBan, WorkshopSet,
        WorkshopVisitor,
    },
};
use dctrl_ui::table::{Cell, Table, sort_key};
use maud::{Markup, html};
use serde_json::json;

use super::{admin_tool, all, import, load_at, prices, report, status, training};
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::error::ErrorPage,
    forms::Form,
    signing::SUBJECT,
};

pub(super) const PATH: &str = "/desk/workshop";

register! {
    member(PATH, ANY, get(page)).help("club/workshop")
        .menu(Group::Access, 30, || t!("workshop"), |it| it.can(Permission::Read) && is_on(it))
        .setting(45, || t!("workshop"), || t!("workshop-about"), |it| it.can(Permission::Machines) && it.club().is_some());
}

fn is_on(admin: &Admin) -> bool {
    admin.club().is_some_and(|it| it.has_workshop)
}

fn switch(admin: &Admin, is_on: bool) -> Form {
    admin.form::<WorkshopSet>(json!({"site_id": admin.site_id, "is_on": is_on}))
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Read)?;
    let (title, manages) = (t!("workshop"), admin.can(Permission::Machines));
    admin.require_club()?;
    if !is_on(&admin) {
        let content = parts::empty(
            &t!("workshop-is-off"),
            &html! { @if manages { (switch(&admin, true).main().inline(&t!("workshop-switch-workshop-on"))) } },
        );
        return Ok(admin.show(&title, &html! {}, &content));
    }
    let tools = super::tools(&admin, |id| *id == admin.site_id).await?;
    let fields: &[&str] = match admin.terms {
        Some(_) => &[
            "rules.name",
            "rules.needs_training",
            "rules.by_phone",
            "prices",
        ],
        None => &["rules.name", "rules.needs_training", "rules.by_phone"],
    };
    let rules = dctrl_ui::parse::FieldReader {
        currency: "",
        decimals: 0,
        day: |day| Ok(day.to_owned()),
    }
    .defaults("ToolRules");
    let add = Form::new::<ToolSet>(
        &format!("/desk/tools/{SUBJECT}"),
        json!({"site_id": admin.site_id, "rules": rules}),
    );
    let add = add.fields(fields, &admin_tool::choices(&admin)).main();
    let buttons = html! {
        @if !tools.is_empty() { (parts::link(&t!("workshop-report"), report::PATH)) }
        @if admin.can(Permission::Stock) { (parts::link(&t!("workshop-equipment"), crate::community::equipment::PATH)) }
        @if manages { (add.dialog(&t!("workshop-add-tool"), &t!("workshop-add-tool"), &t!("common-save"))) }
    };
    let content = html! {
        @if tools.is_empty() {
            (parts::empty(&t!("workshop-no-tools"), &html! { @if manages { (switch(&admin, false).inline(&t!("workshop-switch-workshop-off"))) } }))
        } @else { div class="table" { (table(&admin, &tools).html()) } }
        (trainings(&admin, &tools).await?)
        (visitors(&admin).await?)
    };
    Ok(admin.show(&title, &buttons, &content))
}

fn table(admin: &Admin, tools: &[Tool]) -> Table {
    let mut table = Table::new(&[
        t!("workshop-tool"),
        t!("common-status"),
        t!("common-price"),
        t!("workshop-to-do"),
    ]);
    for it in tools {
        let to_do = match it.test() {
            _ if it.is_service_due() => {
                parts::tag_cell((Tone::Warning, t!("workshop-service-due")))
            }
            _ if it.wiring.is_none() => parts::tag_cell((Tone::Plain, t!("workshop-no-plug"))),
            ToolTestResult::Passed => Cell::from(""),
            _ => parts::tag_cell((Tone::Bad, t!("workshop-test-plug"))),
        };
        table.row([
            parts::link_cell(it.name(), &admin_tool::path(it)),
            parts::tag_cell(status(it, &admin.zone())),
            prices(it, &admin_tool::choices(admin).currency).into(),
            to_do,
        ]);
    }
    table
}

async fn trainings(admin: &Admin, tools: &[Tool]) -> Result<Markup, Refusal> {
    let mut own: Vec<Training> = all(admin).await?;
    own.retain(|it| it.site_id == admin.site_id);
    own.sort_by_cached_key(|it| sort_key(&it.name));
    let manages = admin.can(Permission::Machines);
    let held = super::held(admin, own.iter().map(|it| &it.id).collect()).await?;
    let row = |it: &Training| {
        let teaches = held
            .iter()
            .any(|own| own.training_id == it.id && own.is_trainer && !own.has_lapsed);
        let ids = json!({"site_id": it.site_id, "training_id": it.id, "remove": true});
        let body = json!({"site_id": it.site_id, "training_id": it.id, "name": it.name, "months": it.months, "unused_days": it.unused_days});
        let covered = tools
            .iter()
            .filter(|tool| tool.training_ids.contains(&it.id))
            .map(Tool::name);
        let end = html! { div class="acts" {
            @if teaches || admin.can(Permission::Invite) { (parts::link(&t!("workshop-members-and-trainers"), &training::path(&it.id))) }
            @if manages {
                (admin.form::<TrainingSet>(body).fields(&[""], &admin.choices()).quiet().dialog(&t!("common-change"), &it.name, &t!("common-save")))
                (admin.form::<TrainingSet>(ids).grave(t!("workshop-remove-training-note")).quiet().dialog(&t!("common-remove"), &it.name, &t!("common-remove")))
            }
        } };
        parts::row(
            &it.name,
            &t!(
                "workshop-covers",
                tools = Some(Vec::from_iter(covered).join(", "))
                    .filter(|it| !it.is_empty())
                    .unwrap_or_else(|| t!("common-none"))
            ),
            &end,
        )
    };
    let add = admin
        .form::<TrainingSet>(json!({"site_id": admin.site_id}))
        .fields(&[""], &admin.choices());
    let buttons = html! { @if manages {
        @if !own.is_empty() { (parts::link(&t!("workshop-import"), import::PATH)) }
        (add.dialog(&t!("workshop-add-training"), &t!("workshop-add-training"), &t!("common-save")))
    } };
    let content = html! {
        @if own.is_empty() { p class="quiet" { (t!("workshop-no-trainings")) } }
        div class="list" { @for it in &own { (row(it)) } }
    };
    Ok(parts::card(&t!("workshop-trainings"), &buttons, &content))
}

/// Another club's names are not ours to read, so a visitor is known by her member id.
async fn visitors(admin: &Admin) -> Result<Markup, Refusal> {
    let mut all: Vec<WorkshopVisitor> = load_at(admin, format!("{}/", admin.site_id)).await?;
    all.retain(|it| it.ended_ms == 0 || it.is_banned);
    let names = admin
        .names(Vec::from_iter(all.iter().map(|it| &it.member_id)))
        .await?;
    let row = |it: &WorkshopVisitor| {
        let form = admin.form::<WorkshopBan>(
            json!({"site_id": it.site_id, "member_id": it.member_id, "is_banned": !it.is_banned}),
        );
        let (status, word) = match it.is_banned {
            true => (t!("workshop-banned"), t!("workshop-allow-again")),
            false => (String::new(), t!("workshop-ban")),
        };
        parts::row(
            names.of(&it.member_id),
            &status,
            &html! { @if admin.can(Permission::People) { (form.inline(&word)) } },
        )
    };
    let content = html! { p class="quiet" { (t!("workshop-visitors-note")) } div class="list" { @for it in &all { (row(it)) } } };
    Ok(
        html! { @if !all.is_empty() { (parts::card(&t!("workshop-visitors"), &html! {}, &content)) } },
    )
}
