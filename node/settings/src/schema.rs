//! The list of all settings. Sections with a module of their own describe their keys there.

use dctrl_host::settings::{Key, Kind};

use super::{chain, hosting, lightning, operator, price, vault, web};

/// The largest count of blocks that a setting takes.
const COUNT_MAX: i64 = 1_000_000_000_000;

/// Every key of the file, in the order of the documentation.
#[must_use]
pub fn schema() -> Vec<Key> {
    [
        FILES_AND_LISTENERS,
        &web::KEYS,
        &operator::KEYS,
        PARTNERS_AND_SIDE_CHAINS,
        &vault::KEYS,
        &hosting::KEYS,
        &chain::KEYS,
        &lightning::KEYS,
        WORKERS_AND_STORE,
    ]
    .concat()
}

const FILES_AND_LISTENERS: &[Key] = &[
    Key::required("genesis", Kind::Path, "The federation's genesis file."),
    Key::required("key", Kind::Path, "This node's key file."),
    Key::required("data", Kind::Path, "The folder for the node's database."),
    Key::optional(
        "net.dial",
        Kind::TextList,
        "Other addresses for nodes that you reach through a NAT or tunnel, each as \
         NAMED=DIALLED.",
    ),
    Key::required(
        "gossip.listen",
        Kind::Text,
        "The endpoint that other nodes connect to, such as tcp://0.0.0.0:17000.",
    ),
    Key::with_default(
        "gossip.join",
        Kind::Bool,
        "false",
        "Whether this node joins an existing federation, rather than being in its genesis file.",
    ),
    Key::required(
        "bus.listen",
        Kind::Text,
        "The ZeroMQ endpoint that publishes events to machines and other clients.",
    ),
    Key::required(
        "bus.door",
        Kind::Text,
        "The ZeroMQ endpoint of the RPC socket, where clients replay events and submit actions.",
    ),
    Key::required(
        "api.listen",
        Kind::SocketAddress,
        "The address of the gRPC API. Without TLS, it must be a loopback address.",
    ),
    Key::optional(
        "api.tls_certificate",
        Kind::Path,
        "The TLS certificate chain, as a PEM file.",
    ),
    Key::optional(
        "api.tls_key",
        Kind::Path,
        "The TLS private key, as a PEM file.",
    ),
    Key::with_default(
        "api.readers",
        Kind::Choice(&["everybody", "known"]),
        "known",
        "Who may read members, tabs, sales and the books. `everybody` is anyone who can reach the \
         API. With `known`, readers must authenticate and see only what they are allowed to.",
    ),
];

const PARTNERS_AND_SIDE_CHAINS: &[Key] = &[
    Key::optional(
        "partners.listen",
        Kind::SocketAddress,
        "The address that partner federations connect to, over TLS with their node keys. If unset, \
         this node exchanges no messages with partners.",
    ),
    Key::with_default(
        "chains.run",
        Kind::Bool,
        "true",
        "Whether this node runs the side chains assigned to it.",
    ),
];

const WORKERS_AND_STORE: &[Key] = &[
    Key::optional(
        "price.fixed",
        Kind::TextList,
        "Fixed prices of one bitcoin, each as CURRENCY:PRICE, such as EUR:60000.50 or \
         JPY:10000000.",
    ),
    Key::with_default(
        "price.poll_s",
        Kind::Integer {
            min: 1,
            max: 86_400,
        },
        "60",
        "Seconds between requests to the exchange rate sources.",
    ),
    Key::with_default(
        "price.age_ms_max",
        Kind::Integer {
            min: 1,
            max: 86_400_000,
        },
        "300000",
        "The maximum age of a rate in milliseconds, counted from its timestamp or, if it has none, \
         from its arrival.",
    ),
    Key::with_default(
        "price.spread_bps_max",
        Kind::Integer {
            min: 1,
            max: 10_000,
        },
        "200",
        "How far a source's rate may be from the median, in basis points (100 is 1%).",
    ),
    Key::optional(
        "price.source",
        Kind::Tables(price::SOURCE),
        "Exchange rate sources that serve JSON over HTTP.",
    ),
    Key::required(
        "log.dir",
        Kind::Path,
        "The folder for the hash-chained event log.",
    ),
    Key::with_default(
        "check.threads",
        Kind::Integer { min: 0, max: 8 },
        "0",
        "How many threads verify other nodes' signatures, or 0 for one per core.",
    ),
    Key::with_default(
        "store.keep_blocks",
        Kind::Integer {
            min: 0,
            max: COUNT_MAX,
        },
        "1000000",
        "How many recent blocks to keep, or 0 for all. Older blocks are deleted only once a \
         snapshot covers them.",
    ),
    Key::with_default(
        "store.keep_days",
        Kind::Integer {
            min: 0,
            max: 36_500,
        },
        "0",
        "Delete blocks after this many days, even within `keep_blocks`. 0 means no age limit.",
    ),
    Key::with_default(
        "store.state_every_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "600",
        "Seconds of consensus time between snapshots that other nodes can copy, or 0 for one after \
         every epoch. Use the same value on all nodes.",
    ),
    Key::with_default(
        "store.reserve_mib",
        Kind::Integer {
            min: 0,
            max: 1_048_576,
        },
        "128",
        "The node refuses new work if fewer MiB than this are free. It always reserves at least 5% \
         of the disk or 2048 MiB, whichever is less.",
    ),
    Key::with_default(
        "store.snapshot_gap",
        Kind::Integer {
            min: 1,
            max: COUNT_MAX,
        },
        "20000",
        "How many blocks this node may fall behind before it copies a snapshot to catch up.",
    ),
];

#[cfg(test)]
mod tests {
    use std::fs;

    #[test]
    fn the_manuals_example_loads_with_a_database_that_has_its_own_certificate_authority() {
        let page = include_str!("../../../docs/operators/settings.md");
        let (_, rest) = page.split_once("```toml").unwrap();
        let (example, _) = rest.split_once("```").unwrap();
        let file = tempfile::NamedTempFile::new().unwrap();
        let database = "[database]\nurl = 'postgres://db.example.org'\nauthority = '/etc/ca.pem'";
        fs::write(&file, format!("{example}{database}")).unwrap();

        let config = crate::load(file.path()).unwrap();
        assert_eq!(config.database.authority, Some("/etc/ca.pem".into()));
    }
}
