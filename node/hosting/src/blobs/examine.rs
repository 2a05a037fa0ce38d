//! Decide whether an upload is kept, and as which bytes.

use crate::blobs::kind::Kind;
use crate::blobs::picture::Picture;
use crate::blobs::{BYTES_MAX, Digest, Unfit, digest_of};

/// A file as it is to be kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accepted {
    /// The uploaded bytes, without the metadata if it is a picture.
    pub bytes: Vec<u8>,
    /// The digest of [`Self::bytes`].
    pub digest: Digest,
    /// The media type detected from the bytes.
    pub media_type: &'static str,
    /// The width in pixels after rotation; 0 for anything but JPEG, PNG, WebP and GIF.
    pub width: u32,
    /// As [`Self::width`].
    pub height: u32,
}

/// Detects what `bytes` are and cleans a picture. Examining the result again does not change it.
///
/// This blocks, because it test-decodes pictures, one at a time per process. The caller must limit
/// the number of waiting uploads.
///
/// # Errors
/// The first rule that the file breaks.
pub fn examine(name: &str, bytes: Vec<u8>) -> Result<Accepted, Unfit> {
    check_length(&bytes)?;
    let kind = Kind::of(&bytes);
    check_kind(name, kind)?;
    let (bytes, (width, height)) = if let Kind::Picture(format) = kind {
        let picture = Picture::clean(format, &bytes)?;
        drop(bytes);
        // An orientation written in full can be longer than the one that came.
        check_length(&picture.bytes)?;
        picture.try_out()?;
        let shown = picture.shown();
        (picture.bytes, shown)
    } else {
        (bytes, (0, 0))
    };
    Ok(Accepted {
        digest: digest_of(&bytes),
        bytes,
        media_type: kind.media_type(),
        width,
        height,
    })
}

fn check_length(bytes: &[u8]) -> Result<(), Unfit> {
    match bytes.len() {
        0 => Err(Unfit::Empty),
        1..=BYTES_MAX => Ok(()),
        _ => Err(Unfit::TooLong),
    }
}

fn check_kind(name: &str, kind: Kind) -> Result<(), Unfit> {
    match kind {
        Kind::Markup => return Err(Unfit::Markup),
        Kind::Located(format) => return Err(Unfit::Located(format)),
        _ => {}
    }
    // Windows drops dots and spaces from the end of a name when it saves the file.
    let name = name.trim_end_matches(['.', ' ']).to_ascii_lowercase();
    let found = kind.media_type();
    let promised = match name.rsplit_once('.').map_or("", |(_, ending)| ending) {
        // Once saved, a file is opened by its ending, whatever it begins with.
        "htm" | "html" | "xhtml" | "svg" | "svgz" => return Err(Unfit::Markup),
        "jpg" | "jpeg" | "jpe" | "jfif" | "png" | "apng" | "gif" | "webp" | "bmp" | "ico"
        | "heic" | "heif" | "avif" | "tif" | "tiff"
            if !found.starts_with("image/") =>
        {
            "a picture"
        }
        "pdf" if kind != Kind::PDF => "a PDF",
        _ => return Ok(()),
    };
    Err(Unfit::Misnamed { promised, found })
}
