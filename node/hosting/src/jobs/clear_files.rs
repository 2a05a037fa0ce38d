//! Encrypts the files of this node's clubs that are stored in clear: those from before protocol
//! version 4, from before a site had a club, and from programs that do not ask for encryption.

use std::time::Instant;

use dctrl_api::NodeClient;
use dctrl_auth::file_key::FileKey;
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::v1::{FileEncrypt, Refusal, SiteFile};

use crate::blobs::{BYTES_MAX, digest_of};
use crate::{Hosting, blocking, disk};

/// Encrypts as many as there is time for. One that fails does not hold up the others.
pub(super) async fn encrypt(
    client: &NodeClient,
    hosting: &Hosting,
    until: Instant,
) -> Result<(), Refusal> {
    let mut result = Ok(());
    if client.service.gateway().keyring().is_some() {
        for file in client.read(query::clear_files).await {
            if Instant::now() < until && file.clear_until_ms <= now_ms() {
                result = result.and(encrypt_one(client, hosting, file).await);
            }
        }
    }
    result
}

async fn encrypt_one(
    client: &NodeClient,
    hosting: &Hosting,
    file: SiteFile,
) -> Result<(), Refusal> {
    client.service.require_custody(file.site_id.clone()).await?;
    let (before, shelf) = (hosting.have(&file).await?, hosting.parts.shelf.clone());
    hosting.require_space(file.bytes).await?;
    let key = FileKey::generate();
    let digest = blocking(move || {
        // A damaged copy must not take the place of the good ones.
        if !shelf.verify(&before).map_err(disk)? {
            return Err(disk("a file was damaged"));
        }
        let mut bytes = shelf.piece(&before, 0, BYTES_MAX).map_err(disk)?;
        key.apply(0, &mut bytes);
        let digest = digest_of(&bytes);
        shelf.put(&digest, &bytes).map(|()| digest).map_err(disk)
    });
    let action = FileEncrypt {
        site_id: file.site_id,
        name: file.name,
        replaces: file.digest,
        digest: digest.await?.to_vec(),
        key: key.text(),
        shown_to: file.shown_to,
    };
    client
        .service
        .act_encrypted(&client.identity, &action)
        .await
}
