//! The table behind `agent.toml`.

use dctrl_host::settings::{Key, Kind};

use super::parts::{DRIVER, SENSOR};
use super::readers::READER;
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
    Key::required("name", Kind::Text, "The slot's name in the ledger."),
    Key::optional(
        "line",
        LINE,
        "For gpio: offset of its line on the chip; `actuator.line` where it is not said.",
    ),
    Key::with_default("pulse_ms", PULSE, "200", "Length of a pulse, milliseconds."),
    Key::optional(
        "active_low",
        Kind::Bool,
        "For gpio: whether low switches this line on; as `actuator.active_low` where it is not said.",
    ),
];

const BUTTON: &[Key] = &[
    Key::required(
        "does",
        Kind::Text,
        "The slot that it chooses, such as A1; or next, previous, choose, back.",
    ),
    Key::required("line", LINE, "Offset of its line on `actuator.chip`."),
    Key::with_default(
        "active_low",
        Kind::Bool,
        "true",
        "Whether the line is low while it is pressed, as with a button to ground and a pull-up resistor.",
    ),
];

/// Every setting of the agent.
pub const SCHEMA: &[Key] = &[
    Key::optional(
        "pair_with",
        Kind::Text,
        "URL of a node's pages, such as https://club.example.org. The agent shows a code to enter there, and needs no `genesis`, `key`, `machine` or `fob_key`.",
    ),
    Key::optional(
        "genesis",
        Kind::Path,
        "Genesis of the federation, unless the machine is paired.",
    ),
    Key::optional(
        "key",
        Kind::Path,
        "Key file of the agent, unless the machine is paired.",
    ),
    Key::optional(
        "machine",
        Kind::Text,
        "The machine's id in the ledger, unless it is paired.",
    ),
    Key::required("journal", Kind::Path, "Folder of the journal."),
    Key::with_default(
        "journal_bytes_max",
        Kind::Integer {
            min: 1,
            max: 1 << 24,
        },
        "262144",
        "Length at which a journal file is exchanged.",
    ),
    Key::optional(
        "nodes",
        Kind::TextList,
        "Names of the nodes to talk to; none for all.",
    ),
    Key::optional(
        "dial",
        Kind::TextList,
        "Endpoints of the federation that are reached elsewhere from here, such as through a NAT: \
         NAMED=DIALLED.",
    ),
    Key::with_default(
        "heartbeat_s",
        Kind::Integer { min: 1, max: 3600 },
        "30",
        "Pause between heartbeats, seconds.",
    ),
    Key::with_default(
        "heartbeat_lease",
        Kind::Bool,
        "true",
        "Heartbeats that change nothing go to every node, and need no block.",
    ),
    Key::with_default(
        "spacing_ms",
        Kind::Integer {
            min: 0,
            max: 600_000,
        },
        "500",
        "Least pause between two pulses, milliseconds.",
    ),
    Key::with_default(
        "debounce_ms",
        Kind::Integer {
            min: 0,
            max: 10_000,
        },
        "20",
        "How long a sensor is not listened to after a change.",
    ),
    Key::optional(
        "sensor_lines",
        Kind::Path,
        "FIFO or file of lines `<sensor> <value>` that reports are taken from.",
    ),
    Key::required(
        "actuator.kind",
        Kind::Choice(&["fake", "script", "gpio", "driver", "none"]),
        "What moves the goods. With none, the machine is a fridge that people take them from.",
    ),
    Key::optional(
        "actuator.trace",
        Kind::Path,
        "For fake: the file that records the line.",
    ),
    Key::with_default(
        "actuator.physics",
        Kind::Choice(&["normal", "jam", "late-drop", "stuck-sensor"]),
        "normal",
        "For fake: how the machine behaves.",
    ),
    Key::with_default(
        "actuator.late_drop_ms",
        PULSE,
        "100",
        "For fake with late-drop: how late.",
    ),
    Key::with_default(
        "actuator.fake_sensor",
        Kind::Bool,
        "false",
        "For fake: whether there is a drop sensor.",
    ),
    Key::optional("actuator.script", Kind::Path, "For script: the program."),
    Key::with_default(
        "actuator.reports_jams",
        Kind::Bool,
        "false",
        "For script: whether the program or the machine behind it notices when nothing comes out.",
    ),
    Key::with_default(
        "actuator.script_timeout_ms",
        Kind::Integer {
            min: 1,
            max: 60_000,
        },
        "5000",
        "For script: how long it may take beyond the pulse.",
    ),
    Key::optional(
        "actuator.driver",
        Kind::Text,
        "For driver: the name of a [[driver]].",
    ),
    Key::with_default(
        "actuator.driver_timeout_ms",
        Kind::Integer {
            min: 1,
            max: 60_000,
        },
        "25000",
        "For driver: how long a vend may take.",
    ),
    Key::with_default(
        "actuator.chip",
        Kind::Text,
        "auto",
        "The GPIO chip, by its label or its path. auto is the header of a Raspberry Pi, or else /dev/gpiochip0.",
    ),
    Key::with_default(
        "actuator.interface",
        Kind::Choice(&["auto", "v1", "v2"]),
        "auto",
        "Version of the kernel's GPIO interface; auto takes the newest that the chip answers.",
    ),
    Key::optional(
        "actuator.line",
        LINE,
        "For gpio: line of every slot that names none itself.",
    ),
    Key::with_default(
        "actuator.active_low",
        Kind::Bool,
        "false",
        "For gpio: whether low switches the lines on, as on most relay boards for a Raspberry \
         Pi; they rest high then.",
    ),
    Key::with_default(
        "actuator.pulse_ms",
        PULSE,
        "200",
        "Pulse of every slot, where no [[slot]] names pulses.",
    ),
    Key::optional(
        "actuator.sensor_line",
        LINE,
        "For gpio: the drop sensor's line.",
    ),
    Key::with_default(
        "actuator.sensor_active_low",
        Kind::Bool,
        "false",
        "For gpio: whether the drop sensor's line is low while something falls, and rests high.",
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
        "The slots that may be pulsed; none for all slots of the genesis, on `actuator.line`.",
    ),
    Key::optional(
        "sensor",
        Kind::Tables(SENSOR),
        "Sensors whose changes are reported.",
    ),
    Key::optional(
        "reader",
        Kind::Tables(READER),
        "Readers of fobs, and keypads.",
    ),
    Key::optional(
        "fob_key",
        Kind::Path,
        "The site's key file for fobs; without it no fob counts.",
    ),
    Key::optional(
        "pin_key",
        Kind::Path,
        "A key file that vending machines share so that one PIN works at all of them; without it a PIN works only at the machine where it was chosen.",
    ),
    Key::optional(
        "chain",
        Kind::Text,
        "The further chain that takes the sensors' readings; without it the main one does.",
    ),
    Key::optional(
        "driver",
        Kind::Tables(DRIVER),
        "Programs that speak with vendors' boards.",
    ),
    Key::optional(
        "door.lock_line",
        LINE,
        "The line that lets the lock give way. With it the machine is a door.",
    ),
    Key::optional(
        "door.signal_line",
        LINE,
        "The line of a buzzer or red light.",
    ),
    Key::with_default(
        "door.open_ms",
        Kind::Integer {
            min: 100,
            max: 30_000,
        },
        "5000",
        "How long the lock gives way.",
    ),
    Key::with_default(
        "door.can_stay_unlocked",
        Kind::Bool,
        "false",
        "Whether the lock may give way for hours, when the door is opened to everyone. A strike that is not made for continuous power overheats.",
    ),
    Key::with_default(
        "door.ask_ms",
        Kind::Integer {
            min: 100,
            max: 10_000,
        },
        "1500",
        "How long the federation's answer is awaited before the list decides.",
    ),
    Key::with_default(
        "door.held_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "60",
        "After so many seconds a door that stands open is an alarm; 0 for never.",
    ),
    Key::with_default(
        "door.clock",
        Kind::Text,
        "/sys/class/rtc/rtc0/since_epoch",
        "The battery clock: a file with seconds since 1970.",
    ),
    Key::with_default(
        "screen",
        Kind::Choice(&["none", "page", "terminal"]),
        "none",
        "What people see: nothing, a page for a browser on this machine, or text on this terminal.",
    ),
    Key::with_default(
        "language",
        Kind::Text,
        "en",
        "The screen's language, as a code such as de. On a page, buyers can choose another.",
    ),
    Key::with_default(
        "screen_listen",
        Kind::SocketAddress,
        "127.0.0.1:8088",
        "For page: a loopback address, which the browser shows.",
    ),
    Key::optional(
        "screen_accent",
        Kind::Text,
        "For page: the site's colour, such as #0b5d4b.",
    ),
    Key::optional(
        "screen_pictures",
        Kind::Path,
        "For page: folder of pictures named by product, such as club-mate.webp; read at the start.",
    ),
    Key::optional(
        "screen_pages",
        Kind::Text,
        "URL of a node's pages, such as https://mate.example.org, with which a phone takes a claim \
         code along.",
    ),
    Key::optional(
        "button",
        Kind::Tables(BUTTON),
        "Buttons of the machine that are wired to GPIO lines.",
    ),
    Key::optional(
        "button_lines",
        Kind::Path,
        "FIFO or file of lines `<slot or word> 1` that presses are taken from, each followed by \
         one with 0.",
    ),
];
