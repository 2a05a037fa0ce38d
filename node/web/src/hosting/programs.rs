//! The admin page for pricing scripts: what runs, what has failed, and rolling back.

use axum::response::Response;
use dctrl_proto::{site::Permission, v1::Program};
use dctrl_ui::{components::form, features::program};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_desk},
    common::{current_user::Holder, error::Fault, records::Facts, time},
};

pub(crate) const HERE: &str = "/desk/programs";

/// `GET /desk/programs`
pub(crate) async fn page(holder: Holder) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let facts = holder.facts_with_sites(&["program"]).await?;
    let main = html! {
        h1 { "Programs" }
        (navigation(&holder, HERE))
        @if facts.programs.is_empty() { p { "Your sites have none. A program sets prices, gives members a promotion, or raises an alert." } }
        @for it in &facts.programs { (shown(it, facts.name_of(&it.site_id), holder.has(Permission::Manage, &it.site_id))) }
        p class="quiet" { code { "dctrl programs deploy" } " proposes one, or a new version." }
    };
    Ok(holder.page("Programs", &main))
}

/// Those of the holder's that fail.
pub(crate) fn needs(holder: &Holder, facts: &Facts) -> Markup {
    html! {
        @for it in facts.programs.iter().filter(|it| holder.has(Permission::Manage, &it.site_id) && !program::trouble(it).is_empty()) {
            p class="fault alert" { a href=(HERE) { "Program " (it.id) " of " (it.site_id) } ": " (program::trouble(it)) }
        }
    }
}

fn shown(it: &Program, site: &str, manages: bool) -> Markup {
    let switch = |version: u32, word: &str| {
        form::button(
            "program.switch",
            &json!({"site_id": it.site_id, "id": it.id, "version": version}),
            word,
        )
    };
    html! {
        section id={"program-" (it.id)} {
            h2 { (it.id) " at " (site) }
            p { (program::state(it)) }
            @if !it.fault.is_empty() { p class="fault" { (it.fault) " Since " (time::time(it.fault_ms)) ". Where it fails, the list price holds." } }
            @if !it.trouble.is_empty() { p class="fault" { (it.trouble) } }
            @if !program::memos(it).is_empty() { p class="quiet" { (program::memos(it)) } }
            ul class="rows" { @for version in it.versions.iter().rev() { li {
                span class="what" {
                    "Version " (version.number) " " code { (hex::encode(&version.digest[..6])) }
                    small { "By " (version.proposed_by) ", " (time::time(version.time_ms)) "; " (program::terms(&version.terms.clone().unwrap_or_default())) }
                }
                @if manages && version.number != it.version { (switch(version.number, &format!("Run version {}", version.number))) }
            } } }
            @if manages && it.version > 0 { div class="acts" { (switch(0, "Switch off")) } }
        }
    }
}
