//! Any method over gRPC, as bytes.

use anyhow::{Context, Result};
use dctrl_proto::status::from_status;
use prost::bytes::{Buf, BufMut};
use tonic::{
    Status,
    client::Grpc,
    codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder},
    transport::Channel,
};

use super::{Question, Said, methods::method};

#[derive(Clone, Copy)]
struct Bytes;

impl Codec for Bytes {
    type Encode = Vec<u8>;
    type Decode = Vec<u8>;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        Self
    }

    fn decoder(&mut self) -> Self {
        Self
    }
}

impl Encoder for Bytes {
    type Item = Vec<u8>;
    type Error = Status;

    fn encode(&mut self, item: Vec<u8>, to: &mut EncodeBuf<'_>) -> Result<(), Status> {
        to.put_slice(&item);
        Ok(())
    }
}

impl Decoder for Bytes {
    type Item = Vec<u8>;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<Vec<u8>>, Status> {
        Ok(Some(from.copy_to_bytes(from.remaining()).into()))
    }
}

/// Every method is read as a stream, so that a second answer would show.
pub(super) async fn ask(channel: &Channel, question: &Question<'_>) -> Result<Said> {
    let method = method(question.method)?;
    let (mut grpc, mut request) = (
        Grpc::new(channel.clone()),
        tonic::Request::new((method.encode)(question.request)?),
    );
    if let Some(token) = question.token {
        request
            .metadata_mut()
            .insert("authorization", token.parse()?);
    }
    grpc.ready().await?;
    let path = format!("/dctrl.v1.Dctrl/{}", question.method).parse()?;
    let mut answers = match grpc.server_streaming(request, path, Bytes).await {
        Ok(answers) => answers.into_inner(),
        Err(status) => {
            return Ok(Err(
                from_status(&status).with_context(|| status.to_string())?
            ));
        }
    };
    let mut replies = Vec::new();
    while replies.len() < question.most
        && let Some(reply) = answers.message().await?
    {
        replies.push((method.decode)(&reply)?);
    }
    Ok(Ok(replies))
}
