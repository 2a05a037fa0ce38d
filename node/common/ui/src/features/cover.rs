//! Describes operators' debts, and how far the wallet covers what the federation owes.

use dctrl_proto::v1::{
    Cover, MemberId, OperatorDebt, Payout, PayoutFunds, PayoutReply, Sats, SignedSats,
};

use super::names::Names;
use crate::format::money::sats;

/// What people call the owner of a debt.
#[must_use]
pub fn debtor(names: &Names, operator_id: &MemberId) -> String {
    match operator_id.as_str() {
        "" => t!("cover-federations-staff"),
        _ => names.of(operator_id).to_owned(),
    }
}

/// A surplus such as `500 sats to spare`, or a gap such as `500 sats short`.
#[must_use]
pub fn surplus(amount: SignedSats) -> String {
    let size = sats(amount.unsigned_abs());
    if amount.0 < 0 {
        t!("cover-short", size = size)
    } else {
        t!("cover-to-spare", size = size)
    }
}

/// The cover in two or three sentences.
#[must_use]
pub fn summary(cover: &Cover) -> String {
    let [has, owes] = [cover.wallet_sats, cover.owed_sats].map(|it| sats(it.positive_part()));
    let unbacked = match cover.unbacked_sats {
        Sats::ZERO => String::new(),
        part => format!(" {}", t!("cover-operators-have-yet-to", part = sats(part))),
    };
    let left = surplus(cover.surplus_sats);
    t!(
        "cover-wallet-holds-and-federation",
        has = has,
        owes = owes,
        unbacked = unbacked,
        left = left
    )
}

/// What a debt is made of, such as `500 sats of cash, 20 sats of credit limits`.
#[must_use]
pub fn parts(debt: &OperatorDebt) -> String {
    let all = [
        (debt.cash_sats, t!("cover-cash")),
        (
            debt.lightning_sats.saturating_add(debt.held_sats),
            t!("cover-lightning-payments"),
        ),
        (debt.credit_sats, t!("cover-credit-limits")),
    ];
    let named = all.into_iter().filter(|(amount, _)| *amount > Sats::ZERO);
    let named: Vec<String> = named
        .map(|(it, what)| t!("cover-of", what = what, value = sats(it)))
        .collect();
    named.join(", ")
}

/// What needs somebody's attention.
#[must_use]
pub fn alerts(names: &Names, cover: &Cover) -> Vec<String> {
    let unswept = (cover.unswept_sats.0 > 0).then(|| {
        t!(
            "cover-are-still-in-earlier",
            sats = sats(cover.unswept_sats)
        )
    });
    unswept
        .into_iter()
        .chain(debt_alerts(names, cover))
        .collect()
}

fn debt_alerts(names: &Names, cover: &Cover) -> Vec<String> {
    if !cover.limited {
        return Vec::new();
    }
    if cover.upgrading {
        return vec![t!("cover-federation-is-going-through")];
    }
    let gap = (cover.surplus_sats.0 < 0).then(|| {
        let lacks = sats(cover.surplus_sats.unsigned_abs());
        t!("cover-wallet-lacks-to-cover", lacks = lacks)
    });
    let near_limit = cover.debts.iter().filter_map(|debt| {
        let (total, limit) = (debt.total_sats(), debt.limit_sats?);
        (total > Sats::ZERO && debt.room_sats() <= limit / 5).then(|| {
            let (who, parts, limit) = (debtor(names, &debt.operator_id), parts(debt), sats(limit));
            t!(
                "cover-debt-of-is-limit",
                who = who,
                parts = parts,
                limit = limit,
                total = sats(total)
            )
        })
    });
    gap.into_iter().chain(near_limit).collect()
}

/// Whose money the recipient at this position gets, and where it came from.
#[must_use]
pub fn origin(names: &Names, payout: &Payout, position: usize) -> Option<String> {
    let funds = payout.cover.as_ref()?.funds.get(position)?;
    let account = payout.accounts.get(position)?;
    let (who, home) = (names.of(&funds.member_id), &funds.home_site_id);
    let whose = match account.split(':').nth(1).unwrap_or_default() {
        "refund" if who.is_empty() => t!("cover-guests-refund"),
        "refund" if home.is_empty() => t!("cover-refund-for", who = who),
        "refund" => t!("cover-refund-for-of", who = who, home = home),
        "share" => t!("cover-shares-of", who = who),
        _ => return Some(t!("cover-owed-to-partner-federation")),
    };
    let source = unbacked(names, funds).unwrap_or_else(|| t!("cover-all-of-it-was"));
    Some(format!("{whose}. {source}"))
}

fn unbacked(names: &Names, funds: &PayoutFunds) -> Option<String> {
    let all = funds.unbacked.iter().map(|part| {
        let (amount, who) = (sats(part.sats), debtor(names, &part.operator_id));
        if part.credit {
            t!("cover-never-reached-wallet-it", amount = amount, who = who)
        } else {
            t!(
                "cover-never-reached-wallet-it-is",
                amount = amount,
                who = who
            )
        }
    });
    Some(all.collect::<Vec<_>>().join(" ")).filter(|words| !words.is_empty())
}

/// What a payout does to the cover.
#[must_use]
pub fn change(payout: &Payout) -> String {
    payout.cover.as_ref().map_or_else(
        || t!("cover-not-recorded"),
        |it| {
            t!(
                "cover-before-after",
                before = surplus(it.before_sats),
                after = surplus(it.after_sats)
            )
        },
    )
}

/// What a copayer should think twice about.
#[must_use]
pub fn warnings(names: &Names, payout: &Payout) -> Vec<String> {
    let Some(cover) = &payout.cover else {
        return Vec::new();
    };
    let mut all = Vec::new();
    if cover.after_sats.0 < 0 {
        let lacks = sats(cover.after_sats.unsigned_abs());
        all.push(t!("cover-afterwards-wallet-lacks-to", lacks = lacks));
    }
    for funds in &cover.funds {
        all.extend(unbacked(names, funds));
        if funds.inactive {
            all.push(t!(
                "cover-is-suspended-or-has",
                member = names.of(&funds.member_id)
            ));
        }
    }
    all
}

/// Warns of payments behind a payout that have vanished, or still can.
#[must_use]
pub fn doubts(reply: &PayoutReply) -> Vec<String> {
    let mut all = Vec::new();
    if reply.recipients_owe_sats > Sats::ZERO {
        all.push(t!(
            "cover-recipients-owe",
            sats = sats(reply.recipients_owe_sats)
        ));
    }
    if reply.doubtful_sats > Sats::ZERO {
        all.push(t!("cover-not-final", sats = sats(reply.doubtful_sats)));
    }
    all
}
