use dctrl_hosting::blobs::{BYTES_MAX, Unfit, examine};
use image::ImageFormat;

use crate::blobs::samples::quarters;

const ZIP: &[u8] = b"PK\x03\x04\x14\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\x01\0\0\0a";
const PDF: &[u8] = b"%PDF-1.7\n1 0 obj\n";

fn type_of(name: &str, bytes: &[u8]) -> Result<&'static str, &'static str> {
    let examined = examine(name, bytes.to_vec());
    (examined.map(|file| file.media_type)).map_err(|unfit| unfit.rule())
}

fn wide(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    let marked = format!("\u{feff}{text}");
    marked.encode_utf16().flat_map(unit).collect()
}

#[test]
fn what_is_no_picture_is_kept_as_it_came_under_its_sha256() {
    let file = examine("abc", b"abc".to_vec()).unwrap();
    let sum = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    assert_eq!(hex::encode(file.digest), sum);
    assert_eq!(
        (&file.bytes[..], file.width, file.height),
        (&b"abc"[..], 0, 0)
    );
}

#[test]
fn a_file_has_from_one_byte_to_the_limit() {
    assert_eq!(type_of("a.txt", b""), Err("file.empty"));
    assert_eq!(type_of("a", &vec![0; BYTES_MAX + 1]), Err("file.bytes"));
    assert_eq!(
        type_of("a", &vec![0; BYTES_MAX]),
        Ok("application/octet-stream")
    );
}

#[test]
fn text_is_text_in_any_encoding_and_whatever_it_begins_with() {
    let texts: [&[u8]; 14] = [
        "Grüße\r\n".as_bytes(),
        "\u{feff}slot;price".as_bytes(),
        b"Gr\xfc\xdfe \x80 5\x1a",
        b"\x93\xfa\x96\x7b\x8c\xea",
        &wide("Grüße\r\n", u16::to_le_bytes),
        &wide("日本語", u16::to_be_bytes),
        b"\x1b[31mjam\x1b[0m\x07",
        b"BMW;2",
        b"MZ-100 manual",
        b"GIF89a is a format",
        b"#!/bin/sh\necho '<html>'",
        b"<13>Dec 26 door open",
        b"<!-- draft -->\n# Notes",
        b"<?xml version=\"1.0\"?><table/>",
    ];
    for text in texts {
        assert_eq!(type_of("notes.txt", text), Ok("text/plain"), "{text:?}");
    }
}

#[test]
fn the_type_is_what_the_bytes_say() {
    assert_eq!(type_of("a.txt", ZIP), Ok("application/zip"));
    assert_eq!(type_of("a", PDF), Ok("application/pdf"));
    assert_eq!(type_of("A.PDF", PDF), Ok("application/pdf"));
    assert_eq!(type_of("rule", b"\0asm\x01\0\0\0"), Ok("application/wasm"));
    for start in [&b"MZ"[..], b"\x7fELF", b"GIF", b"\x89PNG", b"\x01\x02"] {
        let kernel = [start, &[0; 600]].concat();
        assert_eq!(
            type_of("vmlinuz-6.1", &kernel),
            Ok("application/octet-stream")
        );
    }
}

#[test]
fn a_name_promises_no_picture_or_pdf_that_is_not_there() {
    let png = quarters(ImageFormat::Png, 4, 4);
    for name in ["a.jpg", "A.JPEG", "a.tar.Png", "a.gif. ", ".webp", "a.pdf"] {
        assert_eq!(type_of(name, ZIP), Err("file.type"), "{name}");
        assert_eq!(type_of(name, b"words"), Err("file.type"), "{name}");
    }
    assert_eq!(type_of("a.jpg", PDF), Err("file.type"));
    assert_eq!(type_of("a.pdf", &png), Err("file.type"));
    assert_eq!(type_of("a.jpg", &png), Ok("image/png"));
    assert_eq!(type_of("jpg", ZIP), Ok("application/zip"));
    assert_eq!(type_of("a.jpg.zip", ZIP), Ok("application/zip"));
}

#[test]
fn svg_and_html_are_refused_by_content_and_by_name() {
    for text in [
        "<svg onload=\"alert(1)\"/>",
        "<?xml version=\"1.0\"?>\n<!-- a > b -->\n<s:svg\nxmlns:s=\"x\">",
        "<?xml version=\"1.0\"?><!DOCTYPE svg [<!ENTITY a \"b\">]><svg/>",
        "\u{feff}\n <!DOCTYPE HTML><p>",
        "<HTML>\0",
        "<script>alert(1)</script>",
    ] {
        for bytes in [text.into(), wide(text, u16::to_le_bytes)] {
            assert_eq!(examine("a.txt", bytes), Err(Unfit::Markup), "{text}");
        }
    }
    for name in ["a.HTML", "a.svg"] {
        assert_eq!(examine(name, b"hi <script>".into()), Err(Unfit::Markup));
    }
}

#[test]
fn a_picture_that_would_keep_its_location_is_to_be_saved_as_jpeg() {
    for (start, format) in [
        (&b"\0\0\0\x18ftypheic"[..], "HEIC"),
        (b"\0\0\0\x1cftypavif", "AVIF"),
        (b"II*\0\x08\0\0\0", "TIFF"),
        (b"MM\0*\0\0\0\x08", "TIFF"),
    ] {
        let unfit = examine("photo", [start, &[0; 32]].concat()).unwrap_err();
        assert_eq!(
            (&unfit, unfit.rule()),
            (&Unfit::Located(format), "file.type")
        );
        assert!(unfit.to_string().ends_with("save it as JPEG"));
    }
}
