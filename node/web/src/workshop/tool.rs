//! A member's page for one tool: start it, book it, pay for material, and see what it cost.

mod booking;
mod upkeep;

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    calendar::Zone,
    phone::OWN_SESSION,
    site::Permission,
    v1::{
        Booking, Club, FobAllow, ListFobsRequest, Refusal, Tool, ToolSession, ToolStart, ToolStop,
        ToolTake, ToolTestResult, WorkshopVisit, WorkshopVisitor, dctrl_server::Dctrl,
    },
};
use dctrl_ui::format::money;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    Skills, amount, calendar, find_tool, folded, held, load_at, my_tools, own_status, prices,
};
use crate::{
    admin::parts,
    common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams, service::or_empty},
    forms::{Choices, Form},
};

pub(super) use booking::cancel;

/// An agent drops an order to start that is older.
const START_MS: u64 = 20_000;

register! {
    member("/me/tools/{tool}", ANY, get(page));
}

pub(super) fn path(id: &str) -> String {
    format!("{}/{id}", my_tools::PATH)
}

/// What the parts of the page share.
struct Page<'u> {
    user: &'u CurrentUser,
    tool: Tool,
    club: Club,
    zone: Zone,
    skills: Skills,
    path: String,
    /// They are a member or guest of the club, or a visitor who has agreed to pay.
    is_welcome: bool,
}

impl Page<'_> {
    fn form<P: dctrl_proto::action::Payload>(&self, mut body: Value) -> Form {
        body["tool_id"] = json!(self.tool.id);
        Form::new::<P>(&self.path, body)
    }

    fn may_use(&self) -> bool {
        self.skills.is_trained && self.is_welcome
    }

    /// How to start the tool, or the session that the user has there.
    fn session(&self, own: &[ToolSession]) -> Markup {
        let (tool, now_ms) = (&self.tool, dctrl_host::clock::now_ms());
        let wiring = tool.wiring.clone().unwrap_or_default();
        let stop = self.form::<ToolStop>(json!({"session_id": tool.session_id}));
        let is_starting = own
            .iter()
            .any(|it| !it.has_started && now_ms < it.started_ms + START_MS);
        html! {
            @if let Some(it) = own.iter().find(|it| it.id == tool.session_id) {
                p role="status" { (t!("workshop-yours-since", time = calendar::soon(&self.zone, it.started_ms))) }
                @if it.is_ending { p { (t!("workshop-is-ending")) } }
                // The first order may not have arrived.
                @if it.is_ending { (stop.quiet().inline(&t!("workshop-end-again"))) } @else { (stop.main().inline(&t!("workshop-end-session"))) }
            } @else if !tool.session_id.is_empty() {
                @if self.skills.is_maintainer && wiring.busy_watts > 0 {
                    (folded(&t!("workshop-end-their-session"), &stop.note(t!("workshop-is-ending")).inline(&t!("workshop-end-session"))))
                }
            } @else if !self.skills.is_trained {
                p { (t!("workshop-ask-trainer")) }
            } @else if self.is_welcome && tool.test() == ToolTestResult::Passed && (!tool.is_locked || self.skills.is_maintainer) {
                @if is_starting { p role="status" { (t!("workshop-is-starting")) " " a href=(self.path) { (t!("workshop-look-again")) } } }
                @if !wiring.reader.is_empty() { p { (t!("workshop-hold-fob")) } }
                @if tool.rules().by_phone { (self.form::<ToolStart>(json!({})).main().inline(&t!("workshop-switch-on"))) }
            }
            @if tool.is_use_unknown && self.skills.is_trained {
                (self.form::<ToolStop>(json!({"session_id": OWN_SESSION})).note(t!("workshop-use-unknown")).quiet().inline(&t!("workshop-end-session")))
            }
        }
    }

    fn materials(&self, currency: &str) -> Markup {
        html! { @if self.may_use() && !self.tool.materials.is_empty() { section id="materials" {
            h2 { (t!("workshop-materials")) }
            @for it in &self.tool.materials {
                @let take = self.form::<ToolTake>(json!({"material": it})).fields(&["count"], &Choices::default());
                (folded(&format!("{} · {}", it.name, amount(currency, it.price)), &take.inline(&t!("workshop-pay-from-balance"))))
            }
        } } }
    }

    /// The two steps that a member of another club takes once.
    async fn visit(&self, visit: Option<&WorkshopVisitor>, club: &str) -> Result<Markup, Refusal> {
        let site_id = &self.tool.site_id;
        let form = |ends: bool| {
            Form::new::<WorkshopVisit>(&self.path, json!({"site_id": site_id, "ends": ends}))
        };
        let request = ListFobsRequest {
            member_id: self.user.member.id.clone(),
            ..ListFobsRequest::default()
        };
        let mut fobs = self
            .user
            .call(request, |api, it| api.list_fobs(it))
            .await?
            .fobs;
        fobs.retain(|it| !it.revoked);
        let has_fob_here = fobs.iter().any(|it| it.site_id == site_id);
        let wiring = self
            .tool
            .wiring
            .as_ref()
            .filter(|it| !it.reader.is_empty() && !has_fob_here);
        Ok(html! { section id="visit" {
            h2 { (t!("workshop-visit-title", club = club)) }
            @if visit.is_some_and(|it| it.is_banned) { p class="fault" { (t!("workshop-you-are-banned")) } }
            @else if !self.is_welcome { (form(false).note(t!("workshop-visit-note", club = club)).main().inline(&t!("workshop-visit-agree"))) }
            @else {
                @if let Some(wiring) = wiring { @for fob in fobs.iter().filter(|it| it.origin.is_empty()) {
                    @let allow = Form::new::<FobAllow>(&self.path, json!({"fob_id": hex::encode(&fob.id), "machine_id": wiring.machine_id}));
                    (allow.note(t!("workshop-allow-fob-note", fob = crate::club::fobs::title(fob))).inline(&t!("workshop-allow-fob")))
                } }
                (folded(&t!("workshop-visit-end"), &form(true).note(t!("workshop-visit-end-note")).inline(&t!("workshop-visit-end"))))
            }
        } })
    }
}

async fn page(
    user: CurrentUser,
    Path(id): Path<String>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    let live = super::changes(&user).await?;
    let (tool, own) = (find_tool(&user, &id).await?, &user.member.id);
    let site_id = tool.site_id.clone();
    let skills = Skills::of(
        &user,
        &tool,
        &held(&user, tool.training_ids.iter().collect()).await?,
    );
    let visit: Option<WorkshopVisitor> = load_at(&user, format!("{site_id}/{own}")).await?.pop();
    let mut sessions: Vec<ToolSession> = load_at(&user, format!("{site_id}/{own}/")).await?;
    sessions.retain(|it| it.tool_id == id);
    let club = super::club(&user, &site_id).await?;
    let mut accounts = or_empty(user.account_page(&site_id, own, 1, String::new()).await)?;
    let currency = accounts
        .terms
        .pop()
        .map_or(club.currency.clone(), |it| it.currency);
    let sites = user.own_sites([site_id.clone()].into()).await?;
    let bookings: Vec<Booking> = load_at(&user, format!("{id}/")).await?;
    let room = super::room(&user, &site_id).await?;
    let page = Page {
        user: &user,
        zone: club.clocks(),
        is_welcome: !skills.is_visitor || visit.iter().any(|it| it.ended_ms == 0 && !it.is_banned),
        path: path(&id),
        tool,
        club,
        skills,
    };
    let (tool, plans) = (&page.tool, &page.club.plans);
    let main = html! {
        h1 data-still data-poll data-follow=(live) { (tool.name()) }
        p { (own_status(&user, tool, &page.zone, &bookings)) " " (prices(tool, &currency)) }
        @for it in tool.free_hours.iter().filter(|_| !skills.is_visitor) {
            @let plan = plans.iter().find(|plan| plan.id == it.plan_id).map_or(&it.plan_id, |plan| &plan.name);
            p class="quiet" { (t!("workshop-plan-includes", plan = plan, count = it.hours)) }
        }
        @if let Some(it) = accounts.accounts.first().filter(|_| page.may_use() && !tool.prices.unwrap_or_default().is_free()) {
            p { a href={"/me/balance/" (it.site_id)} { (t!("workshop-your-balance", amount = money::amount(&currency, it.balance))) } }
        }
        @if room <= 0 && page.may_use() && !tool.prices.unwrap_or_default().is_free() {
            @if room < 0 { p class="fault" { (t!("workshop-debt-blocks")) } } @else { p class="quiet" { (t!("workshop-balance-is-empty")) } }
        }
        (page.faults().await?)
        (page.session(&sessions))
        @if skills.is_visitor && skills.is_trained { (page.visit(visit.as_ref(), sites.name_of(&site_id)).await?) }
        (my_tools::sessions(sessions, |_| page.zone.clone()))
        (page.calendar(&params, &bookings).await?)
        (page.materials(&currency))
        (page.upkeep())
        div class="acts" {
            (parts::link(&t!("workshop-all-tools"), my_tools::PATH))
            @if user.has(Permission::Machines, &site_id) { (parts::link(&t!("workshop-settings-of-tool"), &super::admin_tool::path(tool))) }
        }
    };
    Ok(user.page(tool.name(), &main))
}
