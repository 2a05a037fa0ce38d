//! Amounts of bitcoin, which cannot be confused with cents, times or counts.
//!
//! On the wire, in JSON and in text an amount is a bare number. `+` and `-` panic on overflow in
//! every profile, as they do for integers in this project.

use std::{
    fmt,
    iter::Sum,
    num::ParseIntError,
    ops::{Add, AddAssign, Div, Mul, Neg, Sub, SubAssign},
    str::FromStr,
};

use serde::{Deserialize, Serialize};

macro_rules! amount {
    ($(#[$doc:meta])* $name:ident($number:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(pub $number);

        impl $name {
            /// No money.
            pub const ZERO: Self = Self(0);
            /// The largest amount that the type can hold.
            pub const MAX: Self = Self(<$number>::MAX);

            /// The sum, or the type's limit if that overflows.
            #[must_use]
            pub const fn saturating_add(self, other: Self) -> Self {
                Self(self.0.saturating_add(other.0))
            }

            /// The difference, or the type's limit if that overflows.
            #[must_use]
            pub const fn saturating_sub(self, other: Self) -> Self {
                Self(self.0.saturating_sub(other.0))
            }

            /// A multiple, or the type's limit if that overflows.
            #[must_use]
            pub const fn saturating_mul(self, times: $number) -> Self {
                Self(self.0.saturating_mul(times))
            }

            /// The sum, unless it overflows.
            pub fn checked_add(self, other: Self) -> Option<Self> {
                self.0.checked_add(other.0).map(Self)
            }

            /// The difference, unless it overflows.
            pub fn checked_sub(self, other: Self) -> Option<Self> {
                self.0.checked_sub(other.0).map(Self)
            }
        }

        impl Add for $name {
            type Output = Self;

            fn add(self, other: Self) -> Self {
                Self(self.0 + other.0)
            }
        }

        impl Sub for $name {
            type Output = Self;

            fn sub(self, other: Self) -> Self {
                Self(self.0 - other.0)
            }
        }

        impl AddAssign for $name {
            fn add_assign(&mut self, other: Self) {
                self.0 += other.0;
            }
        }

        impl SubAssign for $name {
            fn sub_assign(&mut self, other: Self) {
                self.0 -= other.0;
            }
        }

        impl Mul<$number> for $name {
            type Output = Self;

            fn mul(self, times: $number) -> Self {
                Self(self.0 * times)
            }
        }

        impl Div<$number> for $name {
            type Output = Self;

            fn div(self, parts: $number) -> Self {
                Self(self.0 / parts)
            }
        }

        impl Sum for $name {
            fn sum<I: Iterator<Item = Self>>(amounts: I) -> Self {
                amounts.fold(Self::ZERO, Add::add)
            }
        }

        impl<'a> Sum<&'a $name> for $name {
            fn sum<I: Iterator<Item = &'a Self>>(amounts: I) -> Self {
                amounts.copied().sum()
            }
        }

        impl From<$name> for i128 {
            fn from(amount: $name) -> Self {
                amount.0.into()
            }
        }

        impl FromStr for $name {
            type Err = ParseIntError;

            fn from_str(text: &str) -> Result<Self, ParseIntError> {
                text.parse().map(Self)
            }
        }

        // Released refusals and journal entries contain this text.
        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(&self.0, f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Debug::fmt(&self.0, f)
            }
        }
    };
}

amount! {
    /// An amount in satoshi.
    ///
    /// ```compile_fail,E0308
    /// use dctrl_proto::v1::{DuesPay, DuesPlan};
    ///
    /// // A plan's amount is in its currency's smallest unit, such as cents.
    /// let plan = DuesPlan::default();
    /// let payment = DuesPay { sats: plan.amount, ..DuesPay::default() };
    /// ```
    Sats(u64)
}

amount! {
    /// A balance or a posting in satoshi, which may be negative.
    SignedSats(i64)
}

impl Sats {
    /// The same amount with a sign.
    ///
    /// # Panics
    /// From 2^63 satoshi, which is far more than there are. For an amount that nobody has checked
    /// yet, use [`Self::saturating_signed`].
    pub fn signed(self) -> SignedSats {
        SignedSats(i64::try_from(self.0).expect("there are fewer than 2^51 satoshi"))
    }

    /// The same amount with a sign, or the largest one that has a sign.
    pub fn saturating_signed(self) -> SignedSats {
        i64::try_from(self.0).map_or(SignedSats::MAX, SignedSats)
    }
}

impl SignedSats {
    /// The amount without its sign.
    pub const fn unsigned_abs(self) -> Sats {
        Sats(self.0.unsigned_abs())
    }

    /// -1, 0 or 1.
    pub const fn signum(self) -> i64 {
        self.0.signum()
    }

    /// The amount if it is positive, and zero otherwise.
    pub fn positive_part(self) -> Sats {
        u64::try_from(self.0).map_or(Sats::ZERO, Sats)
    }
}

impl Neg for SignedSats {
    type Output = Self;

    fn neg(self) -> Self {
        Self(-self.0)
    }
}

impl From<Sats> for u128 {
    fn from(amount: Sats) -> Self {
        amount.0.into()
    }
}
