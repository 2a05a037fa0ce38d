//! How messages look in JSON: each is an object, with bytes as lower-case hex and enums by name.
//!
//! Serde's derived code would be compiled for each message and each format, which takes minutes
//! for 600 messages. So a message only lists its fields, and [`read`] and [`mod@write`] walk the list.

mod read;
mod write;

use std::fmt::Debug;

use serde::de::{DeserializeOwned, DeserializeSeed, IntoDeserializer, value};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::v1;

/// A message, or the value of a field.
pub(crate) trait Value {
    fn view(&self) -> View<'_>;
    fn slot(&mut self) -> Slot<'_>;
}

/// A value that is to be written.
pub(crate) enum View<'a> {
    Leaf(LeafView<'a>),
    Bytes(&'a [u8]),
    Optional(&'a dyn Items),
    List(&'a dyn Items),
    Object(&'a dyn Object),
}

/// An empty value that is to be read.
pub(crate) enum Slot<'a> {
    Leaf(LeafSlot<'a>),
    Bytes(&'a mut Vec<u8>),
    Optional(&'a mut dyn Items),
    List(&'a mut dyn Items),
    Object(&'a mut dyn Object),
}

/// A repeated or optional field.
pub(crate) trait Items {
    fn count(&self) -> usize;
    fn item(&self, at: usize) -> &dyn Value;
    /// Adds an empty item.
    fn add(&mut self) -> &mut dyn Value;
}

/// A message, whose fields are numbered as in its layout.
pub(crate) trait Object {
    fn layout(&self) -> &'static Layout;
    fn field(&self, at: usize) -> &dyn Value;
    fn field_mut(&mut self, at: usize) -> &mut dyn Value;
}

pub(crate) struct Layout {
    name: &'static str,
    fields: &'static [&'static str],
    styles: &'static [Style],
}

/// What the type of a field does not say about it.
enum Style {
    Plain,
    OmittedIfEmpty,
    /// An enum, which prost keeps as a number.
    Named {
        name: fn(i32) -> Option<String>,
        number: fn(&str) -> Result<i32, value::Error>,
    },
}

impl Style {
    const fn named<E: TryFrom<i32> + Into<i32> + Debug + DeserializeOwned>() -> Self {
        Self::Named {
            name: |number| Some(format!("{:?}", E::try_from(number).ok()?)),
            number: |name| E::deserialize(spelt(name).into_deserializer()).map(Into::into),
        }
    }
}

/// The types that implement serde's traits themselves. A new oneof needs a line here.
macro_rules! leaves {
    ($($name:ident($type:ty),)*) => {
        #[derive(Serialize)]
        #[serde(untagged)]
        pub(crate) enum LeafView<'a> { $($name(&'a $type)),* }

        pub(crate) enum LeafSlot<'a> { $($name(&'a mut $type)),* }

        impl LeafSlot<'_> {
            fn read<'de, D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
                match self { $(Self::$name(slot) => read::replace(slot, from)),* }
            }
        }

        $(impl Value for $type {
            fn view(&self) -> View<'_> { View::Leaf(LeafView::$name(self)) }
            fn slot(&mut self) -> Slot<'_> { Slot::Leaf(LeafSlot::$name(self)) }
        })*
    };
}

leaves! {
    Bool(bool),
    I32(i32),
    I64(i64),
    U32(u32),
    U64(u64),
    Text(String),
    MachineId(v1::MachineId),
    MemberId(v1::MemberId),
    SiteId(v1::SiteId),
    Sats(v1::Sats),
    SignedSats(v1::SignedSats),
    Decision(Option<v1::decision::Kind>),
    Event(Option<v1::bus_body::Event>),
    NodeChange(Option<v1::node_change::Kind>),
    Notice(Option<v1::sim_notice::Notice>),
    PartnerMessage(Option<v1::partner_letter::Kind>),
    Price(Option<v1::product::Price>),
    Reply(Option<v1::door_reply::Reply>),
    Request(Option<v1::door_request::Request>),
    Sandbox(Option<v1::manifest::Cage>),
}

impl Value for Vec<u8> {
    fn view(&self) -> View<'_> {
        View::Bytes(self)
    }

    fn slot(&mut self) -> Slot<'_> {
        Slot::Bytes(self)
    }
}

impl<T: Value + Default> Value for Vec<T> {
    fn view(&self) -> View<'_> {
        View::List(self)
    }

    fn slot(&mut self) -> Slot<'_> {
        Slot::List(self)
    }
}

impl<T: Value + Default> Items for Vec<T> {
    fn count(&self) -> usize {
        self.len()
    }

    fn item(&self, at: usize) -> &dyn Value {
        &self[at]
    }

    fn add(&mut self) -> &mut dyn Value {
        self.push_mut(T::default())
    }
}

impl<T: Value + Default> Value for Option<T> {
    fn view(&self) -> View<'_> {
        View::Optional(self)
    }

    fn slot(&mut self) -> Slot<'_> {
        Slot::Optional(self)
    }
}

impl<T: Value + Default> Items for Option<T> {
    fn count(&self) -> usize {
        self.as_slice().len()
    }

    fn item(&self, at: usize) -> &dyn Value {
        &self.as_slice()[at]
    }

    fn add(&mut self) -> &mut dyn Value {
        self.insert(T::default())
    }
}

/// Implements serde's traits for a message, from the position, name and style of each field.
macro_rules! object {
    (@style) => { Style::Plain };
    (@style $style:expr) => { $style };
    ($message:ident { $($at:literal $field:ident $(: $style:expr)?),* }) => {
        impl Object for v1::$message {
            fn layout(&self) -> &'static Layout {
                static LAYOUT: Layout = Layout {
                    name: stringify!($message),
                    fields: &[$(stringify!($field)),*],
                    styles: &[$(object!(@style $($style)?)),*],
                };
                &LAYOUT
            }

            fn field(&self, at: usize) -> &dyn Value {
                match at { $($at => &self.$field,)* _ => unreachable!() }
            }

            fn field_mut(&mut self, at: usize) -> &mut dyn Value {
                match at { $($at => &mut self.$field,)* _ => unreachable!() }
            }
        }

        impl Value for v1::$message {
            fn view(&self) -> View<'_> { View::Object(self) }
            fn slot(&mut self) -> Slot<'_> { Slot::Object(self) }
        }

        impl Serialize for v1::$message {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                // A message with an enum field called `view` has a method of that name.
                Value::view(self).serialize(to)
            }
        }

        impl<'de> Deserialize<'de> for v1::$message {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                let mut message = Self::default();
                match Value::slot(&mut message).deserialize(from) {
                    Ok(()) => Ok(message),
                    Err(error) => Err(error),
                }
            }
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/objects.rs"));

/// A value's name as its type has it, from the usual spellings: `in_mempool`,
/// `IN_MEMPOOL` and `inMempool` are `InMempool`.
fn spelt(name: &str) -> String {
    let word = |word: &str| {
        let (first, rest) = word.split_at(word.chars().next().map_or(0, char::len_utf8));
        let shouted = !rest.chars().any(char::is_lowercase);
        let rest = if shouted { &rest.to_lowercase() } else { rest };
        first.to_uppercase() + rest
    };
    name.split(['_', '-', ' ']).map(word).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_found_in_each_usual_spelling() {
        for name in [
            "InMempool",
            "inMempool",
            "in_mempool",
            "IN_MEMPOOL",
            "in-mempool",
        ] {
            assert_eq!(spelt(name), "InMempool", "{name}");
        }
        assert_eq!(spelt("ACTIVE"), "Active");
        assert_eq!(spelt(""), "");
    }

    #[test]
    fn what_is_no_message_is_refused_with_its_cause() {
        for (json, cause) in [
            ("[]", "expected an object"),
            (r#"{"id": "a", "id": "b"}"#, "duplicate field `id`"),
            (r#"{"id": null}"#, "expected a string"),
            (r#"{"key": "0"}"#, "Odd number of digits"),
            (r#"{"roles": "staff"}"#, "expected a sequence"),
            (r#"{"status": "gone"}"#, "unknown variant `Gone`"),
        ] {
            let error = serde_json::from_str::<v1::Member>(json).unwrap_err();
            assert!(error.to_string().contains(cause), "{error}");
        }
    }

    #[test]
    fn an_unknown_enum_value_is_written_as_its_number() {
        let member = v1::Member {
            status: 99,
            ..v1::Member::default()
        };
        assert_eq!(serde_json::to_value(member).unwrap()["status"], 99);
    }
}
