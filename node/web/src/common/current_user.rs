//! Identifies the signed-in member, and calls the API with their permissions.

use std::{collections::BTreeSet, future::Future, sync::Arc};

use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, header, request::Parts},
    response::{IntoResponse, Response},
};
use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use dctrl_hosting::Hosting;
use dctrl_proto::{
    action::Description,
    site::{Permission, is_admin_role, permits},
    v1::{
        CallerReply, CredentialOrigin, GetCallerRequest, GetFacts, MachineView, Member, MemberId,
        Refusal, RefusalCode, SiteId, bus_body::Event, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    components::{form, page::Page},
    features::names::Names,
};
use maud::{Markup, html};
use tonic::{Request, Status, metadata::MetadataMap};

use super::{
    error::ErrorPage,
    query::QueryParams,
    records::Records,
    response,
    service::{reply_or_refusal, with_credentials},
};
use crate::{
    AppState, Service, Site,
    identity::{
        everyday, pass,
        session::{CookieJar, Session},
        sign_in,
    },
    origins::{self, Origins},
    signing,
};

/// The person who requests a page.
pub(crate) enum Visitor {
    /// They sent no credentials.
    Anonymous,
    /// They have this key, which belongs to no member.
    UnknownKey([u8; 32]),
    Member(Box<CurrentUser>),
}

/// The signed-in member. A handler that takes one is for members only; others see how to sign in.
#[derive(Clone)]
pub(crate) struct CurrentUser {
    pub(crate) app: Arc<AppState>,
    pub(crate) key: [u8; 32],
    pub(crate) member: Member,
    /// Who could be holding the credential of this request.
    pub(crate) credential_origin: CredentialOrigin,
    /// The roles that this key can use.
    pub(crate) caller: CallerReply,
    /// The session id, if they signed in with a password.
    pub(crate) session: Option<String>,
    /// The refresh token of that session.
    pub(crate) refresh: Option<Session>,
    /// The key with which this node signs for them, if an email link or staff have signed them in.
    pub(crate) everyday_key: Option<Arc<Identity>>,
    pub(crate) credentials: MetadataMap,
    /// The address of these pages, for links that are used elsewhere.
    pub(crate) origin: String,
    /// The path of the page that they have asked for.
    path: String,
}

impl FromRequestParts<Arc<AppState>> for Visitor {
    type Rejection = ErrorPage;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, ErrorPage> {
        if parts
            .extensions
            .get::<Origins>()
            .is_none_or(|it| *it == origins::NONE)
        {
            return Ok(Self::Anonymous);
        }
        if let Some(value) = parts.headers.get(header::AUTHORIZATION) {
            let headers = HeaderMap::from_iter([(header::AUTHORIZATION, value.clone())]);
            let credentials = MetadataMap::from_headers(headers);
            let text = dctrl_proto::bearer::token(&credentials).unwrap_or_default();
            let owner = token::owner(text, app.site.cluster(), clock::now())?;
            let refresh = parts.extensions.get::<Session>().cloned();
            let is_at_device = owner.terms.browser;
            let session = refresh.as_ref().map(|_| owner.terms.session);
            return Ok(
                match CurrentUser::find(app, parts, owner.key, credentials).await? {
                    Some(user) => Self::Member(Box::new(CurrentUser {
                        session,
                        refresh,
                        credential_origin: match is_at_device {
                            true => user.credential_origin,
                            false => CredentialOrigin::Program,
                        },
                        ..user
                    })),
                    None if session.is_some() => Self::Anonymous,
                    None => Self::UnknownKey(owner.key),
                },
            );
        }
        let own_key = pass::key_of(&app.site, parts);
        if let Some(key) = own_key
            && let Some(user) =
                CurrentUser::find(app, parts, key, dctrl_api::vouch_for(&key)).await?
        {
            return Ok(Self::Member(Box::new(user)));
        }
        Ok(match CurrentUser::with_everyday_key(app, parts).await? {
            Some(user) => Self::Member(Box::new(user)),
            None => own_key.map_or(Self::Anonymous, Self::UnknownKey),
        })
    }
}

impl FromRequestParts<Arc<AppState>> for CurrentUser {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Response> {
        match Visitor::from_request_parts(parts, app).await {
            Ok(Visitor::Member(user)) => Ok(*user),
            Ok(Visitor::UnknownKey(key)) => {
                Err(sign_in::options::page(app, &parts.uri, Some(&key)))
            }
            Ok(Visitor::Anonymous) => Err(sign_in::options::page(app, &parts.uri, None)),
            Err(error) => Err(error.into_response()),
        }
    }
}

impl AsRef<Self> for CurrentUser {
    fn as_ref(&self) -> &Self {
        self
    }
}

impl CurrentUser {
    /// The member who has this key.
    async fn find(
        app: &Arc<AppState>,
        request: &Parts,
        key: [u8; 32],
        credentials: MetadataMap,
    ) -> Result<Option<Self>, Refusal> {
        let question = with_credentials(GetCallerRequest::default(), &credentials);
        let mut caller = match reply_or_refusal(app.site.service.get_caller(question).await) {
            Err(refusal)
                if refusal.code() == RefusalCode::Unauth && refusal.rule != "token.node" =>
            {
                return Ok(None);
            }
            caller => caller?,
        };
        Ok(caller.member.take().map(|member| Self {
            app: Arc::clone(app),
            key,
            credential_origin: member.origin_of(&key),
            member,
            caller,
            session: None,
            refresh: None,
            everyday_key: None,
            credentials,
            origin: response::origin(&app.site, &request.headers),
            path: request.uri.path().to_owned(),
        }))
    }

    /// The member whose everyday key the request has in a cookie.
    pub(crate) async fn with_everyday_key(
        app: &Arc<AppState>,
        request: &Parts,
    ) -> Result<Option<Self>, Refusal> {
        let Some(identity) =
            everyday::key_of(CookieJar::of_request(&app.site, request), &request.headers)
        else {
            return Ok(None);
        };
        let key = identity.public_key();
        let user = Self::find(app, request, key, dctrl_api::vouch_for(&key)).await?;
        Ok(user.map(|user| Self {
            everyday_key: Some(Arc::new(identity)),
            ..user
        }))
    }

    /// Whether their browser signs with a key of its own. Otherwise this node signs for them.
    pub(crate) fn has_own_key(&self) -> bool {
        self.session.is_none() && self.everyday_key.is_none()
    }

    pub(crate) fn site(&self) -> &Site {
        &self.app.site
    }

    /// Renders a page whose forms are signed by the browser's key, or by the node for a session.
    pub(crate) fn page(&self, title: &str, main: &Markup) -> Response {
        self.page_with(title, None, main)
    }

    /// The same, with the side bar of the admin pages.
    pub(crate) fn page_with(
        &self,
        title: &str,
        side_bar: Option<&Markup>,
        main: &Markup,
    ) -> Response {
        let main = html! { (signing::notice(self)) (self.custodian_notice()) (main) };
        self.page_without_notices(title, side_bar, &main)
    }

    /// The same, for a page that the user only passes through. A notice is shown once, so it waits
    /// for the page that follows.
    pub(crate) fn page_without_notices(
        &self,
        title: &str,
        side_bar: Option<&Markup>,
        main: &Markup,
    ) -> Response {
        let tabs = crate::my_pages::tabs(&self.path);
        let page = Page {
            title,
            site: self.site().name(),
            side_bar,
            tabs: Some(&tabs),
            ..Page::default()
        };
        match self.has_own_key() {
            true => self.site().with_key(page, main),
            false => response::page(&page, &form::stamped(main, &signing::stamp())),
        }
    }

    /// Stands for the member, with all their keys, in the node's [`super::memory::Memory`].
    pub(crate) fn owner(&self) -> [u8; 32] {
        super::memory::owner(&self.member.id)
    }

    /// What to call the user.
    pub(crate) fn name(&self) -> &str {
        let name = &self.member.name;
        if name.is_empty() || dctrl_proto::text::is_withheld(name) {
            &self.member.id
        } else {
            name
        }
    }

    /// Like [`Self::names`], but prefers the full names in the members' personal details.
    pub(crate) async fn full_names(&self, ids: BTreeSet<MemberId>) -> Result<Names, Refusal> {
        let mut names = self.names(&ids).await?;
        let full = self.call(ids, |api, it| api.full_names(it)).await;
        names.0.extend(full.unwrap_or_default());
        Ok(names)
    }

    /// Says where to go, if this node cannot decrypt the personal data of the user's club.
    fn custodian_notice(&self) -> Markup {
        let custodians = &self.caller.custodians_elsewhere;
        html! {
            @if !custodians.is_empty() {
                p class="notice" role="note" id="custodians" {
                    (t!("current-user-this-node-cannot-read")) " "
                    (super::custodians::links(custodians, "/me")) "."
                }
            }
        }
    }

    /// Loads the names of these members, as far as the user may read them at this node.
    pub(crate) async fn names(
        &self,
        ids: impl IntoIterator<Item = &MemberId>,
    ) -> Result<Names, Refusal> {
        let ids: BTreeSet<MemberId> = ids
            .into_iter()
            .filter(|id| !id.is_empty())
            .cloned()
            .collect();
        self.call(ids, |api, it| api.names(it)).await.map(Names)
    }

    /// Suggests everybody who has a role where the user has this permission, once the browser asks.
    pub(crate) async fn suggested_members(
        &self,
        permission: Permission,
        params: &QueryParams,
    ) -> Result<Markup, Refusal> {
        if params.text("pick") != "all" {
            return Ok(form::members(None));
        }
        let prefixes = self.sites(permission).map(|id| format!("{id}/")).collect();
        let roles = self.records_by_id("role", prefixes).await?.roles;
        let names = self.names(roles.iter().map(|row| &row.member_id)).await?;
        Ok(form::members(Some(&names)))
    }

    /// Whether the user has this role in the federation.
    pub(crate) fn is(&self, role: &str) -> bool {
        self.caller.roles.iter().any(|one| one == role)
    }

    /// The key and session that links to files and add-ons are bound to.
    pub(crate) fn link_subject(&self) -> dctrl_hosting::Shown {
        (self.key, self.session.clone().unwrap_or_default())
    }

    /// Whether the user may open the admin pages.
    pub(crate) fn has_admin_access(&self) -> bool {
        let mut roles = self.caller.sites.iter().flat_map(|row| &row.roles);
        self.caller.is_officer() || roles.any(|role| is_admin_role(role))
    }

    /// Whether this key may do less than the member may.
    pub(crate) fn is_limited(&self) -> bool {
        self.member
            .keys
            .iter()
            .any(|one| one.key == self.key && one.limits.is_some())
    }

    /// Whether staff have signed in this device.
    pub(crate) fn is_from_staff(&self) -> bool {
        self.member.origin_of(&self.key) == CredentialOrigin::Staff
    }

    /// Whether to offer the user an action at a site. `records` must include the site, if it
    /// exists.
    pub(crate) fn may(&self, action: &Description, site_id: &SiteId, records: &Records) -> bool {
        self.caller.may(action, site_id, &records.sites)
    }

    /// The sites at which the user has a permission.
    pub(crate) fn sites(&self, permission: Permission) -> impl Iterator<Item = &SiteId> {
        let rows = self
            .caller
            .sites
            .iter()
            .filter(move |row| permits(&row.roles, permission));
        rows.map(|row| &row.site_id)
    }

    /// Whether the user has a permission at a site.
    pub(crate) fn has(&self, permission: Permission, site_id: &SiteId) -> bool {
        self.sites(permission).any(|id| id == site_id)
    }

    /// Calls the API with the user's credentials.
    pub(crate) async fn call<'a, Q, A, F>(
        &'a self,
        request: Q,
        method: impl FnOnce(&'a Service, Request<Q>) -> F,
    ) -> Result<A, Refusal>
    where
        F: Future<Output = Result<tonic::Response<A>, Status>>,
    {
        reply_or_refusal(
            method(
                &self.site().service,
                with_credentials(request, &self.credentials),
            )
            .await,
        )
    }

    /// Calls this node's hosting service with the user's credentials.
    pub(crate) async fn call_hosting<'a, Q, A, F>(
        &'a self,
        request: Q,
        method: impl FnOnce(&'a Hosting, Request<Q>) -> F,
    ) -> Result<A, Refusal>
    where
        F: Future<Output = Result<tonic::Response<A>, Status>>,
    {
        reply_or_refusal(
            method(
                &self.site().hosting,
                with_credentials(request, &self.credentials),
            )
            .await,
        )
    }

    /// Loads one machine, or all if `id` is empty, including those at the user's private sites.
    pub(crate) async fn machines(&self, id: &str) -> Result<Vec<MachineView>, Refusal> {
        self.site().machines_for(id, &self.credentials).await
    }

    /// Loads the machines at the sites if the user has one of these permissions. `with_unowned`
    /// adds the machines that belong to no site.
    pub(crate) async fn own_machines(
        &self,
        permissions: &[Permission],
        with_unowned: bool,
    ) -> Result<Vec<MachineView>, Refusal> {
        let ids: Vec<SiteId> = (permissions.iter().flat_map(|one| self.sites(*one)))
            .cloned()
            .collect();
        self.call(ids, |api, it| api.machines_at(it, with_unowned, false))
            .await
    }

    /// Loads the records of a topic that have these ids, as far as the user may see them.
    pub(crate) async fn records_by_id(
        &self,
        topic: &'static str,
        ids: BTreeSet<String>,
    ) -> Result<Records, Refusal> {
        let mut records = Records::default();
        for event in self.call(ids, |api, it| api.records(topic, it)).await? {
            records.add(event);
        }
        Ok(records)
    }

    /// Loads the sites at which the user has a role, and those whose ids are in `more`.
    pub(crate) async fn own_sites(&self, mut more: BTreeSet<SiteId>) -> Result<Records, Refusal> {
        more.extend(self.caller.sites.iter().map(|row| row.site_id.clone()));
        self.records_by_id("site", more.into_iter().map(String::from).collect())
            .await
    }

    /// Like [`Self::records`], but adds the user's own sites and the sites of the records.
    pub(crate) async fn records_with_sites(&self, topics: &[&str]) -> Result<Records, Refusal> {
        let mut records = match self.records(topics).await {
            // Whoever may see none of these topics gets an empty page.
            Err(refusal) if refusal.rule == "reader.role" => Records::default(),
            records => records?,
        };
        let named: BTreeSet<SiteId> = (records.clubs.iter().map(|one| &one.site_id))
            .chain(records.programs.iter().map(|one| &one.site_id))
            .chain(records.addons.iter().map(|one| &one.site_id))
            .chain(records.files.iter().map(|one| &one.site_id))
            .cloned()
            .collect();
        records.sites = self.own_sites(named).await?.sites;
        Ok(records)
    }

    /// Whether the user may see any record of a topic.
    pub(crate) async fn sees_any(&self, topic: &str) -> Result<bool, Refusal> {
        let mut cursor = Vec::new();
        loop {
            let request = GetFacts {
                topics: vec![topic.to_owned()],
                cursor,
                events_max: 1,
                ..GetFacts::default()
            };
            let page = self.call(request, |api, it| api.get_facts(it)).await?;
            if !page.events.is_empty() || !page.more {
                return Ok(!page.events.is_empty());
            }
            cursor = page.cursor;
        }
    }

    /// Loads all records of these topics that the user may see. This scans their whole tables.
    pub(crate) async fn records(&self, topics: &[&str]) -> Result<Records, Refusal> {
        let mut records = Records::default();
        self.events(topics)
            .await?
            .into_iter()
            .for_each(|event| records.add(event));
        Ok(records)
    }

    /// The same, not sorted by type.
    pub(crate) async fn events(&self, topics: &[&str]) -> Result<Vec<Event>, Refusal> {
        let (mut events, mut cursor) = (Vec::new(), Vec::new());
        loop {
            let topics = topics.iter().map(ToString::to_string).collect();
            let request = GetFacts {
                topics,
                cursor,
                ..GetFacts::default()
            };
            let page = self.call(request, |api, it| api.get_facts(it)).await?;
            events.extend(page.events.into_iter().filter_map(|body| body.event));
            if !page.more {
                return Ok(events);
            }
            cursor = page.cursor;
        }
    }
}
