//! Whether a decision can be carried out, and what it does.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::refusal::Reason;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    Decision, FederationRules, Genesis, KeyRecovery, Member, MemberChange, MemberId, MemberStatus,
    PayoutRules, Refusal,
};

use crate::StateRead;
use crate::club::{contracts, freeze};
use crate::core::caller::Principal;
use crate::core::founded::overruled;
use crate::core::genesis::check_policy;
use crate::core::refuse::{aborted, denied, ensure, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{address, decided, former_keys, ids, public_key};
use crate::federation::decisions::{handover, keys, release, wallet};
use crate::federation::partners;
use crate::identity::credentials::devices;
use crate::identity::invitations::issue;
use crate::identity::members::suspension::{self, Origin};
use crate::identity::members::{self, check_member, is_operator};
use crate::identity::responsibility;
use crate::identity::sites::rights;
use crate::money::{debts, payouts};
use crate::vending::lightning::takers;
use crate::vending::{catalogue, programs};

/// Refuses what could not be carried out now.
pub(super) fn check(view: &View<'_>, decision: &Decision) -> Result<(), Refusal> {
    let kind = decision
        .kind
        .as_ref()
        .ok_or_else(|| invalid("decision.kind", reason!("decision.kind/missing")))?;
    match kind {
        Kind::Policy(policy) => {
            require_present(decision, decided::present(view.state).policy_since_height)?;
            refuse_if_any(check_policy(policy))
        }
        Kind::Wallet(change) => {
            require_present(decision, decided::present(view.state).payouts_since_height)?;
            wallet::check(view, change)
        }
        Kind::Payouts(rules) => {
            address::require_wallet(view.genesis.has_wallet())?;
            require_present(decision, decided::present(view.state).payouts_since_height)?;
            let genesis = overruled(view.genesis.clone(), &with_payouts(view, rules));
            refuse_if_any(payouts::check_rules(&genesis, &address::wallet(&genesis)))?;
            contracts::decided::require_open(view, rules)
        }
        Kind::Member(change) => require_own_key(view, changed(view.state, change)?),
        Kind::Recovery(recovery) => require_own_key(view, recovered(view.state, recovery)?),
        Kind::Site(owner) => handover::check(view, owner),
        Kind::DebtLimit(limit) => debts::check_limit(view.state, limit),
        Kind::Release(it) => release::check(view, it),
        Kind::Lightning(terms) => {
            address::require_wallet(view.genesis.has_wallet())?;
            takers::check(view.state, terms).map(drop)
        }
        Kind::Program(deploy) => programs::deploy::check(view.state, deploy).map(drop),
        Kind::Partner(agree) => partners::agree::check(view, agree),
        Kind::Invitation(invitation) => issue::check_decided(view, invitation),
        Kind::Product(change) => {
            change.check()?;
            catalogue::next_version(view.state, change).map(drop)
        }
        Kind::Resume(resume) => {
            let mut paused = view.decided.paused.iter();
            ensure(paused.any(|one| one.part == resume.part), || {
                precond(reason!("federation.running"))
            })
        }
    }
}

/// No majority puts a program on a site against the will of who manages it.
pub(super) fn require_proposer(
    state: &dyn StateRead,
    decision: &Decision,
    proposed_by: &MemberId,
) -> Result<(), Refusal> {
    let Some(Kind::Program(deploy)) = &decision.kind else {
        return Ok(());
    };
    ensure(
        rights::has_while_active(state, proposed_by, &deploy.site_id, Permission::Manage),
        || denied(reason!("site.permission/program")),
    )
}

fn resume(scope: &mut Scope<'_>, part: i32) {
    let mut rules = decided::present(scope);
    for pause in rules.paused.extract_if(.., |one| one.part == part) {
        if responsibility::is_enforced(&scope.view()) {
            scope.put(keys::overruled(pause.part, &pause.by), &scope.time_ms());
        }
    }
    decided::keep(scope, rules);
}

/// Carries out what [`check`] let pass on this very state.
pub(super) fn carry_out(scope: &mut Scope<'_>, decision: &Decision, proposed_by: &MemberId) {
    let since_height = scope.height() + 1;
    match &decision.kind {
        Some(Kind::Policy(policy)) => {
            let rules = FederationRules {
                policy: Some(policy.clone()),
                policy_since_height: since_height,
                ..decided::present(scope)
            };
            decided::keep(scope, rules);
        }
        Some(Kind::Payouts(rules)) => {
            contracts::decided::follow(scope, rules);
            let rules = FederationRules {
                payouts_since_height: since_height,
                ..with_payouts(&scope.view(), rules)
            };
            decided::keep(scope, rules);
        }
        Some(Kind::Member(change)) => {
            let member = changed(scope, change).expect("it was checked");
            let mut row = member.clone();
            // A key that nobody decided on is not taken over by the rules for payouts.
            if change.key.is_empty()
                && let Some(known) = known(scope.view().genesis, &decided::present(scope), &row.id)
            {
                row.key.clone_from(&known.key);
            }
            decided::follow(scope, &row);
            if !change.key.is_empty() {
                freeze::keys_replaced(scope, &row.id);
                crate::core::recovery::note_revocation(scope);
            }
            match change.status() {
                MemberStatus::Unspecified => devices::save_after_loss(scope, member, &[]),
                _ => {
                    lose_keys_first(scope, &member);
                    suspension::save(scope, member, Origin::Decision);
                }
            }
            handover::to_last_operator(scope, &row.id);
        }
        Some(Kind::Recovery(recovery)) => {
            let member = recovered(scope, recovery).expect("it was checked");
            freeze::keys_replaced(scope, &member.id);
            crate::core::recovery::note_revocation(scope);
            devices::save_after_loss(scope, member, &[]);
        }
        Some(Kind::Resume(it)) => resume(scope, it.part),
        Some(Kind::Wallet(change)) => wallet::carry_out(scope, change),
        Some(Kind::Partner(agree)) => partners::agree::carry_out(scope, agree),
        Some(Kind::DebtLimit(it)) => debts::set_limit(scope, &it.operator_id, it.sats_max),
        Some(Kind::Release(it)) => release::carry_out(scope, it),
        Some(Kind::Site(owner)) => handover::carry_out(scope, owner),
        Some(Kind::Lightning(terms)) => takers::carry_out(scope, terms),
        Some(Kind::Program(deploy)) => programs::deploy::carry_out(scope, deploy, proposed_by),
        Some(Kind::Invitation(invitation)) => {
            issue::carry_out(scope, invitation.clone(), proposed_by);
        }
        Some(Kind::Product(change)) => {
            let product = catalogue::next_version(scope, change).expect("it was checked");
            catalogue::owner::release(scope, &product.id);
            catalogue::save_product(scope, product);
        }
        None => {}
    }
}

/// Replaces the keys of a member whose status the same decision changes.
fn lose_keys_first(scope: &mut Scope<'_>, member: &Member) {
    if scope.has(Change::Credentials)
        && let Some(mut before) = members::find(scope, &member.id)
        && (&before.key, &before.keys) != (&member.key, &member.keys)
    {
        (before.key, before.keys) = (member.key.clone(), member.keys.clone());
        devices::save_after_loss(scope, before, &[]);
    }
}

/// Several faults as one refusal.
pub(super) fn refuse_if_any(faults: Vec<Refusal>) -> Result<(), Refusal> {
    let mut faults = faults.into_iter();
    let Some(first) = faults.next() else {
        return Ok(());
    };
    let further = |other: Refusal| {
        let field = other.field.clone();
        reason!("part/further_fault", field, why = Reason::from(other))
    };
    Err(first.also(faults.map(further).collect()))
}

/// Refuses rules that were written over others than the present ones.
fn require_present(decision: &Decision, since_height: u64) -> Result<(), Refusal> {
    ensure(decision.rules_since_height == since_height, || {
        aborted(reason!("decision.rules"))
    })
}

/// What is decided with these rules for payouts in it, and whom they name.
pub(super) fn with_payouts(view: &View<'_>, rules: &PayoutRules) -> FederationRules {
    let mut decided = decided::present(view.state);
    let copayers = rules.copayers.iter().map(|one| &one.member_id);
    let sharers = rules.shares.iter().flat_map(|site| &site.shares);
    for id in copayers.chain(sharers.map(|one| &one.member_id)) {
        if known(view.genesis, &decided, id).is_none()
            && let Some(member) = members::find(view.state, id)
        {
            let keys = Vec::new();
            decided.people.push(Member { keys, ..member });
        }
    }
    decided.payouts = Some(rules.clone());
    decided
}

/// The record by which the rules for payouts know somebody.
pub(super) fn known<'a>(
    genesis: &'a Genesis,
    decided: &'a FederationRules,
    id: &MemberId,
) -> Option<&'a Member> {
    let mut all = decided.people.iter().chain(&genesis.members);
    all.find(|one| one.id == id)
}

/// The member as it would be.
fn changed(state: &dyn StateRead, change: &MemberChange) -> Result<Member, Refusal> {
    ids::id("decision.kind.member.member_id", &change.member_id)?;
    let before = members::find(state, &change.member_id);
    let mut member = before.clone().unwrap_or_else(|| Member {
        id: change.member_id.clone(),
        name: change.member_id.to_string(),
        roles: vec!["member".to_owned()],
        status: MemberStatus::Active.into(),
        ..Member::default()
    });
    if !change.name.is_empty() {
        ids::name("decision.kind.member.name", &change.name)?;
        member.name.clone_from(&change.name);
    }
    if !change.roles.is_empty() {
        member.roles.clone_from(&change.roles);
    }
    if change.status() != MemberStatus::Unspecified {
        member.status = change.status;
    }
    if !change.key.is_empty() {
        take_key(state, &mut member, &change.key)?;
    }
    check_member("decision.kind.member", &member)?;
    // The present key may be confirmed: then the rules for payouts know it, too.
    // A suspension by the member's home may be confirmed as well, and then holds everywhere.
    let confirms = !change.key.is_empty()
        || (change.status() != MemberStatus::Unspecified
            && suspension::by(state, &member.id).is_some());
    ensure(confirms || before.as_ref() != Some(&member), || {
        invalid("decision.kind.member", reason!("decision.kind/no_change"))
    })?;
    let others = members::operators(state);
    let others = others.iter().any(|one| one.id != member.id);
    ensure(others || is_operator(&member), || {
        precond(reason!("member.operator"))
    })?;
    Ok(member)
}

/// The member who has lost their keys, with the new one.
fn recovered(state: &dyn StateRead, recovery: &KeyRecovery) -> Result<Member, Refusal> {
    let mut member = members::require(state, &recovery.member_id)?;
    let decides = ["operator", "copayer"];
    ensure(
        !member
            .roles
            .iter()
            .any(|role| decides.contains(&role.as_str())),
        || precond(reason!("decision.recovery")),
    )?;
    take_key(state, &mut member, &recovery.key)?;
    Ok(member)
}

/// One key in the place of all that the member has.
fn take_key(state: &dyn StateRead, member: &mut Member, key: &[u8]) -> Result<(), Refusal> {
    public_key::check("decision.kind.key", key)?;
    let own = Principal::Member(member.id.clone());
    let key_owner = Principal::find(state, key);
    ensure(key_owner.is_none_or(|key_owner| key_owner == own), || {
        exists(reason!("member.key/taken"))
    })?;
    member.key = key.to_vec();
    member.keys.clear();
    Ok(())
}

fn require_own_key(view: &View<'_>, member: Member) -> Result<(), Refusal> {
    former_keys::require_own(view, &member.key, &Principal::Member(member.id))
}
