//! Lets a member's dated changes take effect, and tells them what their club has announced.

use dctrl_proto::v1::{MailKind, MemberEvent, MemberId, Membership, Standing};

use super::{File, day};
use crate::club::contracts;
use crate::club::member_records::history;
use crate::core::scope::Scope;
use crate::identity::club_records;
use crate::jobs::email;

/// Protects the days that were billed on other terms from later changes. Returns the stored record.
pub(super) fn follow_terms(scope: &Scope<'_>, file: &mut File) -> Membership {
    let member = &mut file.membership;
    let before = club_records::membership(scope, &member.member_id).unwrap_or_default();
    let [was, is] = [&before, member].map(|it| it.terms.as_ref().map(|terms| terms.as_change()));
    if member.standing() == Standing::Unspecified {
        member.billed_from.clone_from(&member.next_on);
        (member.fixed_before, member.next_change) = (String::new(), None);
    } else if was != is {
        // Days that lie ahead can be billed anew, unless another member has been billed for them.
        let fixed = match before.payer_id() == member.payer_id() {
            true => file.today.to_string().min(member.next_on.clone()),
            false => member.next_on.clone(),
        };
        member.fixed_before = fixed.max(member.fixed_before.clone());
        member.next_change = None;
    }
    before
}

/// Runs after billing, so that each day is billed on its own terms however late the review is.
pub(super) fn advance(scope: &mut Scope<'_>, file: &mut File, before: &Membership) {
    let standing = file.membership.standing();
    file.membership.is_waiting &= standing == Standing::Applied;
    if standing.has_ended() {
        return end(scope, &mut file.membership, before);
    }
    if standing == Standing::Applied {
        return;
    }
    announce(scope, file, before);
    let is_billed = file.membership.paused.is_empty();
    if let Some(from) = file
        .membership
        .next_change
        .as_ref()
        .map(|it| day(&it.from_on))
        && file.reaches(from)
        && is_billed
    {
        let member = &mut file.membership;
        (member.terms, member.next_change) = (Some(member.terms_on(from)), None);
        member.fixed_before = from.to_string().max(member.fixed_before.clone());
    }
    let mut is_on_pause = false;
    if let Some(pause) = file.membership.pause.clone() {
        let after = day(&pause.to_on).plus(1);
        let is_over = file.reaches(after);
        is_on_pause = file.reaches(day(&pause.from_on)) && !is_over;
        if is_over && is_billed {
            let member = &mut file.membership;
            member.pause = None;
            member.next_on = after.max(day(&member.next_on)).to_string();
            member.fixed_before = after.to_string().max(member.fixed_before.clone());
        }
    }
    if !file.has_leapt {
        let payer = club_records::membership(scope, file.membership.payer_id());
        file.membership.is_on_pause = is_on_pause || payer.is_ok_and(|it| it.is_on_pause);
    }
}

fn end(scope: &mut Scope<'_>, member: &mut Membership, before: &Membership) {
    (member.next_change, member.pause, member.objection) = (None, None, None);
    member.is_on_pause = false;
    if before.standing().runs() && !member.erasure_asked_on.is_empty() {
        history::record(
            scope,
            MemberEvent::new("erasure-due", &member.member_id, &MemberId::NONE),
        );
    }
}

/// Sends the emails about a new price and about documents. Doing that here spreads a large club's
/// over many blocks, and reaches those who come later.
fn announce(scope: &mut Scope<'_>, file: &mut File, before: &Membership) {
    let (club, member) = (&file.club, &mut file.membership);
    let newest = |it: &Membership| {
        let ids = [it.plan_id()]
            .into_iter()
            .chain(it.next_change.iter().map(|it| it.plan_id.as_str()));
        ids.filter_map(|id| club.plan(id))
            .max_by_key(|plan| plan.price_height)
    };
    if let Some(plan) = newest(member).filter(|it| it.price_height != member.price_height) {
        let had_old_price = before.standing().runs()
            && newest(before) == Some(plan)
            && plan.price_height > member.price_height;
        let (id, site_id) = (&member.member_id, &club.site_id);
        if (had_old_price || plan.next_price.is_some())
            && contracts::membership::require_none(scope, id, site_id).is_ok()
        {
            email::enqueue(scope, id, site_id, MailKind::Price, &plan.id);
        }
        member.price_height = plan.price_height;
    }
    let asked = club.agreements().filter(|it| member.is_asked_for(it));
    if let Some(height) = asked
        .map(|it| it.asked_height)
        .max()
        .filter(|it| *it > member.asked_height)
    {
        member.asked_height = height;
        email::enqueue(
            scope,
            &member.member_id,
            &club.site_id,
            MailKind::Documents,
            "",
        );
    }
}
