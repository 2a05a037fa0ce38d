//! The steps of an agent's start.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use dctrl_client::follow::Rosters;
use dctrl_driver::Driver;

use super::AgentError;
use crate::{
    actuator::{Actuator, DriverActuator},
    check,
    config::Config,
    journal::Journal,
    machine::{Durable, LogPosition, MachineSettings, Record, SlotLine},
};

/// Makes the agent read again from a recovery block on, which resets its machine.
pub(super) fn go_back_to_recovery(
    rosters: &Rosters,
    journal: &mut Journal,
    durable: &mut Durable,
) -> Result<(), AgentError> {
    if let Some(height) = rosters
        .recovery()
        .filter(|height| *height <= durable.followed.height)
    {
        let record = Record::Followed(LogPosition {
            height: height - 1,
            sub_index: u32::MAX,
        });
        journal.append(&record)?;
        durable.apply(&record);
    }
    Ok(rosters.forget_recovery()?)
}

pub(super) fn machine_settings(
    config: &Config,
    cluster: [u8; 32],
    slots: BTreeMap<String, SlotLine>,
) -> Result<MachineSettings, AgentError> {
    let mut nonce_seed = [0; 32];
    getrandom::fill(&mut nonce_seed).map_err(AgentError::Randomness)?;
    Ok(MachineSettings {
        cluster,
        machine_id: config.machine.clone(),
        slots,
        is_fridge: config.is_fridge(),
        has_drop_sensor: config.has_drop_sensor(),
        spacing_ms: config.spacing_ms,
        heartbeat_ms: config.heartbeat_s * 1000,
        asks_for_lease: config.heartbeat_lease,
        nonce_seed,
    })
}

pub(super) fn by_driver(config: &Config, drivers: &[Arc<Driver>]) -> Option<Actuator> {
    Some(Actuator::Driver(DriverActuator {
        driver: Arc::clone(&drivers[config.vending_driver()?]),
        timeout: Duration::from_millis(config.actuator.driver_timeout_ms),
    }))
}

/// Opens the actuator unless it is a driver, and reports what its lines do.
pub(super) fn at_rest(
    config: &Config,
    slots: &BTreeMap<String, SlotLine>,
) -> Result<Option<Actuator>, AgentError> {
    for description in check::descriptions(config, slots)? {
        tracing::info!("{description}");
    }
    for doubt in check::doubts(config, slots)? {
        tracing::warn!("{doubt}");
    }
    if config.vending_driver().is_some() {
        return Ok(None);
    }
    let mut actuator = config.open_actuator(slots)?;
    actuator.make_safe()?;
    Ok(Some(actuator))
}
