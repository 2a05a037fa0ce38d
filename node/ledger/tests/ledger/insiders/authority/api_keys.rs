//! An API key reads what it names, for as long as its creator manages its sites.

use super::*;

fn key(changes: Value) -> Value {
    let usual = json!({
        "site_id": "south", "id": "wiki", "topics": ["membership", "vend."], "node": "node-0",
        "token_digest": "01".repeat(32), "curve_key": "02".repeat(32),
    });
    merged(usual, changes)
}

fn named() -> Value {
    json!({"site_id": "south", "id": "wiki"})
}

/// The error code that its token gets at a node.
fn token_at(all: &Federation, node: usize) -> String {
    let found = query::api_key_of_token(
        &all.state,
        &[1; 32],
        &Key::new(NODES[node]).public(),
        all.now_ms,
    );
    found.err().unwrap_or_default().rule
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = federation();
    all.does(MALLORY, "api_key.create", key(json!({})));
    let other =
        json!({"id": "shop", "token_digest": "03".repeat(32), "curve_key": "04".repeat(32)});
    let signed = vec![
        all.written(MALLORY, "api_key.create", &key(other)),
        all.written(NODES[0], "api_key.report", &named()),
        all.written(MALLORY, "api_key.revoke", &named()),
    ];
    (all, signed)
}));

#[test]
fn each_mistake_has_its_refusal() {
    let mut all = federation();
    for (changes, rule) in [
        (json!({"topics": []}), "api_key.topics"),
        (json!({"topics": ["vend"]}), "api_key.topics"),
        (json!({"topics": ["machine.*.order"]}), "api_key.topics"),
        (json!({"personal_fields": ["notes"]}), "api_key.fields"),
        (
            json!({"personal_fields": ["mail"], "topics": ["dues"]}),
            "api_key.membership",
        ),
        (json!({"site_id": "hall"}), "site.permission"),
        (json!({"more_site_ids": ["hall"]}), "site.permission"),
        (json!({"more_site_ids": vec!["south"; 16]}), "api_key.sites"),
        (json!({"expires_at_ms": 1}), "api_key.expiry"),
        (json!({"node": "nowhere"}), "api_key.node"),
        (json!({}), ""),
        (json!({}), "api_key.id"),
        (json!({"id": "twin"}), "api_key.secret"),
    ] {
        assert_eq!(all.says(MALLORY, "api_key.create", &key(changes)), rule);
    }
    assert_eq!([token_at(&all, 0), token_at(&all, 1)], ["", "token.node"]);
    let reports = [0, 1].map(|node| all.says(NODES[node], "api_key.report", &named()));
    assert_eq!(reports, ["", "api_key.reported"]);
    let revoked = [OTTO, MALLORY, MALLORY].map(|by| all.says(by, "api_key.revoke", &named()));
    assert_eq!(revoked, ["site.permission", "", "api_key"]);
    for number in 0..=50 {
        let (digest, curve_key) = (format!("a{number:063}"), format!("b{number:063}"));
        let next = key(
            json!({"id": format!("k{number}"), "token_digest": digest, "curve_key": curve_key}),
        );
        let rule = if number < 50 { "" } else { "api_key.count" };
        assert_eq!(all.says(MALLORY, "api_key.create", &next), rule);
    }
}

#[test]
fn a_key_ends_with_its_time_and_with_its_creators_role_at_any_of_its_sites() {
    let ends: [(Step, &str); 4] = [
        (hand_over, "api_key.unknown"),
        (
            |all| all.does(MALLORY, "site.remove", json!({"site_id": "shed"})),
            "api_key.unknown",
        ),
        (
            |all| {
                all.does(MALLORY, "site.grant", roles("shed", "pupa", &["operator"]));
                all.does(PUPA, "api_key.revoke", named());
            },
            "api_key.unknown",
        ),
        (
            |all| {
                all.now_ms += DAY_MS;
                all.does(NODES[0], "api_key.report", named());
            },
            "api_key.expired",
        ),
    ];
    for (end, rule) in ends {
        let mut all = federation();
        all.does(
            MALLORY,
            "site.set",
            json!({"site": {"id": "shed", "name": "Shed"}}),
        );
        let terms = json!({"more_site_ids": ["shed"], "expires_at_ms": all.now_ms + DAY_MS});
        all.does(MALLORY, "api_key.create", key(terms));
        assert_eq!(query::api_key_subscriptions(&all.state).len(), 1);
        let created = query::api_keys_changed(&all.state);
        end(&mut all);
        assert_eq!(token_at(&all, 0), rule);
        assert_eq!(query::api_key_subscriptions(&all.state), []);
        assert!(query::api_keys_changed(&all.state) > created);
    }
}
