use std::fs;
use std::os::unix::fs::MetadataExt;

use axum::http::{HeaderMap, Method};
use axum::response::Response;
use dctrl_hosting::blobs::{Digest, ServeError, Shelf, digest_of, respond};
use image::{ImageBuffer, ImageDecoder, ImageFormat, Luma, Rgba, RgbaImage};

use crate::blobs::cleaning::{decoder, with_profiles};
use crate::blobs::samples::*;
use crate::blobs::serving::{body, line};
use crate::blobs::shelf::{count, holding};

async fn ask(shelf: &Shelf, digest: &Digest, side: u32) -> Result<Response, ServeError> {
    let headers = HeaderMap::new();
    respond(
        shelf,
        (*digest).into(),
        "a.png",
        Some(side),
        &Method::GET,
        &headers,
    )
    .await
}

async fn thumbnail(bytes: &[u8], side: u32) -> Vec<u8> {
    let (_folder, shelf, digest) = holding(bytes);
    body(ask(&shelf, &digest, side).await.unwrap()).await
}

fn pixels(bytes: &[u8]) -> RgbaImage {
    image::load_from_memory(bytes).unwrap().into_rgba8()
}

#[tokio::test]
async fn all_eight_orientations_come_upright_and_without_metadata() {
    // Top left, top right, bottom left and bottom right, after the table of Exif.
    let corners = [
        [RED, GREEN, BLUE, WHITE],
        [GREEN, RED, WHITE, BLUE],
        [WHITE, BLUE, GREEN, RED],
        [BLUE, WHITE, RED, GREEN],
        [RED, BLUE, GREEN, WHITE],
        [BLUE, RED, WHITE, GREEN],
        [WHITE, GREEN, BLUE, RED],
        [GREEN, WHITE, RED, BLUE],
    ];
    for format in &FORMATS[..3] {
        for (orientation, expected) in (1..).zip(corners) {
            let bytes = thumbnail(&tagged(*format, 96, 48, orientation), 64).await;
            assert_eq!((find(&bytes, SECRET), find(&bytes, b"Exif")), (None, None));
            let small = pixels(&bytes);
            let (width, height) = if orientation < 5 { (64, 32) } else { (32, 64) };
            assert_eq!(small.dimensions(), (width, height));
            let seen = [(1, 1), (3, 1), (1, 3), (3, 3)].map(|(x, y)| {
                let [colours @ .., _] = small[(x * width / 4, y * height / 4)].0;
                colours.map(|colour| if colour > 127 { 255 } else { 0 })
            });
            assert_eq!(seen, expected, "{format:?} {orientation}");
        }
    }
}

#[tokio::test]
async fn the_side_is_rounded_up_the_aspect_kept_and_nothing_enlarged() {
    for (size, side, expected) in [
        ((300, 100), 0, (64, 21)),
        ((100, 300), 65, (43, 128)),
        ((30, 20), 512, (30, 20)),
        ((3000, 1), 64, (64, 1)),
        ((2048, 4), u32::MAX, (1024, 2)),
    ] {
        let bytes = thumbnail(&quarters(ImageFormat::Gif, size.0, size.1), side).await;
        assert_eq!(pixels(&bytes).dimensions(), expected);
    }
}

#[tokio::test]
async fn transparency_is_kept_and_hidden_colours_stay_hidden() {
    let (red, hidden) = (Rgba([255, 0, 0, 255]), Rgba([0, 255, 0, 0]));
    let logo = RgbaImage::from_fn(128, 8, |x, _| if x < 65 { red } else { hidden });
    let [png, webp, gif] = [ImageFormat::Png, ImageFormat::WebP, ImageFormat::Gif]
        .map(|format| encode(logo.clone(), format));
    let unflagged = extended_webp(0, &webp_sides(128, 8), &[&webp[12..]]);
    for (format, bytes) in [
        ("PNG", png),
        ("WebP", webp),
        ("GIF", gif),
        ("unflagged", unflagged),
    ] {
        let small = pixels(&thumbnail(&bytes, 64).await);
        assert_eq!((small[(0, 0)], small[(63, 0)][3]), (red, 0), "{format:?}");
        assert_eq!(small[(32, 0)], Rgba([255, 0, 0, 128]), "{format:?}");
    }
}

#[tokio::test]
async fn colours_keep_their_profile_and_deep_grey_stays_grey() {
    for bytes in with_profiles() {
        let kept = decoder(&thumbnail(&bytes, 64).await).icc_profile().unwrap();
        assert_eq!(kept, Some(profile()));
    }
    let grey = ImageBuffer::from_pixel(100, 10, Luma([0x8080_u16]));
    let small = pixels(&thumbnail(&encode(grey, ImageFormat::Png), 64).await);
    assert_eq!(small[(5, 3)], Rgba([128, 128, 128, 255]));
}

#[tokio::test]
async fn a_thumbnail_is_made_once_has_its_own_tag_and_goes_with_its_picture() {
    let (folder, shelf, digest) = holding(&quarters(ImageFormat::Png, 96, 48));
    let (first, second) = tokio::join!(ask(&shelf, &digest, 50), ask(&shelf, &digest, 64));
    let (first, second) = (first.unwrap(), second.unwrap());
    assert_eq!(first.headers(), second.headers());
    assert_eq!(line(&first, "content-type"), "image/jpeg");
    assert!(line(&first, "content-disposition").ends_with("''a.jpg"));
    let tag = format!("\"{}\"", hex::encode(digest_of(&body(second).await)));
    assert_eq!(line(&first, "etag"), tag);
    let inode = || fs::metadata(shelf.path(&digest).with_extension("64")).unwrap();
    let made = inode().ino();
    ask(&shelf, &digest, 64).await.unwrap();
    assert_eq!(inode().ino(), made);
    assert_eq!((count(&folder), shelf.list().unwrap().len()), (2, 1));
    shelf.remove(&digest).unwrap();
    assert_eq!(count(&folder), 0);
}

#[tokio::test]
async fn bytes_that_nobody_examined_meet_the_same_limits() {
    let bombs = FORMATS.map(|format| (claiming(format, 20_000, 20_000), "file.pixels"));
    let others = [
        (claiming(ImageFormat::Jpeg, 16_320, 12_240), "file.pixels"),
        (claiming(ImageFormat::Png, 80, 80), "file.damaged"),
        (b"<svg/>".to_vec(), "file.type"),
        (Vec::new(), "file.type"),
    ];
    for (bytes, rule) in bombs.into_iter().chain(others) {
        let (folder, shelf, digest) = holding(&bytes);
        let Err(ServeError::NoPicture(unfit)) = ask(&shelf, &digest, 64).await else {
            panic!("{rule} did not hold");
        };
        assert_eq!((unfit.rule(), count(&folder)), (rule, 1));
    }
}

#[tokio::test]
async fn a_picture_that_the_disk_has_changed_is_to_be_fetched_again() {
    let (folder, shelf, digest) = holding(&quarters(ImageFormat::Png, 8, 8));
    fs::write(shelf.path(&digest), quarters(ImageFormat::Png, 9, 9)).unwrap();
    let response = ask(&shelf, &digest, 64).await;
    assert!(matches!(response, Err(ServeError::Missing)));
    assert_eq!(count(&folder), 0);
}
