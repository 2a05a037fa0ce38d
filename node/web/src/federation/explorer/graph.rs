//! Draws the latest consensus events, as a picture and as an equivalent table of links.

use std::collections::BTreeMap;

use dctrl_proto::v1::{DagEvent, DagReply};
use maud::{Markup, html};

/// Pixels between two nodes, and between two rows.
const COLUMN: u32 = 68;
const ROW: u32 = 52;

/// The row of each event, counted from the oldest. An event is drawn above all its parents.
type Rows<'d> = BTreeMap<&'d str, (u32, &'d DagEvent)>;

pub(super) fn parents(event: &DagEvent) -> impl Iterator<Item = &str> {
    let all = [&event.self_parent].into_iter().chain(&event.other_parents);
    all.map(String::as_str).filter(|id| !id.is_empty())
}

/// The CSS class and the word for an event's state.
pub(super) fn status(event: &DagEvent) -> (&'static str, String) {
    match (event.twin, event.ordered) {
        (true, _) => ("twin", t!("graph-fork")),
        (_, true) => ("ordered", t!("explorer-event-is-ordered")),
        _ => ("waits", t!("graph-waits")),
    }
}

pub(super) fn both(dag: &DagReply, names: &[&str]) -> Markup {
    let mut rows = Rows::new();
    for event in &dag.events {
        let mut row = parents(event)
            .filter_map(|id| Some(rows.get(id)?.0 + 1))
            .max()
            .unwrap_or(0);
        while rows
            .values()
            .any(|(at, other)| *at == row && other.creator == event.creator)
        {
            row += 1;
        }
        rows.insert(&event.id, (row, event));
    }
    html! {
        h2 { (t!("graph-latest-events")) }
        p {
            (t!("graph-each-node-signs-events"))
        }
        div class="graph" {
            div tabindex="0" role="group" aria-label=(t!("graph-picture")) { (picture(&rows, dag.nodes, names)) }
            div tabindex="0" role="group" aria-label=(t!("graph-table")) { (table(dag, &rows)) }
        }
    }
}

fn picture(rows: &Rows<'_>, nodes: u32, names: &[&str]) -> Markup {
    let top = rows.values().map(|(row, _)| *row).max().unwrap_or(0);
    let position = |(row, event): &(u32, &DagEvent)| {
        (event.creator * COLUMN + COLUMN / 2, (top - row + 1) * ROW)
    };
    let lines = rows.values().flat_map(|child| {
        let (x, y) = position(child);
        let ends = parents(child.1).filter_map(|id| rows.get(id)).map(position);
        ends.map(move |(to_x, to_y)| format!("M{x} {y}L{to_x} {to_y}"))
    });
    html! {
        svg role="img" aria-label=(t!("graph-events-of-table-column"))
            width=(nodes * COLUMN) height=((top + 1) * ROW + ROW / 2) {
            @for (column, name) in (0..).zip(names) { text x=(column * COLUMN + COLUMN / 2) y="18" { (name) } }
            path d=(lines.collect::<String>()) {}
            @for one in rows.values() {
                @let (x, y) = position(one);
                g class=(status(one.1).0) {
                    rect x=(x - 27) y=(y - 12) width="54" height="24" rx="12" {}
                    text x=(x) y=(y + 4) { (one.1.id) }
                }
            }
        }
    }
}

fn table(dag: &DagReply, rows: &Rows<'_>) -> Markup {
    let level = if dag.layered {
        t!("graph-layer")
    } else {
        t!("blocks-round")
    };
    html! {
        table id="events" {
            thead { tr { @for name in [t!("graph-event"), level, t!("graph-parents"), t!("graph-state")] { th scope="col" { (name) } } } }
            tbody {
                @for event in dag.events.iter().rev() {
                    tr id=(event.id) {
                        th scope="row" { (event.id) }
                        td { (event.level) }
                        td {
                            @for id in parents(event) {
                                @if rows.contains_key(id) { a href={"#" (id)} { (id) } } @else { (id) }
                                " "
                            }
                        }
                        td { (status(event).1) @if event.famous == Some(true) { ", " (t!("graph-famous")) } }
                    }
                }
            }
        }
    }
}
