//! What an agent keeps for when it is offline: a door's list or a machine's allowance as the nodes
//! have signed it, and the time. A damaged file is treated as missing.

use dctrl_client::follow::Position;
use dctrl_client::follow::verify::{FrameError, Verifier};
use dctrl_client::subscriber::sealed;
use dctrl_host::files::Replacement;
use prost::Message;
use std::path::{Path, PathBuf};
use std::{fs, io};

use dctrl_client::follow::{Rosters, Verified};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, BusFrame, DoorList, MachineId};

use super::time::{Clocks, Mark};
use crate::clock;
use crate::clock::Now;
use crate::machine::TimeBase;

const LIST_FILE: &str = "door-list";
const UNLOCKING_FILE: &str = "unlocking";
const TIME_FILE: &str = "door-time";
pub(crate) const KEPT: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "door.half_written",
        "door.written",
        "door.synced",
        "door.named",
    ])
};
const BOOT_ID: &str = "/proc/sys/kernel/random/boot_id";
/// Between two marks. A battery clock that is set back before the last one is found out.
const MARK_MS: u64 = 600_000;

/// Reads the clocks; `battery` is a file with seconds since the Unix epoch.
#[must_use]
pub fn clocks(battery: &Path) -> Clocks {
    let text = |path: &Path| {
        fs::read_to_string(path)
            .unwrap_or_default()
            .trim()
            .to_owned()
    };
    Clocks {
        boot: text(Path::new(BOOT_ID)),
        boot_ms: clock::now().boot_ms,
        battery_ms: text(battery)
            .parse()
            .ok()
            .and_then(|seconds: u64| seconds.checked_mul(1000)),
    }
}

/// The files that hold the signed list and the time.
pub struct Memory {
    folder: PathBuf,
    battery: PathBuf,
    list_at: Position,
    /// What the file held at the start, until a newer frame has come.
    at_start: Option<BusBody>,
    /// What the last mark says of this boot.
    marked: Option<TimeBase>,
    /// A beacon of this run stands behind it.
    is_certified: bool,
}

impl Memory {
    /// Opens the files. Also returns the stored list, if a quorum has signed it for this door.
    ///
    /// # Errors
    /// The folder cannot be written.
    pub fn open(
        folder: &Path,
        battery: &Path,
        machine_id: &MachineId,
        rosters: Rosters,
    ) -> io::Result<(Self, Option<DoorList>)> {
        let (memory, kept) = Self::of_topic(
            folder,
            battery,
            &format!("machine.{machine_id}.list"),
            rosters,
        )?;
        match kept.and_then(|body| body.event) {
            Some(Event::DoorList(list)) => Ok((memory, Some(list))),
            _ => Ok((memory, None)),
        }
    }

    /// The same for any topic.
    pub(crate) fn of_topic(
        folder: &Path,
        battery: &Path,
        topic: &str,
        rosters: Rosters,
    ) -> io::Result<(Self, Option<BusBody>)> {
        let read = |name| fs::read(folder.join(name)).unwrap_or_default();
        let stored = BusFrame::decode(&*read(LIST_FILE)).unwrap_or_default();
        let at_start = BusBody::decode(&*stored.body)
            .ok()
            .filter(|body| body.topic == topic);
        let frame = Verifier::new(rosters).verify(stored);
        // These errors mean that the frame is intact, but its block was lost.
        let at_start = at_start.filter(|_| {
            matches!(
                frame,
                Ok(_) | Err(FrameError::Roster(_) | FrameError::UnknownRoster(_))
            )
        });
        let frame = frame.ok().filter(|frame| frame.body.topic == topic);
        let list_at = frame
            .as_ref()
            .map(|frame| frame.position)
            .unwrap_or_default();
        let mut memory = Self {
            folder: folder.to_owned(),
            battery: battery.to_owned(),
            list_at,
            at_start,
            marked: None,
            is_certified: false,
        };
        let now = clocks(battery);
        match sealed::open::<Mark>(&read(TIME_FILE)).and_then(|mark| mark.latest(&now)) {
            Some(time_ms) => memory.mark(time_ms, now)?,
            // A clock that was set back would pass the old mark one day.
            None => KEPT.write(&folder.join(TIME_FILE), b"")?,
        }
        Ok((memory, frame.map(|frame| frame.body)))
    }

    /// Notes that the door has heard in time that this list opens it to everyone.
    ///
    /// # Errors
    /// The folder cannot be written.
    pub fn note_unlocking(&self, list: &DoorList) -> io::Result<()> {
        let bytes = list.unlock_by_ms.to_be_bytes();
        KEPT.write(&self.folder.join(UNLOCKING_FILE), &bytes)
    }

    /// Whether the door may follow this list's opening to everyone, in this run or after a restart.
    #[must_use]
    pub fn may_unlock(&self, list: &DoorList) -> bool {
        let noted = fs::read(self.folder.join(UNLOCKING_FILE)).unwrap_or_default();
        list.unlock_by_ms == 0 || noted == list.unlock_by_ms.to_be_bytes()
    }

    /// The stored frame, once, if `next` shows that its block was lost in a recovery.
    pub fn take_lost(&mut self, next: &Verified) -> Option<BusBody> {
        let stored = self
            .at_start
            .take_if(|it| self.list_at == Position::default() || next.body.height >= it.height)?;
        // A lost block at the height of the recovery block still has a valid certificate.
        let is_replaced = stored.height == next.body.height && stored.time_ms != next.body.time_ms;
        if is_replaced {
            self.list_at = Position::default();
        }
        (self.list_at == Position::default()).then_some(stored)
    }

    /// Keeps the frame of a list; false for one that is not newer.
    ///
    /// # Errors
    /// The folder cannot be written.
    pub fn keep(&mut self, list: &Verified) -> io::Result<bool> {
        self.take_lost(list);
        if list.position <= self.list_at {
            return Ok(false);
        }
        KEPT.write(&self.folder.join(LIST_FILE), &list.frame.encode_to_vec())?;
        self.list_at = list.position;
        Ok(true)
    }

    /// An upper bound on the time: `certified` if a beacon has come, or else from the last mark.
    ///
    /// # Errors
    /// The folder cannot be written.
    pub fn time_ms(&mut self, now: Now, certified: Option<u64>) -> io::Result<Option<u64>> {
        let time_ms = certified.or(self.marked.map(|marked| marked.latest(now)));
        let is_first = certified.is_some() && !std::mem::replace(&mut self.is_certified, true);
        let is_due = self
            .marked
            .is_none_or(|marked| now.boot_ms >= marked.sent_boot_ms + MARK_MS);
        if let Some(time_ms) = time_ms.filter(|_| is_first || is_due) {
            self.mark(
                time_ms,
                Clocks {
                    boot_ms: now.boot_ms,
                    ..clocks(&self.battery)
                },
            )?;
        }
        Ok(time_ms)
    }

    fn mark(&mut self, time_ms: u64, clocks: Clocks) -> io::Result<()> {
        self.marked = Some(TimeBase {
            consensus_ms: time_ms,
            sent_boot_ms: clocks.boot_ms,
        });
        KEPT.write(
            &self.folder.join(TIME_FILE),
            &sealed::seal(&Mark::new(time_ms, clocks))?,
        )
    }
}
