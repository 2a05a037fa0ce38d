//! The two levels of a line, which of them moves the goods, and what becomes of
//! a line that no program holds.

use std::fmt;

/// Chips of a Raspberry Pi's header, by the name that their driver gives them.
pub(super) const PI_CHIPS: [&str; 3] = ["pinctrl-bcm2835", "pinctrl-bcm2711", "pinctrl-rp1"];

/// The level of a line, as a voltmeter sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Level {
    /// Near 0 V.
    Low,
    /// Near the supply.
    High,
}

impl Level {
    /// The level that switches a line on.
    #[must_use]
    pub const fn active(active_low: bool) -> Self {
        if active_low { Self::Low } else { Self::High }
    }

    /// The opposite level. For the active level, that is the rest level.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Low => Self::High,
            Self::High => Self::Low,
        }
    }

    /// Where a Raspberry Pi pulls a line of its header that nobody drives: from
    /// power-on until a program takes it, and with many kernels again once the
    /// program has ended. `chip` is the name that the driver gives the chip; one
    /// that is not here is taken for a Raspberry Pi's. Nothing if it is not known.
    #[must_use]
    pub fn unheld(chip: Option<&str>, line: u32) -> Option<Self> {
        match line {
            _ if chip.is_some_and(|chip| !PI_CHIPS.contains(&chip)) => None,
            0..=8 => Some(Self::High),
            9..=27 => Some(Self::Low),
            _ => None,
        }
    }
}

/// What else a Raspberry Pi uses a line of its header for. `chip` is as for [`Level::unheld`].
#[must_use]
pub fn other_use(chip: Option<&str>, line: u32) -> Option<&'static str> {
    match line {
        _ if chip.is_some_and(|chip| !PI_CHIPS.contains(&chip)) => None,
        0 | 1 => Some("toggles it at each boot, to look for an add-on board"),
        2 | 3 => Some("uses it for I²C, which carries the battery clock"),
        4 => Some("uses it for 1-Wire, which carries temperature sensors"),
        14 | 15 => Some("uses it for the serial port, on which it may write at each boot"),
        _ => None,
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Low => "low",
            Self::High => "high",
        })
    }
}
