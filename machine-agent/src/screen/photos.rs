//! Fetches the product photos that staff have uploaded, so that the screen shows them.

use std::{collections::BTreeMap, sync::Weak, thread, time::Duration};

use dctrl_ui::components::pictures::{PATH, Pictures};

use super::{scene::Scene, serve::Shared};
use crate::pairing::client;

/// Whoever has uploaded a photo may be standing at the machine to see it.
const REFRESH_EVERY: Duration = Duration::from_secs(3);
/// The node sends thumbnails, which are far smaller.
const PHOTO_BYTES_MAX: u64 = 512 << 10;
/// A machine has no more slots.
const PHOTOS_MAX: usize = 200;

/// The paths of photos at the node, by product id. A photo's path changes when it is replaced.
type Index = BTreeMap<String, String>;

/// Keeps the screen's pictures up to date from the pages at `url`, until the screen is gone.
pub(super) fn follow(url: &str, shared: &Weak<Shared>) {
    let (client, mut known) = (client(), Index::new());
    let fetch = |path: &str| {
        let photo = client.get(format!("{url}{path}")).call();
        let photo = photo.and_then(|mut it| {
            it.body_mut()
                .with_config()
                .limit(PHOTO_BYTES_MAX)
                .read_to_vec()
        });
        photo
            .inspect_err(|error| tracing::debug!(%error, path, "cannot fetch a photo"))
            .ok()
    };
    while let Some(shared) = shared.upgrade() {
        let appearance = &shared.appearance;
        let index = client
            .get(format!("{url}/m/{}/photos", appearance.machine))
            .call();
        let index = index.and_then(|mut it| it.body_mut().read_json::<Index>());
        if index.is_ok_and(|index| update(&appearance.pictures, &mut known, index, &fetch)) {
            shared.screen_state.notify_change();
        }
        drop(shared);
        thread::sleep(REFRESH_EVERY);
    }
}

/// Brings the uploaded photos in line with `index`, and returns whether any has changed.
fn update(
    pictures: &Pictures,
    known: &mut Index,
    mut index: Index,
    fetch: &dyn Fn(&str) -> Option<Vec<u8>>,
) -> bool {
    let before = known.clone();
    index.retain(|_, path| path.starts_with("/files/"));
    for product in before.keys().filter(|id| !index.contains_key(*id)) {
        pictures.remove(product);
        known.remove(product);
    }
    for (product, path) in index.into_iter().take(PHOTOS_MAX) {
        if known.get(&product) != Some(&path)
            && let Some(bytes) = fetch(&path)
        {
            pictures.put(&product, bytes);
            known.insert(product, path);
        }
    }
    *known != before
}

/// Gives the goods the links of their current pictures, so that the page changes when one does.
pub(super) fn link(scene: &mut Scene, pictures: &Pictures) {
    let goods = match scene {
        Scene::Choose { goods, .. } => goods,
        Scene::Shopping(shopping) => &mut shopping.goods,
        _ => return,
    };
    for good in goods {
        let product_id = good.picture.strip_prefix(PATH);
        good.picture = product_id
            .and_then(|id| pictures.link(id))
            .unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use dctrl_ui::components::goods::Good;

    use super::*;

    #[test]
    fn a_first_a_replaced_and_a_deleted_photo_each_change_the_page() {
        let (pictures, mut known) = (Pictures::default(), Index::new());
        let mut shown_after = |path: &str| {
            let index = Index::from([("mate".to_owned(), path.to_owned())]);
            let is_changed = update(&pictures, &mut known, index, &|path| Some(path.into()));
            let good = Good {
                picture: format!("{PATH}mate"),
                ..Good::default()
            };
            let mut scene = Scene::Choose {
                goods: vec![good],
                marked: None,
            };
            link(&mut scene, &pictures);
            is_changed.then(|| format!("{scene:?}"))
        };
        let first = shown_after("/files/mate?v=1").unwrap();
        assert!(first.contains("/pictures/mate?v="), "{first}");
        assert_eq!(shown_after("/files/mate?v=1"), None);
        assert_ne!(shown_after("/files/mate?v=2").unwrap(), first);
        assert!(!shown_after("").unwrap().contains(PATH));
    }
}
