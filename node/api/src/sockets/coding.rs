//! Calls and answers, as protobuf or as JSON.

use std::collections::BTreeMap;

use dctrl_proto::v1::{BusBody, BusFrame, Refusal, SocketAnswer, SocketCall};
use prost::Message;
use serde::{
    Deserialize, Serialize,
    de::{DeserializeOwned, IgnoredAny},
};
use serde_json::value::{RawValue, to_raw_value};

use super::End;
use crate::{refusal::wrong_field, rest::parameters};

/// A request or a reply. A reply is written as its request was.
pub(crate) enum Body {
    Binary(Vec<u8>),
    /// As text: a tree of it may take a hundred times its length.
    Json(Option<Box<RawValue>>),
}

impl Body {
    /// The request that is called `name`.
    pub(crate) fn read<T: Message + Default + DeserializeOwned>(
        &self,
        name: &str,
    ) -> Result<T, Refusal> {
        let wrong = |field: &str, why: String| {
            wrong_field(
                "socket.request",
                field,
                format!("This is no {name}: {why:.200}."),
            )
        };
        match self {
            Self::Binary(bytes) => {
                T::decode(bytes.as_slice()).map_err(|error| wrong("", error.to_string()))
            }
            Self::Json(None) => Ok(T::default()),
            Self::Json(Some(text)) => {
                let fields: BTreeMap<String, IgnoredAny> = serde_json::from_str(text.get())
                    .map_err(|_| wrong("", "it is no object".to_owned()))?;
                // A misspelt field would otherwise count as left out.
                let is_known =
                    |key: &&String| parameters::of(name).iter().any(|field| field.name == **key);
                if let Some(key) = fields.keys().find(|key| !is_known(key)) {
                    return Err(wrong(
                        &format!("{key:.64}"),
                        "it has no such field".to_owned(),
                    ));
                }
                serde_path_to_error::deserialize(&mut serde_json::Deserializer::from_str(
                    text.get(),
                ))
                .map_err(|error| wrong(&error.path().to_string(), error.inner().to_string()))
            }
        }
    }

    pub(crate) fn reply<T: Message + Serialize>(&self, reply: &T) -> Self {
        match self {
            Self::Binary(_) => Self::Binary(reply.encode_to_vec()),
            Self::Json(_) => Self::Json(to_raw_value(reply).ok()),
        }
    }

    /// A JSON client cannot read a frame's bytes, so it also gets the decoded event.
    pub(super) fn frame(&self, frame: &BusFrame) -> Self {
        #[derive(Serialize)]
        struct Decoded<'f> {
            #[serde(flatten)]
            frame: &'f BusFrame,
            told: BusBody,
        }
        let Self::Json(_) = self else {
            return self.reply(frame);
        };
        let told = BusBody::decode(frame.body.as_slice()).unwrap_or_default();
        let told = told.with_words();
        Self::Json(to_raw_value(&Decoded { frame, told }).ok())
    }
}

/// A `SocketCall`.
pub(super) struct Call {
    pub(super) id: u64,
    pub(super) method: String,
    pub(super) request: Body,
    pub(super) token: String,
    pub(super) timeout_ms: u32,
    pub(super) cancel: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct JsonCall {
    id: u64,
    method: String,
    request: Option<Box<RawValue>>,
    token: Option<String>,
    timeout_ms: u32,
    cancel: bool,
}

impl Call {
    pub(super) fn binary(bytes: &[u8]) -> Result<Self, End> {
        let SocketCall {
            id,
            method,
            request,
            token,
            timeout_ms,
            cancel,
        } = SocketCall::decode(bytes).map_err(|error| End::Malformed(error.to_string()))?;
        Ok(Self {
            id,
            method,
            request: Body::Binary(request),
            token,
            timeout_ms,
            cancel,
        })
    }

    pub(super) fn json(text: &str) -> Result<Self, End> {
        let JsonCall {
            id,
            method,
            request,
            token,
            timeout_ms,
            cancel,
        } = serde_json::from_str(text).map_err(|error| End::Malformed(error.to_string()))?;
        Ok(Self {
            id,
            method,
            request: Body::Json(request),
            token: token.unwrap_or_default(),
            timeout_ms,
            cancel,
        })
    }
}

/// A `SocketAnswer`.
pub(super) struct Answer {
    pub(super) id: u64,
    pub(super) said: Result<Option<Body>, Refusal>,
    pub(super) more: bool,
}

impl Answer {
    pub(super) fn refused(id: u64, refusal: Refusal) -> Self {
        Self {
            id,
            said: Err(refusal),
            more: false,
        }
    }

    pub(super) fn binary(self) -> Vec<u8> {
        let mut answer = SocketAnswer {
            id: self.id,
            more: self.more,
            ..SocketAnswer::default()
        };
        match self.said {
            Ok(Some(Body::Binary(reply))) => answer.reply = reply,
            Ok(_) => {}
            Err(refusal) => answer.refusal = Some(refusal),
        }
        answer.encode_to_vec()
    }

    pub(super) fn json(self) -> String {
        let said = match self.said {
            Ok(Some(Body::Json(Some(reply)))) => format!(r#","reply":{reply}"#),
            Ok(_) => String::new(),
            Err(refusal) => format!(r#","refusal":{}"#, serde_json::json!(refusal)),
        };
        format!(r#"{{"id":{},"more":{}{said}}}"#, self.id, self.more)
    }
}
