//! The admin list of a club's members, and the alerts about them.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    site::{Permission, permits},
    v1::{
        Club, DuesInvoice, GetClubRequest, ListMembershipsRequest, MembershipList, MembershipView,
        Refusal, SiteId, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::dues};
use maud::{Markup, html};

use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, query::field, records::Records},
};

pub(crate) const PATH: &str = "/desk/members";
/// How many alerts of one kind the admin start page lists.
const ALERTS_MAX: usize = 10;
/// A page of the list ends once it has this many rows.
const LISTED_MIN: usize = 50;

/// Whether the user has a role at the site that allows reading.
pub(crate) fn may_read(user: &CurrentUser, site_id: &SiteId) -> bool {
    user.caller
        .sites
        .iter()
        .any(|row| row.site_id == site_id && permits(&row.roles, Permission::Read))
}

async fn list(
    user: &CurrentUser,
    club: &Club,
    after: String,
    details: bool,
) -> Result<MembershipList, Refusal> {
    let request = ListMembershipsRequest {
        site_id: club.site_id.clone(),
        limit: 0,
        after,
        details,
    };
    user.call(request, |api, it| api.list_memberships(it)).await
}

/// Alerts about applications, disputes, paused billing and undelivered email.
pub(crate) async fn alerts(user: &CurrentUser, records: &Records) -> Result<Markup, Refusal> {
    let mut sections = Vec::new();
    for club in records
        .clubs
        .iter()
        .filter(|club| may_read(user, &club.site_id))
    {
        let request = GetClubRequest {
            site_id: club.site_id.clone(),
            transfers: Vec::new(),
        };
        let reply = user.call(request, |api, it| api.get_club(it)).await?;
        let mails = reply
            .mails_failed
            .iter()
            .map(|mail| (&mail.member_id, dues::unsent(mail)));
        let alerts = reply
            .needs
            .iter()
            .map(|need| (&need.member_id, need.what.clone()));
        let listed: Vec<_> = alerts
            .take(ALERTS_MAX)
            .chain(mails.take(ALERTS_MAX))
            .collect();
        let troubles = dues::troubles(&reply);
        sections.push(html! {
            @if !listed.is_empty() || !troubles.is_empty() {
                section id={"club-" (club.site_id)} {
                    h2 { (reply.name) }
                    @for trouble in troubles { p class="fault" { (trouble) } }
                    ul class="rows" {
                        @for (id, what) in &listed {
                            li { span class="what" { (what) } a class="act third" href={(PATH) "/" (id)} { "Open " (id) } }
                        }
                    }
                    @if listed.len() < reply.needs.len() + reply.mails_failed.len() {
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
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let (records, query) = (
        user.records_with_sites(&["club"]).await?,
        query.unwrap_or_default(),
    );
    let [site, wanted, mut after] =
        ["site", "find", "after"].map(|name| field(query.as_bytes(), name).unwrap_or_default());
    let mut own: Vec<&Club> = records
        .clubs
        .iter()
        .filter(|club| may_read(&user, &club.site_id))
        .collect();
    own.sort_by_key(|club| club.site_id != *site);
    let head = html! { h1 { "Members" } (navigation(&user, PATH)) };
    let Some(club) = own.first() else {
        let main = html! { (head) p { "No site of yours takes dues. " code { "dctrl club set" } " makes one a club." } };
        return Ok(user.page("Members", &main));
    };
    let mut found = Vec::new();
    loop {
        let page = list(&user, club, after, true).await?;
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
        .map(|club| (club.site_id.as_str(), records.name_of(&club.site_id)))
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
    Ok(user.page("Members", &main))
}

/// The member's name if it is known, or else their id.
pub(crate) fn display_name<'v>(view: &'v MembershipView, id: &'v str) -> &'v str {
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
                a href={(PATH) "/" (one.member_id)} { (display_name(view, &one.member_id)) }
                small { (one.member_id) @if open > 0 { " · " (dues::amount(club, open)) " open" } }
            }
            (dues::status(&one).mark())
        }
    }
}
