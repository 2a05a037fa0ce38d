//! Sets up Mosquitto so that each device has its own password, and reaches only its own topics.
//!
//! Whoever can publish to a plug's topics can switch it. Only agents may.

mod tls;

use std::fs;
use std::io::Write;
use std::num::NonZeroU32;
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
use std::path::Path;

use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use dctrl_proto::workshop::{Device, DeviceKind};
use ring::pbkdf2;

use tls::Certificate;

/// The user of all agents.
pub const AGENT: &str = "agent";
const HOME_ASSISTANT: &str = "home-assistant";
const READER_YAML: &str = include_str!("reader.yaml");
/// As `mosquitto_passwd` does. The passwords are random, so more would gain nothing.
const ITERATIONS: NonZeroU32 = NonZeroU32::new(101).expect("it is not zero");
/// The first levels of the topics that no device owns.
const RESERVED: [&str; 6] = ["cmnd", "stat", "tele", "shellies", "dctrl", "homeassistant"];
/// The longest host name that ESPHome accepts.
const HOST_NAME_BYTES_MAX: usize = 31;

/// The user and group that Mosquitto runs as, if this computer has them.
type Owner = Option<(u32, u32)>;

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

/// Writes a file that has this mode before it has the text, whatever the umask is.
fn write(path: &Path, text: &str, mode: u32) -> anyhow::Result<()> {
    let write = || {
        path.parent().map_or(Ok(()), fs::create_dir_all)?;
        let mut options = fs::File::options();
        let mut file = options
            .write(true)
            .create(true)
            .truncate(true)
            .mode(mode)
            .open(path)?;
        file.set_permissions(fs::Permissions::from_mode(mode))?;
        file.write_all(text.as_bytes())
    };
    write().with_context(|| format!("cannot write {}: try again with sudo", path.display()))
}

/// Mosquitto warns that it will refuse such a file unless it owns it, and nobody else can read it.
fn write_private(path: &Path, text: &str, owner: Owner) -> anyhow::Result<()> {
    write(path, text, 0o600)?;
    let give = |(user, group)| std::os::unix::fs::chown(path, Some(user), Some(group)).is_ok();
    if !owner.is_some_and(give) {
        eprintln!(
            "Make the broker's user the owner of {}, or it cannot start.",
            path.display()
        );
    }
    Ok(())
}

/// Gives `agent`, `home-assistant` or a device such as `tasmota:laser` a new password in Mosquitto's
/// folder, and returns the settings for it.
///
/// # Errors
/// The name is not valid, or the folder cannot be written.
pub fn add(folder: &Path, name: &str) -> anyhow::Result<String> {
    let user = nix::unistd::User::from_name("mosquitto").ok().flatten();
    add_for(
        user.map(|it| (it.uid.as_raw(), it.gid.as_raw())),
        folder,
        name,
    )
}

fn add_for(owner: Owner, folder: &Path, name: &str) -> anyhow::Result<String> {
    let user = name.trim().replacen(':', "-", 1);
    rights(&user).context(
        "name `agent`, `home-assistant` or a device, such as tasmota:laser. The kinds of device are \
         tasmota, shelly1, shelly2 and esphome, and a name has letters, digits, - and _",
    )?;
    let folder = std::path::absolute(folder)?;
    let [passwords, access] = ["dctrl.passwords", "dctrl.acl"].map(|name| folder.join(name));
    let before = match fs::read_to_string(&passwords) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => String::new(),
        read => read
            .with_context(|| format!("cannot read {}: try again with sudo", passwords.display()))?,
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
    let lines = users.iter().map(|(user, hash)| format!("{user}:{hash}\n"));
    write_private(&passwords, &String::from_iter(lines), owner)?;
    let lines = users.keys().filter_map(|user| rights(user));
    write_private(&access, &String::from_iter(lines), owner)?;
    let settings = folder.join("conf.d/dctrl.conf");
    if !settings.exists() {
        let (passwords, access) = (passwords.display(), access.display());
        let text = format!(
            "listener 1883\nallow_anonymous false\nset_tcp_nodelay true\npassword_file {passwords}\nacl_file {access}\n"
        );
        write(&settings, &text, 0o644)?;
    }
    let certificate = tls::ensure(&folder, owner)
        .inspect_err(|error| eprintln!("These settings are without TLS: {error:#}"));
    Ok(instructions(&user, &password, certificate.ok().as_ref()))
}

/// A name that ESPHome accepts. If it has to differ, a checksum keeps it apart from similar names.
fn host_name(name: &str) -> String {
    let plain = name.to_ascii_lowercase().replace('_', "-");
    let plain = plain.trim_matches('-');
    if plain == name && name.len() <= HOST_NAME_BYTES_MAX {
        return plain.to_owned();
    }
    let checksum = format!("-{:08x}", crc32fast::hash(name.as_bytes()));
    let start = &plain[..plain.len().min(HOST_NAME_BYTES_MAX - checksum.len())];
    format!("{start}{checksum}")
        .trim_start_matches('-')
        .to_owned()
}

fn reader_yaml(name: &str, user: &str, password: &str, tls: Option<&Certificate>) -> String {
    // Only the broker has this certificate's key, so the name in it does not matter.
    let tls = tls.map(|it| {
        let pem = String::from_iter(it.pem.lines().map(|line| format!("    {line}\n")));
        format!("  port: 8883\n  skip_cert_cn_check: true\n  certificate_authority: |\n{pem}")
    });
    READER_YAML
        .replace("@NAME@", name)
        .replace("@HOST@", &host_name(name))
        .replace("@USER@", user)
        .replace("@PASSWORD@", password)
        .replace("  # @TLS@\n", &tls.unwrap_or_default())
}

fn instructions(user: &str, password: &str, tls: Option<&Certificate>) -> String {
    let login = |port: u16| {
        format!(
            "Server: this computer's address, port {port}\nUser: {user}\nPassword: {password}\n"
        )
    };
    let plain = login(1883);
    let best = tls.map_or(plain.clone(), |it| {
        format!(
            "{}TLS: on, with {} as a custom CA certificate\n",
            login(8883),
            it.file.display()
        )
    });
    let Some(Device { kind, name }) = device_of(user) else {
        return match user {
            AGENT => format!("[mqtt]\nhost = \"127.0.0.1\"\npassword = \"{password}\"\n"),
            _ => format!(
                "Home Assistant takes only one broker. If it has one, bridge the two instead, as the \
                 manual describes.\nOtherwise add the integration MQTT with these settings.\n{best}"
            ),
        };
    };
    match kind {
        DeviceKind::Esphome => reader_yaml(&name, user, password, tls),
        DeviceKind::Tasmota => {
            let console = tls.map(|it| format!(
                "If that page has the box \"MQTT TLS\", save it, and then enter this line in the console:\n\
                 Backlog MqttFingerprint1 {0}; MqttFingerprint2 {0}; SetOption132 1; SetOption103 1; MqttPort 8883\n",
                it.fingerprint
            ));
            let console = console.unwrap_or_default();
            format!(
                "On the plug's web page, open Configuration, then MQTT.\n{plain}Topic: {name}\n{console}"
            )
        }
        _ => {
            // The first generation has no TLS.
            let login = if kind == DeviceKind::Shelly1 {
                plain
            } else {
                best
            };
            format!(
                "On the plug's web page, enable MQTT, and leave retain off.\n{login}MQTT prefix: {name}\n"
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::MetadataExt;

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

    #[test]
    fn only_mosquitto_can_read_the_passwords_the_rights_and_the_key() {
        let folder = tempfile::tempdir().unwrap();
        let own = fs::metadata(folder.path()).unwrap();
        // Only root can give a file away.
        let owner = if own.uid() == 0 {
            (1883, 1883)
        } else {
            (own.uid(), own.gid())
        };
        write(&folder.path().join("dctrl.acl"), "", 0o644).unwrap();
        add_for(Some(owner), folder.path(), AGENT).unwrap();
        for name in ["dctrl.passwords", "dctrl.acl", "dctrl.key"] {
            let file = fs::metadata(folder.path().join(name)).unwrap();
            assert_eq!(
                ((file.uid(), file.gid()), file.mode() & 0o777),
                (owner, 0o600),
                "{name}"
            );
        }
    }

    #[test]
    fn each_device_that_can_use_tls_is_told_how_with_the_same_certificate() {
        let folder = tempfile::tempdir().unwrap();
        let add = |name| add(folder.path(), name).unwrap();
        let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();
        assert!(!add("shelly1:saw").contains("8883"));
        let pem = read("dctrl.crt");
        assert!(add("shelly2:lathe").contains("dctrl.crt"));
        assert!(add("tasmota:laser").contains("SetOption103 1; MqttPort 8883"));
        let yaml = add("esphome:Front_Door");
        assert!(pem.lines().all(|line| yaml.contains(line)) && !yaml.contains('@'));
        assert!(yaml.contains("name: \"Front_Door\"") && yaml.contains("name: \"front-door-"));
        assert!(read("conf.d/dctrl-tls.conf").starts_with("listener 8883\n"));
    }

    #[test]
    fn each_reader_gets_a_host_name_of_its_own_that_esphome_accepts() {
        let long = ["a".repeat(47), "a".repeat(48)];
        let names = [
            "saw", "Saw", "saw_1", "saw-1", "-saw", "_", &long[0], &long[1],
        ];
        let hosts = std::collections::BTreeSet::from_iter(names.map(host_name));
        assert!(hosts.len() == names.len() && hosts.contains("saw-1"));
        for host in hosts {
            let is_plain = |it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'-');
            assert!(host.len() <= 31 && host.bytes().all(is_plain), "{host}");
            assert_eq!(host.trim_matches('-'), host);
        }
    }
}
