//! JPEG: segments behind markers, and after each scan's segment its compressed pixels.

use image::metadata::Orientation;

use super::{
    CUT_SHORT, DISORDERED, EXIF_MARK, Format, JPEG_PIXELS_MAX, NO_PIXELS, Picture, Rest, exif_of,
    orientation_in, within,
};
use crate::blobs::Unfit;

const BASELINE: u8 = 0xc0;
const PROGRESSIVE: u8 = 0xc2;
const HUFFMAN_TABLES: u8 = 0xc4;
const START: u8 = 0xd8;
const END: u8 = 0xd9;
const SCAN: u8 = 0xda;
const QUANTIZATION_TABLES: u8 = 0xdb;
const RESTART_INTERVAL: u8 = 0xdd;
const APP0: u8 = 0xe0;
const APP1: u8 = 0xe1;
const APP2: u8 = 0xe2;
const APP14: u8 = 0xee;
const COMMENT: u8 = 0xfe;

/// Each scan is a pass over all pixels. Encoders write about ten.
const SCANS_MAX: usize = 100;

pub(super) fn clean(mut rest: Rest) -> Result<Picture, Unfit> {
    rest.take(2)?;
    let mut body = Vec::with_capacity(rest.0.len() + 64);
    let mut is_sequential = true;
    let (mut jfif, mut orientation, mut size, mut scans) = (None, None, None, 0);
    loop {
        let marker = next_marker(&mut rest, scans == 0)?;
        if marker == END {
            break;
        }
        let length = usize::from(u16::from_be_bytes(rest.array()?));
        let content = rest.take(length.checked_sub(2).ok_or(DISORDERED)?)?;
        match marker {
            BASELINE..=PROGRESSIVE if size.is_none() => {
                size = Some(frame_size(Rest(content))?);
                is_sequential = marker != PROGRESSIVE;
                write(&mut body, marker, content);
            }
            SCAN if size.is_some() && scans < SCANS_MAX => {
                scans += 1;
                write(&mut body, marker, content);
                body.extend_from_slice(rest.take(scan_length(rest.0)?)?);
            }
            HUFFMAN_TABLES | QUANTIZATION_TABLES | RESTART_INTERVAL => {
                write(&mut body, marker, content);
            }
            // JFIF and Adobe say what the channels mean, each in its first 12 bytes.
            APP0 if content.starts_with(b"JFIF\0") => jfif = jfif.or(content.get(..12)),
            APP14 if content.starts_with(b"Adobe") && content.len() >= 12 => {
                write(&mut body, marker, &content[..12]);
            }
            APP1 if content.starts_with(EXIF_MARK) => {
                orientation = orientation.or_else(|| orientation_in(content));
            }
            APP2 if content.starts_with(b"ICC_PROFILE\0") => write(&mut body, marker, content),
            APP0..=COMMENT => {}
            _ => return Err(DISORDERED),
        }
    }
    let orientation = orientation.unwrap_or(Orientation::NoTransforms);
    let mut bytes = vec![0xff, START];
    if let Some(jfif) = jfif {
        let no_preview = [0, 0];
        write(&mut bytes, APP0, &[jfif, &no_preview].concat());
    }
    if let Some(exif) = exif_of(orientation) {
        write(&mut bytes, APP1, &[EXIF_MARK, &exif].concat());
    }
    body.splice(..0, bytes);
    body.extend([0xff, END]);
    Ok(Picture {
        format: Format::Jpeg,
        bytes: body,
        is_sequential: is_sequential && scans == 1,
        size: size.filter(|_| scans > 0).ok_or(NO_PIXELS)?,
        orientation,
    })
}

/// Some cameras leave stray bytes among the first segments, and viewers pass over them.
/// Behind a scan they are pixels that damage has cut off.
fn next_marker(rest: &mut Rest, passes_strays: bool) -> Result<u8, Unfit> {
    let mut is_announced = false;
    loop {
        match rest.byte()? {
            0xff => is_announced = true,
            marker @ 1.. if is_announced => return Ok(marker),
            _ if passes_strays => is_announced = false,
            _ => return Err(DISORDERED),
        }
    }
}

fn frame_size(mut frame: Rest) -> Result<(u32, u32), Unfit> {
    let _precision = frame.byte()?;
    let height = u16::from_be_bytes(frame.array()?);
    let width = u16::from_be_bytes(frame.array()?);
    within((width.into(), height.into()), JPEG_PIXELS_MAX)
}

/// Up to the next marker that is no restart, no filling and no escaped `0xff`.
fn scan_length(bytes: &[u8]) -> Result<usize, Unfit> {
    let mut at = 0;
    while at + 1 < bytes.len() {
        if bytes[at] == 0xff && !matches!(bytes[at + 1], 0 | 0xd0..=0xd7 | 0xff) {
            return Ok(at);
        }
        at += 1;
    }
    Err(CUT_SHORT)
}

fn write(bytes: &mut Vec<u8>, marker: u8, content: &[u8]) {
    let length = u16::try_from(content.len() + 2).expect("no segment grows");
    bytes.extend([0xff, marker]);
    bytes.extend(length.to_be_bytes());
    bytes.extend_from_slice(content);
}
