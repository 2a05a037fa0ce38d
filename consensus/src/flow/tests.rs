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
