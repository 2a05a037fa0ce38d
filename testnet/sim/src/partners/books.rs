//! What must hold of both ledgers together.

use anyhow::{Result, ensure};
use dctrl_ledger::{StateRead, audit, query};
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{MachineId, PartnerLetter};
use prost::Message;

use super::side::{CASH_SATS, MEMBERS, Side};

fn sum(side: &Side, prefix: &str) -> i64 {
    query::balances(&side.state, prefix)
        .iter()
        .map(|one| one.balance_sats.0)
        .sum()
}

/// By its books the other one owes it this, less what it owes.
fn claim(side: &Side) -> i64 {
    sum(side, "asset:partner")
        + sum(side, "liability:partner:")
        + sum(side, "liability:partner-due:")
}

fn due(side: &Side) -> i64 {
    sum(side, "asset:partner-due:") + sum(side, "liability:partner-due:")
}

/// In partner messages that the other one has not read.
fn on_its_way(from: &Side, to: &Side) -> Result<i64> {
    let (read, mut sats) = (to.partner()?.read, 0);
    for (_, row) in from.state.scan(b"partner-letter/", None, usize::MAX) {
        let message = PartnerLetter::decode(row.as_slice())?;
        if let Some(Kind::Transfer(it)) = message.kind.filter(|_| message.number > read) {
            sats += i64::try_from(it.sats.0)?;
        }
    }
    Ok(sats)
}

/// Behind each block.
pub(super) fn always([one, other]: &[Side; 2], is_rogue: bool) -> Result<()> {
    let risked = claim(one) + sum(one, "liability:partner-held:");
    ensure!(
        risked <= i64::try_from(one.credit_sats)?,
        "{risked} sats were credited on the other's word"
    );
    if is_rogue {
        return Ok(());
    }
    let apart = claim(one) + claim(other) + on_its_way(one, other)? + on_its_way(other, one)?;
    ensure!(
        apart == 0,
        "the books differ by {apart} sats that are in no letter"
    );
    for own in &one.statements {
        let theirs = other.statements.iter().find(|it| it.number == own.number);
        ensure!(
            theirs.is_none_or(|it| it == own),
            "{own:?} is {theirs:?} there"
        );
    }
    let is_level = one.statements.last() == other.statements.last();
    ensure!(
        !is_level || due(one) == -due(other),
        "{} sats are due here, and {} there",
        due(one),
        due(other)
    );
    let unfit = one.partner()?.unfit_letters + other.partner()?.unfit_letters;
    ensure!(unfit == 0, "an honest letter made no sense");
    Ok(())
}

/// When all is healed, all visits have ended, and a statement was made.
pub(super) fn in_the_end(sides: &[Side; 2], is_rogue: bool) -> Result<()> {
    audit::full(&sides[0].state)?;
    if is_rogue {
        return Ok(());
    }
    audit::full(&sides[1].state)?;
    for (home, host) in [(&sides[0], &sides[1]), (&sides[1], &sides[0])] {
        let partner = home.partner()?;
        ensure!(
            partner.written == partner.acknowledged,
            "letters still wait: {partner:?}"
        );
        ensure!(
            home.calls.values().all(|has_ended| *has_ended),
            "a call has no end"
        );
        ensure!(
            home.statements.last() == host.statements.last() && claim(home) == due(home),
            "not all is stated"
        );
        ensure!(
            due(home) == -due(host),
            "{} sats are due here, and {} there",
            due(home),
            due(host)
        );
        for member in 0..MEMBERS {
            let guest = format!("other-m{member}");
            let bought: u64 = host
                .sold
                .values()
                .filter(|it| it.member_id == *guest)
                .map(|it| it.price_sats.0)
                .sum();
            let here = sum(home, &format!("liability:tab:m{member}"))
                + sum(home, &format!("liability:partner-held:other:m{member}"));
            let there = sum(host, &format!("liability:partner-held:other:{guest}"));
            ensure!(
                sum(host, &format!("liability:tab:{guest}")) == 0,
                "the purse of m{member} has not come home"
            );
            let open = query::vends(
                &host.state,
                &dctrl_ledger::audience::Reader::Officer,
                1_000,
                "",
                &MachineId::NONE,
            )?
            .rows;
            let held: i64 = open
                .iter()
                .filter(|it| it.member_id == *guest)
                .map(|it| sum(host, &format!("liability:held:{}", it.id)))
                .sum();
            ensure!(
                i64::try_from(CASH_SATS - bought)? == -(here + there + held),
                "m{member} has {here} sats after buying for {bought}"
            );
        }
    }
    Ok(())
}

/// As [`in_the_end`], but sales may have been lost, so members may have more than is theirs.
pub(super) fn after_restores(sides: &[Side; 2]) -> Result<()> {
    for (home, host) in [(&sides[0], &sides[1]), (&sides[1], &sides[0])] {
        audit::full(&home.state)?;
        let (ours, theirs) = (home.partner()?, host.partner()?);
        ensure!(
            ours.written == ours.acknowledged && ours.written == theirs.read,
            "the counters have not met: {ours:?} and {theirs:?}"
        );
        ensure!(
            ours.sent_sats == theirs.received_sats,
            "{} sats were sent, and {} received",
            ours.sent_sats,
            theirs.received_sats
        );
        ensure!(
            claim(home) == -claim(host) && due(home) == -due(host),
            "the books differ: {ours:?} and {theirs:?}"
        );
        for member in 0..MEMBERS {
            ensure!(
                sum(host, &format!("liability:tab:other-m{member}")) == 0,
                "the money of m{member} has not come home"
            );
        }
    }
    Ok(())
}
