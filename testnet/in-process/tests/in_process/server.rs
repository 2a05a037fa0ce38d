//! The pages of the person who runs a server, and a club that moves.

use dctrl_auth::Identity;
use dctrl_in_process::{Federation, Options, snapshot};
use regex_lite::Regex;

use crate::club::start_club;

pub(crate) fn with_owner() -> Federation {
    Federation::start_with(&Options {
        settings: "[operator]\nkey = '../keys/operator.key'\n".to_owned(),
        ..Options::default()
    })
}

/// The cookie that a browser's script signs for this one node.
pub(crate) fn pass(federation: &Federation, member_id: &str) -> (String, String) {
    let node = hex::encode(
        Identity::load(&federation.path("node-1/node.key"))
            .unwrap()
            .public_key(),
    );
    let (key, end) = (
        federation.user(member_id).identity(),
        dctrl_host::clock::now_s() + 3600,
    );
    let signature = key.sign(format!("dctrl/page-pass/1\0{node}.{end}").as_bytes());
    (
        format!("dctrl-pass-{}", &node[..8]),
        format!(
            "{}.{end}.{}",
            hex::encode(key.public_key()),
            hex::encode(signature)
        ),
    )
}

fn without(pattern: &str, page: &impl ToString) -> String {
    Regex::new(pattern)
        .unwrap()
        .replace_all(&page.to_string(), "<varies>")
        .into_owned()
}

#[test]
fn only_the_person_who_runs_a_server_gets_its_backups_and_invitations() {
    let federation = with_owner();
    let mut owner = federation.operator().browser();
    // Another operator's node may have been sent a token of hers.
    owner.open("/desk/server").assert_lacks("recovery key");
    assert_eq!(owner.open("/desk/server/backup").response().status, 403);
    owner.cookies().extend([pass(&federation, "operator")]);
    owner
        .open("/desk/server")
        .submit("Back up now", &[])
        .assert_shows("The backup is written and verified.");
    snapshot!("admin_server", without(r"/\S*/backups", &owner));
    assert!(
        owner
            .client()
            .get("/desk/server/backup")
            .body
            .starts_with("dctrl backup 1")
    );
    snapshot!(
        "admin_invite_server",
        without(
            r"#\S+-\S+",
            owner.open("/desk/federation").follow("Invite a server")
        )
    );
    snapshot!("join_server", owner.open("/join-server"));

    let backup = owner.open("/desk/server").form("", "Back up now", &[]);
    let mut copayer = federation.user("copayer-1").browser();
    copayer.cookies().extend([pass(&federation, "copayer-1")]);
    copayer.open("/desk/server").assert_lacks("recovery key");
    assert_eq!(copayer.send(&backup).response().status, 403);
    for path in ["/desk/server/backup", "/desk/federation/invite"] {
        assert_eq!(copayer.open(path).response().status, 403, "{path}");
    }
}

/// Carla pays for a child, and has a balance, a fob and an invoice that is partly paid.
fn club_to_move() -> Federation {
    let old = start_club();
    let operator = old.operator();
    for line in [
        "members enrol alpha kid --payer carla --name Kid --groups choir",
        "balances set alpha --currency EUR",
        "balances deposit alpha carla 7.50",
        "key new ./fob.key",
        "fobs add carla 0007654321 --site alpha --fob-key ./fob.key --label red",
        "dues record carla 3.50",
    ] {
        operator.cli(line);
    }
    old
}

#[test]
fn a_club_arrives_in_another_federation_with_what_it_has_exported() {
    let old = club_to_move();
    let operator = old.operator();
    let mut admin = operator.browser();
    snapshot!(
        "admin_move",
        admin.open("/desk/settings").follow("Move the club")
    );
    let file = admin.follow("Export the club").response().body.clone();

    // There, somebody else has Carla's id.
    let new = Federation::start();
    new.add_member("carla", "Another Carla");
    new.add_site();
    let there = new.operator();
    there.cli("club set alpha --currency EUR --custodians alpha");
    there
        .rest()
        .wait_for("clubs/alpha", |club| club["keepers"][0].is_object());
    let mut admin = there.browser();
    admin
        .open("/desk/move")
        .upload(
            "Upload and check",
            &[],
            "club.json",
            &file[..file.len() - 1],
        )
        .assert_shows("not a whole export");
    admin.open("/desk/move").upload(
        "Upload and check",
        &[],
        "club.json",
        format!("\u{feff}{file}\r\n"),
    );
    snapshot!("admin_move_review", admin);
    for step in [
        "Import the settings and plans",
        "Import the members",
        "Import their families",
        "Import the fobs",
    ] {
        admin.wait_for(step).submit(step, &[]);
    }
    admin.wait_for("Carla Weiß");

    let (before, after) = (
        operator.json("dues show carla"),
        there.json("dues show carla-2"),
    );
    for path in [
        "/view/membership/next_on",
        "/view/membership/standing",
        "/view/membership/family",
        "/view/open/0/pay_by",
    ] {
        assert!(
            before.pointer(path).is_some() && before.pointer(path) == after.pointer(path),
            "{path}: {after}"
        );
    }
    assert_eq!(after["view"]["open"][0]["amount"], 2000);
    assert_eq!(
        after["view"]["membership"]["reference_number"],
        before["view"]["membership"]["number"]
    );
    admin
        .open("/desk/members/carla-2")
        .assert_shows("carla@example.org")
        .assert_shows("7.50")
        .assert_shows("red");
    new.assert_consistent();
}

#[test]
fn a_node_that_has_started_already_listens_for_its_operator() {
    let mut federation = Federation::start();
    let config = dctrl_settings::load(&federation.path("node-1/node.toml")).unwrap();
    let [socket, lock] = ["control", "dctrl.lock"].map(|name| config.data.join(name));
    // On a single thread, no task can open the socket between the start and the check.
    let start = async {
        std::fs::remove_file(&socket).unwrap();
        let node = dctrl_node::start(config).await.unwrap();
        let listens = socket.exists();
        node.stop().await.unwrap();
        assert!(listens);
    };
    federation.while_stopped(0, || {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        runtime.enable_all().build().unwrap().block_on(start);
        // The store closes a moment after the node has stopped.
        let lock = std::fs::File::open(lock).unwrap();
        lock.lock().and_then(|()| lock.unlock()).unwrap();
    });
}
