//! Switches on `development_assert!` unless this is a release build.

#[allow(
    clippy::disallowed_methods,
    reason = "cargo gives a build script its input this way"
)]
fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(development)");
    if std::env::var("PROFILE").is_ok_and(|it| it == "debug") {
        println!("cargo::rustc-cfg=development");
    }
}
