use std::{
    borrow::Cow,
    fs::{self, File},
    sync::Arc,
};

use dctrl_telemetry::{Redacting, redact};
use serde_json::{Value, json};

const CODE: &str = "00112233445566778899aabbccddeeff";

/// What is between `«` and `»` is secret.
fn marked() -> Vec<String> {
    let base58 = |letters| "Xb3".chars().cycle().take(letters).collect::<String>();
    let mut texts = vec![
        format!("wpkh(«tprv{}»/84h/0/*)", base58(107)),
        format!("«xprv{}» «L{}», «5{}»", base58(107), base58(51), base58(50)),
        format!("https://mate.example/join/«{CODE}»."),
        format!("/sign-in?next=%2Fjoin%2F«{CODE}»&a=1"),
        format!("GET /pay/v1?code=«{CODE}»&a=1 200"),
        format!("the claim code is «{CODE}», invitation=«{CODE}»"),
        format!("GET /addons/cellar/camera/«{CODE}»/index.html"),
        format!("Secrets {{ seed: «[1, 2, [3]]», curve_secret: Some(\"«{CODE}»\"), id: 1 }}"),
        format!("«0201036c6e64{CODE}» or «AgEDbG5kAvgB+/8=»"),
        format!(
            "a\\n-----BEGIN EC {0} KEY-----«\\nMHc\nCAQ==\n»-----END EC {0} KEY----- b",
            "PRIVATE"
        ),
        format!("cut off: -----BEGIN {} KEY-----« MHcCAQ»", "PRIVATE"),
    ];
    texts.extend(
        [
            "refused «v4.public.eyJh-_b.Zm9v». Then\\n«v4.local.AAAA» ünd «eyJhbG.eyJzdW.c2ln»",
            "sent Bearer «a1.b2-c3» and Basic «dXNlcjpwYXNz»",
            "authorization: «Token abc» next=1",
            "Cookie: «a=b; dctrl-refresh=c» next=1",
            "set __Host-dctrl-refresh=«c1»; Path=/",
            "postgresql://bob:«p@ß:w»@db/x and smtp://bob:«pa/ss»@mail:25",
            "password=«a,b&c\"d» user=bob DB_PASSWORD = '«two words»' password: «hunter»",
            "passphrase=«correct horse battery» user=bob",
            "dctrl vault --password «hunter2» --claim-code=«abc» --json",
            "vend{token=«abc»}: apiKey: «k1» X-Api-Key: \"«a\\\"b»\" key=«sk_live_4eC39HqLyjWDarjtT1»",
            r#"body "{\"secret\":\"«a\\\"b»\",\"id\":1}" came"#,
            r#"answer {"token": "«abc»", "id": 1}"#,
            "hook «whsec_MfKQ9r8G+/w=» /sign-in/reset?ticket=«abc» pin=«4711» code=«123456»",
            "recovery «K7QM-3XWP-9ZAB-04CD»",
            "\x1b[3mtoken\x1b[0m\x1b[2m=\x1b[0m«äbc»\x1b[0m \x1b[1m«v4.public.abc»\x1b[0m",
        ]
        .map(str::to_owned),
    );
    texts
}

fn with_and_without(marked: &str) -> (String, String) {
    let parts = marked.split(['«', '»']).enumerate();
    let without = parts.map(|(at, part)| if at % 2 == 0 { part } else { "[redacted]" });
    (marked.replace(['«', '»'], ""), without.collect())
}

#[test]
fn each_kind_of_secret_goes_and_nothing_around_it() {
    for marked in marked() {
        let (text, clean) = with_and_without(&marked);
        assert_eq!(redact(&text), clean);
        assert_eq!(redact(&clean), clean);
        let json = |text| json!({"said": [text], "z": 1}).to_string();
        assert_eq!(redact(&json(&text)), json(&clean));
    }
}

#[test]
fn what_is_public_stays() {
    for text in [
        &*format!("request_id={CODE} key={CODE}{CODE} claim_key={CODE}{CODE} vend {CODE}"),
        &format!(r#"{{"key":"{CODE}{CODE}","code":"INVALID","token":null,"page_token":"7"}}"#),
        "cannot read /var/lib/bitcoind/.cookie: No such file or directory (os error 2)",
        "/var/lib/bitcoind/.cookie: Permission denied",
        "dctrl_auth::token: 3 refused: This is no PASETO v4.public token.",
        "cannot read lnd.macaroon: No such file; password_file=/etc/dctrl/db tokens=3",
        "Basic rules of the bearer token: see http://[::1]:80/a@b, http://host:80/@bob",
        "postgresql://bob@db:5432/x /join/ /addons/cellar/camera /v1/addons/cellar/camera/logs",
        "key=alice code=404 pin=17 share=40 K7QM-3XWP token= next=1 has_password=true",
        "-----BEGIN CERTIFICATE-----MIIB-----END CERTIFICATE-----",
        "key=tpubD6NzVbkrYhZ4XgiXtGrdW5XDAPFCL9h7we1vwNCpn8tGbBcgfVYjXyhWo4E1xkh56hjod1RhGjxba",
    ] {
        assert!(matches!(redact(text), Cow::Borrowed(_)), "{}", redact(text));
    }
}

#[test]
fn json_keeps_its_order_whatever_a_secret_is_made_of() {
    let json =
        r#"{"z":1,"pin":4711,"seed" : [1,"]"],"pass\u0077ord":"a\"","password":{"a":1},"b":2}"#;
    let clean = r#"{"z":1,"pin":X,"seed" : X,"pass\u0077ord":X,"password":X,"b":2}"#;
    assert_eq!(redact(json), clean.replace('X', "\"[redacted]\""));
}

#[test]
fn no_part_of_a_text_makes_it_panic_or_breaks_json() {
    for marked in marked() {
        for (at, _) in marked.char_indices() {
            for part in [&marked[..at], &marked[at..]] {
                let json = json!([part, redact(part)]).to_string();
                assert!(
                    serde_json::from_str::<Value>(&redact(&json)).is_ok(),
                    "{part}"
                );
            }
        }
    }
}

/// Were one of them quadratic, it would take minutes.
#[test]
fn texts_that_begin_a_secret_again_and_again_are_passed() {
    for piece in [
        "key=",
        "key=[",
        "a://b:",
        "/addons",
        "-----BEGIN ",
        "\x1b[1",
        "\\",
        "code ",
        "token=A(",
    ] {
        let text = piece.repeat(100_000 / piece.len()) + " v4.public.abc";
        assert!(redact(&text).ends_with(" [redacted]"), "{piece}");
    }
}

#[test]
fn what_is_printed_has_no_secrets_in_json_or_in_colours() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("log");
    let file = Arc::new(File::create(&path).unwrap());
    let log = || tracing_subscriber::fmt().with_writer(Redacting::new(Arc::clone(&file)));
    let say = || {
        let _span = tracing::info_span!("asks", ticket = "hush1").entered();
        tracing::info!(
            password = 4_711_000_815_u64,
            id = CODE,
            "to \"smtp://a:hush2@b\""
        );
        tracing::info!("{}", "hush".repeat(300_000));
    };
    tracing::subscriber::with_default(log().json().finish(), say);
    tracing::subscriber::with_default(log().with_ansi(true).finish(), say);
    let text = fs::read_to_string(path).unwrap();
    assert!(
        !text.contains("hush") && !text.contains("4711000815"),
        "{text}"
    );
    let [json, too_long, coloured, _] = text.lines().collect::<Vec<_>>()[..] else {
        panic!("{text}")
    };
    assert_eq!(
        serde_json::from_str::<Value>(json).unwrap()["fields"]["id"],
        CODE
    );
    assert_eq!(
        serde_json::from_str::<Value>(too_long).unwrap()["level"],
        "WARN"
    );
    assert!(coloured.contains("\x1b[") && coloured.contains(CODE));
    assert_eq!(coloured.matches("[redacted]").count(), 3);
}
