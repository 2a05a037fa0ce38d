//! Signs requests with AWS Signature Version 4, and lists a bucket.

use std::time::SystemTime;

use anyhow::Result;
use ring::{digest, hmac};
use url::{Url, form_urlencoded};

use super::{Storage, accepted, texts};

/// Every copy is read back, so its content needs no signature.
const PAYLOAD: &str = "UNSIGNED-PAYLOAD";
const SIGNED: &str = "host;x-amz-content-sha256;x-amz-date";
const PAGES_MAX: usize = 100;

fn encoded(text: &str) -> String {
    let form = String::from_iter(form_urlencoded::byte_serialize(text.as_bytes()));
    form.replace('+', "%20")
        .replace('*', "%2A")
        .replace("%7E", "~")
}

fn decoded(path: &str) -> String {
    let pair = format!("={}", path.replace('+', "%2B").replace('&', "%26"));
    form_urlencoded::parse(pair.as_bytes())
        .map(|(_, value)| value)
        .collect()
}

/// Most providers have hosts such as `s3.eu-central-1.amazonaws.com`.
fn region<'a>(storage: &'a Storage, url: &'a Url) -> &'a str {
    let labels = url
        .host_str()
        .unwrap_or_default()
        .split('.')
        .skip_while(|it| *it != "s3");
    match Vec::from_iter(labels)[..] {
        _ if !storage.region.is_empty() => &storage.region,
        [_, region, _, _, ..] => region,
        _ => "us-east-1",
    }
}

/// The query of `url` must be sorted and encoded already.
pub(super) fn headers(
    storage: &Storage,
    method: &str,
    url: &Url,
    now: SystemTime,
) -> [(&'static str, String); 3] {
    let time = humantime::format_rfc3339_seconds(now)
        .to_string()
        .replace(['-', ':'], "");
    let scope = format!("{time:.8}/{}/s3/aws4_request", region(storage, url));
    let request = format!(
        "{method}\n{}\n{}\nhost:{}\nx-amz-content-sha256:{PAYLOAD}\nx-amz-date:{time}\n\n{SIGNED}\n{PAYLOAD}",
        encoded(&decoded(url.path())).replace("%2F", "/"),
        url.query().unwrap_or_default(),
        url.authority(),
    );
    let hashed = hex::encode(digest::digest(&digest::SHA256, request.as_bytes()));
    let text = format!("AWS4-HMAC-SHA256\n{time}\n{scope}\n{hashed}");
    let secret = format!("AWS4{}", storage.password.expose().trim()).into_bytes();
    let signature = scope
        .split('/')
        .chain([text.as_str()])
        .fold(secret, |key, part| {
            hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), part.as_bytes())
                .as_ref()
                .to_vec()
        });
    let authorization = format!(
        "AWS4-HMAC-SHA256 Credential={}/{scope}, SignedHeaders={SIGNED}, Signature={}",
        storage.user,
        hex::encode(signature)
    );
    [
        ("authorization", authorization),
        ("x-amz-content-sha256", PAYLOAD.to_owned()),
        ("x-amz-date", time),
    ]
}

/// The keys of our files.
pub(super) fn list(storage: &Storage) -> Result<Vec<String>> {
    let mut url = storage.address("dctrl-")?;
    let path = decoded(&url.path()[1..]);
    let is_in_host = url.host_str().is_some_and(|host| host.contains(".s3."));
    let (bucket, prefix) = path
        .split_once('/')
        .filter(|_| !is_in_host)
        .unwrap_or(("", &path));
    url.set_path(bucket);
    let (mut keys, mut next) = (Vec::new(), String::new());
    for _ in 0..PAGES_MAX {
        url.set_query(Some(&format!(
            "{next}delimiter=%2F&list-type=2&prefix={}",
            encoded(prefix)
        )));
        let page = accepted(storage.send("GET", &url, ())?)?.read_to_string()?;
        keys.extend(texts(&page, "Key")?);
        match texts(&page, "NextContinuationToken")?.first() {
            Some(token) => next = format!("continuation-token={}&", encoded(token)),
            None => break,
        }
    }
    Ok(keys)
}
