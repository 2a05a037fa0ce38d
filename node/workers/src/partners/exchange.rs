//! One call between nodes of two federations.

use std::{sync::Arc, time::Duration};

use dctrl_api::{
    Access, Service,
    node_client::{NodeClient, unavailable},
};
use dctrl_consensus::{PublicKey, Roster};
use dctrl_http::{
    Stream,
    mutual::{Met, Mutual},
};
use dctrl_ledger::query;
use dctrl_proto::{
    action::ACTION_BYTES_MAX,
    partner::dispatch_key,
    v1::{
        GetProofRequest, GetRosterChain, Partner, PartnerDeliver, PartnerExchange, Refusal,
        RefusalCode, dctrl_server::Dctrl,
    },
};
use prost::Message;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    sync::watch,
    time::timeout,
};
use tonic::Request;

/// For a whole call, in which each side orders an action.
pub(super) const CALL_TIMEOUT: Duration = Duration::from_secs(12);
/// For a connection, and for what a caller has to say.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);
/// Leaves room for an action's envelope.
const DELIVERED_BYTES_MAX: usize = ACTION_BYTES_MAX - 1_024;

pub(super) struct Exchange {
    pub(super) client: NodeClient,
    /// Shows everything.
    own: Service,
    tls: Mutual,
}

async fn send(stream: &mut Box<dyn Stream>, said: &PartnerExchange) -> Result<(), Refusal> {
    let length = u32::try_from(said.encoded_len()).map_err(unavailable)?;
    let frame = [length.to_be_bytes().to_vec(), said.encode_to_vec()].concat();
    stream.write_all(&frame).await.map_err(unavailable)?;
    stream.flush().await.map_err(unavailable)
}

async fn receive(stream: &mut Box<dyn Stream>) -> Result<PartnerExchange, Refusal> {
    let length = stream.read_u32().await.map_err(unavailable)? as usize;
    let unfit = |why: &str| Refusal::rule(RefusalCode::Invalid, "origin.frame", why);
    if length > ACTION_BYTES_MAX {
        return Err(unfit("The frame is too long."));
    }
    let mut bytes = vec![0; length];
    stream.read_exact(&mut bytes).await.map_err(unavailable)?;
    PartnerExchange::decode(bytes.as_slice()).map_err(|_| unfit("The frame is no exchange."))
}

impl Exchange {
    pub(super) fn new(client: NodeClient, tls: Mutual) -> Self {
        let own = Service::new(
            client.service.gateway().clone(),
            Access::Everything,
            watch::channel(false).1,
        );
        Self { client, own, tls }
    }

    /// The partner's nodes behind these steps, if this key is one of them.
    async fn meet(
        &self,
        origin: &[u8],
        steps: &[Vec<u8>],
        key: [u8; 32],
    ) -> Result<Roster, Refusal> {
        let (origin, steps) = (origin.to_vec(), steps.to_vec());
        let (_, roster) = self
            .own
            .read_state(move |state| query::origin(state, &origin, &steps))
            .await?;
        let stranger = || {
            Refusal::rule(
                RefusalCode::Unauth,
                "origin.node",
                "This key is none of the origin's nodes, as far as they are known.",
            )
        };
        roster
            .index_of(&PublicKey(key))
            .map(|_| roster)
            .ok_or_else(stranger)
    }

    /// All that this federation has to say to one which knows its rosters up to `known`.
    async fn said(
        &self,
        destination: &[u8],
        theirs: &Roster,
        known: u64,
    ) -> Result<PartnerExchange, Refusal> {
        let failed = |status: tonic::Status| unavailable(status.message());
        let proof = self.own.get_proof(Request::new(GetProofRequest {
            key: dispatch_key(destination),
        }));
        let proof = Some(proof.await.map_err(failed)?.into_inner());
        let steps = self.own.roster_chain(Request::new(GetRosterChain {
            after_number: known,
        }));
        let mut deliver = PartnerDeliver {
            origin: self.client.cluster().to_vec(),
            steps: steps.await.map_err(failed)?.into_inner().steps,
            proof,
        };
        // The proof needs all steps, so they go first.
        if deliver.encoded_len() > DELIVERED_BYTES_MAX {
            deliver.proof = None;
        }
        while deliver.encoded_len() > DELIVERED_BYTES_MAX {
            deliver.steps.pop();
        }
        Ok(PartnerExchange {
            deliver: Some(deliver),
            destination: destination.to_vec(),
            roster_known: theirs.number,
            refusal: None,
        })
    }

    async fn deliver(&self, deliver: &PartnerDeliver) -> Result<(), Refusal> {
        match self.client.act(deliver).await {
            Err(refusal) if refusal.rule == "origin.replay" => Ok(()),
            other => other,
        }
    }

    pub(super) async fn call(
        &self,
        partner: &Partner,
        endpoint: &str,
        known: &mut u64,
    ) -> Result<(), Refusal> {
        let met = timeout(REQUEST_TIMEOUT, self.tls.connect(endpoint))
            .await
            .map_err(unavailable)?;
        let (mut stream, key) = met.map_err(unavailable)?;
        let theirs = self.meet(partner.cluster(), &[], key).await?;
        send(
            &mut stream,
            &self.said(partner.cluster(), &theirs, *known).await?,
        )
        .await?;
        let received = receive(&mut stream).await?;
        *known = received.roster_known;
        if let Some(deliver) = received.deliver.filter(|it| it.origin == partner.cluster()) {
            self.deliver(&deliver).await?;
        }
        received.refusal.map_or(Ok(()), Err)
    }

    pub(super) async fn answer(self: Arc<Self>, (mut stream, key): Met) {
        let talk = async {
            let received = timeout(REQUEST_TIMEOUT, receive(&mut stream))
                .await
                .map_err(unavailable)?;
            let reply = self
                .reply(received, key)
                .await
                .unwrap_or_else(|refusal| PartnerExchange {
                    refusal: Some(refusal),
                    ..PartnerExchange::default()
                });
            send(&mut stream, &reply).await?;
            stream.shutdown().await.map_err(unavailable)
        };
        if let Ok(Err(refusal)) = timeout(CALL_TIMEOUT, talk).await {
            tracing::debug!(%refusal, "a partner's call broke off");
        }
    }

    async fn reply(
        &self,
        received: Result<PartnerExchange, Refusal>,
        key: [u8; 32],
    ) -> Result<PartnerExchange, Refusal> {
        let received = received?;
        let deliver = received.deliver.unwrap_or_default();
        self.meet(&deliver.origin, &deliver.steps, key).await?;
        if received.destination != self.client.cluster() {
            return Err(Refusal::rule(
                RefusalCode::Unauth,
                "origin.destination",
                "This is another federation.",
            ));
        }
        let refusal = self.deliver(&deliver).await.err();
        let theirs = self.meet(&deliver.origin, &[], key).await?;
        let said = self
            .said(&deliver.origin, &theirs, received.roster_known)
            .await?;
        Ok(PartnerExchange { refusal, ..said })
    }
}
