//! What the ledger, the agent and the pages agree on about tools: devices, prices and access lists.

use crate::account::AMOUNT_MAX;
use crate::v1::{
    ListedTool, ListedUser, MachineView, Tool, ToolList, ToolPrices, ToolRules, ToolUse,
};

/// The most tools of one club. Each has a bit in the masks of a [`ToolList`].
pub const TOOLS_MAX: usize = u64::BITS as usize;
/// The most plugs and readers that one agent reports.
pub const DEVICES_MAX: usize = 200;
/// A shorter session is free, so that a mistaken start costs nothing.
pub const FREE_SECONDS: u32 = 10;
/// A tool that has used so much was not started by mistake, even if its time was not measured.
const FREE_WATT_HOURS: u64 = 100;
/// More than any tool on a plug can use in one session.
pub const WATT_HOURS_MAX: u64 = 10_000_000;
/// One minute in milliseconds. Bookings begin and end on whole minutes.
pub const MINUTE_MS: u64 = 60_000;
const DEVICE_NAME_BYTES_MAX: usize = 48;

/// What kind of plug or reader a device is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DeviceKind {
    /// A plug with Tasmota, a reader, or both.
    Tasmota,
    /// A Shelly of the first generation.
    Shelly1,
    /// A Shelly of the second generation or later.
    Shelly2,
    /// A reader with our ESPHome configuration.
    Esphome,
    /// A latching circuit on the agent's own GPIO lines.
    Gpio,
    /// A reader that is wired to the agent, by its number in the settings.
    Reader,
}

const KINDS: [(DeviceKind, &str); 6] = [
    (DeviceKind::Tasmota, "tasmota"),
    (DeviceKind::Shelly1, "shelly1"),
    (DeviceKind::Shelly2, "shelly2"),
    (DeviceKind::Esphome, "esphome"),
    (DeviceKind::Gpio, "gpio"),
    (DeviceKind::Reader, "reader"),
];

/// A plug or reader, written like `tasmota:laser`. The name is one level of an MQTT topic.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Device {
    /// Its kind.
    pub kind: DeviceKind,
    /// Up to 48 letters, digits, hyphens and underscores.
    pub name: String,
}

impl Device {
    /// `None` if the name is not valid.
    #[must_use]
    pub fn new(kind: DeviceKind, name: &str) -> Option<Self> {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        let fits = (1..=DEVICE_NAME_BYTES_MAX).contains(&name.len()) && name.bytes().all(is_plain);
        fits.then(|| Self {
            kind,
            name: name.to_owned(),
        })
    }

    /// Reads the written form.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (kind, name) = text.split_once(':')?;
        Self::new(KINDS.iter().find(|(_, word)| *word == kind)?.0, name)
    }

    /// Whether it can switch a tool.
    #[must_use]
    pub fn is_plug(&self) -> bool {
        !matches!(self.kind, DeviceKind::Esphome | DeviceKind::Reader)
    }

    /// Whether it can read fobs.
    #[must_use]
    pub fn is_reader(&self) -> bool {
        !self.is_plug() || self.kind == DeviceKind::Tasmota
    }
}

impl std::fmt::Display for Device {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}", KINDS[self.kind as usize].1, self.name)
    }
}

impl Eq for crate::v1::WorkshopReport {}

impl ToolUse {
    /// What a tool's meter has measured.
    #[must_use]
    pub fn measured(name: &str, seconds: u32, watt_hours: u64) -> Self {
        Self {
            name: name.to_owned(),
            minutes: seconds.div_ceil(60),
            watt_hours: watt_hours.min(WATT_HOURS_MAX),
            ..Self::default()
        }
    }

    /// Whether a session of so many seconds was started by mistake, and neither costs nor counts.
    #[must_use]
    pub fn is_mistake(&self, seconds: u32) -> bool {
        seconds < FREE_SECONDS && self.watt_hours < FREE_WATT_HOURS
    }

    /// Notes the prices, or the former ones if those are lower, and returns the cost. `take_free` takes up to
    /// so many minutes from the member's free hours, and returns how many it took.
    pub fn charge(
        &mut self,
        now: ToolPrices,
        former: Option<ToolPrices>,
        take_free: impl FnOnce(u32) -> u32,
    ) -> u64 {
        let lower = former.filter(|it| it.cost(self) < now.cost(self));
        let prices = lower.unwrap_or(now);
        if prices.per_hour > 0 {
            self.free_minutes = take_free(self.minutes);
        }
        (self.per_session, self.per_hour, self.per_kwh) =
            (prices.per_session, prices.per_hour, prices.per_kwh);
        prices.cost(self)
    }
}

impl ToolPrices {
    /// Whether using the tool costs nothing.
    #[must_use]
    pub fn is_free(&self) -> bool {
        *self == Self::default()
    }

    /// What a session costs. Each part is rounded down.
    #[must_use]
    pub fn cost(&self, used: &ToolUse) -> u64 {
        let minutes = used.minutes.saturating_sub(used.free_minutes);
        let time = self.per_hour.saturating_mul(minutes.into()) / 60;
        let energy = self.per_kwh.saturating_mul(used.watt_hours) / 1_000;
        let all = self.per_session.saturating_add(time).saturating_add(energy);
        all.min(AMOUNT_MAX)
    }
}

impl Tool {
    /// Its rules.
    #[must_use]
    pub fn rules(&self) -> ToolRules {
        self.rules.clone().unwrap_or_default()
    }

    /// What members call it.
    #[must_use]
    pub fn name(&self) -> &str {
        self.rules.as_ref().map_or("", |rules| &rules.name)
    }

    /// Whether it has been used for as many hours as may pass between two services.
    #[must_use]
    pub fn is_service_due(&self) -> bool {
        (1..=self.used_seconds / 3_600).contains(&self.rules().service_hours.into())
    }
}

impl MachineView {
    /// Whether it is neither a door nor a workshop's agent.
    #[must_use]
    pub fn sells(&self) -> bool {
        self.door.is_none() && !self.is_tool_agent
    }
}

/// Why a fob does not start a tool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// The list has expired, or the agent cannot tell the time.
    ListTooOld,
    /// The plug has not passed its test.
    Untested,
    /// The fob is unknown, or its member lacks the training or is in debt.
    NotAllowed,
    /// A fault has been reported.
    Locked,
    /// Somebody else has booked it.
    Booked,
}

/// What a list allows a member at one tool.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Permit {
    /// The member, as in the list.
    pub user: ListedUser,
    /// They may record the tool's training.
    pub is_trainer: bool,
    /// They start it although it is locked.
    pub is_repair: bool,
}

impl ToolList {
    /// The tool with this id.
    #[must_use]
    pub fn tool(&self, id: &str) -> Option<&ListedTool> {
        self.tools.iter().find(|it| it.id == id)
    }

    /// Whether a mask of a [`ListedUser`] includes a tool.
    #[must_use]
    pub fn is_in(&self, tool_id: &str, mask: u64) -> bool {
        let mut tools = self.tools.iter().take(TOOLS_MAX);
        (tools.position(|it| it.id == tool_id)).is_some_and(|bit| mask >> bit & 1 == 1)
    }

    /// Decides whether the member whom `is_meant` recognises starts a tool.
    ///
    /// # Errors
    /// Why it does not.
    pub fn permit(
        &self,
        tool_id: &str,
        is_meant: impl Fn(&ListedUser) -> bool,
        time_ms: u64,
    ) -> Result<Permit, Refused> {
        let mut tools = self.tools.iter().take(TOOLS_MAX).enumerate();
        let (bit, tool) = tools
            .find(|(_, it)| it.id == tool_id && it.is_tested)
            .ok_or(Refused::Untested)?;
        if time_ms >= tool.ends_ms {
            return Err(Refused::ListTooOld);
        }
        let has = |mask: u64| mask >> bit & 1 == 1;
        let (number, user) = (1..)
            .zip(&self.users)
            .find(|(_, it)| has(it.uses) && is_meant(it))
            .ok_or(Refused::NotAllowed)?;
        let is_taken = (tool.bookings.iter())
            .any(|it| (it.from_ms..it.until_ms).contains(&time_ms) && it.user != number);
        match (tool.is_locked, has(user.maintains)) {
            (true, false) => Err(Refused::Locked),
            (false, _) if is_taken => Err(Refused::Booked),
            (is_repair, _) => Ok(Permit {
                user: user.clone(),
                is_trainer: has(user.trains),
                is_repair,
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_a_device_cannot_reach_other_topics() {
        for text in ["tasmota:laser", "shelly2:shellyplus1pm-A8", "reader:1"] {
            assert_eq!(Device::parse(text).unwrap().to_string(), text);
        }
        for text in ["tasmota:", "tasmota:a/b", "tasmota:#", "shelly:+", "laser"] {
            assert_eq!(Device::parse(text), None, "{text}");
        }
    }
}
