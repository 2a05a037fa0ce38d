//! WebP: chunks of RIFF, and in each frame of an animation chunks again.

use image::metadata::Orientation;

use super::{
    DISORDERED, Format, NO_PIXELS, PIXELS_MAX, Picture, Rest, exif_of, orientation_in, within,
};
use crate::blobs::Unfit;

const FLAG_ALPHA: u8 = 0x10;
/// Flags of the extended header: colour profile, transparency and animation.
const FLAGS_KEPT: u8 = 0x20 | FLAG_ALPHA | 0x02;
const FLAG_EXIF: u8 = 0x08;

pub(super) fn clean(mut file: Rest) -> Result<Picture, Unfit> {
    let (_, mut rest) = next_chunk(&mut file)?;
    let mut form = rest.take(4)?.to_vec();
    let (name, mut first) = next_chunk(&mut rest)?;
    let (size, orientation) = if &name == b"VP8X" {
        let mut flags = first.array::<4>()?[0] & FLAGS_KEPT;
        let sides = first.array()?;
        let size = within(size_of_canvas(sides), PIXELS_MAX)?;
        let (body, orientation) = extended(rest, size, &mut flags)?;
        let exif = exif_of(orientation);
        flags |= exif.as_ref().map_or(0, |_| FLAG_EXIF);
        write(&mut form, &name, &[&[flags, 0, 0, 0], &sides[..]].concat());
        form.extend_from_slice(&body);
        if let Some(exif) = exif {
            write(&mut form, b"EXIF", &exif);
        }
        (size, orientation)
    } else {
        write(&mut form, &name, first.0);
        let size = within(size_of_pixels(&name, first)?, PIXELS_MAX)?;
        (size, Orientation::NoTransforms)
    };
    let mut bytes = Vec::new();
    write(&mut bytes, b"RIFF", &form);
    Ok(Picture {
        format: Format::WebP,
        bytes,
        size,
        orientation,
        is_sequential: true,
    })
}

/// What is kept of the chunks behind an extended header.
fn extended(
    mut rest: Rest,
    canvas: (u32, u32),
    flags: &mut u8,
) -> Result<(Vec<u8>, Orientation), Unfit> {
    let (mut body, mut orientation) = (Vec::new(), None);
    while !rest.0.is_empty() {
        let (name, mut content) = next_chunk(&mut rest)?;
        // ExifTool adds a header without the flag. Browsers believe the pixels' own, but
        // the decoder of thumbnails does not.
        if &name == b"VP8L" && content.0.get(4).is_some_and(|bits| bits & 0x10 != 0) {
            *flags |= FLAG_ALPHA;
        }
        match &name {
            b"EXIF" => orientation = orientation.or_else(|| orientation_in(content.0)),
            b"ICCP" => write(&mut body, &name, content.0),
            b"ANIM" => write(&mut body, &name, content.take(6)?),
            b"ANMF" => {
                let mut frame = content.take(16)?.to_vec();
                while !content.0.is_empty() {
                    copy_pixels(&mut frame, next_chunk(&mut content)?, canvas)?;
                }
                write(&mut body, &name, &frame);
            }
            _ => copy_pixels(&mut body, (name, content), canvas)?,
        }
    }
    Ok((body, orientation.unwrap_or(Orientation::NoTransforms)))
}

/// Copies the chunk if it holds pixels. They have a size of their own, for which the
/// decoder takes memory before it compares it with the canvas.
fn copy_pixels(
    bytes: &mut Vec<u8>,
    (name, content): ([u8; 4], Rest),
    canvas: (u32, u32),
) -> Result<(), Unfit> {
    match &name {
        b"VP8 " | b"VP8L" => {
            let (width, height) = size_of_pixels(&name, content)?;
            if width > canvas.0 || height > canvas.1 {
                return Err(Unfit::Damaged("a frame is larger than the picture"));
            }
        }
        b"ALPH" => {}
        _ => return Ok(()),
    }
    write(bytes, &name, content.0);
    Ok(())
}

fn size_of_canvas([w0, w1, w2, h0, h1, h2]: [u8; 6]) -> (u32, u32) {
    let side = |bytes| u32::from_le_bytes(bytes) + 1;
    (side([w0, w1, w2, 0]), side([h0, h1, h2, 0]))
}

fn size_of_pixels(name: &[u8; 4], mut content: Rest) -> Result<(u32, u32), Unfit> {
    const SIDE: u32 = (1 << 14) - 1;
    match name {
        b"VP8 " => {
            if content.take(6)?[3..] != [0x9d, 0x01, 0x2a] {
                return Err(DISORDERED);
            }
            let sides = u32::from_le_bytes(content.array()?);
            Ok((sides & SIDE, sides >> 16 & SIDE))
        }
        b"VP8L" => {
            let _signature = content.byte()?;
            let sides = u32::from_le_bytes(content.array()?);
            Ok(((sides & SIDE) + 1, (sides >> 14 & SIDE) + 1))
        }
        _ => Err(NO_PIXELS),
    }
}

fn next_chunk<'a>(rest: &mut Rest<'a>) -> Result<([u8; 4], Rest<'a>), Unfit> {
    let name = rest.array()?;
    let length = u32::from_le_bytes(rest.array()?) as usize;
    let content = rest.take(length)?;
    // Some writers do not pad the last chunk.
    rest.take((length % 2).min(rest.0.len()))?;
    Ok((name, Rest(content)))
}

fn write(bytes: &mut Vec<u8>, name: &[u8; 4], content: &[u8]) {
    let length = u32::try_from(content.len()).expect("a file is far below 4 GiB");
    bytes.extend(name);
    bytes.extend(length.to_le_bytes());
    bytes.extend_from_slice(content);
    bytes.resize(bytes.len() + content.len() % 2, 0);
}
