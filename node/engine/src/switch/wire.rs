//! What nodes say to each other about a switch, on the gossip connections.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::{Message, Oneof};

/// The first byte of these frames. No frame of consensus begins with it.
const MARK: u8 = u8::MAX;

/// The most bytes of a state or of blocks in one answer. A slow line carries that in a few seconds.
pub(super) const PART_BYTES: usize = 256 << 10;

#[derive(Clone, PartialEq, Message)]
struct Frame {
    #[prost(oneof = "Body", tags = "1, 2, 3")]
    body: Option<Body>,
}

#[derive(Clone, PartialEq, Oneof)]
pub(crate) enum Body {
    #[prost(message, boxed, tag = "1")]
    Report(Box<Report>),
    #[prost(message, tag = "2")]
    Request(Request),
    #[prost(message, tag = "3")]
    Part(Part),
}

impl Body {
    /// The field number of a request.
    pub(super) const REQUEST: u8 = 2;

    /// The field number of a frame's message, if the frame belongs to a switch.
    pub(crate) fn kind(frame: &[u8]) -> Option<u8> {
        match frame {
            [MARK, tag, ..] => Some(tag >> 3).filter(|number| (1..=3).contains(number)),
            _ => None,
        }
    }

    pub(crate) fn read(frame: &[u8]) -> Option<Self> {
        Frame::decode(frame.strip_prefix(&[MARK])?).ok()?.body
    }

    pub(crate) fn frame(self) -> Bytes {
        let frame = Frame { body: Some(self) }.encode_to_vec();
        [&[MARK][..], &frame].concat().into()
    }
}

/// Everything that a node has to say. A waiting node repeats it, so any one may get lost.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Report {
    /// The newest roster that the sender knows.
    #[prost(uint64, tag = "1")]
    pub(super) roster_number: u64,
    /// The next changes of membership that the receiver lacks.
    #[prost(bytes = "vec", repeated, tag = "2")]
    pub(super) steps: Vec<Vec<u8>>,
    /// The certificate of the sender's last final block.
    #[prost(bytes = "vec", tag = "3")]
    pub(super) last_final: Vec<u8>,
    /// For each state that can be copied from it, the block's certificate. If there is none yet, the
    /// signatures in it are vouchers.
    #[prost(bytes = "vec", repeated, tag = "4")]
    pub(super) states: Vec<Vec<u8>>,
    /// The sender's word that it has each of its blocks that are not final.
    #[prost(message, repeated, tag = "5")]
    pub(super) vouchers: Vec<Signed>,
    /// Its votes. A node that does not wait has none, and only answers reports.
    #[prost(message, optional, tag = "6")]
    pub(super) position: Option<Position>,
    /// After the decision, its signatures for the certificates that are missing.
    #[prost(message, repeated, tag = "7")]
    pub(super) signatures: Vec<Signed>,
}

/// A signature about a block.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Signed {
    #[prost(bytes = "vec", tag = "1")]
    pub(super) header_hash: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    pub(super) signature: Vec<u8>,
}

/// Asks for a part of a state, or of the stream of blocks that lead to it.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Request {
    /// The hash of the header of the state's block.
    #[prost(bytes = "vec", tag = "1")]
    pub(super) header_hash: Vec<u8>,
    /// The height of the stream's first block, or 0 for the state itself.
    #[prost(uint64, tag = "2")]
    pub(super) first_block: u64,
    #[prost(uint64, tag = "3")]
    pub(super) offset: u64,
}

/// The answer to a request. It is shorter than [`PART_BYTES`] only at the end.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Part {
    #[prost(message, required, tag = "1")]
    pub(super) request: Request,
    #[prost(bytes = "vec", tag = "2")]
    pub(super) bytes: Vec<u8>,
}

/// What the voters have to agree on: the last old block, and the version to switch to.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Choice {
    #[prost(uint64, tag = "1")]
    pub(super) height: u64,
    #[prost(bytes = "vec", tag = "2")]
    pub(super) header_hash: Vec<u8>,
    #[prost(uint32, tag = "3")]
    pub(super) version: u32,
}

/// The votes of one or more voters for the same choice in one round.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Votes {
    #[prost(uint64, tag = "1")]
    pub(super) round: u64,
    #[prost(message, required, tag = "2")]
    pub(super) choice: Choice,
    /// By the voter's position in the roster.
    #[prost(btree_map = "uint32, bytes", tag = "3")]
    pub(super) signatures: BTreeMap<u32, Vec<u8>>,
}

/// Where a voter stands. It is on the voter's disk before anybody hears of it.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Position {
    /// The hash of the roster whose agreement this is.
    #[prost(bytes = "vec", tag = "1")]
    pub(super) roster: Vec<u8>,
    #[prost(uint64, tag = "2")]
    pub(super) round: u64,
    /// Its latest first vote.
    #[prost(message, optional, tag = "3")]
    pub(super) prepare: Option<Votes>,
    /// Its latest second vote, which binds it in later rounds.
    #[prost(message, optional, tag = "4")]
    pub(super) commit: Option<Votes>,
    /// The latest quorum of first votes that it knows.
    #[prost(message, optional, tag = "5")]
    pub(super) prepared: Option<Votes>,
    /// A quorum of second votes.
    #[prost(message, optional, tag = "6")]
    pub(super) decided: Option<Votes>,
}
