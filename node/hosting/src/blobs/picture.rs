//! Take the metadata out of a picture, and unpack one within limits.
//!
//! Each format's file walks the container and copies only the parts that it knows to be
//! needed for showing it, so what a camera invents next is left out, too. Compressed pixels
//! are copied as they are. A walk takes time and memory in proportion to the file.
//!
//! The crate `image` reads the Exif orientation and decodes the pixels. The containers are parsed
//! here, because `img-parts` would leave metadata in: it treats all of a JPEG after the first scan
//! header as pixels, including later comments and the previews or videos that phones append. It
//! also does not look into the frames of an animated WebP, and does not read GIF. Decoding and
//! encoding again would lose quality and animation, and a file's digest would then depend on the
//! encoder's version.
//!
//! Deliberately absent: a search for what somebody hides in pixels or a colour profile.

mod gif;
mod jpeg;
mod png;
mod reduced;
mod webp;

use std::io::Cursor;
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Mutex, PoisonError};

use image::metadata::Orientation;
use image::{ColorType, DynamicImage, ImageDecoder, ImageError, ImageFormat, ImageReader, Limits};

use crate::blobs::Unfit;

/// The most pixels that are unpacked: above a camera's 64 million.
pub const PIXELS_MAX: u64 = 64 << 20;
/// The most pixels of a JPEG: above the 200 million of the largest phones. Beyond
/// [`PIXELS_MAX`] only its structure is checked, and it has no thumbnail.
pub const JPEG_PIXELS_MAX: u64 = 210_000_000;
/// The longest side that JPEG and GIF can have.
const SIDE_MAX: u32 = 65_535;
/// The memory for unpacking one picture, including its file. That keeps a node within 300 MB.
const UNPACKING_BYTES_MAX: u64 = 120 << 20;

/// Held while there are unpacked pixels, so that their limit is one of the process.
static UNPACKING: Mutex<()> = Mutex::new(());

const CUT_SHORT: Unfit = Unfit::Damaged("it is cut short");
const NO_PIXELS: Unfit = Unfit::Damaged("it has no pixels");
const DISORDERED: Unfit = Unfit::Damaged("a part of it is unknown or out of place");
const UNREADABLE: Unfit = Unfit::Damaged("its pixels cannot be unpacked");

/// The formats that can be cleaned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Jpeg,
    Png,
    WebP,
    Gif,
}

impl Format {
    pub(crate) fn of(head: &[u8]) -> Option<Self> {
        match head {
            [0xff, 0xd8, 0xff, ..] => Some(Self::Jpeg),
            _ if head.starts_with(png::SIGNATURE) => Some(Self::Png),
            _ if head.starts_with(b"RIFF") && head.get(8..12) == Some(b"WEBP") => Some(Self::WebP),
            [b'G', b'I', b'F', b'8', b'7' | b'9', b'a', ..] => Some(Self::Gif),
            _ => None,
        }
    }

    pub(crate) fn media_type(self) -> &'static str {
        ImageFormat::from(self).to_mime_type()
    }
}

impl From<Format> for ImageFormat {
    fn from(format: Format) -> Self {
        match format {
            Format::Jpeg => Self::Jpeg,
            Format::Png => Self::Png,
            Format::WebP => Self::WebP,
            Format::Gif => Self::Gif,
        }
    }
}

/// A picture that is whole, within the limits and without metadata.
pub(crate) struct Picture {
    format: Format,
    pub(crate) bytes: Vec<u8>,
    /// Width and height before turning.
    size: (u32, u32),
    pub(crate) orientation: Orientation,
    /// Whether its rows come one after the other. A progressive JPEG or an interlaced PNG is whole only at its end.
    is_sequential: bool,
}

impl Picture {
    pub(crate) fn clean(format: Format, bytes: &[u8]) -> Result<Self, Unfit> {
        let rest = Rest(bytes);
        match format {
            Format::Jpeg => jpeg::clean(rest),
            Format::Png => png::clean(rest),
            Format::WebP => webp::clean(rest),
            Format::Gif => gif::clean(rest),
        }
    }

    /// Width and height after turning.
    pub(crate) fn shown(&self) -> (u32, u32) {
        let (width, height) = self.size;
        match self.orientation.to_exif() {
            5..=8 => (height, width),
            _ => (width, height),
        }
    }

    /// Unpacks it to see that it can be, unless it is too large for that.
    pub(crate) fn try_out(&self) -> Result<(), Unfit> {
        match self.unpack(1, |_, _| Ok(())) {
            Err(Unfit::Pixels { .. }) => Ok(()),
            tried => tried,
        }
    }

    /// Hands `work` the pixels of the first frame, not turned, and the colour profile. If they do not
    /// all fit into memory, they are reduced to about `side` pixels on the longest side.
    pub(crate) fn unpack<T>(
        &self,
        side: u32,
        work: impl FnOnce(DynamicImage, Option<Vec<u8>>) -> Result<T, ImageError>,
    ) -> Result<T, Unfit> {
        within(self.size, PIXELS_MAX)?;
        let unpack = || {
            let (pixels, profile) = self.pixels(side)?;
            work(pixels, profile).map_err(|_| UNREADABLE)
        };
        let _alone = UNPACKING.lock().unwrap_or_else(PoisonError::into_inner);
        panic::catch_unwind(AssertUnwindSafe(unpack)).unwrap_or(Err(UNREADABLE))
    }

    fn pixels(&self, side: u32) -> Result<(DynamicImage, Option<Vec<u8>>), Unfit> {
        let (width, height) = self.size;
        let (too_large, count) = (
            Unfit::Pixels { width, height },
            u64::from(width) * u64::from(height),
        );
        let unfit = |error| match error {
            ImageError::Limits(_) => too_large.clone(),
            _ => UNREADABLE,
        };
        let mut limits = Limits::default();
        // A decoder that reads another size than the walk did gets no memory for it.
        (limits.max_image_width, limits.max_image_height) = (Some(width), Some(height));
        let mut reader = ImageReader::with_format(Cursor::new(&self.bytes), self.format.into());
        reader.limits(limits);
        let mut decoder = reader.into_decoder().map_err(unfit)?;
        // What the decoder keeps of each pixel while it works, and a copy in the usual colours.
        let working = match self.format {
            Format::Jpeg if !self.is_sequential => 6,
            Format::WebP | Format::Gif => 4,
            Format::Jpeg | Format::Png => 0,
        };
        let is_usual = matches!(decoder.color_type(), ColorType::Rgb8 | ColorType::Rgba8);
        let copy = if is_usual { 0 } else { 4 };
        let room = UNPACKING_BYTES_MAX.saturating_sub(2 * self.bytes.len() as u64);
        if decoder.total_bytes() + count * working.max(copy) <= room {
            let profile = decoder.icc_profile().ok().flatten();
            return Ok((DynamicImage::from_decoder(decoder).map_err(unfit)?, profile));
        }
        drop(decoder);
        match self.format {
            Format::Png if self.is_sequential => {
                reduced::png(&self.bytes, self.size, scaled(self.size, side))
            }
            Format::Jpeg if count * working <= room => {
                reduced::jpeg(&self.bytes, side, UNPACKING_BYTES_MAX as usize / 2)
            }
            _ => return Err(too_large),
        }
        .ok_or(UNREADABLE)
    }
}

/// The size of a copy whose longest side has at most `side` pixels.
pub(crate) fn scaled((width, height): (u32, u32), side: u32) -> (u32, u32) {
    let longest = width.max(height);
    let scaled = |length: u32| ((length * side.min(longest) + longest / 2) / longest).max(1);
    (scaled(width), scaled(height))
}

fn within((width, height): (u32, u32), pixels_max: u64) -> Result<(u32, u32), Unfit> {
    match u64::from(width) * u64::from(height) {
        0 => Err(NO_PIXELS),
        pixels if pixels > pixels_max || width.max(height) > SIDE_MAX => {
            Err(Unfit::Pixels { width, height })
        }
        _ => Ok((width, height)),
    }
}

/// What JPEG puts before Exif, and some writers of the other formats do, too.
const EXIF_MARK: &[u8] = b"Exif\0\0";

fn orientation_in(exif: &[u8]) -> Option<Orientation> {
    Orientation::from_exif_chunk(exif.strip_prefix(EXIF_MARK).unwrap_or(exif))
}

/// Exif that says nothing but `orientation`; none for an upright picture.
fn exif_of(orientation: Orientation) -> Option<Vec<u8>> {
    let one_entry = b"MM\0*\0\0\0\x08\0\x01";
    let entry = [1, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation.to_exif(), 0, 0];
    let no_more = [0; 4];
    (orientation != Orientation::NoTransforms).then(|| [&one_entry[..], &entry, &no_more].concat())
}

/// What a walk has not come to yet.
#[derive(Clone, Copy)]
struct Rest<'a>(&'a [u8]);

impl<'a> Rest<'a> {
    fn take(&mut self, count: usize) -> Result<&'a [u8], Unfit> {
        self.0.split_off(..count).ok_or(CUT_SHORT)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], Unfit> {
        self.take(N)?.try_into().map_err(|_| CUT_SHORT)
    }

    fn byte(&mut self) -> Result<u8, Unfit> {
        Ok(self.take(1)?[0])
    }

    /// What was taken after `earlier` was copied from this.
    fn since(self, earlier: Self) -> &'a [u8] {
        &earlier.0[..earlier.0.len() - self.0.len()]
    }
}
