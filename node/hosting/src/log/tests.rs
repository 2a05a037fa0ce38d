//! Who may use the log, and how much.

use super::*;
use crate::fixture::who;

fn machine(id: &str) -> Who {
    who(Reader::Machine(id.into()), &format!("machine/{id}"))
}

fn page(lines: usize, bytes_each: usize) -> LogPage {
    let line = LogLine {
        message: "x".repeat(bytes_each),
        ..LogLine::default()
    };
    LogPage {
        lines: vec![line; lines],
        ..LogPage::default()
    }
}

#[test]
fn each_machine_has_its_own_daily_allowance_of_log_lines() {
    let (allowances, over_half) = (Allowances::default(), page(1, DAY_BYTES_MAX / 2));
    allowances.take(&machine("m1"), &over_half).unwrap();
    let refusal = allowances.take(&machine("m1"), &over_half).unwrap_err();
    assert_eq!(refusal.rule, "log.bytes");
    allowances.take(&machine("m2"), &over_half).unwrap();
}

#[test]
fn empty_lines_use_up_the_allowance_too() {
    let empty = page(DAY_BYTES_MAX / LINE_BYTES + 1, 0);
    let taken = Allowances::default().take(&machine("m1"), &empty);
    assert_eq!(taken.unwrap_err().rule, "log.bytes");
}

#[tokio::test]
async fn another_node_may_neither_read_the_log_nor_add_to_it() {
    let (_folder, hosting) = crate::fixture::hosting();
    let node = who(Reader::Officer, "node/1");
    let added = hosting.handed_in.take(&node, &page(1, 1));
    assert_eq!(added.unwrap_err().rule, "reader.role");
    let read = hosting.search(&node, LogRequest::default()).await;
    assert_eq!(read.unwrap_err().rule, "reader.role");
}
