//! Turns the errors of the wallet and of WebAssembly into refusals, without using their words.

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::Refusal;
use dctrl_wallet::{
    Deviation, KEYS_MAX, KeyFault, PSBT_BYTES_MAX, PlanError, PsbtPart, WalletError,
};
use dctrl_wasm::Unfit;

use super::{invalid, precond};
use crate::core::wording::quoted;

/// Why no transaction can be made.
pub(crate) fn plan(error: &PlanError) -> Refusal {
    match error {
        PlanError::NoChange => precond(reason!("payout.change")),
        PlanError::Address { address, problem } => invalid(
            "recipients",
            reason!(
                "payout.address",
                address = quoted(address),
                detail = problem
            ),
        ),
        PlanError::Dust { sats, least } => {
            invalid("recipients", reason!("payout.dust", sats, least))
        }
        PlanError::Funds {
            have,
            coins_max,
            need,
        } => precond(reason!("payout.funds", have, coins_max, need)),
        PlanError::Few { input_fee } => precond(reason!("payout.coins", input_fee)),
        PlanError::Fee { fee, most } => precond(reason!("payout.fee", fee, most)),
        PlanError::Size => precond(reason!("payout.size")),
    }
}

/// Why a returned PSBT is not taken.
pub(crate) fn psbt(deviation: &Deviation) -> Refusal {
    let reason = match deviation {
        Deviation::TooLong(bytes) => reason!("psbt.size", max = PSBT_BYTES_MAX, bytes),
        Deviation::Malformed(detail) => reason!("psbt.malformed", detail),
        Deviation::Version(version) => reason!("psbt.version", version),
        Deviation::Signature(detail) => reason!("psbt.signature/unreadable", detail),
        Deviation::Output(output) => reason!("psbt.output", output),
        Deviation::Transaction { expected, found } => reason!("psbt.txid", found, expected),
        Deviation::Final(input) => reason!("psbt.final", input),
        Deviation::Sighash(input) => reason!("psbt.sighash", input),
        Deviation::Field {
            part,
            field: detail,
        } => match part {
            PsbtPart::Head => reason!("psbt.field/head", detail),
            PsbtPart::Input(input) => reason!("psbt.field/input", input, detail),
            PsbtPart::Output(output) => reason!("psbt.field/output", output, detail),
        },
        Deviation::UnknownKey { input, key } => reason!("psbt.key", input, key),
        Deviation::Invalid { input, fingerprint } => {
            reason!("psbt.signature/invalid", fingerprint, input)
        }
        Deviation::Incomplete(fingerprint) => reason!("psbt.incomplete", fingerprint),
        Deviation::Unsigned => reason!("psbt.unsigned"),
    };
    invalid("psbt", reason)
}

/// What is wrong with a wallet's descriptor.
pub(crate) fn descriptor(error: &WalletError) -> Refusal {
    let reason = match error {
        WalletError::Checksum => reason!("genesis.descriptor/checksum"),
        WalletError::Invalid(detail) => reason!("genesis.descriptor/invalid", detail),
        WalletError::Kind => reason!("genesis.descriptor/kind"),
        WalletError::Keys => reason!("genesis.descriptor/copayers", max = KEYS_MAX),
        WalletError::Another => reason!("genesis.descriptor/several"),
        WalletError::Key { number, fault } => key(*number, *fault),
    };
    invalid("descriptor", reason)
}

fn key(number: usize, fault: KeyFault) -> Reason {
    match fault {
        KeyFault::Network => reason!("genesis.descriptor/key_network", number),
        KeyFault::Origin => reason!("genesis.descriptor/key_origin", number),
        KeyFault::Hardened => reason!("genesis.descriptor/key_hardened", number),
        KeyFault::Wildcard => reason!("genesis.descriptor/key_wildcard", number),
        KeyFault::Kind => reason!("genesis.descriptor/key_kind", number),
        KeyFault::Twice => reason!("genesis.descriptor/key_twice", number),
    }
}

/// Why a script's module is not taken.
pub(crate) fn module(unfit: &Unfit) -> Refusal {
    let reason = match unfit {
        Unfit::TooLong(bytes) => reason!("program.module/size", bytes),
        Unfit::NoModule => reason!("program.module/format"),
        Unfit::Floats => reason!("program.module/floats"),
        Unfit::Invalid => reason!("program.module/invalid"),
        Unfit::Locals => reason!("program.module/locals"),
        Unfit::Grows => reason!("program.module/grows"),
        Unfit::Import(name) => reason!("program.module/import", name = quoted(name)),
        Unfit::Memory => reason!("program.module/memory"),
        Unfit::Entries => reason!("program.module/exports"),
    };
    invalid("module", reason)
}
