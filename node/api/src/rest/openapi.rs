//! The OpenAPI 3.1 description, made from the tables of reads and actions and from the `.proto`
//! files, so that it cannot drift from them.

use std::sync::LazyLock;

use axum::{
    body::Bytes,
    response::{IntoResponse, Response},
};
use dctrl_proto::{
    action::{ACTIONS, Description},
    reference::{self, Field, Method},
};
use serde_json::{Map, Value, json};

use super::{ROOT, parameters, reads::READS};

static TEXT: LazyLock<Bytes> = LazyLock::new(|| Bytes::from(document().to_string()));

/// Every status that a refusal may have.
const REFUSALS: [u16; 13] = [
    400, 401, 403, 404, 405, 409, 413, 415, 422, 429, 500, 503, 504,
];

/// A readable summary of one operation.
#[derive(Clone, Debug)]
pub struct Operation {
    /// `GET` or `POST`.
    pub method: &'static str,
    /// The full path, including the root.
    pub path: String,
    /// One sentence or more.
    pub summary: String,
}

/// All operations, in the order of the page.
#[must_use]
pub fn operations() -> Vec<Operation> {
    let methods = reference::methods();
    let summary = |method: &str| {
        methods
            .get(method)
            .map(|known| known.doc.clone())
            .unwrap_or_default()
    };
    let reads = READS.iter().map(|read| Operation {
        method: "GET",
        path: format!("{ROOT}{}", read.path),
        summary: summary(read.method),
    });
    let others = [
        ("GET", "/events", summary("Follow")),
        ("GET", "/inbox", summary("Inbox")),
        ("POST", "/actions", summary("Submit")),
        ("POST", "/texts/encrypt", summary("EncryptTexts")),
        ("POST", "/texts/decrypt", summary("DecryptTexts")),
    ];
    let others = others.map(|(method, path, summary)| Operation {
        method,
        path: format!("{ROOT}{path}"),
        summary,
    });
    let drafts = ACTIONS.iter().map(|action| Operation {
        method: "POST",
        path: format!("{ROOT}/drafts/{}", action.name),
        summary: format!("The bytes to sign: {}", action.summary),
    });
    reads.chain(others).chain(drafts).collect()
}

/// Answers with the description.
pub(super) async fn served() -> Response {
    let kind = [
        ("content-type", "application/json"),
        ("cache-control", "max-age=60"),
    ];
    (kind, TEXT.clone()).into_response()
}

/// The whole description.
#[must_use]
pub fn document() -> Value {
    let mut paths = Map::new();
    let methods = reference::methods();
    let mut schemas = reference::schemas();
    let described = operations();
    for (read, operation) in READS.iter().zip(&described) {
        let reply = &methods[read.method].reply;
        let get = json!({
            "operationId": read.method,
            "summary": operation.summary,
            "parameters": query(&schemas, read.request, read.path),
            "responses": responses(&json!({"$ref": format!("#/components/schemas/{reply}")}), true),
        });
        paths.insert(read.path.to_owned(), json!({"get": get}));
    }
    let follow = "Each event has `told`, what happened, and `frame`, which proves it.";
    for (path, method, opened) in [
        ("/events", "Follow", follow),
        ("/inbox", "Inbox", "Each event is an `InboxItem`."),
    ] {
        paths.insert(
            path.to_owned(),
            json!({"get": events(&schemas, method, &methods[method], opened)}),
        );
    }
    for (path, name) in [
        ("/actions", "Submit"),
        ("/texts/encrypt", "EncryptTexts"),
        ("/texts/decrypt", "DecryptTexts"),
    ] {
        paths.insert(path.to_owned(), json!({"post": post(name, &methods[name])}));
    }
    for action in ACTIONS {
        paths.insert(
            format!("/drafts/{}", action.name),
            json!({"post": draft(action)}),
        );
    }
    schemas.insert("Problem".to_owned(), problem());
    schemas.insert("Draft".to_owned(), drafted());
    let mut document = json!({
        "openapi": "3.1.0",
        "info": {
            "title": "DCTRL",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "State and actions of a federation, as one of its nodes shows them. \
                Bytes are hexadecimal, enums go by name, times are milliseconds since the Unix \
                epoch, amounts satoshi. Whoever shows a token sees what concerns them.",
        },
        "servers": [{"url": ROOT}],
        "paths": {},
        "components": {
            "schemas": {},
            "responses": {"Refused": {
                "description": "It is refused; `rule` says why.",
                "content": {"application/problem+json": {
                    "schema": {"$ref": "#/components/schemas/Problem"},
                }},
            }},
            "securitySchemes": {"token": {
                "type": "http",
                "scheme": "bearer",
                "description": "A PASETO v4.public that the reader's own key has signed; \
                    `dctrl key token` prints one.",
            }},
        },
        "security": [{}, {"token": []}],
    });
    // `json!` would copy them, and they take megabytes.
    document["paths"] = paths.into();
    document["components"]["schemas"] = schemas.into();
    document
}

/// The fields of a request as parameters of its path and query.
fn query(schemas: &Map<String, Value>, request: &str, path: &str) -> Vec<Value> {
    let parameter = |field: &Field| {
        let in_path = path.contains(&format!("{{{}}}", field.name));
        let schema = schemas[request]["properties"][&field.name].clone();
        json!({
            "name": field.name,
            "in": if in_path { "path" } else { "query" },
            "required": in_path,
            "description": field.doc,
            "schema": schema,
        })
    };
    parameters::of(request).iter().map(parameter).collect()
}

/// The answer, and all refusals.
fn responses(schema: &Value, may_be_known: bool) -> Value {
    let mut all = Map::new();
    let content = json!({"application/json": {"schema": schema}});
    all.insert(
        "200".to_owned(),
        json!({"description": "It is so.", "content": content}),
    );
    if may_be_known {
        let same = "Nothing has changed since the answer that `If-None-Match` names.";
        all.insert("304".to_owned(), json!({"description": same}));
    }
    refusals(&mut all);
    Value::Object(all)
}

fn refusals(all: &mut Map<String, Value>) {
    for status in REFUSALS {
        let refused = json!({"$ref": "#/components/responses/Refused"});
        all.insert(status.to_string(), refused);
    }
}

fn events(schemas: &Map<String, Value>, name: &str, method: &Method, opened: &str) -> Value {
    let mut all = Map::new();
    let content = json!({"text/event-stream": {"schema": {"type": "string"}}});
    all.insert(
        "200".to_owned(),
        json!({"description": opened, "content": content}),
    );
    refusals(&mut all);
    json!({
        "operationId": name,
        "summary": format!("{} As server-sent events.", method.doc),
        "parameters": query(schemas, &method.request, ""),
        "responses": all,
    })
}

fn post(name: &str, method: &Method) -> Value {
    let schema = |message: &str| json!({"$ref": format!("#/components/schemas/{message}")});
    let content = json!({"application/json": {"schema": schema(&method.request)}});
    json!({
        "operationId": name,
        "summary": method.doc,
        "requestBody": {"required": true, "content": content},
        "responses": responses(&schema(&method.reply), false),
    })
}

fn draft(action: &Description) -> Value {
    let example: Value = serde_json::from_str(action.example).unwrap_or_default();
    let schema = json!({
        "$ref": format!("#/components/schemas/{}", action.payload),
        // A misspelt field would otherwise count as left out.
        "unevaluatedProperties": false,
    });
    let content = json!({"application/json": {"schema": schema, "example": example}});
    let key = "For 15 minutes the same key gives the same draft.";
    let encrypt =
        "Encrypt the personal texts. This takes a token of the key that is going to sign.";
    json!({
        "operationId": format!("draft {}", action.name),
        "summary": action.summary,
        "description": format!("Signed by: {}.", action.signed_by()),
        "parameters": [{
            "name": "Idempotency-Key", "in": "header", "description": key,
            "schema": {"type": "string", "minLength": 1, "maxLength": 256},
        }, {
            "name": "encrypt", "in": "query", "description": encrypt, "schema": {"type": "boolean"},
        }],
        "requestBody": {"required": true, "content": content},
        "responses": responses(&json!({"$ref": "#/components/schemas/Draft"}), false),
    })
}

fn problem() -> Value {
    json!({
        "type": "object",
        "description": "A refusal, after RFC 9457.",
        "required": ["type", "title", "status", "detail", "code", "rule"],
        "properties": {
            "type": {"type": "string"},
            "title": {"type": "string"},
            "status": {"type": "integer"},
            "detail": {"type": "string", "description": "One sentence for people."},
            "code": {"type": "string", "description": "The same as on gRPC."},
            "rule": {"type": "string", "description": "What refused, such as `slot.stock`."},
            "field": {"type": "string", "description": "What is at fault, if one thing is."},
            "reason": {"type": "string", "description": "The key of `detail`, if it has one."},
            "arguments": {
                "type": "array",
                "description": "The data in `detail`.",
                "items": {"$ref": "#/components/schemas/RefusalArgument"},
            },
        },
    })
}

fn drafted() -> Value {
    let hexadecimal = json!({"type": "string", "pattern": "^([0-9a-f]{2})*$"});
    json!({
        "type": "object",
        "description": "An action that nobody has signed yet.",
        "required": ["body", "sign", "request_id", "expires_at_ms"],
        "properties": {
            "body": hexadecimal,
            "sign": {"type": "string", "description": "What the signer's Ed25519 key signs."},
            "request_id": hexadecimal,
            "expires_at_ms": {"type": "integer"},
            "salts": {"type": "array", "items": hexadecimal, "description": "As in `EncryptTextsReply`."},
        },
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_read_and_every_action_is_described() {
        let document = document();
        let paths = document["paths"].as_object().unwrap();
        assert_eq!(paths.len(), READS.len() + ACTIONS.len() + 5);
        let text = document.to_string();
        for part in text.split("#/components").skip(1) {
            let target = part.split('"').next().unwrap();
            assert!(document["components"].pointer(target).is_some(), "{target}");
        }
        assert_eq!(text.matches("application/problem+json").count(), 1);
        assert!(operations().iter().all(|one| !one.summary.is_empty()));
    }
}
