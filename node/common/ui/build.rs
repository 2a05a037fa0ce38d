//! Joins the translation files of each language, so that a new file or language needs no entry in a list.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

fn sorted_entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=locales");
    let mut folders = sorted_entries(Path::new("locales"))?;
    // English comes first, because the others fall back to it.
    folders.sort_by_key(|folder| !folder.ends_with("en"));
    let mut languages = Vec::new();
    for folder in folders.iter().filter(|path| path.is_dir()) {
        let mut texts = Vec::new();
        for file in sorted_entries(folder)? {
            if file.extension().is_some_and(|it| it == "ftl") {
                texts.push(fs::read_to_string(file)?);
            }
        }
        let code = folder.file_name().unwrap_or_default().to_string_lossy();
        languages.push((code, texts.join("\n")));
    }
    let out = env::var("OUT_DIR").map_err(io::Error::other)?;
    fs::write(
        Path::new(&out).join("locales.rs"),
        format!("&{languages:?}"),
    )
}
