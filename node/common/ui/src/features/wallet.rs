//! Describes changes of the shared wallet, and whether enough of its copayers are left.

use dctrl_proto::v1::{
    Copayer, FederationRules, Genesis, MemberChange, MemberStatus, Payout, PayoutRules, PayoutTier,
    Sats, WalletChange, WalletHistory,
};
use dctrl_wallet::{Chain, Wallet, Wallets};

use super::decisions::{changes, present};
use crate::text::Language;

/// Approvals that the largest payouts need, if there are so many copayers.
const APPROVALS_LARGE: usize = 2;

/// The usual rules for payouts. Small amounts need one more approval than the proposal, and large
/// ones two.
#[must_use]
pub fn standard_rules(copayers: Vec<Copayer>) -> PayoutRules {
    let large = copayers.len().clamp(1, APPROVALS_LARGE);
    let tier = |sats_max, approvals| PayoutTier {
        sats_max,
        approvals,
        delay_ms: 0,
    };
    PayoutRules {
        tiers: vec![
            tier(Sats(1_000_000), 1),
            tier(Sats(100_000_000), u32::try_from(large).unwrap_or(u32::MAX)),
        ],
        copayers,
        day_sats_max: Sats(200_000_000),
        allow_list: false,
        allow_delay_ms: 86_400_000,
        fee_rate_min: 1_000,
        fee_rate_max: 500_000,
        fee_sats_max: Sats(100_000),
        fee_bps_max: 2_000,
        proposal_ms: 604_800_000,
        ..PayoutRules::default()
    }
}

/// The decision for a wallet. The rules for payouts stay as they are, as far as its copayers can
/// meet them.
#[must_use]
pub fn change(wallet: &Wallet, copayers: Vec<Copayer>, before: PayoutRules) -> WalletChange {
    let most = u32::try_from(copayers.len()).unwrap_or(u32::MAX);
    let mut rules = if before.tiers.is_empty() {
        standard_rules(copayers)
    } else {
        PayoutRules { copayers, ..before }
    };
    rules
        .tiers
        .iter_mut()
        .for_each(|tier| tier.approvals = tier.approvals.min(most));
    WalletChange {
        descriptor: wallet.descriptor(Chain::Payments).unwrap_or_default(),
        network: wallet.network().to_string(),
        payouts: Some(rules),
    }
}

/// The wallet that new addresses belong to.
#[must_use]
pub fn current(history: &WalletHistory) -> Option<Wallet> {
    Wallet::parse(&history.descriptor, history.network.parse().ok()?).ok()
}

/// The wallet whose coins a payout spends, prepared to send its change where the payout does.
#[must_use]
pub fn spending(payout: &Payout, genesis: &Genesis) -> Option<Wallet> {
    let (history, version) = (
        genesis.wallets(payout.wallets.as_ref()),
        payout.versions.last()?,
    );
    let (first, wallets) = (
        version.inputs.first()?,
        Wallets::parse(&history.network, history.descriptors()).ok()?,
    );
    let chain = if first.change {
        Chain::Change
    } else {
        Chain::Payments
    };
    wallets.spending(chain, first.address_index, version.change_index)
}

/// The first address of the wallet that a payout moves coins to, if that is not the one they are in.
#[must_use]
pub fn swept_to(payout: &Payout) -> Option<String> {
    Some(first_address(
        spending(payout, &Genesis::default())?.successor()?,
    ))
}

/// The purpose that is stored with a sweep. It is English, and [`purpose`] translates it.
#[must_use]
pub fn sweep_purpose() -> String {
    Language::ENGLISH.apply(|| t!("wallet-sweep-old-wallet"))
}

/// What a payout is for. It is translated unless a person has written it.
#[must_use]
pub fn purpose(payout: &Payout) -> String {
    match payout.purpose.strip_prefix("lift ") {
        Some(id) if payout.parent.is_some() => t!("wallet-purpose-lift", id = id),
        _ if payout.purpose == sweep_purpose() => t!("wallet-sweep-old-wallet"),
        _ => payout.purpose.clone(),
    }
}

/// The address that people compare to make sure that they mean the same wallet.
#[must_use]
pub fn first_address(wallet: &Wallet) -> String {
    wallet.address(Chain::Payments, 0).to_string()
}

/// What a decision on the wallet does.
pub(super) fn lines(
    change: &WalletChange,
    rules: &FederationRules,
    genesis: &Genesis,
) -> Vec<String> {
    let Some(wallet) = change
        .network
        .parse()
        .ok()
        .and_then(|network| Wallet::parse(&change.descriptor, network).ok())
    else {
        return vec![t!("wallet-new-wallet-cannot-be")];
    };
    let (new, old) = (
        change.payouts.clone().unwrap_or_default(),
        present(rules, genesis).1,
    );
    let mut lines = vec![
        t!(
            "wallet-payments-go-to-new",
            network = change.network,
            needed = wallet.threshold(),
            all = wallet.keys().len()
        ),
        t!(
            "wallet-its-first-address-is",
            address = first_address(&wallet)
        ),
    ];
    lines.extend(new.copayers.iter().map(|one| {
        t!(
            "wallet-is-copayer-with-key",
            member = one.member_id,
            key = hex::encode(&one.fingerprint)
        )
    }));
    let old = if old.tiers.is_empty() {
        standard_rules(new.copayers.clone())
    } else {
        PayoutRules {
            copayers: new.copayers.clone(),
            ..old
        }
    };
    lines.extend(changes("payouts", &old, &new));
    lines
}

/// A warning if too few copayers are left to approve and sign every payout, or would be after
/// `change`.
#[must_use]
pub fn shortage(
    rules: &FederationRules,
    genesis: &Genesis,
    change: Option<&MemberChange>,
) -> Option<String> {
    let (wallet, payouts) = (
        current(&genesis.wallets(rules.wallets.as_ref()))?,
        present(rules, genesis).1,
    );
    let can_act = |copayer: &&Copayer| {
        let mut member = rules
            .people
            .iter()
            .chain(&genesis.members)
            .find(|it| it.id == copayer.member_id)
            .cloned()
            .unwrap_or_default();
        if let Some(change) = change.filter(|it| it.member_id == member.id) {
            if !change.roles.is_empty() {
                member.roles.clone_from(&change.roles);
            }
            if change.status() != MemberStatus::Unspecified {
                member.status = change.status;
            }
        }
        member.status() == MemberStatus::Active && member.roles.iter().any(|role| role == "copayer")
    };
    let left: Vec<&Copayer> = payouts.copayers.iter().filter(can_act).collect();
    let needed = payouts
        .tiers
        .iter()
        .map(|tier| tier.approvals as usize)
        .fold(wallet.threshold(), usize::max);
    let is_cause = change.is_none_or(|it| {
        let is_theirs = |copayer: &Copayer| copayer.member_id == it.member_id;
        payouts.copayers.iter().any(is_theirs) && !left.iter().copied().any(is_theirs)
    });
    (is_cause && !payouts.copayers.is_empty() && left.len() < needed).then(|| match change {
        Some(_) => t!(
            "wallet-warning-after-this-payouts",
            needed = needed,
            left = left.len()
        ),
        None => t!(
            "wallet-payouts-need-copayers-but",
            needed = needed,
            left = left.len()
        ),
    })
}
