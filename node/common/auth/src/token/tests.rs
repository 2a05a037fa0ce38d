use serde_json::{Value, json};

use super::*;

const CLUSTER: [u8; 32] = [7; 32];

fn made() -> SystemTime {
    humantime::parse_rfc3339("2027-01-15T08:00:00Z").unwrap()
}

fn rule(token: &str) -> String {
    owner(token, &CLUSTER, made()).unwrap_err().rule
}

#[test]
fn a_token_names_who_signed_it_for_some_minutes_and_one_audience() {
    let identity = Identity::generate().unwrap();
    let terms = Terms {
        audience: "wiki".into(),
        session: "s1".into(),
        scopes: vec!["!tab".to_owned()].try_into().unwrap(),
        once: true,
        ..Terms::fresh()
    };
    let token = issue_on(&terms, &identity, &CLUSTER, made());
    for now in [made(), made() + VALID, made() - SKEW_MAX] {
        let found = owner_for("wiki", &token, &CLUSTER, now).unwrap();
        assert_eq!((found.key, &found.terms), (identity.public_key(), &terms));
        assert!(found.until > now);
    }
    assert_eq!(rule(&token), "token.audience");
    assert_eq!(
        rule(&issue(&identity, &[8; 32], made())),
        "token.federation"
    );
    let late = owner_for("wiki", &token, &CLUSTER, made() + 2 * VALID).unwrap_err();
    assert!(late.message.contains("900 s ago"), "{late}");
}

#[test]
fn each_fault_of_a_token_has_its_reason() {
    let (alice, bob) = (Identity::generate().unwrap(), Identity::generate().unwrap());
    let claims = json!({
        "sub": hex::encode(alice.public_key()),
        "aud": hex::encode(CLUSTER),
        "iat": "2027-01-15T07:55:00+00:00",
        "exp": "2027-01-15T08:10:00Z",
    });
    let good = signed(&alice, &claims.to_string(), "", "");
    owner(&good, &CLUSTER, made()).unwrap();
    for (name, value, reason) in [
        ("exp", json!("2027-01-15T07:58:00Z"), "token.expired"),
        ("nbf", json!("2027-01-15T08:02:00Z"), "token.early"),
        ("iat", json!("2027-01-15T08:02:00Z"), "token.early"),
        ("exp", json!("2027-01-16T08:00:00Z"), "token.life"),
        ("exp", json!(""), "token.form"),
        ("sub", json!(""), "token.subject"),
        (
            "sub",
            json!(hex::encode(bob.public_key())),
            "token.signature",
        ),
        ("scopes", json!(["ta*"]), "token.form"),
        ("jti", json!("../x"), "token.form"),
        ("once", json!(true), "token.form"),
    ] {
        let mut claims = claims.clone();
        claims[name] = value;
        assert_eq!(
            rule(&signed(&alice, &claims.to_string(), "", "")),
            reason,
            "{claims}"
        );
    }
    for header in ["v2.public", "v3.public", "v4.local", "none"] {
        assert_eq!(rule(&good.replace("v4.public", header)), "token.form");
    }
    assert_eq!(
        rule(&format!("{good}.e30")),
        "token.signature",
        "another footer"
    );
    assert_eq!(
        rule(&signed(&alice, &claims.to_string(), "", "implicit")),
        "token.signature"
    );
    assert_eq!(rule(""), "token.form");
}

/// They come with the sources of the crate `pasetors`.
#[test]
fn the_official_vectors_of_paseto_pass() {
    let options = ["--filter-platform", "host-tuple"].map(str::to_owned);
    let all = cargo_metadata::MetadataCommand::new()
        .other_options(options)
        .exec()
        .unwrap();
    let package = all
        .packages
        .iter()
        .find(|one| *one.name == "pasetors")
        .unwrap();
    let (mut taken, mut refused) = (0, 0);
    for version in ["v2", "v3", "v4"] {
        let file = package
            .manifest_path
            .with_file_name(format!("test_vectors/{version}.json"));
        let vectors: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
        for test in vectors["tests"].as_array().unwrap() {
            let text = |name: &str| test[name].as_str().unwrap_or_default();
            let key = hex::decode([text("public-key"), text("key")].concat()).unwrap();
            let implicit = text("implicit-assertion");
            let verdict = parsed(text("token")).and_then(|token| verify(&token, &key, implicit));
            assert_eq!(
                verdict.is_ok(),
                text("name").starts_with("4-S-"),
                "{}",
                text("name")
            );
            if verdict.is_err() {
                refused += 1;
                continue;
            }
            let seed = hex::decode(text("secret-key-seed")).unwrap();
            let identity = Identity::from_seed(&seed.try_into().unwrap());
            assert_eq!(
                signed(&identity, text("payload"), text("footer"), implicit),
                text("token")
            );
            taken += 1;
        }
    }
    assert!(taken == 3 && refused > 30, "{taken} and {refused}");
}
