//! Reads any message. Missing fields keep their defaults, and unknown ones are ignored.

use std::fmt;

use serde::de::{
    Deserialize, DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor,
};

use super::{Items, LeafSlot, Object, Slot, Style};

/// A function of its own, so that nested messages do not each keep room for every oneof on the stack.
#[inline(never)]
pub(super) fn replace<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    slot: &mut T,
    from: D,
) -> Result<(), D::Error> {
    *slot = T::deserialize(from)?;
    Ok(())
}

impl<'de> DeserializeSeed<'de> for Slot<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        match self {
            Self::Leaf(leaf) => leaf.read(from),
            Self::Bytes(bytes) => {
                *bytes = hex::decode(String::deserialize(from)?).map_err(Error::custom)?;
                Ok(())
            }
            Self::Optional(items) => from.deserialize_option(NextItem(items)),
            Self::List(items) => from.deserialize_seq(List(items)),
            Self::Object(message) => {
                let layout = message.layout();
                from.deserialize_struct(layout.name, layout.fields, Fields(message))
            }
        }
    }
}

/// Adds an item if there is one.
struct NextItem<'a>(&'a mut dyn Items);

impl<'de> DeserializeSeed<'de> for NextItem<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        self.0.add().slot().deserialize(from)
    }
}

impl<'de> Visitor<'de> for NextItem<'_> {
    type Value = ();

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("option")
    }

    fn visit_none<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_some<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        self.deserialize(from)
    }
}

struct List<'a>(&'a mut dyn Items);

impl<'de> Visitor<'de> for List<'_> {
    type Value = ();

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("a sequence")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while items.next_element_seed(NextItem(self.0))?.is_some() {}
        Ok(())
    }
}

struct Fields<'a>(&'a mut dyn Object);

impl<'de> Visitor<'de> for Fields<'_> {
    type Value = ();

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let layout = self.0.layout();
        let mut seen = vec![false; layout.fields.len()];
        while let Some(key) = map.next_key::<String>()? {
            let Some(at) = layout.fields.iter().position(|name| *name == key) else {
                map.next_value::<IgnoredAny>()?;
                continue;
            };
            if std::mem::replace(&mut seen[at], true) {
                return Err(Error::duplicate_field(layout.fields[at]));
            }
            map.next_value_seed(Field(&layout.styles[at], self.0.field_mut(at).slot()))?;
        }
        Ok(())
    }
}

struct Field<'a>(&'a Style, Slot<'a>);

impl<'de> DeserializeSeed<'de> for Field<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        match self {
            Self(Style::Named { number, .. }, Slot::Leaf(LeafSlot::I32(slot))) => {
                *slot = number(&String::deserialize(from)?).map_err(Error::custom)?;
                Ok(())
            }
            Self(_, slot) => slot.deserialize(from),
        }
    }
}
