//! Notifies a page when there is something new to see, by server-sent events.

use std::{convert::Infallible, future::Future, time::Duration};

use axum::response::{
    IntoResponse, Response,
    sse::{Event, KeepAlive, Sse},
};
use tokio::sync::{mpsc, watch};
use tokio_stream::{Stream, wrappers::ReceiverStream};

/// Proxies close connections on which nothing comes for a minute.
const ALIVE_EVERY: Duration = Duration::from_secs(15);
/// Some things change without any progress, such as a halt.
const READ_EVERY: Duration = Duration::from_secs(3);

/// Sends a `change` event whenever `read_version` returns a new version, starting from `seen`. It
/// is called each time `progress` changes, and every few seconds. The stream ends when it returns `None`,
/// the page is closed, or `stopped` becomes true.
pub fn changes<P, F>(
    mut progress: watch::Receiver<P>,
    mut stopped: watch::Receiver<bool>,
    mut seen: String,
    read_version: impl Fn() -> F + Send + 'static,
) -> Response
where
    P: Send + Sync + 'static,
    F: Future<Output = Option<String>> + Send,
{
    let (events, stream) = mpsc::channel::<Result<Event, Infallible>>(1);
    tokio::spawn(async move {
        loop {
            // Marked as seen before the read, so that nothing is missed between the two.
            progress.borrow_and_update();
            let Some(now) = read_version().await else {
                return;
            };
            if now != seen {
                seen = now;
                let event = Event::default().event("change").data("new");
                if events.send(Ok(event)).await.is_err() {
                    return;
                }
            }
            tokio::select! {
                changed = progress.changed() => if changed.is_err() { return },
                () = tokio::time::sleep(READ_EVERY) => {}
                () = events.closed() => return,
                _ = stopped.wait_for(|stopped| *stopped) => return,
            }
        }
    });
    stream_of(ReceiverStream::new(stream))
}

/// Turns events into a response that proxies do not buffer.
pub fn stream_of<S>(events: S) -> Response
where
    S: Stream<Item = Result<Event, Infallible>> + Send + 'static,
{
    let alive = KeepAlive::new().interval(ALIVE_EVERY);
    // nginx keeps back what is short, unless it is told not to.
    let unbuffered = [("x-accel-buffering", "no")];
    (unbuffered, Sse::new(events).keep_alive(alive)).into_response()
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use tokio_stream::StreamExt;

    use super::*;

    #[tokio::test]
    async fn a_page_is_notified_of_what_it_does_not_show_yet() {
        let text = Arc::new(Mutex::new("a"));
        let (progress, hears) = watch::channel(());
        let (stop, stopped) = watch::channel(false);
        let read_version = {
            let text = Arc::clone(&text);
            move || std::future::ready(Some((*text.lock().unwrap()).to_owned()))
        };
        let response = changes(hears, stopped, "a".to_owned(), read_version);
        let mut parts = response.into_body().into_data_stream();
        *text.lock().unwrap() = "b";
        progress.send(()).unwrap();
        let part = parts.next().await.unwrap().unwrap();
        assert!(part.starts_with(b"event: change"), "{part:?}");
        *text.lock().unwrap() = "changed without progress";
        assert!(
            parts
                .next()
                .await
                .unwrap()
                .unwrap()
                .starts_with(b"event: change")
        );
        stop.send(true).unwrap();
        assert!(parts.next().await.is_none());
    }
}
