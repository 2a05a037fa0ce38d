//! Compiles the .proto files with protox, so that no protoc is needed, gives
//! every message a JSON form (bytes as lower-case hex, enums by name), gives ids
//! and amounts their types, makes the tables of actions and of described fields, and lets
//! every message list its text fields.

mod actions;
mod fields;
mod json;
mod kinds;
mod texts;
mod types;

use std::{env, fs, path::PathBuf};

use prost_types::FileDescriptorSet;
use protox::Compiler;

/// Where the project's own files are, below the folder that imports start from.
const FOLDER: &str = "dctrl/v1";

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
    let kinds = kinds::encoded(&compiler.descriptor_pool())?;
    fs::write(out.join("data_kinds.bin"), kinds)?;
    let fields = fields::table(&compiler.descriptor_pool())?;
    fs::write(out.join("fields.rs"), fields)?;
    fs::write(
        out.join("texts.rs"),
        texts::visitors(&compiler.descriptor_pool()),
    )?;

    fs::write(
        out.join("objects.rs"),
        json::objects(&compiler.descriptor_pool()),
    )?;

    let mut descriptors = compiler.file_descriptor_set();
    let mut config = prost_build::Config::new();
    config.out_dir(&out);
    json::derive_for_enums(&mut config, &compiler.descriptor_pool());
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

fn without_services(
    mut config: prost_build::Config,
    mut descriptors: FileDescriptorSet,
) -> std::io::Result<()> {
    for file in &mut descriptors.file {
        file.service.clear();
    }
    config.compile_fds(descriptors)
}
