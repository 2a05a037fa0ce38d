//! The two kinds of digest that an event's transactions can have.

use bytes::Bytes;
use dctrl_consensus::event::{Event, EventHeader, PayloadDigest};
use dctrl_consensus::{Digest, Limits, NodeIndex, RefusalReason, Timestamp};

use crate::common::{Federation, MILLISECOND, cluster, signer};

const SECOND: u64 = 1_000 * MILLISECOND;

#[test]
fn either_digest_holds_for_its_own_transactions_only() {
    for kind in [PayloadDigest::OfBytes, PayloadDigest::OfLeaves] {
        let header = EventHeader {
            anchor: cluster().0,
            epoch: 0,
            creator: NodeIndex(0),
            seq: 0,
            timestamp: Timestamp(1),
            coin: 0,
            self_parent: None,
            other_parents: Vec::new(),
            transaction_count: 0,
            payload_digest: Digest::ZERO,
        };
        let transactions = ["one", "two"].map(Bytes::from);
        let event = Event::create_with(kind, header, &transactions, &signer(0));
        let decode = |bytes: Vec<u8>| Event::decode(&bytes.into(), &Limits::STANDARD);
        let encoded = event.encoded().to_vec();
        assert_eq!(decode(encoded.clone()).unwrap().digest_kind(), kind);
        let (front, payload) = encoded.split_at(encoded.len() - 14);
        for other in [
            [&payload[7..], &payload[..7]].concat(),
            b"\0\0\0\x02on\0\0\0\x04etwo".to_vec(),
            b"\0\0\0\x03one\0\0\0\x03twp".to_vec(),
        ] {
            assert!(decode([front, &other].concat()).is_err());
        }
    }
}

/// Nodes of an older release could not read it, so nobody may build on it.
#[test]
fn an_event_with_the_newer_digest_is_refused_until_the_epoch_allows_it() {
    let mut federation = Federation::new(4);
    federation.run(SECOND);
    federation.cores[3].set_digest_kind(PayloadDigest::OfLeaves);
    federation.submit(3, "newer");
    federation.submit(0, "older");
    federation.run(5 * SECOND);
    assert_eq!(federation.payload(1), ["older"]);
    assert!(
        federation.seen[1]
            .refused
            .contains(&RefusalReason::NewerDigest)
    );

    for core in &mut federation.cores {
        core.set_digest_kind(PayloadDigest::OfLeaves);
    }
    federation.run(30 * SECOND);
    assert_eq!(federation.payload(1), ["older", "newer"]);
}
