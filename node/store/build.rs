//! Warns if a release build gets the RocksDB that is meant for development.

use std::env;

fn main() {
    println!("cargo::rerun-if-env-changed=ROCKSDB_LIB_DIR");
    let is_slow = env::var("ROCKSDB_LIB_DIR").is_ok_and(|it| it.contains("rocksdb-development"));
    if is_slow
        && env::var("PROFILE").is_ok_and(|it| it == "release")
        && env::var_os("ROCKSDB_COMPILE").is_none()
    {
        println!(
            "cargo::warning=RocksDB is hardly optimised in this build. Use `cargo xtask package` \
             or `cargo xtask bench`, or set ROCKSDB_COMPILE=1."
        );
    }
}
