//! Implements `Texts` for every message, and checks that actions declare who can read their texts.

use protox::prost_reflect::{DescriptorPool, FieldDescriptor, Kind, MessageDescriptor};

use crate::types;

/// The variant of `Privacy` that a field declares.
fn privacy(field: &FieldDescriptor) -> &'static str {
    let option = field
        .parent_pool()
        .get_extension_by_name("dctrl.v1.privacy");
    match option.and_then(|option| field.options().get_extension(&option).as_enum_number()) {
        Some(1) => "Public",
        Some(2) => "Personal",
        Some(3) => "Group",
        _ => "Unspecified",
    }
}

/// Whether a field is encrypted.
pub(crate) fn is_private(field: &FieldDescriptor) -> bool {
    matches!(privacy(field), "Personal" | "Group")
}

/// Whether an action's payload has a field that is encrypted, at any depth.
///
/// # Errors
/// A text field that is not an id and does not say who can read it.
pub(crate) fn check_action(payload: &MessageDescriptor) -> Result<bool, String> {
    let (mut all, mut next, mut has_personal) = (vec![payload.clone()], 0, false);
    while let Some(message) = all.get(next).cloned() {
        next += 1;
        for field in message.fields() {
            let is_id = matches!(field.name().rsplit('_').next(), Some("id" | "ids"));
            match (field.kind(), privacy(&field)) {
                (Kind::Message(inner), _) if !all.contains(&inner) => all.push(inner),
                (Kind::String, "Personal" | "Group") => has_personal = true,
                (Kind::String, "Unspecified") if !is_id => {
                    let name = field.full_name();
                    return Err(format!(
                        "{name} needs [(privacy) = PERSONAL] or [(privacy) = PUBLIC]"
                    ));
                }
                _ => {}
            }
        }
    }
    Ok(has_personal)
}

/// Rust that implements `Texts` for all messages of the project, and lists the encrypted fields.
pub(crate) fn visitors(pool: &DescriptorPool) -> String {
    let (mut rust, mut private) = (Vec::new(), Vec::new());
    for message in pool
        .all_messages()
        .filter(|one| one.package_name() == "dctrl.v1")
    {
        let body: String = message
            .fields()
            .filter_map(|field| statement(&field))
            .collect();
        let visit = if body.is_empty() { "_" } else { "visit" };
        rust.push(format!(
            "impl Texts for crate::v1::{} {{\n    \
             fn texts(&mut self, {visit}: &mut Visit<'_>) {{\n{body}    }}\n}}\n",
            message.name()
        ));
        let fields = message.fields().filter(is_private);
        private.extend(fields.map(|one| (message.name().to_owned(), one.name().to_owned())));
    }
    rust.push(format!(
        "/// The fields that are encrypted, each with its message.\n\
         pub const PRIVATE_FIELDS: &[(&str, &str)] = &{private:?};\n"
    ));
    rust.concat()
}

/// The statement that visits one field, if it is or has a text.
fn statement(field: &FieldDescriptor) -> Option<String> {
    let (message, name) = (field.parent_message().name(), field.name());
    let declared = field.field_descriptor_proto();
    let oneof = field
        .containing_oneof()
        .filter(|_| !declared.proto3_optional());
    let call = match field.kind() {
        Kind::String if oneof.is_some() || !types::is_id(message, declared) => format!(
            "visit(&TextField {{ message: {message:?}, name: {name:?}, privacy: Privacy::{} }}, one)",
            privacy(field)
        ),
        Kind::Message(_) => "one.texts(visit)".to_owned(),
        _ => return None,
    };
    let head = if let Some(oneof) = oneof {
        let (module, choice) = (snake_case(message), oneof.name());
        let (kind, variant) = (camel_case(choice), camel_case(name));
        format!("if let Some(crate::v1::{module}::{kind}::{variant}(one)) = &mut self.r#{choice}")
    } else if field.is_list() {
        format!("for one in &mut self.r#{name}")
    } else if field.supports_presence() {
        format!("if let Some(one) = &mut self.r#{name}")
    } else {
        format!("let one = &mut self.r#{name};")
    };
    Some(format!("        {head} {{ {call}; }}\n"))
}

fn camel_case(name: &str) -> String {
    let capitalised = |word: &str| word[..1].to_uppercase() + &word[1..];
    name.split('_').map(capitalised).collect()
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}
