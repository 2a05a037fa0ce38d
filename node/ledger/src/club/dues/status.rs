//! A member's status, as it follows from their invoices, their family's and their notice.

use dctrl_proto::v1::{DuesState, Membership, Standing};

use super::{File, day, invoices};
use crate::core::scope::Scope;
use crate::identity::sites::people;
use crate::identity::{club_records, members};

pub(crate) fn enter(
    scope: &Scope<'_>,
    membership: &mut Membership,
    standing: Standing,
    cause: &str,
) {
    if membership.standing() != standing {
        membership.set_standing(standing);
        membership.since_height = scope.height();
    }
    cause.clone_into(&mut membership.cause);
}

/// Ends a membership after its last day, or with that of the member who pays for it. Returns whether
/// it has ended since it was last saved.
pub(super) fn end_in_time(scope: &Scope<'_>, file: &mut File) -> bool {
    if file.membership.standing().runs() {
        let payer = club_records::membership(scope, file.membership.payer_id());
        let payer = payer.ok().filter(|payer| payer.standing().has_ended());
        if let Some(payer) = &payer {
            file.membership.last_on.clone_from(&payer.last_on);
        }
        let last = file.membership.last_on.clone();
        if payer.is_some() || (!last.is_empty() && file.reaches(day(&last).plus(1))) {
            enter(
                scope,
                &mut file.membership,
                Standing::Left,
                &format!("It has ended with {last}."),
            );
        }
    }
    let member = &file.membership;
    member.standing().has_ended()
        && club_records::membership(scope, &member.member_id)
            .is_ok_and(|before| before.standing().runs())
}

/// Takes away a former member's roles. That can lift a suspension, which reviews the member again.
pub(super) fn end_roles(scope: &mut Scope<'_>, member: &Membership) {
    people::make_guest(scope, &member.site_id, &member.member_id);
    people::end_offices(scope, &member.site_id, &member.member_id);
}

pub(super) fn conclude(scope: &Scope<'_>, file: &mut File) {
    let own = &file.membership;
    if own.standing().has_ended() || own.standing() == Standing::Applied {
        return;
    }
    let payer = club_records::membership(scope, own.payer_id()).ok();
    let theirs = payer
        .as_ref()
        .map(|payer| invoices::open(scope, payer))
        .unwrap_or_default();
    let pressing = file
        .open
        .iter()
        .chain(&theirs)
        .filter(|one| one.state() != DuesState::Disputed);
    let (stage, id) = pressing
        .rev()
        .max_by_key(|one| one.stage)
        .map_or((DuesState::Issued, ""), |one| (one.stage(), &one.id));
    let is_active = members::find(scope, &own.member_id)
        .is_some_and(|one| members::suspension::is_active_at(scope, &one, &own.site_id));
    let (standing, cause) = match stage {
        _ if !is_active => (Standing::Suspended, "It was suspended by hand.".to_owned()),
        DuesState::Locked => (Standing::Locked, format!("Invoice {id} is unpaid.")),
        _ if payer.as_ref().unwrap_or(own).is_new => (
            Standing::PendingPayment,
            "The first invoice is not paid yet.".to_owned(),
        ),
        DuesState::Overdue => (Standing::Overdue, format!("Invoice {id} is overdue.")),
        DuesState::Grace => (Standing::Grace, format!("Invoice {id} is late.")),
        _ if own.is_on_pause => (Standing::Active, "The membership is paused.".to_owned()),
        _ => (Standing::Active, "No invoice is late.".to_owned()),
    };
    file.membership.is_new &= payer.is_none();
    enter(scope, &mut file.membership, standing, &cause);
}
