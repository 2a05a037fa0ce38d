//! Make small, upright copies of pictures, one at a time, and keep them on the shelf.
//!
//! A thumbnail is a PNG if it has transparency, and otherwise a JPEG. For an animation it is the
//! first frame. It carries nothing but the profile that its colours need.

use std::fs::File;
use std::sync::Arc;
use std::time::Duration;

use image::codecs::{jpeg::JpegEncoder, png::PngEncoder};
use image::metadata::Orientation;
use image::{DynamicImage, ImageEncoder, ImageResult, RgbaImage, imageops};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use crate::blobs::kind::{HEAD_BYTES, Kind};
use crate::blobs::picture::{Format, Picture, scaled};
use crate::blobs::serve::blocking;
use crate::blobs::shelf::if_there;
use crate::blobs::{BYTES_MAX, Blob, Digest, ServeError, Shelf, Unfit, apply, digest_of};

/// The longest sides of thumbnails. They are few, so that asking cannot fill the disk.
pub const THUMBNAIL_SIDES: [u32; 5] = [64, 128, 256, 512, 1024];
/// How many requests may wait while a thumbnail is made.
pub const THUMBNAILS_WAITING_MAX: usize = 32;
/// How long each of them waits.
const WAIT_MAX: Duration = Duration::from_secs(20);
/// Profiles of phones and screens are far smaller; a printer's would dwarf the thumbnail.
const PROFILE_BYTES_MAX: usize = 16 << 10;
const JPEG_QUALITY: u8 = 85;

/// Those who want a thumbnail that is not made yet.
#[derive(Debug)]
pub(crate) struct Queue {
    queue_slots: Semaphore,
    turn: Arc<Semaphore>,
}

impl Queue {
    pub(crate) fn new() -> Self {
        Self {
            queue_slots: Semaphore::new(THUMBNAILS_WAITING_MAX),
            turn: Arc::new(Semaphore::new(1)),
        }
    }

    async fn turn(&self, wait_max: Duration) -> Result<OwnedSemaphorePermit, ServeError> {
        let _place = self
            .queue_slots
            .try_acquire()
            .map_err(|_| ServeError::Busy)?;
        let turn = timeout(wait_max, Arc::clone(&self.turn).acquire_owned()).await;
        turn.ok().and_then(Result::ok).ok_or(ServeError::Busy)
    }
}

/// The least size that is at least `wanted`, or else the largest.
pub(crate) fn side_for(wanted: u32) -> u32 {
    let [.., largest] = THUMBNAIL_SIDES;
    let side = THUMBNAIL_SIDES.into_iter().find(|&side| side >= wanted);
    side.unwrap_or(largest)
}

/// The thumbnail of one of the sizes. It is encrypted if its picture is.
pub(crate) async fn open(shelf: &Shelf, blob: Blob, side: u32) -> Result<File, ServeError> {
    let (format, made) = blocking(shelf, move |shelf| {
        let format = match Kind::of(&blob.piece(shelf, 0, HEAD_BYTES)?) {
            Kind::Picture(format) => format,
            other => return Err(Unfit::NoThumbnail(other.media_type()).into()),
        };
        Ok((format, kept(shelf, &blob.digest, side)?))
    })
    .await?;
    if let Some(file) = made {
        return Ok(file);
    }
    let turn = shelf.queue().turn(WAIT_MAX).await?;
    blocking(shelf, move |shelf| {
        // The turn lasts as long as the work, even if the client has gone.
        let _turn = turn;
        kept(shelf, &blob.digest, side)?.map_or_else(|| make(shelf, blob, format, side), Ok)
    })
    .await
}

fn kept(shelf: &Shelf, digest: &Digest, side: u32) -> Result<Option<File>, ServeError> {
    Ok(if_there(File::open(shelf.thumbnail_path(digest, side)))?)
}

fn make(shelf: &Shelf, blob: Blob, format: Format, side: u32) -> Result<File, ServeError> {
    let Blob { digest, key } = blob;
    let mut bytes = shelf.piece(&digest, 0, BYTES_MAX)?;
    if digest_of(&bytes) != digest {
        shelf.verify(&digest)?;
        return Err(ServeError::Missing);
    }
    apply(key, 0, &mut bytes);
    let picture = Picture::clean(format, &bytes)?;
    drop(bytes);
    let mut thumbnail = picture.unpack(side, |pixels, profile| {
        draw(pixels, profile, picture.orientation, side)
    })?;
    apply(key.map(|it| it.for_thumbnail(side)), 0, &mut thumbnail);
    Ok(shelf.put_thumbnail(&digest, side, &thumbnail)?)
}

/// An upright copy of a picture whose longest side has at most `side` pixels.
pub(crate) fn shrink(bytes: &[u8], side: u32) -> Result<Vec<u8>, Unfit> {
    let picture = match Kind::of(bytes) {
        Kind::Picture(format) => Picture::clean(format, bytes)?,
        other => return Err(Unfit::NoThumbnail(other.media_type())),
    };
    picture.unpack(side, |pixels, profile| {
        draw(pixels, profile, picture.orientation, side)
    })
}

fn draw(
    pixels: DynamicImage,
    profile: Option<Vec<u8>>,
    orientation: Orientation,
    side: u32,
) -> ImageResult<Vec<u8>> {
    let (width, height) = scaled((pixels.width(), pixels.height()), side);
    let mut small: DynamicImage = if pixels.has_alpha() {
        shrink_transparent(pixels.into_rgba8(), width, height)
    } else {
        imageops::thumbnail(&pixels.into_rgb8(), width, height).into()
    };
    small.apply_orientation(orientation);
    let fits = |profile: &Vec<u8>| {
        profile.len() <= PROFILE_BYTES_MAX && profile.get(16..20) == Some(b"RGB ")
    };
    let (profile, mut bytes) = (profile.filter(fits), Vec::new());
    if small.has_alpha() {
        encode(&small, profile, PngEncoder::new(&mut bytes))?;
    } else {
        let encoder = JpegEncoder::new_with_quality(&mut bytes, JPEG_QUALITY);
        encode(&small, profile, encoder)?;
    }
    Ok(bytes)
}

/// Weighs colours by their opacity, lest those that nobody sees seep into the edges.
fn shrink_transparent(mut pixels: RgbaImage, width: u32, height: u32) -> DynamicImage {
    let mut is_opaque = true;
    for [colours @ .., alpha] in pixels.as_chunks_mut::<4>().0 {
        if *alpha < u8::MAX {
            is_opaque = false;
            *colours = colours.map(|colour| rescale(colour, *alpha, u8::MAX));
        }
    }
    let mut small = imageops::thumbnail(&pixels, width, height);
    if is_opaque {
        return DynamicImage::from(small).into_rgb8().into();
    }
    for [colours @ .., alpha] in small.as_chunks_mut::<4>().0 {
        *colours = colours.map(|colour| rescale(colour, u8::MAX, (*alpha).max(1)));
    }
    small.into()
}

fn rescale(colour: u8, times: u8, by: u8) -> u8 {
    let rounded = (u16::from(colour) * u16::from(times) + u16::from(by) / 2) / u16::from(by);
    u8::try_from(rounded).unwrap_or(u8::MAX)
}

fn encode(
    pixels: &DynamicImage,
    profile: Option<Vec<u8>>,
    mut encoder: impl ImageEncoder,
) -> ImageResult<()> {
    if let Some(profile) = profile {
        (encoder.set_icc_profile(profile)).map_err(image::ImageError::Unsupported)?;
    }
    let (width, height) = (pixels.width(), pixels.height());
    encoder.write_image(pixels.as_bytes(), width, height, pixels.color().into())
}

#[cfg(test)]
mod tests {
    use std::task::{Context, Waker};

    use super::*;

    #[tokio::test]
    async fn only_so_many_wait_for_a_turn_and_only_so_long() {
        let queue = Queue::new();
        let working = queue.turn(WAIT_MAX).await.unwrap();
        let impatient = queue.turn(Duration::ZERO).await;
        assert!(matches!(impatient, Err(ServeError::Busy)));
        let mut context = Context::from_waker(Waker::noop());
        let mut waiting = Vec::new();
        for _ in 0..THUMBNAILS_WAITING_MAX {
            let mut next = Box::pin(queue.turn(Duration::MAX));
            assert!(next.as_mut().poll(&mut context).is_pending());
            waiting.push(next);
        }
        let one_more = queue.turn(Duration::MAX).await;
        assert!(matches!(one_more, Err(ServeError::Busy)));
        drop(working);
        for next in waiting {
            assert!(next.await.is_ok());
        }
    }
}
