//! Answers an application that asks to log a member out.

use dctrl_api::node_client::unavailable;
use dctrl_proto::sso::member_of;
use dctrl_proto::v1::{Refusal, SiteId, SsoApp};

use super::tokens::ID_TOKEN;
use super::{Parameters, Provider, with_query};

/// What a request to the logout endpoint has led to.
#[derive(Clone, Debug, Default)]
pub struct LoggedOut {
    /// The application that has asked, if it is known.
    pub app: Option<SsoApp>,
    /// Where the member may go afterwards, if the application has named one of its addresses.
    pub return_url: Option<String>,
}

impl Provider {
    /// Answers a request to the logout endpoint. Only the session of a valid ID token ends, so no
    /// other site can log a member out.
    ///
    /// # Errors
    /// If the session could not be ended.
    pub async fn log_out(
        &self,
        site_id: &SiteId,
        given: &Parameters,
    ) -> Result<LoggedOut, Refusal> {
        let [hint, app_id, url, state] = [
            "id_token_hint",
            "client_id",
            "post_logout_redirect_uri",
            "state",
        ]
        .map(|it| given.get(it).unwrap_or_default());
        let claims = self
            .keys(site_id)
            .await?
            .verify(ID_TOKEN, hint)
            .unwrap_or_default();
        let [audience, subject, session_id] =
            ["aud", "sub", "sid"].map(|it| claims[it].as_str().unwrap_or_default());
        let app = match (audience, app_id) {
            (id, "") | ("", id) => self.app(site_id, id),
            _ => self.app(site_id, app_id).filter(|it| it.id == audience),
        };
        let Some(app) = app else {
            return Ok(LoggedOut::default());
        };
        let ended = self
            .end_session(&app, &member_of(subject), session_id)
            .await;
        ended.map_err(|it| unavailable(it.description))?;
        let is_registered = app.settings().logout_urls.iter().any(|it| it == url);
        Ok(LoggedOut {
            return_url: is_registered.then(|| with_query(url, &[("state", state)])),
            app: Some(app),
        })
    }
}
