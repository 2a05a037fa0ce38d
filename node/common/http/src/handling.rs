//! Runs one request's handler so that it holds up no other, and for as long as its upload makes progress.

use std::{
    future::{Future, poll_fn},
    pin::pin,
    time::Duration,
};

use axum::{body::Body, extract::Request};
use http_body_util::BodyExt as _;
use tokio::{
    runtime::{Handle, RuntimeFlavor},
    sync::watch,
    task::block_in_place,
    time::{Instant, sleep_until},
};

use crate::limits::UPLOAD_RATE_MIN;

/// The handler's answer, or nothing if it takes too long. It has `timeout` from the last part of the body
/// on, as long as the body arrives at [`UPLOAD_RATE_MIN`].
pub(crate) async fn answer<F: Future>(
    request: Request,
    timeout: Duration,
    handler: impl FnOnce(Request) -> F,
) -> Option<F::Output> {
    let began = Instant::now();
    let (extend, deadline) = watch::channel(began + timeout);
    let mut bytes = 0;
    let request = request.map(|body| {
        Body::new(body.inspect_frame(move |frame| {
            bytes += frame.data_ref().map_or(0, |data| data.len() as u64);
            let earned = Duration::from_millis(1000 * bytes / UPLOAD_RATE_MIN);
            extend.send_replace(Instant::now().min(began + earned) + timeout);
        }))
    });
    let late = async {
        loop {
            let at = *deadline.borrow();
            sleep_until(at).await;
            if *deadline.borrow() <= at {
                break;
            }
        }
    };
    tokio::select! {
        answer = off_the_workers(handler(request)) => Some(answer),
        () = late => None,
    }
}

/// Gives the async worker's other tasks to another thread during each step of `work`. So a handler may
/// parse, compute or read the disk wherever it likes, and no handler can forget to make way.
async fn off_the_workers<F: Future>(work: F) -> F::Output {
    let mut work = pin!(work);
    match Handle::current().runtime_flavor() {
        RuntimeFlavor::CurrentThread => work.await,
        _ => poll_fn(|context| block_in_place(|| work.as_mut().poll(context))).await,
    }
}
