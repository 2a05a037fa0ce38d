//! A card is taken as it was signed, however it was saved, and not otherwise.

use dctrl_auth::key_file::Secrets;

use super::*;

/// Keys that follow from a number.
pub(in super::super) fn identity(number: u8) -> Identity {
    let secrets = Secrets::new([number; 32].into(), [number; 32].into());
    Identity::from_secrets(secrets).unwrap()
}

/// An operator's card by a name and a number, with the machine `m<number>`.
pub(in super::super) fn card(name: &str, number: u8, copayer: Option<[u8; 4]>) -> Card {
    changed(name, number, copayer, |_| {})
}

/// The same, with something that is said otherwise.
pub(in super::super) fn changed(
    name: &str,
    number: u8,
    copayer: Option<[u8; 4]>,
    change: impl FnOnce(&mut Content),
) -> Card {
    let [member, node, machine] = [0, 1, 2].map(|key| identity(10 * number + key));
    let endpoint = |port: u16| format!("tcp://{name}.example.org:{port}");
    let mut content = Content {
        network: Network::Regtest,
        signed_at_ms: 1_750_000_000_000 + u64::from(number),
        member: Person {
            id: name.to_owned(),
            name: format!("Frau {name} Süd"),
            key: Hex(member.public_key()),
            copayer: copayer.map(Hex),
        },
        node: Some(Node {
            name: name.to_owned(),
            key: Hex(node.public_key()),
            curve_key: Hex(node.curve_public()),
            gossip: endpoint(17000),
            bus: endpoint(17001),
            door: endpoint(17002),
        }),
        machines: vec![Machine {
            id: format!("m{number}"),
            key: Hex(machine.public_key()),
            curve_key: Hex(machine.curve_public()),
        }],
    };
    change(&mut content);
    Card::sign(content, &[&member, &node, &machine])
}

#[test]
fn a_card_survives_every_way_in_which_people_save_text() {
    let card = card("alpha", 1, Some([7; 4]));
    let text = card.to_text();
    let compact = serde_json::to_string(&card).unwrap();
    for text in [
        &text,
        &text.replace("  ", "\t"),
        &format!("\n\n{text}\n "),
        &format!("My card:\n```json\n{text}```\n"),
        &compact,
    ] {
        assert_eq!(Card::parse(text).as_ref(), Ok(&card));
    }
}

#[test]
fn a_card_of_which_anything_was_changed_is_refused() {
    let text = card("alpha", 1, Some([7; 4])).to_text();
    for (before, after) in [
        ("alpha.example.org:17001", "elsewhere.example.org:17001"),
        ("\"regtest\"", "\"bitcoin\""),
        ("07070707", "08080808"),
        ("1750000000001", "1750000000002"),
        ("\"m1\"", "\"m2\""),
    ] {
        assert!(text.contains(before), "{before}");
        let fault = Card::parse(&text.replace(before, after)).unwrap_err();
        assert!(fault.contains("changed on its way"), "{fault}");
    }
}

#[test]
fn a_key_of_somebody_else_cannot_be_put_on_a_card() {
    let mut card = card("alpha", 1, None);
    card.card.machines[0].key = Hex(identity(99).public_key());
    let bytes = card.card.signed_bytes();
    // All others sign it; the machine's key does not.
    card.signatures = vec![
        Hex(identity(10).sign(&bytes)),
        Hex(identity(11).sign(&bytes)),
        Hex(identity(12).sign(&bytes)),
    ];
    let fault = Card::parse(&card.to_text()).unwrap_err();
    assert!(fault.contains("the key of machine m1"), "{fault}");
}

#[test]
fn a_file_with_a_secret_is_named_and_not_repeated() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("node.key");
    identity(1).save(&file).unwrap();
    let fault = Card::read(&file).unwrap_err();
    assert!(fault.contains("Keep it to yourself"), "{fault}");
    assert!(!fault.contains("0101"), "{fault}");
    std::fs::write(&file, "{}").unwrap();
    assert!(Card::read(&file).unwrap_err().contains("is no card"));
}
