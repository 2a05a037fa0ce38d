//! Finds the fonts that are installed on this computer.
//!
//! A search reads only what tells a font's letters and style, and only of new or changed files. A
//! font is read whole when one of its letters is printed, and then stays in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::SystemTime;

use krilla::geom::Point;
use krilla::text::Font;
use skrifa::raw::tables::{cmap::Cmap, os2::Os2};
use skrifa::raw::{FontData, FontRead};

use super::face::Face;

/// The largest collections of Chinese fonts have about half of this.
const FILE_BYTES_MAX: u64 = 256 << 20;
/// Several times what a font with every letter of Unicode needs.
const TABLE_BYTES_MAX: u32 = 4 << 20;
const FONTS_IN_FILE_MAX: u32 = 64;

/// A file's length, and when it was changed.
type Stamp = (u64, Option<SystemTime>);
type Files = BTreeMap<PathBuf, (Stamp, Vec<Arc<Installed>>)>;

static KNOWN: Mutex<Files> = Mutex::new(BTreeMap::new());

/// A font with outlines, whose licence allows a part of it in a document.
pub(super) struct Installed {
    path: PathBuf,
    index: u32,
    cmap: Vec<u8>,
    weight: u16,
    is_italic: bool,
    face: OnceLock<Option<Face>>,
    is_damaged: AtomicBool,
}

/// The system's font folders and the user's.
pub(super) fn usual_folders() -> Vec<PathBuf> {
    let variable = |name| std::env::var_os(name).map(PathBuf::from);
    let home = variable("HOME");
    let data = variable("XDG_DATA_HOME").or_else(|| Some(home.as_ref()?.join(".local/share")));
    let own = [
        data.map(|it| it.join("fonts")),
        home.map(|it| it.join(".fonts")),
    ];
    let system = ["/usr/share/fonts", "/usr/local/share/fonts"].map(PathBuf::from);
    system
        .into_iter()
        .chain(own.into_iter().flatten())
        .collect()
}

/// The fonts in these folders and below, for regular and for bold text. Those that look most like
/// the built-in font come first.
pub(super) fn search(folders: &[PathBuf]) -> [Vec<Arc<Installed>>; 2] {
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let mut fonts = Vec::new();
    for (path, stamp) in files(folders) {
        if known.get(&path).is_none_or(|(old, _)| *old != stamp) {
            let found = read_file(&path, stamp.0).unwrap_or_default();
            known.insert(path.clone(), (stamp, found));
        }
        fonts.extend(known[&path].1.iter().cloned());
    }
    [400, 700].map(|weight| {
        let mut fonts = fonts.clone();
        fonts.sort_by_cached_key(|font| {
            let name = font.path.file_name().unwrap_or_default().to_string_lossy();
            let is_alike = name.contains("Sans") && !name.contains("Mono");
            (font.is_italic, !is_alike, font.weight.abs_diff(weight))
        });
        fonts
    })
}

fn files(folders: &[PathBuf]) -> BTreeMap<PathBuf, Stamp> {
    let (mut waiting, mut seen, mut files) = (folders.to_vec(), BTreeSet::new(), BTreeMap::new());
    while let Some(path) = waiting.pop() {
        let Ok(about) = fs::metadata(&path) else {
            continue;
        };
        let ending = path.extension().unwrap_or_default().to_ascii_lowercase();
        let is_font = ["ttf", "otf", "ttc", "otc"].iter().any(|it| ending == *it);
        // Links can lead in a circle.
        if about.is_dir() && fs::canonicalize(&path).is_ok_and(|real| seen.insert(real)) {
            let entries = fs::read_dir(&path).into_iter().flatten().flatten();
            waiting.extend(entries.map(|entry| entry.path()));
        } else if about.is_file() && is_font && about.len() <= FILE_BYTES_MAX {
            files.insert(path, (about.len(), about.modified().ok()));
        }
    }
    files
}

fn read_at(mut file: &File, offset: u32, length: u32) -> Option<Vec<u8>> {
    let mut bytes = vec![0; (length <= TABLE_BYTES_MAX).then_some(length)? as usize];
    file.seek(SeekFrom::Start(offset.into())).ok()?;
    file.read_exact(&mut bytes).ok()?;
    Some(bytes)
}

fn number_at(bytes: &[u8], at: usize) -> Option<u32> {
    FontData::new(bytes).read_at(at).ok()
}

fn read_file(path: &Path, length: u64) -> Option<Vec<Arc<Installed>>> {
    let file = File::open(path).ok()?;
    let header = read_at(&file, 0, 12)?;
    let starts = match header.starts_with(b"ttcf") {
        true => read_at(&file, 12, 4 * number_at(&header, 8)?.min(FONTS_IN_FILE_MAX))?,
        false => vec![0; 4],
    };
    let fonts = (0..).zip(starts.chunks(4)).filter_map(|(index, start)| {
        let tables = read_directory(&file, number_at(start, 0)?, length)?;
        let has = |tags: [&[u8; 4]; 3]| tags.iter().any(|tag| tables.contains_key(*tag));
        let read = |tag| {
            tables
                .get(tag)
                .and_then(|&(at, size)| read_at(&file, at, size))
        };
        let os2 = read(b"OS/2")?;
        let os2 = Os2::read(FontData::new(&os2)).ok()?;
        // These bits forbid embedding at all, of a part, and of outlines.
        let is_embeddable = os2.fs_type() & 0xf != 2 && os2.fs_type() & 0x300 == 0;
        let is_outlined = has([b"glyf", b"CFF ", b"CFF2"]) && !has([b"CBDT", b"sbix", b"SVG "]);
        Some(Arc::new(Installed {
            path: path.to_owned(),
            index,
            cmap: read(b"cmap").filter(|_| is_embeddable && is_outlined)?,
            weight: os2.us_weight_class(),
            is_italic: os2.fs_selection().bits() & 1 == 1,
            face: OnceLock::new(),
            is_damaged: AtomicBool::new(false),
        }))
    });
    Some(fonts.collect())
}

/// Where each table starts and how long it is, or `None` if the file is cut off.
fn read_directory(file: &File, start: u32, length: u64) -> Option<BTreeMap<[u8; 4], (u32, u32)>> {
    let count = number_at(&read_at(file, start, 12)?, 4)? >> 16;
    let records = read_at(file, start.checked_add(12)?, 16 * count)?;
    let table = |record: &[u8]| {
        let (at, size) = (number_at(record, 8)?, number_at(record, 12)?);
        let is_whole = u64::from(at) + u64::from(size) <= length;
        is_whole.then_some((number_at(record, 0)?.to_be_bytes(), (at, size)))
    };
    records.chunks(16).map(table).collect()
}

impl Installed {
    pub(super) fn has(&self, character: char) -> bool {
        let cmap = Cmap::read(FontData::new(&self.cmap)).ok();
        let id = cmap.and_then(|cmap| cmap.best_subtable()?.2.map_codepoint(character));
        id.is_some_and(|id| id.to_u32() != 0)
    }

    /// The whole font, unless it is damaged. The first time, it has to print `sample`.
    pub(super) fn face(&self, sample: &str) -> Option<&Face> {
        let face = self.face.get_or_init(|| {
            let face = Face::load(fs::read(&self.path).ok()?.leak(), self.index)?;
            let is_sound = super::can_paint(|surface| {
                let glyphs = face.shaped(sample, 0..sample.len(), false);
                let (start, font) = (Point::from_xy(0.0, 0.0), face.font.clone());
                surface.draw_glyphs(start, &glyphs, font, sample, 10.0, false);
            });
            is_sound.then_some(face)
        });
        let is_damaged = self.is_damaged.load(Ordering::Relaxed);
        face.as_ref().filter(|_| !is_damaged)
    }

    /// Stops using this font if it is the one that has failed. Returns whether that is news.
    pub(super) fn give_up(&self, failed: &Font) -> bool {
        let face = self.face.get().and_then(Option::as_ref);
        face.is_some_and(|face| face.font == *failed)
            && !self.is_damaged.swap(true, Ordering::Relaxed)
    }
}
