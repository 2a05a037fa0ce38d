//! `ACTIONS.md` says what the `.proto` files say.
//!
//! After a change: `DCTRL_BLESS=1 cargo test --workspace --test proto reference`.

#![cfg(feature = "rpc")]

use std::{env, fs, path::Path};

use dctrl_proto::reference;

#[test]
fn the_page_of_actions_is_that_of_the_contract() {
    // Cargo runs the tests of a crate in its folder.
    let path = Path::new("ACTIONS.md");
    let now = reference::actions();
    if env::var_os("DCTRL_BLESS").is_some() {
        fs::write(path, &now).expect("the folder is writable");
    }
    let page = fs::read_to_string(path).expect("the page was written once");
    assert!(
        now == page,
        "ACTIONS.md is older than the contract; see above"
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
