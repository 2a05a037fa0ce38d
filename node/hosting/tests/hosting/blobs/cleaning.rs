use std::io::Cursor;

use dctrl_hosting::blobs::{Accepted, Unfit, digest_of, examine};
use image::codecs::gif::{GifEncoder, Repeat};
use image::codecs::{jpeg::JpegEncoder, png::PngEncoder, webp::WebPEncoder};
use image::{ExtendedColorType, ImageDecoder, ImageEncoder, ImageFormat, ImageReader};

use crate::blobs::samples::*;

/// What is accepted, after seeing that it is accepted again as it is.
fn cleaned(bytes: Vec<u8>) -> Accepted {
    let accepted = examine("photo.jpg", bytes).unwrap();
    assert_eq!(accepted.digest, digest_of(&accepted.bytes));
    let again = examine("photo.jpg", accepted.bytes.clone());
    assert_eq!(again.as_ref(), Ok(&accepted));
    accepted
}

fn rule(bytes: Vec<u8>) -> &'static str {
    examine("photo.jpg", bytes).unwrap_err().rule()
}

pub(crate) fn decoder(bytes: &[u8]) -> impl ImageDecoder {
    let reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format();
    reader.unwrap().into_decoder().unwrap()
}

/// One pixel with [`profile`], as JPEG, PNG and WebP.
pub(crate) fn with_profiles() -> [Vec<u8>; 3] {
    fn write(mut encoder: impl ImageEncoder) {
        encoder.set_icc_profile(profile()).unwrap();
        (encoder.write_image(&RED, 1, 1, ExtendedColorType::Rgb8)).unwrap();
    }
    let [mut jpeg, mut png, mut webp] = [vec![], vec![], vec![]];
    write(JpegEncoder::new(&mut jpeg));
    write(PngEncoder::new(&mut png));
    write(WebPEncoder::new_lossless(&mut webp));
    [jpeg, png, webp]
}

#[test]
fn a_picture_loses_its_metadata_and_not_a_bit_of_its_pixels() {
    for format in FORMATS {
        let accepted = cleaned(tagged(format, 24, 16, 1));
        let mut plain = quarters(format, 24, 16);
        if format == ImageFormat::WebP {
            plain = extended_webp(0, &webp_sides(24, 16), &[&plain[12..]]);
        }
        assert_eq!(accepted.bytes, plain, "{format:?}");
        assert_eq!(accepted.media_type, format.to_mime_type());
        assert_eq!((accepted.width, accepted.height), (24, 16));
    }
}

#[test]
fn the_orientation_stays_and_the_size_is_told_as_shown() {
    for format in &FORMATS[..3] {
        for orientation in 1..=8 {
            let accepted = cleaned(tagged(*format, 24, 16, orientation));
            assert_eq!(find(&accepted.bytes, SECRET), None);
            let kept = decoder(&accepted.bytes).orientation().unwrap();
            assert_eq!(kept.to_exif(), orientation, "{format:?}");
            let shown = if orientation < 5 { (24, 16) } else { (16, 24) };
            assert_eq!((accepted.width, accepted.height), shown);
        }
        assert_eq!(cleaned(tagged(*format, 24, 16, 9)).width, 24);
    }
}

#[test]
fn the_colour_profile_stays() {
    for bytes in with_profiles() {
        let kept = decoder(&cleaned(bytes).bytes).icc_profile().unwrap();
        assert_eq!(kept, Some(profile()));
    }
}

#[test]
fn an_animation_keeps_its_frames_and_repeats() {
    let mut gif = Vec::new();
    let mut encoder = GifEncoder::new(&mut gif);
    encoder.set_repeat(Repeat::Infinite).unwrap();
    for colour in [RED, BLUE] {
        (encoder.encode(&colour, 1, 1, ExtendedColorType::Rgb8)).unwrap();
    }
    drop(encoder);
    assert_eq!(cleaned(gif.clone()).bytes, gif);

    let (pixels, sides) = (quarters(ImageFormat::WebP, 8, 8), webp_sides(8, 8));
    let webp = |more: &[u8]| {
        let frame = [&[0; 6][..], &sides, &[100, 0, 0, 0], &pixels[12..], more];
        let frame = riff_chunk(b"ANMF", &frame);
        extended_webp(
            2,
            &sides,
            &[&riff_chunk(b"ANIM", &[&[0; 6]]), &frame, &frame],
        )
    };
    let noted = webp(&riff_chunk(b"note", &[SECRET]));
    assert_eq!(cleaned(noted).bytes, webp(&[]));
}

#[test]
fn too_many_pixels_are_refused_by_the_header() {
    let (width, height) = (20_000, 20_000);
    for format in FORMATS {
        let refused = examine("bomb.png", claiming(format, 20_000, 20_000));
        assert_eq!(refused, Err(Unfit::Pixels { width, height }), "{format:?}");
    }
    let header_alone = claiming(ImageFormat::Png, 20_000, 20_000)[..33].to_vec();
    assert_eq!(rule(header_alone), "file.pixels");
    assert_eq!(rule(claiming(ImageFormat::Png, 8193, 8192)), "file.pixels");
}

#[test]
fn a_picture_that_is_too_large_to_unpack_whole_is_still_checked() {
    let mut png = claiming(ImageFormat::Png, 8000, 8000);
    let header = [&png[16..24], &[16, 6, 0, 0, 0]].concat();
    png[8..33].copy_from_slice(&png_chunk(b"IHDR", &header));
    assert_eq!(rule(png), "file.damaged");
}

#[test]
fn the_size_of_the_largest_phones_is_accepted() {
    let accepted = cleaned(claiming(ImageFormat::Jpeg, 16_320, 12_240));
    assert_eq!((accepted.width, accepted.height), (16_320, 12_240));
}

#[test]
fn a_small_canvas_hides_no_large_frame() {
    let lossy = riff_chunk(b"VP8 ", &[b"\0\0\0\x9d\x01\x2a\xff\x3f\xff\x3f"]);
    let refused = examine("a", extended_webp(0, &webp_sides(8, 8), &[&lossy]));
    let larger = Unfit::Damaged("a frame is larger than the picture");
    assert_eq!(refused, Err(larger));
    let mut gif = quarters(ImageFormat::Gif, 8, 8);
    let at = find(&gif, b"\x2c\0\0\0\0\x08\0\x08\0").unwrap() + 5;
    gif[at..at + 4].fill(0xff);
    assert_eq!(rule(gif), "file.pixels");
}

#[test]
fn a_picture_cut_short_anywhere_is_damaged() {
    for format in FORMATS {
        let whole = quarters(format, 16, 16);
        for length in 12..whole.len() {
            let cut = whole[..length].to_vec();
            assert_eq!(rule(cut), "file.damaged", "{format:?} at {length}");
        }
    }
}

#[test]
fn a_flipped_bit_and_pixels_that_make_no_sense_are_damage() {
    let mut png = quarters(ImageFormat::Png, 16, 16);
    let nonsense = [png_chunk(b"IDAT", SECRET), png_chunk(b"IEND", &[])].concat();
    assert_eq!(rule([&png[..33], &nonsense].concat()), "file.damaged");
    png[45] ^= 1;
    assert_eq!(rule(png), "file.damaged");
    assert_eq!(rule(claiming(ImageFormat::Gif, 0, 8)), "file.damaged");
    assert_eq!(rule(vec![0xff, 0xd8, 0xff, 0xd9, 0]), "file.damaged");
}

#[test]
fn whichever_byte_is_changed_what_is_accepted_is_accepted_again_unchanged() {
    for format in FORMATS {
        let whole = tagged(format, 8, 8, 6);
        let (mut accepted, mut refused) = (0, 0);
        for (at, change) in (0..whole.len()).flat_map(|at| [(at, 0x01), (at, 0xff)]) {
            let mut bytes = whole.clone();
            bytes[at] ^= change;
            let Ok(first) = examine("a", bytes) else {
                refused += 1;
                continue;
            };
            accepted += 1;
            let again = examine("a", first.bytes.clone());
            assert_eq!(again, Ok(first), "{format:?} at {at}");
        }
        assert!(accepted > 0 && refused > 0);
    }
}
