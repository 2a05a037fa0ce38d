//! The table of the fields that people fill in, as Rust, from the option `(field)`.

use protox::prost_reflect::{
    DescriptorPool, DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, Value,
};

use crate::{actions, types};

/// Rust that defines `MESSAGES`: each message with its described fields, at any depth.
///
/// # Errors
/// A field without a label.
pub(crate) fn table(pool: &DescriptorPool) -> Result<String, String> {
    let mut rows = Vec::new();
    for message in pool.all_messages() {
        let is_action = actions::is_action(&message);
        if is_action || message.fields().any(|field| info(&field).is_some()) {
            let fields = fields(&message, "")?;
            rows.push(format!("({:?}, &[{}]),\n", message.name(), fields.concat()));
        }
    }
    Ok(format!(
        "const MESSAGES: &[(&str, &[Field])] = &[\n{}];\n",
        rows.concat()
    ))
}

pub(crate) fn info(field: &FieldDescriptor) -> Option<DynamicMessage> {
    let option = field
        .parent_pool()
        .get_extension_by_name("dctrl.v1.field")?;
    let options = field.options();
    let info = options.get_extension(&option).as_message().cloned();
    info.filter(|_| options.has_extension(&option))
}

/// `prefix` is the path of `message` in the JSON of the outermost message.
fn fields(message: &MessageDescriptor, prefix: &str) -> Result<Vec<String>, String> {
    let mut rows = Vec::new();
    for field in message.fields() {
        let oneof = field.containing_oneof().filter(|it| !it.is_synthetic());
        let oneof = oneof.map(|it| format!("{}.", it.name()));
        let path = format!("{prefix}{}{}", oneof.unwrap_or_default(), field.name());
        match (info(&field), field.kind()) {
            (Some(info), _) => rows.push(row(&field, &info, &path)?),
            (None, Kind::Message(inner)) if !field.is_list() => {
                rows.extend(fields(&inner, &format!("{path}."))?);
            }
            _ => {}
        }
    }
    Ok(rows)
}

fn row(field: &FieldDescriptor, info: &DynamicMessage, path: &str) -> Result<String, String> {
    let value = |name| info.get_field_by_name(name).map(|it| it.into_owned());
    let text = |name| value(name).and_then(|it| Some(it.as_str()?.to_owned()));
    let [label, help, default] =
        ["label", "help", "default"].map(|it| text(it).unwrap_or_default());
    if label.is_empty() {
        return Err(format!("{} has no label", field.full_name()));
    }
    let choices = value("choices");
    let choices = choices.iter().filter_map(Value::as_list).flatten();
    let choices: Vec<&str> = choices.filter_map(Value::as_str).collect();
    let kind = match actions::variants(info, "kind")?.concat().as_str() {
        "Automatic" => automatic_kind(field).to_owned(),
        kind => kind.to_owned(),
    };
    Ok(format!(
        "Field {{ path: {path:?}, id: \"{}-{}\", label: {label:?}, help: {help:?}, \
         kind: Kind::{kind}, default: {default:?}, is_required: {}, is_list: {}, \
         choices: &{choices:?} }},\n",
        field.parent_message().name(),
        field.name(),
        value("required") == Some(Value::Bool(true)),
        field.is_list(),
    ))
}

fn automatic_kind(field: &FieldDescriptor) -> &'static str {
    let name = field.name();
    let message = field.parent_message().name();
    match (
        types::value_type(message, field.field_descriptor_proto()),
        field.kind(),
    ) {
        (Some("MemberId"), _) => "Member",
        (Some("SiteId"), _) => "Site",
        (Some("MachineId"), _) => "Machine",
        (Some("Sats"), _) => "Sats",
        (_, Kind::Bool) => "Switch",
        (_, Kind::Bytes) => "Hex",
        (_, Kind::Message(_)) => "Json",
        (_, Kind::String) if name == "product_id" => "Product",
        (_, Kind::String) if name == "id" || name.ends_with("_id") => "Id",
        (_, Kind::String) if name.ends_with("_on") => "Day",
        (_, Kind::String | Kind::Enum(_)) => "Text",
        _ => "Number",
    }
}
