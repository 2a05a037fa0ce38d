//! Generates the table of actions from the `(action)` option of each payload.

use std::fmt::Write;

use protox::prost_reflect::{
    DescriptorPool, DynamicMessage, ExtensionDescriptor, MessageDescriptor, ReflectMessage, Value,
};

/// Generates `ACTIONS`, sorted by name, and a `Payload` implementation for each payload.
///
/// # Errors
/// If an option is incomplete, or two actions have the same name.
pub(crate) fn table(pool: &DescriptorPool) -> Result<String, String> {
    let option = pool
        .get_extension_by_name("dctrl.v1.action")
        .ok_or("there is no option `(action)`")?;
    let mut rows = Vec::new();
    for message in pool.all_messages() {
        rows.extend(row(&option, &message)?);
    }
    rows.sort();
    if let Some(pair) = rows.windows(2).find(|pair| pair[0].0 == pair[1].0) {
        return Err(format!("two actions have the name {}", pair[0].0));
    }
    // The table is a static, or each crate that uses it would compile all its functions again.
    let mut rust = format!(
        "/// All actions, by name.\npub const ACTIONS: &[Description; {0}] = &TABLE;\n\
         static TABLE: [Description; {0}] = [\n",
        rows.len()
    );
    for (_, _, description) in &rows {
        rust += description;
    }
    rust += "];\n";
    for (at, (_, payload, _)) in rows.iter().enumerate() {
        let made = write!(
            rust,
            "impl Payload for crate::v1::{payload} {{\n    \
             const ACTION: &'static Description = &ACTIONS[{at}];\n}}\n"
        );
        made.map_err(|error| error.to_string())?;
    }
    Ok(rust)
}

/// Whether a message is the payload of an action.
pub(crate) fn is_action(message: &MessageDescriptor) -> bool {
    let option = message
        .parent_pool()
        .get_extension_by_name("dctrl.v1.action");
    option.is_some_and(|option| message.options().has_extension(&option))
}

/// Name, payload and description, where the message is an action's payload.
fn row(
    option: &ExtensionDescriptor,
    message: &MessageDescriptor,
) -> Result<Option<(String, String, String)>, String> {
    let payload = message.name();
    let options = message.options();
    if !options.has_extension(option) {
        return Ok(None);
    }
    let declared = options.get_extension(option);
    let declared = declared
        .as_message()
        .ok_or("the option `(action)` is a message")?;
    let text = |field| match declared.get_field_by_name(field).as_deref() {
        Some(Value::String(text)) if !text.is_empty() => Ok(text.clone()),
        _ => Err(format!("{payload} has no {field}")),
    };
    let roles = variants(declared, "signers")?;
    if roles.is_empty() || roles.iter().any(|role| role == "Unspecified") {
        return Err(format!("{payload} does not say who may sign it"));
    }
    let is_members = |role: &String| !["Node", "Machine", "Invited"].contains(&role.as_str());
    if roles.iter().any(is_members) == variants(declared, "origins")?.is_empty() {
        return Err(format!(
            "{payload} needs the option `origins` if, and only if, members sign it"
        ));
    }
    let list = |field, kind: &str| {
        let all = variants(declared, field)?.into_iter();
        Ok::<_, String>(Vec::from_iter(all.map(|one| format!("{kind}::{one}"))).join(", "))
    };
    let [since_rules, wait_s] = ["since_rules", "wait_s"].map(|field| {
        let value = declared.get_field_by_name(field);
        value.and_then(|it| it.as_u32()).unwrap_or(0)
    });
    let is_trace = declared.get_field_by_name("is_trace").as_deref() == Some(&Value::Bool(true));
    let has_personal_texts = crate::texts::check_action(message)?;
    let description = format!(
        "    Description {{\n        name: {name:?},\n        payload: {payload:?},\n        \
         signers: &[{roles}],\n        retention: Retention::{retention},\n        \
         permission: Permission::{permission},\n        \
         since_rules: {since_rules},\n        summary: {summary:?},\n        example: {example:?},\n        \
         origins: &[{origins}], open_to: &[{open_to}], tags: &[{tags}], readers: {readers},\n        \
         wait_ms: {wait_ms}, is_trace: {is_trace},\n        has_personal_texts: {has_personal_texts},\n        \
         texts: crate::payload::texts::<crate::v1::{payload}>,\n        \
         decode: crate::payload::decode::<crate::v1::{payload}>,\n        \
         encode: crate::payload::encode::<crate::v1::{payload}>,\n    }},\n",
        name = text("name")?,
        wait_ms = wait_s * 1000,
        roles = list("signers", "Role")?,
        origins = list("origins", "crate::v1::CredentialOrigin")?,
        open_to = list("open_to", "Restricted")?,
        tags = list("tags", "Tag")?,
        readers = readers(message, declared, has_personal_texts)?,
        retention = variants(declared, "retention")?.concat(),
        permission = variants(declared, "permission")?.concat(),
        summary = text("summary")?,
        example = text("example")?,
    );
    Ok(Some((text("name")?, payload.to_owned(), description)))
}

/// The `DeclaredReaders` of an action. Its fields' paths become code, so the compiler checks them.
fn readers(
    payload: &MessageDescriptor,
    declared: &DynamicMessage,
    has_personal_texts: bool,
) -> Result<String, String> {
    let (name, texts) = (payload.name(), declared.get_field_by_name("texts"));
    let texts = texts
        .as_deref()
        .and_then(Value::as_message)
        .ok_or("the option `texts` is a message")?;
    let kind = variants(texts, "readers")?.concat();
    if has_personal_texts == (kind == "Unspecified") {
        return Err(format!(
            "{name} needs the option `texts` if, and only if, it has a personal field"
        ));
    }
    let getter = |field| match texts.get_field_by_name(field).as_deref() {
        Some(Value::String(path)) if !path.is_empty() => format!(
            "Some(|bytes| Some(crate::v1::{name}::decode(bytes).ok()?.{}))",
            path.replace('.', "?.")
        ),
        _ => "None".to_owned(),
    };
    let (site, member) = (getter("site_field"), getter("member_field"));
    Ok(format!(
        "DeclaredReaders {{ kind: Readers::{kind}, site: {site}, member: {member} }}"
    ))
}

/// The values of an enum field, or of a list of them, as Rust names them.
pub(crate) fn variants(declared: &DynamicMessage, field: &str) -> Result<Vec<String>, String> {
    let missing = || format!("the option `(action)` has no enum {field}");
    let descriptor = declared.descriptor().get_field_by_name(field);
    let kind = descriptor.ok_or_else(missing)?.kind();
    let names = kind.as_enum().ok_or_else(missing)?;
    let values = match declared.get_field_by_name(field).as_deref() {
        Some(Value::List(values)) => values.clone(),
        Some(value) => vec![value.clone()],
        None => Vec::new(),
    };
    let variant = |value: &Value| {
        let value = names.get_value(value.as_enum_number()?)?;
        Some(value.name().split('_').map(capitalised).collect())
    };
    let variants: Option<Vec<String>> = values.iter().map(variant).collect();
    variants.ok_or_else(missing)
}

fn capitalised(word: &str) -> String {
    let (first, rest) = word.split_at(1);
    first.to_owned() + &rest.to_lowercase()
}
