//! Lists the translation files, so that adding a language means adding one file.

use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=locales");
    let mut codes = Vec::new();
    for entry in fs::read_dir("locales")? {
        let name = entry?.file_name();
        codes.extend(
            name.to_string_lossy()
                .strip_suffix(".ftl")
                .map(str::to_owned),
        );
    }
    // English comes first, because the others fall back to it.
    codes.sort_by_key(|code| (code != "en", code.clone()));
    let row = |code| {
        format!(
            r#"("{code}", include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/locales/{code}.ftl")))"#
        )
    };
    let rows: Vec<String> = codes.iter().map(row).collect();
    let out = env::var("OUT_DIR").map_err(io::Error::other)?;
    fs::write(
        Path::new(&out).join("locales.rs"),
        format!("&[{}]", rows.join(",")),
    )
}
