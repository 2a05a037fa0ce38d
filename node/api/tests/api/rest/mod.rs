//! The same service over HTTP and JSON.

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{HeaderMap, Method, Request, StatusCode, header},
};
use dctrl_api::{Access, Service, rest};
use serde_json::{Value, json};
use tokio::sync::watch;
use tower_service::Service as _;

use crate::support::TestNode;

/// An answer: status, headers, and what stands in it.
struct Answer(StatusCode, HeaderMap, Value);

struct Api {
    routes: Router,
    _running: watch::Sender<bool>,
}

impl Api {
    fn of(node: &TestNode) -> Self {
        let (running, stopped) = watch::channel(false);
        let service = Service::new(node.gateway(), Access::Public, stopped);
        Self {
            routes: rest::router(Arc::new(service)),
            _running: running,
        }
    }

    async fn ask(&self, request: Request<Body>) -> Answer {
        let answer = self.routes.clone().call(request).await.unwrap();
        let (head, body) = answer.into_parts();
        let bytes = axum::body::to_bytes(body, 1 << 20).await.unwrap();
        let value = serde_json::from_slice(&bytes).unwrap_or_default();
        Answer(head.status, head.headers, value)
    }

    async fn get(&self, path: &str) -> Answer {
        self.ask(Request::get(path).body(Body::empty()).unwrap())
            .await
    }

    async fn post(&self, path: &str, body: &Value) -> Answer {
        let request = Request::post(path).header(header::CONTENT_TYPE, "application/json");
        self.ask(request.body(body.to_string().into()).unwrap())
            .await
    }
}

#[tokio::test]
async fn what_is_asked_wrongly_is_answered_in_the_words_of_http() {
    let node = TestNode::start().await;
    let api = Api::of(&node);
    let Answer(status, _, problem) = api.get("/api/v1/products?limit=many").await;
    assert_eq!((status.as_u16(), &problem["field"]), (400, &json!("limit")));
    let Answer(status, headers, _) = api.get("/api/v1/members").await;
    assert_eq!(status, StatusCode::UNAUTHORIZED);
    assert!(headers.contains_key(header::WWW_AUTHENTICATE));
    let Answer(status, _, problem) = api.get("/api/v1/vends/v0").await;
    assert_eq!(
        (status.as_u16(), &problem["code"]),
        (404, &json!("NOTFOUND"))
    );

    let put = Request::builder()
        .method(Method::PUT)
        .uri("/api/v1/actions");
    let Answer(status, headers, _) = api.ask(put.body(Body::empty()).unwrap()).await;
    assert_eq!(
        (status.as_u16(), &headers[header::ALLOW]),
        (405, &"POST".parse().unwrap())
    );
    let text = Request::post("/api/v1/actions").header(header::CONTENT_TYPE, "text/plain");
    let Answer(status, _, _) = api.ask(text.body("x".into()).unwrap()).await;
    assert_eq!(status, StatusCode::UNSUPPORTED_MEDIA_TYPE);
    let long = json!("x".repeat(300 * 1024));
    let Answer(status, _, _) = api.post("/api/v1/actions", &long).await;
    assert_eq!(status, StatusCode::PAYLOAD_TOO_LARGE);
    let wrong = json!({"action": {"body": 7}});
    let Answer(status, _, problem) = api.post("/api/v1/actions", &wrong).await;
    assert_eq!(
        (status.as_u16(), &problem["field"]),
        (400, &json!("action.body"))
    );
}

#[tokio::test]
async fn a_program_without_protobuf_signs_a_draft_and_hands_it_in() {
    let node = TestNode::start().await;
    let api = Api::of(&node);
    let product = json!({"product": {"id": "mate", "name": "Mate", "price": {"price_sats": 5}}});
    let Answer(status, _, draft) = api.post("/api/v1/drafts/product.set", &product).await;
    assert_eq!(status, StatusCode::OK, "{draft}");
    let signed = hex::decode(draft["sign"].as_str().unwrap()).unwrap();
    let action = json!({
        "body": draft["body"],
        "key": hex::encode(node.operator.public_key()),
        "signature": hex::encode(node.operator.sign(&signed)),
    });
    let taken = json!({"action": action, "wait_for": "Received"});
    let Answer(status, _, reply) = api.post("/api/v1/actions", &taken).await;
    assert_eq!(
        (status, &reply["stage"]),
        (StatusCode::OK, &json!("Received")),
        "{reply}"
    );
    node.order();
    let Answer(_, _, products) = api.get("/api/v1/products").await;
    assert_eq!(products["products"][0]["price"], json!({"price_sats": 5}));
}

#[tokio::test]
async fn every_path_of_the_description_is_answered() {
    let node = TestNode::start().await;
    let api = Api::of(&node);
    let Answer(_, _, described) = api.get("/api/v1/openapi.json").await;
    let paths = described["paths"].as_object().unwrap().iter();
    // A stream has no end.
    for (path, methods) in paths.filter(|(path, _)| *path != "/events") {
        let path = format!("/api/v1{}", path.replace(['{', '}'], ""));
        for method in methods.as_object().unwrap().keys() {
            let method = Method::from_bytes(method.to_uppercase().as_bytes()).unwrap();
            let asked = Request::builder()
                .method(method)
                .uri(&path)
                .body(Body::empty());
            let Answer(status, _, problem) = api.ask(asked.unwrap()).await;
            assert_ne!(status, StatusCode::METHOD_NOT_ALLOWED, "{path}");
            assert_ne!(problem["rule"], "http.path", "{path}");
        }
    }
}
