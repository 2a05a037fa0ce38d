//! Extracts a posted form with its file, and rejects one that comes from another site.

use axum::{
    body::Bytes,
    body::HttpBody,
    extract::{FromRequest, Multipart, Request},
    http::{HeaderMap, header},
};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_vault::Secret;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::error::ErrorPage;

/// The review of a bank statement has a field for each unclear row; other forms have a few.
const FIELDS_MAX: usize = 5_000;
/// The limit of a request that may hold a file. It is that of imports, and a little more.
pub(crate) const UPLOAD_BYTES_MAX: usize = dctrl_import::BYTES_MAX + (1 << 20);

/// A longer request has to wait for its share of [`UPLOADS`].
const SHORT_BYTES_MAX: usize = 2 << 20;
/// The bytes that uploads may take while they arrive and are worked on.
static UPLOADS: Semaphore = Semaphore::const_new(4 * UPLOAD_BYTES_MAX);

/// The fields of a posted form. Any of them may be a password.
pub(crate) struct PostedForm {
    fields: Vec<(String, Secret)>,
    /// The file that was chosen, if the form has a field for one.
    pub(crate) file: Option<File>,
    _turn: Option<SemaphorePermit<'static>>,
}

pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
}

/// Browsers also send cookies with forms from other hosts in the same domain.
pub(crate) fn require_same_origin(headers: &HeaderMap) -> Result<(), Refusal> {
    if !dctrl_http::is_same_origin(headers) {
        let message = t!("buy-this-form-was-sent");
        return Err(Refusal::rule(RefusalCode::Denied, "http.origin", message));
    }
    Ok(())
}

fn too_long<E>(_: E) -> Refusal {
    let message = t!(
        "posted-form-form-is-too-long",
        mib = dctrl_import::BYTES_MAX >> 20
    );
    Refusal::rule(RefusalCode::Invalid, "http.length", message)
}

impl<S: Sync> FromRequest<S> for PostedForm {
    type Rejection = ErrorPage;

    async fn from_request(request: Request, _: &S) -> Result<Self, ErrorPage> {
        require_same_origin(request.headers())?;
        Ok(Self::read(request).await?)
    }
}

impl PostedForm {
    /// The fields of a form that only asks, and is therefore sent in the address.
    pub(crate) fn of_query(params: &super::query::QueryParams) -> Self {
        let fields = params
            .pairs()
            .map(|(name, value)| (name.to_owned(), value.into()))
            .collect();
        Self {
            fields,
            file: None,
            _turn: None,
        }
    }

    /// Sets a field, whatever was posted for it.
    pub(crate) fn replace(&mut self, name: &str, value: String) {
        self.fields.retain(|(known, _)| known != name);
        self.fields.push((name.to_owned(), value.into()));
    }

    async fn read(request: Request) -> Result<Self, Refusal> {
        let headers = request.headers();
        let length = request.body().size_hint().upper();
        let is_short = length.is_some_and(|bytes| bytes <= SHORT_BYTES_MAX as u64);
        let kind = headers.get(header::CONTENT_TYPE);
        let mut form = Self {
            fields: Vec::new(),
            file: None,
            _turn: if is_short {
                None
            } else {
                let bytes = length.unwrap_or(u64::MAX).min(UPLOAD_BYTES_MAX as u64);
                UPLOADS
                    .acquire_many(bytes.try_into().unwrap_or(u32::MAX))
                    .await
                    .ok()
            },
        };
        if kind.is_some_and(|kind| kind.as_bytes().starts_with(b"multipart/")) {
            let mut parts = Multipart::from_request(request, &())
                .await
                .map_err(too_long)?;
            while let Some(part) = parts.next_field().await.map_err(too_long)? {
                let name = part.name().unwrap_or_default().to_owned();
                match part.file_name().map(str::to_owned) {
                    None => form.add(name, part.text().await.map_err(too_long)?.into())?,
                    Some(name) if name.is_empty() => {}
                    Some(name) => {
                        let bytes = part.bytes().await.map_err(too_long)?.into();
                        form.file = Some(File { name, bytes });
                    }
                }
            }
        } else {
            let bytes = Bytes::from_request(request, &()).await.map_err(too_long)?;
            for (name, value) in form_urlencoded::parse(&bytes) {
                form.add(name.into_owned(), value.into())?;
            }
        }
        Ok(form)
    }

    fn add(&mut self, name: String, value: Secret) -> Result<(), Refusal> {
        self.fields.push((name, value));
        if self.fields.len() > FIELDS_MAX {
            Err(too_long(()))
        } else {
            Ok(())
        }
    }

    pub(crate) fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.fields
            .iter()
            .map(|(name, value)| (name.as_str(), value.expose()))
    }

    /// All values of a field.
    pub(crate) fn all(&self, name: &str) -> Vec<&str> {
        let named = self.fields().filter(|(one, _)| *one == name);
        named.map(|(_, value)| value).collect()
    }

    /// The value of a field, or empty if it is missing.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.all(name).first().copied().unwrap_or_default()
    }

    pub(crate) fn secret(&self, name: &str) -> Secret {
        self.text(name).into()
    }
}
