//! One operator's many members and deadlines leave the others their share.

use dctrl_ledger::{StateRead, audit};
use dctrl_proto::action::action_id;
use dctrl_proto::v1::Door;
use prost::Message;

use super::*;
use crate::limits::{self, By, key_of};
use crate::sites::machine;

fn puppets(all: &mut Federation, count: usize) -> Vec<String> {
    let ids = Vec::from_iter((0..count).map(|number| format!("puppet-{number}")));
    all.does_all(
        MALLORY,
        "member.set",
        ids.iter().map(|id| limits::member(id)),
    );
    ids
}

#[test]
fn the_members_of_one_operator_cannot_use_up_a_block() {
    let mut all = federation();
    let list = json!({"name": "Flat"});
    let mut block = Vec::new();
    for id in puppets(&mut all, 400) {
        block.push(all.signed_with_padding(By::Name(&id), "list.set", &list, 40_000));
    }
    let others = [BOB, OTTO]
        .map(|by| [(); 20].map(|()| all.signed(By::Seed(by), "presence.set", &json!({}))));
    block.extend(others.concat());
    let applied = all.unaudited(&block);
    assert!(
        !applied.deferred.is_empty() && applied.work < 600_000,
        "{}",
        applied.work
    );
    let has_receipt = |action| {
        applied
            .receipts
            .iter()
            .any(|it| it.action_id == action_id(action))
    };
    assert!(others.as_flattened().iter().all(has_receipt));
}

#[test]
fn one_operators_backlog_does_not_delay_anothers_door_list() {
    let mut all = federation();
    let doors = Vec::from_iter((0..40).map(|number| format!("door-{number}")));
    let machines = (180..)
        .zip(&doors)
        .map(|(seed, id)| machine(id, seed, "south"));
    all.does_all(MALLORY, "machine.set", machines);
    let door =
        |id| json!({"machine_id": id, "name": "Door", "roles": ["treasurer"], "offline_hours": 24});
    all.does_all(MALLORY, "door.set", doors.iter().map(door));
    all.fit_door(OPERATOR, "hall");
    let fob =
        |site: &str, id: &str| json!({"site_id": site, "fob_id": key_of(id), "member_id": id});
    let ids = puppets(&mut all, 1_500);
    all.does_all(MALLORY, "fob.add", ids.iter().map(|id| fob("south", id)));
    all.does_all(OPERATOR, "fob.add", [fob("hall", "bob")].into_iter());
    all.now_ms += 2_000;
    all.unaudited(&[]);
    let door = Door::decode(&*all.state.get(b"door/hall").unwrap()).unwrap();
    assert_eq!(door.listed, 1);

    // A deadline that waits in the backlog keeps its place, and the backlog leaves nothing behind.
    assert!(all.state.scan(b"backlog/", None, 1_000).len() > 500);
    let guests = ids
        .iter()
        .take(200)
        .map(|id| roles("south", id, &["guest"]));
    all.does_all(MALLORY, "site.grant", guests);
    all.catch_up();
    for table in ["backlog/", "door-review-"] {
        assert_eq!(all.state.scan(table.as_bytes(), None, 1), []);
    }
    audit::full(&all.state).unwrap();
}
