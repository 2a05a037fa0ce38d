//! The gossip listener's own socket, and the files that its connections take.

use std::fs::File;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, Ipv6Addr, TcpListener, TcpStream};
use std::os::fd::AsRawFd;
use std::process::Command;

use nix::sys::resource::{Resource, getrlimit, setrlimit};

use crate::gossip::{A, config, open};
use crate::support::{TIMEOUT, free_endpoint};

/// Begins a ZMTP greeting. Returns the connection if the listener greets back.
fn greet(address: &str) -> Option<TcpStream> {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(TIMEOUT)).unwrap();
    stream.write_all(&[0xff]).ok()?;
    let mut answer = [0];
    stream.read_exact(&mut answer).ok()?;
    (answer == [0xff]).then_some(stream)
}

/// An IPv6-only socket cannot bind this address. Without a socket option, the system's
/// `net.ipv6.bindv6only` would decide whether it is one.
#[test]
fn a_listener_on_an_ipv6_address_takes_ipv4_connections_too() {
    if let Err(error) = TcpListener::bind((Ipv6Addr::LOCALHOST, 0)) {
        return println!("SKIPPED: this system has no IPv6: {error}");
    }
    let mapped = format!("tcp://[{}]:*", Ipv4Addr::LOCALHOST.to_ipv6_mapped());
    let mut alone = config(A, &[mapped]);
    alone.peers.clear();
    let gossip = open(alone).unwrap();
    let (_, port) = gossip.endpoint().rsplit_once(':').unwrap();
    assert!(greet(&format!("127.0.0.1:{port}")).is_some());
}

/// The limit of open files holds for a whole process, so the test runs in one of its own.
#[test]
fn a_relayed_connection_does_not_take_the_reserved_files() {
    let child = Command::new(std::env::current_exe().unwrap())
        .args(["listener::child_with_few_files", "--exact", "--ignored"])
        .output()
        .unwrap();
    let printed = String::from_utf8_lossy(&child.stdout);
    assert!(printed.contains(" 1 passed"), "{}: {printed}", child.status);
}

#[test]
#[ignore = "on request: the child process of the test above"]
fn child_with_few_files() {
    const FILES_MAX: u64 = 256;
    const FIRST_RESERVED: i32 = 192;
    let (_, hard_limit) = getrlimit(Resource::RLIMIT_NOFILE).unwrap();
    setrlimit(Resource::RLIMIT_NOFILE, FILES_MAX, hard_limit).unwrap();
    let endpoint = free_endpoint();
    let _gossip = open(config(A, std::slice::from_ref(&endpoint))).unwrap();
    let address = endpoint.trim_start_matches("tcp://");
    let _first = greet(address).unwrap();

    // Two files are left: one for each end of the connection, and none for relaying it to ZeroMQ.
    let ballast: Vec<_> = std::iter::repeat_with(|| File::open("/dev/null").unwrap())
        .take_while(|file| file.as_raw_fd() < FIRST_RESERVED - 2)
        .collect();
    assert!(greet(address).is_none());
    drop(ballast);
    assert!(greet(address).is_some());
}
