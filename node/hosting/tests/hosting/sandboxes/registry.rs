//! A registry with one image, for the engine to pull from.

use std::{collections::BTreeMap, fs, path::Path, process::Command, sync::Arc};

use axum::{
    Router,
    http::{StatusCode, Uri},
    response::IntoResponse,
};
use serde_json::json;
use tokio::net::TcpListener;

use crate::fixtures::Engine;

const MANIFEST: &str = "application/vnd.docker.distribution.manifest.v2+json";

/// Serves busybox as `club/tool`; the registry's address, and the digest.
pub(crate) async fn serve(engine: &Engine, folder: &Path) -> (String, String) {
    let mut blobs = BTreeMap::new();
    let mut add = |kind: &str, bytes: Vec<u8>| {
        fs::write(folder.join("blob"), &bytes).unwrap();
        let sum = Command::new("sha256sum").arg(folder.join("blob")).output();
        let digest = format!(
            "sha256:{}",
            str::from_utf8(&sum.unwrap().stdout[..64]).unwrap()
        );
        let described = json!({ "mediaType": kind, "size": bytes.len(), "digest": digest });
        blobs.insert(digest, bytes);
        described
    };
    let files = fs::read(engine.archive()).unwrap();
    let layer = add("application/vnd.docker.image.rootfs.diff.tar", files);
    let rootfs = json!({ "type": "layers", "diff_ids": [layer["digest"]] });
    let architecture = engine
        .docker(&["version", "-f", "{{.Server.Arch}}"])
        .unwrap();
    let config =
        json!({ "os": "linux", "architecture": architecture, "config": {}, "rootfs": rootfs });
    let config = add(
        "application/vnd.docker.container.image.v1+json",
        config.to_string().into(),
    );
    let manifest =
        json!({ "schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": [layer] });
    let manifest = add(MANIFEST, manifest.to_string().into());

    let blobs = Arc::new(blobs);
    let routes = Router::new().fallback(async move |uri: Uri| {
        match blobs.get(uri.path().rsplit('/').next().unwrap()) {
            Some(blob) => ([("content-type", MANIFEST)], blob.clone()).into_response(),
            None if uri.path() == "/v2/" => StatusCode::OK.into_response(),
            None => StatusCode::NOT_FOUND.into_response(),
        }
    });
    let listener = TcpListener::bind((engine.outside().unwrap(), 0))
        .await
        .unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async { axum::serve(listener, routes).await });
    (address, manifest["digest"].as_str().unwrap().to_owned())
}
