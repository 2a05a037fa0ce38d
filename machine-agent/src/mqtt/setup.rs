//! Sets up Mosquitto so that each device has its own password, and reaches only its own topics.
//!
//! Whoever can publish to a plug's topics can switch it. Only agents may.

use std::fs;
use std::num::NonZeroU32;
use std::path::Path;

use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use dctrl_proto::workshop::{Device, DeviceKind};
use ring::pbkdf2;

/// The user of all agents.
pub const AGENT: &str = "agent";
const HOME_ASSISTANT: &str = "home-assistant";
const READER_YAML: &str = include_str!("reader.yaml");
/// As `mosquitto_passwd` does. The passwords are random, so more would gain nothing.
const ITERATIONS: NonZeroU32 = NonZeroU32::new(101).expect("it is not zero");
/// The first levels of the topics that no device owns.
const RESERVED: [&str; 6] = ["cmnd", "stat", "tele", "shellies", "dctrl", "homeassistant"];

/// A user's name cannot have a colon, so `tasmota:laser` logs in as `tasmota-laser`.
fn device_of(user: &str) -> Option<Device> {
    Device::parse(&user.replacen('-', ":", 1)).filter(|it| !RESERVED.contains(&it.name.as_str()))
}

/// A user's rights, in the words of Mosquitto's access list. `None` for a name that is not ours.
fn rights(user: &str) -> Option<String> {
    let device = device_of(user);
    let lines: &[&str] = match (user, device.as_ref().map(|it| it.kind)) {
        (AGENT, _) => &["readwrite #"],
        (HOME_ASSISTANT, _) => &["read dctrl/#", "readwrite homeassistant/#"],
        (_, Some(DeviceKind::Tasmota)) => &["read cmnd/@/#", "write stat/@/#", "write tele/@/#"],
        (_, Some(DeviceKind::Shelly1)) => &["readwrite shellies/@/#"],
        (_, Some(DeviceKind::Shelly2)) => &["readwrite @/#"],
        (_, Some(DeviceKind::Esphome)) => &["read @/result", "write @/reader", "write @/fob"],
        _ => return None,
    };
    let name = device.map(|it| it.name).unwrap_or_default();
    let topics = String::from_iter(
        lines
            .iter()
            .map(|it| format!("topic {}\n", it.replace('@', &name))),
    );
    Some(format!("user {user}\n{topics}\n"))
}

fn hashed(password: &str) -> anyhow::Result<String> {
    let (mut salt, mut hash) = ([0; 12], [0; 64]);
    getrandom::fill(&mut salt).map_err(|error| anyhow::anyhow!(error))?;
    pbkdf2::derive(
        pbkdf2::PBKDF2_HMAC_SHA512,
        ITERATIONS,
        &salt,
        password.as_bytes(),
        &mut hash,
    );
    Ok(format!(
        "$7${ITERATIONS}${}${}",
        STANDARD.encode(salt),
        STANDARD.encode(hash)
    ))
}

/// Gives `agent`, `home-assistant` or a device such as `tasmota:laser` a new password in Mosquitto's
/// folder, and returns the settings for it.
///
/// # Errors
/// The name is not valid, or the folder cannot be written.
pub fn add(folder: &Path, name: &str) -> anyhow::Result<String> {
    let user = name.trim().replacen(':', "-", 1);
    rights(&user).context(
        "name `agent`, `home-assistant` or a device, such as tasmota:laser. The kinds of device are \
         tasmota, shelly1, shelly2 and esphome, and a name has letters, digits, - and _",
    )?;
    let folder = std::path::absolute(folder)?;
    let [passwords, access] = ["dctrl.passwords", "dctrl.acl"].map(|name| folder.join(name));
    let before = match fs::read_to_string(&passwords) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => String::new(),
        read => read.with_context(|| format!("cannot read {}", passwords.display()))?,
    };
    let mut users =
        std::collections::BTreeMap::from_iter(before.lines().filter_map(|it| it.split_once(':')));
    let name_of = |user: &str| device_of(user).map(|it| it.name);
    let namesake = users
        .keys()
        .find(|it| **it != user && name_of(it).is_some() && name_of(it) == name_of(&user));
    anyhow::ensure!(
        namesake.is_none(),
        "another device has this name, and would share its topics"
    );
    let mut secret = [0; 12];
    getrandom::fill(&mut secret).map_err(|error| anyhow::anyhow!(error))?;
    let password = hex::encode(secret);
    let hash = hashed(&password)?;
    users.insert(&user, &hash);
    let write = |path: &Path, text: String| {
        let written = path
            .parent()
            .map_or(Ok(()), fs::create_dir_all)
            .and_then(|()| fs::write(path, text));
        written.with_context(|| format!("cannot write {}: try again with sudo", path.display()))
    };
    write(
        &passwords,
        users
            .iter()
            .map(|(user, hash)| format!("{user}:{hash}\n"))
            .collect(),
    )?;
    write(
        &access,
        users.keys().filter_map(|user| rights(user)).collect(),
    )?;
    let settings = folder.join("conf.d/dctrl.conf");
    if !settings.exists() {
        let (passwords, access) = (passwords.display(), access.display());
        let text = format!(
            "listener 1883\nallow_anonymous false\nset_tcp_nodelay true\npassword_file {passwords}\nacl_file {access}\n"
        );
        write(&settings, text)?;
    }
    Ok(instructions(&user, &password))
}

fn instructions(user: &str, password: &str) -> String {
    let login =
        format!("Server: this computer's address, port 1883\nUser: {user}\nPassword: {password}\n");
    let Some(Device { kind, name }) = device_of(user) else {
        return match user {
            AGENT => format!("[mqtt]\nhost = \"127.0.0.1\"\npassword = \"{password}\"\n"),
            _ => {
                format!("In Home Assistant, add the integration MQTT with these settings.\n{login}")
            }
        };
    };
    match kind {
        DeviceKind::Esphome => READER_YAML
            .replace("@NAME@", &name)
            .replace("@USER@", user)
            .replace("@PASSWORD@", password),
        DeviceKind::Tasmota => format!(
            "On the plug's web page, open Configuration, then MQTT.\n{login}Topic: {name}\n"
        ),
        _ => format!(
            "On the plug's web page, enable MQTT, and leave retain off.\n{login}MQTT prefix: {name}\n"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_device_gets_only_topics_of_its_own() {
        let folder = tempfile::tempdir().unwrap();
        for name in [
            "agent",
            "tasmota:laser",
            "esphome:laser-reader",
            "tasmota:laser",
        ] {
            add(folder.path(), name).unwrap();
        }
        for name in [
            "shelly2:cmnd",
            "shelly2:laser-reader",
            "gpio:saw",
            "tasmota:#",
            "laser",
        ] {
            assert!(add(folder.path(), name).is_err(), "{name}");
        }
        let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();
        assert_eq!(read("dctrl.passwords").lines().count(), 3);
        assert!(read("dctrl.acl").ends_with("user tasmota-laser\ntopic read cmnd/laser/#\ntopic write stat/laser/#\ntopic write tele/laser/#\n\n"));
    }
}
