//! Lists the fields of each message for `src/json.rs`.

use protox::prost_reflect::{
    DescriptorPool, FieldDescriptor, Kind, MessageDescriptor, OneofDescriptor,
};

fn messages(pool: &DescriptorPool) -> impl Iterator<Item = MessageDescriptor> {
    pool.all_messages()
        .filter(|it| it.package_name() == "dctrl.v1")
}

fn oneofs(message: &MessageDescriptor) -> impl Iterator<Item = OneofDescriptor> {
    message.oneofs().filter(|it| !it.is_synthetic())
}

/// Enums and oneofs are few, and use serde's derived code.
pub(crate) fn derive_for_enums(config: &mut prost_build::Config, pool: &DescriptorPool) {
    let derive = "#[derive(serde::Serialize, serde::Deserialize)]";
    for one in pool.all_enums() {
        config.type_attribute(format!(".{}", one.full_name()), derive);
    }
    for message in messages(pool) {
        for oneof in oneofs(&message) {
            let attributes = format!("{derive} #[serde(rename_all = \"snake_case\")]");
            config.type_attribute(format!(".{}", oneof.full_name()), attributes);
        }
    }
}

/// A call of `object!` for each message. As in the structs, oneofs come last.
pub(crate) fn objects(pool: &DescriptorPool) -> String {
    let object = |message: MessageDescriptor| {
        let is_plain =
            |it: &FieldDescriptor| it.containing_oneof().is_none_or(|it| it.is_synthetic());
        let mut plain = Vec::from_iter(message.fields().filter(is_plain));
        let declared = &message.descriptor_proto().field;
        plain.sort_by_key(|field| declared.iter().position(|it| it.name() == field.name()));
        let fields = plain
            .iter()
            .map(field)
            .chain(oneofs(&message).map(|it| it.name().to_owned()));
        let fields = Vec::from_iter(fields.enumerate().map(|(at, it)| format!("{at} {it}")));
        format!("object!({} {{ {} }});\n", message.name(), fields.join(", "))
    };
    messages(pool).map(object).collect()
}

fn field(field: &FieldDescriptor) -> String {
    let name = field.name();
    match field.kind() {
        // Nested enums occur only in options, which are in no JSON.
        Kind::Enum(one) if !field.is_list() && one.parent_message().is_none() => {
            format!("{name}: Style::named::<v1::{}>()", one.name())
        }
        // A genesis file without any stays as earlier releases wrote it.
        _ if name == "pinned_headers" => format!("{name}: Style::OmittedIfEmpty"),
        _ if matches!(
            (field.parent_message().name(), name),
            ("Refusal" | "RefusalArgument", "reason" | "arguments")
                | ("SubmitReply", "refusal_proof")
        ) =>
        {
            format!("{name}: Style::OmittedIfEmpty")
        }
        _ => name.to_owned(),
    }
}
