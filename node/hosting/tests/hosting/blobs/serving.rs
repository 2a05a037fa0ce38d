use axum::http::{HeaderMap, Method};
use axum::response::Response;
use dctrl_hosting::blobs::{ServeError, respond};
use image::ImageFormat;

use crate::blobs::samples::quarters;
use crate::blobs::shelf::holding;

const DIGITS: &[u8] = b"0123456789";
const TAG: &str = "\"84d89877f0d4041efb6bf91a16f0248f2fd573e6af05c19f96bedb9f882f7882\"";

/// The file is gone from the disk before the body is read.
async fn ask(bytes: &[u8], name: &str, method: Method, lines: &[(&str, &str)]) -> Response {
    let (_folder, shelf, digest) = holding(bytes);
    let parse = |&(name, value): &(&str, &str)| (name.parse().unwrap(), value.parse().unwrap());
    let headers: HeaderMap = lines.iter().map(parse).collect();
    let response = respond(&shelf, digest.into(), name, None, &method, &headers).await;
    response.unwrap()
}

pub(crate) fn line<'a>(response: &'a Response, name: &str) -> &'a str {
    let value = response.headers().get(name);
    value.map_or("", |value| value.to_str().unwrap())
}

pub(crate) async fn body(response: Response) -> Vec<u8> {
    let bytes = axum::body::to_bytes(response.into_body(), usize::MAX).await;
    bytes.unwrap().into()
}

/// Status, `Content-Range` and body of a `GET` of [`DIGITS`].
async fn digits(lines: &[(&str, &str)]) -> String {
    let response = ask(DIGITS, "a", Method::GET, lines).await;
    assert_eq!(line(&response, "etag"), TAG);
    let (status, range) = (response.status().as_u16(), line(&response, "content-range"));
    let start = format!("{status} [{range}] ");
    let length = line(&response, "content-length").parse().unwrap_or(0);
    let body = String::from_utf8(body(response).await).unwrap();
    assert_eq!(body.len(), length);
    start + &body
}

#[tokio::test]
async fn get_and_head_have_the_same_guarded_headers_and_other_methods_no_file() {
    let get = ask(DIGITS, "a.txt", Method::GET, &[]).await;
    for (name, value) in [
        ("content-length", "10"),
        ("accept-ranges", "bytes"),
        ("x-content-type-options", "nosniff"),
        ("content-security-policy", "sandbox"),
        ("cache-control", "private, no-cache"),
    ] {
        assert_eq!(line(&get, name), value);
    }
    let head = ask(DIGITS, "a.txt", Method::HEAD, &[("range", "bytes=0-1")]).await;
    assert_eq!(
        (head.status(), head.headers()),
        (get.status(), get.headers())
    );
    assert_eq!((body(get).await, body(head).await), (DIGITS.into(), vec![]));
    assert_eq!(ask(DIGITS, "a", Method::POST, &[]).await.status(), 405);
}

#[tokio::test]
async fn whoever_has_the_file_is_not_sent_it_again() {
    for known in [TAG, &format!("\"other\", W/{TAG}"), "*"] {
        let lines = [("if-none-match", known), ("range", "bytes=20-")];
        assert_eq!(digits(&lines).await, "304 [] ");
    }
    let other = digits(&[("if-none-match", "\"other\"")]).await;
    assert_eq!(other, "200 [] 0123456789");
}

#[tokio::test]
async fn one_range_is_served_and_any_other_wish_gets_the_whole() {
    for (range, answer) in [
        ("bytes=2-4", "206 [bytes 2-4/10] 234"),
        ("bytes=9-", "206 [bytes 9-9/10] 9"),
        ("bytes=-3", "206 [bytes 7-9/10] 789"),
        ("bytes=-30", "206 [bytes 0-9/10] 0123456789"),
        ("bytes=8-99999999999999999999999", "206 [bytes 8-9/10] 89"),
        ("bytes=10-", "416 [bytes */10] "),
        ("bytes=-0", "416 [bytes */10] "),
        ("bytes=0-1,4-5", "200 [] 0123456789"),
        ("bytes=5-2", "200 [] 0123456789"),
        ("lines=1-2", "200 [] 0123456789"),
    ] {
        assert_eq!(digits(&[("range", range)]).await, answer, "{range}");
    }
}

#[tokio::test]
async fn a_download_is_resumed_only_on_the_same_bytes() {
    let resumed = digits(&[("range", "bytes=8-"), ("if-range", TAG)]).await;
    assert_eq!(resumed, "206 [bytes 8-9/10] 89");
    for held in [
        "\"old\"",
        &format!("W/{TAG}"),
        "Sat, 26 Dec 2026 00:00:00 GMT",
    ] {
        let anew = digits(&[("range", "bytes=8-"), ("if-range", held)]).await;
        assert_eq!(anew, "200 [] 0123456789");
    }
}

#[tokio::test]
async fn a_long_file_and_an_empty_one_arrive_as_they_are() {
    let long: Vec<u8> = (0..100_000_u32).flat_map(u32::to_le_bytes).collect();
    assert!(body(ask(&long, "a", Method::GET, &[]).await).await == long);
    let part = ask(&long, "a", Method::GET, &[("range", "bytes=70001-300000")]).await;
    assert!(body(part).await == long[70_001..=300_000]);
    let empty = ask(b"", "a", Method::GET, &[("range", "bytes=-1")]).await;
    assert_eq!(empty.status(), 200);
    assert_eq!(body(empty).await, b"");
}

#[tokio::test]
async fn the_bytes_tell_the_type_and_only_pictures_and_text_are_shown() {
    let cut_in_a_letter = format!("a{}", "ü".repeat(5000));
    let files: [(&[u8], &str, &str); 8] = [
        (&quarters(ImageFormat::Png, 4, 4), "image/png", "inline"),
        (
            cut_in_a_letter.as_bytes(),
            "text/plain; charset=utf-8",
            "inline",
        ),
        (b"\xff\xfea\0", "text/plain; charset=utf-16le", "inline"),
        (b"caf\xe9", "text/plain", "inline"),
        (b"%PDF-1.7", "application/pdf", "attachment"),
        (b"<html><script>", "application/octet-stream", "attachment"),
        (b"<svg onload=x>", "application/octet-stream", "attachment"),
        (b"\0\x01", "application/octet-stream", "attachment"),
    ];
    for (bytes, content_type, how) in files {
        let response = ask(bytes, "a.jpg", Method::GET, &[]).await;
        assert_eq!(line(&response, "content-type"), content_type);
        assert!(line(&response, "content-disposition").starts_with(how));
    }
}

#[tokio::test]
async fn any_name_stays_a_name() {
    let long = format!("{}.txt", "x".repeat(9000));
    for (name, plain, encoded) in [
        ("Menü 日.txt", "Men_ _.txt", "Men%C3%BC%20%E6%97%A5.txt"),
        ("a\";b=%41\\", "a__b=_41_", "a%22%3Bb%3D%2541_"),
        ("a\r\nX: y\0\x7f", "a__X: y__", "a__X%3A%20y__"),
        ("../../etc/passwd", "_.._etc_passwd", "_.._etc_passwd"),
        ("a\u{202e}gpj.exe", "a_gpj.exe", "a_gpj.exe"),
        ("..", "file", "file"),
        (&long, &long[long.len() - 255..], &long[long.len() - 255..]),
    ] {
        let response = ask(DIGITS, name, Method::GET, &[]).await;
        let expected = format!("inline; filename=\"{plain}\"; filename*=UTF-8''{encoded}");
        assert_eq!(line(&response, "content-disposition"), expected);
    }
}

#[tokio::test]
async fn what_is_not_on_the_shelf_is_missing() {
    let ((_folder, shelf, _), headers) = (holding(DIGITS), HeaderMap::new());
    for side in [None, Some(64)] {
        let response = respond(&shelf, [0; 32].into(), "a", side, &Method::GET, &headers).await;
        assert!(matches!(response, Err(ServeError::Missing)));
    }
}
