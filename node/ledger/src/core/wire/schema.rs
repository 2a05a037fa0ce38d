//! Which fields each protocol version knows.
//!
//! The oldest `version-N.txt` lists all that its version knows, and the next one what its version
//! adds. Neither changes after its release. They have three kinds of lines, which the tests in `tests/ledger/frozen/` compare with the `.proto` files:
//!
//! | line | example |
//! | --- | --- |
//! | action, with payload, retention, permission and signers | `action tab.limit TabLimit ForEver People Operator` |
//! | field, as in `proto/golden/schema.txt` | `Member 4 roles repeated string` |
//! | enum value | `MemberStatus 1 MEMBER_STATUS_ACTIVE` |

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use dctrl_proto::protocol_version::NEWEST;

/// The tables, each with the first version that it applies to.
const VERSIONS: [(u32, &str); 2] = [
    (0, include_str!("version-3.txt")),
    (4, include_str!("version-4.txt")),
];

/// Fields that programs always fill in, and that an older version can do without.
const OPTIONAL: [(&str, u32); 3] = [("KeyIssue", 4), ("SealedDetails", 5), ("SealedDetails", 6)];

pub(super) static SCHEMA: LazyLock<Schema> = LazyLock::new(Schema::parse);

/// All messages that the ledger decodes from outside.
pub(super) struct Schema {
    layouts: Vec<Layout>,
    positions: BTreeMap<&'static str, usize>,
}

/// The fields of one message, in all versions.
pub(super) struct Layout {
    fields: Vec<Field>,
}

pub(super) struct Field {
    number: u32,
    /// The protocol version that added it.
    since: u32,
    pub(super) is_optional: bool,
    pub(super) kind: Kind,
}

#[derive(Clone, Copy)]
pub(super) enum Kind {
    Varint,
    /// Repeated, so it may be packed.
    Varints,
    Text,
    Bytes,
    /// A nested message, given by its position in the schema.
    Message(usize),
}

impl Layout {
    /// The field with this number, if `protocol_version` knows it.
    pub(super) fn field(&self, number: u32, protocol_version: u32) -> Option<&Field> {
        let field = self.fields.iter().find(|field| field.number == number);
        field.filter(|field| field.since <= protocol_version)
    }
}

impl Schema {
    /// The message with this name. One that has no lines has no fields.
    pub(super) fn named(&self, name: &str) -> &Layout {
        static EMPTY: Layout = Layout { fields: Vec::new() };
        self.positions.get(name).map_or(&EMPTY, |at| self.at(*at))
    }

    pub(super) fn at(&self, position: usize) -> &Layout {
        &self.layouts[position]
    }

    fn parse() -> Self {
        let mut schema = Self {
            layouts: Vec::new(),
            positions: BTreeMap::new(),
        };
        let values = lines().filter(|(_, words)| words.len() == 3);
        let enums: BTreeSet<&str> = values.map(|(_, words)| words[0]).collect();
        for (since, words) in lines() {
            let (message, number, label, of_type) = match words[..] {
                ["action", ..] | [_, _, _] => continue,
                [message, number, _, of_type] | [message, number, _, of_type, "of", _] => {
                    (message, number, "", of_type)
                }
                [message, number, _, label, of_type] => (message, number, label, of_type),
                _ => panic!("not a line of the payload schema: {words:?}"),
            };
            let is_varint = enums.contains(of_type)
                || [
                    "bool", "int32", "int64", "sint32", "sint64", "uint32", "uint64",
                ]
                .contains(&of_type);
            let kind = match of_type {
                _ if is_varint && label == "repeated" => Kind::Varints,
                _ if is_varint => Kind::Varint,
                "string" => Kind::Text,
                "bytes" => Kind::Bytes,
                _ => Kind::Message(schema.position(of_type)),
            };
            let number = number.parse().expect("a field has a number");
            let position = schema.position(message);
            schema.layouts[position].fields.push(Field {
                number,
                since,
                is_optional: OPTIONAL.contains(&(message, number)),
                kind,
            });
        }
        schema
    }

    /// Adds the message if it is new.
    fn position(&mut self, name: &'static str) -> usize {
        assert!(
            name.starts_with(|first: char| first.is_ascii_uppercase()),
            "payloads have no fields of the type {name}"
        );
        *self.positions.entry(name).or_insert_with(|| {
            let fields = Vec::new();
            self.layouts.push(Layout { fields });
            self.layouts.len() - 1
        })
    }
}

/// The words of each line, with the version that added it.
fn lines() -> impl Iterator<Item = (u32, Vec<&'static str>)> {
    // Unit tests need a later field even while the newest table is empty.
    let for_tests = cfg!(test).then_some((NEWEST, "TimeTick 14 later uint32"));
    VERSIONS
        .into_iter()
        .chain(for_tests)
        .flat_map(|(version, text)| {
            text.lines()
                .map(move |line| (version, line.split(' ').collect()))
        })
}
