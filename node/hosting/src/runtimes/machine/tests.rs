//! Firecracker against a stand-in: a script is its process, and the test answers on its socket.

use std::{
    fs,
    os::{fd::AsRawFd, unix::fs::PermissionsExt},
    path::Path,
    process::Command,
    time::Duration,
};

use axum::{
    Json, Router,
    http::{StatusCode, Uri},
    response::IntoResponse,
    routing::put,
};
use serde_json::{Value, json};
use tokio::{net::UnixListener, sync::mpsc, time::sleep};

use crate::runtimes::{Health, Runtimes, Sandbox, Settings, Spec, roster::Roster};

/// Its console gives back what is typed.
const STAND_IN: &str = r#"#!/bin/sh
[ "$1" = --version ] && exit
[ "$*" = "--api-sock api.socket" ] && [ ! -e api.socket ] && touch started && exec cat
"#;

async fn eventually<T>(mut ask: impl FnMut() -> Option<T>) -> T {
    for _ in 0..6000 {
        match ask() {
            Some(answer) => return answer,
            None => sleep(Duration::from_millis(10)).await,
        }
    }
    panic!("it did not come about");
}

fn node(folder: &Path, kvm: &str) -> Runtimes {
    let program = folder.join("firecracker");
    fs::write(folder.join("script"), STAND_IN).unwrap();
    fs::set_permissions(folder.join("script"), fs::Permissions::from_mode(0o755)).unwrap();
    // A file that this process had open might be busy when it is to run.
    let copied = Command::new("cp")
        .arg(folder.join("script"))
        .arg(&program)
        .status();
    assert!(copied.unwrap().success());
    let settings = Settings {
        firecracker: Some(program),
        qemu: Some(folder.join("none")),
        ..Settings::default()
    };
    let deep = folder.join("deep".repeat(30));
    let node = Runtimes(Roster::start(
        settings,
        deep,
        "one".into(),
        folder.join(kvm),
    ));
    node.want(vec![Spec {
        name: "a/vm".to_owned(),
        revision: 1,
        memory_mib: 64,
        cpu_percent: 150,
        sandbox: Sandbox::Machine {
            kernel: "/k".into(),
            initrd: "/i".into(),
            arguments: "a=\"b\"".to_owned(),
            life_s: 0,
        },
    }]);
    node
}

/// Answers for the next process that starts, refusing the order at `refused`; what it is ordered.
async fn answer(node: &Runtimes, refused: &'static str) -> mpsc::Receiver<(String, Value)> {
    let home = node.0.hall.home(&node.0.admitted("a/vm").unwrap());
    eventually(|| fs::remove_file(home.join("started")).ok()).await;
    let home = fs::File::open(home).unwrap();
    let socket = UnixListener::bind(format!("/proc/self/fd/{}/api.socket", home.as_raw_fd()));
    let (tell, orders) = mpsc::channel(8);
    let take = async move |uri: Uri, Json(order): Json<Value>| {
        tell.send((uri.to_string(), order)).await.unwrap();
        if uri == refused {
            let fault = Json(json!({ "fault_message": "no such kernel" }));
            return (StatusCode::BAD_REQUEST, fault).into_response();
        }
        StatusCode::NO_CONTENT.into_response()
    };
    let routes = Router::new().route("/{order}", put(take));
    tokio::spawn(async { axum::serve(socket.unwrap(), routes).await });
    orders
}

async fn words(node: &Runtimes, health: Health) -> String {
    let condition = || node.conditions().remove("a/vm");
    (eventually(|| condition().filter(|it| it.health == health)).await).words
}

#[tokio::test]
async fn firecracker_is_given_no_device_and_is_started_again_after_a_refusal() {
    let folder = tempfile::tempdir().unwrap();
    let node = node(folder.path(), "script");
    let _refused = answer(&node, "/boot-source").await;
    let refusal = words(&node, Health::Failing).await;
    assert_eq!(refusal, "Firecracker refuses it: no such kernel");

    let mut orders = answer(&node, "/nothing").await;
    words(&node, Health::Healthy).await;
    let orders: Vec<_> = std::iter::from_fn(|| orders.try_recv().ok()).collect();
    let arguments = "console=ttyS0 panic=-1 reboot=k a=\"b\"";
    let expected = json!([
        ["/machine-config", { "vcpu_count": 2, "mem_size_mib": 64 }],
        ["/boot-source", { "kernel_image_path": "/k", "initrd_path": "/i", "boot_args": arguments }],
        ["/actions", { "action_type": "InstanceStart" }],
    ]);
    assert_eq!(json!(orders), expected);

    let mut console = node.console("a/vm").unwrap();
    console.input.send("~".into()).await.unwrap();
    while !console.output.recv().await.unwrap().ends_with(b"~") {}
    node.stop().await;
}

#[tokio::test]
async fn firecracker_without_kvm_is_unavailable_and_says_why() {
    let folder = tempfile::tempdir().unwrap();
    let why = words(&node(folder.path(), "none"), Health::Unavailable).await;
    assert!(why.starts_with("Firecracker needs KVM"), "{why}");
}
