//! `dctrl members data` against a pretended node.

use crate::support::{Script, dctrl, folder, serve};
use crate::{federation, json, text, url};

#[test]
fn the_parts_of_receipts_are_joined_but_not_for_ever() {
    let folder = folder(&federation().genesis, &[url(serve(Script::default()))]);
    let ask = |member| dctrl(folder.path(), &["members", "data", member, "--json"]);
    let data = json(&ask("alice").stdout);
    assert_eq!(data["receipts"].as_array().map(Vec::len), Some(3), "{data}");

    let refused = ask("endless");
    assert!(!refused.status.success());
    assert!(text(&refused.stderr).contains("more than 1000 parts"));
}
