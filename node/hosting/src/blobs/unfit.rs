//! Why a file is not kept, or has no thumbnail.

use thiserror::Error;

use crate::blobs::BYTES_MAX;

/// What is wrong with a file, in words for whoever sent it.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
pub enum Unfit {
    /// No bytes.
    #[error("the file is empty: choose one that has content")]
    Empty,
    /// More than [`BYTES_MAX`].
    #[error("the file is longer than {} MiB: make it smaller or split it", BYTES_MAX >> 20)]
    TooLong,
    /// The file's extension does not match its content.
    #[error("the name promises {promised}, but the content is {found}: give it its true ending")]
    Misnamed {
        /// The type that the extension implies.
        promised: &'static str,
        /// The media type of the bytes.
        found: &'static str,
    },
    /// SVG or HTML.
    #[error("SVG and HTML can carry scripts, so they are not kept: save it as PNG or PDF")]
    Markup,
    /// A picture in the named format, which may say where it was taken.
    #[error("the location cannot be removed from this {0} picture: save it as JPEG")]
    Located(&'static str),
    /// A thumbnail was asked of this media type.
    #[error("only JPEG, PNG, WebP and GIF have thumbnails, and this is {0}: ask for it whole")]
    NoThumbnail(&'static str),
    /// Too many pixels, too long a side, or too much memory once unpacked.
    #[error("a picture of {width} by {height} pixels is too large to unpack: scale it down")]
    Pixels {
        /// The width according to its header.
        width: u32,
        /// The height according to its header.
        height: u32,
    },
    /// A picture that is cut short or makes no sense.
    #[error("the picture is damaged ({0}): save it again from the original")]
    Damaged(&'static str),
}

impl Unfit {
    /// The error code.
    #[must_use]
    pub fn rule(&self) -> &'static str {
        match self {
            Self::Empty => "file.empty",
            Self::TooLong => "file.bytes",
            Self::Misnamed { .. } | Self::Markup | Self::Located(_) | Self::NoThumbnail(_) => {
                "file.type"
            }
            Self::Pixels { .. } => "file.pixels",
            Self::Damaged(_) => "file.damaged",
        }
    }
}
