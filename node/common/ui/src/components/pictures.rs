//! Product pictures: those in a folder that the operator provides, and uploaded photos, which win.

use std::{
    collections::BTreeMap,
    fs,
    hash::{DefaultHasher, Hasher},
    io,
    path::{Path, PathBuf},
    sync::{Arc, RwLock},
};

use thiserror::Error;

/// Below this path a page finds the picture of a product by its id.
pub const PATH: &str = "/pictures/";

/// Longest picture, bytes: a phone loads a machine's page over a poor connection.
const PICTURE_BYTES_MAX: u64 = 256 * 1024;
/// Most pictures, all of which are kept in memory.
const PICTURES_MAX: usize = 500;
/// What browsers show, by the end of the file's name.
const KINDS: [(&str, &str); 6] = [
    ("avif", "image/avif"),
    ("jpeg", "image/jpeg"),
    ("jpg", "image/jpeg"),
    ("png", "image/png"),
    ("svg", "image/svg+xml"),
    ("webp", "image/webp"),
];

/// Pictures by the id of their product.
#[derive(Clone, Debug, Default)]
pub struct Pictures {
    folder: Arc<BTreeMap<String, Stored>>,
    uploaded: Arc<RwLock<BTreeMap<String, Stored>>>,
}

#[derive(Debug)]
struct Stored {
    picture: Picture,
    /// A hash of its bytes.
    version: u64,
}

impl Stored {
    fn new(kind: &'static str, bytes: Vec<u8>) -> Self {
        let mut hasher = DefaultHasher::new();
        hasher.write(&bytes);
        Self {
            picture: (kind, bytes),
            version: hasher.finish(),
        }
    }
}

/// A media type and the bytes.
type Picture = (&'static str, Vec<u8>);

/// Why a folder of pictures is of no use.
#[derive(Debug, Error)]
pub enum PictureError {
    /// The folder or a file in it cannot be read.
    #[error("cannot read {path}: {source}")]
    Io {
        /// The path that could not be read.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// A file is longer than pages should load.
    #[error("{0} is longer than {PICTURE_BYTES_MAX} bytes: make the picture smaller")]
    Long(PathBuf),
    /// The folder has too many pictures.
    #[error("{0} has more than {PICTURES_MAX} pictures")]
    Many(PathBuf),
}

impl Pictures {
    /// Reads files such as `club-mate.webp`, named by the product's id. Others are left alone.
    ///
    /// # Errors
    /// [`PictureError`].
    pub fn read(folder: &Path) -> Result<Self, PictureError> {
        let unread = |path: &Path, source| PictureError::Io {
            path: path.to_owned(),
            source,
        };
        let mut pictures = BTreeMap::new();
        for entry in fs::read_dir(folder).map_err(|error| unread(folder, error))? {
            let path = entry.map_err(|error| unread(folder, error))?.path();
            let name = path.file_name().and_then(|name| name.to_str());
            let Some((id, end)) = name.and_then(|name| name.rsplit_once('.')) else {
                continue;
            };
            let end = end.to_lowercase();
            let Some((_, kind)) = KINDS.iter().find(|(known, _)| *known == end) else {
                continue;
            };
            let length = fs::metadata(&path)
                .map_err(|error| unread(&path, error))?
                .len();
            if length > PICTURE_BYTES_MAX {
                return Err(PictureError::Long(path));
            }
            let bytes = fs::read(&path).map_err(|error| unread(&path, error))?;
            pictures.insert(id.to_lowercase(), Stored::new(kind, bytes));
            if pictures.len() > PICTURES_MAX {
                return Err(PictureError::Many(folder.to_owned()));
            }
        }
        Ok(Self {
            folder: Arc::new(pictures),
            uploaded: Arc::default(),
        })
    }

    fn find<T>(&self, product_id: &str, read: impl FnOnce(&Stored) -> T) -> Option<T> {
        let uploaded = self.uploaded.read().ok()?;
        let found = uploaded.get(product_id).or(self.folder.get(product_id));
        found.map(read)
    }

    /// Where a page finds a product's picture. The link changes with the picture, so that no
    /// browser keeps showing an old one.
    #[must_use]
    pub fn link(&self, product_id: &str) -> Option<String> {
        self.find(product_id, |it| {
            format!("{PATH}{product_id}?v={:x}", it.version)
        })
    }

    /// Whether there is one of this product.
    #[must_use]
    pub fn has(&self, product_id: &str) -> bool {
        self.find(product_id, |_| ()).is_some()
    }

    /// The media type and bytes of a product's picture.
    #[must_use]
    pub fn get(&self, product_id: &str) -> Option<Picture> {
        self.find(product_id, |it| it.picture.clone())
    }

    /// Adds or replaces an uploaded photo, which is a PNG or else a JPEG.
    pub fn put(&self, product_id: &str, bytes: Vec<u8>) {
        let kind = if bytes.starts_with(b"\x89PNG") {
            "image/png"
        } else {
            "image/jpeg"
        };
        if let Ok(mut all) = self.uploaded.write()
            && (all.len() < PICTURES_MAX || all.contains_key(product_id))
        {
            all.insert(product_id.to_owned(), Stored::new(kind, bytes));
        }
    }

    /// Forgets an uploaded photo. The folder's picture shows again, if there is one.
    pub fn remove(&self, product_id: &str) {
        if let Ok(mut all) = self.uploaded.write() {
            all.remove(product_id);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pictures_are_found_by_the_id_of_their_product() {
        let folder = tempfile::tempdir().unwrap();
        let file = |name: &str, bytes: &[u8]| fs::write(folder.path().join(name), bytes).unwrap();
        file("club-mate.webp", b"1");
        file("Cookies.JPG", b"2");
        file("readme.txt", b"3");
        let pictures = Pictures::read(folder.path()).unwrap();
        assert_eq!(
            pictures.get("club-mate"),
            Some(("image/webp", b"1".to_vec()))
        );
        assert!(pictures.has("cookies") && !pictures.has("readme"));
        let first = pictures.link("cookies");
        pictures.put("cookies", b"4".to_vec());
        assert_ne!(pictures.link("cookies"), first);
        pictures.remove("cookies");
        assert_eq!(pictures.link("cookies"), first);
        file("huge.png", &vec![0; 300 * 1024]);
        assert!(matches!(
            Pictures::read(folder.path()),
            Err(PictureError::Long(_))
        ));
        assert!(Pictures::read(&folder.path().join("none")).is_err());
    }
}
