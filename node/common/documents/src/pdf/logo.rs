//! Reads a club's logo.

use std::io::Cursor;

use krilla::geom::Size;
use krilla::image::Image;
use zune_jpeg::{JpegDecoder, zune_core::options::DecoderOptions};

use super::MM;

const BYTES_MAX: usize = 40 << 10;
/// A small file can unpack to a huge picture.
const SIDE_PIXELS_MAX: usize = 2048;
const WIDTH_MAX: f32 = 50.0 * MM;
const HEIGHT_MAX: f32 = 22.0 * MM;

#[derive(Clone, Debug)]
pub(super) struct Logo {
    pub(super) image: Image,
    /// On the page.
    pub(super) size: Size,
}

impl Logo {
    /// `None` for anything but a whole PNG or JPEG within the limits.
    pub(super) fn read(bytes: &[u8]) -> Option<Self> {
        let read = || match bytes {
            _ if bytes.len() > BYTES_MAX => None,
            [0x89, b'P', b'N', b'G', ..] => png(bytes),
            [0xff, 0xd8, ..] => jpeg(bytes),
            _ => None,
        };
        let image = std::panic::catch_unwind(read).ok()??;
        let (width, height) = (image.size().0 as f32, image.size().1 as f32);
        let scale = (WIDTH_MAX / width).min(HEIGHT_MAX / height);
        let size = Size::from_wh(width * scale, height * scale)?;
        super::can_paint(|surface| surface.draw_image(image.clone(), size))
            .then_some(Self { image, size })
    }
}

fn png(bytes: &[u8]) -> Option<Image> {
    // The header comes first, with the width and the height.
    let (sides, _) = bytes.get(12..24)?.strip_prefix(b"IHDR")?.as_chunks();
    let fits = |side: &[u8; 4]| u32::from_be_bytes(*side) as usize <= SIDE_PIXELS_MAX;
    if !sides.iter().all(fits) {
        return None;
    }
    Image::from_png(bytes.to_vec().into(), true).ok()
}

fn jpeg(bytes: &[u8]) -> Option<Image> {
    // A JPEG goes into the PDF as it is, so nothing else would notice damage.
    let options = DecoderOptions::default()
        .set_strict_mode(true)
        .set_max_width(SIDE_PIXELS_MAX)
        .set_max_height(SIDE_PIXELS_MAX);
    let mut decoder = JpegDecoder::new_with_options(Cursor::new(bytes), options);
    decoder.decode().ok()?;
    Image::from_jpeg(bytes.to_vec().into(), true).ok()
}
