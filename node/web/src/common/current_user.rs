//! Identifies the signed-in member, and calls the API with their permissions.

use std::{collections::BTreeSet, future::Future, sync::Arc};

use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, header, request::Parts},
    response::{IntoResponse, Response},
};
use dctrl_auth::token;
use dctrl_host::clock;
use dctrl_hosting::Hosting;
use dctrl_proto::{
    action::Description,
    site::{Permission, is_office, permits},
    v1::{
        CallerReply, GetCallerRequest, GetFacts, MachineView, Member, Refusal, RefusalCode,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::components::form;
use maud::{Markup, html};
use tonic::{Request, Status, metadata::MetadataMap};

use super::{
    error::Fault,
    records::Facts,
    service::{request, said},
};
use crate::{
    Service, Shared, Site,
    identity::{pairing, session::Session, sign_form},
};

/// Who asks for a page.
pub(crate) enum Visitor {
    /// They have shown nothing.
    Nobody,
    /// They hold this key, which is no member's.
    Stranger([u8; 32]),
    Member(Box<Holder>),
}

/// A page that takes one is shown to members only: the others are told how to get in.
pub(crate) struct Holder {
    pub(crate) shared: Arc<Shared>,
    pub(crate) key: [u8; 32],
    pub(crate) member: Member,
    /// The roles that this key can use.
    pub(crate) caller: CallerReply,
    /// The id of the session, for who came with a password.
    pub(crate) session: Option<String>,
    shown: MetadataMap,
    /// A form has led here, whose effect the page may not show.
    is_done: bool,
}

impl FromRequestParts<Arc<Shared>> for Visitor {
    type Rejection = Fault;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<Shared>) -> Result<Self, Fault> {
        let Some(value) = parts.headers.get(header::AUTHORIZATION) else {
            return Ok(Self::Nobody);
        };
        let shown = MetadataMap::from_headers(HeaderMap::from_iter([(
            header::AUTHORIZATION,
            value.clone(),
        )]));
        let text = dctrl_proto::bearer::token(&shown).unwrap_or_default();
        let token::Holder { key, terms, .. } =
            token::holder(text, shared.site.cluster(), clock::now())?;
        let session = parts.extensions.get::<Session>().map(|_| terms.session);
        let question = request(GetCallerRequest::default(), &shown);
        let mut caller = match said(shared.site.service.get_caller(question).await) {
            Err(refusal) if refusal.code() == RefusalCode::Unauth => CallerReply::default(),
            caller => caller?,
        };
        Ok(match caller.member.take() {
            Some(member) => {
                let shared = Arc::clone(shared);
                Self::Member(Box::new(Holder {
                    shared,
                    key,
                    member,
                    caller,
                    session,
                    shown,
                    is_done: parts.uri.query() == Some("done"),
                }))
            }
            None if session.is_some() => Self::Nobody,
            None => Self::Stranger(key),
        })
    }
}

impl FromRequestParts<Arc<Shared>> for Holder {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<Shared>) -> Result<Self, Response> {
        match Visitor::from_request_parts(parts, shared).await {
            Ok(Visitor::Member(holder)) => Ok(*holder),
            Ok(Visitor::Stranger(key)) => Err(pairing::stranger(shared, &key)),
            Ok(Visitor::Nobody) => Err(pairing::nobody(shared)),
            Err(fault) => Err(fault.into_response()),
        }
    }
}

impl Holder {
    pub(crate) fn site(&self) -> &Site {
        &self.shared.site
    }

    /// A page whose forms are signed by whoever has the key: the browser, or the node.
    pub(crate) fn page(&self, title: &str, main: &Markup) -> Response {
        let main = &html! {
            @if self.is_done { p class="mark take" role="status" id="done" { "That is done." } }
            (main)
        };
        match self.session {
            Some(_) => self
                .site()
                .page(title, &form::stamped(main, &sign_form::stamp())),
            None => self.site().page_with_key(title, main),
        }
    }

    /// Whether they can use a role of the federation.
    pub(crate) fn is(&self, role: &str) -> bool {
        self.caller.roles.iter().any(|one| one == role)
    }

    /// What links to files and add-ons are made for.
    pub(crate) fn for_links(&self) -> dctrl_hosting::Shown {
        (self.key, self.session.clone().unwrap_or_default())
    }

    /// Whether the desk is for them.
    pub(crate) fn has_desk(&self) -> bool {
        let mut roles = self.caller.sites.iter().flat_map(|row| &row.roles);
        self.caller.is_officer() || roles.any(|role| is_office(role))
    }

    /// Whether this key does less than the member may.
    pub(crate) fn is_limited(&self) -> bool {
        self.member
            .keys
            .iter()
            .any(|one| one.key == self.key && one.limits.is_some())
    }

    /// Whether to offer them an action at a place; `facts` has its record if it is a site.
    pub(crate) fn may(&self, action: &Description, site_id: &str, facts: &Facts) -> bool {
        self.caller.may(action, site_id, &facts.sites)
    }

    /// The sites at which they can use a permission.
    pub(crate) fn sites(&self, permission: Permission) -> impl Iterator<Item = &str> {
        let rows = self
            .caller
            .sites
            .iter()
            .filter(move |row| permits(&row.roles, permission));
        rows.map(|row| row.site_id.as_str())
    }

    /// Whether this is one.
    pub(crate) fn has(&self, permission: Permission, site_id: &str) -> bool {
        self.sites(permission).any(|id| id == site_id)
    }

    /// Asks the service in the holder's name.
    pub(crate) async fn ask<'a, Q, A, F>(
        &'a self,
        question: Q,
        method: impl FnOnce(&'a Service, Request<Q>) -> F,
    ) -> Result<A, Refusal>
    where
        F: Future<Output = Result<tonic::Response<A>, Status>>,
    {
        said(method(&self.site().service, request(question, &self.shown)).await)
    }

    /// The same for what only this node has.
    pub(crate) async fn ask_here<'a, Q, A, F>(
        &'a self,
        question: Q,
        method: impl FnOnce(&'a Hosting, Request<Q>) -> F,
    ) -> Result<A, Refusal>
    where
        F: Future<Output = Result<tonic::Response<A>, Status>>,
    {
        said(method(&self.site().premises, request(question, &self.shown)).await)
    }

    /// One machine or all, with those of the holder's private sites.
    pub(crate) async fn machines(&self, id: &str) -> Result<Vec<MachineView>, Refusal> {
        self.site().machines_for(id, &self.shown).await
    }

    /// The machines at the sites where the holder has one of these permissions. `with_unowned` adds
    /// those whose place is not a site.
    pub(crate) async fn own_machines(
        &self,
        permissions: &[Permission],
        with_unowned: bool,
    ) -> Result<Vec<MachineView>, Refusal> {
        let ids: Vec<String> = (permissions.iter().flat_map(|one| self.sites(*one)))
            .map(str::to_owned)
            .collect();
        self.ask(ids, |to, it| to.machines_at(it, with_unowned))
            .await
    }

    /// What the holder may see of the records of a topic that have these ids.
    pub(crate) async fn records(
        &self,
        topic: &'static str,
        ids: BTreeSet<String>,
    ) -> Result<Facts, Refusal> {
        let mut facts = Facts::default();
        for event in self.ask(ids, |to, it| to.records(topic, it)).await? {
            facts.add(event);
        }
        Ok(facts)
    }

    /// The sites at which the holder has a role, and those with the ids in `more`.
    pub(crate) async fn own_sites(&self, mut more: BTreeSet<String>) -> Result<Facts, Refusal> {
        more.extend(self.caller.sites.iter().map(|row| row.site_id.clone()));
        self.records("site", more).await
    }

    /// [`Self::facts`], with the holder's own sites and those that the records belong to.
    pub(crate) async fn facts_with_sites(&self, topics: &[&str]) -> Result<Facts, Refusal> {
        let mut facts = match self.facts(topics).await {
            // Whoever may see none of these topics gets an empty page.
            Err(refusal) if refusal.rule == "reader.role" => Facts::default(),
            facts => facts?,
        };
        let named: BTreeSet<String> = (facts.clubs.iter().map(|one| &one.site_id))
            .chain(facts.programs.iter().map(|one| &one.site_id))
            .chain(facts.addons.iter().map(|one| &one.site_id))
            .chain(facts.files.iter().map(|one| &one.site_id))
            .cloned()
            .collect();
        facts.sites = self.own_sites(named).await?.sites;
        Ok(facts)
    }

    /// Whether the holder may see any record of a topic.
    pub(crate) async fn sees_any(&self, topic: &str) -> Result<bool, Refusal> {
        let mut cursor = Vec::new();
        loop {
            let question = GetFacts {
                topics: vec![topic.to_owned()],
                cursor,
                events_max: 1,
            };
            let page = self.ask(question, |to, it| to.get_facts(it)).await?;
            if !page.events.is_empty() || !page.more {
                return Ok(!page.events.is_empty());
            }
            cursor = page.cursor;
        }
    }

    /// What the holder may see of these topics. This walks their whole tables.
    pub(crate) async fn facts(&self, topics: &[&str]) -> Result<Facts, Refusal> {
        let (mut facts, mut cursor) = (Facts::default(), Vec::new());
        loop {
            let topics = topics.iter().map(ToString::to_string).collect();
            let question = GetFacts {
                topics,
                cursor,
                events_max: 0,
            };
            let page = self.ask(question, |to, it| to.get_facts(it)).await?;
            for event in page.events.into_iter().filter_map(|body| body.event) {
                facts.add(event);
            }
            if !page.more {
                return Ok(facts);
            }
            cursor = page.cursor;
        }
    }
}
