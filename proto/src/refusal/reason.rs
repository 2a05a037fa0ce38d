//! Why something is refused: a key of the catalogue, and the data that its text needs.

use std::fmt::Display;

use crate::v1::{Refusal, RefusalArgument};

/// Makes a [`Reason`] from a key of `proto/refusals/english.txt` and its arguments, which are
/// named as in `format!`: `reason!("tab.balance", available, sats = self.sats)`.
///
/// An argument is an id, a number or a name. To pass words, pass another [`Reason`], or [`Reasons`].
/// The argument `detail` takes a library's error, and is left out of what the ledger stores.
#[macro_export]
macro_rules! reason {
    ($key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::refusal::Reason::new(
            $key,
            &[$((stringify!($name), &$crate::reason!(@value $name $($value)?))),*],
        )
    };
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
}

/// A key of the catalogue with its arguments. Make one with [`reason!`].
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    pub(super) key: String,
    pub(super) arguments: Vec<RefusalArgument>,
}

/// Several reasons as one argument, which are shown with commas between them. There must be one.
#[derive(Clone, Debug)]
pub struct Reasons(pub Vec<Reason>);

impl Reason {
    /// What [`reason!`] calls.
    #[must_use]
    pub fn new(key: &str, named: &[(&str, &dyn Argument)]) -> Self {
        let mut arguments = Vec::new();
        for (name, value) in named {
            value.add(name, &mut arguments);
        }
        let key = key.to_owned();
        Self { key, arguments }
    }
}

impl From<Refusal> for Reason {
    fn from(refusal: Refusal) -> Self {
        Self {
            key: refusal.reason,
            arguments: refusal.arguments,
        }
    }
}

/// What can fill a placeholder.
pub trait Argument {
    /// Appends itself to `arguments` under this name.
    fn add(&self, name: &str, arguments: &mut Vec<RefusalArgument>);
}

impl<T: Display> Argument for T {
    fn add(&self, name: &str, arguments: &mut Vec<RefusalArgument>) {
        arguments.push(RefusalArgument {
            name: name.to_owned(),
            value: self.to_string(),
            ..RefusalArgument::default()
        });
    }
}

impl Argument for Reason {
    fn add(&self, name: &str, arguments: &mut Vec<RefusalArgument>) {
        arguments.push(RefusalArgument {
            name: name.to_owned(),
            value: String::new(),
            reason: self.key.clone(),
            arguments: self.arguments.clone(),
        });
    }
}

impl Argument for Reasons {
    fn add(&self, name: &str, arguments: &mut Vec<RefusalArgument>) {
        for reason in &self.0 {
            reason.add(name, arguments);
        }
    }
}
