//! Personal data opens as long as the ledger says so, and never afterwards.

use dctrl_auth::sealed;
use dctrl_proto::v1::{DataKeeper, EarlierDetails, Person, PersonalDetails, WrappedKey};
use dctrl_vault::Custody;
use tempfile::TempDir;

use crate::{NOW, boot, rule};

struct Node {
    folder: TempDir,
    ledger: Custody,
}

impl Node {
    fn new() -> Self {
        let custodian = DataKeeper {
            node: "alpha".into(),
            ..Default::default()
        };
        let mut node = Self {
            folder: TempDir::new().unwrap(),
            ledger: Custody {
                height: 0,
                custodian,
                persons: vec![],
                text_keys: Default::default(),
                is_partial: false,
            },
        };
        node.turn();
        node
    }

    /// After a restart; what it announces is ordered. Says how many keys it hands on.
    fn turn(&mut self) -> usize {
        self.ledger.height += 1;
        let dctrl_vault::CustodyWork {
            announce, shares, ..
        } = boot(&self.folder)
            .unwrap()
            .unsealed()
            .unwrap()
            .keep_up(&self.ledger, NOW)
            .unwrap();
        (
            self.ledger.custodian.key,
            self.ledger.custodian.owes_renewal,
        ) = (announce.key, false);
        shares.len()
    }

    fn add(&mut self, id: &str) -> Person {
        let details = PersonalDetails {
            name: id.into(),
            ..Default::default()
        };
        let details = sealed::seal(id, details, std::slice::from_ref(&self.ledger.custodian)).ok();
        let person = Person {
            member_id: id.into(),
            details,
            ..Default::default()
        };
        self.ledger.persons.push((person.clone(), vec![]));
        person
    }

    fn opens(&self, person: &Person) -> bool {
        boot(&self.folder)
            .unwrap()
            .unsealed()
            .unwrap()
            .details("test", std::slice::from_ref(person), NOW)
            .unwrap()[0]
            .is_some()
    }
}

#[test]
fn after_an_erasure_the_old_blocks_open_nothing_and_all_others_still_do() {
    let mut node = Node::new();
    let (bob, eva) = (node.add("bob"), node.add("eva"));
    node.turn();
    node.ledger.persons[0].0.details = None;
    node.ledger.custodian.owes_renewal = true;
    // Sealed for the old key, and ordered just before the new one.
    let late = node.add("late");
    let row = node.ledger.persons.pop().unwrap();
    node.turn();
    assert!(node.opens(&bob), "until the new key is ordered");
    node.ledger.persons.push(row);
    node.turn();
    assert_eq!(
        [bob, eva, late].map(|one| node.opens(&one)),
        [false, true, true]
    );
}

#[test]
fn what_is_copied_into_another_record_is_neither_opened_nor_handed_on() {
    let (mut node, other) = (Node::new(), Node::new().ledger.custodian);
    let other = DataKeeper {
        node: "bravo".into(),
        ..other
    };
    let copy = Person {
        member_id: "thief".into(),
        ..node.add("bob")
    };
    node.ledger
        .persons
        .push((copy.clone(), vec![other.clone()]));
    assert_eq!((node.turn(), node.opens(&copy)), (0, false));
    node.ledger.persons[0].1.push(other);
    assert_eq!(node.turn(), 1);
}

#[test]
fn an_earlier_version_is_handed_on_by_itself_and_destroyed_after_the_handover() {
    let (mut node, mut other) = (Node::new(), Node::new());
    other.ledger.custodian.node = "bravo".into();
    let earlier = vec![EarlierDetails {
        version: 1,
        details: node.add("bob").details,
        ..Default::default()
    }];
    let person = Person {
        version: 2,
        earlier,
        ..other.add("bob")
    };
    node.ledger.persons = vec![(person, vec![other.ledger.custodian])];
    assert_eq!(node.turn(), 1);
    // A wrap that only names the node shows whether it has kept the key.
    for name in ["charlie", "alpha"] {
        let details = node.ledger.persons[0].0.earlier[0].details.as_mut();
        details.unwrap().wraps = vec![WrappedKey {
            node: name.into(),
            ..Default::default()
        }];
        assert_eq!(node.turn(), 0, "{name}");
    }
}

#[test]
fn a_node_that_catches_up_from_an_old_state_destroys_nothing() {
    let mut node = Node::new();
    let old = node.ledger.clone();
    node.add("bob");
    node.turn();
    assert_eq!(
        rule(
            boot(&node.folder)
                .unwrap()
                .unsealed()
                .unwrap()
                .keep_up(&old, NOW)
        ),
        "vault.ahead"
    );
}

#[test]
fn a_partial_list_changes_only_the_keys_of_those_on_it() {
    let mut node = Node::new();
    let (bob, eva) = (node.add("bob"), node.add("eva"));
    node.turn();
    let erased = Person {
        member_id: "bob".into(),
        erased_height: 9,
        ..Default::default()
    };
    let mut partial = Custody {
        height: 9,
        persons: vec![(erased, vec![])],
        is_partial: true,
        ..node.ledger.clone()
    };
    partial.custodian.owes_renewal = true;
    let mut vault = boot(&node.folder).unwrap();
    let open = vault.unsealed().unwrap();
    assert_eq!(rule(open.keep_up(&partial, NOW)), "vault.behind");
    open.keep_up(&node.ledger, NOW).unwrap();
    let announce = open.keep_up(&partial, NOW).unwrap().announce;
    // With the vault's old key gone, only the keys that it has kept open anything.
    (partial.custodian.key, partial.custodian.owes_renewal) = (announce.key, false);
    open.keep_up(&partial, NOW).unwrap();
    drop(vault);
    assert!(!node.opens(&bob) && node.opens(&eva));
}

#[test]
fn a_member_can_keep_or_end_their_mandate_but_not_make_one() {
    let recorded = PersonalDetails {
        iban: "DE89370400440532013000".into(),
        mandate_signed_on: "2026-01-01".into(),
        number: "7".into(),
        ..Default::default()
    };
    let write = |node: &mut Node, details, club_sealed: Option<&[u8]>| {
        let person = Person {
            member_id: "eve".into(),
            details: sealed::seal("eve", details, std::slice::from_ref(&node.ledger.custodian))
                .ok(),
            is_unconfirmed: club_sealed.is_some(),
            club_sealed: club_sealed.unwrap_or_default().to_vec(),
            ..Default::default()
        };
        node.ledger.persons = vec![(person.clone(), vec![])];
        node.turn();
        let mut vault = boot(&node.folder).unwrap();
        vault
            .unsealed()
            .unwrap()
            .details("member/eve", &[person], NOW)
            .unwrap()
            .remove(0)
            .unwrap()
    };
    let mut node = Node::new();
    assert!(!write(&mut node, recorded.clone(), Some(&[])).has_mandate());
    let shown = write(&mut node, recorded.clone(), None);
    let clubs = node.ledger.persons[0].0.details.clone().unwrap().sealed;

    let strangers = PersonalDetails {
        iban: "DE02120300000000202051".into(),
        number: "8".into(),
        before_import: "{}".into(),
        ..shown.clone()
    };
    let read = write(&mut node, strangers, Some(&clubs));
    assert!(!read.has_mandate() && read.number == "7" && read.before_import.is_empty());
    // An older program drops the key, and a new custodian has never seen it.
    assert!(write(&mut node, recorded, Some(&clubs)).has_mandate());
    assert!(write(&mut Node::new(), shown, Some(&clubs)).has_mandate());
}

#[test]
fn an_address_counts_only_if_the_ledger_has_seen_its_digest() {
    let mut node = Node::new();
    let mut write = |mail: &str, before: &PersonalDetails, digest: Option<&[u8]>| {
        let details = PersonalDetails {
            mail: mail.into(),
            ..before.clone()
        };
        let custodians = std::slice::from_ref(&node.ledger.custodian);
        let mut details = sealed::seal("eve", details, custodians).unwrap();
        let digest = digest.unwrap_or(&details.mail_digest).to_vec();
        details.mail_digest.clone_from(&digest);
        let person = Person {
            member_id: "eve".into(),
            details: Some(details),
            ..Default::default()
        };
        node.ledger.persons = vec![(person.clone(), vec![])];
        node.turn();
        let mut vault = boot(&node.folder).unwrap();
        let read = vault.unsealed().unwrap().details("test", &[person], NOW);
        (read.unwrap().remove(0).unwrap(), digest)
    };
    let (first, digest) = write("eve@example.org", &Default::default(), None);
    assert_eq!(write("Eve@example.org", &first, None).1, digest);
    assert_ne!(write("tom@example.org", &first, None).1, digest);
    // Without the salt, a guessed address cannot be tested against the ledger.
    assert_ne!(
        write("eve@example.org", &Default::default(), None).1,
        digest
    );
    assert_eq!(write("tom@example.org", &first, Some(&digest)).0.mail, "");
    // Older programs and protocol versions leave the digest out.
    assert_eq!(
        write("tom@example.org", &first, Some(&[])).0.mail,
        "tom@example.org"
    );
}
