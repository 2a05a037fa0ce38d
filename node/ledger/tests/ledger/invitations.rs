//! An invitation lets in whom it says, and tells the others why not.

use dctrl_ledger::query;
use dctrl_proto::member_key::{invitation_id, invitation_proof_bytes};
use dctrl_proto::v1::{Invitation, InvitationAccept, MemberChange, Sats, SiteId, decision::Kind};
use serde_json::json;

use crate::common::{ALICE, Federation, Key, OPERATOR, START_MS};
use crate::sites::{OTTO, decide, grant, two_sites};

const CODE: u8 = 80;
const EVA: u8 = 81;
const EMIL: u8 = 82;

pub(crate) fn to_the_hall() -> Invitation {
    Invitation {
        key: Key::new(CODE).public(),
        site_id: "hall".into(),
        roles: vec!["member".into()],
        uses: 1,
        expires_at_ms: START_MS + 50_000,
        ..Invitation::default()
    }
}

fn invited(invitation: &Invitation) -> Federation {
    let mut federation = two_sites();
    assert_eq!(
        federation.says(
            OPERATOR,
            "invitation.make",
            &json!({"invitation": invitation})
        ),
        ""
    );
    federation
}

fn acceptance(federation: &Federation, id: &str, seed: u8) -> InvitationAccept {
    let bytes = invitation_proof_bytes(&federation.cluster, &Key::new(CODE).public(), &id.into());
    let key = Key::new(seed);
    InvitationAccept {
        member_id: id.into(),
        name: "Eva".into(),
        key: key.public(),
        proof: key.sign(&bytes),
    }
}

pub(crate) fn accept(federation: &mut Federation, id: &str, seed: u8) -> String {
    federation.says(
        CODE,
        "invitation.accept",
        &json!(acceptance(federation, id, seed)),
    )
}

#[test]
fn it_lets_in_as_many_as_it_says_each_once_and_without_money() {
    let mut federation = invited(&Invitation {
        uses: 2,
        ..to_the_hall()
    });
    for (id, seed) in [("eva", EVA), ("eva", EVA), ("alice", ALICE), ("eva", EVA)] {
        assert_eq!(accept(&mut federation, id, seed), "", "{id}");
    }
    assert_eq!(accept(&mut federation, "emil", EMIL), "invitation.used");
    let at_home = |seed| {
        query::caller(&federation.state, &Key::new(seed).public())
            .unwrap()
            .sites[0]
            .home
    };
    assert_eq!([EVA, ALICE].map(at_home), [true, true]);
    assert_eq!(
        query::tab(&federation.state, &"eva".into())
            .unwrap()
            .available_sats,
        Sats::ZERO
    );
}

#[test]
fn each_end_has_its_own_refusal() {
    let mut federation = invited(&Invitation {
        member_id: "eva".into(),
        ..to_the_hall()
    });
    assert_eq!(accept(&mut federation, "emil", EMIL), "invitation.other");
    grant(&mut federation, OPERATOR, "hall", "alice", &["operator"]);

    federation.wait(50_000);
    assert_eq!(accept(&mut federation, "eva", EVA), "invitation.expired");
    let cancel = json!({"invitation_id": invitation_id(&Key::new(CODE).public())});
    assert_eq!(
        [OTTO, ALICE].map(|by| federation.says(by, "invitation.cancel", &cancel)),
        ["site.permission", ""]
    );
    assert_eq!(accept(&mut federation, "eva", EVA), "invitation.cancelled");
    federation.says(
        OTTO,
        "federation.pause",
        &json!({"part": "sign-ins", "reason": "a leak"}),
    );
    assert_eq!(accept(&mut federation, "eva", EVA), "federation.paused");
}

#[test]
fn nobody_becomes_somebody_else_by_it() {
    let mut federation = invited(&to_the_hall());
    assert_eq!(accept(&mut federation, "alice", EVA), "member.id");
    assert_eq!(accept(&mut federation, "eva", ALICE), "member.key");
    for alike in ["\u{430}lice", "ali\u{200b}ce", "Alice"] {
        assert_eq!(accept(&mut federation, alike, EVA), "id.format");
    }
    let forged = InvitationAccept {
        key: Key::new(ALICE).public(),
        ..acceptance(&federation, "alice", EVA)
    };
    assert_eq!(
        federation.says(CODE, "invitation.accept", &json!(forged)),
        "key.proof"
    );
    for (name, rule) in [
        ("Ali\u{200d}ce", "name.format"),
        ("\u{202e}ecilA", "name.format"),
        ("علی\u{200c}رضا", ""),
    ] {
        let named = InvitationAccept {
            name: name.into(),
            ..acceptance(&federation, "eva", EVA)
        };
        assert_eq!(
            federation.says(CODE, "invitation.accept", &json!(named)),
            rule
        );
    }
}

#[test]
fn an_operator_is_invited_by_more_than_half() {
    let mut federation = two_sites();
    let invitation = Invitation {
        site_id: SiteId::NONE,
        roles: Vec::new(),
        member_id: "eva".into(),
        operator: true,
        ..to_the_hall()
    };
    assert_eq!(
        federation.says(
            OPERATOR,
            "invitation.make",
            &json!({"invitation": invitation})
        ),
        "member.together"
    );
    decide(&mut federation, Kind::Invitation(invitation));

    assert_eq!(accept(&mut federation, "eva", EVA), "");
    assert_eq!(
        query::member(&federation.state, &"eva".into())
            .unwrap()
            .roles,
        ["member", "operator"]
    );
}

#[test]
fn nobody_comes_back_by_their_own_link_after_being_voted_out() {
    let mut federation = two_sites();
    let invitation = Invitation {
        site_id: SiteId::NONE,
        roles: Vec::new(),
        member_id: "eva".into(),
        operator: true,
        ..to_the_hall()
    };
    decide(&mut federation, Kind::Invitation(invitation));
    let change = MemberChange {
        member_id: "olga".into(),
        roles: vec!["member".into()],
        ..MemberChange::default()
    };
    decide(&mut federation, Kind::Member(change));
    assert_eq!(accept(&mut federation, "eva", EVA), "invitation.cancelled");
}

#[test]
fn it_ends_within_the_block_in_which_its_maker_loses_their_role() {
    let mut all = invited(&to_the_hall());
    grant(&mut all, OPERATOR, "hall", "alice", &["operator"]);
    let accept = acceptance(&all, "eva", EVA);
    let actions = [
        all.written(OPERATOR, "site.leave", &json!({"site_id": "hall"})),
        all.action(CODE, &accept),
    ];
    assert_eq!(
        all.block(&actions).remove(1).refusal.unwrap().rule,
        "invitation.maker"
    );
}
