//! The same cards make the same genesis, and what is wrong is named at once.

use std::fs;

use proptest::{prelude::*, sample::Index};

use super::{
    super::card::tests::{card, changed},
    *,
};
use crate::testnet::wallet::Wallet as Keys;

/// A folder with the wallet of three copayers and the cards of four operators.
struct Folder {
    dir: tempfile::TempDir,
    prints: [[u8; 4]; 3],
}

const NAMES: [&str; 4] = ["alpha", "bravo", "charlie", "delta"];

impl Folder {
    fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let keys = Keys::from_seeds(&[[1; 32], [2; 32], [3; 32]]).unwrap();
        fs::write(dir.path().join("wallet.txt"), &keys.descriptor).unwrap();
        let prints = [0, 1, 2].map(|at| keys.copayers[at].fingerprint.to_bytes());
        let folder = Self { dir, prints };
        for (name, number) in NAMES.iter().zip(1..) {
            folder.put(name, &folder.card(name, number));
        }
        folder
    }

    fn card(&self, name: &str, number: u8) -> Card {
        card(name, number, self.print(number))
    }

    fn print(&self, number: u8) -> Option<[u8; 4]> {
        self.prints.get(usize::from(number) - 1).copied()
    }

    fn put(&self, name: &str, card: &Card) {
        fs::write(self.file(name), card.to_text()).unwrap();
    }

    fn file(&self, name: &str) -> PathBuf {
        self.dir.path().join(format!("{name}.card.json"))
    }

    /// The genesis of these files, or what the command printed.
    fn gather(&self, cards: &[PathBuf]) -> Result<Vec<u8>, Vec<String>> {
        let out = self.dir.path().join("genesis.json");
        let _ = fs::remove_file(&out);
        let args = GatherArgs {
            cards: cards.to_vec(),
            wallet: Some(self.dir.path().join("wallet.txt")),
            rules: None,
            out: out.clone(),
        };
        let mut faults = Vec::new();
        let cards = read(&args.cards, &mut faults);
        faults.extend(faults::faults(&cards, now_ms()));
        founded(&args, &cards, &mut faults);
        let gathered = super::gather(&mut Output::to(true, Box::new(std::io::sink())), &args);
        assert_eq!(gathered.is_ok(), faults.is_empty());
        if faults.is_empty() {
            return Ok(fs::read(out).unwrap());
        }
        assert!(!out.exists());
        let name = |one: &Fault| one.file.file_name().unwrap().to_string_lossy().into_owned();
        Err(faults
            .iter()
            .map(|one| format!("{} {}", name(one), one.fault))
            .collect())
    }

    fn all(&self) -> Vec<PathBuf> {
        NAMES.iter().map(|name| self.file(name)).collect()
    }
}

/// A text as other programs save it.
fn saved(text: &str, way: usize) -> Vec<u8> {
    let windows = text.replace('\n', "\r\n");
    match way {
        0 => text.as_bytes().to_vec(),
        1 => windows.into_bytes(),
        2 => format!("\u{feff}{windows}").into_bytes(),
        _ => format!("\u{feff}{text}")
            .encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect(),
    }
}

#[test]
fn any_order_and_spelling_of_the_cards_gives_the_same_genesis() {
    let folder = Folder::new();
    let expected = folder.gather(&folder.all()).unwrap();
    let config = ProptestConfig {
        cases: 12,
        failure_persistence: None,
        rng_seed: proptest::test_runner::RngSeed::Fixed(7),
        ..ProptestConfig::default()
    };
    proptest!(config, |(order in Just(folder.all()).prop_shuffle(), ways in any::<[Index; 4]>())| {
        for (name, (way, number)) in NAMES.iter().zip(ways.iter().zip(1..)) {
            let text = folder.card(name, number).to_text();
            fs::write(folder.file(name), saved(&text, way.index(4))).unwrap();
        }
        prop_assert_eq!(folder.gather(&order).unwrap(), expected.clone());
    });
}

#[test]
fn one_other_word_on_a_card_gives_another_digest() {
    let folder = Folder::new();
    let cluster = |bytes: Vec<u8>| cluster_id(&serde_json::from_slice(&bytes).unwrap());
    let before = cluster(folder.gather(&folder.all()).unwrap());
    let other = changed("delta", 4, None, |card| card.member.name = "D".to_owned());
    folder.put("delta", &other);
    assert_ne!(cluster(folder.gather(&folder.all()).unwrap()), before);
}

#[test]
fn all_faults_of_all_cards_are_named_at_once_each_with_its_file() {
    let folder = Folder::new();
    folder.put(
        "bravo",
        &changed("bravo", 2, folder.print(2), |card| {
            card.network = Network::Signet;
            card.machines[0].id = "m1".to_owned();
        }),
    );
    folder.put(
        "charlie",
        &changed("charlie", 3, None, |card| {
            card.signed_at_ms = now_ms() + 3_600_000;
        }),
    );
    let text = folder.card("delta", 4).to_text();
    fs::write(folder.file("delta"), text.replace("delta.ex", "other.ex")).unwrap();
    let mut cards = folder.all();
    let again = folder.dir.path().join("alpha (1).card.json");
    fs::copy(folder.file("alpha"), &again).unwrap();
    cards.push(again);
    let faults = folder.gather(&cards).unwrap_err();
    for expected in [
        "delta.card.json is not signed",
        "alpha (1).card.json is the same card as",
        "bravo.card.json is for signet, and the others are for regtest",
        "bravo.card.json has the machine m1, as",
        "charlie.card.json was signed 59 minutes from now",
        "wallet.txt has the key",
    ] {
        let found = faults.iter().filter(|one| one.starts_with(expected));
        assert_eq!(found.count(), 1, "{expected}: {faults:#?}");
    }
    assert_eq!(faults.len(), 6, "{faults:#?}");
}

#[test]
fn endpoints_that_others_cannot_reach_are_named_for_real_money() {
    let at = |network| {
        let card = changed("alpha", 1, None, |card| {
            card.network = network;
            let node = card.node.as_mut().unwrap();
            node.gossip = "tcp://localhost:17000".to_owned();
            node.bus = "tcp://0.0.0.0:17001".to_owned();
            node.door = "tcp://[::1]:17002".to_owned();
        });
        let file = PathBuf::from("alpha.card.json");
        faults::faults(&[Held { file, card }], now_ms()).len()
    };
    assert_eq!(at(Network::Bitcoin), 3);
    assert_eq!(at(Network::Regtest), 0);
}

#[test]
fn another_genesis_is_not_written_over() {
    let folder = Folder::new();
    let args = |cards| GatherArgs {
        cards,
        wallet: Some(folder.dir.path().join("wallet.txt")),
        rules: None,
        out: folder.dir.path().join("genesis.json"),
    };
    let run = |cards| {
        let out = &mut Output::to(false, Box::new(std::io::sink()));
        super::gather(out, &args(cards)).is_ok()
    };
    assert!(run(folder.all()));
    assert!(run(folder.all()), "the same may be written again");
    let before = fs::read(args(Vec::new()).out).unwrap();
    assert!(!run(folder.all()[..3].to_vec()));
    assert_eq!(fs::read(args(Vec::new()).out).unwrap(), before);
}

#[test]
fn fewer_than_four_nodes_are_a_warning() {
    let card = card("alpha", 1, None);
    let file = PathBuf::from("alpha.card.json");
    let warnings = faults::warnings(&[Held { file, card }]);
    assert_eq!(warnings, ["fewer than 4 nodes: none of them may fail"]);
}
