//! Shows the last import of a member list, and takes it back.

use dctrl_auth::sealed;
use dctrl_import::matching::{
    Outcome,
    members::PlannedAction,
    undo::{self, Records, Reversal},
};
use dctrl_proto::{
    site::Permission,
    v1::{MemberId, MembershipSet, MembershipView, Refusal},
};
use maud::{Markup, html};
use serde_json::json;

use super::{admin_fobs, import::present};
use crate::{
    admin::{Admin, parts},
    common::{error::invalid, posted_form::PostedForm},
    signing::Plan,
};

/// What undoing a larger import would do is worked out only on request.
const CHECKED_MAX: usize = 200;

register! { member("/desk/do/undo-import", ANY, composed(run)); }

async fn rows(
    admin: &Admin,
    present: &[&MembershipView],
    import_ms: u64,
) -> Result<Vec<(Outcome, Option<Reversal>)>, Refusal> {
    let (mut invoices, mut accounts) = (Vec::new(), Vec::new());
    for id in undo::with_closed_invoices(present, import_ms) {
        invoices.extend(admin.membership(&id, false).await?.invoices);
    }
    if admin.terms.is_some() {
        accounts = admin
            .accounts(&admin.site_id, &MemberId::NONE)
            .await?
            .accounts;
    }
    let fobs = admin_fobs::issued(admin).await?;
    let records = Records {
        club: admin.require_club()?,
        present,
        fobs: &fobs,
        accounts: &accounts,
        invoices: &invoices,
    };
    Ok(undo::plan(&records, import_ms))
}

/// The last import, with those whom an undo would leave alone. Empty if there is none.
pub(super) async fn card(admin: &Admin) -> Result<Markup, Refusal> {
    admin.require(Permission::People)?;
    let people = admin.people().await?;
    let Some(import) = undo::imports(people.views()).first().copied() else {
        return Ok(html! {});
    };
    let is_checked =
        import.added + import.changed <= CHECKED_MAX || admin.params.text("undo") == "check";
    let rows = match is_checked {
        true => rows(admin, &present(&people)?, import.import_ms).await?,
        false => Vec::new(),
    };
    let form = admin
        .composed::<MembershipSet>("undo-import", json!({}))
        .hidden("import", import.import_ms)
        .grave(t!("undo-consequences"));
    let button = html! {
    @if !is_checked { (parts::link(&t!("undo-check"), &admin.link(&[("undo", "check")]))) }
           @if rows.iter().any(|(_, reversal)| reversal.is_some()) {
               (form.dialog(&t!("undo-button"), &t!("undo-question"), &t!("undo-button")))
           }
       };
    let summary = t!(
        "undo-summary",
        time = admin.time(import.import_ms),
        added = import.added,
        changed = import.changed
    );
    let content = html! {
        p { (summary) }
        @for (outcome, reversal) in &rows {
            @if reversal.is_none() { p class="note" { (outcome.description) } }
        }
    };
    Ok(parts::card(&t!("undo-last-import"), &button, &content))
}

async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    admin.require(Permission::People)?;
    let people = admin.people().await?;
    let present = present(&people)?;
    // A second click must not undo the import before it.
    let import = undo::imports(people.views()).first().copied();
    let import = import.filter(|it| it.import_ms.to_string() == posted.text("import"));
    let import = import.ok_or_else(|| invalid(t!("undo-nothing")))?;
    let custodians = admin.club_reply(&admin.site_id).await?.keepers;
    let (mut plan, mut count, mut left) = (Plan::default(), 0_usize, 0_usize);
    for (outcome, reversal) in rows(&admin, &present, import.import_ms).await? {
        let Some(reversal) = reversal else {
            left += 1;
            continue;
        };
        count += 1;
        let label = outcome.description;
        for revoke in &reversal.fobs {
            plan.add(revoke).label.clone_from(&label);
        }
        if let Some(open) = &reversal.balance {
            plan.add(open).label.clone_from(&label);
        }
        if let Some(PlannedAction { mut set, details }) = reversal.restore {
            set.details = details
                .map(|it| sealed::seal(&set.member_id, it, &custodians))
                .transpose()?;
            plan.add(&set).label.clone_from(&label);
        }
        if let Some((end, erase)) = &reversal.strike {
            plan.add(end).label.clone_from(&label);
            plan.add(erase).label.clone_from(&label);
        }
    }
    if plan.is_empty() {
        return Err(invalid(t!("undo-nothing")));
    }
    plan.progress = Some(t!("undo-progress"));
    Ok(plan
        .saying(t!("undo-done", count = count, left = left))
        .then("/desk/import".to_owned()))
}
