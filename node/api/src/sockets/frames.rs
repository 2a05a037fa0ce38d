//! TLS frames: each message is prefixed with its length as a big-endian u32.

use std::{io, sync::Arc};

use dctrl_http::{Endpoint, Http, HttpError, Stream, serve_streams};
use tokio::io::AsyncWriteExt;
use tokio_stream::StreamExt;
use tokio_util::codec::{FramedRead, LengthDelimitedCodec, LengthDelimitedCodecError};

use super::{
    CALL_BYTES_MAX, End, Shared, Wire,
    coding::{Answer, Call},
    session,
};
use crate::{Service, watched::Watched};

/// What an idle connection keeps for reading.
const BUFFER_BYTES: usize = 1024;

/// Listens until the service stops.
///
/// # Errors
/// If the address cannot be bound, or the TLS files cannot be used.
pub fn serve_frames(endpoint: &Endpoint, service: Arc<Service>) -> Result<Http, HttpError> {
    let (mut stopped, shared) = (service.stopped(), Shared::new(service));
    let talk = move |stream, client| {
        let codec = LengthDelimitedCodec::builder()
            .max_frame_length(CALL_BYTES_MAX)
            .new_codec();
        let wire = Frames(FramedRead::with_capacity(
            shared.watch(stream, client),
            codec,
            BUFFER_BYTES,
        ));
        session::run(Arc::clone(&shared), client, wire)
    };
    // A dropped sender asks for the same.
    let shutdown = async move { drop(stopped.wait_for(|stopped| *stopped).await) };
    let served = serve_streams(endpoint, talk, shutdown)?;
    tracing::info!(address = %served.address(), tls = endpoint.tls.is_some(), "frames listen");
    Ok(served)
}

struct Frames(FramedRead<Watched<Box<dyn Stream>>, LengthDelimitedCodec>);

impl Wire for Frames {
    async fn receive(&mut self) -> Result<Call, End> {
        let frame = self.0.next().await.ok_or(End::Gone)?.map_err(|error| {
            let is_length = error
                .get_ref()
                .is_some_and(|inner| inner.is::<LengthDelimitedCodecError>());
            if is_length {
                End::TooLong
            } else {
                End::of(&error)
            }
        })?;
        self.0.get_mut().took_message();
        Call::binary(&frame)
    }

    async fn send(&mut self, answer: Answer) -> io::Result<()> {
        let bytes = answer.binary();
        let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
        let stream = self.0.get_mut();
        stream
            .write_all(&[&length.to_be_bytes()[..], &bytes].concat())
            .await?;
        stream.flush().await
    }

    async fn ping(&mut self) -> io::Result<()> {
        Ok(())
    }

    async fn close(&mut self, _: Option<u16>, _: &str) -> &mut Watched<Box<dyn Stream>> {
        self.0.get_mut()
    }
}
