//! Receives, fetches and serves the contents of files.

use std::{collections::BTreeSet, sync::PoisonError, time::Duration};

use crate::blobs::{BYTES_MAX, Blob, ServeError, Shelf, digest_of};
use axum::{
    http::{HeaderMap, Method},
    response::Response,
};
use dctrl_api::{Decryptor, Who};
use dctrl_auth::file_key::FileKey;
use dctrl_host::clock::now_ms;
use dctrl_ledger::{StateRead, audience::Reader, personal::Viewer, query};
use dctrl_proto::{
    action::Payload,
    status::from_status,
    text::Encrypted,
    v1::{
        FileName, FilePiece, FilePut, Refusal,
        RefusalCode::{Denied, Exhausted, Invalid, Unavailable},
        ShownTo, SiteFile, SiteId,
    },
};
use tokio::time::{Instant, timeout};
use tonic::Streaming;

use crate::{Hosting, Shown, blocking, disk, refused, ticket};

/// The size of the pieces in which files are sent to clients and other nodes.
pub const PIECE_BYTES: usize = 512 << 10;
/// Of uploads that no record names yet.
const UNNAMED_BYTES_MAX: u64 = 512 << 20;
/// For a place among the uploads that go on, and for an upload beyond the time that its bytes earn it.
pub(crate) const UPLOAD_TIMEOUT: Duration = Duration::from_secs(15 * 60);
/// For each of its pieces.
const PIECE_TIMEOUT: Duration = Duration::from_secs(60);

/// What a node does to an upload, besides taking the metadata out of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Treatment {
    /// Nothing.
    None,
    /// It has to be a picture, and is scaled down to so many pixels.
    Shrink(u32),
    /// It is encrypted, if its site is in a club.
    Encrypt,
}

/// The URL path at which a node serves a file.
#[must_use]
pub fn file_path(site_id: &SiteId, name: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    let name = name.bytes().map(|byte| {
        if plain(byte) {
            char::from(byte).to_string()
        } else {
            format!("%{byte:02X}")
        }
    });
    format!("/files/{site_id}/{}", name.collect::<String>())
}

async fn next(pieces: &mut Streaming<FilePiece>) -> Result<Option<FilePiece>, Refusal> {
    let piece = timeout(PIECE_TIMEOUT, pieces.message())
        .await
        .map_err(|_| too_slow())?;
    piece.map_err(|status| {
        from_status(&status).unwrap_or_else(|| refused(Invalid, "file.piece", status.message()))
    })
}

fn require_uploader(who: &Who, site_id: &SiteId) -> Result<(), Refusal> {
    if who.has(FilePut::ACTION.permission, site_id) {
        return Ok(());
    }
    Err(refused(
        Denied,
        "site.permission",
        "Files are brought by operators and staff of their site.",
    ))
}

pub(crate) fn too_slow() -> Refusal {
    refused(
        Exhausted,
        "file.time",
        "The upload takes too long, or others do.",
    )
}

impl Hosting {
    pub(crate) async fn take(
        &self,
        who: &Who,
        mut pieces: Streaming<FilePiece>,
    ) -> Result<FilePut, Refusal> {
        let first = next(&mut pieces).await?.unwrap_or_default();
        let (FileName { site_id, name }, mut bytes) = (first.file.unwrap_or_default(), first.bytes);
        require_uploader(who, &site_id)?;
        let treatment = match first.encrypt {
            true => Treatment::Encrypt,
            false => Treatment::None,
        };
        let key = self.new_key(&site_id, treatment).await?;
        let place = timeout(UPLOAD_TIMEOUT, self.upload_turn(&site_id)).await;
        let (place, began) = (place.map_err(|_| too_slow())?, Instant::now());
        while let Some(piece) = next(&mut pieces).await? {
            bytes.extend(piece.bytes);
            if bytes.len() > BYTES_MAX {
                return Err(refused(Invalid, "file.bytes", "A file has 64 MiB at most."));
            }
            let earned = Duration::from_secs(bytes.len() as u64 / dctrl_api::UPLOAD_RATE_MIN);
            if began.elapsed() > UPLOAD_TIMEOUT + earned {
                return Err(too_slow());
            }
        }
        self.keep(FileName { site_id, name }, bytes, (treatment, key), place)
            .await
    }

    /// Keeps a file that a page has received, and returns the action that names it.
    ///
    /// # Errors
    /// The uploader lacks the permission, the file is unfit, or the node has no room.
    pub async fn take_bytes(
        &self,
        who: &Who,
        file: FileName,
        bytes: Vec<u8>,
        treatment: Treatment,
    ) -> Result<FilePut, Refusal> {
        require_uploader(who, &file.site_id)?;
        let key = self.new_key(&file.site_id, treatment).await?;
        let turn = timeout(UPLOAD_TIMEOUT, self.upload_turn(&file.site_id)).await;
        self.keep(file, bytes, (treatment, key), turn.map_err(|_| too_slow())?)
            .await
    }

    /// The key for a new file, if it gets one. Only the club's data custodians may see both.
    async fn new_key(&self, site_id: &SiteId, it: Treatment) -> Result<Option<FileKey>, Refusal> {
        let (service, id) = (&self.parts.service, site_id.clone());
        let can = service.read_state(move |state| Ok(query::encrypts_files(state, &id)));
        if it != Treatment::Encrypt || !can.await? {
            return Ok(None);
        }
        service.require_custody(site_id.clone()).await?;
        Ok(Some(FileKey::generate()))
    }

    /// Waits until the site and the node can take one more upload. The turn lasts until the result
    /// is dropped.
    pub(crate) async fn upload_turn(&self, site_id: &SiteId) -> impl Send + use<> {
        let site = self
            .uploading
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .entry(site_id.to_string())
            .or_default()
            .clone();
        (
            site.lock_owned().await,
            self.uploads.clone().acquire_owned().await,
        )
    }

    async fn keep(
        &self,
        FileName { site_id, name }: FileName,
        bytes: Vec<u8>,
        (treatment, key): (Treatment, Option<FileKey>),
        place: impl Send + 'static,
    ) -> Result<FilePut, Refusal> {
        let (node, shelf, shown) = (self.name().await?, self.parts.shelf.clone(), name.clone());
        // The place goes with the work, which goes on if the client hangs up.
        let examined = move || {
            let bytes = match treatment {
                Treatment::Shrink(side) => crate::blobs::shrink(&bytes, side),
                Treatment::None | Treatment::Encrypt => Ok(bytes),
            };
            let accepted = bytes.and_then(|bytes| crate::blobs::examine(&shown, bytes));
            let mut it = accepted.map_err(|unfit| refused(Invalid, unfit.rule(), unfit))?;
            if let Some(key) = key {
                key.apply(0, &mut it.bytes);
                it.digest = digest_of(&it.bytes);
            }
            Ok((it, place))
        };
        let (it, place) = blocking(examined).await?;
        let put = FilePut {
            site_id,
            name,
            digest: it.digest.to_vec(),
            bytes: it.bytes.len() as u64,
            media_type: it.media_type.to_owned(),
            node,
            key: key.map(|it| it.text()).unwrap_or_default(),
            ..FilePut::default()
        };
        self.require_space(put.bytes).await?;
        self.parts
            .service
            .read_state(move |state| {
                query::file_fits(state, &put.site_id, &put.name, put.bytes)?;
                require_few_unnamed(&shelf, state)?;
                shelf.put(&it.digest, &it.bytes).map_err(disk)?;
                drop(place);
                Ok(put)
            })
            .await
    }

    pub(crate) async fn require_space(&self, bytes: u64) -> Result<(), Refusal> {
        if self.shelf_bytes().await? + bytes > self.parts.shelf_bytes_max || (self.parts.is_full)()
        {
            return Err(refused(
                Unavailable,
                "file.room",
                "This node has no room for more files; ask another one.",
            ));
        }
        Ok(())
    }

    /// The total size of the files on this node.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub async fn shelf_bytes(&self) -> Result<u64, Refusal> {
        let shelf = self.parts.shelf.clone();
        blocking(move || {
            Ok(shelf
                .list()
                .map_err(disk)?
                .iter()
                .map(|one| one.bytes)
                .sum())
        })
        .await
    }

    pub(crate) async fn open_file(
        &self,
        who: Who,
        file: FileName,
    ) -> Result<(SiteFile, Blob), Refusal> {
        let (
            service,
            Who {
                key,
                reader,
                caller,
                ..
            },
        ) = (&self.parts.service, who);
        let keyring = service.gateway().keyring();
        let (file, key) = service
            .read_state(move |state| {
                let FileName { site_id, name } = &file;
                let viewer = match key {
                    None if reader == Reader::Officer => Viewer::trusted(),
                    _ => Viewer::of_key(state, &key.unwrap_or_default()),
                };
                // The key's readers come first, because they stay the same if the site changes hands.
                let stored = query::file(state, &Reader::Officer, site_id, name)?;
                let decryptor = Decryptor::new(state, keyring, viewer);
                let secret =
                    Encrypted::parse(&stored.key).and_then(|it| decryptor.content(&it).ok());
                if secret.is_none() {
                    let reader = query::file_reader(state, reader, &caller, site_id);
                    query::file(state, &reader, site_id, name)?;
                }
                let key = FileKey::parse(secret.as_ref().map_or(&stored.key, |it| &it.text));
                Ok((stored, key))
            })
            .await?;
        if key.is_none() && !file.key.is_empty() {
            service.require_custody(file.site_id.clone()).await?;
            let message = "This file is encrypted, and its key is not for you.";
            return Err(refused(Denied, "file.reader", message));
        }
        let digest = self.have(&file).await?;
        Ok((file, Blob { digest, key }))
    }

    /// The link to a file for the owner of a key; it ends with a query.
    #[must_use]
    pub fn file_link(&self, key: &Shown, file: &SiteFile) -> String {
        let path = file_path(&file.site_id, &file.name);
        match file.shown_to() {
            ShownTo::Everybody => format!("{path}?v={}", hex::encode(&file.digest[..4])),
            _ => format!("{path}?ticket={}", self.tickets.issue(key, &path, now_ms())),
        }
    }

    /// Those of a site's files with these names that everybody may open.
    ///
    /// # Errors
    /// The node cannot read its state.
    pub async fn public_files(
        &self,
        site_id: SiteId,
        names: Vec<String>,
    ) -> Result<Vec<SiteFile>, Refusal> {
        self.parts
            .service
            .read_state(move |state| {
                let find =
                    |name: &String| query::file(state, &Reader::Anybody, &site_id, name).ok();
                Ok(names.iter().filter_map(find).collect())
            })
            .await
    }

    /// Identifies the caller from the ticket in a file's link.
    ///
    /// # Errors
    /// The node cannot read its state.
    pub async fn file_link_owner(&self, file: &FileName, ticket: &str) -> Result<Who, Refusal> {
        let key = self
            .tickets
            .owner_of(ticket, &file_path(&file.site_id, &file.name), now_ms());
        self.parts
            .service
            .read_state(move |state| Ok(ticket::who(state, key)))
            .await
    }

    /// A file, or its thumbnail with this longest side, over HTTP.
    ///
    /// # Errors
    /// If the caller has no access, or the file is unavailable or cannot have a thumbnail.
    pub async fn serve_file(
        &self,
        who: Who,
        file: FileName,
        side: Option<u32>,
        method: &Method,
        headers: &HeaderMap,
    ) -> Result<Response, Refusal> {
        let (file, blob) = self.open_file(who, file).await?;
        let served =
            crate::blobs::respond(&self.parts.shelf, blob, &file.name, side, method, headers).await;
        served.map_err(|error| match error {
            ServeError::NoPicture(unfit) => refused(Invalid, unfit.rule(), unfit),
            ServeError::Disk(error) => disk(error),
            other => refused(Unavailable, "file.busy", other),
        })
    }
}

pub(crate) fn require_few_unnamed(shelf: &Shelf, state: &dyn StateRead) -> Result<(), Refusal> {
    let named = BTreeSet::from_iter(query::files(state).map(|one| one.digest));
    let kept = shelf.list().map_err(disk)?;
    let unnamed = kept
        .iter()
        .filter(|one| !named.contains(one.digest.as_slice()));
    // Each costs a block of the disk and more.
    if unnamed.map(|one| one.bytes.max(64 << 10)).sum::<u64>() > UNNAMED_BYTES_MAX {
        return Err(refused(
            Unavailable,
            "file.unnamed",
            "Too many uploads here wait for their signature; try again in an hour.",
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests;
