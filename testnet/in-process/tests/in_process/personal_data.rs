//! Personal data in a federation of two nodes, of which only alpha is the club's data custodian.

use dctrl_in_process::{Federation, Options, Output, User, snapshot, wait_until};
use serde_json::{Value, json};

const OTHER: u16 = 1;

fn start_without_club() -> Federation {
    let federation = Federation::start_with(&Options {
        nodes: 2,
        ..Options::default()
    });
    federation.add_site();
    federation
}

fn add_club(federation: &Federation) {
    let operator = federation.operator();
    operator.cli("club set alpha --custodians alpha");
    operator.cli("club plan alpha free --price 0");
    operator
        .rest()
        .wait_for("clubs/alpha", |club| club["keepers"][0].is_object());
}

fn start() -> Federation {
    let federation = start_without_club();
    add_club(&federation);
    federation
}

/// Dora joins by an invitation, and returns with the id that she was given.
fn join(federation: &Federation) -> (User<'_>, String) {
    let made = federation.operator().json("invitations make --site alpha");
    let dora = federation.user("dora");
    let id = dora.create(&format!(
        "invitations accept {} --name 'Dora Realname'",
        made["code"].as_str().unwrap()
    ));
    let file = |name: &str| federation.path(&format!("keys/{name}.key"));
    std::fs::rename(file("dora"), file(&id)).unwrap();
    (federation.user(&id), id)
}

/// Runs a command with the key of a node.
fn as_node(federation: &Federation, node: u16, line: &str) -> Output {
    federation.bare_cli(&format!(
        "{line} --config ./dctrl.toml --key ./node-{}/node.key",
        node + 1
    ))
}

/// Submits an action like a program that does not encrypt, and returns the id of what it has made.
fn in_clear(user: &User<'_>, action: &str, payload: &Value) -> String {
    let answer = user.rest().act(&user.identity(), action, payload).json();
    assert_eq!(answer["stage"], "Final", "{answer}");
    assert!(answer["receipt"]["refusal"].is_null(), "{answer}");
    answer["receipt"]["subject"]
        .as_str()
        .unwrap_or_default()
        .to_owned()
}

fn add_task_in_clear(user: &User<'_>) {
    let list = in_clear(user, "list.set", &json!({"name": "Therapy"}));
    let task = json!({"list_id": list, "kind": "Chore", "fields": {"title": "See the doctor"}});
    in_clear(user, "promise.make", &task);
}

/// All current records and the journal, as the other operator's node shows them.
fn seen_elsewhere(federation: &Federation) -> String {
    let operator = federation.operator().at_node(OTHER);
    format!(
        "{}{}",
        operator.cli("records --json"),
        operator.rest().get("journal").json()
    )
}

#[test]
fn names_and_messages_are_read_at_the_custodian_and_other_nodes_say_where_to_go() {
    let federation = start();
    let (dora, id) = join(&federation);
    assert!(id.starts_with("m-"), "{id}");
    let mut browser = dora.sign_in();
    browser
        .open("/me/messages")
        .submit("Send", &[("Your message", "The lathe is free")]);
    dora.cli("messages post alpha 'I am in hospital' --to operator");

    let alice = federation.user("alice");
    alice
        .browser()
        .open("/me/messages")
        .assert_shows("Dora Realname")
        .assert_shows("The lathe is free")
        .assert_lacks("hospital");
    let hits = |user: &User<'_>, word: &str| {
        user.json(&format!("search {word}"))["hits"]
            .as_array()
            .unwrap()
            .len()
    };
    let operator = federation.operator();
    assert_eq!(
        [
            hits(&alice, "lathe"),
            hits(&alice, "hospital"),
            hits(&operator, "hospital")
        ],
        [1, 0, 1]
    );
    operator
        .cli("events --topic message.")
        .assert_prints("I am in hospital");

    federation.assert_consistent();
    let elsewhere = dora.at_node(OTHER);
    snapshot!(
        "messages_at_another_node",
        elsewhere.browser().open("/me/messages")
    );
    assert_eq!(hits(&elsewhere, "lathe"), 0);
    assert_eq!(
        elsewhere.refusal("messages post alpha Hello"),
        "text.custodian"
    );
    let made = operator.json("invitations make --site alpha");
    let invitation = format!("/join/{}", made["code"].as_str().unwrap());
    let mut newcomer = federation.user("newcomer").at_node(OTHER).browser();
    let link = newcomer.open(&invitation).link(&federation.pages_url(0));
    assert_eq!(link, federation.pages_url(0) + &invitation);
    // With both nodes in her settings, the command finds the right one.
    let [other, custodian] = [OTHER, 0].map(|node| federation.api_url(node));
    dora.cli(&format!(
        "messages post alpha Hello --node {other} --node {custodian}"
    ));
    let found = dora.json(&format!("search lathe --node {other} --node {custodian}"));
    assert_eq!(found["hits"].as_array().unwrap().len(), 1);
    let seen = seen_elsewhere(&federation);
    assert!(
        ["Realname", "lathe", "hospital", "Hello"]
            .iter()
            .all(|word| !seen.contains(word)),
        "{seen}"
    );
}

#[test]
fn a_member_gets_a_copy_of_her_data_and_erasure_reaches_all_of_it() {
    let federation = start();
    let ((dora, id), operator) = (join(&federation), federation.operator());
    operator.cli(&format!("members enrol alpha {id} --plan free --groups jobless --reduction 50 --email dora@example.org"));
    operator.cli(&format!(
        "tab cash {id} --sats 700 --reason 'for her medicine'"
    ));
    dora.cli("tab transfer --to operator --sats 700");
    dora.cli("messages post alpha 'I am in hospital' --to operator");
    let words = [
        "Dora Realname",
        "dora@example.org",
        "jobless",
        "for her medicine",
        "I am in hospital",
    ];

    let (copy, mut browser) = (dora.json("members data").to_string(), dora.browser());
    browser.open("/me/account").follow("All data about me");
    for word in words {
        assert!(copy.contains(word), "{word} is not in {copy}");
        browser.assert_shows(word);
    }
    snapshot!(
        "me_data",
        federation.user("alice").browser().open("/me/data")
    );
    assert!(
        browser
            .link("Download as JSON")
            .starts_with("data:application/json")
    );
    assert_eq!(
        federation
            .user("alice")
            .refusal(&format!("members data {id}")),
        "person.reader"
    );

    operator.cli(&format!("members end {id} --ban"));
    operator.cli(&format!("members erase {id}"));
    let lines = [
        "records",
        "events",
        "search hospital",
        &format!("members data {id}"),
        &format!("tab show {id}"),
    ];
    let after = lines
        .map(|line| operator.cli(&format!("{line} --json")).to_string())
        .concat();
    for word in words.into_iter().filter(|word| *word != "jobless") {
        assert!(!after.contains(word), "{word} is in {after}");
    }
    assert!(
        !operator
            .cli("records --json")
            .to_string()
            .contains("jobless")
    );
    operator
        .cli("messages list alpha")
        .assert_prints("[erased]");
}

#[test]
fn a_new_club_encrypts_what_was_stored_in_clear_and_contracts_can_still_be_verified() {
    let federation = start_without_club();
    let ((dora, member_id), operator) = (join(&federation), federation.operator());
    let cash = json!({"member_id": member_id, "sats": 700, "reason": "for her medicine"});
    in_clear(&operator, "tab.cash", &cash);
    let message = json!({"site_id": "alpha", "text": "I am in hospital"});
    in_clear(&dora, "message.post", &message);
    add_task_in_clear(&dora);
    let proposal = |title: &str| json!({"terms": {"kind": "Hosting", "site_id": "alpha", "title": title, "member_id": member_id, "price": {"sats": 1}, "notice_days": 30}});
    let sign = |id: String| {
        let digest = dora.json(&format!("contracts show {id}"))["versions"][0]["digest"].take();
        for party in [&operator, &dora] {
            party.cli(&format!("contracts sign {id} {}", digest.as_str().unwrap()));
        }
        id
    };
    let old = proposal("A corner for her wheelchair");
    let old = sign(in_clear(&operator, "contract.propose", &old));
    let words = [
        "Realname",
        "medicine",
        "hospital",
        "Therapy",
        "doctor",
        "wheelchair",
    ];
    federation.assert_consistent();
    assert!(
        words
            .iter()
            .all(|word| seen_elsewhere(&federation).contains(word))
    );

    add_club(&federation);
    wait_until("all texts to be encrypted", || {
        let seen = seen_elsewhere(&federation);
        words
            .iter()
            .find(|word| seen.contains(**word))
            .map_or(Ok(()), |word| Err(format!("{word} in {seen}")))
    });
    let copy = dora.json("members data").to_string();
    assert!(words.iter().all(|word| copy.contains(word)), "{copy}");
    let new = proposal("A shelf for her crutches");
    let new = sign(operator.create(&format!("submit contract.propose '{new}'")));
    for (id, title) in [(old, "wheelchair"), (new, "crutches")] {
        dora.cli(&format!("contracts export {id} ./contract.json"));
        let verified = dora.cli("contracts verify ./contract.json");
        verified.assert_prints(title);
        verified.assert_prints("that it was agreed");
    }
    federation.assert_consistent();
}

#[test]
fn a_new_custodian_gets_the_keys_and_only_then_can_the_old_one_leave() {
    let federation = start();
    let ((dora, id), operator) = (join(&federation), federation.operator());
    dora.cli("messages post alpha 'The lathe is free'");
    let leave = || as_node(&federation, 0, "nodes leave alpha");
    assert!(leave().to_string().contains("only data custodian of alpha"));
    operator.cli("club set alpha --custodians bravo");
    dora.at_node(OTHER)
        .wait_for("messages list alpha", "The lathe is free");
    dora.wait_for("messages list alpha", "read it at bravo");
    // Her browser has another key at the new custodian, and she lets it in from the old one.
    let mut there = federation.user("there").at_node(OTHER).browser();
    there
        .open("/me")
        .submit("Show a code", &[("Your member id", &id)]);
    dora.browser()
        .open("/me/account")
        .submit("Continue", &[("The code", &there.text_of("long-code"))])
        .submit("Allow it", &[]);
    federation.assert_consistent();
    there.open("/me/messages").assert_shows("The lathe is free");
    assert_eq!(leave().code, 0);
}

#[test]
fn a_search_reveals_nothing_of_a_text_that_was_copied_into_ones_own() {
    // Later versions refuse the copy, but keep those that were made before.
    let federation = Federation::start_with(&Options {
        protocol_version: 3,
        ..Options::default()
    });
    federation.add_site();
    add_club(&federation);
    let ((dora, _), alice) = (join(&federation), federation.user("alice"));
    let message = json!({"site_id": "alpha", "member_ids": ["operator"], "text": "hospital"});
    let rest = dora.rest().with_header("idempotency-key", &"ab".repeat(16));
    let draft = rest.post("drafts/message.post?encrypt=true", &message);
    let body = String::from_utf8_lossy(&hex::decode(draft.field("body")).unwrap()).into_owned();
    let secret = regex_lite::Regex::new(r"\[encrypted:[^\]]*\]").unwrap();
    let secret = secret.find(&body).unwrap().as_str();
    let list = alice.create("lists new Guesses");
    let fields = json!({"title": "Guess", "notes": format!("h{secret}os {secret}")});
    let task = json!({"list_id": list, "kind": "Chore", "fields": fields});
    let made = alice.rest().act(&alice.identity(), "promise.make", &task);
    assert_eq!(made.field("stage"), "Final");
    assert_eq!(alice.json("search hos")["hits"], json!([]));
}

#[test]
fn a_text_that_gets_no_key_does_not_keep_the_others_in_clear() {
    let federation = start_without_club();
    let ((dora, _), operator) = (join(&federation), federation.operator());
    for number in 0..33 {
        operator.cli(&format!(
            "sites set room-{number} --name Room --parent alpha"
        ));
        let message = json!({"site_id": format!("room-{number}"), "text": "Hello"});
        in_clear(&operator, "message.post", &message);
    }
    add_task_in_clear(&dora);
    add_club(&federation);
    wait_until("the task to be encrypted", || {
        let seen = seen_elsewhere(&federation);
        if seen.contains("doctor") {
            Err(seen)
        } else {
            Ok(())
        }
    });
}
