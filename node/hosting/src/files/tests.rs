//! What uploads may take of a node.

use std::{convert::Infallible, fs::File};

use axum::body::Body;
use dctrl_ledger::audience::Reader;
use dctrl_proto::v1::SiteMember;
use futures_util::{FutureExt, StreamExt, stream};
use prost::Message;
use tonic::{
    Status,
    codec::{DecodeBuf, Decoder},
};

use super::*;
use crate::fixture;

struct PieceDecoder;

impl Decoder for PieceDecoder {
    type Item = FilePiece;
    type Error = Status;

    fn decode(&mut self, bytes: &mut DecodeBuf<'_>) -> Result<Option<FilePiece>, Status> {
        Ok(Some(FilePiece::decode(bytes).unwrap()))
    }
}

/// An upload that stalls after its first piece.
fn stalled(site: &str) -> Streaming<FilePiece> {
    let piece = FilePiece {
        file: Some(FileName {
            site_id: site.into(),
            name: "rules.txt".to_owned(),
        }),
        bytes: b"Clean up".to_vec(),
    };
    let length = (piece.encoded_len() as u32).to_be_bytes();
    let frame: Vec<u8> = [&[0_u8][..], &length[..], &piece.encode_to_vec()[..]].concat();
    let frames = stream::iter([Ok::<_, Infallible>(frame)]).chain(stream::pending());
    Streaming::new_request(PieceDecoder, Body::from_stream(frames), None, None)
}

#[tokio::test]
async fn the_stalled_uploads_of_one_site_take_only_one_place() {
    let (_folder, hosting) = fixture::hosting();
    let mut who = fixture::who(Reader::Officer, "member/olga");
    for site in ["hall", "cellar"] {
        who.caller.sites.push(SiteMember {
            site_id: site.into(),
            roles: vec!["operator".to_owned()],
            ..SiteMember::default()
        });
    }
    let places = hosting.uploads.available_permits();
    let mut uploads = Vec::new();
    for (site, taken) in [("hall", 1), ("hall", 1), ("hall", 1), ("cellar", 2)] {
        let mut upload = Box::pin(hosting.take(&who, stalled(site)));
        assert_eq!(upload.as_mut().now_or_never(), None);
        assert_eq!(places - hosting.uploads.available_permits(), taken);
        uploads.push(upload);
    }
}

#[test]
fn a_tiny_unsigned_upload_counts_as_much_as_it_costs_the_disk() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = Shelf::open(folder.path()).unwrap();
    // Sparse, so nothing is written.
    let add = |digest: Digest, bytes: u64| {
        let file = File::create(shelf.path(&digest)).unwrap();
        file.set_len(bytes).unwrap();
    };
    add([1; 32], UNNAMED_BYTES_MAX - 1_000);
    require_few_unnamed(&shelf, &BTreeSet::new()).unwrap();
    add([2; 32], 1);
    let refusal = require_few_unnamed(&shelf, &BTreeSet::new()).unwrap_err();
    assert_eq!(refusal.rule, "file.unnamed");
    require_few_unnamed(&shelf, &BTreeSet::from([vec![2; 32]])).unwrap();
}
