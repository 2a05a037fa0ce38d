//! Adds and removes tools, and sets their rules, prices and trainings.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{
    Refusal, SiteId, Tool, ToolAccept, ToolFault, ToolOffer, ToolRemove, ToolRules, ToolSet,
    Training,
};
use dctrl_proto::workshop::TOOLS_MAX;

use super::super::records::{self, Record, Removable};
use super::super::{TOOL_QUOTA, bookings, managed_tool, quota_id, tools_at};
use super::visits::require_workshop;
use super::{faults, trainings};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, exists, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::identity::{club_records, responsibility};
use crate::money::accounts;

const TRAININGS_MAX: usize = 16;
const OFFERS_MAX: usize = 30;

/// Checks that a number is within its limits.
pub(super) fn within(field: &str, value: u32, least: u32, most: u32) -> Result<(), Refusal> {
    ensure((least..=most).contains(&value), || {
        invalid(field, reason!("tool.range", least, most))
    })
}

fn check_rules(it: &ToolRules) -> Result<(), Refusal> {
    ids::name("rules.name", &it.name)?;
    within(
        "rules.booking_minutes_max",
        it.booking_minutes_max,
        0,
        7 * 24 * 60,
    )?;
    within("rules.days_ahead", it.days_ahead, 0, 366)?;
    within(
        "rules.bookings_max",
        it.bookings_max,
        u32::from(it.booking_minutes_max > 0),
        50,
    )?;
    within("rules.no_show_minutes", it.no_show_minutes, 0, 24 * 60)?;
    within("rules.service_hours", it.service_hours, 0, 100_000)?;
    within("rules.offline_hours", it.offline_hours, 1, 720)
}

fn require_balances(state: &dyn StateRead, site_id: &SiteId) -> Result<(), Refusal> {
    ensure(accounts::terms_at(state, site_id).is_some(), || {
        precond(reason!("tool.balances"))
    })
}

fn new(view: &View<'_>, caller: &Caller, site_id: &SiteId) -> Result<Tool, Refusal> {
    require_workshop(view.state, site_id)?;
    TOOL_QUOTA.require(view, &responsibility::for_site(view.state, site_id))?;
    ensure(tools_at(view.state, site_id).len() < TOOLS_MAX, || {
        exhausted(reason!("tool.club_count", max = TOOLS_MAX))
    })?;
    let id = ids::fresh('t', caller);
    ids::require_free(Tool::find(view.state, &id).is_none())?;
    Ok(Tool {
        id,
        site_id: site_id.clone(),
        ..Tool::default()
    })
}

impl Action for ToolSet {
    type Plan = (Box<Tool>, Option<Training>);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("tool_id", &self.tool_id)?;
        check_rules(&self.rules.clone().unwrap_or_default())?;
        let prices = self.prices.unwrap_or_default();
        let highest = prices.per_session.max(prices.per_hour).max(prices.per_kwh);
        accounts::check_amount("prices", highest, 0)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, rules) = (view.state, self.rules.clone().unwrap_or_default());
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        let tool = match self.tool_id.as_str() {
            "" => new(view, caller, &self.site_id)?,
            id => managed_tool(state, caller, id)?,
        };
        let is_namesake =
            |it: &Tool| it.id != tool.id && it.name().eq_ignore_ascii_case(&rules.name);
        ensure(
            !tools_at(state, &tool.site_id).iter().any(is_namesake),
            || exists(reason!("tool.name")),
        )?;
        if !self.prices.unwrap_or_default().is_free() {
            require_balances(state, &tool.site_id)?;
        }
        let training = match trainings::named(state, &tool.site_id, &rules.name) {
            _ if !rules.needs_training || !self.tool_id.is_empty() => None,
            Some(training) => Some(training),
            None => Some(Training {
                name: rules.name,
                ..trainings::new(view, caller, &tool.site_id)?
            }),
        };
        Ok((Box::new(tool), training))
    }

    fn execute(
        self,
        (mut tool, training): Self::Plan,
        scope: &mut Scope<'_>,
        _: &Caller,
    ) -> String {
        if let Some(training) = training {
            tool.training_ids.push(training.id.clone());
            trainings::save(scope, training);
        }
        if tool.prices.unwrap_or_default() != self.prices.unwrap_or_default() {
            (tool.former_prices, tool.priced_ms) = (tool.prices, scope.time_ms());
        }
        (tool.rules, tool.prices) = (self.rules, self.prices);
        let (id, operator_id) = (
            tool.id.clone(),
            responsibility::for_site(scope, &tool.site_id),
        );
        TOOL_QUOTA.take(scope, &quota_id(&tool.site_id, &id), &operator_id);
        tool.save(scope);
        id
    }
}

impl Action for ToolRemove {
    type Plan = Box<Tool>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        managed_tool(view.state, caller, &self.tool_id).map(Box::new)
    }

    fn execute(self, tool: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        TOOL_QUOTA.release(scope, &quota_id(&tool.site_id, &tool.id));
        Tool::clone(&tool).remove(scope);
        for booking in bookings::of(scope, &tool) {
            bookings::cancel(scope, &tool, booking);
        }
        for fault in records::below::<ToolFault>(scope, &tool.id) {
            faults::remove(scope, fault);
        }
        self.tool_id
    }
}

/// Stores the tool that a guard has changed.
pub(super) fn save(scope: &mut Scope<'_>, tool: Tool) -> String {
    let id = tool.id.clone();
    tool.save(scope);
    id
}

impl Action for ToolAccept {
    type Plan = Box<Tool>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        ids::id("training_id", &self.training_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let mut tool = managed_tool(view.state, caller, &self.tool_id)?;
        let stays =
            |id: &String| *id != self.training_id && Training::find(view.state, id).is_some();
        tool.training_ids.retain(stays);
        if !self.remove {
            tool.training_ids
                .push(trainings::known(view.state, caller, &self.training_id)?.id);
        }
        ensure(tool.training_ids.len() <= TRAININGS_MAX, || {
            exhausted(reason!("tool.trainings", max = TRAININGS_MAX))
        })?;
        Ok(Box::new(tool))
    }

    fn execute(self, tool: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        save(scope, *tool)
    }
}

impl Action for ToolOffer {
    type Plan = Box<Tool>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        if let Some(it) = &self.material {
            ids::name("material.name", &it.name)?;
            accounts::check_amount("material.price", it.price, 0)?;
        }
        self.free.iter().try_for_each(|it| {
            ids::id("free.plan_id", &it.plan_id)?;
            within("free.hours", it.hours, 0, 31 * 24)
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let mut tool = managed_tool(view.state, caller, &self.tool_id)?;
        require_balances(view.state, &tool.site_id)?;
        if let Some(it) = &self.material {
            tool.materials.retain(|other| other.name != it.name);
            tool.materials.extend((it.price > 0).then(|| it.clone()));
            tool.materials
                .sort_by(|one, other| one.name.cmp(&other.name));
        }
        if let Some(it) = &self.free {
            let plans = club_records::require(view.state, &tool.site_id)?.plans;
            ensure(
                it.hours == 0 || plans.iter().any(|plan| plan.id == it.plan_id),
                || not_found(reason!("tool.plan")),
            )?;
            tool.free_hours.retain(|other| other.plan_id != it.plan_id);
            tool.free_hours.extend((it.hours > 0).then(|| it.clone()));
        }
        ensure(
            tool.materials.len().max(tool.free_hours.len()) <= OFFERS_MAX,
            || exhausted(reason!("tool.offers", max = OFFERS_MAX)),
        )?;
        Ok(Box::new(tool))
    }

    fn execute(self, tool: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        save(scope, *tool)
    }
}
