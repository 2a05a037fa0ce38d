//! The node's API: one service, offered over gRPC, REST, WebSocket and TLS frames.
//!
//! Every answer about state is read from one store snapshot and names its height. Nothing here
//! changes state: a signed action is handed to the node through [`Gateway::submit`], and its result
//! is read back from the store. The health service and reflection (v1) are served with it on gRPC;
//! [`rest`] has the same service over HTTP and JSON, and [`sockets`] over connections that stay
//! open.
//!
//! Times are milliseconds since the Unix epoch, and amounts are in satoshi. The node passes in
//! closures that reach the pipeline, and the ledger decides who may do or see what.

mod acknowledge;
mod asker;
mod block;
mod dag;
mod decrypt;
mod details;
mod encrypt;
mod follow;
mod gateway;
mod history;
pub mod inbox;
mod indexes;
mod inputs;
mod limits;
mod lists;
mod mask;
mod money;
pub mod node_client;
mod page;
mod presence;
mod read;
mod reading;
mod refusal;
pub mod rest;
pub mod search;
mod serve;
mod service;
pub mod sockets;
mod stage;
mod status;
mod watched;

pub use acknowledge::{ActionId, Question, acknowledge};
pub use asker::{Access, vouch_for};
pub use dctrl_http::UPLOAD_RATE_MIN;
pub use dctrl_ledger::query::BillingEffect;
pub use dctrl_ledger::query::DirectoryEntry;
pub use decrypt::Decryptor;
pub use gateway::{
    Details, Expire, Gateway, Live, LiveStatus, NodeIdentity, Ousted, Progress, ShowWindow,
    SideTrouble, Submit, TextKeys, Transactions, Waiting,
};
pub use history::with_history;
pub use indexes::Indexes;
pub use node_client::NodeClient;
pub use presence::Presence;
pub use read::ReadError;
pub use serve::{Api, ApiConfig, ServeError, TlsFiles, serve, serve_with};
pub use service::feeds::{Calendar, PublicSpace};
pub use service::{DirectoryChanges, DirectoryRequest, Service, Who};
