//! The side bar of the admin pages. It lists only what the user may open and the site has.

use dctrl_proto::site::is_admin_role;
use maud::{Markup, html};

use super::Admin;
use crate::{
    common::{current_user::CurrentUser, help},
    identity::session::sign_out_button,
    registry::REGISTRY,
};

/// The heading under which an entry is listed.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Group {
    Top,
    People,
    Money,
    Shop,
    Access,
    More,
}

pub(super) fn side_bar(admin: &Admin) -> Markup {
    let groups = [
        (Group::Top, String::new()),
        (Group::People, t!("menu-people")),
        (Group::Money, t!("menu-money")),
        (Group::Shop, t!("menu-shop")),
        (Group::Access, t!("menu-access")),
        (Group::More, t!("menu-more")),
    ];
    let is_current = |path: &str| {
        let mut children = REGISTRY.parents.iter().filter(|it| it.1 == path);
        admin.path == path
            || (path != "/desk" && admin.path.starts_with(path))
            || children.any(|(child, _)| admin.path.starts_with(child))
    };
    let rows = admin
        .caller
        .sites
        .iter()
        .filter(|row| row.roles.iter().any(|role| is_admin_role(role)));
    let others: Vec<_> = rows
        .map(|row| &row.site_id)
        .filter(|id| **id != admin.site_id)
        .collect();
    let links = html! {
        @if !others.is_empty() {
            details {
                summary { (t!("menu-switch-site")) }
                @for id in others { a href={"/desk?site=" (id)} { (admin.own.name_of(id)) } }
            }
        }
        @for (group, heading) in groups {
            @let entries = Vec::from_iter(REGISTRY.admin_menu.values().filter(|(_, own, _, is_shown)| *own == group && is_shown(admin)));
            @if !heading.is_empty() && !entries.is_empty() { span { (heading) } }
            @for (path, _, name, _) in entries {
                a href=(path) aria-current=[is_current(path).then_some("page")] { (name()) }
            }
        }
    };
    frame(admin, admin.site_name(), &links)
}

/// A side bar for a page that is shown only for a moment.
pub(crate) fn plain(user: &CurrentUser) -> Markup {
    frame(
        user,
        user.site().name(),
        &html! { a href="/desk" { (t!("menu-overview")) } },
    )
}

fn frame(user: &CurrentUser, name: &str, links: &Markup) -> Markup {
    html! {
        b { (name) }
        button class="act second" type="button" popovertarget="menu" { (t!("menu-menu")) }
        nav id="menu" popover aria-label=(t!("menu-admin-pages")) {
            (links)
            footer {
                a href=(help::link()) { (t!("menu-help")) }
                a href="/me" { span { (user.name()) } " " small { (t!("menu-my-page")) } }
                (sign_out_button(user))
            }
        }
    }
}
