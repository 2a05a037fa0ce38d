//! The Merkle tree that proves single rows against the state digest.
//! [`dctrl_proto::proof`] defines its shape.
//!
//! It only covers tables marked [`Provable`], because each change rewrites several cells. Cells are
//! ordinary rows, so a transferred state includes its tree. A leaf's row ends with its salt.

use std::collections::BTreeMap;

use dctrl_proto::proof::{
    BRANCH, CHILD_BYTES, LEAF, LEAF_BYTES, SALT_BYTES, commitment, hash, step,
};
use dctrl_proto::v1::{Refusal, RowProof};

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::audit::Findings;
use crate::core::keys::{CELLS, GROWING, ROOT};
use crate::core::refuse::{invalid, unavailable};
use crate::core::scope::Scope;
use crate::core::{digest, feature, tables};

/// How many pre-existing rows each block adds to the tree.
const GROWN_PER_BLOCK: usize = 2_000;

/// A table whose rows can be proven. Its keys are text.
pub(crate) struct Provable {
    pub(crate) table: &'static [u8],
    /// Checks that the reader may see the row with this id, whether or not it exists.
    pub(crate) shown: fn(&dyn StateRead, &Reader, &str) -> Result<(), Refusal>,
}

impl Provable {
    pub(crate) const fn for_officers(table: &'static [u8]) -> Self {
        Self {
            table,
            shown: |_, reader, _| audience::require_officer(reader),
        }
    }
}

/// Leaf rows by path. `None` removes the leaf.
type Leaves = BTreeMap<[u8; 32], Option<Vec<u8>>>;

fn provables() -> impl Iterator<Item = &'static Provable> {
    feature::all().flat_map(|feature| feature.provable)
}

fn provable_tables(protocol_version: u32) -> Vec<&'static [u8]> {
    let provables = feature::of(protocol_version).flat_map(|feature| feature.provable);
    let mut all: Vec<_> = provables.map(|one| one.table).collect();
    all.sort_unstable();
    all
}

/// A cell's row without the salt.
fn cell(row: &[u8]) -> &[u8] {
    if row[0] == LEAF {
        &row[..LEAF_BYTES]
    } else {
        row
    }
}

fn key_path_of(leaf: &[u8]) -> [u8; 32] {
    *leaf[1..].first_chunk().expect("a leaf has its place")
}

fn salt_of(leaf: &[u8]) -> [u8; SALT_BYTES] {
    *leaf.last_chunk().expect("a leaf has its salt")
}

fn leaf(key_path: &[u8; 32], salt: &[u8; SALT_BYTES], value: &[u8]) -> Vec<u8> {
    [&[LEAF][..], key_path, &commitment(salt, value), salt].concat()
}

/// Updates the tree with the block's changes.
pub(crate) fn follow(scope: &mut Scope<'_>) {
    let provables = scope.features().flat_map(|feature| feature.provable);
    let changed = provables.flat_map(|one| scope.changed(one.table));
    let mut keys: Vec<_> = changed
        .filter(|key| scope.get(key) != scope.overlay().base().get(key))
        .collect();
    let mut is_whole = scope.get(ROOT).is_some();
    if is_whole && keys.is_empty() {
        return;
    }
    if !is_whole {
        is_whole = grow(scope, &mut keys);
    }
    while !is_whole && scope.switched_to().is_some() {
        is_whole = grow(scope, &mut keys);
    }
    let secret = digest::secret(scope);
    let leaves = keys.iter().map(|key| {
        let (key_path, salt) = (hash(&[key]), hash(&[&secret, key]));
        (
            key_path,
            scope
                .get(key)
                .map(|value| leaf(&key_path, &salt_of(&salt), &value)),
        )
    });
    let leaves = leaves.collect();
    let root = update(scope, CELLS.to_vec(), leaves).expect("the root is always a branch");
    if is_whole {
        scope.put_bytes(ROOT.to_vec(), &hash(&[&root]));
    }
}

/// Adds the next batch of keys that predate the tree. Returns whether it was the last.
fn grow(scope: &mut Scope<'_>, keys: &mut Vec<Vec<u8>>) -> bool {
    let (after, mut left) = (scope.get(GROWING), GROWN_PER_BLOCK);
    for table in provable_tables(scope.protocol_version()) {
        if after
            .as_ref()
            .is_some_and(|after| after.as_slice() > table && !after.starts_with(table))
        {
            continue;
        }
        let rows = scope.scan(table, after.as_deref(), left);
        left -= rows.len();
        keys.extend(rows.into_iter().map(|(key, _)| key));
        if let (0, Some(last)) = (left, keys.last()) {
            scope.put_bytes(GROWING.to_vec(), last);
            return false;
        }
    }
    scope.delete(GROWING.to_vec());
    true
}

/// Applies `leaves` to the subtree at `key`, and returns the new row of its root.
fn update(scope: &mut Scope<'_>, key: Vec<u8>, mut leaves: Leaves) -> Option<Vec<u8>> {
    let (depth, before) = (key.len() - CELLS.len(), scope.get(&key));
    let row = match before {
        Some(branch) if branch[0] == BRANCH => branch_out(scope, &key, &branch[1..], leaves),
        before => {
            if let Some(leaf) = before {
                leaves.entry(key_path_of(&leaf)).or_insert(Some(leaf));
            }
            leaves.retain(|_, leaf| leaf.is_some());
            if leaves.len() > 1 || depth == 0 {
                branch_out(scope, &key, &[], leaves)
            } else {
                leaves.into_values().next().flatten()
            }
        }
    };
    match &row {
        Some(row) => scope.put_bytes(key, row),
        None => scope.delete(key),
    }
    row
}

/// Applies `leaves` to a branch's children, and returns the row that replaces the branch.
fn branch_out(
    scope: &mut Scope<'_>,
    key: &[u8],
    children: &[u8],
    leaves: Leaves,
) -> Option<Vec<u8>> {
    let depth = key.len() - CELLS.len();
    let below = |step: u8| [key, &[step]].concat();
    let children = children.chunks_exact(CHILD_BYTES);
    let mut children: BTreeMap<u8, Vec<u8>> = children.map(|one| (one[0], one.to_vec())).collect();
    let mut groups = BTreeMap::<u8, Leaves>::new();
    for (key_path, leaf) in leaves {
        groups
            .entry(step(&key_path, depth))
            .or_default()
            .insert(key_path, leaf);
    }
    for (step, group) in groups {
        match update(scope, below(step), group) {
            Some(row) => children.insert(step, [&[step][..], &hash(&[cell(&row)])].concat()),
            None => children.remove(&step),
        };
    }
    if depth > 0 && children.len() < 2 {
        let only = below(*children.keys().next()?);
        if let Some(leaf) = scope.get(&only).filter(|row| row[0] == LEAF) {
            scope.delete(only);
            return Some(leaf);
        }
    }
    Some(
        [BRANCH]
            .into_iter()
            .chain(children.into_values().flatten())
            .collect(),
    )
}

/// The rows of the cells along a path.
fn way(state: &dyn StateRead, key_path: &[u8; 32]) -> Vec<Vec<u8>> {
    let (mut key, mut rows) = (CELLS.to_vec(), Vec::new());
    while let Some(row) = state.get(&key) {
        let is_leaf = row[0] == LEAF;
        rows.push(row);
        if is_leaf {
            break;
        }
        key.push(step(key_path, rows.len() - 1));
    }
    rows
}

/// Proves that the row with this key is present or absent. The caller adds the block's certificate.
///
/// # Errors
/// INVALID for a table without proofs, a refusal if the reader may not see the row, and UNAVAILABLE
/// until the tree is built.
pub fn prove(state: &dyn StateRead, reader: &Reader, key: &str) -> Result<RowProof, Refusal> {
    let table = provables()
        .find(|one| key.as_bytes().starts_with(one.table))
        .ok_or_else(|| {
            let all: Vec<_> = provable_tables(tables::meta(state).rules)
                .into_iter()
                .map(String::from_utf8_lossy)
                .collect();
            invalid("key", reason!("proof.key", known = all.join(", ")))
        })?;
    (table.shown)(state, reader, &key[table.table.len()..])?;
    state
        .get(ROOT)
        .ok_or_else(|| unavailable(reason!("proof.rules")))?;
    let (rows, value) = (
        way(state, &hash(&[key.as_bytes()])),
        state.get(key.as_bytes()),
    );
    let own = rows.last().filter(|_| value.is_some());
    Ok(RowProof {
        key: key.to_owned(),
        present: value.is_some(),
        salt: own.map(|leaf| salt_of(leaf).to_vec()).unwrap_or_default(),
        value: value.unwrap_or_default(),
        cells: rows.iter().map(|row| cell(row).to_vec()).collect(),
        rest: digest::rest(state).to_vec(),
        certificate: Vec::new(),
    })
}

/// Checks that the tree contains exactly the current provable rows.
pub(crate) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let Some(root) = state.get(ROOT) else {
        return;
    };
    let rows = provables().flat_map(|one| tables::walk(state, one.table));
    let mut values: BTreeMap<_, _> = rows.map(|(key, value)| (hash(&[&key]), value)).collect();
    let holds = is_right(state, CELLS, &root, &mut values) && values.is_empty();
    found.expect(holds, || {
        "The tree of proofs does not follow from the rows.".to_owned()
    });
}

/// Verifies a subtree, removing each value that it finds from `values`.
fn is_right(
    state: &dyn StateRead,
    key: &[u8],
    named: &[u8],
    values: &mut BTreeMap<[u8; 32], Vec<u8>>,
) -> bool {
    let Some(row) = state.get(key).filter(|row| hash(&[cell(row)]) == named) else {
        return false;
    };
    if row[0] == BRANCH {
        let mut children = row[1..].chunks_exact(CHILD_BYTES);
        return children.all(|one| is_right(state, &[key, &one[..1]].concat(), &one[1..], values));
    }
    let key_path = key_path_of(&row);
    let mut steps = key[CELLS.len()..].iter().enumerate();
    steps.all(|(depth, taken)| step(&key_path, depth) == *taken)
        && values
            .remove(&key_path)
            .is_some_and(|value| leaf(&key_path, &salt_of(&row), &value) == row)
}
