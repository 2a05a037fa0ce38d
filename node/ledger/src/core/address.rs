//! The federation's wallet as the genesis describes it.
//!
//! Nodes hold no spending key: the descriptor has only the copayers' extended
//! public keys. Every quote takes the next index, so that no address is shown
//! twice.

use crate::StateRead;
use crate::core::founded::Founded;
use bitcoin::{Network, ScriptBuf};
use dctrl_proto::v1::{Genesis, Refusal};
use dctrl_wallet::{Wallet, parse_address};

use crate::core::refuse::{self, ensure, exhausted, invalid, precond};
use crate::core::scope::View;
use crate::core::tables;
use crate::core::wording::quoted;

/// The bitcoin network that the genesis names.
pub(crate) fn network(genesis: &Genesis) -> Result<Network, Refusal> {
    match genesis.network.as_str() {
        "regtest" => Ok(Network::Regtest),
        "testnet4" => Ok(Network::Testnet4),
        "signet" => Ok(Network::Signet),
        "bitcoin" => Ok(Network::Bitcoin),
        other => Err(invalid(
            "network",
            reason!("genesis.network", network = quoted(other)),
        )),
    }
}

/// The script that an address pays to. A wrong address is refused with the error code `rule`.
pub(crate) fn script(
    text: &str,
    network: Network,
    rule: &str,
    field: &str,
) -> Result<ScriptBuf, Refusal> {
    parse_address(text, network).map_err(|error| refuse::plan(&error).with_rule(rule).at(field))
}

/// Parses the wallet's descriptor, with every check that needs no access to bitcoin.
pub(crate) fn check(genesis: &Genesis) -> Result<Wallet, Vec<Refusal>> {
    // An unknown network is reported separately.
    let network = network(genesis).unwrap_or(Network::Regtest);
    Wallet::parse(&genesis.descriptor, network)
        .map_err(|problems| problems.iter().map(refuse::descriptor).collect())
}

/// The wallet of a genesis that has already been validated.
pub(crate) fn wallet(genesis: &Genesis) -> Wallet {
    check(genesis).expect("a genesis was checked for its descriptor")
}

/// Whether the federation has a wallet now.
pub(crate) fn has_wallet(state: &dyn StateRead) -> bool {
    Founded::of(state).genesis.has_wallet()
}

/// Refuses an action that needs bitcoin if the federation has no wallet.
pub(crate) fn require_wallet(has_wallet: bool) -> Result<(), Refusal> {
    ensure(has_wallet, || precond(reason!("wallet.none")))
}

/// Address indexes of a descriptor: unhardened steps are below 2^31 (BIP-32).
const ADDRESS_INDEX_END: u32 = 1 << 31;

/// Refuses when the descriptor has no address left.
pub(crate) fn require_unused(view: &View<'_>) -> Result<(), Refusal> {
    let index = tables::meta(view.state).next_address_index;
    ensure(index < ADDRESS_INDEX_END, || {
        exhausted(reason!("vend.address"))
    })
}
