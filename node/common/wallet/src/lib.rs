//! Build, check and finish the transactions of the federation's wallet.
//!
//! The wallet is `wsh(sortedmulti(m, …))` over the copayers' extended public keys (BIP-380,
//! BIP-383, BIP-48, BIP-67). From the same coins and terms [`plan`] makes the same PSBT (BIP-174)
//! on every machine, byte for byte; [`Wallet::for_signers`] and [`add_previous`] add the data that
//! signers need, [`take_signatures`] extracts the signatures from a signer's PSBT, nodes verify
//! them with [`check_returned`], and [`finish`] builds the final transaction. [`read_psbt`] also
//! understands version 2 (BIP-370). Nodes use this to order payouts, copayers to check them without
//! trusting a node.
//!
//! Amounts are in satoshi, fee rates in satoshi for 1000 virtual bytes; all
//! arithmetic is on integers and checked.
//!
//! Deliberately absent: private keys, randomness, floats, clocks, the network.

mod child;
mod consolidate;
mod descriptor;
mod deviation;
mod finish;
mod history;
mod import;
mod keys;
mod maps;
mod plan;
mod psbt;
mod returned;
mod room;
mod select;
mod signatures;
mod signers;
mod size;
mod taken;
mod version;
mod wording;

pub use child::{Parent, child};
pub use consolidate::{consolidate, sweep};
pub use descriptor::{Chain, KEYS_MAX, Key, KeyFault, Wallet, WalletError};
pub use deviation::{Deviation, PSBT_BYTES_MAX, PsbtPart};
pub use finish::{PartialSignature, finish};
pub use history::Wallets;
pub use keys::{Scripts, extended_key};
pub use plan::{Plan, PlanError, Recipient, Terms, parse_address, plan, plan_over};
pub use returned::check_returned;
pub use room::{INPUTS_MAX, RECIPIENTS_MAX, SIGNED_BYTES_MAX};
pub use signers::{Contradiction, add_previous};
pub use size::{DUST_SATS, fee_sats};
pub use taken::take_signatures;
pub use version::{VersionError, read_psbt, to_version_2};

use bitcoin::OutPoint;

/// An unspent output of the wallet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Coin {
    /// The transaction id and output number.
    pub outpoint: OutPoint,
    /// The value in satoshi.
    pub sats: u64,
    /// Whether the address is a payment address or a change address.
    pub chain: Chain,
    /// Index of its address.
    pub index: u32,
}

impl Coin {
    /// Its sort key in BIP-69: the transaction id in the order of display, then
    /// the number of the output.
    fn bip69_key(&self) -> ([u8; 32], u32) {
        let mut txid: [u8; 32] = *self.outpoint.txid.as_ref();
        txid.reverse();
        (txid, self.outpoint.vout)
    }
}
