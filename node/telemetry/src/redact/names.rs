//! Names that say that a value is secret.

use super::is_encoded;

/// What a name says of its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Name {
    /// Secret, and it may read like any word.
    Password,
    /// Secret, and of several words.
    Phrase,
    /// Secret, with a scheme before it.
    Authorization,
    /// Secrets with `; ` between them.
    Cookie,
    /// Secret, and drawn by chance.
    Token,
    /// Mostly a public key, which is hexadecimal here.
    Key,
    /// Of a vault, or of a payout.
    Share,
    /// Of a claim, an invitation or a second factor, or else of an error.
    Code,
    /// Of a person, or of a circuit board.
    Pin,
}

/// How names end, in small letters and without what parts their words. The first that fits counts.
const ENDINGS: [(&str, Option<Name>); 41] = [
    ("pagetoken", None),
    ("publickey", None),
    ("pubkey", None),
    ("password", Some(Name::Password)),
    ("passwd", Some(Name::Password)),
    ("passphrase", Some(Name::Phrase)),
    ("mnemonic", Some(Name::Phrase)),
    ("authorization", Some(Name::Authorization)),
    ("cookie", Some(Name::Cookie)),
    ("secret", Some(Name::Token)),
    ("token", Some(Name::Token)),
    ("ticket", Some(Name::Token)),
    ("macaroon", Some(Name::Token)),
    ("seed", Some(Name::Token)),
    ("prv", Some(Name::Token)),
    ("preimage", Some(Name::Token)),
    ("credential", Some(Name::Token)),
    ("credentials", Some(Name::Token)),
    ("dctrlrefresh", Some(Name::Token)),
    ("dctrlsetup", Some(Name::Token)),
    ("apikey", Some(Name::Token)),
    ("accesskey", Some(Name::Token)),
    ("privatekey", Some(Name::Token)),
    ("privkey", Some(Name::Token)),
    ("secretkey", Some(Name::Token)),
    ("signingkey", Some(Name::Token)),
    ("masterkey", Some(Name::Token)),
    ("sessionkey", Some(Name::Token)),
    ("encryptionkey", Some(Name::Token)),
    ("claimcode", Some(Name::Token)),
    ("invitationcode", Some(Name::Token)),
    ("recoverycode", Some(Name::Token)),
    ("recoverycodes", Some(Name::Token)),
    ("idempotencykey", None),
    ("key", Some(Name::Key)),
    ("share", Some(Name::Share)),
    ("code", Some(Name::Code)),
    ("claim", Some(Name::Code)),
    ("invitation", Some(Name::Code)),
    ("otp", Some(Name::Pin)),
    ("pin", Some(Name::Pin)),
];
/// No ending is longer.
const ENDING_BYTES_MAX: usize = 16;
/// A key or share that is shorter is a name or a number.
const KEY_BYTES_MIN: usize = 20;
/// Hexadecimal digits of a claim or invitation code; digits of a second factor and of a PIN.
const CODE_DIGITS: usize = 32;
const FACTOR_DIGITS: usize = 6;
const PIN_DIGITS_MIN: usize = 4;

pub(super) fn of(name: &[u8]) -> Option<Name> {
    let (mut ending, mut start) = ([0; ENDING_BYTES_MAX], ENDING_BYTES_MAX);
    let letters = name.iter().rev().filter(|it| it.is_ascii_alphanumeric());
    for letter in letters.take(ENDING_BYTES_MAX) {
        start -= 1;
        ending[start] = letter.to_ascii_lowercase();
    }
    let found = ENDINGS.iter().find(|it| ending.ends_with(it.0.as_bytes()));
    found.and_then(|it| it.1)
}

impl Name {
    /// Whether this value is secret under this name.
    pub(super) fn hides(self, value: &[u8]) -> bool {
        let is_number = value.iter().all(u8::is_ascii_digit);
        let is_drawn = || {
            value.len() >= KEY_BYTES_MIN
                && value.iter().all(|byte| is_encoded(*byte))
                && value.iter().any(u8::is_ascii_digit)
        };
        match self {
            _ if matches!(value, b"" | b"true" | b"false" | b"null" | b"None") => false,
            Self::Key => {
                let is_public =
                    value.iter().all(u8::is_ascii_hexdigit) || value[1..].starts_with(b"pub");
                is_drawn() && !is_public && value[0] != b'/'
            }
            Self::Share => is_drawn(),
            Self::Code => is_code(value) || (is_number && value.len() == FACTOR_DIGITS),
            Self::Pin => is_number && value.len() >= PIN_DIGITS_MIN,
            _ => true,
        }
    }
}

/// Whether it has the shape of a claim or invitation code, which is that of many an id, too.
pub(super) fn is_code(value: &[u8]) -> bool {
    let digits = || value.iter().filter(|byte| **byte != b'-');
    digits().all(u8::is_ascii_hexdigit) && digits().count() == CODE_DIGITS
}
