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

async fn own(user: &CurrentUser) -> Result<FobList, Refusal> {
    let request = ListFobsRequest {
        member_id: user.member.id.clone(),
        ..ListFobsRequest::default()
    };
    user.call(request, |api, it| api.list_fobs(it)).await
}

/// The section on the member's own page.
pub(crate) async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    let list = own(user).await?;
    Ok(html! {
        @if !list.fobs.is_empty() || !list.doors.is_empty() {
            section {
                h2 { "Doors and fobs" }
                @if list.fobs.iter().any(|fob| !fob.confirmed && !fob.revoked) { p { "You were given a fob." } }
                div class="acts" { a class="act second" id="fobs" href=(PATH) { "My doors and fobs" } }
            }
        }
    })
}

/// `GET /me/fobs`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let list = own(&user).await?;
    let main = html! {
        h1 data-still { "Doors and fobs" }
        section {
            h2 { "Where I may enter" }
            @if list.doors.is_empty() { p { "Nowhere at the moment." } }
            ul class="rows" {
                @for one in &list.doors {
                    li {
                        span { (one.name) }
                        @if one.by_phone {
                            (form::signed_then("door.open", &json!({"machine_id": one.machine_id}), PATH, &html! {
                                button class="act" id={"open-" (one.machine_id)} aria-label={"Open " (one.name)} { "Open" }
                            }))
                        }
                    }
                }
            }
        }
        @if list.fobs.is_empty() { p { "You have no fob. The operator of your site gives them out." } }
        @for fob in &list.fobs { (section(fob, user.is_limited(), user.site().has_wallet())) }
    };
    Ok(user.page("Doors and fobs", &main))
}

/// The form that lets a fob work at another site.
fn allow(body: &Value, has_tab: bool) -> Markup {
    html! {
        details class="allow" {
            summary { "Use it at another site" }
            (form::signed("fob.allow", body, &html! {
                p class="quiet" {
                    "Hold it to a reader there, and send this within two minutes. That site's operator "
                    "could then copy the fob, so do this only where you trust them."
                }
                (form::id("The id of that door or vending machine", "machine_id"))
                @if has_tab { (form::count("Sats a day that it may spend there", "day_sats", 0)) }
                div class="acts" { button class="act second" { "Allow it there" } }
            }))
        }
    }
}

fn section(fob: &Fob, is_limited: bool, has_tab: bool) -> Markup {
    let id = hex::encode(&fob.id);
    let (body, chooses) = (json!({"fob_id": id}), now_ms() < fob.new_pin_until_ms);
    html! {
        section {
            h2 { "Fob " @if fob.label.is_empty() { (short(&fob.id)) } @else { "“" (fob.label) "”" } @if !fob.origin.is_empty() { " at " (fob.site_id) } }
            p { (door::fob(fob)) }
            @if let Some(last) = &fob.last {
                p class="quiet" { "At " (last.machine_id) ", " (time::relative(last.time_ms)) ". " (door::log_entry(last)) "." }
            }
            @if !fob.revoked && is_limited {
                p class="quiet" { "To confirm or change it, use a key without limits, such as that of your first phone." }
            } @else if !fob.revoked {
                @if chooses { p role="status" { "Buy something with it within the hour: the machine lets you choose the PIN." } }
                details open[!fob.confirmed] {
                    summary { @if has_tab { "What it may spend" } @else { "Confirm it" } }
                    (form::signed("fob.set", &body, &html! {
                        @if has_tab {
                            p class="quiet" { "Whoever finds or copies the fob can spend the first sum from your tab. Go on only if you have it in your hand." }
                            (form::count("Sats a day", "day_sats", fob.day_sats.0))
                            (form::count("Sats a day with a PIN, or 0 for no PIN", "pin_day_sats", fob.pin_day_sats.0))
                        } @else {
                            p class="quiet" { "Once it is confirmed, it can be used at other sites, too. Go on only if you have it in your hand." }
                        }
                        @if !fob.is_local { (form::switch(&format!("Not only at {}: I trust all operators with it", fob.site_id), "everywhere", fob.everywhere)) }
                        div class="acts" { button class="act second confirm" { @if fob.confirmed { "Change" } @else { "It is mine" } } }
                    }))
                }
                @if fob.confirmed && fob.origin.is_empty() { (allow(&body, has_tab)) }
                @if fob.pin_day_sats > Sats::ZERO && !chooses {
                    @let anew = json!({"fob_id": id, "day_sats": fob.day_sats, "pin_day_sats": fob.pin_day_sats, "everywhere": fob.everywhere, "new_pin": true});
                    (confirm::button_with_warning("Choose a new PIN", "You do that at a machine, with a purchase within the hour.", "fob.set", &anew))
                }
            }
            @if !fob.revoked {
                (confirm::button_with_warning("Block it", "It is lost, or not yours. Only an operator can give it out again.", "fob.revoke", &body))
            }
        }
    }
}
