//! What can be wrong with a module, and with one of its runs.

use thiserror::Error;
use wasmi::TrapCode;

/// Why a module is not accepted as a program.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Unfit {
    /// It is too large.
    #[error(
        "The module has {0} bytes, and may have 49152: build it for size, without debug information."
    )]
    TooLong(usize),
    /// It does not start with WebAssembly's magic bytes.
    #[error("This is no module of WebAssembly: take the .wasm file that the compiler has made.")]
    NoModule,
    /// It uses floating-point instructions or types.
    #[error("The module uses floating-point numbers: count in whole ones.")]
    Floats,
    /// It is damaged, has a start function, or uses unsupported features.
    #[error(
        "The module is damaged, has a start function, or uses more than WebAssembly 1.0 with sign extension, bulk memory and reference types."
    )]
    Invalid,
    /// One of its functions has too many locals.
    #[error("A function has more than 256 locals: build it with optimisation.")]
    Locals,
    /// `memory.grow` or `table.grow`.
    #[error("The module grows its memory or a table: do without an allocator that asks for more.")]
    Grows,
    /// One of its imports is not supported.
    #[error("The module imports {0:?}, which a program does not get, or not of this type.")]
    Import(String),
    /// Its memory or tables exceed the limits, or its data is out of bounds.
    #[error(
        "The module needs more than 256 KiB of memory or a table of 1024, or its data lie outside: give it a smaller stack."
    )]
    Memory,
    /// It does not export its entry points with the required names and types.
    #[error(
        "The module must export `price`, `promotion`, `alert` or `beside`, each without arguments and with an i64 as its result."
    )]
    Entries,
}

/// Why a run failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum Fault {
    /// It ran out of fuel, as in an endless loop.
    #[error("it ran out of fuel")]
    Fuel,
    /// It overflowed its stack.
    #[error("its calls went too deep")]
    Stack,
    /// It reads or writes outside its memory.
    #[error("it went beyond its memory")]
    Memory,
    /// It divided by zero, or a division overflowed.
    #[error("a division failed")]
    Division,
    /// It used an import against the rules.
    #[error("it called the host wrongly")]
    Call,
    /// `unreachable`, which is how a panic ends, or a wrong indirect call.
    #[error("it trapped")]
    Trap,
}

impl wasmi::errors::HostError for Fault {}

impl Fault {
    pub(crate) fn of(error: &wasmi::Error) -> Self {
        match error.as_trap_code() {
            Some(TrapCode::OutOfFuel) => Self::Fuel,
            Some(TrapCode::StackOverflow) => Self::Stack,
            Some(TrapCode::MemoryOutOfBounds) => Self::Memory,
            Some(TrapCode::IntegerDivisionByZero | TrapCode::IntegerOverflow) => Self::Division,
            Some(TrapCode::OutOfSystemMemory) => {
                panic!("this computer is out of memory, and must not differ from the others")
            }
            _ => error.downcast_ref().copied().unwrap_or(Self::Trap),
        }
    }
}
