//! Collects the routes, menu entries, help links and sections that each file declares with `register!`.
//!
//! Menus and sections are sorted by an explicit `position`, lowest first, and then by the path of
//! the declaring file. Positions go in steps of ten, so that a new entry fits in between.

use std::{
    collections::BTreeMap,
    mem::take,
    sync::{Arc, LazyLock},
};

use axum::{Router, middleware::from_fn};
use dctrl_proto::{
    action::{Description, Payload},
    v1::{Refusal, SearchHit},
};
use futures_util::future::BoxFuture;
use maud::Markup;

use crate::{
    AppState,
    admin::{Admin, menu::Group, people::Person},
    club::member::Profile,
    common::current_user::CurrentUser,
    handlers::Handlers,
    origins::{self, Origins},
};

/// Declares what a file adds to the site. Each statement calls a method of [`Registry`], and may
/// continue with methods of [`Page`]. See `docs/contributors/pages.md` for an example.
macro_rules! register {
    ($($($method:ident $(::<$action:ty>)? ($($argument:expr),* $(,)?)).+;)+) => {
        #[allow(unused_imports, reason = "each declaration uses only some of these")]
        #[cfg_attr(test, allow(dead_code, reason = "unit tests register nothing"))]
        fn declare(registry: &mut $crate::registry::Registry) {
            use dctrl_proto::{site::Permission, v1};
            use $crate::{
                admin::menu::Group,
                handlers::{any, get, post},
                origins::{ANY, DEVICE, NONE, OWN},
                registry::MyPage,
                signing::{composed, submit, with_file},
            };
            $(registry $(.$method $(::<$action>)? ($($argument),*))+;)+
        }
        // No unit test needs the pages, so they are not compiled a second time.
        #[cfg(not(test))]
        ::inventory::submit!($crate::registry::Declaration(file!(), declare));
    };
}

/// One use of `register!`: the path of its file, and its statements.
pub(crate) struct Declaration(pub(crate) &'static str, pub(crate) fn(&mut Registry));

inventory::collect!(Declaration);

/// Everything that this crate's files have declared.
pub(crate) static REGISTRY: LazyLock<Registry> = LazyLock::new(|| {
    let mut declarations = Vec::from_iter(inventory::iter::<Declaration>);
    // The linker's order is arbitrary.
    declarations.sort_by_key(|it| it.0);
    let mut registry = Registry::default();
    for Declaration(_, declare) in declarations {
        declare(&mut registry);
    }
    registry
});

type Path = &'static str;
/// Returns a text in the current visitor's language.
type Text = fn() -> String;
/// Decides whether a link is shown. The page's handler must still check permissions.
type Condition = fn(&Admin) -> bool;
type Rendering<'a> = BoxFuture<'a, Result<Markup, Refusal>>;
type Section = fn(&CurrentUser) -> Rendering<'_>;
type MemberCard = for<'a> fn(&'a Admin, &'a Person) -> Rendering<'a>;
/// What has happened to a member: each entry's time in milliseconds, and a sentence.
pub(crate) type History = Result<Vec<(u64, String)>, Refusal>;
type MemberHistory = for<'a> fn(&'a Admin, &'a Profile) -> BoxFuture<'a, History>;
type SearchLink = fn(&CurrentUser, &SearchHit) -> Option<String>;
/// Entries by position, and then in the order in which they were added.
type Ordered<T> = BTreeMap<(u32, usize), T>;

fn insert<T>(entries: &mut Ordered<T>, position: u32, entry: T) {
    entries.insert((position, entries.len()), entry);
}

/// The member's own pages to which a feature can add a section.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum MyPage {
    Home,
    Club,
    Account,
}

/// The declarations, by kind. The method that adds to a field describes its entries.
#[derive(Default)]
pub(crate) struct Registry {
    pub(crate) public_routes: Router<Arc<AppState>>,
    pub(crate) member_routes: Router<Arc<AppState>>,
    pub(crate) paths: Vec<String>,
    pub(crate) articles: Vec<(Path, &'static str)>,
    pub(crate) parents: Vec<(Path, Path)>,
    pub(crate) admin_menu: Ordered<(Path, Group, Text, Condition)>,
    pub(crate) settings: Ordered<(Path, Text, Text, Condition)>,
    pub(crate) community: Ordered<(Path, &'static str, Text)>,
    pub(crate) tabs: Ordered<(Path, Text)>,
    pub(crate) rare_actions: Ordered<&'static Description>,
    pub(crate) sections: Ordered<(MyPage, Section)>,
    pub(crate) member_cards: Ordered<MemberCard>,
    pub(crate) member_history: Ordered<MemberHistory>,
    pub(crate) search_links: BTreeMap<&'static str, SearchLink>,
}

impl Registry {
    /// Adds a route that needs no sign-in.
    pub(crate) fn public<'a>(
        &mut self,
        path: &'a str,
        origins: Origins,
        handlers: Handlers,
    ) -> Page<'_, 'a> {
        self.public_routes = take(&mut self.public_routes).route(path, handlers.accepting(origins));
        self.paths.push(path.to_owned());
        self.path(path)
    }

    /// Adds a route for members who are signed in, including staff.
    pub(crate) fn member<'a>(
        &mut self,
        path: &'a str,
        origins: Origins,
        handlers: Handlers,
    ) -> Page<'_, 'a> {
        self.member_routes = take(&mut self.member_routes).route(path, handlers.accepting(origins));
        self.paths.push(path.to_owned());
        self.path(path)
    }

    /// Adds all routes of a router, for members who are signed in.
    pub(crate) fn member_router(&mut self, origins: Origins, routes: Router<Arc<AppState>>) {
        let check = from_fn(move |request, next| origins::check(origins, request, next));
        self.member_routes = take(&mut self.member_routes).merge(routes.route_layer(check));
    }

    /// Describes a path without adding a route for it.
    pub(crate) fn path<'a>(&mut self, path: &'a str) -> Page<'_, 'a> {
        Page(self, path.split_once("/{").map_or(path, |(start, _)| start))
    }

    /// Lists a rarely used action under "More actions", with a form derived from its `.proto` file.
    pub(crate) fn rare_action<P: Payload>(&mut self, position: u32) {
        insert(&mut self.rare_actions, position, P::ACTION);
    }

    /// Adds a section to one of the member's own pages.
    pub(crate) fn section(&mut self, page: MyPage, position: u32, render: Section) {
        insert(&mut self.sections, position, (page, render));
    }

    /// Adds a card to the page on which staff see one member.
    pub(crate) fn member_card(&mut self, position: u32, render: MemberCard) {
        insert(&mut self.member_cards, position, render);
    }

    /// Adds entries to the history on that page. The position orders entries that have the same time.
    pub(crate) fn member_history(&mut self, position: u32, entries: MemberHistory) {
        insert(&mut self.member_history, position, entries);
    }

    /// Links the search hits of one kind to their page, if the user has one for them.
    pub(crate) fn search_link(&mut self, kind: &'static str, link: SearchLink) {
        self.search_links.insert(kind, link);
    }
}

/// A page that is being declared. Its path ends before the first parameter: `/pay` for `/pay/{vend}`.
pub(crate) struct Page<'r, 'p>(&'r mut Registry, &'p str);

impl Page<'_, 'static> {
    /// Links this page, and those below its path, to an article of the manual such as `club/doors`.
    pub(crate) fn help(self, article: &'static str) -> Self {
        self.0.articles.push((self.1, article));
        self
    }

    /// Highlights the admin menu entry or tab of `parent` on this page and those below its path.
    pub(crate) fn under(self, parent: Path) -> Self {
        self.0.parents.push((self.1, parent));
        self
    }

    /// Lists the page in a group of the admin menu.
    pub(crate) fn menu(self, group: Group, position: u32, name: Text, when: Condition) -> Self {
        let entry = (self.1, group, name, when);
        insert(&mut self.0.admin_menu, position, entry);
        self
    }

    /// Lists the page on the admin page "Settings", with a line of `detail` below its name.
    pub(crate) fn setting(self, position: u32, name: Text, detail: Text, when: Condition) -> Self {
        insert(&mut self.0.settings, position, (self.1, name, detail, when));
        self
    }

    /// Lists the page among the community pages. `id` is the HTML id of the link.
    pub(crate) fn community(self, position: u32, id: &'static str, name: Text) -> Self {
        insert(&mut self.0.community, position, (self.1, id, name));
        self
    }

    /// Gives the page a tab in the members' menu.
    pub(crate) fn tab(self, position: u32, name: Text) -> Self {
        insert(&mut self.0.tabs, position, (self.1, name));
        self
    }
}
