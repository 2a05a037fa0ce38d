//! A row is proven in the newest state, whose certificate comes a moment later.

use std::time::Duration;

use dctrl_ledger::query;
use dctrl_proto::v1::{GetProofRequest, Refusal, RefusalCode, RowProof};
use tonic::{Request, Response, Status};

use super::{Answer, EVERYTHING, Service};
use crate::refusal;

const TIMEOUT: Duration = Duration::from_secs(4);

impl Service {
    pub(super) async fn proven(&self, request: Request<GetProofRequest>) -> Answer<RowProof> {
        let asker = self.asker_for(EVERYTHING, &request)?;
        let key = request.into_inner().key;
        let read = self.read_for(asker, move |state, reader| {
            Ok((query::prove(state, reader, &key)?, state.height()?))
        });
        let (mut proof, height) = read.await?.into_inner();
        proof.certificate = self.certificate(height).await?;
        Ok(Response::new(proof))
    }

    /// That of a block which this node has carried out.
    pub(crate) async fn certificate(&self, height: u64) -> Result<Vec<u8>, Status> {
        let (_waiter, mut progress) = (self.waiter()?, self.gateway.progress.clone());
        let is_final = async {
            progress
                .wait_for(|it| it.final_height >= height)
                .await
                .is_ok()
        };
        // The store says whether it has come.
        let _ = tokio::time::timeout(TIMEOUT, is_final).await;
        let found = self
            .read(move |snapshot| Ok(snapshot.certificate(height)?))
            .await?;
        found.into_inner().ok_or_else(|| {
            let message =
                "No quorum has signed this node's newest state yet; try again, or ask another one.";
            refusal::status(&Refusal::rule(
                RefusalCode::Unavailable,
                "proof.final",
                message,
            ))
        })
    }
}
