//! Alice publishes a camera, which hall and yard run; and the files of sites.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::{ReleaseName, bus_body::Event};
use serde_json::{Value, json};

use crate::clubs::merged;
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::sites::{BOB, OTTO, grant, reader_of, two_sites};

const SITES: [&str; 2] = ["hall", "yard"];

fn with_cameras() -> Federation {
    let mut all = two_sites();
    for (at, by) in [OPERATOR, OTTO].into_iter().enumerate() {
        all.does(by, "addon.set", json!({"site_id": SITES[at], "id": "camera", "node": format!("node-{at}"), "publisher_id": "alice"}));
    }
    all
}

fn manifest(sandbox: Value) -> Value {
    json!({"manifest": {"memory_mib": 64, "cpu_percent": 50, "cage": sandbox}})
}

pub(crate) fn publish(all: &mut Federation, by: u8, more: Value) -> String {
    let image = format!("example.org/camera:1@sha256:{}", "ab".repeat(32));
    let usual = json!({"addon_id": "camera", "version": "1", "patience_s": 60, "build_log": "built\n", "stages": [{"site_ids": ["hall"]}, {"site_ids": ["yard"]}]});
    all.says(
        by,
        "release.publish",
        &merged(
            merged(usual, manifest(json!({"container": {"image": image}}))),
            more,
        ),
    )
}

/// The release that each site is to run.
fn running(all: &Federation) -> [u64; 2] {
    SITES.map(|site| {
        query::addon(&all.state, &Reader::Officer, &site.into(), "camera")
            .unwrap()
            .release
    })
}

fn report(all: &mut Federation, at: usize, health: &str) {
    let report = json!({"site_id": SITES[at], "id": "camera", "release": running(all)[at], "health": health, "words": "It died."});
    assert_eq!(all.says(NODES[3], "addon.report", &report), "addon.node");
    all.does(NODES[at], "addon.report", report);
}

fn reason(all: &Federation) -> String {
    let mut releases = all.emitted.iter().rev().filter_map(|body| {
        if let Some(Event::Release(it)) = &body.event {
            Some(it)
        } else {
            None
        }
    });
    releases.next().unwrap().reason.clone()
}

fn roll_out(all: &mut Federation) {
    assert_eq!(publish(all, ALICE, json!({})), "");
    (0..2).for_each(|at| report(all, at, "Healthy"));
}

#[test]
fn a_release_goes_stage_by_stage_and_all_go_back_if_one_fails_or_is_silent() {
    let mut all = with_cameras();
    assert_eq!(
        (publish(&mut all, ALICE, json!({})).as_str(), running(&all)),
        ("", [1, 0])
    );
    assert_eq!(publish(&mut all, ALICE, json!({})), "release.rolling");
    report(&mut all, 0, "Unavailable");
    assert_eq!(running(&all), [1, 0]);
    (0..2).for_each(|at| report(&mut all, at, "Healthy"));
    report(&mut all, 0, "Failing");
    assert_eq!(running(&all), [1, 1], "what is done stays");

    publish(&mut all, ALICE, json!({}));
    report(&mut all, 0, "Healthy");
    assert_eq!(running(&all), [2, 2]);
    report(&mut all, 1, "Failing");
    assert_eq!(
        (running(&all), reason(&all).as_str()),
        ([1, 1], "At yard: It died.")
    );

    publish(&mut all, ALICE, json!({}));
    all.wait(59_000);
    assert_eq!(running(&all), [3, 1]);
    all.wait(1_000);
    assert_eq!(
        (running(&all), reason(&all).as_str()),
        ([1, 1], "At hall it was not healthy within 60 s.")
    );

    roll_out(&mut all);
    assert_eq!(
        all.says(
            BOB,
            "release.undo",
            &json!({"addon_id": "camera", "number": 4})
        ),
        "release"
    );
    all.does(
        ALICE,
        "release.undo",
        json!({"addon_id": "camera", "number": 4}),
    );
    assert_eq!(running(&all), [1, 1]);
}

#[test]
fn only_the_named_publisher_reaches_a_site_and_only_with_what_is_pinned() {
    let mut all = with_cameras();
    assert_eq!(publish(&mut all, OPERATOR, json!({})), "release.publisher");
    assert_eq!(
        publish(
            &mut all,
            ALICE,
            manifest(json!({"container": {"image": "camera:latest"}}))
        ),
        "release.manifest"
    );
    assert_eq!(
        all.says(
            OTTO,
            "addon.remove",
            &json!({"site_id": "hall", "id": "camera"})
        ),
        "site.permission"
    );
    roll_out(&mut all);
    let name = ReleaseName {
        publisher_id: "alice".into(),
        addon_id: "camera".into(),
        number: 1,
    };
    assert_eq!(
        [ALICE, BOB].map(|by| query::build_log(&all.state, &reader_of(&all, by), &name).ok()),
        [Some("built\n".to_owned()), None]
    );
    all.does(
        OTTO,
        "addon.set",
        json!({"site_id": "yard", "id": "camera", "node": "node-1", "publisher_id": "bob"}),
    );
    assert_eq!(
        (publish(&mut all, ALICE, json!({})).as_str(), running(&all)),
        ("release.target", [1, 0])
    );
}

#[test]
fn the_history_is_bounded_and_keeps_what_runs() {
    let mut all = with_cameras();
    roll_out(&mut all);
    for _ in 0..22 {
        publish(&mut all, ALICE, json!({"stages": [{"site_ids": ["hall"]}]}));
        report(&mut all, 0, "Healthy");
    }
    let kept =
        |all: &Federation| dctrl_ledger::StateRead::scan(&all.state, b"release/", None, 99).len();
    assert_eq!((running(&all), kept(&all)), ([23, 1], 21));
    for (at, by) in [OPERATOR, OTTO].into_iter().enumerate() {
        all.does(
            by,
            "addon.remove",
            json!({"site_id": SITES[at], "id": "camera"}),
        );
    }
    assert_eq!(kept(&all), 0);
}

fn put(all: &mut Federation, by: u8, name: &str, more: Value) -> String {
    all.says(by, "file.put", &merged(json!({"site_id": "hall", "name": name, "digest": "07".repeat(32), "bytes": 64 << 20, "node": "node-0"}), more))
}

#[test]
fn no_file_fits_at_a_site_that_does_not_exist() {
    let all = with_cameras();
    let fits =
        |site_id: &str| query::file_fits(&all.state, &site_id.into(), "a", 1).map_err(|it| it.rule);
    assert_eq!(fits("hall"), Ok(()));
    assert_eq!(fits("nowhere"), Err("site".to_owned()));
}

#[test]
fn a_file_is_for_whom_it_is_shown_to() {
    let mut all = with_cameras();
    assert_eq!(grant(&mut all, OPERATOR, "hall", "bob", &["member"]), "");
    for name in ["../../etc/passwd", "a\\b", ".hidden", ""] {
        assert_eq!(put(&mut all, OPERATOR, name, json!({})), "file.name");
    }
    assert_eq!(
        [
            put(&mut all, OTTO, "a", json!({})),
            put(&mut all, OPERATOR, "a", json!({"bytes": 0}))
        ],
        ["site.permission", "file.bytes"]
    );
    for (shown_to, opened) in [
        ("Everybody", [true; 3]),
        ("Members", [true, false, false]),
        ("Staff", [false; 3]),
    ] {
        assert_eq!(
            put(
                &mut all,
                OPERATOR,
                "Grüße 1.txt",
                json!({"shown_to": shown_to})
            ),
            ""
        );
        assert_eq!(
            [BOB, ALICE, 99].map(|by| query::file(
                &all.state,
                &reader_of(&all, by),
                &"hall".into(),
                "Grüße 1.txt"
            )
            .is_ok()),
            opened
        );
    }
    let boots =
        manifest(json!({"micro_vm": {"kernel": "07".repeat(32), "initrd": "07".repeat(32)}}));
    assert_eq!(publish(&mut all, ALICE, boots.clone()), "file");
    put(
        &mut all,
        OPERATOR,
        "Grüße 1.txt",
        json!({"shown_to": "Everybody"}),
    );
    assert_eq!(publish(&mut all, ALICE, boots), "");
    assert_eq!(
        all.says(
            OPERATOR,
            "file.remove",
            &json!({"site_id": "hall", "name": "Grüße 1.txt"})
        ),
        "file.used"
    );
}

#[test]
fn a_site_below_brings_no_room() {
    let mut all = two_sites();
    put(&mut all, OPERATOR, "a", json!({}));
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "loft", "name": "Loft", "parent": "hall"}}),
    );
    let said: Vec<_> = (0..16)
        .map(|number| {
            put(
                &mut all,
                OPERATOR,
                &format!("{number}"),
                json!({"site_id": "loft"}),
            )
        })
        .collect();
    assert_eq!(
        (said.concat().as_str(), said[15].as_str()),
        ("file.quota", "file.quota")
    );
    assert_eq!(
        [
            put(&mut all, OPERATOR, "0", json!({"site_id": "loft"})),
            put(&mut all, OTTO, "a", json!({"site_id": "yard"}))
        ],
        ["", ""]
    );
}

#[test]
fn a_site_that_comes_uninvited_gets_nothing_and_holds_up_nobody() {
    let mut all = with_cameras();
    publish(&mut all, ALICE, json!({"stages": [{"site_ids": ["hall"]}]}));
    report(&mut all, 0, "Healthy");
    all.does(
        OTTO,
        "addon.remove",
        json!({"site_id": "yard", "id": "camera"}),
    );
    all.does(
        OTTO,
        "addon.set",
        json!({"site_id": "yard", "id": "camera", "node": "node-1", "publisher_id": "alice"}),
    );
    assert_eq!(grant(&mut all, OTTO, "yard", "bob", &["staff"]), "");
    let name = ReleaseName {
        publisher_id: "alice".into(),
        addon_id: "camera".into(),
        number: 1,
    };
    assert!(query::build_log(&all.state, &reader_of(&all, BOB), &name).is_err());
    assert_eq!(
        (
            publish(&mut all, ALICE, json!({"stages": []})).as_str(),
            running(&all)
        ),
        ("", [2, 0])
    );
}
