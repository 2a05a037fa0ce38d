//! The REST API: reading, acting, tokens and streams.

use std::io::{Read, read_to_string};

use dctrl_in_process::{Federation, Options, Rest, User, snapshot};
use dctrl_proto::action::action_id;
use serde_json::json;

#[test]
fn records_are_read_and_actions_are_drafted_signed_and_submitted() {
    let federation = Federation::start();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let (stranger, rest) = (federation.rest(), alice.rest());
    snapshot!("rest_product", stranger.get("products/club-mate"));
    snapshot!("rest_not_found", stranger.get("products/caviar"));
    snapshot!("rest_unknown_path", stranger.get("nowhere"));
    snapshot!("rest_without_token", stranger.get("members"));
    snapshot!("rest_denied", rest.get("tabs/operator"));
    assert_eq!(stranger.get("openapi.json").field("openapi"), "3.1.0");
    let reference = federation.browser().open("/api").to_string();
    // The list of operations grows with every feature.
    snapshot!("rest_reference", reference.split("\nGET ").next().unwrap());

    let give = |sats: i64| {
        let gift = json!({"to_member_id": "operator", "sats": sats});
        rest.act(&alice.identity(), "tab.transfer", &gift)
    };
    snapshot!("rest_refused", give(300));
    assert_eq!(give(-5).status, 400);
    operator.cli("tab cash alice --sats 1000 --reason cash");
    assert_eq!(give(300).field("stage"), "Final");
    assert_eq!(rest.get("tabs/alice").json()["tab"]["balance_sats"], 700);
}

#[test]
fn a_refusal_in_a_block_is_proven_and_has_its_words() {
    let federation = Federation::start();
    let alice = federation.user("alice");
    let (rest, key) = (alice.rest(), alice.identity());
    let gift = json!({"to_member_id": "operator", "sats": 100});
    // The second gift is admitted unless the first one's block overtakes it, which is rare.
    let give_twice = |_| {
        federation
            .operator()
            .cli("tab cash alice --sats 100 --reason cash");
        let [first, second] = [(); 2].map(|()| rest.sign(&key, "tab.transfer", &gift).unwrap());
        let both = json!({"action": first, "following": [second], "wait_for": "Final"});
        (rest.post("actions", &both).json()["following_taken"] == 1).then_some(second)
    };
    let second = (0..20).find_map(give_twice).unwrap();

    let id = hex::encode(action_id(&serde_json::from_value(second).unwrap()));
    let shown = alice.json(&format!("action {id} --wait final"));
    assert!(shown["final"].is_object(), "{shown}");
    let refusal = &shown["receipt"]["refusal"];
    assert_eq!(refusal["reason"], "tab.balance/own");
    assert_eq!(refusal["message"], "There are 0 sats, not 100.");
}

#[test]
fn other_sites_claimed_addresses_and_hidden_files_get_nothing() {
    let federation = Federation::start();
    let rest = federation.rest();
    for (name, value) in [
        ("sec-fetch-site", "cross-site"),
        ("origin", "https://other.example"),
        ("origin", "null"),
    ] {
        for path in ["/m/m1/buy", "/me", "/sign-in", "/sign-out"] {
            let status = rest
                .with_header(name, value)
                .request("POST", path, "slot=A1")
                .status;
            assert_eq!(status, 403, "{path} from {value}");
        }
    }
    let own = rest.with_header("origin", federation.pages_url(0).trim_end_matches('/'));
    assert_ne!(own.request("POST", "/sign-out", "").status, 403);
    // With `no-referrer`, browsers would give the origin of our own forms as `null`.
    assert_eq!(rest.get("/me").header("referrer-policy"), "same-origin");
    for (name, value) in [
        ("x-forwarded-for", "127.0.0.1"),
        ("dctrl-caller", "node/0"),
        ("x-real-ip", "::1"),
    ] {
        assert_eq!(
            rest.with_header(name, value).get("members").status,
            401,
            "{name}"
        );
    }
    for path in [
        "/node.key",
        "/vault",
        "/look/..%2Fnode.key",
        "/vault/secrets/..%2Fvault.key",
        "/m/..%2F",
        "/debug/pprof/",
    ] {
        assert!([400, 404].contains(&rest.get(path).status), "{path}");
    }
}

/// All events, from another node than the one that takes the actions.
fn follow(federation: &Federation, token: &str) -> impl Read + use<> {
    federation.assert_consistent();
    let rest = federation.operator().at_node(1).rest();
    let mut stream = rest.with_token(token).stream("events");
    let mut first = [0; 64];
    stream.read_exact(&mut first).unwrap();
    std::io::Cursor::new(first).chain(stream)
}

fn a_narrow_token_sees_its_scopes_until_it_is_revoked(federation: &Federation, other: &User<'_>) {
    let operator = federation.operator();
    let issued = operator.json("key token --scope * --scope !member");
    let token = issued["token"].as_str().unwrap();
    let narrow: Rest = federation.rest().with_token(token);
    for path in [
        "members",
        "vends",
        "journal",
        "facts?topics=member",
        "events?topics=price.EUR",
    ] {
        assert_eq!(narrow.get(path).field("rule"), "token.scope", "{path}");
    }
    let (records, stream) = (narrow.get("facts").body, follow(federation, token));
    let revoke = format!("key revoke-token {}", issued["id"]);
    other.cli(&revoke);
    assert_eq!(narrow.get("tabs").status, 200, "only its owner revokes it");
    operator.cli(&revoke);
    let events = read_to_string(stream).unwrap();
    assert!(events.contains("token.revoked"));
    for all in [records, events] {
        let has = |topic: &str| all.contains(&format!("\"topic\":\"{topic}"));
        assert!(has("site") && !has("member") && !has("machine."), "{all}");
    }
}

#[test]
fn a_stream_has_what_its_token_allows_and_ends_with_the_right_to_it() {
    let federation = Federation::start_with(&Options {
        nodes: 2,
        ..Options::default()
    });
    let _machine = federation.start_machine();
    federation.add_site();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    a_narrow_token_sees_its_scopes_until_it_is_revoked(&federation, &alice);

    let laptop = federation.user("laptop");
    operator.cli("key add ./keys/laptop.key --admin");
    operator.cli("sites grant alpha alice --role treasurer");
    for (user, command, reason) in [
        (laptop, "key revoke ./keys/laptop.key", "reader.unknown"),
        (alice, "sites grant alpha alice --none", "reader.changed"),
    ] {
        let stream = follow(&federation, &user.token());
        operator.cli(command);
        assert!(
            read_to_string(stream).unwrap().contains(reason),
            "{command}"
        );
    }
}
