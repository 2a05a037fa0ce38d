//! Reads the comments and fields of each message from the compiled `.proto` files, for use in
//! documentation.

mod page;
mod schema;
mod service;

use std::collections::BTreeMap;

use prost::Message as _;
use prost_types::{
    DescriptorProto, FieldDescriptorProto, FileDescriptorProto, FileDescriptorSet,
    field_descriptor_proto::{Label, Type},
};
use serde::Serialize;

use crate::DESCRIPTORS;

pub use page::{actions, protocol_versions};
pub use schema::schemas;
pub use service::{Method, methods};

/// Field number of `message_type` in a file's descriptor, in source paths.
const MESSAGE: i32 = 4;
/// Field number of `field` in a message's descriptor, in source paths.
const FIELD: i32 = 2;

/// A message of the contract.
#[derive(Clone, Debug, Serialize)]
pub struct Message {
    /// The comment above it, as one paragraph.
    pub doc: String,
    /// In the order of the file.
    pub fields: Vec<Field>,
}

/// A field of a message.
#[derive(Clone, Debug, Serialize)]
pub struct Field {
    /// Such as `machine_id`, or `price.price_sats` if one of several is meant.
    pub name: String,
    /// Such as `uint32` or `list of Outpoint`.
    pub kind: String,
    /// The comment above or next to it, as one paragraph.
    pub doc: String,
}

/// The messages of package `dctrl.v1` by name, excluding nested ones.
///
/// # Panics
/// Never, because the build generates the descriptors.
#[must_use]
pub fn messages() -> BTreeMap<String, Message> {
    let set = FileDescriptorSet::decode(DESCRIPTORS).expect("the build wrote it");
    let ours = set.file.iter().filter(|file| file.package() == "dctrl.v1");
    ours.flat_map(messages_of).collect()
}

fn messages_of(file: &FileDescriptorProto) -> Vec<(String, Message)> {
    let all = file.message_type.iter().zip(0..);
    all.map(|(message, index)| {
        let shown = Message {
            doc: comment(file, &[MESSAGE, index]),
            fields: fields(file, message, index),
        };
        (message.name().to_owned(), shown)
    })
    .collect()
}

/// A field's comment, and whether it is encrypted.
fn field_doc(file: &FileDescriptorProto, message: &DescriptorProto, index: i32, at: i32) -> String {
    let doc = comment(file, &[MESSAGE, index, FIELD, at]);
    let name = message.field[at.unsigned_abs() as usize].name();
    if !crate::text::PRIVATE_FIELDS.contains(&(message.name(), name)) {
        return doc;
    }
    format!("{doc} Stored encrypted.").trim_start().to_owned()
}

fn fields(file: &FileDescriptorProto, message: &DescriptorProto, index: i32) -> Vec<Field> {
    let all = message.field.iter().zip(0..);
    all.map(|(field, at)| Field {
        name: name(message, field),
        kind: kind(field),
        doc: field_doc(file, message, index, at),
    })
    .collect()
}

/// As JSON has it: what excludes others stands below the name of the choice.
fn name(message: &DescriptorProto, field: &FieldDescriptorProto) -> String {
    let choice = field.oneof_index.filter(|_| !field.proto3_optional());
    let choice = choice.and_then(|at| message.oneof_decl.get(usize::try_from(at).ok()?));
    match choice {
        Some(choice) => format!("{}.{}", choice.name(), field.name()),
        None => field.name().to_owned(),
    }
}

fn kind(field: &FieldDescriptorProto) -> String {
    let one = match field.r#type() {
        Type::Message | Type::Enum => {
            let name = field.type_name().rsplit('.').next();
            name.unwrap_or_default().to_owned()
        }
        scalar => {
            let name = scalar.as_str_name().trim_start_matches("TYPE_");
            name.to_lowercase()
        }
    };
    match field.label() {
        Label::Repeated => format!("list of {one}"),
        _ => one,
    }
}

/// The comment above or next to what stands at `path`, as one paragraph.
fn comment(file: &FileDescriptorProto, path: &[i32]) -> String {
    let mut locations = file.source_code_info.iter().flat_map(|info| &info.location);
    let Some(location) = locations.find(|one| one.path == path) else {
        return String::new();
    };
    let above = location.leading_comments();
    let text = if above.is_empty() {
        location.trailing_comments()
    } else {
        above
    };
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
