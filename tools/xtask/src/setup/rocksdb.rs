//! Compiles RocksDB once for all checkouts.
//!
//! The crate `librocksdb-sys` would compile its 343 files one by one, and spend most of that time
//! on the same headers. We compile many files as one unit. The library for development is only
//! slightly optimised, and `.cargo/config.toml` tells the crate where it is. Release builds get
//! their own.

use std::{
    env::consts::ARCH,
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::{Mutex, PoisonError},
    thread,
};

use anyhow::{Context, Result, bail};
use cargo_metadata::{Metadata, MetadataCommand};

use crate::{
    architecture::Architecture,
    command::{execute, exists, output, say},
    project::Project,
};

/// Where `.cargo/config.toml` looks, below the root of the checkout. Cargo notices another
/// library by another path only: whoever changes how it is compiled counts up the number
/// in both files.
const EXPECTED: &str = "target/rocksdb-development-1";
const LIBRARY: &str = "librocksdb.a";
/// What the crate replaces by a file of its own.
const VERSION_FILE: &str = "util/build_version.cc";
/// Besides its own text, a file takes about as long to compile as this many bytes.
const FILE_OVERHEAD: u64 = 15_000;

/// The beginnings of the paths that nothing links. The linker says so if that changes.
const UNUSED: [&str; 20] = [
    "db/experimental.cc",
    "db/repair.cc",
    "table/external_table.cc",
    "table/sst_file_dumper.cc",
    "test_util/",
    "tools/",
    "utilities/agg_merge/",
    "utilities/backup/",
    "utilities/blob_db/",
    "utilities/cache_dump_",
    "utilities/cassandra/",
    "utilities/fault_injection_",
    "utilities/option_change_migration/",
    "utilities/persistent_cache/",
    "utilities/simulator_cache/",
    "utilities/transactions/lock/",
    "utilities/transactions/optimistic_",
    "utilities/transactions/pessimistic_",
    "utilities/transactions/transaction_",
    "utilities/transactions/write_",
];

/// What `librocksdb-sys` defines on Linux, with the compression that we use.
const DEFINED: [&str; 11] = [
    "LZ4=1",
    "NDEBUG=1",
    "HAVE_ALIGNED_NEW",
    "HAVE_UINT128_EXTENSION",
    "OS_LINUX",
    "ROCKSDB_PLATFORM_POSIX",
    "ROCKSDB_LIB_IO_POSIX",
    "ROCKSDB_SCHED_GETCPU_PRESENT",
    "ROCKSDB_AUXV_GETAUXVAL_PRESENT",
    "ROCKSDB_FALLOCATE_PRESENT",
    "ROCKSDB_RANGESYNC_PRESENT",
];

/// How one of the libraries is compiled.
#[derive(Clone, Copy)]
struct Recipe {
    /// Its folder in the cache. Count up the number when you change how it is compiled.
    name: &'static str,
    optimisation: &'static str,
    /// Options for LLVM, if the compiler is Clang.
    llvm: &'static [&'static str],
    /// Fewer units take less time in all, but more memory: up to 2 GB each.
    units: usize,
    minutes: &'static str,
}

/// The demo could do with `-O0`, but whole test runs cannot, and would have to compile it again.
const DEVELOPMENT: Recipe = Recipe {
    name: "rocksdb-development-1",
    optimisation: "-O1",
    // Most of the optimiser's time would go into code that it has inlined.
    llvm: &[
        "-inline-threshold=10",
        "-inlinehint-threshold=10",
        "-fast-isel",
    ],
    units: 2,
    minutes: "three",
};

const RELEASE: Recipe = Recipe {
    name: "rocksdb-4",
    optimisation: "-O2",
    llvm: &[],
    units: 6,
    minutes: "five",
};

const CLANG: &str = "clang++";

fn quickest_compiler() -> &'static str {
    if exists(CLANG) { CLANG } else { "c++" }
}

/// Makes sure that the library for development is where the build looks for it.
///
/// # Errors
/// If sources cannot be fetched, or do not compile.
pub(crate) fn install(project: &Project) -> Result<()> {
    let folder = compiled(project, DEVELOPMENT, ARCH, quickest_compiler())?;
    link(&folder, &project.root.join(EXPECTED))
}

/// The folder of the library for release builds.
///
/// # Errors
/// As [`install`].
pub(crate) fn optimised(project: &Project) -> Result<PathBuf> {
    compiled(project, RELEASE, ARCH, "c++")
}

/// The same for another architecture.
///
/// # Errors
/// As [`install`].
pub(crate) fn cross(project: &Project, architecture: Architecture) -> Result<PathBuf> {
    let compiler = architecture.tool("g++");
    compiled(project, RELEASE, architecture.processor(), &compiler)
}

fn compiled(project: &Project, recipe: Recipe, processor: &str, compiler: &str) -> Result<PathBuf> {
    let sources = Sources::find(project, recipe, compiler)?;
    let Recipe { name, minutes, .. } = recipe;
    let folder = project
        .cache
        .join(format!("{name}/{}-{processor}", sources.version));
    fs::create_dir_all(&folder)?;
    // Another checkout may be at it; then the library is there when it is our turn.
    let lock = fs::File::create(folder.join("lock"))?;
    lock.lock().context("cannot lock the folder of RocksDB")?;
    if !folder.join(LIBRARY).exists() {
        say(&format!(
            "Compiling RocksDB, which takes {minutes} minutes on two cores, but only once"
        ));
        sources.compile(&folder)?;
    }
    Ok(folder)
}

/// Where the crates have their sources, and what compiles them.
struct Sources {
    recipe: Recipe,
    compiler: String,
    version: String,
    rocksdb: PathBuf,
    lz4: PathBuf,
}

impl Sources {
    /// Cargo fetches what is missing.
    fn find(project: &Project, recipe: Recipe, compiler: &str) -> Result<Self> {
        let mut command = MetadataCommand::new();
        command.current_dir(&project.root);
        // Otherwise cargo also fetches the crates for every other operating system.
        command.other_options(["--filter-platform=host-tuple".to_owned()]);
        let metadata = command.exec().context("cargo cannot fetch the crates")?;
        let (version, rocksdb) = package(&metadata, "librocksdb-sys")?;
        let (_, lz4) = package(&metadata, "lz4-sys")?;
        Ok(Self {
            recipe,
            compiler: compiler.to_owned(),
            version,
            rocksdb,
            lz4: lz4.join("liblz4/lib"),
        })
    }

    fn compile(&self, folder: &Path) -> Result<()> {
        let list = fs::read_to_string(self.rocksdb.join("rocksdb_lib_sources.txt"))?;
        let size = |file| fs::metadata(self.rocksdb.join("rocksdb").join(file)).map(|it| it.len());
        let files = needed(&list).map(|file| Ok((file, size(file)?)));
        let files: Vec<_> = files.collect::<Result<_>>()?;
        let mut parts = parts(&files, self.recipe.units);
        parts.push("#include \"build_version.cc\"\n".to_owned());
        let objects: Vec<PathBuf> = (0..parts.len())
            .map(|at| folder.join(format!("{at}.o")))
            .collect();
        let left = Mutex::new(parts.iter().zip(&objects));
        let work = || -> Result<()> {
            loop {
                let next = left.lock().unwrap_or_else(PoisonError::into_inner).next();
                let Some((text, object)) = next else {
                    return Ok(());
                };
                self.compile_one(text, object)?;
                let done = objects.iter().filter(|it| it.exists()).count();
                eprintln!("    {done} of {} parts are compiled", objects.len());
            }
        };
        let workers = thread::available_parallelism().map_or(1, usize::from);
        thread::scope(|scope| {
            let workers: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
            workers
                .into_iter()
                .try_for_each(|worker| match worker.join() {
                    Ok(done) => done,
                    Err(_) => bail!("a thread that compiled RocksDB panicked"),
                })
        })?;
        archive(folder, &objects)?;
        objects.iter().try_for_each(fs::remove_file)?;
        Ok(())
    }

    /// One that an interrupted run has finished stays.
    fn compile_one(&self, text: &str, object: &Path) -> Result<()> {
        if object.exists() {
            return Ok(());
        }
        let (source, unfinished) = (object.with_extension("cc"), object.with_extension("part"));
        fs::write(&source, text)?;
        let mut command = Command::new(&self.compiler);
        command
            .current_dir(&self.rocksdb)
            .arg(self.recipe.optimisation)
            .args(["-fPIC", "-ffunction-sections", "-fdata-sections"])
            .args(["-std=c++20", "-w", "-include", "cstdint"])
            .args(["-I", "rocksdb/include", "-I", "rocksdb", "-I", ".", "-I"])
            .arg(&self.lz4)
            .args(DEFINED.map(|name| format!("-D{name}")))
            .arg("-c")
            .arg(&source)
            .arg("-o")
            .arg(&unfinished);
        if self.compiler == CLANG {
            command.args(self.recipe.llvm.iter().flat_map(|it| ["-mllvm", it]));
        }
        output(&mut command)?;
        fs::rename(unfinished, object)?;
        fs::remove_file(source)?;
        Ok(())
    }
}

/// Version and folder of a crate.
fn package(metadata: &Metadata, name: &str) -> Result<(String, PathBuf)> {
    let mut packages = metadata.packages.iter();
    let found = packages
        .find(|package| package.name.as_str() == name)
        .with_context(|| format!("no crate needs {name}"))?;
    let folder = found.manifest_path.parent().context("it has no folder")?;
    Ok((found.version.to_string(), folder.into()))
}

/// The files of the crate's list that we compile.
fn needed(list: &str) -> impl Iterator<Item = &str> {
    list.lines()
        .map(str::trim)
        .filter(|file| !file.is_empty() && *file != VERSION_FILE)
        .filter(|file| !UNUSED.iter().any(|it| file.starts_with(it)))
}

/// Divides files of the given sizes among so many sources, which include them and take about
/// equally long. Neighbours stay together, because they share their headers.
fn parts(files: &[(&str, u64)], units: usize) -> Vec<String> {
    let total: u64 = files.iter().map(|(_, size)| size + FILE_OVERHEAD).sum();
    let mut parts = vec![String::new(); units];
    let mut before = 0;
    for (file, size) in files {
        let part = before * units as u64 / total;
        parts[part as usize] += &format!("#include \"rocksdb/{file}\"\n");
        before += size + FILE_OVERHEAD;
    }
    parts
}

/// Complete or not there at all.
fn archive(folder: &Path, objects: &[PathBuf]) -> Result<()> {
    let unfinished = folder.join("unfinished.a");
    if unfinished.exists() {
        fs::remove_file(&unfinished)?;
    }
    execute(Command::new("ar").arg("crs").arg(&unfinished).args(objects))?;
    fs::rename(unfinished, folder.join(LIBRARY))?;
    Ok(())
}

fn link(folder: &Path, expected: &Path) -> Result<()> {
    if fs::read_link(expected).is_ok_and(|known| known == folder) {
        return Ok(());
    }
    if let Some(above) = expected.parent() {
        fs::create_dir_all(above)?;
    }
    if expected.is_symlink() {
        fs::remove_file(expected)?;
    }
    std::os::unix::fs::symlink(folder, expected)
        .with_context(|| format!("cannot make {}", expected.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_build_looks_where_the_library_is() {
        let config = include_str!("../../../../.cargo/config.toml");
        assert!(config.contains(&format!("{EXPECTED:?}")), "{config}");
        assert!(EXPECTED.ends_with(DEVELOPMENT.name));
    }

    #[test]
    fn a_file_is_compiled_unless_it_is_replaced_or_unused() {
        let list = format!("db/a.cc\n{VERSION_FILE}\ntools/dump.cc\n\n util/b.cc\n");
        assert_eq!(Vec::from_iter(needed(&list)), ["db/a.cc", "util/b.cc"]);
    }

    #[test]
    fn a_large_file_counts_as_several_small_ones() {
        let files = [("a", 2 * FILE_OVERHEAD), ("b", 0), ("c", 0), ("d", 0)];
        let line = |file| format!("#include \"rocksdb/{file}\"\n");
        let expected = [line("a"), ["b", "c", "d"].map(line).concat()];
        assert_eq!(parts(&files, 2), expected);
    }
}
