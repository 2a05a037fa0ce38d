//! The messages as JSON Schema, for OpenAPI 3.1.

use prost::Message as _;
use prost_types::{
    DescriptorProto, EnumDescriptorProto, FieldDescriptorProto, FileDescriptorProto,
    FileDescriptorSet,
    field_descriptor_proto::{Label, Type},
};
use serde_json::{Map, Value, json};

use super::{FIELD, MESSAGE, comment};
use crate::DESCRIPTORS;

/// Field number of `enum_type` in a file's descriptor, in source paths.
const ENUM: i32 = 5;

/// What the files describe themselves with. Of that, JSON has only the origins of credentials.
const OPTIONS: &str = "dctrl/v1/options.proto";

/// The messages and enums of package `dctrl.v1` by name, as they look in JSON. What
/// refers to one does so as `#/components/schemas/NAME`.
///
/// # Panics
/// Never, because the build generates the descriptors.
#[must_use]
pub fn schemas() -> Map<String, Value> {
    let set = FileDescriptorSet::decode(DESCRIPTORS).expect("the build wrote it");
    let ours = set.file.iter().filter(|file| file.package() == "dctrl.v1");
    let mut schemas = Map::new();
    for file in ours {
        let is_in_json = |name: &str| file.name() != OPTIONS || name == "CredentialOrigin";
        let messages = file.message_type.iter().zip(0..);
        for (message, at) in messages.filter(|(it, _)| is_in_json(it.name())) {
            schemas.insert(message.name().to_owned(), of_message(file, message, at));
        }
        let enums = file.enum_type.iter().zip(0..);
        for (names, at) in enums.filter(|(it, _)| is_in_json(it.name())) {
            let schema = described(of_enum(names), &comment(file, &[ENUM, at]));
            schemas.insert(names.name().to_owned(), schema);
        }
    }
    schemas
}

fn of_message(file: &FileDescriptorProto, message: &DescriptorProto, at: i32) -> Value {
    let mut properties = Map::new();
    for (field, number) in message.field.iter().zip(0..) {
        let doc = comment(file, &[MESSAGE, at, FIELD, number]);
        let schema = described(of_field(field), &doc);
        match choice(message, field) {
            Some(choice) => {
                let entry = properties
                    .entry(choice)
                    .or_insert_with(|| json!({"anyOf": [{"type": "null"}]}));
                let one = field.name();
                let required = [one];
                let object = json!({
                    "type": "object", "properties": {one: schema}, "required": required,
                });
                if let Some(all) = entry["anyOf"].as_array_mut() {
                    all.push(object);
                }
            }
            None => {
                properties.insert(field.name().to_owned(), schema);
            }
        }
    }
    let schema = json!({"type": "object", "properties": properties});
    described(schema, &comment(file, &[MESSAGE, at]))
}

/// The name of the choice that a field is one of.
fn choice(message: &DescriptorProto, field: &FieldDescriptorProto) -> Option<String> {
    let at = field.oneof_index.filter(|_| !field.proto3_optional())?;
    let choice = message.oneof_decl.get(usize::try_from(at).ok()?)?;
    Some(choice.name().to_owned())
}

fn of_field(field: &FieldDescriptorProto) -> Value {
    let one = match field.r#type() {
        Type::Message | Type::Enum => {
            let name = field.type_name().rsplit('.').next().unwrap_or_default();
            json!({"$ref": format!("#/components/schemas/{name}")})
        }
        Type::Bool => json!({"type": "boolean"}),
        Type::String => json!({"type": "string"}),
        Type::Bytes => json!({"type": "string", "pattern": "^([0-9a-fA-F]{2})*$"}),
        Type::Uint32 => json!({"type": "integer", "minimum": 0, "maximum": u32::MAX}),
        Type::Uint64 => json!({"type": "integer", "minimum": 0, "maximum": u64::MAX}),
        _ => json!({"type": "integer"}),
    };
    let may_be_missing = field.proto3_optional() || field.r#type() == Type::Message;
    match field.label() {
        Label::Repeated => json!({"type": "array", "items": one}),
        _ if may_be_missing && field.oneof_index.is_none() || field.proto3_optional() => {
            json!({"anyOf": [one, {"type": "null"}]})
        }
        _ => one,
    }
}

fn of_enum(names: &EnumDescriptorProto) -> Value {
    let values = names.value.iter().map(|value| {
        let name = spelt(&value.name().to_lowercase());
        // The generated types leave the name of the enum out if it comes first.
        let short = name.strip_prefix(names.name());
        let short = short.filter(|rest| rest.starts_with(|first: char| first.is_uppercase()));
        short.unwrap_or(&name).to_owned()
    });
    json!({"type": "string", "enum": values.collect::<Vec<_>>()})
}

/// `price_sats` as `PriceSats`.
fn spelt(name: &str) -> String {
    let word = |word: &str| {
        let (first, rest) = word.split_at(word.chars().next().map_or(0, char::len_utf8));
        first.to_uppercase() + rest
    };
    name.split('_').map(word).collect()
}

/// With words for people, if there are any. They may also stand next to a reference.
fn described(mut schema: Value, doc: &str) -> Value {
    if !doc.is_empty() {
        schema["description"] = doc.into();
    }
    schema
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::v1::{BusBody, Product, Stage, Vend, VendChanged, bus_body::Event, product::Price};

    #[test]
    fn a_message_looks_as_its_schema_says() {
        let all = schemas();
        let vend = serde_json::to_value(Vend::default()).unwrap();
        let properties = all["Vend"]["properties"].as_object().unwrap();
        let names = |map: &Map<String, Value>| -> Vec<String> {
            let mut names: Vec<_> = map.keys().cloned().collect();
            names.sort();
            names
        };
        assert_eq!(names(vend.as_object().unwrap()), names(properties));
        let stages = all["Stage"]["enum"].as_array().unwrap();
        assert!(
            stages.contains(&serde_json::to_value(Stage::Final).unwrap()),
            "{stages:?}"
        );
    }

    #[test]
    fn one_of_several_stands_below_the_name_of_the_choice() {
        let all = schemas();
        let has = |message: &str, choice: &str, value: Value| {
            let name = value[choice].as_object().unwrap().keys().next().unwrap();
            let choices = all[message]["properties"][choice]["anyOf"]
                .as_array()
                .unwrap();
            assert!(
                choices.iter().any(|one| one["required"][0] == **name),
                "{name}"
            );
        };
        let product = Product {
            price: Some(Price::PriceSats(7)),
            ..Product::default()
        };
        has("Product", "price", serde_json::to_value(product).unwrap());
        let body = BusBody {
            event: Some(Event::Vend(VendChanged::default())),
            ..BusBody::default()
        };
        has("BusBody", "event", serde_json::to_value(body).unwrap());
    }
}
