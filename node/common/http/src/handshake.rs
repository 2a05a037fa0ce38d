//! Handshakes of TLS, on one thread that gives way: each costs a signature and anybody can ask for
//! one, so they must not stand between callers who are in and their answers.

use std::{future::pending, io, sync::LazyLock, thread, time::Duration};

use rustix::process::{getpriority_process, setpriority_process};
use tokio::runtime::{Builder, Handle};
use tokio_rustls::{TlsAcceptor, server::TlsStream};

use crate::Admitted;

/// It still gets a tenth of a busy core.
const NICENESS: i32 = 10;

/// Nothing if the system gives no thread.
static APART: LazyLock<Option<Handle>> = LazyLock::new(|| {
    let runtime = Builder::new_current_thread().enable_time().build().ok()?;
    let handle = runtime.handle().clone();
    let work = move || {
        // On Linux a priority is one thread's.
        let _ = getpriority_process(None).and_then(|own| setpriority_process(None, own + NICENESS));
        runtime.block_on(pending::<()>());
    };
    thread::Builder::new()
        .name("handshakes".to_owned())
        .spawn(work)
        .ok()?;
    Some(handle)
});

pub(crate) async fn accept(
    tls: &TlsAcceptor,
    stream: Admitted,
    timeout: Duration,
) -> io::Result<Box<TlsStream<Admitted>>> {
    let tls = tls.clone();
    let shake = async move {
        Ok(Box::new(
            tokio::time::timeout(timeout, tls.accept(stream)).await??,
        ))
    };
    APART
        .clone()
        .unwrap_or_else(Handle::current)
        .spawn(shake)
        .await?
}
