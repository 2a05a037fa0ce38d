//! A gRPC channel that shows its node only tokens made for that node.

use std::{
    fmt,
    sync::{Arc, OnceLock},
    task::{Context, Poll},
};

use tonic::{
    Status,
    body::Body,
    codegen::{BoxFuture, Service, http},
    transport::Channel,
};

use crate::v1::{GetStatusRequest, dctrl_client::DctrlClient};

/// Makes a token from a node's name and the host at which it was reached.
pub type NodeTokens = Arc<dyn Fn(&str, &str) -> String + Send + Sync>;

/// Asks the node for its name before the first request that has a token.
#[derive(Clone)]
pub struct NodeChannel {
    channel: Channel,
    host: String,
    name: Arc<OnceLock<String>>,
    tokens: Option<NodeTokens>,
}

impl NodeChannel {
    /// Wraps the channel to `url`. Without `tokens`, requests are anonymous.
    #[must_use]
    pub fn new(channel: Channel, url: &str, tokens: Option<NodeTokens>) -> Self {
        Self {
            channel,
            host: host_of(url),
            name: Arc::default(),
            tokens,
        }
    }

    /// The same connection with other tokens.
    #[must_use]
    pub fn showing(&self, tokens: NodeTokens) -> Self {
        Self {
            tokens: Some(tokens),
            ..self.clone()
        }
    }

    async fn name(&self) -> Result<&str, Status> {
        if let Some(name) = self.name.get() {
            return Ok(name);
        }
        let mut client = DctrlClient::new(self.channel.clone());
        let status = client.get_status(GetStatusRequest {}).await?;
        Ok(self.name.get_or_init(|| status.into_inner().node))
    }
}

/// The host of a URL or a ZeroMQ endpoint, in lower case. It is empty if there is none.
#[must_use]
pub fn host_of(url: &str) -> String {
    let uri = url.parse::<http::Uri>().unwrap_or_default();
    uri.host()
        .unwrap_or_default()
        .trim_end_matches('.')
        .to_ascii_lowercase()
}

impl Service<http::Request<Body>> for NodeChannel {
    type Response = http::Response<Body>;
    type Error = Status;
    type Future = BoxFuture<Self::Response, Status>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Status>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, mut request: http::Request<Body>) -> Self::Future {
        let mut own = self.clone();
        Box::pin(async move {
            if let Some(tokens) = &own.tokens {
                let token = tokens(own.name().await?, &own.host);
                let value = format!("Bearer {token}").try_into().map_err(status)?;
                request
                    .headers_mut()
                    .insert(http::header::AUTHORIZATION, value);
            }
            std::future::poll_fn(|context| own.channel.poll_ready(context))
                .await
                .map_err(status)?;
            own.channel.call(request).await.map_err(status)
        })
    }
}

impl fmt::Debug for NodeChannel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("NodeChannel").field(&self.host).finish()
    }
}

fn status(error: impl std::error::Error + Send + Sync + 'static) -> Status {
    Status::from_error(Box::new(error))
}
