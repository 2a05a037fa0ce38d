//! Encodes ids and amounts exactly as the strings and integers that the `.proto` files declare.
//!
//! prost cannot give a scalar field a type of our own. It can do so for a *group*, a kind of field
//! that proto3 does not have. So `build/types.rs` tells prost that these fields are groups, and
//! that this module is prost. All of it is prost's, except for how a group is encoded.

pub(crate) use prost::*;

use crate::v1::{MachineId, MemberId, Sats, SignedSats, SiteId};
use bytes::{Buf, BufMut};
use encoding::{DecodeContext, WireType};

/// One value on the wire.
pub(crate) trait Scalar: Default + PartialEq {
    fn put(&self, tag: u32, buf: &mut impl BufMut);
    fn size(&self, tag: u32) -> usize;
    fn take(wire: WireType, buf: &mut impl Buf, ctx: DecodeContext) -> Result<Self, DecodeError>;
}

macro_rules! scalars {
    ($($name:ty: $declared:ident),*) => {$(
        impl Scalar for $name {
            fn put(&self, tag: u32, buf: &mut impl BufMut) {
                encoding::$declared::encode(tag, &self.0, buf);
            }

            fn size(&self, tag: u32) -> usize {
                encoding::$declared::encoded_len(tag, &self.0)
            }

            fn take(
                wire: WireType,
                buf: &mut impl Buf,
                ctx: DecodeContext,
            ) -> Result<Self, DecodeError> {
                let mut value = Self::default();
                encoding::$declared::merge(wire, &mut value.0, buf, ctx)?;
                Ok(value)
            }
        }
    )*};
}

scalars!(MachineId: string, MemberId: string, SiteId: string, Sats: uint64, SignedSats: sint64);

/// A plain, `optional` or `repeated` field of such values.
pub(crate) trait Field: Default {
    type Value: Scalar;

    /// The values that are written. A plain field that is empty or zero has none.
    fn written(&self) -> &[Self::Value];

    /// Takes a value that was read.
    fn receive(&mut self, value: Self::Value);

    fn clear(&mut self) {
        *self = Self::default();
    }
}

impl<T: Scalar> Field for T {
    type Value = T;

    fn written(&self) -> &[T] {
        if *self == T::default() {
            &[]
        } else {
            std::slice::from_ref(self)
        }
    }

    fn receive(&mut self, value: T) {
        *self = value;
    }
}

impl<T: Scalar> Field for Option<T> {
    type Value = T;

    fn written(&self) -> &[T] {
        self.as_slice()
    }

    fn receive(&mut self, value: T) {
        *self = Some(value);
    }
}

impl<T: Scalar> Field for Vec<T> {
    type Value = T;

    fn written(&self) -> &[T] {
        self
    }

    fn receive(&mut self, value: T) {
        self.push(value);
    }
}

pub(crate) mod encoding {
    pub(crate) use prost::encoding::*;

    /// What prost's generated code calls for a group.
    pub(crate) mod group {
        use super::{DecodeContext, WireType};
        use crate::codec::{Buf, BufMut, DecodeError, Field, Scalar};

        pub(crate) fn encode(tag: u32, field: &impl Field, buf: &mut impl BufMut) {
            for value in field.written() {
                value.put(tag, buf);
            }
        }

        pub(crate) fn encoded_len(tag: u32, field: &impl Field) -> usize {
            field.written().iter().map(|value| value.size(tag)).sum()
        }

        pub(crate) fn merge(
            _tag: u32,
            wire: WireType,
            field: &mut impl Field,
            buf: &mut impl Buf,
            ctx: DecodeContext,
        ) -> Result<(), DecodeError> {
            field.receive(Scalar::take(wire, buf, ctx)?);
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::v1::{Account, PresentList, Tab};

    /// The bytes of one field, as prost writes the declared type.
    fn text(tag: u32, value: &str) -> Vec<u8> {
        let mut bytes = Vec::new();
        encoding::string::encode(tag, &value.to_owned(), &mut bytes);
        bytes
    }

    fn assert_encoding<M: Message + Default + PartialEq + std::fmt::Debug>(
        message: &M,
        bytes: &[u8],
    ) {
        assert_eq!(message.encode_to_vec(), bytes);
        assert_eq!(message.encoded_len(), bytes.len());
        assert_eq!(&M::decode(bytes).unwrap(), message);
    }

    #[test]
    fn a_plain_field_is_left_out_if_it_is_empty_or_zero() {
        assert_encoding(&Tab::default(), &[]);
        let tab = Tab {
            member_id: "ada".into(),
            credit_limit_sats: Sats(300),
            ..Tab::default()
        };
        assert_encoding(&tab, &[text(1, "ada"), vec![2 << 3, 0xac, 0x02]].concat());
    }

    #[test]
    fn an_optional_zero_and_an_empty_id_in_a_list_are_written() {
        let tab = Tab {
            zero_conf_sats_max: Some(Sats::ZERO),
            ..Tab::default()
        };
        assert_encoding(&tab, &[3 << 3, 0]);
        let list = PresentList {
            member_ids: vec!["ada".into(), MemberId::NONE],
            ..PresentList::default()
        };
        assert_encoding(&list, &[text(1, "ada"), text(1, "")].concat());
    }

    #[test]
    fn a_signed_amount_is_zigzag_encoded() {
        let account = Account {
            balance_sats: SignedSats(-2),
            ..Account::default()
        };
        assert_encoding(&account, &[2 << 3, 3]);
    }

    #[test]
    fn the_last_value_counts_and_a_malformed_one_is_refused() {
        let twice = [text(1, "ada"), text(1, "bob")].concat();
        assert_eq!(Tab::decode(&twice[..]).unwrap().member_id, "bob");
        let (not_utf8, number, group) = (
            &[1 << 3 | 2, 1, 0xff],
            &[1 << 3, 1],
            &[1 << 3 | 3, 1 << 3 | 4],
        );
        for bytes in [&not_utf8[..], number, group] {
            assert!(Tab::decode(bytes).is_err(), "{bytes:?}");
        }
    }

    #[test]
    fn json_has_plain_strings_and_numbers() {
        let json = serde_json::json!({"member_id": "ada", "credit_limit_sats": 300});
        let tab: Tab = serde_json::from_value(json.clone()).unwrap();
        let again = serde_json::to_value(tab).unwrap();
        for field in ["member_id", "credit_limit_sats"] {
            assert_eq!(again[field], json[field]);
        }
    }
}
