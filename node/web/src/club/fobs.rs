//! The page with a member's own doors and fobs.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    fob::short,
    v1::{Fob, FobList, ListFobsRequest, Refusal, Sats, dctrl_server::Dctrl},
};
use dctrl_ui::{components::form, features::door};
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::common::{confirm, current_user::CurrentUser, error::ErrorPage, time};

const PATH: &str = "/me/fobs";

register! {
    member(PATH, ANY, get(page).post(submit)).help("members/doors").tab(30, || t!("menu-doors"));
}

async fn own(user: &CurrentUser) -> Result<FobList, Refusal> {
    let request = ListFobsRequest {
        member_id: user.member.id.clone(),
        ..ListFobsRequest::default()
    };
    user.call(request, |api, it| api.list_fobs(it)).await
}

/// The section on the member's own page, while a fob waits to be confirmed.
pub(crate) async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    let list = own(user).await?;
    Ok(html! {
        @if list.fobs.iter().any(|fob| !fob.confirmed && !fob.revoked) {
            section {
                h2 { (t!("fobs-doors-and-fobs")) }
                p { (t!("fobs-you-were-given-fob")) }
                div class="acts" { a class="act second" id="fobs" href=(PATH) { (t!("fobs-my-doors-and-fobs")) } }
            }
        }
    })
}

async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let list = own(&user).await?;
    let main = html! {
        h1 data-still { (t!("fobs-doors-and-fobs")) }
        section {
            h2 { (t!("fobs-where-i-may-enter")) }
            @if list.doors.is_empty() { p { (t!("fobs-nowhere-at-moment")) } }
            ul class="rows" {
                @for one in &list.doors {
                    li {
                        span { (one.name) @for hours in &one.hours { br; small { (door::hours(hours)) } } }
                        @if one.by_phone {
                            (form::signed_then("door.open", &json!({"machine_id": one.machine_id}), PATH, &html! {
                                button class="act" id={"open-" (one.machine_id)} aria-label=(t!("fobs-open", name = one.name)) { (t!("common-open")) }
                            }))
                        }
                    }
                }
            }
        }
        @if list.fobs.is_empty() { p { (t!("fobs-you-have-no-fob")) } }
        @for fob in &list.fobs { (section(fob, user.is_limited(), user.site().has_wallet())) }
    };
    Ok(user.page(&t!("fobs-doors-and-fobs"), &main))
}

/// The form that lets a fob work at another site.
fn allow(body: &Value, has_tab: bool) -> Markup {
    html! {
        details class="allow" {
            summary { (t!("fobs-use-it-at-another")) }
            (form::signed("fob.allow", body, &html! {
                p class="quiet" {
                    (t!("fobs-hold-it-to-reader"))
                }
                (form::id(&t!("fobs-id-of-that-door"), "machine_id"))
                @if has_tab { (form::count(&t!("fobs-sats-day-that-it"), "day_sats", 0)) }
                div class="acts" { button class="act second" { (t!("fobs-allow-it-there")) } }
            }))
        }
    }
}

pub(crate) fn title(fob: &Fob) -> String {
    let id = if fob.label.is_empty() {
        short(&fob.id)
    } else {
        t!("fobs-text", label = fob.label)
    };
    if fob.origin.is_empty() {
        t!("admin-fobs-fob", id = id)
    } else {
        t!("fobs-fob-at", id = id, site = fob.site_id)
    }
}

fn section(fob: &Fob, is_limited: bool, has_tab: bool) -> Markup {
    let id = hex::encode(&fob.id);
    let (body, chooses) = (json!({"fob_id": id}), now_ms() < fob.new_pin_until_ms);
    html! {
        section {
            h2 { (title(fob)) }
            p { (door::fob(fob)) }
            @if let Some(last) = &fob.last {
                p class="quiet" { (t!("fobs-last-used-at", machine = last.machine_id)) " " (time::relative(last.time_ms)) ". " (door::log_entry(last)) "." }
            }
            @if !fob.revoked && is_limited {
                p class="quiet" { (t!("fobs-to-confirm-or-change")) }
            } @else if !fob.revoked {
                @if chooses { p role="status" { (t!("fobs-buy-something-with-it")) } }
                details open[!fob.confirmed] {
                    summary { @if has_tab { (t!("fobs-what-it-may-spend")) } @else { (t!("fobs-confirm-it")) } }
                    (form::signed("fob.set", &body, &html! {
                        @if has_tab {
                            p class="quiet" { (t!("fobs-whoever-finds-or-copies")) }
                            (form::count(&t!("fobs-sats-day"), "day_sats", fob.day_sats.0))
                            (form::count(&t!("fobs-sats-day-with-pin"), "pin_day_sats", fob.pin_day_sats.0))
                        } @else {
                            p class="quiet" { (t!("fobs-once-it-is-confirmed")) }
                        }
                        @if !fob.is_local { (form::switch(&t!("fobs-not-only-at-i", site = fob.site_id), "everywhere", fob.everywhere)) }
                        div class="acts" { button class="act second confirm" { @if fob.confirmed { (t!("common-change")) } @else { (t!("fobs-it-is-mine")) } } }
                    }))
                }
                @if fob.confirmed && fob.origin.is_empty() { (allow(&body, has_tab)) }
                @if fob.pin_day_sats > Sats::ZERO && !chooses {
                    @let anew = json!({"fob_id": id, "day_sats": fob.day_sats, "pin_day_sats": fob.pin_day_sats, "everywhere": fob.everywhere, "new_pin": true});
                    (confirm::button_with_warning(&t!("fobs-choose-new-pin"), &t!("fobs-you-do-that-at"), "fob.set", &anew))
                }
            }
            @if !fob.revoked {
                (confirm::button_with_warning(&t!("fobs-block-it"), &t!("fobs-it-is-lost-or"), "fob.revoke", &body))
            }
        }
    }
}
