//! The admin list of a club's members, and the alerts about them.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    site::{Permission, permits},
    v1::{
        Club, DuesInvoice, GetClubRequest, ListMembershipsRequest, MembershipList, MembershipView,
        Refusal, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::dues};
use maud::{Markup, html};

use crate::{
    admin::{navigation, require_desk},
    common::{current_user::Holder, error::Fault, query::field, records::Facts},
};

pub(crate) const HERE: &str = "/desk/members";
/// Things of one kind that the desk lists at once.
const NEEDS_MAX: usize = 10;
/// A page of the list ends when it has so many.
const LISTED_MIN: usize = 50;

/// Whether the holder may read at a site, by a role there.
pub(crate) fn reads(holder: &Holder, site_id: &str) -> bool {
    holder
        .caller
        .sites
        .iter()
        .any(|row| row.site_id == site_id && permits(&row.roles, Permission::Read))
}

async fn list(
    holder: &Holder,
    club: &Club,
    after: String,
    details: bool,
) -> Result<MembershipList, Refusal> {
    let question = ListMembershipsRequest {
        site_id: club.site_id.clone(),
        limit: 0,
        after,
        details,
    };
    holder.ask(question, |to, it| to.list_memberships(it)).await
}

/// Applications, objections, what is paused, and mail that did not arrive.
pub(crate) async fn needs(holder: &Holder, facts: &Facts) -> Result<Markup, Refusal> {
    let mut sections = Vec::new();
    for club in facts
        .clubs
        .iter()
        .filter(|club| reads(holder, &club.site_id))
    {
        let question = GetClubRequest {
            site_id: club.site_id.clone(),
            transfers: Vec::new(),
        };
        let reply = holder.ask(question, |to, it| to.get_club(it)).await?;
        let mails = reply
            .mails_failed
            .iter()
            .map(|mail| (&mail.member_id, dues::unsent(mail)));
        let needs = reply
            .needs
            .iter()
            .map(|need| (&need.member_id, need.what.clone()));
        let shown: Vec<_> = needs.take(NEEDS_MAX).chain(mails.take(NEEDS_MAX)).collect();
        let troubles = dues::troubles(&reply);
        sections.push(html! {
            @if !shown.is_empty() || !troubles.is_empty() {
                section id={"club-" (club.site_id)} {
                    h2 { (reply.name) }
                    @for trouble in troubles { p class="fault" { (trouble) } }
                    ul class="rows" {
                        @for (id, what) in &shown {
                            li { span class="what" { (what) } a class="act third" href={(HERE) "/" (id)} { "Open " (id) } }
                        }
                    }
                    @if shown.len() < reply.needs.len() + reply.mails_failed.len() {
                        p class="quiet" { "There is more: " code { "dctrl club show " (club.site_id) } }
                    }
                }
            }
        });
    }
    Ok(html! { @for section in sections { (section) } })
}

fn is_found(view: &MembershipView, wanted: &str) -> bool {
    let (one, details) = (
        view.membership.clone().unwrap_or_default(),
        view.details.clone().unwrap_or_default(),
    );
    let all = [
        &one.member_id,
        dues::status(&one).word,
        &one.reference(),
        &one.groups().join(" "),
        &details.name,
        &details.mail,
        &details.number,
    ];
    let all = all.join(" ").to_lowercase();
    wanted
        .to_lowercase()
        .split_whitespace()
        .all(|word| all.contains(word))
}

/// `GET /desk/members`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let (facts, query) = (
        holder.facts_with_sites(&["club"]).await?,
        query.unwrap_or_default(),
    );
    let [site, wanted, mut after] =
        ["site", "find", "after"].map(|name| field(query.as_bytes(), name).unwrap_or_default());
    let mut own: Vec<&Club> = facts
        .clubs
        .iter()
        .filter(|club| reads(&holder, &club.site_id))
        .collect();
    own.sort_by_key(|club| club.site_id != site);
    let head = html! { h1 { "Members" } (navigation(&holder, HERE)) };
    let Some(club) = own.first() else {
        let main = html! { (head) p { "No site of yours takes dues. " code { "dctrl club set" } " makes one a club." } };
        return Ok(holder.page("Members", &main));
    };
    let mut found = Vec::new();
    loop {
        let page = list(&holder, club, after, true).await?;
        found.extend(
            page.views
                .into_iter()
                .filter(|view| is_found(view, &wanted)),
        );
        after = page.next;
        if after.is_empty() || found.len() >= LISTED_MIN {
            break;
        }
    }
    let sites: Vec<_> = own
        .iter()
        .map(|club| (club.site_id.as_str(), facts.name_of(&club.site_id)))
        .collect();
    let main = html! {
        (head)
        form class="choices" method="get" data-still {
            (form::choice("Club", "site", &sites))
            label { "Name or standing" input name="find" type="search" value=(wanted); }
            button class="act second" id="find" { "Find" }
        }
        @if let Some(view) = found.iter().find(|view| !view.withheld.is_empty()) { p role="status" { (view.withheld) } }
        @if found.is_empty() { p { "Nobody was found. " code { "dctrl members import" } " reads the club's list." } }
        ul class="rows" id="members" { @for view in &found { (row(club, view)) } }
        @if !after.is_empty() {
            form class="acts" method="get" {
                (form::hidden("site", &club.site_id)) (form::hidden("find", &wanted)) (form::hidden("after", &after))
                button class="act second" { "More" }
            }
        }
    };
    Ok(holder.page("Members", &main))
}

/// Their name where it is known.
pub(crate) fn called<'v>(view: &'v MembershipView, id: &'v str) -> &'v str {
    view.details
        .as_ref()
        .map(|one| one.name.as_str())
        .filter(|name| !name.is_empty())
        .unwrap_or(id)
}

fn row(club: &Club, view: &MembershipView) -> Markup {
    let one = view.membership.clone().unwrap_or_default();
    let open: u64 = view.open.iter().map(DuesInvoice::open_amount).sum();
    html! {
        li {
            span class="what" {
                a href={(HERE) "/" (one.member_id)} { (called(view, &one.member_id)) }
                small { (one.member_id) @if open > 0 { " · " (dues::amount(club, open)) " open" } }
            }
            (dues::status(&one).mark())
        }
    }
}
