//! Announces doors, tools and machines to Home Assistant, as sensors that it cannot switch.

use std::collections::BTreeMap;

use serde_json::json;

use super::Message;

/// Home Assistant says `online` there when it starts.
pub const BIRTH_TOPIC: &str = "homeassistant/status";

/// Something that is on or off. It never says who is using it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sensor {
    /// The id of the tool, door or machine.
    pub device_id: String,
    /// What people call that.
    pub device: String,
    /// Home Assistant's device class, such as `running`, which also names the sensor.
    pub class: &'static str,
    /// Its state.
    pub is_on: bool,
}

/// Where an agent says whether it is connected.
#[must_use]
pub fn status_topic(machine_id: &str) -> String {
    format!("dctrl/{machine_id}/status")
}

/// What has been announced.
#[derive(Default)]
pub struct Announcer(BTreeMap<String, Sensor>);

impl Announcer {
    /// The messages that bring Home Assistant up to date.
    pub fn update(&mut self, machine_id: &str, sensors: Vec<Sensor>) -> Vec<Message> {
        let sensors = sensors
            .into_iter()
            .map(|it| (format!("{}-{}", it.device_id, it.class), it));
        let before = std::mem::replace(&mut self.0, sensors.collect());
        let config_topic =
            |id: &str| format!("homeassistant/binary_sensor/dctrl-{machine_id}/{id}/config");
        let gone = before.keys().filter(|id| !self.0.contains_key(*id));
        let mut out = Vec::from_iter(gone.map(|id| (config_topic(id), String::new())));
        for (id, it) in self.0.iter().filter(|(id, it)| before.get(*id) != Some(it)) {
            let state_topic = format!("dctrl/{machine_id}/{id}");
            if before.get(id).is_none_or(|old| old.device != it.device) {
                let config = json!({
                    "device_class": it.class,
                    "unique_id": format!("dctrl-{machine_id}-{id}"),
                    "state_topic": state_topic,
                    "availability_topic": status_topic(machine_id),
                    "device": {"identifiers": [format!("dctrl-{}", it.device_id)], "name": it.device, "manufacturer": "DCTRL"},
                });
                out.push((config_topic(id), config.to_string()));
            }
            out.push((state_topic, if it.is_on { "ON" } else { "OFF" }.to_owned()));
        }
        let retained = |(topic, payload)| Message {
            topic,
            payload,
            is_retained: true,
        };
        out.into_iter().map(retained).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sensor_is_announced_once_has_no_command_topic_and_is_withdrawn() {
        let laser = |is_on| Sensor {
            device_id: "t1".into(),
            device: "Laser".into(),
            class: "running",
            is_on,
        };
        let mut announcer = Announcer::default();
        let mut update = |sensors| {
            Vec::from_iter(
                announcer
                    .update("m1", sensors)
                    .into_iter()
                    .map(|it| it.payload),
            )
        };
        let first = update(vec![laser(false)]);
        assert!(first[0].contains("dctrl/m1/t1-running") && !first[0].contains("command"));
        assert_eq!(first[1], "OFF");
        assert!(update(vec![laser(false)]).is_empty());
        assert_eq!(update(vec![laser(true)]), ["ON"]);
        assert_eq!(update(Vec::new()), [""]);
    }
}
