//! Pairs a tool with a plug and a reader that a workshop's agent has found, and tests the plug.

use dctrl_proto::{
    v1::{Refusal, Tool, ToolAgent, ToolConnect, ToolTest, ToolTestResult, ToolWiring},
    workshop::{Device, DeviceKind},
};
use dctrl_ui::features::names;
use maud::{Markup, html};
use serde_json::json;

use super::{admin_tool, all, find_tool, tag};
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::posted_form::PostedForm,
    forms,
    signing::Plan,
};

register! {
    member("/desk/do/connect-tool", ANY, composed(connect));
}

fn name(text: &str) -> String {
    let Some(Device { kind, name }) = Device::parse(text) else {
        return t!("common-none");
    };
    match kind {
        DeviceKind::Tasmota => format!("{name} (Tasmota)"),
        DeviceKind::Shelly1 | DeviceKind::Shelly2 => format!("{name} (Shelly)"),
        DeviceKind::Esphome => format!("{name} (ESPHome)"),
        DeviceKind::Gpio => format!("{name} (GPIO)"),
        DeviceKind::Reader => t!("workshop-wired-reader", number = name),
    }
}

fn result(tool: &Tool) -> (Tone, String, String) {
    let failed = |why| (Tone::Bad, t!("workshop-test-failed"), why);
    match tool.test() {
        ToolTestResult::Untested => (
            Tone::Warning,
            t!("workshop-untested"),
            t!("workshop-untested-note"),
        ),
        ToolTestResult::Running => (
            Tone::Warning,
            t!("workshop-testing"),
            t!("workshop-testing-note"),
        ),
        ToolTestResult::Passed => (
            Tone::Good,
            t!("workshop-test-passed"),
            t!("workshop-test-passed-note"),
        ),
        ToolTestResult::NoAnswer => failed(t!("workshop-test-no-answer")),
        ToolTestResult::Unsafe => failed(t!("workshop-test-unsafe")),
        ToolTestResult::InUse => failed(t!("workshop-test-in-use")),
        ToolTestResult::NoMeter => failed(t!("workshop-test-no-meter")),
    }
}

/// The form for one agent. It offers the devices that no other tool has.
fn form(
    admin: &Admin,
    tool: &Tool,
    agent: &ToolAgent,
    others: &[ToolWiring],
    opener: &str,
) -> Markup {
    let now = tool
        .wiring
        .clone()
        .filter(|it| it.machine_id == agent.machine_id);
    let others = Vec::from_iter(others.iter().filter(|it| it.machine_id == agent.machine_id));
    let select = |label: String,
                  field: &str,
                  chosen: &String,
                  fits: &dyn Fn(&Device, &str) -> bool| {
        let mut found = std::collections::BTreeSet::from_iter(agent.devices.iter().chain([chosen]));
        found.retain(|text| Device::parse(text).is_some_and(|it| fits(&it, text)));
        let options = Vec::from_iter(found.into_iter().map(|it| (it.clone(), name(it))));
        html! { label { (label) (forms::select(field, &options, chosen, true, field == "plug")) } }
    };
    let chosen = now.clone().unwrap_or_default();
    let is_free =
        |it: &Device, text: &str| it.is_plug() && others.iter().all(|other| other.plug != text);
    let inputs = html! {
        (select(t!("workshop-plug"), "plug", &chosen.plug, &|it, text| is_free(it, text) && others.iter().all(|other| other.extractor != text)))
        (select(t!("workshop-reader"), "reader", &chosen.reader, &|it, text| it.is_reader() && others.iter().all(|other| other.reader != text)))
        (select(t!("workshop-extractor"), "extractor", &chosen.extractor, &is_free))
    };
    let form = admin
        .composed::<ToolConnect>("connect-tool", json!({"wiring": now}))
        .note(t!("workshop-connect-note"));
    let form = form
        .hidden("tool", &tool.id)
        .hidden("machine", &agent.machine_id)
        .with(&inputs);
    form.fields(&["wiring."], &admin.choices()).dialog(
        opener,
        &t!("workshop-plug-and-reader"),
        &t!("common-save"),
    )
}

pub(super) async fn card(admin: &Admin, tool: &Tool, live: &str) -> Result<Markup, Refusal> {
    let mut agents: Vec<ToolAgent> = all(admin).await?;
    agents.retain(|it| it.site_id == tool.site_id);
    let tools = super::tools(admin, |id| *id == tool.site_id)
        .await?
        .into_iter();
    let others = Vec::from_iter(
        tools
            .filter(|it| it.id != tool.id)
            .filter_map(|it| it.wiring),
    );
    let buttons = html! { @for agent in &agents {
        @let opener = match agents.len() {
            1 if tool.wiring.is_some() => t!("common-change"),
            1 => t!("workshop-choose-plug"),
            _ => t!("workshop-choose-plug-at", computer = names::from_id(&agent.machine_id)),
        };
        (form(admin, tool, agent, &others, &opener))
    } };
    let body = json!({"tool_id": tool.id});
    let content = html! {
        @if let Some(it) = &tool.wiring {
            @let (tone, word, note) = result(tool);
            @let is_running = tool.test() == ToolTestResult::Running;
            p role="status" data-follow=[is_running.then_some(live)] {
                (tag((tone, word))) " " (note)
                @if is_running { " " a href=(admin_tool::path(tool)) { (t!("workshop-look-again")) } }
            }
            (parts::facts(&[
                (t!("workshop-plug"), name(&it.plug)),
                (t!("workshop-reader"), name(&it.reader)),
                (t!("workshop-extractor"), name(&it.extractor)),
                (t!("workshop-goes-off"), match (it.busy_watts, it.idle_minutes) {
                    (0, _) => t!("workshop-off-unmeasured"),
                    (watts, 0) => t!("workshop-off-when-ended", watts = watts),
                    (watts, minutes) => t!("workshop-off-when-idle", watts = watts, minutes = minutes),
                }),
            ]))
            div class="acts" {
                (admin.form::<ToolTest>(body.clone()).note(t!("workshop-test-note")).dialog(&t!("workshop-test-plug"), &t!("workshop-test-plug"), &t!("workshop-switch-on-briefly")))
                (parts::link(&t!("workshop-computer"), &format!("/desk/machines/{}", it.machine_id)))
                (admin.form::<ToolConnect>(body).grave(t!("workshop-disconnect-note")).quiet().dialog(&t!("workshop-disconnect"), tool.name(), &t!("workshop-disconnect")))
            }
        } @else if agents.is_empty() {
            p { (t!("workshop-no-agent")) }
            div class="acts" { (parts::link(&t!("workshop-pair-computer"), "/desk/pair")) }
        } @else { p { (t!("workshop-no-plug-note")) } }
    };
    Ok(parts::card(
        &t!("workshop-plug-and-reader"),
        &buttons,
        &content,
    ))
}

async fn connect(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let typed = forms::read("ToolConnect", &posted, &ToolConnect::default())?;
    let wiring = ToolWiring {
        machine_id: posted.text("machine").into(),
        plug: posted.text("plug").to_owned(),
        reader: posted.text("reader").to_owned(),
        extractor: posted.text("extractor").to_owned(),
        ..typed.wiring.unwrap_or_default()
    };
    Ok(Plan::of(&ToolConnect {
        tool_id: find_tool(&admin, posted.text("tool")).await?.id,
        wiring: Some(wiring),
    }))
}
