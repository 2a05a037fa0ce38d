//! How messages look in JSON: each is an object, with bytes as lower-case hex and enums by name.

use std::fmt;

use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer, forward_to_deserialize_any};

/// Implements serde's traits for messages, by the functions that were derived for them.
macro_rules! objects {
    ($($message:ident),*) => {$(
        impl Serialize for crate::v1::$message {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                Self::serialize(self, to)
            }
        }

        impl<'de> Deserialize<'de> for crate::v1::$message {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                Self::deserialize(ObjectOnly(from))
            }
        }
    )*};
}

include!(concat!(env!("OUT_DIR"), "/objects.rs"));

/// Wraps a deserializer and its visitor, so that a message is read from an object only. Derived
/// code also accepts a list, and assigns its items to the fields in order.
struct ObjectOnly<T>(T);

impl<'de, D: Deserializer<'de>> Deserializer<'de> for ObjectOnly<D> {
    type Error = D::Error;

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_struct(name, fields, ObjectOnly(visitor))
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
        self.0.deserialize_any(ObjectOnly(visitor))
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map enum identifier ignored_any
    }
}

impl<'de, V: Visitor<'de>> Visitor<'de> for ObjectOnly<V> {
    type Value = V::Value;

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<V::Value, A::Error> {
        self.0.visit_map(map)
    }
}

pub(crate) mod hex_bytes {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub(crate) fn serialize<S: Serializer>(bytes: &[u8], to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&hex::encode(bytes))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<u8>, D::Error> {
        let text = String::deserialize(from)?;
        hex::decode(text).map_err(D::Error::custom)
    }
}

pub(crate) mod hex_list {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub(crate) fn serialize<S: Serializer>(list: &[Vec<u8>], to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(list.iter().map(hex::encode))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Vec<Vec<u8>>, D::Error> {
        let list = Vec::<String>::deserialize(from)?;
        list.into_iter()
            .map(|text| hex::decode(text).map_err(D::Error::custom))
            .collect()
    }
}

/// A protobuf enum field, which prost keeps as a number, by its name.
#[allow(
    non_camel_case_types,
    reason = "reads as a module in the generated attribute"
)]
pub(crate) struct named<E>(std::marker::PhantomData<E>);

impl<E> named<E>
where
    E: TryFrom<i32> + Into<i32> + Serialize + for<'de> Deserialize<'de>,
{
    pub(crate) fn serialize<S: Serializer>(value: &i32, to: S) -> Result<S::Ok, S::Error> {
        match E::try_from(*value) {
            Ok(known) => known.serialize(to),
            Err(_) => to.serialize_i32(*value),
        }
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<i32, D::Error> {
        let name = serde::de::value::StringDeserializer::new(spelt(&String::deserialize(from)?));
        E::deserialize(name).map(Into::into)
    }
}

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
}
