//! Read state off the async threads: one snapshot for one answer.

use std::{any::Any, sync::Arc};

use dctrl_consensus::DecodeError;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_store::{Snapshot, StoreError};
use thiserror::Error;
use tonic::Status;

use crate::{Gateway, refusal};

/// Why a read gave no answer.
#[derive(Debug, Error)]
pub enum ReadError {
    /// The caller asked for what is not there or not allowed.
    #[error("{0}")]
    Refused(#[from] Refusal),
    /// The disk cannot be read.
    #[error("the store cannot be read")]
    Store(#[from] StoreError),
    /// Stored consensus data does not decode.
    #[error("what is stored cannot be decoded")]
    Header(#[from] DecodeError),
    /// A stored protobuf message does not decode.
    #[error("what is stored cannot be decoded")]
    Message(#[from] prost::DecodeError),
    /// The file of an index cannot be used.
    #[error("the index cannot be used")]
    Index(#[from] rusqlite::Error),
}

/// Runs `read` on a snapshot, on a thread that may block.
pub(crate) async fn read<T: Send + 'static>(
    gateway: &Gateway,
    read: impl FnOnce(&Snapshot<'_>) -> Result<T, ReadError> + Send + 'static,
) -> Result<T, Status> {
    let found = read_any(gateway, Box::new(|it| Ok(Box::new(read(it)?)))).await?;
    Ok(*found.downcast().expect("the read has returned this type"))
}

type AnyRead = Box<dyn FnOnce(&Snapshot<'_>) -> Result<Box<dyn Any + Send>, ReadError> + Send>;

/// It is not generic, so that tokio's tasks are compiled once and not for each kind of read.
async fn read_any(gateway: &Gateway, read: AnyRead) -> Result<Box<dyn Any + Send>, Status> {
    let store = gateway.store.clone();
    let identity = Arc::clone(&gateway.identity);
    tokio::task::spawn_blocking(move || read(&store.snapshot()))
        .await
        .map_err(|_| Status::internal("the read was cut off"))?
        .map_err(|error| match error {
            ReadError::Refused(refused) => refusal::status(&refused),
            ReadError::Store(StoreError::Pruned { first }) => {
                let name = &identity.name;
                let message = format!("Node {name} keeps blocks from {first} on; ask another one.");
                let rule = "store.pruned";
                refusal::status(&Refusal::rule(RefusalCode::Unavailable, rule, message))
            }
            broken => {
                tracing::error!(error = &broken as &dyn std::error::Error, "a read failed");
                // Another node's disk may be well, so the caller is sent there.
                let message = format!(
                    "Node {} cannot read its disk; ask another one.",
                    identity.name
                );
                refusal::status(&Refusal::rule(
                    RefusalCode::Unavailable,
                    "store.read",
                    message,
                ))
            }
        })
}
