//! Alerts that warn the operator before buyers notice.

use dctrl_client::worker::Health;
use dctrl_proto::v1::{LightningNode, Sats};
use dctrl_ui::format::money::sats;

use crate::{ChannelState, Liquidity};

/// Raises a trouble, or ends it.
pub(super) fn set(health: &Health, cause: &str, sentence: Option<String>) {
    match sentence {
        Some(sentence) => health.raise(cause, format!("Lightning: {sentence}")),
        None => health.clear(cause),
    }
}

/// Each cause, and what is the matter with it.
pub(super) fn of(
    terms: Option<&LightningNode>,
    liquidity: Option<&Liquidity>,
    low_sats: Sats,
) -> [(&'static str, Option<String>); 4] {
    let declined = terms.map(|it| &it.declined).filter(|why| !why.is_empty());
    let closing = liquidity
        .map(|it| it.closing_sats)
        .filter(|sats| *sats > Sats::ZERO);
    [
        ("terms", debt(terms)),
        ("channels", liquidity.and_then(|it| channels(it, low_sats))),
        (
            "declined",
            declined.map(|why| format!("the last buyer could pay on the chain only. {why}")),
        ),
        (
            "closing",
            closing.map(|it| format!("a channel is closed, and {} wait for blocks. They come back to the wallet by themselves.", sats(it))),
        ),
    ]
}

fn debt(terms: Option<&LightningNode>) -> Option<String> {
    let Some(terms) = terms.filter(|it| it.debt_sats_max > Sats::ZERO) else {
        return Some("this node takes no payments until the operators allow it. Propose that on the Lightning page, or with `dctrl decisions propose-lightning`.".to_owned());
    };
    let (owed, most) = (terms.debt_sats, terms.debt_sats_max);
    (owed >= most - most / 5).then(|| {
        let (operator, owed, most) = (&terms.operator_id, sats(owed), sats(most));
        format!("{operator} owes {owed}, and invoices stop at {most}. Pay it on the Lightning page, or with `dctrl lightning settle`.")
    })
}

fn channels(liquidity: &Liquidity, low_sats: Sats) -> Option<String> {
    let has = |state| liquidity.channels.iter().any(|one| one.state == state);
    let inbound = liquidity.inbound_sats();
    Some(if !liquidity.synced {
        "the node is behind the chain, and makes no invoices. Check that the bitcoin backend is running and up to date.".to_owned()
    } else if inbound >= low_sats.max(Sats(1)) {
        return None;
    } else if has(ChannelState::Opening) {
        "a channel is being opened. Buyers can pay through it after a few blocks.".to_owned()
    } else if has(ChannelState::Offline) && !has(ChannelState::Usable) {
        "no channel's peer is connected, so there are no invoices. Check this server's internet connection, then ask the peer.".to_owned()
    } else if has(ChannelState::Usable) {
        format!(
            "the channels run dry: only {} more can come in. Pay an invoice from them or buy more capacity, on the Lightning page or with `dctrl lightning`.",
            sats(inbound)
        )
    } else {
        "no channel is open, so there are no invoices. Buy one from a provider on the Lightning page, or with `dctrl lightning buy`.".to_owned()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Channel;

    fn alert_text(debt_sats: u64, inbound_sats: u64, state: ChannelState) -> String {
        let terms = LightningNode {
            debt_sats: Sats(debt_sats),
            debt_sats_max: Sats(1000),
            ..LightningNode::default()
        };
        let channel = Channel {
            id: String::new(),
            peer: String::new(),
            state,
            inbound_sats: Sats(inbound_sats),
            payment_sats_max: Sats(inbound_sats),
            own_sats: Sats::ZERO,
            outbound_sats: Sats::ZERO,
            peer_fee: None,
            closing_fee_sats: Sats::ZERO,
        };
        let liquidity = Liquidity {
            synced: true,
            channels: vec![channel],
            ..Liquidity::default()
        };
        let all = of(Some(&terms), Some(&liquidity), Sats(500)).into_iter();
        all.filter_map(|(_, sentence)| sentence).collect()
    }

    #[test]
    fn the_operator_is_warned_while_there_is_still_room() {
        assert_eq!(alert_text(799, 500, ChannelState::Usable), "");
        assert!(alert_text(800, 500, ChannelState::Usable).contains("lightning settle"));
        assert!(alert_text(0, 499, ChannelState::Usable).contains("run dry"));
        assert!(alert_text(0, 500, ChannelState::Offline).contains("connected"));
    }
}
