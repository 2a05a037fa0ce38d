//! The table behind `agent.toml`.

use dctrl_host::settings::{Key, Kind};

use super::parts::{DRIVER, SENSOR};
use super::readers::READER;
use super::workshop::CIRCUIT;
use crate::actuator::PULSE_MS_MAX;

const PULSE: Kind = Kind::Integer {
    min: 1,
    max: PULSE_MS_MAX as i64,
};
pub(super) const LINE: Kind = Kind::Integer {
    min: 0,
    max: u32::MAX as i64,
};

const SLOT: &[Key] = &[
    Key::required(
        "name",
        Kind::Text,
        "The slot's name, as on the admin pages: 1 to 16 letters, digits and hyphens.",
    ),
    Key::optional(
        "line",
        LINE,
        "For `gpio`: the motor's GPIO line. Defaults to `actuator.line`.",
    ),
    Key::with_default(
        "pulse_ms",
        PULSE,
        "200",
        "The pulse length in milliseconds.",
    ),
    Key::optional(
        "active_low",
        Kind::Bool,
        "For `gpio`: whether a low level switches the motor on. Defaults to `actuator.active_low`.",
    ),
];

const BUTTON: &[Key] = &[
    Key::required(
        "does",
        Kind::Text,
        "The slot that the button selects, such as A1, or `next`, `previous`, `choose` or `back`.",
    ),
    Key::required("line", LINE, "Its GPIO line on `actuator.chip`."),
    Key::with_default(
        "active_low",
        Kind::Bool,
        "true",
        "Whether pressing the button pulls the line low, as when it is wired to ground with a \
         pull-up resistor.",
    ),
];

/// Every setting of the agent.
pub const SCHEMA: &[Key] = &[
    Key::optional(
        "pair_with",
        Kind::Text,
        "The URL of the node to pair with, such as https://club.example.org. The agent shows a \
         code to enter there. Pairing replaces `genesis`, `key`, `machine` and `fob_key`.",
    ),
    Key::optional(
        "genesis",
        Kind::Path,
        "The federation's genesis file. Required without `pair_with`.",
    ),
    Key::optional(
        "key",
        Kind::Path,
        "The agent's key file. Required without `pair_with`.",
    ),
    Key::optional(
        "machine",
        Kind::Text,
        "The machine's id. Required without `pair_with`.",
    ),
    Key::required("journal", Kind::Path, "The folder for the agent's journal."),
    Key::with_default(
        "journal_bytes_max",
        Kind::Integer {
            min: 1,
            max: 1 << 24,
        },
        "262144",
        "The size in bytes at which a journal file is replaced.",
    ),
    Key::optional(
        "nodes",
        Kind::TextList,
        "The names of the nodes to connect to. Defaults to all nodes.",
    ),
    Key::optional(
        "dial",
        Kind::TextList,
        "Other addresses for nodes that you reach through a NAT or tunnel, each as \
         NAMED=DIALLED.",
    ),
    Key::with_default(
        "heartbeat_s",
        Kind::Integer { min: 1, max: 3600 },
        "30",
        "Seconds between heartbeats. The interval must be shorter than `heartbeat_ms_max` in the \
         genesis file.",
    ),
    Key::with_default(
        "heartbeat_lease",
        Kind::Bool,
        "true",
        "Whether to use leases: a heartbeat that changes nothing goes directly to every node and \
         needs no block.",
    ),
    Key::with_default(
        "spacing_ms",
        Kind::Integer {
            min: 0,
            max: 600_000,
        },
        "500",
        "The minimum pause between pulses, in milliseconds.",
    ),
    Key::with_default(
        "debounce_ms",
        Kind::Integer {
            min: 0,
            max: 10_000,
        },
        "20",
        "How long a sensor is ignored after a change.",
    ),
    Key::optional(
        "sensor_lines",
        Kind::Path,
        "A file or FIFO that supplies sensor readings, one `NAME VALUE` per line.",
    ),
    Key::required(
        "actuator.kind",
        Kind::Choice(&["fake", "script", "gpio", "driver", "none", "mqtt"]),
        "How the machine dispenses products. `fake` is a simulation in which nothing moves. `none` \
         is for a self-service fridge, and `mqtt` for tools or a door that have only plugs.",
    ),
    Key::optional(
        "actuator.trace",
        Kind::Path,
        "Required for `fake`: the file that records pulses.",
    ),
    Key::with_default(
        "actuator.physics",
        Kind::Choice(&["normal", "jam", "late-drop", "stuck-sensor"]),
        "normal",
        "For `fake`: the behaviour to simulate.",
    ),
    Key::with_default(
        "actuator.late_drop_ms",
        PULSE,
        "100",
        "For `fake` with `late-drop`: how late the product drops.",
    ),
    Key::with_default(
        "actuator.fake_sensor",
        Kind::Bool,
        "false",
        "For `fake`: whether to simulate a drop sensor.",
    ),
    Key::optional(
        "actuator.script",
        Kind::Path,
        "For `script`: the program to run.",
    ),
    Key::with_default(
        "actuator.reports_jams",
        Kind::Bool,
        "false",
        "For `script` and `driver`: whether it notices when nothing comes out. Only then are \
         Lightning buyers promised a refund.",
    ),
    Key::with_default(
        "actuator.script_timeout_ms",
        Kind::Integer {
            min: 1,
            max: 60_000,
        },
        "5000",
        "For `script`: how long it may run beyond the pulse length.",
    ),
    Key::optional(
        "actuator.driver",
        Kind::Text,
        "For `driver`: the name of the [[driver]] that dispenses products.",
    ),
    Key::with_default(
        "actuator.driver_timeout_ms",
        Kind::Integer {
            min: 1,
            max: 60_000,
        },
        "25000",
        "For `driver`: how long dispensing may take.",
    ),
    Key::with_default(
        "actuator.chip",
        Kind::Text,
        "auto",
        "The GPIO chip's path, or its label from `gpiodetect`. `auto` finds a Raspberry Pi's \
         header, whose chip number varies between kernels, and otherwise uses /dev/gpiochip0.",
    ),
    Key::with_default(
        "actuator.interface",
        Kind::Choice(&["auto", "v1", "v2"]),
        "auto",
        "The version of the kernel's GPIO interface. `auto` uses the newest that works.",
    ),
    Key::optional(
        "actuator.line",
        LINE,
        "For `gpio`: the GPIO line for slots that have no `line` of their own.",
    ),
    Key::with_default(
        "actuator.active_low",
        Kind::Bool,
        "false",
        "For `gpio`: whether a low level switches outputs on, including a door's. Most relay \
         boards for a Raspberry Pi need this. Idle lines are then high.",
    ),
    Key::with_default(
        "actuator.pulse_ms",
        PULSE,
        "200",
        "The pulse length for slots from the genesis file. Ignored once any [[slot]] exists.",
    ),
    Key::optional(
        "actuator.sensor_line",
        LINE,
        "For `gpio`: the drop sensor's GPIO line.",
    ),
    Key::with_default(
        "actuator.sensor_active_low",
        Kind::Bool,
        "false",
        "For `gpio`: whether the drop sensor's line goes low while a product falls.",
    ),
    Key::with_default(
        "actuator.sensor_wait_ms",
        Kind::Integer {
            min: 1,
            max: 30_000,
        },
        "2000",
        "How long the drop sensor is watched after a pulse.",
    ),
    Key::optional(
        "slot",
        Kind::Tables(SLOT),
        "The machine's slots. If you list none, the agent uses its slots from the genesis file, \
         all on `actuator.line`.",
    ),
    Key::optional(
        "sensor",
        Kind::Tables(SENSOR),
        "Sensors whose changes are reported.",
    ),
    Key::optional(
        "reader",
        Kind::Tables(READER),
        "Fob readers, keypads and barcode scanners.",
    ),
    Key::optional(
        "fob_key",
        Kind::Path,
        "The club's key file for fobs. Fobs need it, unless the machine is paired.",
    ),
    Key::optional(
        "pin_key",
        Kind::Path,
        "A key file that vending machines share so that one PIN works at all of them. If unset, a \
         PIN works only at the machine where it was chosen.",
    ),
    Key::optional(
        "chain",
        Kind::Text,
        "The side chain for sensor readings. Defaults to the main chain.",
    ),
    Key::optional(
        "driver",
        Kind::Tables(DRIVER),
        "Drivers: programs that control hardware such as coin acceptors and vending boards.",
    ),
    Key::optional(
        "door.lock_line",
        LINE,
        "The GPIO line that releases the lock. Setting it makes the machine a door, which needs \
         the actuator `gpio` or `fake`, and cannot have slots or take cash.",
    ),
    Key::optional(
        "door.plug",
        Kind::Text,
        "A plug or relay that releases the lock, such as `shelly2:front`. Setting it makes the machine a door.",
    ),
    Key::optional(
        "door.reader",
        Kind::Text,
        "The door's reader on the broker, such as `esphome:front-reader`.",
    ),
    Key::optional(
        "door.signal_line",
        LINE,
        "The GPIO line of an optional buzzer or red light.",
    ),
    Key::with_default(
        "door.open_ms",
        Kind::Integer {
            min: 100,
            max: 30_000,
        },
        "5000",
        "How long the door stays unlocked.",
    ),
    Key::with_default(
        "door.can_stay_unlocked",
        Kind::Bool,
        "false",
        "Whether the lock can safely stay released for hours, while the door is open to everyone. \
         A strike that is not rated for continuous power will overheat.",
    ),
    Key::with_default(
        "door.ask_ms",
        Kind::Integer {
            min: 100,
            max: 10_000,
        },
        "1500",
        "Has no effect, because a door decides from its list without asking the nodes.",
    ),
    Key::with_default(
        "door.held_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "60",
        "Seconds before a door left open raises an alarm, or 0 for never.",
    ),
    Key::with_default(
        "door.clock",
        Kind::Text,
        "/sys/class/rtc/rtc0/since_epoch",
        "The file that gives the battery-backed clock's time, in seconds since 1970.",
    ),
    Key::with_default(
        "workshop",
        Kind::Bool,
        "false",
        "Whether the agent switches tools. The board assigns its plugs and readers on the admin pages.",
    ),
    Key::optional(
        "circuit",
        Kind::Tables(CIRCUIT),
        "Latching circuits that switch tools by GPIO lines.",
    ),
    Key::optional(
        "also",
        Kind::TextList,
        "The settings files of doors that this process also serves. Each is paired by itself.",
    ),
    Key::optional(
        "mqtt.host",
        Kind::Text,
        "The name or address of the MQTT broker.",
    ),
    Key::with_default(
        "mqtt.port",
        Kind::Integer {
            min: 1,
            max: 65_535,
        },
        "1883",
        "The broker's port. With `mqtt.certificate` it is usually 8883.",
    ),
    Key::optional(
        "mqtt.certificate",
        Kind::Path,
        "A copy of the broker's certificate, such as /etc/mosquitto/dctrl.crt. The agent then uses TLS, and accepts no other certificate. Without it the connection is not encrypted.",
    ),
    Key::with_default(
        "mqtt.user",
        Kind::Text,
        "agent",
        "The agent's user name at the broker.",
    ),
    Key::optional(
        "mqtt.password",
        Kind::Text,
        "Its password, from `dctrl-agent --broker-add agent`.",
    ),
    Key::with_default(
        "mqtt.home_assistant",
        Kind::Bool,
        "false",
        "Whether to announce this door or machine, or these tools, to Home Assistant. It cannot switch them.",
    ),
    Key::with_default(
        "mqtt.bits",
        Kind::Text,
        "all",
        "As `bits` of a [[reader]], for the readers on the broker.",
    ),
    Key::with_default(
        "mqtt.reversed",
        Kind::Bool,
        "false",
        "As `reversed` of a [[reader]], for the same readers.",
    ),
    Key::with_default(
        "screen",
        Kind::Choice(&["none", "page", "terminal"]),
        "none",
        "The buyers' screen. `page` serves a web page to a browser on this machine, and `terminal` \
         shows text in the agent's terminal.",
    ),
    Key::with_default(
        "language",
        Kind::Text,
        "en",
        "The screen's language, such as `de`. With `page`, buyers can choose another. An unknown \
         code is refused with a list of the known ones.",
    ),
    Key::with_default(
        "screen_listen",
        Kind::SocketAddress,
        "127.0.0.1:8088",
        "For `page`: the loopback address to open in the browser.",
    ),
    Key::optional(
        "screen_accent",
        Kind::Text,
        "For `page`: the colour of buttons, such as #0b5d4b.",
    ),
    Key::optional(
        "screen_pictures",
        Kind::Path,
        "For `page`: a folder of pictures named by product id, such as club-mate.webp. It is read \
         at start-up.",
    ),
    Key::optional(
        "screen_pages",
        Kind::Text,
        "A node's URL, such as https://mate.example.org, for claim code links and product photos.",
    ),
    Key::optional(
        "button",
        Kind::Tables(BUTTON),
        "Buttons that are wired to GPIO lines.",
    ),
    Key::optional(
        "button_lines",
        Kind::Path,
        "A file or FIFO that supplies button presses as lines: `NAME 1` when pressed, then `NAME \
         0` when released. NAME is the same as `does` in a [[button]].",
    ),
];
