//! Switches on `development_assert!` unless this is a release build.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(development)");
    if std::env::var("PROFILE").is_ok_and(|it| it == "debug") {
        println!("cargo::rustc-cfg=development");
    }
}
