//! The people of a site with their names, for lists and pickers.

use dctrl_import::matching::name_key;
use std::{
    collections::BTreeSet,
    sync::{Arc, LazyLock},
};

use dctrl_api::{DirectoryChanges, DirectoryEntry};
use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{
    DuesInvoice, Fob, ListNodesRequest, MemberId, MembershipView, PersonalDetails, Refusal,
    SignedSats, SiteAccount, Standing, dctrl_server::Dctrl,
};
use dctrl_ui::{
    features::names::Names,
    table::{Cell, plain, sort_key},
    text,
};

use super::{
    Admin,
    parts::{self, Tone},
};
use crate::{
    common::{current_user::CurrentUser, service::or_empty},
    forms::Members,
};

/// A picker with more people gets them when it is opened.
const PICKER_MAX: usize = 200;

/// Somebody who has a membership, a role, a fob or an account at the site.
#[derive(Clone, Default)]
pub(crate) struct Person {
    pub(crate) id: MemberId,
    pub(crate) name: String,
    /// Has no membership if they only have a role.
    pub(crate) view: Arc<MembershipView>,
    pub(crate) roles: Vec<String>,
    pub(crate) fobs: Vec<Fob>,
    pub(crate) account: SiteAccount,
    pub(crate) tab_sats: SignedSats,
    /// What their name is sorted by.
    pub(crate) sort_key: String,
    /// What a search finds them by, in lower case and without accents.
    pub(crate) words: String,
    /// Equal for all spellings of their name.
    pub(crate) name_key: String,
}

impl Person {
    fn new(mut entry: DirectoryEntry, name: Option<String>) -> Self {
        /// A view is large even if it is empty, so all who have none share this one.
        static ONLY_KEY: LazyLock<Arc<MembershipView>> = LazyLock::new(|| {
            Arc::new(MembershipView {
                has_key: true,
                ..MembershipView::default()
            })
        });
        let view = match entry.view {
            Some(mut view) => {
                view.has_key |= view.membership.is_none();
                view.open.shrink_to_fit();
                Arc::from(view)
            }
            None => Arc::<MembershipView>::clone(&ONLY_KEY),
        };
        entry.fobs.shrink_to_fit();
        let full_name = view.details.as_ref().map(|it| it.name.clone());
        let name = full_name.filter(|name| !name.is_empty()).or(name);
        let name = name.unwrap_or_else(|| entry.id.to_string());
        let mut words = vec![name.clone(), entry.id.to_string()];
        words.extend(view.details.iter().flat_map(|it| {
            [&it.mail, &it.number, &it.guardian_name]
                .into_iter()
                .chain(it.values.iter().map(|it| &it.value))
                .cloned()
        }));
        words.extend(
            view.membership
                .iter()
                .flat_map(|it| [it.reference(), it.groups().join(" ")]),
        );
        Self {
            sort_key: sort_key(&name),
            name_key: name_key(&name),
            words: plain(&words.join(" ")),
            id: entry.id,
            name,
            view,
            roles: entry.roles.unwrap_or_default(),
            fobs: entry.fobs,
            account: entry.account.unwrap_or_default(),
            tab_sats: entry.tab_sats,
        }
    }

    pub(crate) fn cell(&self) -> Cell {
        parts::link_cell(&self.name, &self.path())
    }

    pub(crate) fn status(&self) -> Standing {
        self.view
            .membership
            .as_ref()
            .map(|one| one.standing())
            .unwrap_or_default()
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.view.membership.iter().any(|it| it.is_waiting)
    }

    pub(crate) fn is_on_pause(&self) -> bool {
        self.view.membership.iter().any(|it| it.is_on_pause)
    }

    pub(crate) fn email(&self) -> &str {
        self.view.details.as_ref().map_or("", |it| {
            it.mail_on(Zone::default().day(dctrl_host::clock::now_ms()))
        })
    }

    /// The open dues, in the club's currency.
    pub(crate) fn owes(&self) -> u64 {
        self.view.open.iter().map(DuesInvoice::open_amount).sum()
    }

    pub(crate) fn path(&self) -> String {
        format!("/desk/members/{}", self.id)
    }

    pub(crate) fn status_tag(&self) -> (Tone, String) {
        if self.is_waiting() {
            return (Tone::Plain, t!("status-waiting-list"));
        }
        if self.is_on_pause() && self.status() == Standing::Active {
            return (Tone::Plain, t!("status-on-pause"));
        }
        let tone = match self.status() {
            Standing::Active => Tone::Good,
            Standing::Locked | Standing::Suspended | Standing::Banned => Tone::Bad,
            Standing::Left => Tone::Plain,
            _ => Tone::Warning,
        };
        (tone, text::name_of("status", &self.status().word()))
    }

    /// The names of the roles that do more than buy.
    pub(crate) fn offices(&self) -> Vec<String> {
        let offices = self
            .roles
            .iter()
            .filter(|role| dctrl_proto::site::is_admin_role(role));
        offices.map(|role| text::name_of("role", role)).collect()
    }
}

/// People in the order of their names.
#[derive(Clone, Default)]
pub(crate) struct People {
    listed: Vec<Arc<Person>>,
    /// Those who only have a fob or an account, and those of whom an undone import has left nothing.
    others: Vec<Arc<Person>>,
    pub(crate) names: Names,
}

impl People {
    /// Takes in changes. It copies the list only if a page still uses it.
    pub(super) fn update(people: &mut Arc<Self>, mut changes: DirectoryChanges) {
        match &changes.replaced {
            Some(ids) if ids.is_empty() => return,
            Some(ids) => Arc::make_mut(people).remove(ids),
            None => *people = Arc::default(),
        }
        let Self {
            listed,
            others,
            names,
        } = Arc::make_mut(people);
        for entry in changes.entries {
            let is_listed = entry.roles.is_some() || entry.view.is_some();
            let name = changes.names.remove(&entry.id);
            let person = Person::new(entry, name);

            names.0.insert(person.id.clone(), person.name.clone());
            let list = if is_listed && !person.view.is_blank() {
                &mut *listed
            } else {
                &mut *others
            };
            let at = list
                .partition_point(|one| (&one.sort_key, &one.id) < (&person.sort_key, &person.id));
            list.insert(at, Arc::new(person));
        }
    }

    fn remove(&mut self, ids: &BTreeSet<MemberId>) {
        for id in ids {
            let Some(key) = self.names.0.remove(id).map(|name| sort_key(&name)) else {
                continue;
            };
            for list in [&mut self.listed, &mut self.others] {
                if let Ok(at) =
                    list.binary_search_by(|one| (&one.sort_key, &one.id).cmp(&(&key, id)))
                {
                    list.remove(at);
                }
            }
        }
    }

    /// One of [`Self::all`].
    pub(crate) fn get(&self, id: &MemberId) -> Option<&Person> {
        let key = sort_key(self.names.0.get(id)?);
        let at = self
            .listed
            .binary_search_by(|one| (&one.sort_key, &one.id).cmp(&(&key, id)));
        Some(&self.listed[at.ok()?])
    }

    /// Those who have a membership or a role.
    pub(crate) fn all(&self) -> impl DoubleEndedIterator<Item = &Person> + Clone {
        self.listed.iter().map(Arc::as_ref)
    }

    /// The same, and then those who only have a fob or an account.
    pub(crate) fn everybody(&self) -> impl Iterator<Item = &Person> + Clone {
        let has_something =
            |one: &&Person| !one.fobs.is_empty() || !one.account.member_id.is_empty();
        self.all()
            .chain(self.others.iter().map(Arc::as_ref).filter(has_something))
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.listed.is_empty()
    }

    /// Those who may be this person. A family often shares an email address, but not a first name.
    pub(crate) fn twins(&self, details: &PersonalDetails) -> impl Iterator<Item = &Person> {
        let key = name_key(&details.name);
        let first_name = |name: &str| name_key(name.split(' ').next().unwrap_or_default());
        self.all().filter(move |one| {
            one.view.details.as_ref().is_some_and(|it| {
                let shares_email =
                    !it.mail.is_empty() && it.mail.eq_ignore_ascii_case(&details.mail);
                let is_alike = one.name_key == key
                    || (shares_email && first_name(&it.name) == first_name(&details.name));
                is_alike
                    && one.view.membership.is_some()
                    && (it.born_on.is_empty()
                        || details.born_on.is_empty()
                        || it.born_on == details.born_on)
            })
        })
    }

    /// Those of the club's members.
    pub(crate) fn views(&self) -> impl Iterator<Item = &MembershipView> + Clone {
        let all = self.listed.iter().chain(&self.others);
        all.map(|one| &*one.view)
            .filter(|view| view.membership.is_some())
    }

    /// The same in the order of their ids.
    pub(crate) fn views_by_id(&self) -> Vec<&MembershipView> {
        let mut all = Vec::from_iter(self.views());
        all.sort_by_key(|view| view.membership.as_ref().map(|one| &one.member_id));
        all
    }

    pub(crate) fn copy_views(&self) -> Vec<MembershipView> {
        self.views_by_id().into_iter().cloned().collect()
    }

    pub(super) fn size(&self) -> usize {
        self.names.0.len()
    }

    /// The names of the club's groups.
    pub(crate) fn groups(&self) -> BTreeSet<&String> {
        let memberships = self.views().flat_map(|view| &view.membership);
        memberships.flat_map(|one| one.groups()).collect()
    }

    /// A picker's options: everybody whose membership has not ended. Namesakes get their email
    /// address or their payment reference added.
    pub(crate) fn options(&self) -> Vec<(String, String)> {
        let present: Vec<&Person> = self.all().filter(|one| !one.status().has_ended()).collect();
        let namesakes = present.chunk_by(|one, next| one.name == next.name);
        let option = |one: &Person, all: &[&Person]| {
            let is_shared = || {
                all.iter()
                    .filter(|it| it.email() == one.email())
                    .nth(1)
                    .is_some()
            };
            let words = match one.email() {
                _ if all.len() == 1 => one.name.clone(),
                email if !email.is_empty() && !is_shared() => format!("{} ({email})", one.name),
                _ => format!(
                    "{} ({})",
                    one.name,
                    one.view
                        .membership
                        .as_ref()
                        .map_or(one.id.to_string(), |it| it.reference())
                ),
            };
            (one.id.to_string(), words)
        };
        namesakes
            .flat_map(|all| all.iter().map(move |one| option(one, all)))
            .collect()
    }

    /// A member's name, as a link to their page.
    pub(crate) fn cell(&self, id: &MemberId) -> Cell {
        match id.is_empty() {
            true => Cell::from(""),
            false => parts::link_cell(self.names.of(id), &format!("/desk/members/{id}")),
        }
    }
}

impl Admin {
    /// Whether this page's pickers have all people at once.
    pub(crate) fn lists_everybody(&self, people: &People) -> bool {
        people.listed.len() <= PICKER_MAX || self.params.text("pick") == "all"
    }

    /// What this page's pickers offer. In a long list these are only the `chosen` people, and the
    /// browser asks for the page with `pick=all` when it needs the rest.
    pub(crate) fn picker(&self, people: &People, chosen: &[&str]) -> Members {
        if self.lists_everybody(people) {
            return people.options().into();
        }
        let option = |id: &&str| {
            people
                .names
                .0
                .get(*id)
                .map(|name| ((*id).to_owned(), name.clone()))
        };
        Members {
            options: chosen.iter().filter_map(option).collect(),
            rest: self.link(&[("site", self.site_id.as_str()), ("pick", "all")]),
            ..Members::default()
        }
    }
}

impl CurrentUser {
    /// The federation's nodes, for a picker.
    pub(crate) async fn node_choices(&self) -> Result<Vec<(String, String)>, Refusal> {
        let list = or_empty(
            self.call(ListNodesRequest {}, |api, it| api.list_nodes(it))
                .await,
        )?;
        let nodes = list
            .roster
            .into_iter()
            .flat_map(|roster| [roster.nodes, roster.standbys].concat())
            .filter_map(|one| one.node);
        Ok(nodes.map(|node| (node.name.clone(), node.name)).collect())
    }
}
