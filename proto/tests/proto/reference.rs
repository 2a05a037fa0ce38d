//! The manual's lists of actions and protocol versions match the source code.
//!
//! After a change: `DCTRL_BLESS=1 cargo xtask test is_generated`.

#![cfg(feature = "rpc")]

use std::{env, fs, path::Path};

use dctrl_proto::reference;

#[test]
fn the_list_of_actions_is_generated_from_the_proto_files() {
    assert_current("actions.md", &reference::actions());
}

#[test]
fn the_list_of_protocol_versions_is_generated_from_the_table_of_changes() {
    assert_current("protocol-versions.md", &reference::protocol_versions());
}

#[test]
fn the_table_of_personal_data_is_generated_from_its_declarations() {
    let page = fs::read_to_string("../docs/reference/personal-data.md").expect("it is there");
    let (head, rest) = page
        .split_once("| Data | Readers |")
        .expect("it has the table");
    let (_, tail) = rest.split_once("\n\n").expect("the table ends");
    let table = dctrl_proto::data_kind::table();
    assert_current("personal-data.md", &format!("{head}{table}\n{tail}"));
}

fn assert_current(name: &str, now: &str) {
    // Cargo runs the tests of a crate in its folder.
    let path = &Path::new("../docs/reference").join(name);
    if env::var_os("DCTRL_BLESS").is_some() {
        fs::write(path, now).expect("the folder is writable");
    }
    let page = fs::read_to_string(path).expect("the page was written once");
    assert!(
        now == page,
        "{name} is out of date: run `DCTRL_BLESS=1 cargo xtask test is_generated`"
    );
}

#[test]
fn a_message_shows_its_fields_with_their_comments() {
    let all = reference::messages();
    let restock = &all["SlotRestock"];
    let reason = restock.fields.iter().find(|field| field.name == "reason");
    let reason = reason.expect("it has a reason");
    assert_eq!(reason.kind, "string");
    assert_eq!(reason.doc, "Needed where `shrinkage` is not 0.");
}
