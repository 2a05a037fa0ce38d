//! PNG: chunks, each with its length, name and checksum.

use image::metadata::Orientation;

use super::{DISORDERED, Format, PIXELS_MAX, Picture, Rest, exif_of, orientation_in, within};
use crate::blobs::Unfit;

pub(super) const SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";

/// Pixels, transparency, colour and animation.
const NEEDED: [&[u8; 4]; 14] = [
    b"IDAT", b"PLTE", b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"iCCP", b"cICP", b"sBIT", b"mDCV",
    b"cLLI", b"acTL", b"fcTL", b"fdAT",
];

pub(super) fn clean(mut rest: Rest) -> Result<Picture, Unfit> {
    let mut bytes = Vec::with_capacity(rest.0.len() + 64);
    bytes.extend(rest.take(SIGNATURE.len())?);
    let header = Chunk::next(&mut rest)?;
    if &header.name != b"IHDR" {
        return Err(DISORDERED);
    }
    let mut fields = Rest(header.content);
    let width = u32::from_be_bytes(fields.array()?);
    let size = within((width, u32::from_be_bytes(fields.array()?)), PIXELS_MAX)?;
    header.copy(&mut bytes)?;
    let (behind_header, mut orientation) = (bytes.len(), None);
    loop {
        let chunk = Chunk::next(&mut rest)?;
        match &chunk.name {
            b"IEND" => break,
            b"eXIf" => orientation = orientation.or_else(|| orientation_in(chunk.content)),
            name if NEEDED.contains(&name) => chunk.copy(&mut bytes)?,
            // A small first letter says that the picture can be shown without the chunk.
            [b'a'..=b'z', ..] => {}
            _ => return Err(DISORDERED),
        }
    }
    write(&mut bytes, b"IEND", &[]);
    let orientation = orientation.unwrap_or(Orientation::NoTransforms);
    if let Some(exif) = exif_of(orientation) {
        let mut chunk = Vec::new();
        write(&mut chunk, b"eXIf", &exif);
        bytes.splice(behind_header..behind_header, chunk);
    }
    Ok(Picture {
        format: Format::Png,
        bytes,
        size,
        orientation,
        is_sequential: header.content.last() == Some(&0),
    })
}

struct Chunk<'a> {
    name: [u8; 4],
    content: &'a [u8],
    checksum: [u8; 4],
}

impl<'a> Chunk<'a> {
    fn next(rest: &mut Rest<'a>) -> Result<Self, Unfit> {
        let length = u32::from_be_bytes(rest.array()?);
        Ok(Self {
            name: rest.array()?,
            content: rest.take(length as usize)?,
            checksum: rest.array()?,
        })
    }

    fn copy(&self, bytes: &mut Vec<u8>) -> Result<(), Unfit> {
        write(bytes, &self.name, self.content);
        let is_intact = bytes.ends_with(&self.checksum);
        (is_intact.then_some(())).ok_or(Unfit::Damaged("a checksum is wrong"))
    }
}

fn write(bytes: &mut Vec<u8>, name: &[u8; 4], content: &[u8]) {
    let length = u32::try_from(content.len()).expect("no chunk grows");
    bytes.extend(length.to_be_bytes());
    let start = bytes.len();
    bytes.extend(name);
    bytes.extend_from_slice(content);
    bytes.extend(crc32fast::hash(&bytes[start..]).to_be_bytes());
}
