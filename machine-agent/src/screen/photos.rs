//! Fetches the product photos that staff have uploaded, so that the screen shows them.

use std::{collections::BTreeMap, sync::Weak, thread, time::Duration};

use super::serve::Shared;
use crate::pairing::client;

const REFRESH_EVERY: Duration = Duration::from_secs(15);
/// The node sends thumbnails, which are far smaller.
const PHOTO_BYTES_MAX: u64 = 512 << 10;
/// A machine has no more slots.
const PHOTOS_MAX: usize = 200;

/// Keeps the screen's pictures up to date from the pages at `url`, until the screen is gone.
pub(super) fn follow(url: &str, shared: &Weak<Shared>) {
    let (client, mut known) = (client(), BTreeMap::<String, String>::new());
    while let Some(shared) = shared.upgrade() {
        let appearance = &shared.appearance;
        let index = client
            .get(format!("{url}/m/{}/photos", appearance.machine))
            .call();
        let index = index.and_then(|mut it| it.body_mut().read_json::<BTreeMap<String, String>>());
        for (product, path) in index.into_iter().flatten().take(PHOTOS_MAX) {
            if known.get(&product) == Some(&path) || !path.starts_with("/files/") {
                continue;
            }
            let photo = client.get(format!("{url}{path}")).call();
            match photo.and_then(|mut it| {
                it.body_mut()
                    .with_config()
                    .limit(PHOTO_BYTES_MAX)
                    .read_to_vec()
            }) {
                Ok(bytes) => {
                    appearance.pictures.put(&product, bytes);
                    known.insert(product, path);
                }
                Err(error) => tracing::debug!(%error, product, "cannot fetch a photo"),
            }
        }
        drop(shared);
        thread::sleep(REFRESH_EVERY);
    }
}
