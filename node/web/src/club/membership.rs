//! The views of a membership that the member and the staff both see.

use dctrl_proto::v1::{
    Club, DuesInvoice, GetMembershipRequest, MemberId, Membership, MembershipReply, Refusal, Sats,
    Standing, dctrl_server::Dctrl,
};
use dctrl_ui::{
    features::{
        dues,
        membership::{ahead, price_notice},
        names::Names,
    },
    format::{date, money},
    text::recorded,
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
            ..GetMembershipRequest::default()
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
                @if membership.standing() == Standing::Locked { " " (t!("membership-lock-ends-as-soon")) }
                @if membership.standing().runs() && !membership.last_on.is_empty() {
                    " " strong { (t!("membership-ends-on", day = date::day(&membership.last_on))) }
                }
            }
        }
    }
}

pub(crate) fn terms(
    club: &Club,
    membership: &Membership,
    reply: &MembershipReply,
    names: &Names,
) -> Markup {
    let sats = reply
        .view
        .as_ref()
        .map_or(Sats::ZERO, |view| view.credit_sats);
    html! {
        @for line in ahead(club, membership) { p { (line) } }
        @if let Some(plan) = club.plan(membership.plan_id()).filter(|it| it.next_price.is_some() && membership.standing().runs()) {
            p class="notice" { (price_notice(club, plan, membership)) }
        }
        dl {
            dt { (t!("common-plan")) } dd { (dues::terms(names, club, membership)) }
            @if !membership.joined_on.is_empty() { dt { (t!("membership-since")) } dd { (date::day(&membership.joined_on)) } }
            @if !membership.last_on.is_empty() { dt { (t!("membership-last-day")) } dd { (date::day(&membership.last_on)) } }
            @if !membership.groups().is_empty() { dt { (t!("membership-groups")) } dd { (membership.groups().join(", ")) } }
            @if !club.bank_account.is_empty() { dt { (t!("my-balance-reference")) } dd { (membership.reference()) } }
            @if sats > Sats::ZERO { dt { (t!("membership-in-advance")) } dd { (money::sats(sats)) } }
            @if membership.credit_amount > 0 { dt { (t!("membership-in-advance")) } dd { (dues::amount(club, membership.credit_amount)) } }
            @if let Some(next) = &reply.upcoming {
                dt { (t!("membership-next-invoice")) } dd { (t!("membership-for", amount = dues::billed(next), period = dues::period(next))) " " (recorded(&membership.paused)) }
            }
        }
    }
}

/// Says what a change has taken off an invoice.
pub(super) fn adjustments(one: &DuesInvoice) -> Markup {
    let amount = |amount| {
        dues::billed(&DuesInvoice {
            amount,
            ..one.clone()
        })
    };
    html! {
        @if one.rebate_amount > 0 { small { (t!("change-less", amount = amount(one.rebate_amount))) } }
        @if !one.cut_on.is_empty() { small { (t!("change-cut", day = date::day(&one.cut_on), amount = amount(one.cut_amount))) } }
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
                    small { @if one.is_open() { (t!("membership-due-on", id = one.number_or_id(), day = date::day(&one.pay_by))) } @else { (one.number_or_id()) } }
                    @if one.is_open() && one.debit_number > 0 { small { (t!("membership-we-collect-it-by", day = date::day(&one.debit_on))) } }
                    (adjustments(one))
                    small { (super::papers::links(one)) }
                    @if let Some(last) = one.history.last() {
                        small { (date::day(&zone.day(last.time_ms).to_string())) ": " (recorded(&last.cause)) }
                    }
                }
                (dues::state(one).mark())
                @if one.is_open() { div class="below" { (actions(one)) } }
                @if one.state() == dctrl_proto::v1::DuesState::Paid { a class="below" href={"/me/dues/" (one.id)} { (t!("membership-receipt")) } }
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
                h2 { (t!("money-invoices")) }
                ul class="rows" { @for one in recent { (row(one)) } }
                @if !earlier.is_empty() {
                    details { summary { (t!("membership-earlier-ones")) } ul class="rows" { @for one in earlier { (row(one)) } } }
                }
                (super::papers::earlier_link(reply))
            }
        }
    }
}
