//! Compiles the .proto files with protox, so that no protoc is needed, gives
//! every message serde derives (bytes as lower-case hex, enums by name), gives ids
//! and amounts their types, makes the tables of actions and of described fields, and lets
//! every message list its text fields.

mod actions;
mod fields;
mod texts;
mod types;

use std::{env, fs, path::PathBuf};

use prost_types::{
    DescriptorProto, FileDescriptorProto, FileDescriptorSet,
    field_descriptor_proto::{Label, Type},
};
use protox::{Compiler, prost_reflect::DescriptorPool};

/// Where the project's own files are, below the folder that imports start from.
const FOLDER: &str = "dctrl/v1";
/// What the others import to describe themselves; it is in no JSON.
const OPTIONS: &str = "dctrl/v1/options.proto";

/// The files of the contract, by name.
fn files() -> std::io::Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(format!("proto/{FOLDER}"))? {
        files.push(format!("{FOLDER}/{}", entry?.file_name().to_string_lossy()));
    }
    files.sort();
    Ok(files)
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed=proto");
    println!("cargo::rerun-if-changed=build");
    let mut compiler = Compiler::new(["proto"])?;
    compiler.include_source_info(true).include_imports(true);
    let files = files()?;
    compiler.open_files(&files)?;
    let out = PathBuf::from(env::var("OUT_DIR")?);
    // Only this encoding has the options of the project's own.
    let encoded = compiler.encode_file_descriptor_set();
    fs::write(out.join("descriptors.bin"), encoded)?;
    let table = actions::table(&compiler.descriptor_pool())?;
    fs::write(out.join("actions.rs"), table)?;
    let fields = fields::table(&compiler.descriptor_pool())?;
    fs::write(out.join("fields.rs"), fields)?;
    fs::write(
        out.join("texts.rs"),
        texts::visitors(&compiler.descriptor_pool()),
    )?;

    fs::write(out.join("objects.rs"), objects(&compiler.descriptor_pool()))?;

    let mut descriptors = compiler.file_descriptor_set();
    let mut config = prost_build::Config::new();
    config
        .out_dir(&out)
        .type_attribute(".", "#[derive(serde::Serialize, serde::Deserialize)]")
        // The derived code becomes inherent functions, which `json::objects!` wraps.
        .message_attribute(".", "#[serde(default, remote = \"Self\")]");
    let ours = |file: &&FileDescriptorProto| {
        file.name() != OPTIONS && files.iter().any(|ours| ours == file.name())
    };
    for file in descriptors.file.iter().filter(ours) {
        for message in &file.message_type {
            field_attributes(&mut config, file.package(), message);
        }
    }
    types::assign(&mut config, &mut descriptors);
    keep_packed(&mut descriptors);

    if env::var_os("CARGO_FEATURE_RPC").is_some() {
        tonic_prost_build::configure()
            .out_dir(&out)
            .compile_fds_with_config(descriptors, config)?;
    } else {
        without_services(config, descriptors)?;
    }
    Ok(())
}

/// Prost stops packing a list of numbers as soon as it has any option, such as `(field)`. That
/// would change the bytes that are signed and stored.
fn keep_packed(descriptors: &mut FileDescriptorSet) {
    let messages = descriptors
        .file
        .iter_mut()
        .flat_map(|file| &mut file.message_type);
    for field in messages.flat_map(|message| &mut message.field) {
        if let Some(options) = &mut field.options {
            options.packed.get_or_insert(true);
        }
    }
}

/// Rust that implements serde's traits for all messages of the project.
fn objects(pool: &DescriptorPool) -> String {
    let ours = pool
        .all_messages()
        .filter(|message| message.package_name() == "dctrl.v1");
    let names: Vec<String> = ours.map(|message| message.name().to_owned()).collect();
    format!("objects!({});", names.join(", "))
}

fn without_services(
    mut config: prost_build::Config,
    mut descriptors: FileDescriptorSet,
) -> std::io::Result<()> {
    for file in &mut descriptors.file {
        file.service.clear();
    }
    config.compile_fds(descriptors)
}

/// Bytes are shown in hex and enums by name: JSON is for people and scripts.
fn field_attributes(config: &mut prost_build::Config, package: &str, message: &DescriptorProto) {
    for field in &message.field {
        let path = format!(".{package}.{}.{}", message.name(), field.name());
        let repeated = field.label() == Label::Repeated;
        let in_oneof = field.oneof_index.is_some() && !field.proto3_optional();
        match (field.r#type(), repeated, in_oneof) {
            // A genesis file without any stays as earlier releases wrote it.
            (Type::Bytes, true, _) if field.name() == "pinned_headers" => {
                config.field_attribute(path, "#[serde(with = \"crate::json::hex_list\", skip_serializing_if = \"Vec::is_empty\")]");
            }
            (Type::Bytes, true, _) => {
                config.field_attribute(path, "#[serde(with = \"crate::json::hex_list\")]");
            }
            (Type::Bytes, false, _) => {
                config.field_attribute(path, "#[serde(with = \"crate::json::hex_bytes\")]");
            }
            (Type::Enum, false, false) => {
                let name = field.type_name().rsplit('.').next().unwrap_or_default();
                let module = format!("crate::json::named::<crate::v1::{name}>");
                config.field_attribute(
                    path,
                    format!(
                        "#[serde(serialize_with = \"{module}::serialize\", deserialize_with = \"{module}::deserialize\")]"
                    ),
                );
            }
            _ => {}
        }
    }
    for oneof in &message.oneof_decl {
        let path = format!(".{package}.{}.{}", message.name(), oneof.name());
        config.type_attribute(&path, "#[serde(rename_all = \"snake_case\")]");
    }
    for nested in &message.nested_type {
        field_attributes(config, &format!("{package}.{}", message.name()), nested);
    }
}
