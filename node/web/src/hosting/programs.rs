//! The admin page for pricing scripts: what runs, what has failed, and rolling back.

use axum::response::Response;
use dctrl_proto::{site::Permission, v1::Program};
use dctrl_ui::{components::form, features::program};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, records::Records, time},
};

pub(crate) const PATH: &str = "/desk/programs";

/// `GET /desk/programs`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let records = user.records_with_sites(&["program"]).await?;
    let main = html! {
        h1 { "Programs" }
        (navigation(&user, PATH))
        @if records.programs.is_empty() { p { "Your sites have none. A program sets prices, gives members a promotion, or raises an alert." } }
        @for it in &records.programs { (section(it, records.name_of(&it.site_id), user.has(Permission::Manage, &it.site_id))) }
        p class="quiet" { code { "dctrl programs deploy" } " proposes one, or a new version." }
    };
    Ok(user.page("Programs", &main))
}

/// Alerts about the user's scripts that are failing.
pub(crate) fn alerts(user: &CurrentUser, records: &Records) -> Markup {
    html! {
        @for it in records.programs.iter().filter(|it| user.has(Permission::Manage, &it.site_id) && !program::trouble(it).is_empty()) {
            p class="fault alert" { a href=(PATH) { "Program " (it.id) " of " (it.site_id) } ": " (program::trouble(it)) }
        }
    }
}

fn section(it: &Program, site: &str, manages: bool) -> Markup {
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
            @if !it.fault.is_empty() { p class="fault" { (it.fault) " Since " (time::relative(it.fault_ms)) ". Where it fails, the list price holds." } }
            @if !it.trouble.is_empty() { p class="fault" { (it.trouble) } }
            @if !program::memos(it).is_empty() { p class="quiet" { (program::memos(it)) } }
            ul class="rows" { @for version in it.versions.iter().rev() { li {
                span class="what" {
                    "Version " (version.number) " " code { (hex::encode(&version.digest[..6])) }
                    small { "By " (version.proposed_by) ", " (time::relative(version.time_ms)) "; " (program::terms(&version.terms.clone().unwrap_or_default())) }
                }
                @if manages && version.number != it.version { (switch(version.number, &format!("Run version {}", version.number))) }
            } } }
            @if manages && it.version > 0 { div class="acts" { (switch(0, "Switch off")) } }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fault_is_shown_as_lasting_since_it_began() {
        let failing = Program {
            fault: "It ran out of fuel.".to_owned(),
            fault_ms: 86_400_000,
            ..Program::default()
        };
        let page = section(&failing, "Hall", false).into_string();
        assert!(page.contains("It ran out of fuel. Since "), "{page}");
        assert!(page.contains("1970-01-02"), "{page}");
    }
}
