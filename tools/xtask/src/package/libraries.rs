//! The notices that the licences of others want to go along with their code.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write,
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};
use cargo_metadata::{DependencyKind, Metadata, MetadataCommand, PackageId};

use super::{Contents, builder::Builder};

/// Files with a notice begin so, in capitals or not.
const NAMES: [&str; 5] = ["licen", "copying", "copyright", "notice", "unlicense"];
/// So deep below a crate's folder: native code that it compiles has its notice there.
const DEPTH: u32 = 3;
/// Linked from Debian's package, not from a crate.
const SODIUM: &str = "/usr/share/doc/libsodium-dev/copyright";
/// Its licence asks us to say where its source is, and to pass on our changes.
const LIBZMQ: &str = "libzmq (MPL-2.0), whose source is in https://crates.io/crates/zeromq-src/0.3.6, with these changes:";

/// All notices, each once, below the names of those whose it is.
///
/// # Errors
/// If cargo does not know the crates, or a file cannot be read.
pub(super) fn notices(builder: &Builder<'_>, contents: Contents) -> Result<String> {
    let metadata = MetadataCommand::new()
        .current_dir(&builder.project.root)
        .other_options(["--filter-platform", builder.architecture.triple()].map(str::to_owned))
        .exec()?;
    let linked = linked(&metadata, contents.programs())?;
    let mut texts: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for package in &metadata.packages {
        // Without a source it is ours.
        if package.source.is_none() || !linked.contains(&package.id) {
            continue;
        }
        let licence = package.license.as_deref().unwrap_or("see below");
        let name = format!("{} {} ({licence})", package.name, package.version);
        let folder = package.manifest_path.parent().context("it has a folder")?;
        for file in files(folder.as_std_path(), DEPTH)? {
            let text = String::from_utf8_lossy(&fs::read(file)?).trim().to_owned();
            texts.entry(text).or_default().insert(name.clone());
        }
    }
    let sodium = fs::read_to_string(SODIUM).with_context(|| SODIUM.to_owned())?;
    texts
        .entry(sodium)
        .or_default()
        .insert("libsodium".to_owned());
    let changes = fs::read_to_string(builder.project.root.join("tools/zeromq/amend.sh"))?;
    texts.entry(changes).or_default().insert(LIBZMQ.to_owned());
    let mut all = String::new();
    for (text, names) in &texts {
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let _ = write!(
            all,
            "{}\n\n{text}\n\n{}\n\n",
            names.join("\n"),
            "-".repeat(80)
        );
    }
    Ok(all)
}

/// What the programs consist of.
fn linked<'a>(metadata: &'a Metadata, programs: &[&str]) -> Result<BTreeSet<&'a PackageId>> {
    let resolved = metadata.resolve.as_ref().context("cargo resolves")?;
    let nodes: BTreeMap<_, _> = resolved.nodes.iter().map(|node| (&node.id, node)).collect();
    let has_program = |package: &&cargo_metadata::Package| {
        let mut targets = package.targets.iter();
        package.source.is_none() && targets.any(|it| it.is_bin() && programs.contains(&&*it.name))
    };
    let programs = metadata.packages.iter().filter(has_program);
    let mut open: Vec<&PackageId> = programs.map(|package| &package.id).collect();
    let mut linked = BTreeSet::new();
    while let Some(id) = open.pop() {
        if linked.insert(id) {
            let dependencies = nodes.get(id).into_iter().flat_map(|node| &node.deps);
            open.extend(dependencies.filter_map(|one| {
                let mut kinds = one.dep_kinds.iter();
                let normal = kinds.any(|kind| kind.kind == DependencyKind::Normal);
                normal.then_some(&one.pkg)
            }));
        }
    }
    Ok(linked)
}

/// Files with notices, in the order of their names.
fn files(folder: &Path, depth: u32) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let (path, kind) = entry.and_then(|it| Ok((it.path(), it.file_type()?)))?;
        let name = path
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .to_lowercase();
        if kind.is_dir() && depth > 1 {
            found.extend(files(&path, depth - 1)?);
        } else if kind.is_file() && NAMES.iter().any(|start| name.starts_with(start)) {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}
