//! Tries every action with a key of every origin. The lists repeat the `.proto` files on purpose.

use dctrl_proto::action::{ACTIONS, Description, Role, encoded_body};
use dctrl_proto::v1::KeyLimits;
use prost::Message;

use super::*;
use crate::member_keys::add;

/// A member's everyday business, which any of their keys signs.
const EVERYDAY: &str = "\
    account.convert account.deposit account.pay_dues asset.reserve booking.cancel booking.make calendar.set \
    card.remove decision.withdraw door.open dues.dispute dues.pay fob.revoke key.revoke lightning.top_up \
    list.set mail.choose member.freeze member.unfreeze message.edit message.post person.set presence.set \
    promise.edit promise.make promise.step recovery.request sale.take sale.undo space.announce sso.withdraw \
    tab.top_up tool.lock tool.maintain tool.start tool.stop tool.take training.record training.withdraw \
    vend.call vend.cancel vend.quote";
/// What the club's staff must not declare in a member's name.
const PERSONAL: &str =
    "expense.submit expense.withdraw membership.accept membership.end person.ask_erasure";
/// What leaves a credential behind, decides where money goes, or cannot be taken back.
const NOT_FOR_PROGRAMS: &str = "\
    api_key.create card.set credential.review custody.end everyday.set expense.submit fob.allow fob.set key.add \
    member.leave passkey.add release.publish release.undo site.leave visit.begin";

fn has(list: &str, action: &Description) -> bool {
    list.split(' ').any(|name| name == action.name)
}

/// Whether the signer gets as far as the payload, which is damaged.
fn passes(all: &mut Federation, seed: u8, action: &Description) -> bool {
    let body = encoded_body(
        &all.cluster.clone(),
        all.next_request_id(),
        all.now_ms + 60_000,
        action,
        vec![0xff],
    );
    let signed = all.sign(seed, body.encode_to_vec());
    let rule = all.block(&[signed]).remove(0).refusal.unwrap().rule;
    assert!(
        ["action.payload", "key.everyday", "key.limited"].contains(&&*rule),
        "{}: {rule}",
        action.name
    );
    rule == "action.payload"
}

#[test]
fn each_action_accepts_exactly_the_origins_that_it_should() {
    let mut all = crate::sites::two_sites_with(|it| it.members[0].roles.push("copayer".into()));
    all.announce();
    all.set_club(json!({}));
    all.enrol(
        "bob",
        json!({"terms": {"plan_id": "year"}, "details": details(1, 1)}),
    );
    assert_eq!(
        [
            all.issue(NODES[0], "bob", PHONE),
            all.issue(OPERATOR, "bob", TABLET)
        ],
        ["", ""]
    );
    let is_for_members = |it: &&Description| {
        (it.signers.iter()).any(|role| ![Role::Node, Role::Machine, Role::Invited].contains(role))
    };
    let actions = Vec::from_iter(ACTIONS.iter().filter(is_for_members));
    for (program, some) in (100..).zip(actions.chunks(32)) {
        let limits = KeyLimits {
            actions: some.iter().map(|it| it.name.to_owned()).collect(),
            desk: true,
            ..KeyLimits::default()
        };
        add(&mut all, OPERATOR, "olga", program, Some(limits)).unwrap();
        for action in some {
            let everyday = has(EVERYDAY, action);
            assert_eq!(
                [OPERATOR, PHONE, TABLET, program].map(|seed| passes(&mut all, seed, action)),
                [
                    true,
                    everyday || has(PERSONAL, action),
                    everyday,
                    !has(NOT_FOR_PROGRAMS, action)
                ],
                "{} with an own, an email, a staff and a program's key",
                action.name
            );
        }
    }
}
