//! GIF: frames and extensions, each followed by blocks of at most 255 bytes.

use image::metadata::Orientation;

use super::{DISORDERED, Format, PIXELS_MAX, Picture, Rest, within};
use crate::blobs::Unfit;

const EXTENSION: u8 = 0x21;
const FRAME: u8 = 0x2c;
const END: u8 = 0x3b;

pub(super) fn clean(mut rest: Rest) -> Result<Picture, Unfit> {
    let start = rest;
    rest.take(6)?;
    let size = next_size(&mut rest)?;
    let [flags, _background, _aspect] = rest.array()?;
    pass_palette(&mut rest, flags)?;
    let mut bytes = rest.since(start).to_vec();
    loop {
        let start = rest;
        match rest.byte()? {
            FRAME => {
                let _position = rest.take(4)?;
                next_size(&mut rest)?;
                let flags = rest.byte()?;
                pass_palette(&mut rest, flags)?;
                let _code_size = rest.byte()?;
                pass_blocks(&mut rest)?;
                bytes.extend_from_slice(rest.since(start));
            }
            EXTENSION => {
                let _label = rest.byte()?;
                pass_blocks(&mut rest)?;
                if is_needed(&rest.since(start)[1..]) {
                    bytes.extend_from_slice(rest.since(start));
                }
            }
            END => break,
            // Some writers end a frame's blocks twice.
            0 => {}
            _ => return Err(DISORDERED),
        }
    }
    bytes.push(END);
    Ok(Picture {
        format: Format::Gif,
        bytes,
        size,
        orientation: Orientation::NoTransforms,
        is_sequential: true,
    })
}

/// A frame's delay and transparency, the count of repetitions, and the colour profile.
fn is_needed(extension: &[u8]) -> bool {
    let repetitions = extension.strip_prefix(b"\xff\x0bNETSCAPE2.0");
    matches!(extension, [0xf9, 4, _, _, _, _, 0])
        || matches!(repetitions, Some([3, 1, _, _, 0]))
        || extension.starts_with(b"\xff\x0bICCRGBG1012")
}

fn next_size(rest: &mut Rest) -> Result<(u32, u32), Unfit> {
    let width = u16::from_le_bytes(rest.array()?);
    let height = u16::from_le_bytes(rest.array()?);
    within((width.into(), height.into()), PIXELS_MAX)
}

fn pass_palette(rest: &mut Rest, flags: u8) -> Result<(), Unfit> {
    let colours = if flags & 0x80 == 0 {
        0
    } else {
        2 << (flags & 7)
    };
    rest.take(3 * colours).map(drop)
}

fn pass_blocks(rest: &mut Rest) -> Result<(), Unfit> {
    while let length @ 1.. = rest.byte()? {
        rest.take(length.into())?;
    }
    Ok(())
}
