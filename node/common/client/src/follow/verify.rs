//! Whether a frame is what the federation decided.
//!
//! A frame is valid if its body is a leaf of the outputs of a block whose header 2f+1 nodes of its
//! roster have signed.

use dctrl_consensus::certificate::{BlockHeader, Certificate, CertificateError};
use dctrl_consensus::{Digest, RosterChainError, merkle};
use dctrl_proto::topic::TOPIC_BYTES_MAX;
use dctrl_proto::v1::{BusBody, BusFrame};
use prost::Message;

use crate::follow::position::{Position, Verified};
use crate::follow::rosters::Rosters;

/// Longest Merkle path: a block has fewer than 2^32 outputs.
const PATH_MAX: usize = 32;

/// Why a frame is rejected. Always the sender's fault.
#[derive(Debug, thiserror::Error)]
pub enum FrameError {
    /// The frame or its body does not decode.
    #[error("the frame is malformed: {0}")]
    Malformed(#[from] prost::DecodeError),
    /// The certificate cannot be read.
    #[error("the certificate is malformed")]
    CertificateBytes,
    /// Too few or wrong signatures, or those of another federation.
    #[error("the certificate does not hold: {0}")]
    Certificate(CertificateError),
    /// The certificate names a roster that is not known yet, or none at all.
    #[error("no known roster has the hash {0}")]
    UnknownRoster(Digest),
    /// The roster was not in force at this block.
    #[error("the certificate does not hold: {0}")]
    Roster(RosterChainError),
    /// The body is not a leaf of the certified outputs.
    #[error("the body is not among the certified outputs")]
    Proof,
    /// The body contradicts the certified header, or the topic it came under.
    #[error("the body says another {0} than its envelope")]
    Contradiction(&'static str),
}

/// Checks frames of one federation.
#[derive(Debug)]
pub struct Verifier {
    cluster: [u8; 32],
    rosters: Rosters,
}

impl Verifier {
    /// A verifier that trusts these rosters and nothing else.
    #[must_use]
    pub fn new(rosters: Rosters) -> Self {
        Self {
            cluster: rosters.cluster(),
            rosters,
        }
    }

    /// The rosters that are trusted.
    #[must_use]
    pub fn rosters(&self) -> &Rosters {
        &self.rosters
    }

    /// Decodes and checks an encoded frame.
    ///
    /// # Errors
    /// See [`FrameError`].
    pub fn decode(&self, bytes: &[u8]) -> Result<Verified, FrameError> {
        self.verify(BusFrame::decode(bytes)?)
    }

    /// Checks a frame.
    ///
    /// # Errors
    /// See [`FrameError`].
    pub fn verify(&self, frame: BusFrame) -> Result<Verified, FrameError> {
        let body = BusBody::decode(frame.body.as_slice())?;
        let certificate =
            Certificate::decode(&frame.certificate).map_err(|_| FrameError::CertificateBytes)?;
        agrees(&body, &certificate.header, &self.cluster)?;
        if !is_leaf(&frame, &body, &certificate.header) {
            return Err(FrameError::Proof);
        }
        // Signatures last: they cost a thousand times the rest.
        let roster = self.rosters.verify(&certificate).map_err(sort)?;
        Ok(Verified {
            position: Position::of(&body),
            body,
            frame,
            roster,
            superseded: roster < self.rosters.newest(),
        })
    }
}

fn sort(error: RosterChainError) -> FrameError {
    match error {
        RosterChainError::Certificate(error) => FrameError::Certificate(error),
        RosterChainError::Unknown(roster) => FrameError::UnknownRoster(roster),
        other => FrameError::Roster(other),
    }
}

/// Whether the body's own words are those of the header above it.
fn agrees(body: &BusBody, header: &BlockHeader, cluster: &[u8; 32]) -> Result<(), FrameError> {
    let what = if body.cluster != cluster || header.cluster.0.0 != *cluster {
        "cluster"
    } else if body.height != header.index {
        "height"
    } else if body.time_ms < header.time.as_millis() {
        // The ledger's time never runs backwards, even if a block's does.
        "time"
    } else if body.topic.is_empty()
        || body.topic.len() > TOPIC_BYTES_MAX
        || body.topic.starts_with('_')
    {
        "topic"
    } else if Position::before(body) >= Position::of(body) {
        "predecessor"
    } else {
        return Ok(());
    };
    Err(FrameError::Contradiction(what))
}

fn is_leaf(frame: &BusFrame, body: &BusBody, header: &BlockHeader) -> bool {
    let Some(proof) = &frame.proof else {
        return false;
    };
    if proof.path.len() > PATH_MAX {
        return false;
    }
    let path: Option<Vec<Digest>> = proof
        .path
        .iter()
        .map(|step| <[u8; 32]>::try_from(step.as_slice()).ok().map(Digest))
        .collect();
    path.is_some_and(|path| {
        merkle::verify(
            &header.outputs_root,
            &frame.body,
            body.sub_index as usize,
            proof.leaf_count as usize,
            &path,
        )
    })
}
