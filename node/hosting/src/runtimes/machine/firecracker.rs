//! Give Firecracker its orders, by its HTTP API.

use std::{fs, io, os::fd::AsRawFd, path::Path};

use axum::http::{Request, header};
use http_body_util::{BodyExt, Limited};
use hyper_util::rt::TokioIo;
use serde_json::{Value, json};
use tokio::{
    net::UnixStream,
    process::Command,
    time::{sleep, timeout},
};

use super::{Trouble, hypervisor::Guest};
use crate::runtimes::limits::{FAULT_BYTES_MAX, HYPERVISOR_TIMEOUT, POLL_INTERVAL_SHORT};

const SOCKET: &str = "api.socket";

pub(super) fn prepare(command: &mut Command, home: &Path) {
    // It does not take the socket that its last run has left.
    let _ = fs::remove_file(home.join(SOCKET));
    command.args(["--api-sock", SOCKET]);
}

pub(super) async fn boot(guest: &Guest, home: &Path) -> Result<(), Trouble> {
    // The path of a socket has 108 bytes at most; this one is short wherever the folder is.
    let folder = fs::File::open(home)?;
    let socket = format!("/proc/self/fd/{}/{SOCKET}", folder.as_raw_fd());
    let size = json!({ "vcpu_count": guest.cores, "mem_size_mib": guest.memory_mib });
    let source = json!({
        "kernel_image_path": guest.kernel.to_string_lossy(),
        "initrd_path": guest.initrd.to_string_lossy(),
        "boot_args": guest.command_line("reboot=k"),
    });
    let start = json!({ "action_type": "InstanceStart" });
    let orders = async {
        put(&socket, "/machine-config", &size).await?;
        put(&socket, "/boot-source", &source).await?;
        put(&socket, "/actions", &start).await
    };
    let given = timeout(HYPERVISOR_TIMEOUT, orders).await;
    given.map_err(io::Error::from)?
}

async fn put(socket: &str, path: &str, order: &Value) -> Result<(), Trouble> {
    let stream = loop {
        match UnixStream::connect(socket).await {
            Ok(stream) => break TokioIo::new(stream),
            Err(_) => sleep(POLL_INTERVAL_SHORT).await,
        }
    };
    let shaken = hyper::client::conn::http1::handshake(stream).await;
    let (mut sender, connection) = shaken.map_err(io::Error::other)?;
    let request = Request::put(path)
        .header(header::HOST, "localhost")
        .header(header::CONTENT_TYPE, "application/json")
        .body(order.to_string())
        .map_err(io::Error::other)?;
    let asking = async move {
        let answer = sender.send_request(request).await;
        let answer = answer.map_err(io::Error::other)?;
        let status = answer.status();
        if status.is_success() {
            return Ok(());
        }
        let body = Limited::new(answer.into_body(), FAULT_BYTES_MAX);
        let body = body.collect().await.map_err(io::Error::other)?.to_bytes();
        let fault: Value = serde_json::from_slice(&body).unwrap_or_default();
        let fault = fault["fault_message"].as_str().unwrap_or(status.as_str());
        Err(Trouble::Refused(fault.to_owned()))
    };
    tokio::join!(asking, connection).0
}
