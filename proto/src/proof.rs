//! The parts of the state's Merkle tree that are needed to verify the proof of a row.
//!
//! A row's path is the SHA-256 of its key, read four bits at a time. A cell is a leaf if it has
//! one row below it, else a branch, and its hash is that of its bytes.

use ring::digest::{Context, SHA256};

use crate::v1::RowProof;

/// First byte of a leaf. The row's path and its [`commitment`] follow.
pub const LEAF: u8 = 0;
/// First byte of a branch. For each child follow its four bits as a byte, and its hash.
pub const BRANCH: u8 = 1;
/// The size of an encoded leaf.
pub const LEAF_BYTES: usize = 65;
/// The size of one child entry in a branch.
pub const CHILD_BYTES: usize = 33;
/// The size of a row's salt.
pub const SALT_BYTES: usize = 16;

/// SHA-256 of the concatenated parts.
#[must_use]
pub fn hash(parts: &[&[u8]]) -> [u8; 32] {
    let mut context = Context::new(&SHA256);
    parts.iter().for_each(|part| context.update(part));
    let mut hash = [0; 32];
    hash.copy_from_slice(context.finish().as_ref());
    hash
}

/// The four bits of a path that choose the child at this depth, which is below 64.
#[must_use]
pub fn step(path: &[u8; 32], depth: usize) -> u8 {
    path[depth / 2] >> (4 * (1 - depth % 2)) & 0xf
}

/// The salted hash of a value, as stored in its leaf.
#[must_use]
pub fn commitment(salt: &[u8; SALT_BYTES], value: &[u8]) -> [u8; 32] {
    hash(&[salt, value])
}

/// The digest of a state whose tree has this root.
#[must_use]
pub fn state_digest(rest: &[u8; 32], root: &[u8; 32]) -> [u8; 32] {
    hash(&[b"dctrl/state/2\0", rest, root])
}

impl RowProof {
    /// The state digest that this proof leads to, or `None` if the proof is inconsistent.
    #[must_use]
    pub fn state_digest(&self) -> Option<[u8; 32]> {
        let path = hash(&[self.key.as_bytes()]);
        let (last, above) = self.cells.split_last().filter(|_| self.cells.len() <= 64)?;
        for (depth, branch) in above.iter().enumerate() {
            let child = child(branch, step(&path, depth))??;
            (child == hash(&[&self.cells[depth + 1]])).then_some(())?;
        }
        let is_leaf = last.len() == LEAF_BYTES && last[0] == LEAF;
        let holds = if self.present {
            let salt = self.salt.as_slice().try_into().ok()?;
            *last == [&[LEAF][..], &path, &commitment(salt, &self.value)].concat()
        } else if is_leaf {
            last[1..33] != path
        } else {
            child(last, step(&path, above.len()))?.is_none()
        };
        let rest = self.rest.as_slice().try_into().ok()?;
        (holds && (self.present || self.value.is_empty()))
            .then(|| state_digest(rest, &hash(&[&self.cells[0]])))
    }
}

/// The hash of a branch's child, if it has that one; nothing for what is no branch.
fn child(cell: &[u8], step: u8) -> Option<Option<&[u8]>> {
    let children = cell.strip_prefix(&[BRANCH])?;
    let found = children
        .chunks_exact(CHILD_BYTES)
        .find(|one| one[0] == step);
    Some(found.map(|one| &one[1..]))
}
