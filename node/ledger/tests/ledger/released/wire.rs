//! Protobuf messages as lists of fields, and the values that histories have shown for each.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use prost::Message;
use prost::encoding::{decode_varint, encode_varint};
use prost_types::field_descriptor_proto::Type;
use prost_types::{DescriptorProto, FieldDescriptorProto, FileDescriptorSet};

/// The value of one field on the wire. DCTRL's messages have no fields of fixed width.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Value {
    Number(u64),
    Bytes(Vec<u8>),
}

pub(super) type Fields = Vec<(u64, Value)>;

/// The fields of a message, up to the first one that is damaged.
pub(super) fn parse(mut bytes: &[u8]) -> Fields {
    let next = || {
        let (key, number) = (
            decode_varint(&mut bytes).ok()?,
            decode_varint(&mut bytes).ok()?,
        );
        let value = match key & 7 {
            0 => Value::Number(number),
            2 => Value::Bytes(bytes.split_off(..usize::try_from(number).ok()?)?.to_vec()),
            _ => return None,
        };
        Some((key >> 3, value))
    };
    std::iter::from_fn(next).collect()
}

pub(super) fn encode(fields: &[(u64, Value)]) -> Vec<u8> {
    let mut out = Vec::new();
    for (tag, value) in fields {
        match value {
            Value::Number(number) => {
                encode_varint(tag << 3, &mut out);
                encode_varint(*number, &mut out);
            }
            Value::Bytes(bytes) => {
                encode_varint(tag << 3 | 2, &mut out);
                encode_varint(bytes.len() as u64, &mut out);
                out.extend(bytes);
            }
        }
    }
    out
}

/// The fields that a message of package `dctrl.v1` can have.
pub(super) fn schema(message: &str) -> &'static [FieldDescriptorProto] {
    type Schema = BTreeMap<String, Vec<FieldDescriptorProto>>;
    fn add(all: &mut Schema, prefix: &str, message: DescriptorProto) {
        let name = format!("{prefix}{}", message.name());
        for nested in message.nested_type {
            add(all, &format!("{name}."), nested);
        }
        all.insert(name, message.field);
    }
    static SCHEMA: LazyLock<Schema> = LazyLock::new(|| {
        let files = FileDescriptorSet::decode(dctrl_proto::DESCRIPTORS)
            .unwrap()
            .file;
        let mut all = Schema::new();
        for file in files.into_iter().filter(|it| it.package() == "dctrl.v1") {
            for message in file.message_type {
                add(&mut all, "", message);
            }
        }
        all
    });
    &SCHEMA[message.trim_start_matches(".dctrl.v1.")]
}

pub(super) fn tag(field: &FieldDescriptorProto) -> u64 {
    field.number().unsigned_abs().into()
}

/// The name under which all values of a field's type are pooled.
pub(super) fn kind(field: &'static FieldDescriptorProto) -> &'static str {
    match field.r#type() {
        Type::Message | Type::Enum => field.type_name(),
        Type::String => "#string",
        Type::Bytes => "#bytes",
        _ => "#number",
    }
}

/// Values by their kind and field name. The empty name holds all values of a kind.
#[derive(Default)]
pub(super) struct Pool(BTreeMap<(&'static str, &'static str), BTreeSet<Value>>);

impl Pool {
    /// Adds the values in an encoded message, at every depth.
    pub(super) fn harvest(&mut self, message: &str, bytes: &[u8]) {
        for (number, value) in parse(bytes) {
            let Some(field) = schema(message).iter().find(|it| tag(it) == number) else {
                continue;
            };
            if let (Type::Message, Value::Bytes(inner)) = (field.r#type(), &value) {
                self.harvest(field.type_name(), inner);
            }
            for name in [field.name(), ""] {
                let values = self.0.entry((kind(field), name)).or_default();
                values.insert(value.clone());
            }
        }
    }

    pub(super) fn values(
        &self,
        kind: &'static str,
        name: &'static str,
    ) -> impl Iterator<Item = &Value> {
        self.0.get(&(kind, name)).into_iter().flatten()
    }
}

/// SplitMix64, so that the same tapes always give the same record.
#[derive(Default)]
pub(super) struct Random(u64);

impl Random {
    pub(super) fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        usize::try_from((mixed ^ (mixed >> 31)) % end.max(1) as u64).unwrap()
    }

    pub(super) fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    pub(super) fn pick<'a, T>(&mut self, among: &'a [T]) -> &'a T {
        &among[self.below(among.len())]
    }
}
