//! Moves a machine to another site. If that takes it out of a contract's reach, each party to the
//! contract gets an offer, and the machine moves when the last one has accepted.

use std::collections::BTreeSet;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Machine, MemberId, Offer, Refusal, SiteId};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, members, offers};
use crate::vending::machines;

/// The members who have to agree.
pub(crate) fn parties(view: &View<'_>, machine: &Machine, to: &SiteId) -> BTreeSet<MemberId> {
    if machine.site == to {
        return BTreeSet::new();
    }
    let all = view
        .features()
        .flat_map(|it| (it.machine_move_parties)(view, machine, to));
    all.collect()
}

/// The offers that the signer has to make first; none if the machine can move at once.
pub(super) fn offers(
    view: &View<'_>,
    caller: &Caller,
    machine: &Machine,
    to: &SiteId,
) -> Result<Vec<Offer>, Refusal> {
    let mut parties = parties(view, machine, to);
    parties.remove(caller.member_id()?);
    let offer = |member_id| Offer {
        member_id,
        site_id: machine.site.clone(),
        machine_id: machine.id.clone(),
        to_site_id: to.clone(),
        ..Offer::default()
    };
    let all = parties.into_iter().map(offer);
    all.map(|offer| offers::prepare(view, caller, offer))
        .collect()
}

/// The machine of an offer, if the move could still be made.
pub(crate) fn require_open(view: &View<'_>, offer: &Offer) -> Result<Machine, Refusal> {
    let state = view.state;
    let machine = machine_records::find(state, &offer.machine_id)?;
    let is_site = |id| sites::find(state, id).is_some();
    let is_operator =
        || members::find(state, &offer.offered_by).is_some_and(|it| members::is_operator(&it));
    let may = |id| match is_site(id) {
        true => rights::has_while_active(state, &offer.offered_by, id, Permission::Machines),
        false => is_operator(),
    };
    let holds = machine.site == offer.site_id
        && (is_site(&offer.site_id) || !is_site(&offer.to_site_id))
        && may(&offer.site_id)
        && may(&offer.to_site_id);
    ensure(holds, || precond(reason!("offer.void/machine")))?;
    Ok(machine)
}

/// Records one party's consent, and moves the machine once all have accepted.
pub(crate) fn accept(scope: &mut Scope<'_>, offer: Offer, machine: Machine) {
    let accepted = Offer {
        accepted: true,
        ..offer.clone()
    };
    offers::save(scope, accepted);
    let mut parties = parties(&scope.view(), &machine, &offer.to_site_id);
    parties.remove(&offer.offered_by);
    parties.insert(offer.member_id.clone());
    let accepted = |id| {
        offers::find(scope, id, &offer.id)
            .ok()
            .filter(|it| it.accepted)
    };
    if let Some(all) = parties.iter().map(accepted).collect::<Option<Vec<_>>>() {
        all.iter().for_each(|one| offers::end(scope, one));
        let site = offer.to_site_id;
        machines::save(scope, Machine { site, ..machine });
    }
}

/// Renames the location of the machines that stood at a new site's id, so that they still belong to
/// no site. Its operator must not gain them, and their keys must not gain access to the site.
pub(crate) fn make_way(scope: &mut Scope<'_>, site_id: &SiteId) {
    for machine in machine_records::BY_SITE.rows::<Machine>(scope, site_id) {
        let site = format!("{site_id} (no site)").into();
        machines::save(scope, Machine { site, ..machine });
    }
}
