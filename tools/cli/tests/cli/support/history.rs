//! Real blocks and states for the pretended node.

use dctrl_ledger::{BlockInput, MemoryState, StateRead, audience::Reader, query};

use super::service::{Answer, Items, stream, unscripted};
use super::*;

/// A node's blocks, and the state after the last one.
#[derive(Clone, Default)]
pub(crate) struct History {
    /// The first block that the node claims to keep.
    pub(crate) first_height: u64,
    blocks: Vec<FinalBlock>,
    state: Arc<MemoryState>,
}

impl Federation {
    /// A federation whose genesis the ledger accepts.
    pub(crate) fn with_ledger() -> Self {
        let mut federation = Self::new(crate::nodes::genesis().descriptor);
        for (node, number) in federation.genesis.nodes.iter_mut().zip(1..) {
            let endpoint = |port| format!("tcp://192.0.2.{number}:{port}");
            node.curve_key = vec![number; 32];
            [node.gossip_endpoint, node.bus_endpoint, node.door_endpoint] =
                [7000, 7001, 7002].map(endpoint);
        }
        federation.genesis = Genesis {
            chain_genesis_hash: vec![9; 32],
            members: vec![Member {
                id: "olga".into(),
                name: "Olga".to_owned(),
                key: Identity::generate().unwrap().public_key().to_vec(),
                roles: vec!["operator".to_owned()],
                status: MemberStatus::Active.into(),
                keys: Vec::new(),
            }],
            policy: Some(Policy {
                quote_ms: 600_000,
                order_ms: 30_000,
                heartbeat_ms_max: 120_000,
                price_age_ms_max: 60_000,
                depths: vec![DepthRule {
                    sats_max: Sats(1_000_000),
                    confirmations: 1,
                }],
                final_depth: 6,
                ..Policy::default()
            }),
            rules: dctrl_proto::protocol_version::NEWEST,
            ..federation.genesis
        };
        federation
    }

    /// Empty blocks up to this height, all signed by the nodes of the genesis.
    pub(crate) fn history(&self, final_height: u64) -> History {
        let (mut state, mut previous, mut blocks) =
            (MemoryState::default(), Digest::ZERO, Vec::new());
        state.apply(&dctrl_ledger::genesis(&self.genesis).unwrap().changes);
        for height in 1..=final_height {
            let time_ms = 1_750_000_000_000 + height;
            let applied = dctrl_ledger::apply(
                &state,
                &BlockInput {
                    height,
                    time_ms,
                    transactions: &[],
                },
            );
            state.apply(&applied.changes);
            let transactions: Vec<Vec<u8>> = Vec::new();
            let header = BlockHeader {
                version: 1,
                cluster: ClusterId(Digest(cluster_id(&self.genesis))),
                epoch: 0,
                index: height,
                round: height,
                time: Timestamp::from_millis(time_ms),
                previous,
                payload_root: merkle::root(&transactions),
                state_digest: Digest(applied.state_digest),
                outputs_root: merkle::root(&applied.outputs),
                roster: self.roster.hash(),
                next_roster: Digest::ZERO,
            };
            previous = header.hash();
            let certificate = self.sign(header, 3).encode();
            blocks.push(FinalBlock {
                certificate,
                transactions,
                ..FinalBlock::default()
            });
        }
        History {
            first_height: 1,
            blocks,
            state: Arc::new(state),
        }
    }
}

impl History {
    fn certificate(&self) -> Vec<u8> {
        self.blocks.last().unwrap().certificate.clone()
    }

    pub(super) fn prove(&self, key: &str) -> RowProof {
        RowProof {
            certificate: self.certificate(),
            ..query::prove(&*self.state, &Reader::Officer, key).unwrap()
        }
    }
}

#[tonic::async_trait]
impl history_server::History for History {
    type GetStateStream = Items<StateRows>;

    async fn get_blocks(&self, request: Request<GetBlocksRequest>) -> Answer<FinalBlocks> {
        let after = usize::try_from(request.into_inner().after_height).unwrap();
        Ok(Response::new(FinalBlocks {
            blocks: self.blocks.iter().skip(after).cloned().collect(),
            final_height: self.blocks.len() as u64,
            first_height: self.first_height,
            base_height: 0,
        }))
    }

    async fn get_state(&self, _: Request<GetStateRequest>) -> Answer<Self::GetStateStream> {
        let (keys, values) = self.state.scan(b"", None, 10_000).into_iter().unzip();
        Ok(stream(vec![StateRows {
            keys,
            values,
            certificate: self.certificate(),
        }]))
    }

    async fn get_readings(&self, _: Request<GetReadingsRequest>) -> Answer<ReadingList> {
        unscripted()
    }
}
