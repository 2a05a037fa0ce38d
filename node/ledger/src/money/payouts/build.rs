//! The transactions of a payout: pure functions of the state.

use dctrl_proto::v1::{
    Payout, PayoutKind, PayoutRecipient, PayoutRules, PayoutVersion, Refusal, Sats, WalletHistory,
};
use dctrl_wallet::{Chain, Coin, Plan, PlanError, Recipient, Terms, Wallet, fee_sats, plan_over};
use prost::Message;

use super::rules::rules;
use super::{
    DEPTH, VERSION_BYTES_MAX, VERSIONS_BYTES_MAX, VERSIONS_MAX, child, coins, current, fees,
};
use crate::core::address;
use crate::core::refuse::{self, ensure, exhausted, precond};
use crate::core::scope::View;
use crate::money::payments;

/// What nodes demand for passing on a replacement, for 1000 virtual bytes of
/// it (BIP-125, Bitcoin Core's incremental relay fee).
const INCREMENT_RATE: u64 = 1000;
/// A replacement is first taken to be larger than what it replaces by so much,
/// virtual bytes.
const GROWTH_BYTES: u64 = 400;

/// The first transaction of a payout. `draw` is drawn from its action's id.
pub(crate) fn first(
    view: &View<'_>,
    recipients: &[PayoutRecipient],
    draw: [u8; 2],
) -> Result<PayoutVersion, Refusal> {
    let (mut terms, note) = first_terms(view, draw);
    terms.recipients = outputs(view, recipients)?;
    let mut version = make(view, &[], &terms)?;
    version.number = 1;
    version.set_kind(PayoutKind::Payment);
    version.fee_note = note;
    Ok(version)
}

/// The first transaction of a payout that makes one coin of many small ones.
pub(crate) fn consolidation(view: &View<'_>, draw: [u8; 2]) -> Result<PayoutVersion, Refusal> {
    let (terms, note) = first_terms(view, draw);
    let coins = of_wallet(view, None, coins::free(view.state));
    let plan = dctrl_wallet::consolidate(&address::wallet(view.genesis), &coins, &terms);
    Ok(to_ourselves(
        &plan.map_err(|error| refuse::plan(&error))?,
        &terms,
        note,
    ))
}

/// The first transaction of a payout that moves an earlier wallet's coins into the current one. The
/// newest such wallet comes first, so that one whose keys are lost holds up no later one.
pub(crate) fn sweep(view: &View<'_>, draw: [u8; 2]) -> Result<PayoutVersion, Refusal> {
    let ((terms, note), free) = (first_terms(view, draw), coins::free(view.state));
    let history = view.wallet_history();
    let mut refusal = precond(reason!("payout.swept/no_coin", depth = DEPTH));
    for retired in (0..history.retired.len()).rev() {
        let theirs: Vec<Coin> = free
            .iter()
            .filter(|coin| position(&history, coin) == retired)
            .copied()
            .collect();
        let Some(coin) = theirs.first() else { continue };
        match dctrl_wallet::sweep(&spender(view, coin, terms.change_index), &theirs, &terms) {
            Ok(plan) => return Ok(to_ourselves(&plan, &terms, note)),
            Err(PlanError::Funds { .. }) => refusal = precond(reason!("payout.swept/dust")),
            Err(error) => refusal = refuse::plan(&error),
        }
    }
    Err(refusal)
}

fn to_ourselves(plan: &Plan, terms: &Terms, fee_note: String) -> PayoutVersion {
    PayoutVersion {
        number: 1,
        kind: PayoutKind::Consolidation.into(),
        fee_note,
        ..version(plan, terms)
    }
}

fn position(history: &WalletHistory, coin: &Coin) -> usize {
    history.position(coin.chain == Chain::Change, coin.index)
}

/// Those of `coins` that are in the same wallet as `like`, or in the current one.
fn of_wallet(view: &View<'_>, like: Option<&Coin>, mut coins: Vec<Coin>) -> Vec<Coin> {
    let history = view.wallet_history();
    let wanted = like.map_or(history.retired.len(), |coin| position(&history, coin));
    coins.retain(|coin| position(&history, coin) == wanted);
    coins
}

/// The wallet that spends a coin, with its change going to `change_index`.
pub(super) fn spender(view: &View<'_>, coin: &Coin, change_index: u32) -> Wallet {
    view.wallets()
        .spending(coin.chain, coin.index, change_index)
        .expect("coins and change belong to a wallet")
}

/// The terms of a payout that begins now, without recipients, and how their fee
/// rate was found.
fn first_terms(view: &View<'_>, draw: [u8; 2]) -> (Terms, String) {
    let (fee_rate, note) = fees::rate(view);
    let meta = super::rules::counters(view.state);
    let rules = rules(view.genesis);
    let terms = Terms {
        recipients: Vec::new(),
        fee_rate,
        fee_sats_min: 0,
        fee_sats_max: rules.fee_sats_max.0,
        fee_bps_max: rules.fee_bps_max,
        change_index: meta.next_change_index,
        lock_time: lock_time(payments::tip(view.state).height, draw),
    };
    (terms, note)
}

/// The same payment with a higher fee: all inputs of the version before, and
/// more if they do not suffice.
pub(crate) fn again(
    view: &View<'_>,
    payout: &Payout,
    fee_rate: u64,
) -> Result<PayoutVersion, Refusal> {
    let recipients = outputs(view, &payout.recipients)?;
    let kind = match current(payout).kind() {
        kind @ (PayoutKind::Child | PayoutKind::Consolidation) => kind,
        _ => PayoutKind::Bump,
    };
    next(view, payout, recipients, fee_rate, kind)
}

/// The same inputs at the same rate for only some of the recipients, if such a transaction can be
/// made. No earlier one is complete, so it need not outbid any.
pub(super) fn for_fewer(
    view: &View<'_>,
    payout: &Payout,
    recipients: &[PayoutRecipient],
) -> Option<PayoutVersion> {
    let (before, rules) = (current(payout), rules(view.genesis));
    require_another(payout, false).ok()?;
    let terms = Terms {
        recipients: outputs(view, recipients).ok().filter(|it| !it.is_empty())?,
        fee_rate: before.fee_rate,
        fee_sats_min: 0,
        fee_sats_max: rules.fee_sats_max.0,
        // The fee has been accepted already, although it is now a larger part of what is paid.
        fee_bps_max: u32::MAX,
        change_index: change_index(view, before),
        lock_time: payments::tip(view.state).height,
    };
    let must: Vec<Coin> = before.inputs.iter().map(coins::coin).collect();
    let wallet = spender(view, must.first()?, terms.change_index);
    let plan = plan_over(&wallet, &must, &[], &terms).ok()?;
    Some(PayoutVersion {
        number: next_number(payout),
        kind: PayoutKind::Payment.into(),
        fee_note: before.fee_note.clone(),
        ..version(&plan, &terms)
    })
}

fn next_number(payout: &Payout) -> u32 {
    let listed = u32::try_from(payout.versions.len()).expect("a payout has few versions");
    listed + payout.versions_dropped + 1
}

/// Everything that the version before spends, back to the wallet.
pub(crate) fn cancellation(view: &View<'_>, payout: &Payout) -> Result<PayoutVersion, Refusal> {
    next(view, payout, Vec::new(), 0, PayoutKind::Cancel)
}

fn next(
    view: &View<'_>,
    payout: &Payout,
    recipients: Vec<Recipient>,
    wanted: u64,
    kind: PayoutKind,
) -> Result<PayoutVersion, Refusal> {
    let cancels = kind == PayoutKind::Cancel;
    require_another(payout, cancels)?;
    let before = current(payout);
    let rules = rules(view.genesis);
    let (fee_rate, fee_note) = if cancels {
        replacing(view, &rules, before)
    } else {
        raised(view, &rules, before, wanted)?
    };
    let outbids = child::fee_to_outbid(view.state, payout);
    let must: Vec<Coin> = before.inputs.iter().map(coins::coin).collect();
    let mut terms = Terms {
        recipients,
        fee_rate,
        fee_sats_min: 0,
        fee_sats_max: rules.fee_sats_max.0,
        fee_bps_max: rules.fee_bps_max,
        change_index: change_index(view, before),
        lock_time: payments::tip(view.state).height,
    };
    let mut size = u64::from(before.virtual_size) + GROWTH_BYTES;
    let mut version = loop {
        terms.fee_sats_min = outbids.0 + fee_sats(size, INCREMENT_RATE);
        if cancels {
            // Whatever a version before was made to pay, it can be taken back, if
            // not always as fast.
            terms.fee_sats_max = rules.fee_sats_max.0.max(terms.fee_sats_min);
            terms.fee_rate = fee_rate.min(rate_within(Sats(terms.fee_sats_max), size));
        }
        let version = match (&payout.parent, &must[..]) {
            (Some(parent), [change]) => child::make(view, parent, *change, &terms)?,
            _ => make(view, &must, &terms)?,
        };
        // The coins that pay for it may make it larger than that.
        let needed = u64::from(version.virtual_size);
        if needed <= size {
            break version;
        }
        size = needed + GROWTH_BYTES;
    };
    version.number = next_number(payout);
    version.set_kind(kind);
    version.fee_note = if terms.fee_rate < fee_rate {
        "the highest fee that taking back may have".to_owned()
    } else {
        fee_note
    };
    Ok(version)
}

/// A replacement keeps the address for its change, unless that wallet has been replaced meanwhile.
fn change_index(view: &View<'_>, before: &PayoutVersion) -> u32 {
    let history = view.wallet_history();
    if history.position(true, before.change_index) < history.retired.len() {
        super::rules::counters(view.state).next_change_index
    } else {
        before.change_index
    }
}

/// The highest rate at which so many virtual bytes cost no more than this.
fn rate_within(fee_sats: Sats, size: u64) -> u64 {
    fee_sats.0.saturating_mul(1000) / size
}

/// Refuses more transactions than a payout may have, or more bytes of them. The
/// last one is kept for taking everything back, which is never too long.
fn require_another(payout: &Payout, cancels: bool) -> Result<(), Refusal> {
    let count = payout.versions.len() + usize::from(!cancels);
    ensure(count < VERSIONS_MAX, || {
        exhausted(reason!("payout.versions/count", max = VERSIONS_MAX))
    })?;
    let bytes: usize = payout.versions.iter().map(Message::encoded_len).sum();
    let fits = bytes + 2 * VERSION_BYTES_MAX <= VERSIONS_BYTES_MAX;
    ensure(cancels || fits, || {
        exhausted(reason!("payout.versions/size", bytes))
    })
}

/// The rate with which everything is taken back: a quarter more than before,
/// within the bounds. If the version before pays the highest rate already,
/// the least fee of a replacement makes it enough.
fn replacing(view: &View<'_>, rules: &PayoutRules, before: &PayoutVersion) -> (u64, String) {
    let quarter_more = before.fee_rate.saturating_add(before.fee_rate.div_ceil(4));
    let (agreed, note) = fees::rate(view);
    if agreed > quarter_more {
        return (agreed, note);
    }
    let rate = quarter_more.min(rules.fee_rate_max);
    (rate, "a quarter more than before".to_owned())
}

/// The rate of a replacement: what was asked for, or at least a quarter more
/// than before.
fn raised(
    view: &View<'_>,
    rules: &PayoutRules,
    before: &PayoutVersion,
    wanted: u64,
) -> Result<(u64, String), Refusal> {
    let quarter_more = before.fee_rate.saturating_add(before.fee_rate.div_ceil(4));
    let (agreed, note) = fees::rate(view);
    let (rate, note) = match wanted {
        0 if agreed > quarter_more => (agreed, note),
        0 => (quarter_more, "a quarter more than before".to_owned()),
        wanted => (wanted, "as asked for".to_owned()),
    };
    let (least, most) = (before.fee_rate, rules.fee_rate_max);
    ensure(rate > least && rate <= most, || {
        precond(reason!("payout.fee_rate/range", least, most, rate))
    })?;
    Ok((rate, note))
}

fn make(view: &View<'_>, must: &[Coin], terms: &Terms) -> Result<PayoutVersion, Refusal> {
    let like = must.first();
    let wallet = like.map_or_else(
        || address::wallet(view.genesis),
        |coin| spender(view, coin, terms.change_index),
    );
    let free = coins::free(view.state);
    let (all, own) = (free.len(), of_wallet(view, like, free));
    let can_sweep = like.is_none() && own.len() < all;
    let plan = plan_over(&wallet, must, &coins::largest(own), terms).map_err(|error| {
        let refusal = refuse::plan(&error);
        match can_sweep && matches!(error, PlanError::Funds { .. }) {
            true => refusal.also(vec![reason!("part/sweep_first")]),
            false => refusal,
        }
    })?;
    Ok(version(&plan, terms))
}

/// A plan as a version of a payout.
pub(super) fn version(plan: &Plan, terms: &Terms) -> PayoutVersion {
    let (change_sats, change_vout) = plan.change.unwrap_or_default();
    PayoutVersion {
        txid: coins::display(&plan.txid),
        psbt: plan.psbt.serialize(),
        inputs: plan.inputs.iter().map(coins::input).collect(),
        fee_sats: Sats(plan.fee_sats),
        fee_rate: terms.fee_rate,
        virtual_size: u32::try_from(plan.virtual_size).expect("a transaction has few inputs"),
        change_sats: Sats(change_sats),
        change_index: terms.change_index,
        change_vout,
        ..PayoutVersion::default()
    }
}

fn outputs(view: &View<'_>, recipients: &[PayoutRecipient]) -> Result<Vec<Recipient>, Refusal> {
    let network = address::network(view.genesis)?;
    recipients
        .iter()
        .map(|one| {
            let script = address::script(&one.address, network, "payout.address", "recipients")?;
            Ok(Recipient {
                script,
                sats: one.amount_sats.0,
            })
        })
        .collect()
}

/// The agreed tip, so that a miner gains nothing by going back; one in ten
/// goes back up to 99 blocks, as Bitcoin Core's do, so that late ones look
/// like others.
fn lock_time(tip: u32, draw: [u8; 2]) -> u32 {
    if draw[0].is_multiple_of(10) {
        tip.saturating_sub(u32::from(draw[1] % 100))
    } else {
        tip
    }
}
