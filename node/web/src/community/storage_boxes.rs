//! The admin page for storage boxes, and the list in which members see their own.

use axum::response::Response;
use dctrl_proto::{
    site::{Permission, permits},
    v1::{
        Refusal, SearchHit, SiteId, StorageBox, StorageBoxGive, StorageBoxRemove, StorageBoxSet,
        StorageBoxTakeBack, bus_body::Event,
    },
};
use dctrl_ui::table::{Cell, plain, sort_key};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        listing::{Listing, SortKey, chips},
        parts::{self, Tone},
        people::People,
    },
    club::member::Profile,
    common::{current_user::CurrentUser, error::ErrorPage, service::or_empty},
    forms::{Choices, Form},
    registry::History,
};

const PATH: &str = "/desk/storage-boxes";

register! {
    member(PATH, ANY, get(page)).help("club/storage-boxes")
        .menu(Group::People, 30, || t!("storage-boxes"), |it| it.can(Permission::Read));
    section(MyPage::Club, 15, |user| Box::pin(own_boxes(user)));
    member_history(40, |admin, profile| Box::pin(member_history(admin, profile)));
    search_link("storage-box", search_link);
}

/// The boxes at these sites that the user may see.
async fn load(user: &CurrentUser, sites: &[&SiteId]) -> Result<Vec<StorageBox>, Refusal> {
    let prefixes = sites.iter().map(|id| format!("{id}/")).collect();
    let events = user.call(prefixes, |api, it| api.records("storage-box", it));
    let boxes = or_empty(events.await)?
        .into_iter()
        .filter_map(|event| match event {
            Event::StorageBox(it) => Some(it),
            _ => None,
        });
    Ok(boxes.collect())
}

#[derive(Clone, Copy, PartialEq)]
enum Status {
    Free,
    InUse,
    FormerMember,
}

impl Status {
    fn of(it: &StorageBox, people: &People) -> Self {
        match people.get(&it.member_id) {
            _ if it.given_at_ms == 0 => Self::Free,
            Some(person) if person.status().has_ended() => Self::FormerMember,
            Some(person) if permits(&person.roles, Permission::Tab) => Self::InUse,
            _ => Self::FormerMember,
        }
    }

    fn tag(self) -> (Tone, String) {
        match self {
            Self::Free => (Tone::Good, t!("storage-boxes-free")),
            Self::InUse => (Tone::Plain, t!("storage-boxes-in-use")),
            Self::FormerMember => (Tone::Bad, t!("storage-boxes-former-member")),
        }
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Read)?;
    let title = t!("storage-boxes");
    let boxes = load(&admin, &[&admin.site_id]).await?;
    let people = admin.people().await?;
    let filtered = |filter: &str| {
        Vec::from_iter(boxes.iter().filter(|it| match filter {
            "free" => Status::of(it, &people) == Status::Free,
            "former" => Status::of(it, &people) == Status::FormerMember,
            _ => true,
        }))
    };
    let listing = listing(&admin, &people, filtered(admin.params.text("show")));
    if let Some(file) = listing.export("storage-boxes") {
        return Ok(file);
    }
    let filters = [
        ("", t!("common-all")),
        ("free", t!("storage-boxes-free")),
        ("former", t!("storage-boxes-former-members")),
    ];
    let filters = filters.map(|(filter, name)| (filter, name, filtered(filter).len()));
    let add = admin.form::<StorageBoxSet>(json!({"site_id": admin.site_id}));
    let add = add.fields(&[""], &admin.choices()).main();
    let buttons = html! {
        @if !boxes.is_empty() { (listing.export_button()) }
        @if admin.can(Permission::Invite) {
            (add.dialog(&t!("storage-boxes-add"), &t!("storage-boxes-add"), &t!("common-save")))
        }
    };
    let content = html! {
        @if boxes.is_empty() {
            (parts::empty(&t!("storage-boxes-none"), &html! {}))
        } @else {
            (listing.bar(&chips(&admin, &filters), &t!("storage-boxes-search")))
            (listing.render())
        }
    };
    Ok(admin.show(&title, &buttons, &content))
}

fn listing<'a>(admin: &'a Admin, people: &People, boxes: Vec<&StorageBox>) -> Listing<'a> {
    let headings = [
        t!("storage-boxes-label"),
        t!("storage-boxes-place"),
        t!("common-status"),
        t!("common-member"),
        t!("storage-boxes-since"),
        String::new(),
    ];
    let choices = Choices {
        members: admin.picker(people, &[]),
        ..admin.choices()
    };
    let has_word = |it: &&StorageBox, word: &str| {
        let texts = [&it.label, &it.place, people.names.of(&it.member_id)];
        texts.iter().any(|text| plain(text).contains(word))
    };
    let order = |it: &&StorageBox, column| match column {
        1 => SortKey::Prepared(sort_key(&it.place)),
        2 => SortKey::Number(Status::of(it, people) as i64),
        3 => SortKey::Prepared(sort_key(people.names.of(&it.member_id))),
        4 => SortKey::Number(it.given_at_ms.cast_signed()),
        _ => SortKey::Prepared(sort_key(&it.label)),
    };
    let row = |it: &&StorageBox| {
        [
            it.label.clone().into(),
            it.place.clone().into(),
            parts::tag_cell(Status::of(it, people).tag()),
            match it.member_id.is_empty() {
                true => "".into(),
                false => people.cell(&it.member_id),
            },
            match it.given_at_ms {
                0 => "".into(),
                time_ms => Cell::day(&admin.zone().day(time_ms).to_string()),
            },
            parts::buttons_cell(&buttons(admin, it, &choices)),
        ]
    };
    let columns = (headings, (0, false));
    Listing::long(admin, columns, boxes.into_iter(), has_word, order, row)
}

fn buttons(admin: &Admin, it: &StorageBox, choices: &Choices) -> Markup {
    if !admin.can(Permission::Invite) {
        return html! {};
    }
    let (site, id, title) = (
        &it.site_id,
        &it.id,
        t!("storage-boxes-box", label = it.label),
    );
    let dialog = |form: Form, button: String| form.dialog(&button, &title, &button);
    let edit = json!({"site_id": site, "box_id": id, "label": it.label, "place": it.place});
    let edit = admin.form::<StorageBoxSet>(edit).fields(&[""], choices);
    let edit = edit.dialog(&t!("storage-boxes-edit"), &title, &t!("common-save"));
    if it.given_at_ms > 0 {
        let body = json!({"site_id": site, "box_id": id, "member_id": it.member_id});
        let take_back = admin.form::<StorageBoxTakeBack>(body);
        let take_back = take_back.note(t!("storage-boxes-check-empty"));
        return html! { (dialog(take_back, t!("storage-boxes-take-back"))) (edit) };
    }
    let body = json!({"site_id": site, "box_id": id});
    let give = admin.form::<StorageBoxGive>(body.clone());
    let remove = admin.form::<StorageBoxRemove>(body);
    html! {
        (dialog(give.fields(&[""], choices), t!("storage-boxes-give")))
        (edit)
        (dialog(remove.grave(t!("storage-boxes-remove-warning")), t!("storage-boxes-remove")))
    }
}

async fn own_boxes(user: &CurrentUser) -> Result<Markup, Refusal> {
    let sites = Vec::from_iter(user.caller.sites.iter().map(|row| &row.site_id));
    let mut boxes = load(user, &sites).await?;
    boxes.retain(|it| it.member_id == user.member.id);
    boxes.sort_by_cached_key(|it| sort_key(&it.label));
    Ok(html! { @if !boxes.is_empty() {
        section id="storage-boxes" {
            h2 { (t!("storage-boxes-yours", count = boxes.len())) }
            ul class="rows" {
                @for it in &boxes { li { span class="what" { (it.label) small { (it.place) } } } }
            }
        }
    } })
}

async fn member_history(admin: &Admin, profile: &Profile) -> History {
    let boxes = load(admin, &[&admin.site_id]).await?;
    let theirs = boxes.iter().filter(|it| it.member_id == profile.person.id);
    let entries = theirs.map(|it| (it.given_at_ms, t!("storage-boxes-got", label = it.label)));
    Ok(entries.collect())
}

fn search_link(user: &CurrentUser, hit: &SearchHit) -> Option<String> {
    let (site_id, _) = hit.id.split_once('/')?;
    let label = String::from_iter(form_urlencoded::byte_serialize(hit.title.as_bytes()));
    let is_staff = user.sites(Permission::Read).any(|id| id == site_id);
    is_staff.then(|| format!("{PATH}?site={site_id}&find={label}"))
}
