//! The services over real sockets on the loopback interface.

#[cfg(test)]
mod bus;
#[cfg(test)]
mod gossip;
#[cfg(test)]
mod libzmq;
#[cfg(test)]
mod listener;
mod lost_peers;
#[cfg(test)]
mod peers;
#[cfg(test)]
mod relay;
#[cfg(test)]
mod rough_links;
#[cfg(test)]
mod rpc;
#[cfg(test)]
mod support;
#[cfg(test)]
mod tls_links;
