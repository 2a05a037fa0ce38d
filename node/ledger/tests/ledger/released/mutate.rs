//! Changes one thing in a payload, in the ways in which real input goes wrong.

use prost_types::FieldDescriptorProto;
use prost_types::field_descriptor_proto::{Label, Type};

use super::format::public_key;
use super::wire::{Fields, Pool, Random, Value, encode, kind, parse, schema, tag};

pub(super) const HOUR_MS: u64 = 3_600_000;
pub(super) const DAY_MS: u64 = 24 * HOUR_MS;

/// Lengths and counts, most of them just above a limit.
const LENGTHS: [usize; 16] = [
    1, 16, 17, 31, 32, 33, 41, 64, 65, 121, 200, 201, 501, 2001, 4097, 40_000,
];
const COUNTS: [usize; 12] = [2, 2, 3, 5, 9, 11, 17, 21, 33, 129, 501, 2001];

#[rustfmt::skip]
const NUMBERS: [u64; 22] = [
    0, 1, 2, 3, 7, 13, 32, 100, 101, 366, 1001, 5000, 10_001, 70_000, 1_000_001, 100_000_001,
    u32::MAX as u64, 100_000_000_001, 2_100_000_000_000_000, 1 << 62, u64::MAX - 999, u64::MAX,
];

#[rustfmt::skip]
const TEXTS: [&str; 30] = [
    "", " ", "x", "nobody", "main", "a/b", "*", "Zoë", "line\nbreak", "nul\0", "a\u{200b}b",
    "a\u{202e}b", "{nothing}", "{{", "0", "-1", "1.5", "USD", "XXX", "2020-02-29", "2027-01-15",
    "2027-02-30", "2027-06-01", "2099-12-31", "2027-01", "25:61", "http://example.org/a",
    "https://user@example.org", "tcp://192.0.2.9:1", "Mars/Olympus",
];

/// Endings that no decoder accepts: a cut-off key, a varint that is too long, field 0, wire
/// types 6 and 7, a key above 32 bits, the end of a group that never began, a group that ends
/// under another number or not at all, and values that are shorter than they say.
#[rustfmt::skip]
const DAMAGE: [&[u8]; 12] = [
    b"\x80", b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x7f", b"\x00\x00", b"\x0e", b"\x0f",
    b"\xf8\xff\xff\xff\x7f\x00", b"\xfc\x07", b"\xfb\x07\xf4\x07", b"\xfb\x07", b"\xfa\x07\x05a",
    b"\xf9\x07a", b"\xfd\x07a",
];

pub(super) struct Mutator<'a> {
    pub(super) random: &'a mut Random,
    /// Values from all histories.
    pub(super) everywhere: &'a Pool,
    /// Values from the blocks that lead to the present state.
    pub(super) here: &'a [Pool],
    pub(super) now_ms: u64,
}

impl Mutator<'_> {
    /// Changes an encoded message, and returns a label for the kind of change.
    pub(super) fn message(&mut self, message: &str, bytes: &mut Vec<u8>) -> String {
        if schema(message).is_empty() || self.random.one_in(40) {
            return self.damage(bytes);
        }
        let mut fields = parse(bytes);
        let field = self.random.pick(schema(message));
        let label = self.field(field, &mut fields);
        *bytes = encode(&fields);
        format!("{}.{label}", field.name())
    }

    fn damage(&mut self, bytes: &mut Vec<u8>) -> String {
        match self.random.below(8) {
            0 => bytes.truncate(self.random.below(bytes.len())),
            1 => bytes.extend(b"\xfb\x07".repeat(101)),
            2 => bytes.extend(b"\xf8\x07\x01"),
            _ => bytes.extend(*self.random.pick(&DAMAGE)),
        }
        "damaged".into()
    }

    fn field(&mut self, field: &'static FieldDescriptorProto, fields: &mut Fields) -> String {
        let positions = (0..fields.len()).filter(|at| fields[*at].0 == tag(field));
        let positions: Vec<usize> = positions.collect();
        let is_list = field.label() == Label::Repeated;
        if !positions.is_empty() && self.random.one_in(9) {
            fields.retain(|(number, _)| *number != tag(field));
            return "dropped".into();
        }
        let at = if positions.is_empty() || (is_list && self.random.one_in(5)) {
            fields.push((tag(field), self.seen(field).unwrap_or_else(|| zero(field))));
            fields.len() - 1
        } else {
            *self.random.pick(&positions)
        };
        if is_list && self.random.one_in(4) {
            let (count, are_distinct) = (*self.random.pick(&COUNTS), !self.random.one_in(3));
            let (first, choice) = (fields[at].1.clone(), self.random.below(2));
            for number in 1..count.min(70_000 / (size(&first) + 6)) {
                let copy = are_distinct.then(|| numbered(field, &first, number, choice));
                fields.push((tag(field), copy.unwrap_or_else(|| first.clone())));
            }
            return format!("repeated-{}", count.ilog10());
        }
        let value = &mut fields[at].1;
        if self.random.one_in(60) {
            *value = match value {
                Value::Bytes(_) if self.random.one_in(2) => Value::Bytes(vec![0xff]),
                Value::Bytes(_) => Value::Number(1),
                Value::Number(_) => Value::Bytes(vec![0x80]),
            };
            return "mistyped".into();
        }
        if let (Type::Message, Value::Bytes(inner)) = (field.r#type(), &mut *value)
            && !self.random.one_in(8)
        {
            return self.message(field.type_name(), inner);
        }
        let seen = self.random.one_in(2).then(|| self.seen(field)).flatten();
        *value = seen.unwrap_or_else(|| self.invented(field, value));
        match value {
            Value::Number(number) => format!(
                "number-{}",
                number.checked_ilog(1 << 20).map_or(0, |it| it + 1)
            ),
            Value::Bytes(bytes) => format!(
                "length-{}",
                bytes.len().checked_ilog(60).map_or(0, |it| it + 1)
            ),
        }
    }

    /// A value that such a field had elsewhere, most likely in this history.
    fn seen(&mut self, field: &'static FieldDescriptorProto) -> Option<Value> {
        let name = match self.random.below(6) {
            0 => "",
            1 | 2 if field.name().ends_with("id") => "id",
            _ => field.name(),
        };
        let here = self.here.iter().flat_map(|it| it.values(kind(field), name));
        let mut values: Vec<&Value> = here.collect();
        if values.is_empty() || self.random.one_in(5) {
            values = self
                .everywhere
                .values(kind(field), name)
                .take(500)
                .collect();
        }
        values.sort_unstable();
        values.dedup();
        values
            .get(self.random.below(values.len()))
            .copied()
            .cloned()
    }

    fn invented(&mut self, field: &FieldDescriptorProto, old: &Value) -> Value {
        match (field.r#type(), old) {
            (Type::Message, _) => zero(field),
            (Type::String, Value::Bytes(old)) => Value::Bytes(self.text(old)),
            (Type::Bytes, Value::Bytes(old)) => Value::Bytes(self.bytes(old)),
            (Type::Bool, old) => Value::Number(u64::from(*old != Value::Number(1))),
            (Type::Enum, _) => {
                Value::Number(*self.random.pick(&[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 99]))
            }
            (_, Value::Number(old)) => Value::Number(self.number(field, *old)),
            (_, Value::Bytes(_)) => Value::Number(self.number(field, 0)),
        }
    }

    fn number(&mut self, field: &FieldDescriptorProto, old: u64) -> u64 {
        let span = *self
            .random
            .pick(&[0, 1000, HOUR_MS, 2 * DAY_MS, 40 * DAY_MS, 400 * DAY_MS]);
        let near = [
            old.wrapping_add(1),
            old.wrapping_sub(1),
            old / 2,
            old.wrapping_mul(10),
        ];
        match self.random.below(4) {
            0 | 1 if field.name().contains("_ms") => *self.random.pick(&[
                span,
                self.now_ms + span,
                self.now_ms + span,
                self.now_ms - span,
            ]),
            0 | 2 => *self.random.pick(&near),
            _ => *self.random.pick(&NUMBERS),
        }
    }

    fn text(&mut self, old: &[u8]) -> Vec<u8> {
        let mut text = old.to_vec();
        let at = self.random.below(text.len());
        match self.random.below(10) {
            0 | 1 => text.resize(*self.random.pick(&LENGTHS), b'a'),
            2 => text.push(b'x'),
            3 => text.make_ascii_uppercase(),
            4 => text.truncate(at),
            5 if !text.is_empty() => text[at] = *self.random.pick(b"019bqzQ-/: \""),
            _ => text = self.random.pick(&TEXTS).as_bytes().to_vec(),
        }
        text
    }

    fn bytes(&mut self, old: &[u8]) -> Vec<u8> {
        let mut bytes = old.to_vec();
        let at = self.random.below(bytes.len());
        match self.random.below(9) {
            0 => bytes.resize(*self.random.pick(&LENGTHS), 1),
            1 => bytes.truncate(at),
            2 => bytes = vec![*self.random.pick(&[0, 2, 0xff]); 32],
            3 => bytes = public_key(200 + u32::try_from(self.random.below(8)).unwrap()).to_vec(),
            4 => bytes.clear(),
            _ if bytes.is_empty() => bytes.push(1),
            _ => bytes[at] ^= 1 << self.random.below(8),
        }
        bytes
    }
}

fn zero(field: &FieldDescriptorProto) -> Value {
    match field.r#type() {
        Type::Message | Type::String | Type::Bytes => Value::Bytes(Vec::new()),
        _ => Value::Number(0),
    }
}

fn size(value: &Value) -> usize {
    match value {
        Value::Number(_) => 1,
        Value::Bytes(bytes) => bytes.len(),
    }
}

/// The copy of a message with this number. One field differs, which `choice` selects.
pub(super) fn numbered_message(
    message: &str,
    bytes: &[u8],
    number: usize,
    choice: usize,
) -> Vec<u8> {
    let mut fields = parse(bytes);
    let count = fields.len().max(1);
    if let Some((at, value)) = fields.get_mut(choice % count)
        && let Some(field) = schema(message).iter().find(|it| tag(it) == *at)
    {
        *value = numbered(field, value, number, choice / count);
    }
    encode(&fields)
}

fn numbered(field: &FieldDescriptorProto, value: &Value, number: usize, choice: usize) -> Value {
    let bytes = match value {
        Value::Number(old) => return Value::Number(old.wrapping_add(number as u64)),
        Value::Bytes(bytes) => bytes,
    };
    let letter = |step: usize| b'A' + u8::try_from(number / step % 26).unwrap();
    Value::Bytes(match field.r#type() {
        Type::Message => numbered_message(field.type_name(), bytes, number, choice),
        Type::String if field.name() == "currency" => vec![letter(676), letter(26), letter(1)],
        Type::String => [bytes.as_slice(), number.to_string().as_bytes()].concat(),
        _ if field.name() == "key" && bytes.len() == 32 && number < 150 => {
            public_key(100 + u32::try_from(number).unwrap()).to_vec()
        }
        _ => {
            let digits = number.to_le_bytes().into_iter().chain(std::iter::repeat(0));
            bytes
                .iter()
                .zip(digits)
                .map(|(byte, digit)| byte ^ digit)
                .collect()
        }
    })
}
