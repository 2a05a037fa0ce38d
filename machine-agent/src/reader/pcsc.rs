//! PC/SC readers such as the ACR122U, which are reached through the service pcscd.

use std::io;

use pcsc::{Context, Disposition, Error, Protocols, ReaderState, Scope, ShareMode, State};

use super::{Read, number_of};
use crate::waiting::STOP_POLL;

/// The command GET DATA of PC/SC part 3. The reader itself answers it with the fob's UID.
const GET_UID: [u8; 5] = [0xff, 0xca, 0, 0, 0];
const SUCCESS: [u8; 2] = [0x90, 0];

/// All slots of the readers whose name fits. One device can have several, such as a contactless one.
pub(super) struct Reader {
    context: Context,
    slots: Vec<ReaderState>,
    /// For each slot: how often a fob had come or gone when the present one came.
    present: Vec<Option<u32>>,
}

fn explained(error: Error) -> io::Error {
    io::Error::other(match error {
        Error::NoService | Error::ServiceStopped => "the service pcscd is not running".to_owned(),
        Error::NoReadersAvailable | Error::UnknownReader | Error::ReaderUnavailable => {
            "no reader is plugged in".to_owned()
        }
        error => error.to_string(),
    })
}

impl Reader {
    pub(super) fn open(name: &str) -> io::Result<Self> {
        let context = Context::establish(Scope::System).map_err(explained)?;
        let all = context.list_readers_owned().map_err(explained)?;
        let fits = |one: &&std::ffi::CString| {
            one.to_string_lossy()
                .to_lowercase()
                .contains(&name.to_lowercase())
        };
        let slots = all
            .iter()
            .filter(fits)
            .map(|one| ReaderState::new(one.clone(), State::UNAWARE));
        let mut reader = Self {
            context,
            slots: slots.collect(),
            present: vec![None; all.len()],
        };
        if all.is_empty() {
            return Err(explained(Error::NoReadersAvailable));
        } else if reader.slots.is_empty() {
            return Err(io::Error::other(format!(
                "no such reader is plugged in, only {all:?}"
            )));
        }
        // A fob that was left lying on the reader must not open the door at each start.
        reader.arrivals()?;
        Ok(reader)
    }

    /// The fobs that arrive within [`STOP_POLL`].
    pub(super) fn read(&mut self) -> io::Result<Vec<Read>> {
        let uids = self.arrivals()?.into_iter().filter_map(|slot| {
            let uid = self.uid(&self.slots[slot]);
            uid.inspect_err(|error| tracing::warn!("a fob could not be read: {error}"))
                .ok()
        });
        Ok(uids.map(Read::Fob).collect())
    }

    /// Waits for a change, and returns the slots that have a new fob.
    fn arrivals(&mut self) -> io::Result<Vec<usize>> {
        match self.context.get_status_change(STOP_POLL, &mut self.slots) {
            Err(Error::Timeout) => return Ok(Vec::new()),
            changed => changed.map_err(explained)?,
        }
        let mut arrivals = Vec::new();
        for (at, slot) in self.slots.iter_mut().enumerate() {
            let state = slot.event_state();
            if state.intersects(State::UNKNOWN | State::UNAVAILABLE) {
                return Err(explained(Error::ReaderUnavailable));
            }
            let present = state.contains(State::PRESENT).then(|| slot.event_count());
            if std::mem::replace(&mut self.present[at], present) != present && present.is_some() {
                arrivals.push(at);
            }
            slot.sync_current_state();
        }
        Ok(arrivals)
    }

    fn uid(&self, slot: &ReaderState) -> io::Result<u128> {
        let card = self
            .context
            .connect(slot.name(), ShareMode::Shared, Protocols::ANY)
            .map_err(explained)?;
        let mut buffer = [0; pcsc::MAX_BUFFER_SIZE];
        let answer = card.transmit(&GET_UID, &mut buffer);
        // Otherwise it would be reset, and some readers would report it as new.
        let _ = card.disconnect(Disposition::LeaveCard);
        match answer.map_err(explained)?.strip_suffix(&SUCCESS) {
            Some(uid) if (4..=10).contains(&uid.len()) => Ok(number_of(uid)),
            _ => Err(io::Error::other("the reader does not tell its UID")),
        }
    }
}
