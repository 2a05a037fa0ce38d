//! The configured nodes: asked in order until one answers.

use std::{
    path::{Path, PathBuf},
    time::Duration,
};

use dctrl_proto::{
    node_channel::{NodeChannel, NodeTokens},
    text::ELSEWHERE_HEADER,
    v1::dctrl_client::DctrlClient,
};
use tonic::{
    Response, Status,
    transport::{Certificate, Channel, ClientTlsConfig, Endpoint},
};

use crate::{failure::Failure, output::Answered};

/// How long a node may take to accept a connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// How long a node may take to answer a question about state.
pub const QUERY_TIMEOUT: Duration = Duration::from_secs(5);
/// Longest answer, bytes. Old events and records can be of any size.
const ANSWER_BYTES_MAX: usize = 256 * 1024 * 1024;
/// A silent connection is checked after this.
const KEEPALIVE: Duration = Duration::from_secs(10);

/// A client of one node.
pub type Client = DctrlClient<NodeChannel>;

/// The nodes, in the order in which they are asked.
#[derive(Clone, Debug)]
pub struct Nodes {
    nodes: Vec<(String, NodeChannel)>,
    /// The settings file that names them.
    named_in: Option<PathBuf>,
}

impl Nodes {
    /// Prepares clients, which show these tokens; nothing is connected before the
    /// first question.
    ///
    /// # Errors
    /// If there is no node, or a URL or the authority's file is wrong.
    pub fn new(
        urls: &[String],
        authority: Option<&Path>,
        tokens: Option<&NodeTokens>,
    ) -> Result<Self, Failure> {
        if urls.is_empty() {
            return Err(Failure::usage(
                "config.nodes",
                "no node to ask: name one with --node, or a dctrl.toml with --config",
            ));
        }
        let nodes = urls
            .iter()
            .map(|url| {
                Ok((
                    url.clone(),
                    NodeChannel::new(channel(url, authority)?, url, tokens.cloned()),
                ))
            })
            .collect::<Result<_, Failure>>()?;
        Ok(Self {
            nodes,

            named_in: None,
        })
    }

    /// Remembers which file lists the nodes, for the error message if none answers.
    #[must_use]
    pub fn named_in(self, file: Option<&Path>) -> Self {
        Self {
            named_in: file.map(Path::to_owned),
            ..self
        }
    }

    /// The same nodes, asked with other tokens.
    pub(crate) fn showing(mut self, tokens: &NodeTokens) -> Self {
        for (_, channel) in &mut self.nodes {
            *channel = channel.showing(tokens.clone());
        }
        self
    }

    /// The nodes' URLs and clients.
    pub fn iter(&self) -> impl Iterator<Item = (&str, Client)> {
        self.nodes.iter().map(|(url, channel)| {
            let client = DctrlClient::new(channel.clone());
            (
                url.as_str(),
                client.max_decoding_message_size(ANSWER_BYTES_MAX),
            )
        })
    }

    /// Asks one node after the other until one answers or refuses. An answer with texts that only another node can
    /// decrypt is used if no other node does better.
    ///
    /// # Errors
    /// The refusal, or each node's error if none answered.
    pub async fn ask<T>(
        &self,
        timeout: Duration,
        call: impl AsyncFn(Client) -> Result<Response<T>, Status>,
    ) -> Result<Answered<T>, Failure> {
        let (mut troubles, mut partial) = (Vec::new(), None);
        for (url, client) in self.iter() {
            let answered = tokio::time::timeout(timeout, call(client)).await;
            let failure = match answered {
                Ok(Ok(response)) => {
                    let is_whole = !response.metadata().contains_key(ELSEWHERE_HEADER);
                    let answer = Answered {
                        reply: response.into_inner(),
                        answered_by: url.to_owned(),
                    };
                    if is_whole {
                        return Ok(answer);
                    }
                    partial.get_or_insert(answer);
                    continue;
                }
                Ok(Err(status)) => Failure::from(status),
                Err(_) => Failure::Unreachable(format!("no answer in {timeout:?}")),
            };
            if !failure.is_unavailable() {
                return partial.ok_or(failure);
            }
            troubles.push((url.to_owned(), failure));
        }
        partial.ok_or_else(|| none_answered(troubles, self.named_in.as_deref()))
    }

    /// Asks for state, with the timeout of a query.
    ///
    /// # Errors
    /// As [`Nodes::ask`].
    pub async fn query<T>(
        &self,
        call: impl AsyncFn(Client) -> Result<Response<T>, Status>,
    ) -> Result<Answered<T>, Failure> {
        self.ask(QUERY_TIMEOUT, call).await
    }
}

/// A refusal that all nodes agree on is the answer; other troubles are listed.
fn none_answered(mut troubles: Vec<(String, Failure)>, named_in: Option<&Path>) -> Failure {
    let is_same = |(_, one): &(String, Failure)| matches!((one, &troubles[0].1), (Failure::Refused(one), Failure::Refused(first)) if one == first);
    if troubles.iter().all(is_same)
        && let Some((_, refusal)) = troubles.pop()
    {
        return refusal;
    }
    let list: Vec<String> = troubles
        .iter()
        .map(|(url, failure)| format!("{url}: {failure}"))
        .collect();
    let named = named_in.map_or_else(String::new, |file| {
        format!(" (the nodes of {})", file.display())
    });
    Failure::Unreachable(format!("no node answered: {}{named}", list.join("; ")))
}

/// A lazily connected channel to `url`, with TLS if it begins with `https`.
///
/// # Errors
/// If the URL is wrong, or TLS is asked for without an authority.
pub fn channel(url: &str, authority: Option<&Path>) -> Result<Channel, Failure> {
    let wrong = |message: String| Failure::usage("config.nodes", format!("{url}: {message}"));
    let mut endpoint = Endpoint::from_shared(url.to_owned())
        .map_err(|error| wrong(error.to_string()))?
        .connect_timeout(CONNECT_TIMEOUT)
        .http2_keep_alive_interval(KEEPALIVE)
        .tcp_nodelay(true);
    match endpoint.uri().scheme_str() {
        Some("http") => {}
        Some("https") => {
            let path = authority.ok_or_else(|| wrong("https needs tls_authority".to_owned()))?;
            let pem = std::fs::read(path)
                .map_err(|error| wrong(format!("{}: {error}", path.display())))?;
            let tls = ClientTlsConfig::new().ca_certificate(Certificate::from_pem(pem));
            endpoint = endpoint
                .tls_config(tls)
                .map_err(|error| wrong(error.to_string()))?;
        }
        _ => {
            return Err(wrong(
                "a node's URL begins with http:// or https://".to_owned(),
            ));
        }
    }
    Ok(endpoint.connect_lazy())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_each_node_suffered_from_is_reported_with_the_file_that_names_them() {
        let trouble = |url: &str| (url.to_owned(), Failure::Unreachable("refused".to_owned()));
        let alone = none_answered(vec![trouble("http://a")], Some(Path::new("hall.toml")));
        let expected = "UNAVAILABLE (node.reachable): no node answered: http://a: UNAVAILABLE \
                        (node.reachable): refused (the nodes of hall.toml)";
        assert_eq!(alone.to_string(), expected);
        let both = none_answered(vec![trouble("http://a"), trouble("http://b")], None);
        assert!(both.to_string().contains("refused; http://b"), "{both}");
        let refusal = Failure::not_found("vend", "no vend");
        let refused = none_answered(vec![("http://a".to_owned(), refusal)], None);
        assert_eq!(refused.to_string(), "NOTFOUND (vend): no vend");
    }
}
