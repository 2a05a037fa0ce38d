use super::*;
use crate::limits::{MILLISECOND, SECOND};

const LIMITS: Limits = Limits::STANDARD;
const ABOUT: (Topic, Option<u32>) = (Topic::Events, Some(0));
const LIAR: PublicKey = PublicKey([1; 32]);
const HONEST: PublicKey = PublicKey([2; 32]);

/// At which milliseconds somebody is asked, if no answer comes.
fn asked(
    flows: &mut Flows,
    peers: &[PublicKey],
    during: std::ops::Range<u64>,
) -> Vec<(u64, PublicKey)> {
    peers.iter().for_each(|peer| flows.sends_pieces(*peer));
    let ask = |ms| {
        let now = Timestamp(ms * MILLISECOND);
        let (peer, at) = flows.turn(ABOUT.0, peers.iter().copied(), SECOND, now)?;
        (at <= now)
            .then(|| flows.ask(peer, ABOUT, now, &LIMITS))
            .map(|_| (ms, peer))
    };
    during.filter_map(ask).collect()
}

fn opening(length: u32) -> (Topic, Transfer) {
    let opening = Transfer::Opening {
        asked_at: Timestamp(0),
        answer: 1,
        length,
        bytes: Bytes::from_static(b"abc"),
    };
    (ABOUT.0, opening)
}

#[test]
fn a_silent_peer_is_asked_ever_more_rarely_and_delays_nobody() {
    let mut flows = Flows::default();
    let liars = asked(&mut flows, &[LIAR], 0..10_000);
    assert!(liars.len() < 20, "{liars:?}");
    let last = liars[liars.len() - 1].0;
    assert_eq!(
        asked(&mut flows, &[LIAR, HONEST], last..last + 1),
        [(last, HONEST)]
    );
}

#[test]
fn an_answer_is_taken_however_late_but_once_and_only_if_it_was_asked_for() {
    let (mut flows, late) = (Flows::default(), Timestamp(60 * SECOND));
    assert_eq!(flows.take(&LIAR, opening(3), late, &LIMITS), None);
    assert_eq!(
        asked(&mut flows, &[LIAR, HONEST], 0..61),
        [(0, LIAR), (60, HONEST)]
    );
    assert_eq!(flows.take(&LIAR, opening(3), late, &LIMITS).unwrap(), "abc");
    assert_eq!(flows.take(&LIAR, opening(3), late, &LIMITS), None);
    flows.take(&HONEST, opening(u32::MAX), late, &LIMITS);
    assert!(!flows.is_busy(ABOUT.0), "no room is made for such a length");
}

#[test]
fn a_download_survives_lost_doubled_and_reordered_pieces() {
    let whole: Vec<u8> = (0..200_000_u32).map(|it| (it % 251) as u8).collect();
    let (mut download, mut speed) = (Download::new(whole.len(), &whole[..10]), Speed::default());
    let (mut now, mut count) = (Timestamp(0), 0);
    while download.left() > 0 {
        now = now.max(download.due(&speed, now));
        let requests = Vec::from_iter(std::iter::from_fn(|| download.request(&mut speed, now)));
        now = now.after(10 * MILLISECOND);
        for range in requests.into_iter().rev() {
            count += 1;
            for _ in 0..[1, 1, 2, 1, 0][count % 5] {
                download.take(&mut speed, range.start, &whole[range.clone()], now);
            }
        }
        assert!(!download.is_lost());
    }
    assert!(download.into_bytes() == whole);
}

#[test]
fn a_download_from_a_silent_peer_is_given_up() {
    let (mut download, mut speed) = (Download::new(100_000, &[]), Speed::default());
    let (mut now, mut bytes) = (Timestamp(0), 0);
    while !download.is_lost() {
        now = download.due(&speed, now);
        bytes += download.request(&mut speed, now).unwrap().len();
    }
    assert!(now.0 < 60 * SECOND && bytes < 16 << 10, "{now:?}, {bytes}");
}

#[test]
fn a_short_answer_does_not_undo_a_longer_one() {
    let mut flows = Flows::default();
    flows.ask(HONEST, ABOUT, Timestamp(0), &LIMITS);
    flows.take(&HONEST, opening(9_000), Timestamp(0), &LIMITS);
    flows.pull(Timestamp(0), |_, _, _| {});
    for (bytes, goes_on) in [(3, true), (4, false)] {
        flows.drop_rivals(ABOUT, bytes);
        assert_eq!(flows.is_busy(ABOUT.0), goes_on);
    }
}

#[test]
fn an_answer_cannot_be_pulled_over_and_over() {
    let (mut answers, now) = (Answers::default(), Timestamp(0));
    answers.wish(
        LIAR,
        ABOUT.0,
        Flows::default().ask(HONEST, ABOUT, now, &LIMITS),
        now,
    );
    answers.open(LIAR, ABOUT.0, &vec![1; 100_000].into(), &LIMITS);
    let pull = |_| match answers.pull((LIAR, ABOUT.0), (1, 0, u32::MAX), now, &LIMITS) {
        Transfer::Piece { bytes, .. } => bytes.len(),
        other => panic!("{other:?}"),
    };
    assert_eq!((0..100).map(pull).sum::<usize>(), 300_000);
}

#[test]
fn a_download_goes_on_while_time_stands_still() {
    let (mut download, mut speed) = (Download::new(1 << 20, &[]), Speed::default());
    let first = download.request(&mut speed, Timestamp(0)).unwrap();
    let now = Timestamp(100 * MILLISECOND);
    download.take(&mut speed, 0, &vec![0; first.len()], now);
    while let Some(range) = download.request(&mut speed, now) {
        // This one keeps the round trip that was measured before.
        download.take(
            &mut Speed::default(),
            range.start,
            &vec![0; range.len()],
            now,
        );
    }
    assert_eq!(download.left(), 0);
}

#[test]
fn a_wish_that_comes_after_its_question_does_not_end_the_answer() {
    let (mut answers, now) = (Answers::default(), Timestamp(0));
    let wish = Flows::default().ask(HONEST, ABOUT, now, &LIMITS);
    answers.wish(HONEST, ABOUT.0, wish, now);
    answers.open(HONEST, ABOUT.0, &vec![1; 100_000].into(), &LIMITS);
    answers.wish(HONEST, ABOUT.0, wish, now);
    let piece = answers.pull((HONEST, ABOUT.0), (1, 0, 9), now, &LIMITS);
    assert!(matches!(piece, Transfer::Piece { bytes, .. } if bytes.len() == 9));
}
