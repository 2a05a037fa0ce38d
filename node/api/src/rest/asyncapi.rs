//! The AsyncAPI 3.0 description of sockets, bus and webhooks, made from the `.proto` files and the
//! ledger's table of topics.

use std::sync::LazyLock;

use axum::{
    body::Bytes,
    response::{IntoResponse, Response},
};
use dctrl_ledger::audience;
use dctrl_proto::reference::{self, Method};
use serde_json::{Map, Value, json};

use crate::sockets::{BINARY, JSON, PATH};

static TEXT: LazyLock<Bytes> = LazyLock::new(|| Bytes::from(document().to_string()));

const PROTOBUF: &str = "application/x-protobuf";

/// Answers with the description.
pub(super) async fn served() -> Response {
    (
        [
            ("content-type", "application/json"),
            ("cache-control", "max-age=60"),
        ],
        TEXT.clone(),
    )
        .into_response()
}

fn to(target: impl std::fmt::Display) -> Value {
    json!({"$ref": format!("#/{target}")})
}

fn schema(name: &str) -> Value {
    to(format_args!("components/schemas/{name}"))
}

#[derive(Default)]
struct Parts {
    channels: Map<String, Value>,
    operations: Map<String, Value>,
}

/// The whole description.
#[must_use]
pub fn document() -> Value {
    let mut parts = Parts::default();
    parts.socket();
    parts.frames();
    parts.bus();
    parts.webhook();
    let server = |protocol: &str, what: &str| {
        json!({
            "host": "{host}", "protocol": protocol, "variables": {"host": {"description": what}},
        })
    };
    let mut document = json!({
        "asyncapi": "3.0.0",
        "info": {
            "title": "DCTRL",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "What a node says by itself, and over connections that stay open. \
                Schemas show messages as JSON; in protobuf they are those of the `.proto` files.",
        },
        "defaultContentType": "application/json",
        "servers": {
            "pages": server("wss", "The node's `web.listen`."),
            "frames": server("tls", "The node's `frames.listen`."),
            "bus": server("zeromq", "The node's `bus_endpoint` in the roster; with CURVE."),
            "receiver": server("https", "Of the webhook's URL."),
        },
        "channels": parts.channels,
        "operations": parts.operations,
    });
    // `json!` would copy them, and they take megabytes.
    document["components"]["schemas"] = reference::schemas().into();
    document
}

impl Parts {
    /// The node receives one message, and sends the other.
    fn exchange(&mut self, name: &str, summary: &str, channel: &str, [call, answer]: [&str; 2]) {
        let message = |name| [to(format_args!("channels/{channel}/messages/{name}"))];
        let target = to(format_args!("channels/{channel}"));
        let operation = json!({
            "action": "receive", "summary": summary, "channel": target, "messages": message(call),
            "reply": {"channel": target, "messages": message(answer)},
        });
        self.operations.insert(name.to_owned(), operation);
    }

    /// A channel on which the node sends.
    fn publish(&mut self, name: &str, channel: Value) {
        let operation = json!({"action": "send", "channel": to(format_args!("channels/{name}"))});
        self.operations.insert(name.to_owned(), operation);
        self.channels.insert(name.to_owned(), channel);
    }

    fn socket(&mut self) {
        let mut methods = reference::methods();
        let ping = Method {
            doc: "A sign of life.".to_owned(),
            request: String::new(),
            reply: String::new(),
            streams: false,
        };
        methods.insert("Ping".to_owned(), ping);
        let mut messages = Map::new();
        for (name, method) in &methods {
            let (call, answer) = (format!("{name}Call"), format!("{name}Answer"));
            self.exchange(name, &method.doc, "socket", [&call, &answer]);
            messages.insert(call, call_of(name, method));
            messages.insert(answer, answer_of(method));
        }
        let properties = json!({"id": {"type": "integer"}, "cancel": {"const": true}});
        messages.insert("Cancel".to_owned(), json!({"payload": {"type": "object", "required": ["id", "cancel"], "properties": properties}}));
        self.exchange(
            "Cancel",
            "Ends an open call, with `call.cancelled`.",
            "socket",
            ["Cancel", "PingAnswer"],
        );
        let description = format!(
            "The subprotocol `{JSON}`. With `{BINARY}` the messages are those of the channel `frames`."
        );
        let channel = json!({"address": PATH, "servers": [to("servers/pages")], "description": description, "messages": messages});
        self.channels.insert("socket".to_owned(), channel);
    }

    fn frames(&mut self) {
        let message = |name| json!({"contentType": PROTOBUF, "payload": schema(name)});
        let channel = json!({
            "servers": [to("servers/frames")],
            "description": "Each message stands behind its length, in four bytes, the highest first.",
            "messages": {"SocketCall": message("SocketCall"), "SocketAnswer": message("SocketAnswer")},
        });
        self.channels.insert("frames".to_owned(), channel);
        self.exchange(
            "frames",
            "Any method of the channel `socket`.",
            "frames",
            ["SocketCall", "SocketAnswer"],
        );
    }

    fn bus(&mut self) {
        for (topic, who) in audience::described() {
            let mut channel = json!({
                "address": topic,
                "servers": [to("servers/bus")],
                "description": format!("Part 0 is the topic and a zero byte. `Follow` shows it to {who}."),
                "messages": {"BusFrame": {"contentType": PROTOBUF, "payload": schema("BusFrame")}},
            });
            if topic.ends_with('.') {
                channel["address"] = format!("{topic}{{whose}}").into();
                channel["parameters"] =
                    json!({"whose": {"description": "An id, and for some what it is about."}});
            }
            self.publish(&format!("bus.{}", topic.trim_end_matches('.')), channel);
        }
    }

    fn webhook(&mut self) {
        let text = |what: &str| json!({"type": "string", "description": what});
        let headers = json!({
            "webhook-id": text("The same at each try."),
            "webhook-timestamp": text("Of this try, in seconds since 1970."),
            "webhook-signature": text("`v1,` and the HMAC-SHA256 of `ID.TIMESTAMP.BODY`, in Base64."),
        });
        let body = json!({
            "type": text("The name of the event in `data`, such as `vend`."),
            "timestamp": {"type": "string", "format": "date-time"},
            "data": schema("BusBody"),
            "frame": schema("BusFrame"),
        });
        let channel = json!({
            "servers": [to("servers/receiver")],
            "description": "A POST after Standard Webhooks.",
            "messages": {"Event": {
                "headers": {"type": "object", "properties": headers},
                "payload": {"type": "object", "properties": body},
            }},
        });
        self.publish("webhook", channel);
    }
}

fn message(mut properties: Value, field: &str, name: &str, required: &[&str]) -> Value {
    properties["id"] = json!({"type": "integer", "minimum": 1});
    if !name.is_empty() {
        properties[field] = schema(name);
    }
    json!({
        "correlationId": {"location": "$message.payload#/id"},
        "payload": {"type": "object", "required": required, "properties": properties},
    })
}

fn call_of(name: &str, method: &Method) -> Value {
    let properties = json!({"method": {"const": name}, "token": {"type": "string"}, "timeout_ms": {"type": "integer"}});
    message(properties, "request", &method.request, &["id", "method"])
}

fn answer_of(method: &Method) -> Value {
    let more = if method.streams {
        json!({"type": "boolean"})
    } else {
        json!({"const": false})
    };
    message(
        json!({"more": more, "refusal": schema("Refusal")}),
        "reply",
        &method.reply,
        &["id", "more"],
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_method_and_topic_is_described_and_every_reference_leads_somewhere() {
        let document = document();
        for part in document.to_string().split(r##""$ref":"#"##).skip(1) {
            let target = part.split('"').next().unwrap();
            assert!(document.pointer(target).is_some(), "{target}");
        }
        let operations = document["operations"].as_object().unwrap();
        assert_eq!(
            operations.len(),
            reference::methods().len() + audience::described().len() + 4
        );
        assert_eq!(document["channels"]["bus.vend"]["address"], "vend.{whose}");
    }
}
