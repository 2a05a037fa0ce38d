//! `dctrl inbox` against nodes that have forgotten old blocks.

use std::process::Output;

use dctrl_proto::{position::Cursor, v1::InboxItem};

use crate::support::{Script, dctrl, folder, serve};
use crate::{federation, text, url};

/// A node that has forgotten the blocks up to this height; 0 for none.
fn forgetful(lost_until_height: u64) -> Script {
    let item = |height| InboxItem {
        cursor: Cursor::end_of(height).to_string(),
        ..InboxItem::default()
    };
    let inbox = vec![
        InboxItem {
            lost_until_height,
            ..item(lost_until_height)
        },
        InboxItem {
            caught_up: true,
            ..item(20)
        },
    ];
    Script {
        inbox,
        ..Script::default()
    }
}

fn inbox(nodes: [Script; 2], options: &[&str]) -> Output {
    let folder = folder(&federation().genesis, &nodes.map(|node| url(serve(node))));
    dctrl(folder.path(), &[&["inbox"], options].concat())
}

#[test]
fn the_node_that_has_forgotten_least_is_read() {
    let read = text(&inbox([forgetful(9), forgetful(0)], &[]).stdout);
    assert!(read.starts_with("that is all"), "{read}");
    let read = text(&inbox([forgetful(9), forgetful(5)], &[]).stdout);
    assert!(read.contains("up to block 5\nthat is all"), "{read}");
}

#[test]
fn a_loss_is_not_accepted_unasked_while_a_node_is_away() {
    let one_away = || [forgetful(5), Script::default()];
    let refused = inbox(one_away(), &[]);
    assert!(!refused.status.success() && refused.stdout.is_empty());
    assert!(text(&refused.stderr).contains("--accept-loss"));
    let read = text(&inbox(one_away(), &["--accept-loss"]).stdout);
    assert!(read.contains("up to block 5\nthat is all"), "{read}");
}
