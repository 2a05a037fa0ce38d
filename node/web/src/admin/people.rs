//! Loads the people of a site with their names, for lists and pickers.

use std::collections::BTreeMap;

use dctrl_proto::{
    site::Permission,
    v1::{
        DuesInvoice, ListMembershipsRequest, ListNodesRequest, MemberId, MembershipView, Refusal,
        Standing, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    features::names::Names,
    table::{Cell, sort_key},
    text,
};

use super::{
    Admin,
    parts::{self, Tone},
};
use crate::common::{
    current_user::CurrentUser,
    service::{all_pages, or_empty},
};

/// Somebody who has a membership or a role at the site.
#[derive(Clone, Default)]
pub(crate) struct Person {
    pub(crate) id: MemberId,
    pub(crate) name: String,
    /// Has no membership if they only have a role.
    pub(crate) view: MembershipView,
    pub(crate) roles: Vec<String>,
}

impl Person {
    pub(crate) fn status(&self) -> Standing {
        self.view
            .membership
            .as_ref()
            .map(|one| one.standing())
            .unwrap_or_default()
    }

    pub(crate) fn email(&self) -> &str {
        self.view
            .details
            .as_ref()
            .map_or("", |details| &details.mail)
    }

    /// The open dues, in the club's currency.
    pub(crate) fn owes(&self) -> u64 {
        self.view.open.iter().map(DuesInvoice::open_amount).sum()
    }

    pub(crate) fn path(&self) -> String {
        format!("/desk/members/{}", self.id)
    }

    pub(crate) fn status_tag(&self) -> (Tone, String) {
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
pub(crate) struct People {
    pub(crate) all: Vec<Person>,
    pub(crate) names: Names,
}

impl People {
    fn new(mut all: Vec<Person>) -> Self {
        all.sort_by_cached_key(|person| sort_key(&person.name));
        let names = all
            .iter()
            .map(|person| (person.id.clone(), person.name.clone()));
        Self {
            names: Names(names.collect()),
            all,
        }
    }

    /// A picker's options: everybody whose membership has not ended. Namesakes get their email
    /// address or id added.
    pub(crate) fn options(&self) -> Vec<(String, String)> {
        let present: Vec<&Person> = self
            .all
            .iter()
            .filter(|one| !one.status().has_ended())
            .collect();
        let namesakes = present.chunk_by(|one, next| one.name == next.name);
        let option = |one: &Person, is_unique| match (is_unique, one.email()) {
            (true, _) => (one.id.to_string(), one.name.clone()),
            (_, "") => (one.id.to_string(), format!("{} ({})", one.name, one.id)),
            (_, email) => (one.id.to_string(), format!("{} ({email})", one.name)),
        };
        namesakes
            .flat_map(|all| all.iter().map(move |one| option(one, all.len() == 1)))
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
    /// The memberships of the current club, with personal details if `details` is set.
    pub(crate) async fn memberships(&self, details: bool) -> Result<Vec<MembershipView>, Refusal> {
        let mut request = ListMembershipsRequest {
            site_id: self.site_id.clone(),
            details,
            ..ListMembershipsRequest::default()
        };
        let mut all = Vec::new();
        while self.club().is_some() && self.can(Permission::Read) {
            let page = self
                .call(request.clone(), |api, it| api.list_memberships(it))
                .await?;
            all.extend(page.views);
            if page.next.is_empty() {
                break;
            }
            request.after = page.next;
        }
        Ok(all)
    }

    /// The people of the current site, or of the whole federation if the user has no site.
    pub(crate) async fn people(&self) -> Result<People, Refusal> {
        if self.site_id.is_empty() {
            return self.federation_people().await;
        }
        let mut all = BTreeMap::<MemberId, Person>::new();
        for view in self.memberships(true).await? {
            let id = view.membership.as_ref().map(|one| one.member_id.clone());
            all.entry(id.unwrap_or_default()).or_default().view = view;
        }
        for row in self
            .records_by_id("role", [format!("{}/", self.site_id)].into())
            .await?
            .roles
        {
            all.entry(row.member_id).or_default().roles = row.roles;
        }
        all.retain(|_, person| !person.view.is_blank());
        let names = self.names(all.keys()).await?;
        let named = all.into_iter().map(|(id, person)| {
            let full_name = person.view.details.as_ref().map(|it| it.name.as_str());
            let name = full_name
                .filter(|name| !name.is_empty())
                .unwrap_or(names.of(&id))
                .to_owned();
            let has_key = person.view.has_key || person.view.membership.is_none();
            Person {
                id,
                name,
                view: MembershipView {
                    has_key,
                    ..person.view
                },
                roles: person.roles,
            }
        });
        Ok(People::new(named.collect()))
    }

    /// The members of the federation who can sign, with their roles in it.
    pub(crate) async fn federation_people(&self) -> Result<People, Refusal> {
        let mut members = all_pages!(self, list_members, members);
        members.retain(|member| !member.key.is_empty());
        let names = self
            .names(members.iter().map(|member| &member.id).collect::<Vec<_>>())
            .await?;
        let people = members.into_iter().map(|member| Person {
            name: names.of(&member.id).to_owned(),
            id: member.id,
            view: MembershipView {
                has_key: true,
                ..MembershipView::default()
            },
            roles: member.roles,
        });
        Ok(People::new(people.collect()))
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
