//! The views of a membership that the member and the staff both see.

use dctrl_proto::v1::{
    Club, DuesInvoice, GetMembershipRequest, MemberId, Membership, MembershipReply, Refusal, Sats,
    Standing, dctrl_server::Dctrl,
};
use dctrl_ui::{
    features::dues,
    format::{date, money},
};
use maud::{Markup, html};

use crate::common::current_user::CurrentUser;

/// How many settled invoices are shown before the rest is folded away.
const SHOWN_MAX: usize = 6;

impl CurrentUser {
    pub(crate) async fn membership(
        &self,
        member_id: &MemberId,
        details: bool,
    ) -> Result<MembershipReply, Refusal> {
        let request = GetMembershipRequest {
            member_id: member_id.to_owned(),
            details,
        };
        self.call(request, |api, it| api.get_membership(it)).await
    }
}

/// The membership's status, with the reason.
pub(crate) fn status(membership: &Membership) -> Markup {
    let stage = dues::status(membership);
    html! {
        div id="standing" class=(membership.standing().word()) {
            (stage.mark())
            p {
                (stage.sentence)
                @if membership.standing() == Standing::Locked { " The lock ends as soon as the dues are paid." }
            }
        }
    }
}

pub(crate) fn terms(club: &Club, membership: &Membership, reply: &MembershipReply) -> Markup {
    let sats = reply
        .view
        .as_ref()
        .map_or(Sats::ZERO, |view| view.credit_sats);
    html! {
        dl {
            dt { "Terms" } dd { (dues::terms(club, membership)) }
            @if !membership.joined_on.is_empty() { dt { "Since" } dd { (date::day(&membership.joined_on)) } }
            @if !membership.last_on.is_empty() { dt { "Last day" } dd { (date::day(&membership.last_on)) } }
            @if !membership.groups().is_empty() { dt { "Groups" } dd { (membership.groups().join(", ")) } }
            @if !club.bank_account.is_empty() { dt { "Reference" } dd { (membership.reference()) } }
            @if sats > Sats::ZERO { dt { "In advance" } dd { (money::sats(sats)) } }
            @if membership.credit_amount > 0 { dt { "In advance" } dd { (dues::amount(club, membership.credit_amount)) } }
            @if let Some(next) = &reply.upcoming {
                dt { "Next" } dd { (dues::billed(next)) " for " (dues::period(next)) ". " (membership.paused) }
            }
        }
    }
}

/// Lists all invoices, and adds `actions` to each open one.
pub(crate) fn invoices(
    reply: &MembershipReply,
    actions: impl Fn(&DuesInvoice) -> Markup,
) -> Markup {
    let zone = reply.club.as_ref().map(Club::clocks).unwrap_or_default();
    let row = |one: &DuesInvoice| {
        html! {
            li {
                span class="what" {
                    (dues::period(one)) ": " (dues::billed(one))
                    small { (one.id) @if one.is_open() { ", due on " (date::day(&one.pay_by)) } }
                    @if let Some(last) = one.history.last() {
                        small { (date::day(&zone.day(last.time_ms).to_string())) ": " (last.cause) }
                    }
                }
                (dues::state(one).mark())
                @if one.is_open() { div class="below" { (actions(one)) } }
            }
        }
    };
    let open = reply
        .invoices
        .iter()
        .rposition(|one| one.is_open())
        .map_or(0, |at| at + 1);
    let (recent, earlier) = reply
        .invoices
        .split_at(reply.invoices.len().min(open + SHOWN_MAX));
    html! {
        @if !recent.is_empty() {
            section id="invoices" {
                h2 { "Invoices" }
                ul class="rows" { @for one in recent { (row(one)) } }
                @if !earlier.is_empty() {
                    details { summary { "Earlier ones" } ul class="rows" { @for one in earlier { (row(one)) } } }
                }
            }
        }
    }
}
