//! Lets a feature declare which rows hold personal data, so they can be encrypted and erased.

use dctrl_proto::text::{Encrypted, TextField, Texts};
use dctrl_proto::v1::{MemberId, SiteId, TextKeyKind, TextOwner, TextReaders};

use crate::StateRead;
use crate::core::feature;
use crate::core::scope::Scope;

/// What encryption may add to a text: its salt, its readers, padding and the authentication tag.
const OVERHEAD_BYTES: usize = 192;
/// The overhead for a new message, which can name a group and a hundred readers.
const MESSAGE_OVERHEAD_BYTES: usize = 4_000;

/// Whose key a text is encrypted with, and who may read it.
#[derive(Clone, Debug, PartialEq)]
pub struct TextUse {
    /// The owner of the encryption key.
    pub owner: TextOwner,
    /// Who may read the text besides the member who owns the key.
    pub readers: TextReaders,
}

impl TextUse {
    fn new(
        kind: TextKeyKind,
        site_id: &SiteId,
        member_id: &MemberId,
        readers: TextReaders,
    ) -> Self {
        let owner = TextOwner {
            kind: kind.into(),
            site_id: site_id.clone(),
            member_id: member_id.clone(),
        };
        Self { owner, readers }
    }

    /// For a text that a member wrote at a site. If `member_id` is empty, the site owns the text.
    pub(crate) fn at_site(site_id: &SiteId, member_id: &MemberId, readers: TextReaders) -> Self {
        Self::new(TextKeyKind::AtSite, site_id, member_id, readers)
    }

    /// For a text that only the member and the site's staff may read.
    pub(crate) fn for_staff(site_id: &SiteId, member_id: &MemberId) -> Self {
        Self::at_site(
            site_id,
            member_id,
            TextReaders {
                staff: true,
                ..TextReaders::default()
            },
        )
    }

    /// For a text from a site to all its members.
    pub(crate) fn of_site(site_id: &SiteId) -> Self {
        let readers = TextReaders {
            staff: true,
            members: true,
            ..TextReaders::default()
        };
        Self::at_site(site_id, &MemberId::NONE, readers)
    }

    /// For a member's name or a key's label. The site's other members may read only the name.
    pub(crate) fn profile(site_id: &SiteId, member_id: &MemberId, is_name: bool) -> Self {
        let readers = TextReaders {
            staff: true,
            members: is_name,
            ..TextReaders::default()
        };
        Self::new(TextKeyKind::Profile, site_id, member_id, readers)
    }

    /// For a group name in the club at or above a site.
    #[must_use]
    pub fn group(site_id: &SiteId) -> Self {
        Self::new(
            TextKeyKind::Groups,
            site_id,
            &MemberId::NONE,
            TextReaders::default(),
        )
    }
}

/// How the texts of one action are encrypted.
#[derive(Clone, Debug)]
pub struct ActionTexts {
    pub(crate) usage: TextUse,
    /// The record's current texts, each with its field name. A text that the action does not change
    /// must keep its ciphertext, because the ledger compares ciphertexts.
    pub current: Vec<(&'static str, String)>,
    /// The ledger will not store the texts, so they can be left out.
    pub are_ignored: bool,
}

impl ActionTexts {
    pub(crate) fn new(usage: TextUse) -> Self {
        Self {
            usage,
            current: Vec::new(),
            are_ignored: false,
        }
    }

    pub(crate) fn changing(usage: TextUse, record: Option<impl Texts>) -> Self {
        let mut texts = Self::new(usage);
        if let Some(mut record) = record {
            record.texts(&mut |field, text| texts.current.push((field.name, text.clone())));
        }
        texts
    }
}

/// Takes one personal text of a row, and may change it.
pub(crate) type VisitText<'v> = dyn FnMut(&TextUse, &mut String) + 'v;

/// Visits the personal texts of the row with this key and value, and returns the new value.
type RowTexts = fn(&dyn StateRead, &[u8], &[u8], &mut VisitText<'_>) -> Vec<u8>;

/// When a member's data at a site was erased, if that erasure is still being carried out.
pub(crate) type ErasedAt = fn(&dyn StateRead, &MemberId, &SiteId) -> Option<u64>;

/// A table whose rows can describe a person.
pub(crate) struct PersonalTable {
    pub(crate) table: &'static [u8],
    pub(crate) texts: RowTexts,
    /// Removes an erased member's data, other than texts, from the row with this key and value.
    pub(crate) erase: fn(&mut Scope<'_>, &[u8], &[u8], ErasedAt),
}

impl PersonalTable {
    /// A table whose only personal data is its texts.
    pub(crate) const fn of_texts(table: &'static [u8], texts: RowTexts) -> Self {
        Self {
            table,
            texts,
            erase: |_, _, _, _| {},
        }
    }
}

/// The personal tables of all features.
pub(crate) fn tables() -> impl Iterator<Item = &'static PersonalTable> {
    feature::all().flat_map(|feature| feature.personal)
}

/// The personal table that a row's key belongs to.
pub(crate) fn table_of(key: &[u8]) -> Option<&'static PersonalTable> {
    tables().find(|one| key.starts_with(one.table))
}

/// A lower bound on the plaintext length of an encrypted field.
pub(crate) fn clear_bytes(message: &str, encrypted: &Encrypted) -> usize {
    let overhead = match message {
        "MessagePost" => MESSAGE_OVERHEAD_BYTES,
        _ => OVERHEAD_BYTES,
    };
    encrypted.ciphertext.len().saturating_sub(overhead)
}

/// Copies a payload for validation, replacing each encrypted text with a placeholder. This is about
/// as long as the plaintext, so length limits still apply, and two placeholders are equal only if
/// their texts are. The data custodian has validated the plaintext itself.
pub(crate) fn with_stand_ins<P: Texts + Clone>(payload: &P) -> P {
    let mut copy = payload.clone();
    copy.texts(&mut |field: &TextField, text| {
        if let Some(encrypted) = Encrypted::parse(text).filter(|_| field.is_private()) {
            let (word, length) = (
                hex::encode(&encrypted.commitment[..8]),
                clear_bytes(field.message, &encrypted),
            );
            *text = format!("{word:x<length$}");
        }
    });
    copy
}
