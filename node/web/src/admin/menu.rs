//! The side bar of the admin pages. It lists only what the user may open and the site has.

use dctrl_proto::{
    site::{Permission, is_admin_role},
    v1::{ProductSet, SlotVisit},
};
use maud::{Markup, html};

use super::Admin;
use crate::{
    common::{current_user::CurrentUser, help},
    identity::session::sign_out_button,
};

/// An entry: its path, its name, whether it is offered, and further paths that belong to it.
type Entry = (&'static str, String, bool, &'static [&'static str]);

#[expect(
    clippy::too_many_lines,
    reason = "it is one table, with an entry for each page"
)]
fn groups(admin: &Admin) -> [(String, Vec<Entry>); 6] {
    let (is_officer, club) = (admin.caller.is_officer(), admin.club());
    let reads = admin.can(Permission::Read) || (is_officer && admin.site_id.is_empty());
    let (has_club, has_bank) = (
        club.is_some(),
        club.is_some_and(|club| !club.currency.is_empty()),
    );
    let has_settings = admin.can(Permission::Invite) || admin.is("operator");
    let people: [Entry; 2] = [
        (
            "/desk/members",
            t!("menu-members"),
            reads,
            &["/desk/import", "/desk/selected", "/desk/sign-in"],
        ),
        (
            "/desk/email",
            t!("menu-email"),
            has_club && admin.can(Permission::People),
            &[],
        ),
    ];
    let money: [Entry; 7] = [
        ("/desk/dues", t!("menu-dues"), has_club && reads, &[]),
        (
            "/desk/bank",
            t!("menu-bank"),
            has_bank && admin.can(Permission::Cash),
            &[],
        ),
        (
            "/desk/debits",
            t!("menu-direct-debit"),
            club.is_some_and(|club| club.currency == "EUR") && admin.can(Permission::Cash),
            &[],
        ),
        (
            "/desk/balances",
            t!("menu-balances"),
            admin.terms.is_some() && reads,
            &[],
        ),
        (
            "/desk/bitcoin",
            t!("menu-bitcoin"),
            is_officer && admin.site().has_wallet(),
            &["/desk/wallet"],
        ),
        (
            "/desk/lightning",
            t!("cover-lightning"),
            admin.owns_server() && admin.site().has_wallet(),
            &[],
        ),
        (
            "/desk/reports",
            t!("menu-reports"),
            reads || is_officer,
            &[],
        ),
    ];
    let shop: [Entry; 2] = [
        (
            "/desk/products",
            t!("menu-products"),
            admin.may_sign::<ProductSet>(),
            &["/desk/prices"],
        ),
        (
            "/desk/machines",
            t!("menu-machines"),
            reads || admin.may_sign::<SlotVisit>(),
            &["/desk/stock", "/desk/pair"],
        ),
    ];
    let access: [Entry; 2] = [
        (
            "/desk/doors",
            t!("menu-doors"),
            admin.can(Permission::Read),
            &[],
        ),
        (
            "/desk/fobs",
            t!("menu-fobs"),
            admin.can(Permission::Read),
            &[],
        ),
    ];
    let more: [Entry; 3] = [
        (
            "/desk/federation",
            t!("menu-federation"),
            is_officer,
            &["/desk/partners", "/desk/log", "/chain"],
        ),
        (
            "/desk/settings",
            t!("common-settings"),
            has_settings,
            &[
                "/desk/people",
                "/desk/invite",
                "/desk/programs",
                "/desk/addons",
                "/desk/releases",
                "/desk/webhooks",
                "/desk/move",
            ],
        ),
        (
            "/desk/server",
            t!("menu-this-server"),
            admin.is("operator") || admin.owns_server(),
            &[],
        ),
    ];
    [
        (
            String::new(),
            vec![("/desk", t!("menu-overview"), true, &[])],
        ),
        (t!("menu-people"), people.into()),
        (t!("menu-money"), money.into()),
        (t!("menu-shop"), shop.into()),
        (t!("menu-access"), access.into()),
        (t!("menu-more"), more.into()),
    ]
}

pub(super) fn side_bar(admin: &Admin) -> Markup {
    let is_current = |(path, _, _, others): &Entry| match *path {
        "/desk" => admin.path == *path,
        _ => others
            .iter()
            .chain([path])
            .any(|start| admin.path.starts_with(start)),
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
        @for (heading, entries) in groups(admin) {
            @if !heading.is_empty() && entries.iter().any(|entry| entry.2) { span { (heading) } }
            @for entry in entries.iter().filter(|entry| entry.2) {
                a href=(entry.0) aria-current=[is_current(entry).then_some("page")] { (entry.1) }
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
