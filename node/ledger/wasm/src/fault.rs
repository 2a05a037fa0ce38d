//! What can be wrong with a module, and with one of its runs.

use thiserror::Error;
use wasmi::TrapCode;

/// Why a module is no program.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Unfit {
    /// Its size.
    #[error(
        "The module has {0} bytes, and may have 49152: build it for size, without debug information."
    )]
    TooLong(usize),
    /// Its first bytes.
    #[error("This is no module of WebAssembly: take the .wasm file that the compiler has made.")]
    NoModule,
    /// Its instructions or types.
    #[error("The module uses floating-point numbers: count in whole ones.")]
    Floats,
    /// Its form.
    #[error(
        "The module is damaged, has a start function, or uses more than WebAssembly 1.0 with sign extension, bulk memory and reference types."
    )]
    Invalid,
    /// One of its functions.
    #[error("A function has more than 256 locals: build it with optimisation.")]
    Locals,
    /// `memory.grow` or `table.grow`.
    #[error("The module grows its memory or a table: do without an allocator that asks for more.")]
    Grows,
    /// One of its imports.
    #[error("The module imports {0:?}, which a program does not get, or not of this type.")]
    Import(String),
    /// Its memory or tables.
    #[error(
        "The module needs more than 256 KiB of memory or a table of 1024, or its data lie outside: give it a smaller stack."
    )]
    Memory,
    /// Its exports.
    #[error(
        "The module must export `price`, `promotion`, `alert` or `beside`, each without arguments and with an i64 as its result."
    )]
    Entries,
}

/// Why a run has no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum Fault {
    /// It loops.
    #[error("it ran out of fuel")]
    Fuel,
    /// It recurses.
    #[error("its calls went too deep")]
    Stack,
    /// It reads or writes outside its memory.
    #[error("it went beyond its memory")]
    Memory,
    /// By zero, or with an overflow.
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
