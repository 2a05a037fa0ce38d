//! What all admin pages share: the user with their current site, the side bar, and lists.
//!
//! Admin pages are for operators, copayers and staff. Their paths start with `/desk`.

pub(crate) mod directory;
pub(crate) mod listing;
pub(crate) mod menu;
pub(crate) mod overview;
pub(crate) mod parts;
pub(crate) mod people;
mod todo;

use std::{ops::Deref, sync::Arc};

use axum::{
    extract::FromRequestParts,
    http::request::Parts,
    response::{IntoResponse, Response},
};
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::Payload,
    calendar::{Day, Zone},
    site::{Permission, is_admin_role},
    v1::{AccountTerms, Club, MachineView, Rate, Refusal, RefusalCode, Site, SiteId},
};
use dctrl_ui::{
    csv::Field,
    features::names,
    format::money,
    table::{Cell, sort_key},
};
use maud::{Markup, html};
use serde_json::Value;

use crate::{
    AppState,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        query::QueryParams,
        records::Records,
    },
    forms::{Choices, Form},
    identity::session::CookieJar,
};

/// Remembers which of several sites somebody works at.
const SITE_COOKIE: &str = "dctrl-site";

/// Somebody who may open the admin pages.
pub(crate) struct Admin {
    user: CurrentUser,
    /// Their sites, and the clubs among them.
    pub(crate) own: Records,
    /// The site that they work at now. Empty if they have none.
    pub(crate) site_id: SiteId,
    /// The terms of the accounts that pay at that site, if there are any.
    pub(crate) terms: Option<AccountTerms>,
    pub(crate) path: String,
    pub(crate) params: QueryParams,
    cookies: CookieJar,
    /// The request has the cookie that the user's own key has signed for this node.
    pub(crate) has_pass: bool,
}

impl Deref for Admin {
    type Target = CurrentUser;

    fn deref(&self) -> &CurrentUser {
        &self.user
    }
}

impl AsRef<CurrentUser> for Admin {
    fn as_ref(&self) -> &CurrentUser {
        &self.user
    }
}

impl FromRequestParts<Arc<AppState>> for Admin {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Response> {
        let user = CurrentUser::from_request_parts(parts, app).await?;
        Self::load(user, parts)
            .await
            .map_err(|refusal| ErrorPage::from(refusal).into_response())
    }
}

impl Admin {
    async fn load(user: CurrentUser, parts: &mut Parts) -> Result<Self, Refusal> {
        if !user.has_admin_access() {
            let message = t!("admin-these-pages-are-for");
            return Err(Refusal::rule(RefusalCode::Denied, "page.role", message));
        }
        let mut own = user.own_sites([].into()).await?;
        let rows = user
            .caller
            .sites
            .iter()
            .filter(|row| row.roles.iter().any(|role| is_admin_role(role)));
        let ids: Vec<SiteId> = rows.map(|row| row.site_id.clone()).collect();
        own.clubs = user
            .records_by_id("club", ids.iter().map(ToString::to_string).collect())
            .await?
            .clubs;
        own.sites.sort_by_cached_key(|site| sort_key(&site.name));
        let params = QueryParams::parse(parts.uri.query().unwrap_or_default());
        let cookies = CookieJar::of_request(user.site(), parts);
        let remembered = cookies.get(&parts.headers, SITE_COOKIE).unwrap_or_default();
        let wishes = [params.text("site"), remembered.expose()]
            .map(SiteId::from)
            .into_iter();
        let mut wishes = wishes
            .chain(own.clubs.iter().map(|club| club.site_id.clone()))
            .chain(ids.clone());
        let site_id = wishes.find(|id| ids.contains(id)).unwrap_or_default();
        Ok(Self {
            terms: user.own_account(&site_id).await?.map(|(terms, _)| terms),
            site_id,
            path: parts.uri.path().to_owned(),
            has_pass: crate::identity::pass::key_of(user.site(), parts) == Some(user.key),
            user,
            own,
            params,
            cookies,
        })
    }

    /// Works at another site for this page, if it is one of the user's.
    pub(crate) async fn move_to(&mut self, site_id: &SiteId) -> Result<(), Refusal> {
        if self.site_id != site_id && self.own.sites.iter().any(|site| site.id == site_id) {
            self.site_id = site_id.clone();
            self.terms = self.own_account(site_id).await?.map(|(terms, _)| terms);
        }
        Ok(())
    }

    /// The site's currency and its decimals: that of its club, or else of its accounts. It is empty
    /// for sats.
    pub(crate) fn currency(&self) -> (&str, u32) {
        match (self.club(), &self.terms) {
            (Some(club), _) => (&club.currency, club.decimals),
            (None, Some(terms)) => (
                &terms.currency,
                dctrl_proto::currency::decimals(&terms.currency),
            ),
            (None, None) => ("", 0),
        }
    }

    pub(crate) fn current_site(&self) -> Option<&Site> {
        self.own.sites.iter().find(|site| site.id == self.site_id)
    }

    /// The name of the current site, or else of the federation.
    pub(crate) fn site_name(&self) -> &str {
        self.current_site()
            .map_or(self.site().name(), |site| &site.name)
    }

    pub(crate) fn club(&self) -> Option<&Club> {
        self.own
            .clubs
            .iter()
            .find(|club| club.site_id == self.site_id)
    }

    pub(crate) fn require_club(&self) -> Result<&Club, Refusal> {
        self.club()
            .ok_or_else(|| not_found(t!("admin-this-site-takes-no")))
    }

    /// Refuses to send a club's email from a node that has not agreed to that.
    pub(crate) fn require_custodian(&self) -> Result<(), Refusal> {
        let node = self.site().service.gateway().node_name();
        match self.require_club()?.keepers.contains(&node) {
            true => Ok(()),
            false => Err(crate::common::error::invalid(t!("custody-not-here"))),
        }
    }

    /// Whether the user has a permission at the current site.
    pub(crate) fn can(&self, permission: Permission) -> bool {
        self.has(permission, &self.site_id)
    }

    /// Whether the user may read the current site's records, or is an officer who has no site.
    pub(crate) fn may_read(&self) -> bool {
        self.can(Permission::Read) || (self.caller.is_officer() && self.site_id.is_empty())
    }

    /// Refuses what the ledger does not check itself, such as sending an email.
    pub(crate) fn require(&self, permission: Permission) -> Result<(), Refusal> {
        let message = t!("admin-your-role-at-does", site = self.site_name());
        let refusal = Refusal::rule(RefusalCode::Denied, "page.permission", message);
        self.can(permission).then_some(()).ok_or(refusal)
    }

    /// Limits how often the user has this node call another server or derive keys.
    pub(crate) fn count_setup_step(&self) -> Result<(), Refusal> {
        let refusal = || {
            Refusal::rule(
                RefusalCode::Exhausted,
                "form.rate",
                t!("chats-too-many-tries"),
            )
        };
        (self.app.setup_steps.count(self.owner()).then_some(())).ok_or_else(refusal)
    }

    /// Whether to offer an action at the current site.
    pub(crate) fn may_sign<P: Payload>(&self) -> bool {
        self.may(P::ACTION, &self.site_id, &self.own)
    }

    /// The address of this page.
    pub(crate) fn here(&self) -> String {
        self.link(&[])
    }

    /// The address of this page with some parameters changed.
    pub(crate) fn link(&self, changes: &[(&str, &str)]) -> String {
        format!("{}?{}", self.path, self.params.with(changes))
            .trim_end_matches('?')
            .to_owned()
    }

    /// A form for one action, which leads back to this page.
    pub(crate) fn form<P: Payload>(&self, body: Value) -> Form {
        Form::new::<P>(&self.here(), body)
    }

    /// A form for the handler at `/desk/do/{name}`, whose main action is `P`.
    pub(crate) fn composed<P: Payload>(&self, name: &str, body: Value) -> Form {
        self.form::<P>(body)
            .to(format!("/desk/do/{name}?site={}", self.site_id))
    }

    /// The pickers that need no further reading: sites and plans.
    pub(crate) fn choices(&self) -> Choices {
        let club = self.club().cloned().unwrap_or_default();
        Choices {
            sites: Vec::from_iter(
                self.own
                    .sites
                    .iter()
                    .map(|site| (site.id.to_string(), site.name.clone())),
            ),
            plans: Vec::from_iter(
                club.plans
                    .iter()
                    .map(|plan| (plan.id.clone(), plan.name.clone())),
            ),
            currency: self.currency().0.to_owned(),
            decimals: self.currency().1,
            ..Choices::default()
        }
    }

    /// The machines and doors of the current site and its parts, by name. Officers also get those
    /// that belong to no site.
    pub(crate) async fn site_machines(&self) -> Result<Vec<MachineView>, Refusal> {
        self.machines_here(false).await
    }

    /// The site's doors, and its machines that have read a fob.
    pub(crate) async fn fob_readers(&self) -> Result<Vec<MachineView>, Refusal> {
        self.machines_here(true).await
    }

    async fn machines_here(&self, only_fob_readers: bool) -> Result<Vec<MachineView>, Refusal> {
        let is_here = |id: &SiteId| {
            let find = |id: &SiteId| self.own.sites.iter().find(|site| site.id == id);
            let mut lineage = std::iter::successors(find(id), |site| find(&site.parent)).peekable();
            lineage.peek().is_none() || lineage.any(|site| site.id == self.site_id)
        };
        let ids = self
            .sites(Permission::Read)
            .chain(self.sites(Permission::Stock));
        let (ids, with_unowned) = (Vec::from_iter(ids.cloned()), self.caller.is_officer());
        let mut all = self
            .call(ids, |api, it| {
                api.machines_at(it, with_unowned, only_fob_readers)
            })
            .await?;
        all.retain(|view| view.machine.iter().any(|machine| is_here(&machine.site)));
        all.sort_by_cached_key(|view| sort_key(&names::machine(view)));
        Ok(all)
    }

    pub(crate) fn zone(&self) -> Zone {
        self.club().map(Club::clocks).unwrap_or_default()
    }

    pub(crate) fn today(&self) -> Day {
        self.zone().day(now_ms())
    }

    /// A time on the club's clocks. Without a club it is in UTC, and says so.
    pub(crate) fn time(&self, time_ms: u64) -> String {
        crate::common::time::LocalZone::of(self.club()).time(time_ms)
    }

    pub(crate) fn time_cell(&self, time_ms: u64) -> Cell {
        Cell::new(Field::Time(time_ms), self.time(time_ms))
    }

    /// An amount in the smallest unit of the club's currency.
    pub(crate) fn money(&self, units: impl TryInto<i64>) -> String {
        let (currency, decimals) = self.currency();
        money::local(currency, decimals, units.try_into().unwrap_or(i64::MAX))
    }

    pub(crate) fn money_cell(&self, units: impl TryInto<i64>) -> Cell {
        let (units, decimals) = (units.try_into().unwrap_or(i64::MAX), self.currency().1);
        Cell::new(Field::Decimal(units, decimals), self.money(units))
    }

    /// Sats in the club's currency at the present rate. `None` if there is no rate.
    pub(crate) fn worth(&self, sats: i64, rates: &[Rate]) -> Option<i64> {
        match self.currency() {
            ("", _) => Some(sats),
            (currency, decimals) => Some(money::worth(
                sats,
                rates.iter().find(|it| it.currency == currency)?,
                decimals,
            )),
        }
    }

    /// [`Self::worth`] as a table cell, which shows sats if there is no rate.
    pub(crate) fn worth_cell(&self, sats: i64, rates: &[Rate]) -> Cell {
        let in_sats = || Cell::new(Field::Decimal(sats, 0), money::local("", 0, sats));
        self.worth(sats, rates)
            .map_or_else(in_sats, |units| self.money_cell(units))
    }

    /// Renders a page with a title, the buttons next to it, and its content.
    pub(crate) fn show(&self, title: &str, buttons: &Markup, content: &Markup) -> Response {
        self.show_below(title, &html! {}, buttons, content)
    }

    /// Like [`Self::show`], with a line below the title.
    pub(crate) fn show_below(
        &self,
        title: &str,
        subtitle: &Markup,
        buttons: &Markup,
        content: &Markup,
    ) -> Response {
        let main = html! {
            div class="head" data-still {
                div { h1 { (title) } @if !subtitle.0.is_empty() { p class="quiet" { (subtitle) } } }
                div class="acts" { (buttons) }
            }
            (content)
        };
        let mut response = self.page_with(title, Some(&menu::side_bar(self)), &main);
        if !self.site_id.is_empty() && self.site_id == *self.params.text("site") {
            self.cookies.set(
                &mut response,
                SITE_COOKIE,
                Some(&self.site_id.as_str().into()),
            );
        }
        response
    }
}

/// Derives an unused id from `name`, adding a number if necessary.
pub fn fresh_id(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    /// The ledger allows 32 characters, and a number may be added.
    const LENGTH_MAX: usize = 24;
    let folded = dctrl_import::folded(name);
    let words = folded
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty());
    let stem = format!("{:.LENGTH_MAX$}", words.collect::<Vec<_>>().join("-"));
    let stem = Some(stem.trim_end_matches('-'))
        .filter(|stem| !stem.is_empty())
        .unwrap_or("new");
    let mut id = stem.to_owned();
    for number in 2.. {
        if !is_taken(&id) {
            break;
        }
        id = format!("{stem}-{number}");
    }
    id
}
