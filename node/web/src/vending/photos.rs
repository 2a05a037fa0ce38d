//! Finds the photos of products, which are files of the site that sells them.

use std::collections::{BTreeMap, BTreeSet};

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_proto::v1::{MachineView, Refusal, SiteId};

use crate::{
    AppState, Site,
    common::{
        json::{self, Problem},
        service::product_ids,
    },
};

register! { public("/m/{machine}/photos", NONE, get(of_machine)); }

/// The paths of small pictures, by product id.
pub(crate) type Photos = BTreeMap<String, String>;

const PREFIX: &str = "product-";

pub(super) fn file_name(product_id: &str) -> String {
    format!("{PREFIX}{product_id}")
}

impl Site {
    /// The uploaded photos of these products at a site, or else those from `web.pictures`.
    pub(crate) async fn photos(
        &self,

        site_id: &SiteId,
        products: BTreeSet<String>,
    ) -> Result<Photos, Refusal> {
        let mut all: Photos = products
            .iter()
            .filter_map(|id| Some((id.clone(), self.pictures.link(id)?)))
            .collect();
        let names = products.iter().map(|id| file_name(id)).collect();
        for file in self.hosting.public_files(site_id.clone(), names).await? {
            let link = self.hosting.file_link(&Default::default(), &file) + "&side=256";
            all.insert(file.name[PREFIX.len()..].to_owned(), link);
        }
        Ok(all)
    }

    /// The photos of the products in a machine.
    pub(crate) async fn photos_in(&self, view: &MachineView) -> Result<Photos, Refusal> {
        let site_id = view.machine.clone().unwrap_or_default().site;
        self.photos(&site_id, product_ids(std::slice::from_ref(view)))
            .await
    }
}

/// `GET /m/{machine}/photos`, from which a machine's screen learns of them.
async fn of_machine(
    State(app): State<std::sync::Arc<AppState>>,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let view = app.site.machines(&id).await?.pop().unwrap_or_default();
    json::answer(app.site.photos_in(&view).await)
}
