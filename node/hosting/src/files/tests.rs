//! What uploads may take of a node.

use std::{convert::Infallible, fs::File, sync::mpsc};

use axum::body::Body;
use dctrl_ledger::{MemoryState, audience::Reader};
use dctrl_proto::v1::{SiteFile, SiteMember};
use futures_util::{FutureExt, StreamExt, stream};
use prost::Message;
use tokio::sync::oneshot;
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

/// An upload of one piece, after which it ends or stalls.
fn upload(site: &str, stalls: bool) -> Streaming<FilePiece> {
    let piece = FilePiece {
        file: Some(FileName {
            site_id: site.into(),
            name: "rules.txt".to_owned(),
        }),
        bytes: b"Clean up".to_vec(),
        encrypt: false,
    };
    let length = (piece.encoded_len() as u32).to_be_bytes();
    let frame: Vec<u8> = [&[0_u8][..], &length[..], &piece.encode_to_vec()[..]].concat();
    let frames = stream::iter([Ok::<_, Infallible>(frame)])
        .chain(stream::pending().take(usize::from(stalls)));
    Streaming::new_request(PieceDecoder, Body::from_stream(frames), None, None)
}

fn operator() -> Who {
    let mut who = fixture::who(Reader::Officer, "member/olga");
    for site in ["hall", "cellar"] {
        who.caller.sites.push(SiteMember {
            site_id: site.into(),
            roles: vec!["operator".to_owned()],
            ..SiteMember::default()
        });
    }
    who
}

#[tokio::test]
async fn the_stalled_uploads_of_one_site_take_only_one_place() {
    let (_folder, hosting) = fixture::hosting();
    let who = operator();
    let places = hosting.uploads.available_permits();
    let mut uploads = Vec::new();
    for (site, taken) in [("hall", 1), ("hall", 1), ("hall", 1), ("cellar", 2)] {
        let mut upload = Box::pin(hosting.take(&who, upload(site, true)));
        assert_eq!(upload.as_mut().now_or_never(), None);
        assert_eq!(places - hosting.uploads.available_permits(), taken);
        uploads.push(upload);
    }
}

#[test]
fn an_upload_keeps_its_place_until_it_is_examined_even_if_the_client_hangs_up() {
    // With one thread, blocking work is done in the order in which it was asked for.
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.max_blocking_threads(1).enable_all().build();
    runtime.unwrap().block_on(async {
        let (_folder, hosting) = fixture::hosting();
        let (who, places) = (operator(), hosting.uploads.available_permits());
        let mut upload = Box::pin(hosting.take(&who, upload("hall", false)));
        // It asks for the node's name first. The gate holds up the examination after that.
        let first_gate = close_gate().await;
        assert_eq!(upload.as_mut().now_or_never(), None);
        drop(first_gate);
        let gate = close_gate().await;
        assert_eq!(upload.as_mut().now_or_never(), None);

        drop(upload);
        assert_eq!(hosting.uploads.available_permits(), places - 1);
        drop(gate);
        close_gate().await;
        assert_eq!(hosting.uploads.available_permits(), places);
    });
}

/// Waits for earlier blocking work, and occupies its thread until the result is dropped.
async fn close_gate() -> mpsc::Sender<()> {
    let ((gate, opened), (reach, reached)) = (mpsc::channel(), oneshot::channel());
    tokio::task::spawn_blocking(move || (reach.send(()), opened.recv()));
    reached.await.unwrap();
    gate
}

#[test]
fn a_tiny_unsigned_upload_counts_as_much_as_it_costs_the_disk() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = Shelf::open(folder.path()).unwrap();
    // Sparse, so nothing is written.
    let add = |digest: crate::blobs::Digest, bytes: u64| {
        let file = File::create(shelf.path(&digest)).unwrap();
        file.set_len(bytes).unwrap();
    };
    add([1; 32], UNNAMED_BYTES_MAX - 1_000);
    let mut state = MemoryState::default();
    require_few_unnamed(&shelf, &state).unwrap();
    add([2; 32], 1);
    let refusal = require_few_unnamed(&shelf, &state).unwrap_err();
    assert_eq!(refusal.rule, "file.unnamed");
    let file = SiteFile {
        digest: vec![2; 32],
        ..SiteFile::default()
    };
    state.apply(&[(b"file/hall/a".to_vec(), Some(file.encode_to_vec()))].into());
    require_few_unnamed(&shelf, &state).unwrap();
}
