//! The built-in node's process, from its settings to its end.

use std::{
    io::{self, Write},
    os::unix::net::UnixListener,
    sync::{
        Arc,
        mpsc::{Receiver, RecvTimeoutError, Sender, channel},
    },
    thread,
    time::Duration,
};

use ldk_node::{Builder, Node};
use serde_json::{Value, json};

use super::{
    Settings, folder,
    holds::Holds,
    log::Log,
    orders::{self, Orders},
    source,
    wallet::Wallet,
};
use dctrl_lightning::{
    LightningError,
    ldk::socket::{self, Request},
    refused,
};

/// Pause between two checks of the deadlines and the login.
const TICK: Duration = Duration::from_secs(2);
/// Longest pause before a peer is called again; ldk-node does it once a minute.
const REDIAL_MAX: Duration = Duration::from_secs(60);
/// Pause between two checks of a bitcoin backend that is not ready.
const BACKEND_WAIT: Duration = Duration::from_secs(5);
/// Longer than ldk-node waits for its own tasks.
const STOP_MAX: Duration = Duration::from_secs(45);

type End = Result<(), LightningError>;

/// Runs until standard input ends or `signalled` returns. Do not call it in a tokio runtime.
///
/// # Errors
/// Why it cannot start or go on; the node has been notified, too.
pub fn run(signalled: impl FnOnce() + Send + 'static) -> End {
    // Half a node would look alive, and watch no channel.
    let report = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        report(panic);
        std::process::abort();
    }));
    let mut line = String::new();
    io::stdin().read_line(&mut line).map_err(refused)?;
    let settings = serde_json::from_str(&line).map_err(refused)?;
    let (end, ended) = channel();
    let orphaned = end.clone();
    thread::spawn(move || {
        stop_when_orphaned(io::stdin(), &orphaned, STOP_MAX, || std::process::exit(1));
    });
    ends_with(&end, || {
        signalled();
        Ok(())
    });
    serve(&settings, &end, &ended)
        .inspect_err(|error| report_to_node(&dctrl_lightning::ldk::ended(error)))
}

/// When the node's end of `input` closes, asks for an orderly stop. If the process is still there
/// after `grace`, calls `exit`.
fn stop_when_orphaned(
    mut input: impl io::Read,
    end: &Sender<End>,
    grace: Duration,
    exit: impl FnOnce(),
) {
    let _ = io::copy(&mut input, &mut io::sink());
    let _ = end.send(Ok(()));
    thread::sleep(grace);
    tracing::error!("Lightning does not stop in order, and makes way for the next start");
    exit();
}

/// A thread whose end is that of the process.
fn ends_with(end: &Sender<End>, work: impl FnOnce() -> End + Send + 'static) {
    let end = end.clone();
    thread::spawn(move || end.send(work()));
}

/// A node that does not listen has closed standard input, too.
fn report_to_node(line: &str) {
    let _ = writeln!(io::stdout(), "{line}");
}

fn serve(settings: &Settings, end: &Sender<End>, ended: &Receiver<End>) -> End {
    let directory = &settings.folder;
    let there = |error| refused(format!("{}: {error}", directory.display()));
    // Held until the process is gone: its threads may write to the last.
    std::mem::forget(folder::take(directory).map_err(there)?);
    let seed = folder::seed(directory).map_err(there)?;
    while let Err(why) = source::check(&settings.source, settings.network) {
        report_to_node(&format!(
            "Lightning cannot start yet, and keeps trying: {why}"
        ));
        if let Ok(end) = ended.recv_timeout(BACKEND_WAIT) {
            return end;
        }
    }
    let (login, log) = (settings.source.login()?, Arc::new(Log::default()));
    let mut builder = builder(settings, &login)?;
    builder
        .set_entropy_bip39_mnemonic(seed, None)
        .set_custom_logger(log.clone());
    let node = Arc::new(builder.build().map_err(refused)?);
    let holds = Arc::new(Holds::open(node.clone(), directory).map_err(there)?);
    let orders = Orders::open(node.clone(), log.clone(), settings).map_err(there)?;
    let wallet = Arc::new(Wallet::new(node.clone(), directory, orders));
    log.explain(|| node.start())?;
    holds.resume()?;
    let listener = socket::listen(directory).map_err(there)?;
    ends_with(end, {
        let (holds, wallet) = (holds.clone(), wallet.clone());
        move || accept(&listener, &holds, &wallet)
    });
    let buyer = wallet.clone();
    thread::spawn(move || buyer.orders.follow());
    ends_with(end, {
        let (node, holds) = (node.clone(), holds.clone());
        move || hear(&node, &holds, &wallet)
    });
    let dialler = node.clone();
    thread::spawn(move || redial(&dialler));
    let why = loop {
        match ended.recv_timeout(TICK) {
            Err(RecvTimeoutError::Timeout) => {}
            other => break other.unwrap_or(Ok(())),
        }
        if settings.source.login().is_ok_and(|now| now != login) {
            break Err(refused("bitcoind has a new cookie"));
        }
        if let Err(error) = holds.tidy() {
            break Err(error);
        }
    };
    why.and(node.stop().map_err(refused))
}

fn builder(settings: &Settings, login: &str) -> Result<Builder, LightningError> {
    let mut builder = Builder::new();
    builder
        .set_network(settings.network)
        .set_storage_dir_path(settings.folder.display().to_string());
    source::set(&settings.source, &mut builder, login)?;
    if let Some(listen) = settings.listen {
        builder
            .set_listening_addresses(vec![listen.into()])
            .map_err(refused)?;
    }
    if let Some(url) = &settings.gossip_url {
        builder.set_gossip_source_rgs(url.trim().trim_end_matches('/').to_owned());
    }
    if let Some(provider) = &settings.provider {
        orders::set_provider(provider, &mut builder)?;
    }
    Ok(builder)
}

fn accept(listener: &UnixListener, holds: &Arc<Holds>, wallet: &Arc<Wallet>) -> End {
    loop {
        let (stream, _) = listener.accept().map_err(refused)?;
        let (holds, wallet) = (holds.clone(), wallet.clone());
        thread::spawn(move || socket::answer(&stream, |request| answer(request, &holds, &wallet)));
    }
}

fn answer(request: Request, holds: &Holds, wallet: &Wallet) -> Result<Value, LightningError> {
    Ok(match request {
        Request::Invoice(wanted) => json!(holds.invoice(&wanted)?),
        Request::Held(hash) => json!(holds.held(&hash)),
        Request::Claim(preimage) => json!(holds.claim(&preimage)?),
        Request::Fail(hash) => json!(holds.fail(&hash)?),
        Request::Liquidity => json!(wallet.liquidity()),
        Request::Manage(command) => json!(wallet.manage(command)?),
    })
}

/// An event comes again until it is handled, and never after that.
fn hear(node: &Node, holds: &Holds, wallet: &Wallet) -> End {
    report_to_node("");
    loop {
        let event = node.wait_next_event();
        holds.hear(&event)?;
        wallet.hear(&event);
        report_to_node("");
        node.event_handled().map_err(refused)?;
    }
}

fn redial(node: &Node) {
    let mut pause = TICK;
    loop {
        thread::sleep(pause);
        let away = node
            .list_peers()
            .into_iter()
            .filter(|peer| !peer.is_connected);
        let calls = away.map(|peer| node.connect(peer.node_id, peer.address, false));
        let failed = calls.filter(Result::is_err).count();
        pause = if failed == 0 {
            TICK
        } else {
            (pause + TICK).min(REDIAL_MAX)
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_orphan_is_asked_to_stop_and_forced_to_after_the_grace_period() {
        let (end, ended) = channel();
        let (grace, begun) = (Duration::from_millis(10), std::time::Instant::now());
        let mut at_exit = None;
        stop_when_orphaned(io::empty(), &end, grace, || {
            at_exit = Some((
                matches!(ended.try_recv(), Ok(Ok(()))),
                begun.elapsed() >= grace,
            ));
        });
        assert_eq!(at_exit, Some((true, true)));
    }
}
