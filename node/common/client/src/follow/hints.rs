//! Waits for a node's hints. They carry no certificate and no content, and only say where to look.

use dctrl_proto::topic;

use super::{Bell, NodeEndpoint, Waker, socket};

/// A subscription to one kind of hint, which reconnects by itself.
pub struct Hints {
    socket: zmq::Socket,
    bell: Bell,
}

impl Hints {
    /// Subscribes to `topic` at one node.
    ///
    /// # Errors
    /// If the endpoint is malformed, or the process has too many open files.
    pub fn subscribe(
        context: &zmq::Context,
        node: &NodeEndpoint,
        curve_secret: &[u8; 32],
        topic: &str,
    ) -> std::io::Result<Self> {
        let socket = socket::connect(
            context,
            zmq::SUB,
            &node.bus,
            &node.curve_public,
            curve_secret,
        )?;
        socket.set_subscribe(&topic::wire(topic))?;
        Ok(Self {
            socket,
            bell: Bell::new()?,
        })
    }

    /// Ends a wait from another thread.
    #[must_use]
    pub fn waker(&self) -> Waker {
        self.bell.waker()
    }

    /// Waits for a hint or the waker, and returns whether a hint has come.
    #[must_use]
    pub fn wait(&self) -> bool {
        let mut items = [self.socket.as_poll_item(zmq::POLLIN), self.bell.poll_item()];
        zmq::poll(&mut items, -1).is_ok()
            && !self.bell.take()
            && self.socket.recv_multipart(zmq::DONTWAIT).is_ok()
    }
}
