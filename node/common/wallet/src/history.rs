//! The wallets that a federation has had, one after the other.
//!
//! Address indexes go on counting when the wallet is replaced, so an index says which wallet an
//! address belongs to. One transaction spends the coins of one wallet. Its change may go to a later
//! one, which is how coins are swept.

use bitcoin::Network;

use crate::{Chain, Wallet, WalletError};

/// All wallets, oldest first, each with the first indexes that are no longer its own.
#[derive(Clone, Debug, Default)]
pub struct Wallets(Vec<(Option<Wallet>, [u32; 2])>);

impl Wallets {
    /// Reads descriptors with the ends of their payment and change indexes. An empty descriptor
    /// stands for a time without a wallet.
    ///
    /// # Errors
    /// What is wrong with the first bad one.
    pub fn parse<'d>(
        network: &str,
        descriptors: impl Iterator<Item = (&'d str, [u32; 2])>,
    ) -> Result<Self, Vec<WalletError>> {
        let read = |text: &str| {
            let network = network.parse::<Network>();
            Wallet::parse(
                text,
                network.map_err(|error| vec![WalletError::Invalid(error.to_string())])?,
            )
        };
        let all = descriptors
            .map(|(text, ends)| Ok(((!text.is_empty()).then(|| read(text)).transpose()?, ends)));
        all.collect::<Result<_, _>>().map(Self)
    }

    /// The wallet that new addresses belong to.
    #[must_use]
    pub fn current(&self) -> Option<&Wallet> {
        self.0.last()?.0.as_ref()
    }

    /// The wallet that an address belongs to.
    #[must_use]
    pub fn of(&self, chain: Chain, index: u32) -> Option<&Wallet> {
        let side = usize::from(chain == Chain::Change);
        self.0
            .iter()
            .find(|(_, ends)| index < ends[side])?
            .0
            .as_ref()
    }

    /// The wallet that spends the coins of an address, prepared to send its change to the address `change_index`.
    #[must_use]
    pub fn spending(&self, chain: Chain, index: u32, change_index: u32) -> Option<Wallet> {
        let from = self.of(chain, index)?;
        let to = self.of(Chain::Change, change_index)?;
        let mut wallet = from.clone();
        if from.descriptor(Chain::Change) != to.descriptor(Chain::Change) {
            wallet.successor = Some(Box::new(to.clone()));
        }
        Some(wallet)
    }
}
