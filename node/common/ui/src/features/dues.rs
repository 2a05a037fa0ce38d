//! Describes membership plans, invoices and the status of a membership.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Club, ClubReply, DuesInvoice, DuesPlan, DuesState, FiatPrice, MailCause, MemberMail,
    Membership, Sats, Standing,
};

use super::names::Names;
use crate::{
    components::stage::{Stage, Step},
    format::{date, money},
    text::{self, recorded},
};

/// A club with the defaults of its fields, and without plans or data custodians.
#[must_use]
pub fn new_club(site_id: dctrl_proto::v1::SiteId) -> Club {
    let reader = crate::parse::FieldReader {
        currency: "",
        decimals: 0,
        day: |day| Ok(day.to_owned()),
    };
    let defaults: Club =
        serde_json::from_value(reader.defaults("Club")).expect("the defaults fit their fields");
    let (zone, zone_rule) = crate::parse::zone(&defaults.zone).expect("the default is a zone");
    Club {
        site_id,
        zone,
        zone_rule,
        ..defaults
    }
}

/// An amount in a club's currency.
#[must_use]
pub fn amount(club: &Club, units: u64) -> String {
    in_currency(&club.currency, club.decimals, units)
}

fn in_currency(currency: &str, decimals: u32, units: u64) -> String {
    match currency {
        "" => money::sats(Sats(units)),
        _ => money::fiat(&FiatPrice {
            currency: currency.to_owned(),
            minor_units: units,
            decimals: Some(decimals),
        }),
    }
}

/// An invoice's total amount.
#[must_use]
pub fn billed(invoice: &DuesInvoice) -> String {
    in_currency(&invoice.currency, invoice.decimals, invoice.amount)
}

/// `January 2027`, or the first and the last day.
#[must_use]
pub fn period(invoice: &DuesInvoice) -> String {
    match Day::parse(&invoice.from_on) {
        _ if invoice.is_fee() => t!("dues-fee-for-returned-debit"),
        Some(from)
            if from == from.first(0) && from.first(1).plus(-1).to_string() == invoice.to_on =>
        {
            let month = text::message(&format!("month-long-{}", from.0.month()), &[]);
            t!("month-long-with-year", month = month, year = from.0.year())
        }
        _ => t!(
            "dues-to",
            from = date::day(&invoice.from_on),
            to = date::day(&invoice.to_on)
        ),
    }
}

/// An amount for each period of a plan, such as `€23.50 a month`.
#[must_use]
pub fn price(club: &Club, plan: &DuesPlan, units: u64) -> String {
    let each = match plan.months {
        1 => t!("dues-each-month"),
        12 => t!("dues-each-year"),
        months => t!("dues-each-period", months = months),
    };
    let price = format!("{} {each}", amount(club, units));
    if plan.is_minimum {
        t!("price-at-least", price = price)
    } else {
        price
    }
}

/// A plan's price, with the next one if that has been announced.
#[must_use]
pub fn prices(club: &Club, plan: &DuesPlan) -> String {
    let now = price(club, plan, plan.amount);
    match &plan.next_price {
        Some(next) => t!(
            "price-with-next",
            price = now,
            amount = amount(club, next.amount),
            day = date::day(&next.from_on)
        ),
        None => now,
    }
}

/// A plan with its price.
#[must_use]
pub fn plan(club: &Club, plan: &DuesPlan) -> String {
    format!("{}, {}", plan.name, prices(club, plan))
}

/// What a membership costs, or who pays for it.
#[must_use]
pub fn terms(names: &Names, club: &Club, membership: &Membership) -> String {
    let terms = membership.terms.clone().unwrap_or_default();
    let family = Vec::from_iter(membership.family.iter().map(|id| names.of(id)));
    let parts = [
        club.plan(&terms.plan_id).map(|it| plan(club, it)),
        (!terms.payer_id.is_empty()).then(|| t!("dues-paid-by", payer = names.of(&terms.payer_id))),
        (terms.reduction_percent > 0)
            .then(|| t!("dues-less", reduction_percent = terms.reduction_percent)),
        (!membership.family.is_empty())
            .then(|| t!("dues-also-pays-for", family = family.join(", "))),
        (terms.chosen_amount > 0)
            .then(|| t!("price-chosen", amount = amount(club, terms.chosen_amount))),
        terms.by_biller.then(|| t!("dues-collected-by-biller")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join("; ")
}

/// The status of a membership, with the reason.
#[must_use]
pub fn status(membership: &Membership) -> Stage {
    let (step, word) = match membership.standing() {
        Standing::Active if membership.is_on_pause => (Step::Seen, t!("status-on-pause")),
        Standing::Applied if membership.is_waiting => (Step::Seen, t!("status-waiting-list")),
        Standing::Active => (Step::Take, t!("status-active")),
        Standing::Applied => (Step::Seen, t!("status-applied")),
        Standing::PendingPayment => (Step::Pay, t!("status-pending-payment")),
        Standing::Grace => (Step::Pay, t!("status-grace")),
        Standing::Overdue => (Step::Held, t!("status-overdue")),
        Standing::Locked => (Step::Held, t!("status-locked")),
        Standing::Suspended => (Step::Held, t!("status-suspended")),
        Standing::Banned => (Step::Over, t!("status-banned")),
        Standing::Left | Standing::Unspecified => (Step::Over, t!("status-left")),
    };
    Stage {
        step,
        word,
        sentence: if membership.is_waiting {
            t!("member-event-waiting")
        } else {
            recorded(&membership.cause)
        },
    }
}

/// An invoice's state, and its last step.
#[must_use]
pub fn state(invoice: &DuesInvoice) -> Stage {
    let (step, word) = match invoice.state() {
        DuesState::Upcoming | DuesState::Unspecified => (Step::Seen, t!("status-invoice-upcoming")),
        DuesState::Issued => (Step::Pay, t!("status-invoice-issued")),
        DuesState::Due => (Step::Pay, t!("status-invoice-due")),
        DuesState::Grace => (Step::Pay, t!("status-invoice-grace")),
        DuesState::Overdue => (Step::Held, t!("status-invoice-overdue")),
        DuesState::Locked => (Step::Held, t!("status-invoice-locked")),
        DuesState::PartPaid => (Step::Pay, t!("status-invoice-part-paid")),
        DuesState::Paid => (Step::Take, t!("status-invoice-paid")),
        DuesState::Waived => (Step::Take, t!("status-invoice-waived")),
        DuesState::Disputed => (Step::Seen, t!("status-invoice-disputed")),
        DuesState::Paused => (Step::Seen, t!("status-invoice-paused")),
    };
    Stage {
        step,
        word,
        sentence: invoice
            .history
            .last()
            .map(|last| recorded(&last.cause))
            .unwrap_or_default(),
    }
}

/// What has become of an email that did not arrive.
#[must_use]
pub fn unsent(mail: &MemberMail) -> String {
    let (kind, who) = (
        text::name_of("mail-kind", &mail.kind().word()),
        &mail.member_id,
    );
    t!(
        "dues-email-to-was-not-sent",
        kind = kind,
        who = who,
        why = mail_cause(mail)
    )
}

/// Explains why the last try to send an email has failed, and what helps.
#[must_use]
pub fn mail_cause(mail: &MemberMail) -> String {
    let cause = match mail.cause() {
        MailCause::Unspecified if mail.code == 0 => t!("mail-cause-no-sender"),
        MailCause::Unreachable => t!("mail-cause-unreachable"),
        MailCause::SignIn => t!("mail-cause-sign-in"),
        MailCause::NoPasswords => t!("mail-cause-no-passwords"),
        MailCause::Quota => t!("mail-cause-quota"),
        MailCause::Account => t!("mail-cause-account"),
        MailCause::Later => t!("mail-cause-later"),
        MailCause::Unspecified | MailCause::Message | MailCause::Address => {
            t!("mail-cause-refused")
        }
        MailCause::NoKey => t!("mail-cause-no-key"),
    };
    match mail.code {
        0 => cause,
        code => t!("mail-cause-with-code", cause = cause, code = code),
    }
}

/// Lists the problems with a club's data custodians.
#[must_use]
pub fn troubles(reply: &ClubReply) -> Vec<String> {
    let named = reply.club.iter().flat_map(|club| &club.keepers);
    let of_one =
        named.filter_map(
            |name| match reply.keepers.iter().find(|one| one.node == *name) {
                None => Some(t!("dues-node-keeps-nothing-it", name = name)),
                Some(one) if one.owes_renewal => {
                    Some(t!("dues-node-has-not-destroyed", name = name))
                }
                Some(_) => None,
            },
        );
    let is_stuck = reply.mails_waiting > 0 && !reply.keepers.iter().any(|one| one.sends_mail);
    of_one
        .chain(
            reply
                .club
                .iter()
                .filter(|club| club.keepers.is_empty())
                .map(|_| t!("dues-no-custodian")),
        )
        .chain(is_stuck.then(|| t!("dues-mail-waits-and-no")))
        .collect()
}
