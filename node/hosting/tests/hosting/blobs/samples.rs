//! Small pictures, and the parts that cameras and editors add to them.

use std::io::Cursor;

use image::{DynamicImage, ImageFormat, Rgb, RgbImage};

pub(crate) const FORMATS: [ImageFormat; 4] = [
    ImageFormat::Jpeg,
    ImageFormat::Png,
    ImageFormat::WebP,
    ImageFormat::Gif,
];
/// Stands in every part that has to go.
pub(crate) const SECRET: &[u8] = b"52.52N 13.40E";
pub(crate) const RED: [u8; 3] = [255, 0, 0];
pub(crate) const GREEN: [u8; 3] = [0, 255, 0];
pub(crate) const BLUE: [u8; 3] = [0, 0, 255];
pub(crate) const WHITE: [u8; 3] = [255; 3];

/// Red and green above blue and white.
pub(crate) fn quarters(format: ImageFormat, width: u32, height: u32) -> Vec<u8> {
    let pixels = RgbImage::from_fn(width, height, |x, y| {
        Rgb([[RED, GREEN], [BLUE, WHITE]][(2 * y / height) as usize][(2 * x / width) as usize])
    });
    encode(pixels, format)
}

pub(crate) fn encode(pixels: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    pixels.into().write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

pub(crate) fn find(bytes: &[u8], part: &[u8]) -> Option<usize> {
    bytes.windows(part.len()).position(|window| window == part)
}

/// As much of a colour profile as is looked at.
pub(crate) fn profile() -> Vec<u8> {
    [&[0; 16][..], b"RGB XYZ ", &[7; 105]].concat()
}

/// Little-endian, with a description and an orientation.
pub(crate) fn exif(orientation: u8) -> Vec<u8> {
    let description = [0x0e, 1, 2, 0, SECRET.len() as u8, 0, 0, 0, 38, 0, 0, 0];
    let turn = [0x12, 1, 3, 0, 1, 0, 0, 0, orientation, 0, 0, 0];
    let start = b"II*\0\x08\0\0\0\x02\0";
    [&start[..], &description, &turn, &[0; 4], SECRET].concat()
}

pub(crate) fn segment(marker: u8, parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let length = (content.len() as u16 + 2).to_be_bytes();
    [&[0xff, marker][..], &length, &content].concat()
}

pub(crate) fn png_chunk(name: &[u8], content: &[u8]) -> Vec<u8> {
    let named = [name, content].concat();
    let checksum = crc32fast::hash(&named).to_be_bytes();
    [&(content.len() as u32).to_be_bytes()[..], &named, &checksum].concat()
}

pub(crate) fn riff_chunk(name: &[u8], parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let length = (content.len() as u32).to_le_bytes();
    [name, &length, &content, &[0][..content.len() % 2]].concat()
}

pub(crate) fn webp_sides(width: u32, height: u32) -> Vec<u8> {
    let (width, height) = ((width - 1).to_le_bytes(), (height - 1).to_le_bytes());
    [&width[..3], &height[..3]].concat()
}

pub(crate) fn extended_webp(flags: u8, sides: &[u8], chunks: &[&[u8]]) -> Vec<u8> {
    let header = riff_chunk(b"VP8X", &[&[flags, 0, 0, 0], sides]);
    riff_chunk(b"RIFF", &[b"WEBP", &header, &chunks.concat()])
}

/// [`quarters`] with [`SECRET`] wherever the format has room for it.
pub(crate) fn tagged(format: ImageFormat, width: u32, height: u32, orientation: u8) -> Vec<u8> {
    let (plain, exif) = (quarters(format, width, height), exif(orientation));
    let (before_end, end) = match format {
        ImageFormat::Jpeg => plain.split_at(plain.len() - 2),
        ImageFormat::Png => plain.split_at(plain.len() - 12),
        _ => plain.split_at(plain.len() - 1),
    };
    let parts: &[&[u8]] = match format {
        ImageFormat::Jpeg => &[
            &plain[..2],
            &segment(0xe0, &[&plain[6..18], &[5, 1], SECRET, &[0; 2]]),
            &segment(0xe1, &[b"Exif\0\0", &exif, &quarters(format, 8, 8)]),
            &segment(0xe1, &[b"http://ns.adobe.com/xap/1.0/\0", SECRET]),
            &segment(0xe2, &[b"MPF\0", SECRET]),
            &segment(0xed, &[b"Photoshop 3.0\0", SECRET]),
            &[0; 3],
            &before_end[20..],
            &segment(0xfe, &[SECRET]),
            end,
        ],
        ImageFormat::Png => &[
            &plain[..33],
            &png_chunk(b"eXIf", &exif),
            &png_chunk(b"tEXt", &[b"Comment\0", SECRET].concat()),
            &png_chunk(b"prVt", SECRET),
            &before_end[33..],
            &png_chunk(b"iTXt", &[b"XML:com.adobe.xmp\0\0\0\0\0", SECRET].concat()),
            end,
        ],
        ImageFormat::WebP => &[&extended_webp(
            0x0c,
            &webp_sides(width, height),
            &[
                &plain[12..],
                &riff_chunk(b"EXIF", &[&exif]),
                &riff_chunk(b"XMP ", &[SECRET]),
                &riff_chunk(b"PSAI", &[SECRET]),
            ],
        )],
        _ => &[
            before_end,
            &[b"\x21\xfe\x0d", SECRET, &[0]].concat(),
            &[b"\x21\xff\x0bXMP DataXMP\x0d", SECRET, &[0]].concat(),
            end,
        ],
    };
    [&parts.concat(), &b"\0\0\0\x18ftypmp42"[..], SECRET].concat()
}

/// A small picture whose header says another size.
pub(crate) fn claiming(format: ImageFormat, width: u16, height: u16) -> Vec<u8> {
    let mut bytes = quarters(format, 8, 8);
    let (wide, high) = (u32::from(width), u32::from(height));
    match format {
        ImageFormat::Jpeg => {
            let at = find(&bytes, &[0xff, 0xc0]).unwrap() + 5;
            bytes[at..at + 4].copy_from_slice(&(high << 16 | wide).to_be_bytes());
        }
        ImageFormat::Png => {
            let header = [&wide.to_be_bytes()[..], &high.to_be_bytes(), &bytes[24..29]].concat();
            bytes[8..33].copy_from_slice(&png_chunk(b"IHDR", &header));
        }
        ImageFormat::WebP => bytes = extended_webp(0, &webp_sides(wide, high), &[&bytes[12..]]),
        _ => bytes[6..10].copy_from_slice(&(high << 16 | wide).to_le_bytes()),
    }
    bytes
}
