//! Answer a request for a file, with the conditions and ranges of RFC 9110.
//!
//! Browsers must revalidate on each use, so that revoking access takes effect immediately. A file
//! is never served with a type that a browser would execute.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::ops::Range;

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::Response;
use dctrl_auth::file_key::FileKey;
use futures_util::TryStreamExt;
use image::ImageFormat;
use thiserror::Error;
use tokio::io::{AsyncReadExt, AsyncSeekExt};
use tokio_util::codec::{BytesCodec, FramedRead};

use crate::blobs::disposition::disposition;
use crate::blobs::kind::{HEAD_BYTES, Kind};
use crate::blobs::{Blob, Digest, READ_BYTES, Shelf, Unfit, apply, digest_of_stream, thumbnail};

/// Why a file cannot be served.
#[derive(Debug, Error)]
pub enum ServeError {
    /// It is not on the shelf.
    #[error("this node does not have the file yet: try again soon, or ask another node")]
    Missing,
    /// No thumbnail can be made of it.
    #[error(transparent)]
    NoPicture(#[from] Unfit),
    /// Too many wait for a thumbnail, or this one has waited too long.
    #[error("many thumbnails are being made: try again in a few seconds")]
    Busy,
    /// The shelf cannot be read or written.
    #[error("the folder of files cannot be used: look at the node's disk")]
    Disk(#[source] io::Error),
}

impl From<io::Error> for ServeError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::NotFound => Self::Missing,
            _ => Self::Disk(error),
        }
    }
}

/// Answers `GET` or `HEAD` with the file, which a browser is to save as `name`: 200, 206,
/// 304 or 416, and 405 to other methods. The caller has checked the right to read it.
///
/// `thumbnail` is a longest side, rounded up to one of [`crate::blobs::THUMBNAIL_SIDES`] or down
/// to the last. No picture is enlarged.
///
/// # Errors
/// See [`ServeError`].
pub async fn respond(
    shelf: &Shelf,
    blob: Blob,
    name: &str,
    thumbnail: Option<u32>,
    method: &Method,
    headers: &HeaderMap,
) -> Result<Response, ServeError> {
    let response = Response::builder()
        .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
        .header(header::CONTENT_SECURITY_POLICY, "sandbox")
        .header(header::CACHE_CONTROL, "private, no-cache");
    let finish = |response: axum::http::response::Builder, status: StatusCode, body| {
        let response = response.status(status).body(body);
        Ok(response.expect("all headers are printable ASCII"))
    };
    if method != Method::GET && method != Method::HEAD {
        let response = response.header(header::ALLOW, "GET, HEAD");
        return finish(response, StatusCode::METHOD_NOT_ALLOWED, Body::empty());
    }
    let source = Source::open(shelf, blob, thumbnail.map(thumbnail::side_for)).await?;
    let (tag, length) = (format!("\"{}\"", hex::encode(source.digest)), source.length);
    let mut response = response
        .header(header::ETAG, &tag)
        .header(header::ACCEPT_RANGES, "bytes");
    if is_known(headers, &tag) {
        return finish(response, StatusCode::NOT_MODIFIED, Body::empty());
    }
    let (status, range) = match wanted(method, headers, &tag, length) {
        Wanted::Whole => (StatusCode::OK, 0..length),
        Wanted::Part(range) => {
            let content_range = format!("bytes {}-{}/{length}", range.start, range.end - 1);
            response = response.header(header::CONTENT_RANGE, content_range);
            (StatusCode::PARTIAL_CONTENT, range)
        }
        Wanted::Beyond => {
            let response = response.header(header::CONTENT_RANGE, format!("bytes */{length}"));
            return finish(response, StatusCode::RANGE_NOT_SATISFIABLE, Body::empty());
        }
    };
    let (content_type, disposition) = describe(source.kind, name, thumbnail.is_some());
    let response = response
        .header(header::CONTENT_TYPE, content_type)
        .header(header::CONTENT_LENGTH, range.end - range.start)
        .header(header::CONTENT_DISPOSITION, disposition);
    if method == Method::HEAD {
        return finish(response, status, Body::empty());
    }
    finish(response, status, source.stream(range).await?)
}

/// `Content-Type` and `Content-Disposition`.
fn describe(kind: Kind, name: &str, is_thumbnail: bool) -> (&'static str, HeaderValue) {
    match kind {
        Kind::Text(content_type) => (content_type, disposition(true, name)),
        // A thumbnail need not have the format of its picture.
        Kind::Picture(format) if is_thumbnail => {
            let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
            let name = format!("{stem}.{}", ImageFormat::from(format).extensions_str()[0]);
            (kind.media_type(), disposition(true, &name))
        }
        Kind::Picture(_) => (kind.media_type(), disposition(true, name)),
        _ => (kind.media_type(), disposition(false, name)),
    }
}

/// An open file stays readable when it is removed or put again.
struct Source {
    file: File,
    digest: Digest,
    key: Option<FileKey>,
    length: u64,
    kind: Kind,
}

impl Source {
    async fn open(shelf: &Shelf, blob: Blob, side: Option<u32>) -> Result<Self, ServeError> {
        let Blob { digest, key } = blob;
        let (thumbnail, key) = match side {
            Some(side) => (
                Some(thumbnail::open(shelf, blob, side).await?),
                key.map(|it| it.for_thumbnail(side)),
            ),
            None => (None, key),
        };
        blocking(shelf, move |shelf| {
            let (digest, mut file) = match thumbnail {
                // Another node or version may encode it otherwise, so it has its own tag.
                Some(file) => (digest_of_stream(&file)?, file),
                None => (digest, File::open(shelf.path(&digest))?),
            };
            let mut head = Vec::with_capacity(HEAD_BYTES);
            file.rewind()?;
            (&file).take(HEAD_BYTES as u64).read_to_end(&mut head)?;
            apply(key, 0, &mut head);
            Ok(Self {
                length: file.metadata()?.len(),
                kind: Kind::of(&head),
                file,
                digest,
                key,
            })
        })
        .await
    }

    async fn stream(self, range: Range<u64>) -> io::Result<Body> {
        let mut file = tokio::fs::File::from_std(self.file);
        file.seek(SeekFrom::Start(range.start)).await?;
        let part = file.take(range.end - range.start);
        let pieces = FramedRead::with_capacity(part, BytesCodec::new(), READ_BYTES);
        let (key, mut offset) = (self.key, range.start);
        Ok(Body::from_stream(pieces.map_ok(move |mut piece| {
            apply(key, offset, &mut piece);
            offset += piece.len() as u64;
            piece
        })))
    }
}

/// Whether `If-None-Match` names `tag`, strong or weak.
fn is_known(headers: &HeaderMap, tag: &str) -> bool {
    let lines = headers.get_all(header::IF_NONE_MATCH).iter();
    let lists = lines.filter_map(|line| line.to_str().ok());
    let mut known = lists.flat_map(|list| list.split(',')).map(str::trim);
    known.any(|known| known == "*" || known.strip_prefix("W/").unwrap_or(known) == tag)
}

enum Wanted {
    Whole,
    Part(Range<u64>),
    Beyond,
}

/// Several ranges, one that makes no sense, and one of another version get the whole.
fn wanted(method: &Method, headers: &HeaderMap, tag: &str, length: u64) -> Wanted {
    let parse =
        |line: &HeaderValue| http_range_header::parse_range_header(line.to_str().ok()?).ok();
    let is_current = headers.get(header::IF_RANGE).is_none_or(|held| held == tag);
    match headers.get(header::RANGE).and_then(parse) {
        Some(ranges) if method == Method::GET && is_current && ranges.len() == 1 && length > 0 => {
            match ranges.validate(length).as_deref() {
                Ok([range]) => Wanted::Part(*range.start()..range.end() + 1),
                _ => Wanted::Beyond,
            }
        }
        _ => Wanted::Whole,
    }
}

/// Does `work` on a thread that may block.
pub(crate) async fn blocking<T: Send + 'static>(
    shelf: &Shelf,
    work: impl FnOnce(&Shelf) -> Result<T, ServeError> + Send + 'static,
) -> Result<T, ServeError> {
    let shelf = shelf.clone();
    let done = tokio::task::spawn_blocking(move || work(&shelf)).await;
    done.map_err(|error| ServeError::Disk(error.into()))?
}
