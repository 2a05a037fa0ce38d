//! What happens, as server-sent events.

use std::{convert::Infallible, sync::Arc};

use axum::{
    Extension,
    extract::{RawQuery, State},
    http::HeaderMap,
    response::{Response, sse::Event},
};
use dctrl_http::{Client, live};
use dctrl_proto::status::from_status;
use dctrl_proto::v1::{
    BusBody, BusFrame, FollowRequest, InboxRequest, Refusal, RefusalCode, dctrl_server::Dctrl,
};
use prost::Message;
use serde_json::json;
use tokio_stream::StreamExt;
use tonic::{Request, Status};

use super::{http, metadata, parameters, problem::problem, reads::shown};
use crate::{refusal::wrong_field, service::Service};

/// Follows topics from a position on. A client that comes back names the last event it
/// has had, as browsers do by themselves.
pub(super) async fn follow(
    State(service): State<Arc<Service>>,
    RawQuery(query): RawQuery,
    client: Option<Extension<Client>>,
    headers: HeaderMap,
) -> Response {
    let client = client.map(|Extension(client)| client).unwrap_or_default();
    let Some(ticket) = service.streams().enter(client.0) else {
        let message = "Too many streams are open; end one, or ask another node.";
        let refusal = Refusal::rule(RefusalCode::Exhausted, "follow.streams", message);
        return http::refused(&refusal);
    };
    let wanted = match wanted(&headers, query.as_deref()) {
        Ok(wanted) => wanted,
        Err(refusal) => return http::refused(&refusal),
    };
    let mut request = Request::new(wanted);
    *request.metadata_mut() = metadata(&headers);
    match service.follow(request).await {
        Ok(frames) => {
            let events = frames
                .into_inner()
                .map(|frame| Ok::<_, Infallible>(event(frame)));
            // Held as long as the stream goes on.
            let events = events.map(move |event| {
                let _held = &ticket;
                event
            });
            live::stream_of(events)
        }
        Err(status) => problem(&status),
    }
}

/// An inbox. Each event is an `InboxItem`, and its id the cursor.
pub(super) async fn inbox(
    State(service): State<Arc<Service>>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Response {
    let asked = parameters::message("InboxRequest", Vec::new(), query.as_deref()).map(
        |mut asked: InboxRequest| {
            if let Some(last) = headers.get("last-event-id").filter(|last| !last.is_empty()) {
                asked.after = String::from_utf8_lossy(last.as_bytes()).into_owned();
            }
            asked
        },
    );
    let opened = async { service.inbox(shown(metadata(&headers), asked)?).await };
    match opened.await {
        Ok(items) => live::stream_of(items.into_inner().map(|item| {
            Ok(item.map_or_else(
                |status| end(&status),
                |item| {
                    Event::default()
                        .id(&item.cursor)
                        .data(json!(item).to_string())
                },
            ))
        })),
        Err(status) => problem(&status),
    }
}

fn end(status: &Status) -> Event {
    let rule = from_status(status).map(|refusal| refusal.rule);
    Event::default()
        .event("end")
        .data(json!({"detail": status.message(), "rule": rule}).to_string())
}

fn wanted(headers: &HeaderMap, query: Option<&str>) -> Result<FollowRequest, Refusal> {
    let mut wanted: FollowRequest = parameters::message("FollowRequest", Vec::new(), query)?;
    if let Some(last) = headers.get("last-event-id") {
        let position = last.to_str().ok().and_then(|text| text.split_once('.'));
        let position =
            position.and_then(|(height, sub)| Some((height.parse().ok()?, sub.parse().ok()?)));
        (wanted.after_height, wanted.after_sub_index) = position.ok_or_else(|| {
            let message = "An event's id is HEIGHT.NUMBER.";
            wrong_field("events.id", "Last-Event-ID", message)
        })?;
    }
    Ok(wanted)
}

/// The frame's event, and the frame itself, by whose certificate a program that does
/// not trust the node can check it.
fn event(frame: Result<BusFrame, Status>) -> Event {
    let frame = match frame {
        Ok(frame) => frame,
        Err(status) => return end(&status),
    };
    let body = BusBody::decode(frame.body.as_slice()).unwrap_or_default();
    Event::default()
        .id(format!("{}.{}", body.height, body.sub_index))
        .data(json!({"told": body.with_words(), "frame": frame}).to_string())
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn who_comes_back_goes_on_behind_the_last_event() {
        let mut headers = HeaderMap::new();
        let from = |headers: &HeaderMap| wanted(headers, Some("topics=price.&after_height=3"));
        assert_eq!(from(&headers).unwrap().after_height, 3);
        headers.insert("last-event-id", HeaderValue::from_static("17.4"));
        let later = from(&headers).unwrap();
        assert_eq!((later.after_height, later.after_sub_index), (17, 4));
        headers.insert("last-event-id", HeaderValue::from_static("x"));
        assert_eq!(from(&headers).unwrap_err().rule, "events.id");
    }
}
