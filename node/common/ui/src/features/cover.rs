//! Describes operators' debts, and how far the wallet covers what the federation owes.

use dctrl_proto::consent;
use dctrl_proto::v1::{Cover, MemberId, OperatorDebt, Payout, PayoutFunds, Sats, SignedSats};

use crate::format::money::sats;

/// What people call the owner of a debt.
#[must_use]
pub fn debtor(operator_id: &MemberId) -> &str {
    match operator_id.as_str() {
        "" => "the federation's staff",
        id => id,
    }
}

/// A surplus such as `500 sats to spare`, or a gap such as `500 sats short`.
#[must_use]
pub fn surplus(amount: SignedSats) -> String {
    let word = if amount.0 < 0 { "short" } else { "to spare" };
    format!("{} {word}", sats(amount.unsigned_abs()))
}

/// The cover in two or three sentences.
#[must_use]
pub fn summary(cover: &Cover) -> String {
    let [has, owes] = [cover.wallet_sats, cover.owed_sats].map(|it| sats(it.positive_part()));
    let unbacked = match cover.unbacked_sats {
        Sats::ZERO => String::new(),
        part => format!(" Operators have yet to pay in {} of that.", sats(part)),
    };
    let left = surplus(cover.surplus_sats);
    format!("The wallet holds {has}, and the federation owes {owes}.{unbacked} Cover: {left}.")
}

/// What a debt is made of, such as `500 sats of cash, 20 sats of credit limits`.
#[must_use]
pub fn parts(debt: &OperatorDebt) -> String {
    let all = [
        (debt.cash_sats, "cash"),
        (
            debt.lightning_sats.saturating_add(debt.held_sats),
            "Lightning payments",
        ),
        (debt.credit_sats, "credit limits"),
    ];
    let named = all.into_iter().filter(|(amount, _)| *amount > Sats::ZERO);
    let named: Vec<String> = named
        .map(|(it, what)| format!("{} of {what}", sats(it)))
        .collect();
    named.join(", ")
}

/// What needs somebody's attention.
#[must_use]
pub fn alerts(cover: &Cover) -> Vec<String> {
    if !cover.limited {
        return Vec::new();
    }
    if cover.upgrading {
        let words = "The federation is going through its books after the upgrade. Cash, credit \
                     limits and payouts may have to wait a few minutes.";
        return vec![words.to_owned()];
    }
    let gap = (cover.surplus_sats.0 < 0).then(|| {
        let lacks = sats(cover.surplus_sats.unsigned_abs());
        format!("The wallet lacks {lacks} to cover what the federation owes.")
    });
    let near_limit = cover.debts.iter().filter_map(|debt| {
        let (total, limit) = (debt.total_sats(), debt.limit_sats?);
        (total > Sats::ZERO && debt.room_sats() <= limit / 5).then(|| {
            let (who, parts, limit) = (debtor(&debt.operator_id), parts(debt), sats(limit));
            format!(
                "The debt of {who} is {} ({parts}). The limit is {limit}.",
                sats(total)
            )
        })
    });
    gap.into_iter().chain(near_limit).collect()
}

/// The warning for a federation whose protocol version does not protect it from insiders.
#[must_use]
pub fn unprotected(protocol_version: u32) -> String {
    format!(
        "On protocol version {protocol_version}, one operator alone can turn false cash into bitcoin, \
         bill or take over other operators' members, escape a contract, and use up shared quotas. A \
         banned member keeps their office. These holes are open until the upgrade to version {}.",
        consent::SINCE_VERSION
    )
}

/// Whose money the recipient at this position gets, and where it came from.
#[must_use]
pub fn origin(payout: &Payout, position: usize) -> Option<String> {
    let funds = payout.cover.as_ref()?.funds.get(position)?;
    let account = payout.accounts.get(position)?;
    let (who, home) = (&funds.member_id, &funds.home_site_id);
    let whose = match account.split(':').nth(1).unwrap_or_default() {
        "refund" if who.is_empty() => "A guest's refund".to_owned(),
        "refund" if home.is_empty() => format!("Refund for {who}"),
        "refund" => format!("Refund for {who} of {home}"),
        "share" => format!("Shares of {who}"),
        _ => return Some("Owed to a partner federation.".to_owned()),
    };
    let source =
        unbacked(funds).unwrap_or_else(|| "All of it was paid into the wallet.".to_owned());
    Some(format!("{whose}. {source}"))
}

fn unbacked(funds: &PayoutFunds) -> Option<String> {
    let all = funds.unbacked.iter().map(|part| {
        let (amount, who) = (sats(part.sats), debtor(&part.operator_id));
        let origin = if part.credit {
            "credit granted"
        } else {
            "cash or Lightning owed"
        };
        format!("{amount} never reached the wallet: it is {origin} by {who}.")
    });
    Some(all.collect::<Vec<_>>().join(" ")).filter(|words| !words.is_empty())
}

/// What a payout does to the cover.
#[must_use]
pub fn change(payout: &Payout) -> String {
    payout.cover.as_ref().map_or_else(
        || "not known before protocol version 2".to_owned(),
        |it| {
            format!(
                "{} before, {} after",
                surplus(it.before_sats),
                surplus(it.after_sats)
            )
        },
    )
}

/// What a copayer should think twice about.
#[must_use]
pub fn warnings(payout: &Payout) -> Vec<String> {
    let Some(cover) = &payout.cover else {
        return Vec::new();
    };
    let mut all = Vec::new();
    if cover.after_sats.0 < 0 {
        let lacks = sats(cover.after_sats.unsigned_abs());
        all.push(format!(
            "Afterwards the wallet lacks {lacks} to cover what is owed."
        ));
    }
    for funds in &cover.funds {
        all.extend(unbacked(funds));
        if funds.inactive {
            all.push(format!("{} is suspended, or has left.", funds.member_id));
        }
    }
    all
}
