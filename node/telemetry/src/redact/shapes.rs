//! Secrets that are known by how they look.

use std::ops::Range;

use super::{behind, end_of, follows, is_encoded, is_prose, is_word};

/// How secrets begin: of webhooks and API keys, and LND's macaroons in hexadecimal and in base 64.
const BEGINNINGS: [&[u8]; 5] = [
    b"whsec_",
    b"dctrlkey_",
    b"0201036c6e64",
    b"0201036C6E64",
    b"AgEDbG5k",
];
/// An extended key has 111 letters; a good part of one is taken out, too.
const EXTENDED_CHARS_MIN: usize = 40;
/// Between `BEGIN` and the dashes of a PEM block.
const LABEL_BYTES_MAX: usize = 48;
/// What follows `Bearer` and is shorter is a placeholder.
const CREDENTIAL_BYTES_MIN: usize = 6;
/// Alone before the `@` of a URL, what is this long is a token and no user's name.
const URL_TOKEN_BYTES_MIN: usize = 24;

/// The secret that `word` begins or announces. It is never empty.
pub(super) fn secret(text: &[u8], word: Range<usize>) -> Option<Range<usize>> {
    let (start, end) = (word.start, word.end);
    let letters = &text[word];
    if text[end..].starts_with(b"://") {
        return in_url(text, end + 3);
    }
    if is_private_key(letters) || is_recovery_code(letters) {
        return Some(start..end);
    }
    if letters.len() > 6 && BEGINNINGS.iter().any(|it| letters.starts_with(it)) {
        return Some(start..end_of(text, end, is_encoded));
    }
    match letters {
        [b'v' | b'k', b'1'..=b'4'] => paseto(text, start, end),
        [b'e', b'y', b'J', ..] if text[end..].starts_with(b".eyJ") => {
            Some(start..dotted(text, end))
        }
        b"join" if follows(text, start, b'/') => segment(text, end, 0),
        b"addons" if follows(text, start, b'/') => segment(text, end, 2),
        b"Bearer" | b"bearer" | b"BEARER" | b"Basic" | b"basic" | b"BASIC" => credential(text, end),
        _ if letters.ends_with(b"-----BEGIN") => pem(text, end),
        _ => None,
    }
}

/// An extended private key (BIP 32, SLIP 132), or one in the wallet import format.
fn is_private_key(letters: &[u8]) -> bool {
    let fits = match (letters, letters.len()) {
        ([_, b'p', b'r', b'v', ..], length) => length >= EXTENDED_CHARS_MIN,
        ([b'5' | b'9', ..], 51) | ([b'K' | b'L' | b'c', ..], 52) => true,
        _ => false,
    };
    let is_base58 = |byte: &u8| byte.is_ascii_alphanumeric() && !b"0OIl".contains(byte);
    fits && letters.iter().all(is_base58) && !letters.iter().all(u8::is_ascii_hexdigit)
}

/// Such as `K7QM-3XWP-9ZAB-04CD`. Half as long, it is the public code of a key.
fn is_recovery_code(letters: &[u8]) -> bool {
    let fits = |(at, byte): (usize, &u8)| match at % 5 {
        4 => *byte == b'-',
        _ => byte.is_ascii_digit() || byte.is_ascii_uppercase(),
    };
    letters.len() == 19 && letters.iter().enumerate().all(fits)
}

fn paseto(text: &[u8], start: usize, end: usize) -> Option<Range<usize>> {
    let purposes: [&[u8]; 3] = [b".public.", b".local.", b".secret."];
    let purpose = purposes.iter().find(|it| text[end..].starts_with(it))?;
    let body = end + purpose.len();
    is_word(*text.get(body)?).then(|| start..dotted(text, body))
}

/// The end of words that dots join; a sentence keeps its full stop.
fn dotted(text: &[u8], at: usize) -> usize {
    let end = end_of(text, at, |byte| is_word(byte) || byte == b'.');
    end - usize::from(text[end - 1] == b'.')
}

/// The segment of a path that comes after `public` others.
fn segment(text: &[u8], mut at: usize, public: usize) -> Option<Range<usize>> {
    let belongs = |byte| is_word(byte) || matches!(byte, b'.' | b'~' | b'=');
    for _ in 0..public {
        at = end_of(text, behind(text, at, b'/')?, belongs);
    }
    let start = behind(text, at, b'/')?;
    let end = end_of(text, start, belongs);
    let end = end - usize::from(end > start && text[end - 1] == b'.');
    (!is_prose(&text[start..end])).then_some(start..end)
}

fn credential(text: &[u8], at: usize) -> Option<Range<usize>> {
    let start = behind(text, at, b' ')?;
    let end = end_of(text, start, |byte| {
        is_encoded(byte) || b".~".contains(&byte)
    });
    let end = end - usize::from(end > start && text[end - 1] == b'.');
    (end - start >= CREDENTIAL_BYTES_MIN && !is_prose(&text[start..end])).then_some(start..end)
}

/// All between the two lines of a private key, or to the end if it is cut off.
fn pem(text: &[u8], at: usize) -> Option<Range<usize>> {
    let find = |within: &[u8], it: &[u8]| within.windows(it.len()).position(|one| one == it);
    let label = &text[at..text.len().min(at + LABEL_BYTES_MAX)];
    let dashes = find(label, b"-----")?;
    find(&label[..dashes], b"PRIVATE KEY")?;
    let start = at + dashes + 5;
    let end = find(&text[start..], b"-----END").map_or(text.len(), |bytes| start + bytes);
    (end > start).then_some(start..end)
}

/// The password of a URL whose authority begins at `start`.
fn in_url(text: &[u8], start: usize) -> Option<Range<usize>> {
    let mut end = start;
    while end < text.len() && text[end] > b' ' && text[end] != b'"' {
        if text[end..].starts_with(b"://") {
            break;
        }
        end += 1;
    }
    let rest = &text[start..end];
    let authority = &rest[..end_of(rest, 0, |byte| byte != b'/')];
    let last_at = |within: &[u8]| within.iter().rposition(|byte| *byte == b'@');
    let colon = authority.iter().position(|byte| *byte == b':');
    let (from, to) = match (colon, last_at(authority)) {
        (Some(colon), Some(at)) if colon < at => (colon + 1, at),
        (_, Some(at)) if at >= URL_TOKEN_BYTES_MIN => (0, at),
        // No port behind the colon: a password with a slash that should have been escaped.
        (Some(colon), None) if rest[0] != b'[' => {
            let is_port = authority[colon + 1..].iter().all(u8::is_ascii_digit);
            (colon + 1, last_at(rest).filter(|_| !is_port)?)
        }
        _ => return None,
    };
    (from < to).then_some(start + from..start + to)
}
