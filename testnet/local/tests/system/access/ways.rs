//! The transports of the first node. Each answers with the code and rule of a refusal, such as
//! `DENIED action.role`, or with nothing.

use std::cell::Cell;

use anyhow::{Context, Result, ensure};
use dctrl_access::Identity;
use dctrl_proto::{
    status::from_status,
    v1::{
        DoorReply, DoorRequest, FollowRequest, GetActionRequest, GetBlockRequest, GetFacts,
        GetReportRequest, GetTabRequest, GetVendRequest, Node, Refusal, SignedAction,
        Stage as Wait, SubmitReply, SubmitRequest, door_reply::Reply, door_request::Request,
    },
};
use dctrl_testnet::web;
use prost::Message;
use serde_json::{Value, json};
use tonic::{client::Grpc, transport::Channel};
use tonic_prost::ProstCodec;

use crate::stage::Stage;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Way {
    Grpc,
    Rest,
    Door,
}

pub(super) const WAYS: [Way; 3] = [Way::Grpc, Way::Rest, Way::Door];

/// Who waits for the end of an action gets this as a stage, which can be proven.
const EXPIRED: &str = "PRECOND action.expired";

fn words(refusal: &Refusal) -> String {
    format!("{} {}", refusal.code().as_str_name(), refusal.rule)
}

/// A socket with somebody's CURVE key.
pub(super) fn socket(
    kind: zmq::SocketType,
    node: &Node,
    endpoint: &str,
    own: &Identity,
) -> Result<zmq::Socket> {
    let socket = zmq::Context::new().socket(kind)?;
    socket.set_curve_serverkey(&node.curve_key)?;
    socket.set_curve_publickey(&own.curve_public())?;
    socket.set_curve_secretkey(&own.curve_secret())?;
    socket.set_linger(0)?;
    socket.set_sndtimeo(5000)?;
    socket.set_rcvtimeo(5000)?;
    socket.connect(endpoint)?;
    Ok(socket)
}

pub(super) struct Door(zmq::Socket, Cell<u64>);

impl Door {
    pub(super) fn open(node: &Node, own: &Identity) -> Result<Self> {
        Ok(Self(
            socket(zmq::DEALER, node, &node.door_endpoint, own)?,
            Cell::new(0),
        ))
    }

    /// A second answer to any request would be found in the place of the next one's.
    pub(super) fn ask(&self, request: Request) -> Result<String> {
        let id = self.1.replace(self.1.get() + 1);
        self.0.send(
            DoorRequest {
                id,
                request: Some(request),
            }
            .encode_to_vec(),
            0,
        )?;
        let reply = DoorReply::decode(&*self.0.recv_bytes(0)?)?;
        ensure!(
            reply.id == id,
            "request {id} got the answer to {}",
            reply.id
        );
        Ok(match reply.reply.context("an empty answer")? {
            Reply::Refusal(refusal) => words(&refusal),
            _ => String::new(),
        })
    }
}

pub(super) struct Ways {
    channel: Channel,
    pub(super) rest: String,
    door: Door,
}

impl Ways {
    /// At the door a node's own key carries everybody's actions, which must lend them nothing.
    pub(super) async fn open(stage: &Stage, node: &Node, own: &Identity) -> Result<Self> {
        Ok(Self {
            channel: Channel::from_shared(stage.api_url(0))?.connect().await?,
            rest: format!("{}api/v1/", stage.pages_url(0)),
            door: Door::open(node, own)?,
        })
    }

    pub(super) async fn submit(&self, way: Way, action: &SignedAction) -> Result<String> {
        let request = SubmitRequest {
            action: Some(action.clone()),
            wait_for: Wait::Final.into(),
            ..SubmitRequest::default()
        };
        match way {
            Way::Grpc => Ok(
                match self.call::<_, SubmitReply>("Submit", request, None).await? {
                    Ok(reply) if reply.stage() == Wait::Expired => EXPIRED.to_owned(),
                    Ok(reply) => reply
                        .receipt
                        .and_then(|it| it.refusal)
                        .as_ref()
                        .map(words)
                        .unwrap_or_default(),
                    Err(refusal) => words(&refusal),
                },
            ),
            Way::Rest => self.rest(
                "POST",
                "actions",
                &[("content-type", "application/json")],
                &json!(request).to_string(),
            ),
            Way::Door => self.door.ask(Request::Submit(action.clone())),
        }
    }

    /// Not at the door, which knows no tokens.
    pub(super) async fn question(
        &self,
        way: Way,
        method: &str,
        path: &str,
        token: Option<&str>,
    ) -> Result<String> {
        if way == Way::Rest {
            return self.rest(
                "GET",
                path,
                token.map(|token| ("authorization", token)).as_slice(),
                "",
            );
        }
        let last = path
            .rsplit(['/', '='])
            .next()
            .unwrap_or_default()
            .to_owned();
        match method {
            "Follow" => {
                let question = FollowRequest {
                    topics: vec![last],
                    ..Default::default()
                };
                self.grpc(method, question, token).await
            }
            "GetFacts" => {
                let question = GetFacts {
                    topics: vec![last],
                    ..Default::default()
                };
                self.grpc(method, question, token).await
            }
            "GetAction" => {
                let question = GetActionRequest {
                    action_id: vec![0; 32],
                    timeout_ms: 1,
                    ..Default::default()
                };
                self.grpc(method, question, token).await
            }
            "GetBlock" => {
                self.grpc(method, GetBlockRequest { height: 1 }, token)
                    .await
            }
            "GetReport" => {
                let question = GetReportRequest {
                    kind: 1,
                    site_id: last,
                    ..Default::default()
                };
                self.grpc(method, question, token).await
            }
            "ListFobs" | "ListPromiseLists" => {
                self.grpc(method, "sitemember".to_owned(), token).await
            }
            "ListPassages" => self.grpc(method, "m1".to_owned(), token).await,
            "GetClub" | "ListMemberships" | "GetPrices" | "ListMessages" => {
                self.grpc(method, "alpha".to_owned(), token).await
            }
            "GetTab" | "GetMembership" => {
                self.grpc(method, GetTabRequest { member_id: last }, token)
                    .await
            }
            "GetVend" | "GetContract" | "GetProduct" | "GetPromises" | "GetPayout"
            | "GetPayoutInputs" => self.grpc(method, GetVendRequest { id: last }, token).await,
            _ => self.grpc(method, (), token).await,
        }
    }

    async fn grpc<Q: Message + 'static>(
        &self,
        method: &str,
        question: Q,
        token: Option<&str>,
    ) -> Result<String> {
        let said = self.call::<Q, ()>(method, question, token).await?;
        Ok(said.err().as_ref().map(words).unwrap_or_default())
    }

    /// Every method is read as a stream, so that a second answer would show.
    async fn call<Q: Message + 'static, A: Message + Default + 'static>(
        &self,
        method: &str,
        question: Q,
        token: Option<&str>,
    ) -> Result<Result<A, Refusal>> {
        let (mut grpc, mut request) = (
            Grpc::new(self.channel.clone()),
            tonic::Request::new(question),
        );
        if let Some(token) = token {
            request
                .metadata_mut()
                .insert("authorization", token.parse()?);
        }
        grpc.ready().await?;
        let path = format!("/dctrl.v1.Dctrl/{method}").parse()?;
        let mut answers = match grpc
            .server_streaming(request, path, ProstCodec::<Q, A>::default())
            .await
        {
            Err(status) => {
                return Ok(Err(
                    from_status(&status).with_context(|| status.to_string())?
                ));
            }
            Ok(_) if method == "Follow" => return Ok(Ok(A::default())),
            Ok(answers) => answers.into_inner(),
        };
        let answer = answers.message().await?.context("no answer")?;
        ensure!(answers.message().await?.is_none(), "two answers");
        Ok(Ok(answer))
    }

    fn rest(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &str,
    ) -> Result<String> {
        let (status, body) = web::stream(method, &format!("{}{path}", self.rest), headers, body)?;
        if status == 200 && path.starts_with("events") {
            return Ok(String::new());
        }
        let said: Value = serde_json::from_str(&std::io::read_to_string(body)?)?;
        let refusal = said["code"].as_str().zip(said["rule"].as_str());
        ensure!(refusal.is_none() == (status == 200), "{status}: {said}");
        Ok(refusal
            .map(|(code, rule)| format!("{code} {rule}"))
            .unwrap_or_default())
    }
}
