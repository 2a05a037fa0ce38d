//! Makes cargo notice files that are added to the manual.

fn main() {
    println!("cargo::rerun-if-changed=../../docs");
}
