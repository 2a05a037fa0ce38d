//! The internet between the nodes: real packets, which are queued, delayed and lost.
//!
//! Node `i` dials node `j` at `10.78.i.j`, which leads into a TUN device. Each packet is written back with
//! its two addresses swapped, so it reaches the same port of this computer, and so does its answer. A swap
//! leaves the checksums right. All that one node sends waits in one queue, as in a home router.

use std::{
    collections::BTreeMap,
    env,
    fs::File,
    io::{Read, Write},
    os::{fd::AsRawFd, unix::process::CommandExt},
    process::Command,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
        mpsc,
    },
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::Random;
use nix::libc;

/// Set once this program runs in a network namespace of its own.
const APART: &str = "DCTRL_BENCH_APART";
const DEVICE: &str = "wan";
/// What would wait longer in an uplink's queue is dropped.
const QUEUE_MAX: Duration = Duration::from_millis(500);

/// What the links do to packets.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Line {
    pub(super) delay: Duration,
    /// Bytes a second of each uplink, including headers; 0 for no limit.
    pub(super) rate: u64,
    pub(super) loss_percent: u64,
}

/// Its threads end with the process.
#[derive(Debug, Clone, Default)]
pub(super) struct Router {
    line: Arc<Mutex<Line>>,
    carried: Arc<AtomicU64>,
}

/// Becomes this program in a network namespace of its own, unless it is in one already.
pub(super) fn enter_namespace() -> Result<()> {
    if env::var_os(APART).is_some() {
        return Ok(());
    }
    let user = ["--user", "--map-root-user"].into_iter();
    let error = Command::new("unshare")
        .args(user.filter(|_| !nix::unistd::geteuid().is_root()))
        .arg("--net")
        .arg(env::current_exe()?)
        .args(env::args_os().skip(1))
        .env(APART, "1")
        .exec();
    Err(error).context("`unshare` cannot be run")
}

/// Where node `from` dials node `to`.
pub(super) fn address(from: u16, to: u16) -> String {
    format!("10.78.{from}.{}", to + 1)
}

#[allow(unsafe_code, reason = "no crate of ours attaches a TUN device")]
fn attach() -> Result<File> {
    let device = File::options().read(true).write(true).open("/dev/net/tun");
    let device = device.context("this benchmark needs /dev/net/tun")?;
    // SAFETY: the request is plain data for which zeros are valid, and outlives the call.
    let result = unsafe {
        let mut request: libc::ifreq = std::mem::zeroed();
        for (place, byte) in request.ifr_name.iter_mut().zip(DEVICE.bytes()) {
            *place = libc::c_char::from_ne_bytes([byte]);
        }
        request.ifr_ifru.ifru_flags = (libc::IFF_TUN | libc::IFF_NO_PI).try_into()?;
        libc::ioctl(device.as_raw_fd(), libc::TUNSETIFF, &request)
    };
    ensure!(result == 0, std::io::Error::last_os_error());
    Ok(device)
}

impl Router {
    /// `ports` are the nodes' gossip ports.
    pub(super) fn start(ports: Vec<u16>) -> Result<Self> {
        let (router, mut device) = (Self::default(), attach()?);
        for words in ["address add 10.78.255.1/16 dev wan", "link set wan up"] {
            ip(words)?;
        }
        let (sender, on_the_way) = mpsc::channel();
        let out = device.try_clone()?;
        thread::spawn(move || deliver(&on_the_way, out));
        let own = router.clone();
        thread::spawn(move || {
            let (mut free_at, mut random) = (BTreeMap::new(), Random::new(1));
            let mut buffer = [0; 2048];
            while let Ok(length) = device.read(&mut buffer) {
                let mut packet = buffer[..length].to_vec();
                let Some((node, payload)) = turn_round(&mut packet, &ports) else {
                    continue;
                };
                let (line, now) = (own.line(), Instant::now());
                let begins = now.max(*free_at.get(&node).unwrap_or(&now));
                if begins > now + QUEUE_MAX {
                    continue;
                }
                let nanos = (length as u64 * 1_000_000_000).checked_div(line.rate);
                let left_at = begins + Duration::from_nanos(nanos.unwrap_or(0));
                free_at.insert(node, left_at);
                own.carried.fetch_add(payload as u64, Ordering::Relaxed);
                if !random.chance(line.loss_percent) {
                    let _ = sender.send((left_at + line.delay, packet));
                }
            }
        });
        Ok(router)
    }

    fn line(&self) -> Line {
        *self.line.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn set(&self, line: Line) {
        *self.line.lock().unwrap_or_else(PoisonError::into_inner) = line;
    }

    /// The bytes that TCP has carried so far, including those that it had to send again.
    pub(super) fn carried(&self) -> u64 {
        self.carried.load(Ordering::Relaxed)
    }
}

pub(super) fn ip(words: &str) -> Result<()> {
    let status = Command::new("ip").args(words.split(' ')).status();
    ensure!(
        status.context("`ip` cannot be run")?.success(),
        "`ip {words}` has failed"
    );
    Ok(())
}

/// Swaps the addresses of a TCP packet, and returns the node that sends it and the length of its payload.
fn turn_round(packet: &mut [u8], ports: &[u16]) -> Option<(u8, usize)> {
    let is_tcp = packet.len() >= 40 && packet[0] == 0x45 && packet[9] == 6;
    let (caller, callee) = is_tcp.then(|| (packet[18], packet[19].wrapping_sub(1)))?;
    let is_call = *ports.get(usize::from(callee))? == u16::from_be_bytes([packet[22], packet[23]]);
    packet[12..20].rotate_left(4);
    let payload = packet
        .len()
        .checked_sub(20 + 4 * usize::from(packet[32] >> 4))?;
    Some((if is_call { caller } else { callee }, payload))
}

fn deliver(on_the_way: &mpsc::Receiver<(Instant, Vec<u8>)>, mut device: File) {
    let mut waiting: BTreeMap<(Instant, u64), Vec<u8>> = BTreeMap::new();
    for number in 0.. {
        while let Some(due) = waiting
            .first_entry()
            .filter(|it| it.key().0 <= Instant::now())
        {
            // A packet that the kernel refuses is lost, like any other.
            let _ = device.write(&due.remove());
        }
        let next = waiting
            .keys()
            .next()
            .map(|it| it.0.saturating_duration_since(Instant::now()));
        if let Ok((at, packet)) = on_the_way.recv_timeout(next.unwrap_or(Duration::from_secs(60))) {
            waiting.insert((at, number), packet);
        }
    }
}
