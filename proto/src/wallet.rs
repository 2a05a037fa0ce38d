//! Which wallets a federation has had.

use crate::v1::{Copayer, Genesis, Payout, WalletHistory};

/// The row of the state that proves the [`WalletHistory`]. It is absent until the wallet changes.
pub const HISTORY_KEY: &str = "wallet/history";

impl Genesis {
    /// Whether the federation has bitcoin. Call this on the genesis as amended by decisions.
    #[must_use]
    pub fn has_wallet(&self) -> bool {
        !self.descriptor.is_empty()
    }

    /// The history that was `decided`, or else this genesis's own wallet.
    #[must_use]
    pub fn wallets(&self, decided: Option<&WalletHistory>) -> WalletHistory {
        decided.cloned().unwrap_or_else(|| WalletHistory {
            network: self.network.clone(),
            descriptor: self.descriptor.clone(),
            retired: Vec::new(),
        })
    }
}

impl WalletHistory {
    /// Each descriptor, oldest first, with the first indexes of payments and of change that are no
    /// longer its own.
    pub fn descriptors(&self) -> impl Iterator<Item = (&str, [u32; 2])> {
        let retired = self.retired.iter();
        retired
            .map(|it| {
                (
                    it.descriptor.as_str(),
                    [it.address_index_end, it.change_index_end],
                )
            })
            .chain([(self.descriptor.as_str(), [u32::MAX; 2])])
    }

    /// The position in [`Self::descriptors`] of the wallet that an address belongs to.
    #[must_use]
    pub fn position(&self, is_change: bool, index: u32) -> usize {
        let has_ended = |(_, ends): &(&str, [u32; 2])| ends[usize::from(is_change)] <= index;
        self.descriptors()
            .take_while(has_ended)
            .count()
            .min(self.retired.len())
    }
}

impl Payout {
    /// The copayers who sign it, if it spends the coins of a wallet that was replaced.
    #[must_use]
    pub fn former_copayers(&self) -> Option<&[Copayer]> {
        let (wallets, input) = (
            self.wallets.as_ref()?,
            self.versions.first()?.inputs.first()?,
        );
        Some(
            &wallets
                .retired
                .get(wallets.position(input.change, input.address_index))?
                .copayers,
        )
    }
}
