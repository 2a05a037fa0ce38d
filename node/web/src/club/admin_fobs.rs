//! The admin page for handing out and blocking key fobs.

use std::collections::{BTreeMap, BTreeSet};

use axum::response::Response;
use dctrl_proto::{
    fob::short,
    site::Permission,
    v1::{Fob, FobAdd, FobRevoke, ListFobsRequest, Refusal, Verdict, dctrl_server::Dctrl},
};
use dctrl_ui::{
    components::form,
    parse::Digits,
    table::{self, Cell, plain},
};
use maud::{Markup, html};
use serde_json::json;

use super::{doors, fob_key, import_fobs};
use crate::{
    admin::{
        Admin,
        listing::{Labels, Listing, SortKey, chips},
        parts::{self, Tone},
        people::{People, Person},
    },
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms,
    signing::Plan,
};

/// How many fobs that were held to a reader are offered.
const UNKNOWN_MAX: usize = 5;

register! {
    member("/desk/fobs", ANY, get(page)).help("club/fobs")
        .menu(Group::Access, 20, || t!("menu-fobs"), |it| it.can(Permission::Read));
    member("/desk/do/fob", ANY, composed(give_by_number));
}

/// The fobs that the current site has given out.
pub(super) async fn issued(admin: &Admin) -> Result<Vec<Fob>, Refusal> {
    let mut request = ListFobsRequest {
        site_id: admin.site_id.clone(),
        ..ListFobsRequest::default()
    };
    let mut all = Vec::new();
    loop {
        let page = admin
            .call(request.clone(), |api, it| api.list_fobs(it))
            .await?;
        all.extend(page.fobs);
        if page.next.is_empty() {
            return Ok(all);
        }
        request.after = page.next;
    }
}

pub(super) fn name(fob: &Fob) -> String {
    if fob.label.is_empty() {
        t!("admin-fobs-fob", id = short(&fob.id))
    } else {
        fob.label.clone()
    }
}

pub(super) fn status_tag(fob: &Fob) -> (Tone, String) {
    if fob.revoked {
        (Tone::Bad, t!("admin-fobs-blocked"))
    } else {
        (Tone::Good, t!("admin-fobs-works"))
    }
}

pub(super) fn block(admin: &Admin, fob: &Fob, owner: &str) -> Markup {
    let form = admin.form::<FobRevoke>(json!({"fob_id": hex::encode(&fob.id)}));
    let form = form.grave(t!("admin-fobs-fob-stops-opening-doors", fob = name(fob)));
    html! {
        @if !fob.revoked && admin.can(Permission::Invite) { (form.dialog(&t!("admin-fobs-block"), &t!("admin-fobs-block-fob-of", owner = owner), &t!("admin-fobs-block"))) }
    }
}

/// `GET /desk/fobs`. The query can name a `member` who is to get one.
async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    if !admin.caller.is_officer() {
        admin.require(Permission::Read)?;
    }
    let people = admin.people().await?;
    let fobs = Vec::from_iter(
        people
            .everybody()
            .flat_map(|person| person.fobs.iter().map(move |fob| (person, fob))),
    );
    let shows_blocked = admin.params.text("show") == "blocked";
    let listing = listing(
        &admin,
        fobs.iter()
            .copied()
            .filter(|(_, fob)| fob.revoked || !shows_blocked),
    );
    if let Some(file) = listing.export("fobs") {
        return Ok(file);
    }
    let filters = [
        ("", t!("common-all"), fobs.len()),
        (
            "blocked",
            t!("admin-fobs-blocked"),
            fobs.iter().filter(|(_, fob)| fob.revoked).count(),
        ),
    ];
    let buttons = html! { @if !fobs.is_empty() { (listing.export_button()) } };
    let content = html! {
        @if admin.can(Permission::Invite) { (give(&admin, &people, &fobs).await?) }
        @if fobs.is_empty() { p class="quiet" { (t!("admin-fobs-no-fob-has-been")) } } @else { (listing.bar(&chips(&admin, &filters), &t!("admin-fobs-name-or-fob"))) (listing.render()) }
    };
    Ok(admin.show(&t!("menu-fobs"), &buttons, &content))
}

type Held<'p> = (&'p Person, &'p Fob);

fn listing<'a, 'p>(admin: &'a Admin, fobs: impl Iterator<Item = Held<'p>>) -> Listing<'a> {
    let headings = [
        t!("common-member"),
        t!("admin-fobs-fob-label"),
        t!("common-status"),
        t!("admin-fobs-given-out"),
        t!("admin-fobs-last-used"),
        String::new(),
    ];
    let (statuses, unnamed) = (Labels::new(), plain(&t!("admin-fobs-fob", id = "")));
    let has_word = |&(person, fob): &Held<'p>, word: &str| {
        let is_in_name = || match fob.label.as_str() {
            "" => unnamed.contains(word) || plain(&short(&fob.id)).contains(word),
            label => plain(label).contains(word),
        };
        person.words.contains(word)
            || is_in_name()
            || statuses.contains(fob.revoked, word, || status_tag(fob).1)
    };
    let sort_key = |&(person, fob): &Held<'p>, column| match column {
        1 => SortKey::Prepared(table::sort_key(&fob.label)),
        2 => SortKey::Number((!fob.revoked).into()),
        3 => SortKey::Number(fob.added_ms.cast_signed()),
        4 => SortKey::Number(
            fob.last
                .as_ref()
                .map_or(0, |last| last.time_ms.cast_signed()),
        ),
        _ => SortKey::Text(&person.sort_key),
    };
    Listing::long(
        admin,
        (headings, (0, false)),
        fobs,
        has_word,
        sort_key,
        |(person, fob)| {
            [
                person.cell(),
                name(fob).into(),
                parts::tag_cell(status_tag(fob)),
                Cell::day(&admin.zone().day(fob.added_ms).to_string()),
                fob.last
                    .as_ref()
                    .map_or(Cell::from(""), |last| admin.time_cell(last.time_ms)),
                parts::buttons_cell(&block(admin, fob, &person.name)),
            ]
        },
    )
}

async fn give(admin: &Admin, people: &People, fobs: &[Held<'_>]) -> Result<Markup, Refusal> {
    let mut unknown = doors::log(admin, &admin.fob_readers().await?).await?;
    let mut seen = BTreeSet::new();
    unknown.retain(|(_, one)| {
        matches!(one.verdict(), Verdict::Unknown | Verdict::Revoked)
            && seen.insert(one.fob_id.clone())
    });
    let issued = BTreeMap::from_iter(
        fobs.iter()
            .filter(|(_, fob)| seen.contains(&fob.id))
            .map(|(_, fob)| (&fob.id, *fob)),
    );
    unknown.retain(|(_, one)| issued.get(&one.fob_id).is_none_or(|fob| fob.revoked));
    let choices = forms::Choices {
        members: admin.picker(people, &[admin.params.text("member")]),
        ..admin.choices()
    };
    let (member, title) = (admin.params.text("member"), t!("common-give-out-fob"));
    let by_number = admin.composed::<FobAdd>("fob", json!({"member_id": member}));
    let format = html! {
        details { summary { (t!("admin-fobs-other-number")) } (import_fobs::fields(&admin.params)) }
    };
    let by_number = by_number
        .with(&form::text(&t!("admin-fobs-number-on-fob"), "number"))
        .with(&format)
        .fields(&[""], &choices);
    let buttons = html! {
        (parts::link(&t!("admin-fobs-look-again"), &admin.here()))
        @if fob_key::find(admin).await.is_some() { (by_number.dialog(&t!("admin-fobs-enter-number"), &title, &t!("admin-fobs-give"))) }
    };
    let (blocked, new): (Vec<_>, Vec<_>) = unknown
        .iter()
        .partition(|(_, one)| issued.contains_key(&one.fob_id));
    let list = |seen: &[&(String, dctrl_proto::v1::Passage)]| {
        html! {
            div class="list" { @for (reader, entry) in seen.iter().take(UNKNOWN_MAX) {
                @let time = admin.time(entry.time_ms);
                @let form = admin.form::<FobAdd>(json!({"site_id": admin.site_id, "member_id": member, "fob_id": hex::encode(&entry.fob_id)}));
                @let form = form.note(t!("admin-fobs-go-on-only-if", time = time)).fields(&[""], &choices);
                @let blocked = issued.get(&entry.fob_id);
                    @let what = blocked.map_or_else(|| t!("admin-fobs-new-fob"), |fob| t!("admin-fobs-blocked-fob-of", name = people.names.of(&fob.member_id)));
                    @let (form, opener) = if blocked.is_some() { (form, t!("admin-fobs-give-again")) } else { (form.main(), t!("admin-fobs-give-it-to-member")) };
                (parts::row(&what, &format!("{reader}, {time}"), &form.dialog(&opener, &title, &t!("admin-fobs-give"))))
            } }
        }
    };
    let content = html! {
        p { (t!("admin-fobs-hold-new-fob-to")) }
        (list(&new))
        @if !blocked.is_empty() && admin.can(Permission::People) {
            details class="rare" { summary { (t!("admin-fobs-blocked-seen")) } (list(&blocked)) }
        }
    };
    Ok(parts::card(&title, &buttons, &content))
}

async fn give_by_number(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let key = fob_key::find(&admin)
        .await
        .ok_or_else(|| invalid(t!("admin-fobs-this-node-does-not")))?;
    let format = import_fobs::chosen(|name| posted.text(name), Digits::Printed);
    let number = format.read(posted.text("number")).map_err(invalid)?;
    let add = FobAdd {
        site_id: admin.site_id.clone(),
        fob_id: key.fob(number).id(),
        ..FobAdd::default()
    };
    Ok(Plan::of(&forms::read("FobAdd", &posted, &add)?))
}
