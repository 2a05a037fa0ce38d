//! Writes any message.

use serde::ser::{Serialize, SerializeStruct, Serializer};

use super::{LeafView, Object, Style, View};

impl Serialize for View<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Leaf(leaf) => leaf.serialize(to),
            Self::Bytes(bytes) => to.serialize_str(&hex::encode(bytes)),
            Self::Optional(items) if items.count() == 0 => to.serialize_none(),
            Self::Optional(items) => to.serialize_some(&items.item(0).view()),
            Self::List(items) => to.collect_seq((0..items.count()).map(|at| items.item(at).view())),
            Self::Object(message) => object(*message, to),
        }
    }
}

fn object<S: Serializer>(message: &dyn Object, to: S) -> Result<S::Ok, S::Error> {
    let layout = message.layout();
    let mut object = to.serialize_struct(layout.name, layout.fields.len())?;
    for (at, key) in layout.fields.iter().enumerate() {
        let value = message.field(at).view();
        match (&layout.styles[at], &value) {
            (Style::OmittedIfEmpty, View::List(items) | View::Optional(items))
                if items.count() == 0 =>
            {
                object.skip_field(key)
            }
            (Style::OmittedIfEmpty, View::Leaf(LeafView::Text(text))) if text.is_empty() => {
                object.skip_field(key)
            }
            (Style::Named { name, .. }, View::Leaf(LeafView::I32(number))) => {
                match name(**number) {
                    Some(name) => object.serialize_field(key, &name),
                    None => object.serialize_field(key, &value),
                }
            }
            _ => object.serialize_field(key, &value),
        }?;
    }
    object.end()
}
