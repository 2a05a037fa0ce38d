//! Keeps the photos and PDF files of a club's books. They are encrypted, because every node may hold
//! a copy. The key is a personal text in the ledger.

use dctrl_proto::books::ATTACHMENT_BYTES_MAX;
use dctrl_proto::v1::{Attachment, Refusal, RefusalCode, SiteFile, SiteId};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use tokio::time::timeout;

use crate::blobs::{self, Kind, Unfit, digest_of};
use crate::files::{UPLOAD_TIMEOUT, require_few_unnamed, too_slow};
use crate::{Hosting, blocking, disk, refused};

/// The longest side of a photo, on which the small print of a receipt can still be read.
const SIDE: u32 = 2_400;

fn unfit(it: Unfit) -> Refusal {
    refused(RefusalCode::Invalid, it.rule(), it)
}

fn cipher(key: &[u8]) -> Option<LessSafeKey> {
    UnboundKey::new(&AES_256_GCM, key)
        .ok()
        .map(LessSafeKey::new)
}

/// Each key encrypts only one file.
fn nonce() -> Nonce {
    Nonce::assume_unique_for_key([0; 12])
}

/// Cleans and encrypts a file, and returns it with its key. Where the ledger's limit leaves no room for
/// the whole authentication tag, the rest of the tag follows the key.
fn sealed(bytes: Vec<u8>, secret: &[u8]) -> Result<(Vec<u8>, Vec<u8>), Refusal> {
    let mut bytes = match Kind::of(&bytes) {
        Kind::Picture(_) => blobs::shrink(&bytes, SIDE).map_err(unfit)?,
        Kind::Located(format) => return Err(unfit(Unfit::Located(format))),
        Kind::PDF => bytes,
        _ => Vec::new(),
    };
    if bytes.is_empty() || bytes.len() > ATTACHMENT_BYTES_MAX as usize {
        let message = "A receipt is a photo, or a PDF file of up to 8 MiB.";
        return Err(refused(RefusalCode::Invalid, "books.attachment", message));
    }
    let key = digest_of(&[secret, &digest_of(&bytes)].concat());
    let cipher = cipher(&key).expect("the key has 32 bytes");
    cipher
        .seal_in_place_append_tag(nonce(), Aad::empty(), &mut bytes)
        .map_err(disk)?;
    let rest = bytes.split_off(bytes.len().min(ATTACHMENT_BYTES_MAX as usize));
    Ok((bytes, [&key[..], &rest].concat()))
}

/// The file and its media type. Whoever has signed for it may have put anything there.
fn opened(mut bytes: Vec<u8>, key: &str) -> Option<(Vec<u8>, &'static str)> {
    let key = hex::decode(key).ok()?;
    let (key, rest) = key.split_at_checked(AES_256_GCM.key_len())?;
    bytes.extend(rest);
    let length = cipher(key)?
        .open_in_place(nonce(), Aad::empty(), &mut bytes)
        .ok()?
        .len();
    bytes.truncate(length);
    let kind = Kind::of(&bytes);
    matches!(kind, Kind::Picture(_) | Kind::PDF).then_some((bytes, kind.media_type()))
}

/// The largest copy of a picture that has at most so many bytes, as PNG or JPEG.
///
/// # Errors
/// If it is no picture, or a damaged one.
pub async fn small_picture(bytes: Vec<u8>, bytes_max: usize) -> Result<Vec<u8>, Refusal> {
    blocking(move || {
        let mut small = blobs::shrink(&bytes, 600).map_err(unfit)?;
        for side in [400, 270, 180, 90] {
            if small.len() > bytes_max {
                small = blobs::shrink(&small, side).map_err(unfit)?;
            }
        }
        Ok(small)
    })
    .await
}

impl Hosting {
    /// Keeps a receipt until an action names it. The caller checks that its sender belongs to the
    /// site. The key follows from `secret` and the file, so a form that is sent twice has one result.
    ///
    /// # Errors
    /// The file is neither a photo nor a PDF, or the node has no room.
    pub async fn take_receipt(
        &self,
        site_id: &SiteId,
        bytes: Vec<u8>,
        secret: Vec<u8>,
    ) -> Result<Attachment, Refusal> {
        let turn = timeout(UPLOAD_TIMEOUT, self.upload_turn(site_id)).await;
        let turn = turn.map_err(|_| too_slow())?;
        let ((bytes, key), _turn) = blocking(move || Ok((sealed(bytes, &secret)?, turn))).await?;
        let (digest, shelf) = (digest_of(&bytes), self.parts.shelf.clone());
        let it = Attachment {
            digest: digest.to_vec(),
            bytes: bytes.len() as u64,
            node: self.name().await?,
            key: hex::encode(key),
        };
        self.require_space(it.bytes).await?;
        let keep = move |state: &dyn dctrl_ledger::StateRead| {
            require_few_unnamed(&shelf, state)?;
            shelf.put(&digest, &bytes).map_err(disk)
        };
        self.parts.service.read_state(keep).await?;
        Ok(it)
    }

    /// A receipt and its media type, for somebody who could read its key.
    ///
    /// # Errors
    /// No node gives the file, or the key does not open it.
    pub async fn receipt(&self, it: Attachment) -> Result<(Vec<u8>, &'static str), Refusal> {
        let file = SiteFile {
            name: "the receipt".to_owned(),
            digest: it.digest,
            bytes: it.bytes,
            node: it.node,
            ..SiteFile::default()
        };
        let (digest, shelf) = (self.have(&file).await?, self.parts.shelf.clone());
        blocking(move || {
            let bytes = shelf.piece(&digest, 0, blobs::BYTES_MAX).map_err(disk)?;
            opened(bytes, &it.key).ok_or_else(|| {
                let message =
                    "This receipt cannot be opened here. Try one of the club's data custodians.";
                refused(RefusalCode::Precond, "books.key", message)
            })
        })
        .await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pdf_of_the_largest_size_is_accepted_and_fits_the_ledgers_limit() {
        let mut pdf = b"%PDF-1.4".to_vec();
        pdf.resize(ATTACHMENT_BYTES_MAX as usize, b' ');
        let (kept, key) = sealed(pdf.clone(), b"").unwrap();
        assert_eq!(kept.len(), pdf.len());
        assert!(opened(kept, &hex::encode(key)).unwrap().0 == pdf);
        pdf.push(b' ');
        assert!(sealed(pdf, b"").is_err());
    }

    #[test]
    fn a_receipt_is_kept_encrypted_and_opens_only_with_its_key() {
        let pdf = b"%PDF-1.4 Solder for Vera".to_vec();
        let (kept, key) = sealed(pdf.clone(), b"one form").unwrap();
        assert!(!kept.windows(4).any(|it| it == b"Vera"));
        assert_ne!(sealed(pdf.clone(), b"another form").unwrap().1, key);
        assert_eq!(
            opened(kept.clone(), &hex::encode(&key)),
            Some((pdf, "application/pdf"))
        );
        assert_eq!(opened(kept, &hex::encode([1; 32])), None);
        for other in [&b"<html><script>"[..], b"", b"PK\x03\x04"] {
            assert_eq!(
                sealed(other.to_vec(), b"").unwrap_err().rule,
                "books.attachment"
            );
        }
    }
}
