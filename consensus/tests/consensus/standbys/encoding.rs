//! The bytes of forwarded transactions, announced recoveries and standby proofs.

use bytes::Bytes;
use dctrl_consensus::message::decode;
use dctrl_consensus::{Certificate, CertificateError, DecodeError, Limits, Message};

use super::disk::Disk;
use crate::common::{clock, cluster, first_epoch, key, signer};

/// A recovery by this node, where node 0 votes and nodes 1 and 2 stand by.
fn recovery_by(node: usize) -> Certificate {
    let nodes = format!("nodes {node}:1 /");
    Disk::genesis(1, 2).recover(&signer(node), &nodes, clock(0))[0].clone()
}

fn verify(certificate: &Certificate) -> Result<(), CertificateError> {
    certificate.verify(&Disk::genesis(1, 2).roster, &cluster())
}

#[test]
fn the_messages_of_standbys_survive_the_wire_and_are_refused_if_cut_short() {
    for message in [
        Message::Forwarded(vec!["one".into(), "two".into()]),
        Message::Recovery(Box::new(recovery_by(0))),
        Message::Recovery(Box::new(recovery_by(1))),
    ] {
        let bytes = message.encode();
        assert_eq!(decode(&bytes, &Limits::STANDARD).unwrap(), message);
        assert!(message.verify(&first_epoch(1)).is_ok());
        for cut in 0..bytes.len() {
            assert!(decode(&bytes[..cut], &Limits::STANDARD).is_err());
        }
    }
}

#[test]
fn forwarded_transactions_are_bounded_in_size_and_number() {
    let limits = Limits::STANDARD;
    let long = vec![Bytes::from(vec![1; limits.transaction_bytes_max + 1])];
    let many = vec![Bytes::from("x"); limits.event_transactions_max + 1];
    for transactions in [long, many] {
        let read = decode(&Message::Forwarded(transactions).encode(), &limits);
        assert!(matches!(read, Err(DecodeError::TooLarge { .. })));
    }
}

#[test]
fn a_certificate_with_a_standby_proof_holds_and_survives_its_encoding() {
    let certificate = recovery_by(2);
    assert_eq!(certificate.standby.as_ref().unwrap().signer, key(2));
    let read = Certificate::decode(&certificate.encode()).unwrap();
    assert_eq!(read, certificate);
    assert_eq!(verify(&read), Ok(()));
}

#[test]
fn a_standby_proof_holds_only_for_its_own_recovery_block() {
    let mut changed = recovery_by(1);
    changed.header.index += 1;
    assert_eq!(verify(&changed), Err(CertificateError::Standby));

    let mut ordinary = recovery_by(1).header;
    ordinary.round = 3;
    let disk = Disk::genesis(1, 2);
    let signed =
        dctrl_consensus::recovery::certify(ordinary, &signer(1), &disk.roster, &disk.standbys);
    assert_eq!(verify(&signed), Err(CertificateError::Standby));
    assert!(Certificate::decode(&signed.encode()).is_err());
}
