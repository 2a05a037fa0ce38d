//! Clients of what only one node has: bytes of files, add-ons and its log.

use std::{collections::BTreeSet, fs::File, io::Read, path::Path, sync::Arc};

use clap::ValueEnum;
use dctrl_auth::token::{self, Terms};
use dctrl_host::clock;
use dctrl_proto::{
    genesis::cluster_id,
    node_channel::{NodeChannel, NodeTokens},
    v1::{GetStatusRequest, ShownTo, local_client::LocalClient},
};
use tonic::Status;

use crate::{
    context::Context,
    failure::Failure,
    nodes::{QUERY_TIMEOUT, channel},
};

/// A page of the log at most.
const ANSWER_BYTES_MAX: usize = 32 << 20;

/// Of one node.
pub(crate) type Local = LocalClient<NodeChannel>;

/// Who of a site may open something.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum For {
    /// Operators, staff and treasurers
    Staff,
    /// All members of the site
    Members,
    /// Anyone with the link
    Everybody,
}

impl From<For> for i32 {
    fn from(it: For) -> Self {
        [ShownTo::Staff, ShownTo::Members, ShownTo::Everybody][it as usize].into()
    }
}

/// Its tokens are for this audience, and then for one request each.
pub(crate) fn client(context: &Context, url: &str, audience: &str) -> Result<Local, Failure> {
    let (identity, cluster, audience) = (
        context.identity()?,
        cluster_id(context.genesis()?),
        audience.to_owned(),
    );
    let tokens: NodeTokens = Arc::new(move |name, host| {
        let terms = Terms {
            audience: audience.clone(),
            once: !audience.is_empty(),
            ..Terms::fresh().for_node(name, host)
        };
        token::issue_on(&terms, &identity, &cluster, clock::now())
    });
    let channel = channel(url, context.config.tls_authority.as_deref())?;
    Ok(
        LocalClient::new(NodeChannel::new(channel, url, Some(tokens)))
            .max_decoding_message_size(ANSWER_BYTES_MAX),
    )
}

/// Asks one node after the other until one answers or refuses.
pub(crate) async fn any<T>(
    context: &Context,
    call: impl AsyncFn(Local) -> Result<T, Status>,
) -> Result<T, Failure> {
    let mut last = Failure::Unreachable("there is no node to ask".to_owned());
    for (url, _) in context.nodes.iter() {
        match call(client(context, url, "")?).await.map_err(Failure::from) {
            Err(failure) if failure.is_unavailable() => last = failure,
            answer => return answer,
        }
    }
    Err(last)
}

/// The URL of the node with this name. A node names itself, so all are asked.
pub(crate) async fn url_of(context: &Context, name: &str) -> Result<String, Failure> {
    let mut found = BTreeSet::new();
    for (url, mut node) in context.nodes.iter() {
        let status =
            tokio::time::timeout(QUERY_TIMEOUT, node.get_status(GetStatusRequest {})).await;
        if matches!(status, Ok(Ok(status)) if status.get_ref().node == name) {
            found.insert(url);
        }
    }
    match Vec::from_iter(found)[..] {
        [url] => Ok(url.to_owned()),
        [] => Err(Failure::Unreachable(format!(
            "it runs at node {name}, which is none of those that answer: name it with --node"
        ))),
        ref all => Err(Failure::Unverified {
            rule: "node.name",
            message: format!(
                "{} all say that they are {name}: name the right one with --node",
                all.join(", ")
            ),
        }),
    }
}

/// A whole file of no more than so many bytes.
pub(crate) fn read(path: &Path, bytes_max: u64) -> Result<Vec<u8>, Failure> {
    let wrong = |why: String| Failure::usage("file.read", format!("{}: {why}", path.display()));
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(bytes_max + 1).read_to_end(&mut bytes))
        .map_err(|error| wrong(error.to_string()))?;
    if bytes.len() as u64 > bytes_max {
        return Err(wrong(format!(
            "it has more than {}",
            dctrl_ui::format::number::size(bytes_max)
        )));
    }
    Ok(bytes)
}

/// Lines that a program has written, without what would steer a terminal.
pub(crate) fn harmless(text: &str) -> String {
    text.replace(|sign: char| sign.is_control() && !"\n\t".contains(sign), "")
}
