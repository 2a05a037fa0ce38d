//! The page to which an application sends a member who has logged out of it.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_proto::v1::SiteId;
use maud::html;

use super::parameters;
use crate::{
    AppState,
    common::{current_user::Visitor, error::ErrorPage, query::QueryParams, response::redirect},
    identity::keys,
};

register! { member("/sso/{site}/logout", DEVICE, get(page)).help("members/applications"); }

/// Signing out here too can destroy a device's only key, so the member is asked.
async fn page(
    State(app): State<Arc<AppState>>,
    Path(site_id): Path<SiteId>,
    params: QueryParams,
    visitor: Visitor,
) -> Result<Response, ErrorPage> {
    let provider = app.site.provider(&site_id)?;
    let out = provider.log_out(&site_id, &parameters(&params)).await?;
    let name = out.app.as_ref().map(|it| it.name());
    let title = name.map_or_else(
        || t!("sso-logged-out"),
        |it| t!("sso-logged-out-of", name = it),
    );
    let back = out.return_url.as_deref().zip(name);
    let Visitor::Member(user) = visitor else {
        return Ok(match back {
            Some((url, _)) => redirect(url),
            None => app.site.page(&title, &html! { h1 data-still { (title) } }),
        });
    };
    let main = html! {
        div class="narrow" {
            h1 data-still { (title) }
            p { (t!("sso-still-signed-in", site = app.site.name(), name = user.name())) }
            div class="acts" {
                @if let Some((url, name)) = back { a class="act" href=(url) { (t!("sso-back-to", name = name)) } }
                (keys::sign_out(&user))
            }
        }
    };
    Ok(user.page(&title, &main))
}
