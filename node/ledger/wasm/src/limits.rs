//! The bounds of a program. All are part of the ledger's protocol.

/// A module fits into one action, with its terms.
pub const MODULE_BYTES_MAX: usize = 48 << 10;
/// Four pages. Each run clears them.
pub(crate) const MEMORY_BYTES_MAX: usize = 256 << 10;
/// Of the one table.
pub(crate) const ELEMENTS_MAX: usize = 1_024;
/// Calls within calls.
pub(crate) const DEPTH_MAX: usize = 64;
/// Of all their values.
pub(crate) const STACK_BYTES_MAX: usize = 64 << 10;
/// Locals of one function: each call clears them, for no fuel.
pub(crate) const LOCALS_MAX: u64 = 256;
/// About an instruction each. A price rule runs for each slot, while sales wait.
pub(crate) const FUEL: u64 = 50_000;
/// Off-chain nobody waits.
pub(crate) const FUEL_OFF_CHAIN: u64 = 20_000_000;
/// What a call of the host costs.
pub(crate) const CALL_FUEL: u64 = 100;
/// The maximum length of a sensor's or a memo's name.
pub const NAME_BYTES_MAX: usize = 32;
/// Of what it says.
pub(crate) const WORDS_BYTES_MAX: usize = 200;
/// Of a URL.
pub(crate) const URL_BYTES_MAX: usize = 500;
/// The maximum size of the response to an off-chain request.
pub const ANSWER_BYTES_MAX: usize = 64 << 10;
/// Questions to the outside in one run.
pub(crate) const ASKS_MAX: usize = 4;
/// How many numbers a program can remember.
pub const MEMOS_MAX: usize = 16;
