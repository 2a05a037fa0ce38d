//! The page on which trainers record and withdraw a training. It is made for a phone.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{Qualification, Refusal, Training, TrainingAppoint, TrainingRecord, TrainingWithdraw},
};
use dctrl_ui::{
    features::names::Names,
    format::date,
    table::{plain, sort_key},
};
use maud::{Markup, html};
use serde_json::json;

use super::{all, club, folded, load_at, my_tools, validity};
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
        people::Person,
    },
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        query::QueryParams,
    },
    forms::{Choices, Form},
};

/// Of more members than this, the page shows those that a search finds.
const SHOWN_MAX: usize = 50;

register! {
    member("/me/trainings/{training}", ANY, get(page)).help("club/trainings").under("/me");
    member_card(45, |admin, person| Box::pin(member_card(admin, person)));
}

pub(super) fn path(id: &str) -> String {
    format!("/me/trainings/{id}")
}

fn offices(it: &Qualification) -> Markup {
    html! {
        @if it.is_trainer { " " (parts::tag(Tone::Plain, &t!("workshop-trainer"))) }
        @if it.is_maintainer { " " (parts::tag(Tone::Plain, &t!("workshop-maintainer"))) }
    }
}

fn buttons(it: &Qualification, name: &str, is_board: bool) -> Markup {
    let (here, mut body) = (
        path(&it.training_id),
        json!({"training_id": it.training_id, "member_id": it.member_id}),
    );
    let withdraw = Form::new::<TrainingWithdraw>(&here, body.clone())
        .grave(t!("workshop-withdraw-note", name = name));
    (body["is_trainer"], body["is_maintainer"]) = (json!(it.is_trainer), json!(it.is_maintainer));
    let appoint = Form::new::<TrainingAppoint>(&here, body).fields(&["is_"], &Choices::default());
    html! { div class="acts" {
        @if is_board { (appoint.quiet().dialog(&t!("workshop-roles"), name, &t!("common-save"))) }
        @if is_board || !(it.is_trainer || it.is_maintainer) { (withdraw.quiet().dialog(&t!("workshop-withdraw"), name, &t!("workshop-withdraw-training"))) }
    } }
}

async fn page(
    user: CurrentUser,
    Path(id): Path<String>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    let training: Option<Training> = load_at(&user, id.clone()).await?.pop();
    let training = training.ok_or_else(|| not_found(t!("workshop-no-such-training")))?;
    let people = user.call(id.clone(), |api, it| api.trainees(it)).await?;
    let mut held: Vec<Qualification> = load_at(&user, format!("{id}/")).await?;
    let named = held
        .iter()
        .flat_map(|it| [it.member_id.clone(), it.by_id.clone()]);
    let names: Names = user
        .full_names(named.chain(people.iter().cloned()).collect())
        .await?;
    let mut options = Vec::from_iter(
        people
            .iter()
            .map(|id| (id.to_string(), names.of(id).to_owned())),
    );
    options.sort_by_cached_key(|it| sort_key(&it.1));
    let choices = Choices {
        members: options.into(),
        ..Choices::default()
    };
    let (count, wanted) = (held.len(), plain(params.text("find").trim()));
    held.retain(|it| plain(names.of(&it.member_id)).contains(&wanted));
    held.sort_by_key(|it| {
        (
            !(it.is_trainer || it.is_maintainer),
            std::cmp::Reverse(it.trained_ms),
        )
    });
    let (zone, is_board) = (
        club(&user, &training.site_id).await?.clocks(),
        user.has(Permission::Machines, &training.site_id),
    );
    let (here, body) = (path(&id), json!({"training_id": id}));
    let record = Form::new::<TrainingRecord>(&here, body.clone()).fields(&[""], &choices);
    let appoint = Form::new::<TrainingAppoint>(&here, body)
        .note(t!("workshop-appoint-note"))
        .fields(&[""], &choices);
    let title = t!("workshop-training-title", name = training.name);
    let main = html! {
        h1 data-still { (title) }
        section {
            h2 { (t!("workshop-record-training")) }
            (record.main().inline(&t!("workshop-record")))
            p class="quiet" { (t!("workshop-record-by-fob")) }
            @if is_board { (folded(&t!("workshop-appoint"), &appoint.inline(&t!("common-save")))) }
        }
        section {
            h2 { (t!("workshop-who-has-it", count = count)) }
            @if count > SHOWN_MAX { form method="get" {
                (dctrl_ui::components::form::line(&t!("common-name"), "find", params.text("find")))
                div class="acts" { button class="act second" { (t!("common-show")) } }
            } }
            ul class="rows" { @for it in held.iter().take(SHOWN_MAX) { li {
                @let day = date::day(&zone.day(it.trained_ms).to_string());
                span class="what" {
                    (names.of(&it.member_id)) (offices(it))
                    small { (day) @if !it.by_id.is_empty() { ", " (names.of(&it.by_id)) } " · " (validity(it, &zone)) }
                }
                (buttons(it, names.of(&it.member_id), is_board))
            } } }
            @if held.len() > SHOWN_MAX { small { (t!("workshop-search-for-rest", count = held.len() - SHOWN_MAX)) } }
        }
        div class="acts" {
            (parts::link(&t!("workshop-all-tools"), my_tools::PATH))
            @if is_board { (parts::link(&t!("workshop"), super::admin::PATH)) }
        }
    };
    Ok(user.page(&title, &main))
}

async fn member_card(admin: &Admin, person: &Person) -> Result<Markup, Refusal> {
    if !admin.club().is_some_and(|it| it.has_workshop) {
        return Ok(html! {});
    }
    let mut trainings: Vec<Training> = all(admin).await?;
    trainings.retain(|it| it.site_id == admin.site_id);
    let ids = trainings
        .iter()
        .map(|it| format!("{}/{}", it.id, person.id));
    let held: Vec<Qualification> = super::load(admin, ids.collect()).await?;
    let content = html! {
        @if held.is_empty() { p class="quiet" { (t!("common-none")) } }
        div class="list" { @for it in &held {
            @let name = trainings.iter().find(|one| one.id == it.training_id).map_or("", |one| &one.name);
            (parts::row(name, &validity(it, &admin.zone()), &offices(it)))
        } }
    };
    Ok(parts::card(&t!("workshop-trainings"), &html! {}, &content))
}
