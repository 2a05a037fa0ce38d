//! A tool's faults and its service.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{Refusal, ToolFault, ToolLock, ToolMaintain},
};
use dctrl_ui::{features::workshop, format::date, text::personal};
use maud::{Markup, html};
use serde_json::json;

use super::{
    super::{find_tool, folded, load_at},
    Page,
};
use crate::{
    club::books::take_receipt,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
        response::download,
    },
    forms::{self, Choices},
    signing::Plan,
};

register! {
    member("/me/tools/{tool}/photo/{fault}", ANY, get(photo));
    member("/me/do/lock-tool", ANY, with_file(composed(lock)));
}

impl Page<'_> {
    pub(super) async fn faults(&self) -> Result<Markup, Refusal> {
        if !self.tool.is_locked {
            return Ok(html! {});
        }
        let mut faults: Vec<ToolFault> = load_at(self.user, format!("{}/", self.tool.id)).await?;
        faults.sort_by_key(|it| it.time_ms);
        let names = self
            .user
            .names(Vec::from_iter(faults.iter().map(|it| &it.member_id)))
            .await?;
        let ids = Vec::from_iter(faults.iter().map(|it| &it.id));
        let unlock = self
            .form::<ToolMaintain>(json!({"fault_ids": ids}))
            .note(t!("workshop-unlock-note"));
        Ok(html! { section id="faults" {
            p class="fault" { (t!("workshop-is-locked")) }
            @for it in &faults { p {
                span class="prose" { (personal(&it.reason)) } br;
                small {
                    (date::local(it.time_ms, &self.zone))
                    @if self.skills.is_maintainer && !it.member_id.is_empty() { " · " (names.of(&it.member_id)) }
                    @if it.photo.is_some() { " · " a href={(self.path) "/photo/" (it.id)} download { (t!("workshop-photo")) } }
                }
            } }
            @if self.skills.is_maintainer { (unlock.inline(&t!("workshop-unlock"))) }
        } })
    }

    pub(super) fn upkeep(&self) -> Markup {
        let (tool, interval) = (&self.tool, self.tool.rules().service_hours);
        let report = self
            .form::<ToolLock>(json!({}))
            .to("/me/do/lock-tool".to_owned())
            .hidden("tool", &tool.id);
        let report = report
            .note(t!("workshop-report-note"))
            .fields(&["reason"], &Choices::default());
        let report = report.file(&t!("workshop-photo-optional"), "image/*");
        let used = workshop::duration(tool.used_seconds / 60);
        html! { @if self.may_use() || self.skills.is_maintainer || self.user.has(Permission::Read, &tool.site_id) { section id="upkeep" {
            h2 { (t!("workshop-upkeep")) }
            (folded(&t!("workshop-report-fault"), &report.inline(&t!("workshop-lock-tool"))))
            @if self.skills.is_maintainer {
                p class=[tool.is_service_due().then_some("fault")] {
                    @if tool.is_service_due() { (t!("workshop-service-due")) ". " }
                    @match tool.serviced_ms {
                        0 => (t!("workshop-used-so-far", time = used)),
                        time_ms => (t!("workshop-used-since", time = used, day = date::local(time_ms, &self.zone))),
                    }
                    @if interval > 0 { " " (t!("workshop-service-interval", hours = interval)) }
                }
                @let service = self.form::<ToolMaintain>(json!({"is_serviced": true})).note(t!("workshop-service-note"));
                (folded(&t!("workshop-record-service"), &service.inline(&t!("workshop-it-is-serviced"))))
            }
        } } }
    }
}

async fn lock(user: CurrentUser, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let tool = find_tool(&user, posted.text("tool")).await?;
    let typed = forms::read("ToolLock", &posted, &ToolLock::default())?;
    let photo = take_receipt(&user, &tool.site_id, &mut posted).await;
    let photo = photo.map_err(|it| {
        if it.rule == "books.attachment" {
            invalid(t!("workshop-not-a-photo"))
        } else {
            it
        }
    })?;
    Ok(Plan::of(&ToolLock {
        tool_id: tool.id,
        photo,
        ..typed
    }))
}

async fn photo(
    user: CurrentUser,
    Path((tool_id, id)): Path<(String, String)>,
) -> Result<Response, ErrorPage> {
    let fault: Option<ToolFault> = load_at(&user, format!("{tool_id}/{id}")).await?.pop();
    let photo = fault
        .and_then(|it| it.photo)
        .ok_or_else(|| not_found(t!("workshop-no-photo")))?;
    let (bytes, media_type) = user.site().hosting.receipt(photo).await?;
    let ending = media_type.rsplit('/').next().unwrap_or_default();
    Ok(download(&format!("fault.{ending}"), media_type, bytes))
}
