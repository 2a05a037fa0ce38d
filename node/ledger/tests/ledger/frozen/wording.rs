//! Refusals that quote their input or suggest an action keep their released text.

use dctrl_ledger::admit;
use dctrl_proto::protocol_version::OLDEST;
use dctrl_proto::v1::{ActionBody, Member, MemberSet, RefundRequest, Sats};
use prost::Message;

use super::schema::VERSIONS;
use super::{Dice, assert_released, is_locked};
use crate::common::{ALICE, Federation, OPERATOR};

fn released() -> Federation {
    Federation::with(|genesis| genesis.rules = OLDEST)
}

fn refusal(federation: &Federation, seed: u8, name: &str, payload: Vec<u8>) -> String {
    let body = ActionBody {
        cluster: federation.cluster.to_vec(),
        name: name.to_owned(),
        request_id: vec![0xff; 16],
        expires_at_ms: federation.now_ms + 60_000,
        payload,
    };
    let action = federation.sign(seed, body.encode_to_vec());
    admit(&federation.state, federation.now_ms, &action)
        .unwrap_err()
        .message
}

#[test]
fn refusals_that_libraries_used_to_word_read_as_before() {
    let federation = released();
    let said = |name, payload| refusal(&federation, ALICE, name, payload);
    assert_eq!(
        said("vend.quote", vec![0x0a, 5]),
        "Not a payload of vend.quote: the bytes are damaged or belong to another kind of message."
    );
    assert_eq!(
        said("vend.q\u{301}uote\n", Vec::new()),
        r#"There is no action "vend.q\u{301}uote\n". The nearest is "vend.quote"."#
    );
    assert_eq!(
        said("slot.set", Vec::new()),
        "This takes one of the roles [Operator, Staff]."
    );
    let refund = RefundRequest {
        address: "\"ü\u{200b}".to_owned(),
        sats: Sats(1000),
        ..RefundRequest::default()
    };
    assert_eq!(
        said("refund.request", refund.encode_to_vec()),
        r#""\"ü\u{200b}" is not an address of this network: base58 error."#
    );
}

#[test]
fn every_character_is_quoted_as_at_the_release() {
    let federation = released();
    let letters: Vec<char> = ('\0'..=char::MAX).collect();
    let quote = |letters: &[char]| {
        let member = Some(Member {
            id: "bob".into(),
            key: vec![7; 32],
            roles: vec![letters.iter().collect()],
            ..Member::default()
        });
        refusal(
            &federation,
            OPERATOR,
            "member.set",
            MemberSet {
                home_site_id: "".into(),
                member,
                keep_name: false,
            }
            .encode_to_vec(),
        )
    };
    let answers: Vec<String> = letters.chunks(15_000).map(quote).collect();
    assert_released(&answers, "c078fc2e46930bd3");
}

#[test]
fn the_nearest_action_is_the_one_that_the_release_suggested() {
    let asks_strsim = is_locked("strsim", "0.11.1");
    let mut dice = Dice(41);
    let mut answers = Vec::new();
    let federation = released();
    let lines = VERSIONS[0].lines();
    let names = lines.filter_map(|line| line.strip_prefix("action ")?.split(' ').next());
    for name in names {
        let mut letters: Vec<char> = name.chars().collect();
        for _ in 0..dice.below(letters.len()) {
            letters.remove(dice.below(letters.len()));
        }
        letters.insert(dice.below(letters.len()), dice.pick(&['?', 'ü', 'A']));
        let name: String = letters.into_iter().collect();
        let said = refusal(&federation, ALICE, &name, Vec::new());
        if asks_strsim {
            assert_eq!(said, dctrl_proto::action::unknown(&name, OLDEST).message);
        }
        answers.push(said);
    }
    assert_released(&answers, "9a7d2d61988a3a6d");
}
