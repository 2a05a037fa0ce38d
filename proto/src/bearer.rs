//! Authenticates gRPC requests with a token in `authorization: Bearer`.

use std::{fmt, sync::Arc};

use tonic::{
    Request, Status,
    metadata::{Ascii, MetadataMap, MetadataValue},
    service::Interceptor,
};

const HEADER: &str = "authorization";
const SCHEME: &str = "Bearer ";

/// Adds a token to each request, if it has a source of tokens.
#[derive(Clone, Default)]
pub struct Bearer(Option<Arc<dyn Fn() -> String + Send + Sync>>);

impl Bearer {
    /// Calls `token` to get a fresh token for each request.
    #[must_use]
    pub fn new(token: impl Fn() -> String + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(token)))
    }
}

impl fmt::Debug for Bearer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Bearer").field(&self.0.is_some()).finish()
    }
}

impl Interceptor for Bearer {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        if let Some(token) = &self.0 {
            let value = MetadataValue::<Ascii>::try_from(format!("{SCHEME}{}", token()));
            let value = value.map_err(|_| Status::internal("a token is plain text"))?;
            request.metadata_mut().insert(HEADER, value);
        }
        Ok(request)
    }
}

/// The token that a request shows, if any.
#[must_use]
pub fn token(metadata: &MetadataMap) -> Option<&str> {
    let value = metadata.get(HEADER)?.to_str().unwrap_or_default();
    Some(value.strip_prefix(SCHEME).unwrap_or(value))
}
