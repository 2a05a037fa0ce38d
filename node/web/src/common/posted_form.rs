//! Extracts a posted form, and rejects one that comes from another site.

use axum::{
    body::Bytes,
    extract::{FromRequest, Request},
};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_vault::Secret;

use super::error::ErrorPage;

/// More fields than any of our forms has.
const FIELDS_MAX: usize = 64;

/// The fields of a posted form. Any of them may be a password.
pub(crate) struct PostedForm(Vec<(String, Secret)>);

impl<S: Sync> FromRequest<S> for PostedForm {
    type Rejection = ErrorPage;

    async fn from_request(request: Request, _: &S) -> Result<Self, ErrorPage> {
        // Browsers also send cookies with forms from other hosts in the same domain.
        if request
            .headers()
            .get("sec-fetch-site")
            .is_some_and(|from| from != "same-origin")
        {
            let message = "This form was sent from another site.";
            return Err(Refusal::rule(RefusalCode::Denied, "http.origin", message).into());
        }
        let bytes = Bytes::from_request(request, &()).await.map_err(|_| {
            Refusal::rule(
                RefusalCode::Invalid,
                "http.length",
                "The form is too long, or broke off.",
            )
        })?;
        let fields = form_urlencoded::parse(&bytes).take(FIELDS_MAX);
        Ok(Self(
            fields
                .map(|(name, value)| (name.into_owned(), value.into()))
                .collect(),
        ))
    }
}

impl PostedForm {
    pub(crate) fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0
            .iter()
            .map(|(name, value)| (name.as_str(), value.expose()))
    }

    /// The value of a field, or empty if it is missing.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.fields()
            .find(|(one, _)| *one == name)
            .map_or("", |(_, value)| value)
    }

    pub(crate) fn secret(&self, name: &str) -> Secret {
        self.text(name).into()
    }
}
