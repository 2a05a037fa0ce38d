//! Claims about a reader as a whole.

mod pcsc;

use std::io::Write;
use std::path::Path;

use nix::fcntl::OFlag;
use nix::pty::{PtyMaster, grantpt, posix_openpt, ptsname_r, unlockpt};

use super::*;

fn config(folder: &Path, row: &str) -> Config {
    let file = folder.join("agent.toml");
    let first = "genesis = 'g'\nkey = 'k'\nmachine = 'm1'\njournal = 'j'\nactuator.kind = 'fake'";
    std::fs::write(&file, format!("{first}\n[[reader]]\n{row}")).unwrap();
    Config::load(&file, std::iter::empty()).unwrap()
}

/// Starts a serial reader; each call of the result is the next thing that it says.
fn serial(port: &Path) -> impl Fn() -> Read {
    started(
        port.parent().unwrap(),
        &format!("kind = 'serial'\ndevice = {port:?}"),
    )
}

fn started(folder: &Path, row: &str) -> impl Fn() -> Read + use<> {
    let config = config(folder, row);
    let (to, from) = std::sync::mpsc::channel();
    let deliver = Box::new(move |read| to.send(read).is_ok());
    start(&config, &config.reader[0], Arc::default(), deliver).unwrap();
    move || from.recv_timeout(Duration::from_secs(20)).unwrap()
}

fn plug(port: &Path) -> PtyMaster {
    let master = posix_openpt(OFlag::O_RDWR | OFlag::O_NOCTTY | OFlag::O_CLOEXEC).unwrap();
    grantpt(&master).and_then(|()| unlockpt(&master)).unwrap();
    std::os::unix::fs::symlink(ptsname_r(&master).unwrap(), port).unwrap();
    master
}

#[test]
fn a_port_that_is_missing_or_unplugged_is_opened_again() {
    let folder = tempfile::tempdir().unwrap();
    let port = folder.path().join("port");
    let next = serial(&port);
    for (sent, number) in [("\x020100A0B0C0D1\x03", 0xa0_b0c0), ("42\r\n", 42)] {
        assert!(matches!(next(), Read::Health(Err(_))));
        let mut master = plug(&port);
        while next() != Read::Health(Ok(())) {}
        master.write_all(sent.as_bytes()).unwrap();
        assert_eq!(next(), Read::Fob(number));
        std::fs::remove_file(&port).unwrap();
    }
}

#[test]
fn a_fifo_outlasts_its_writers() {
    let folder = tempfile::tempdir().unwrap();
    let port = folder.path().join("port");
    nix::unistd::mkfifo(&port, nix::sys::stat::Mode::S_IRWXU).unwrap();
    let next = serial(&port);
    assert_eq!(next(), Read::Health(Ok(())));
    for number in [1, 2] {
        std::fs::write(&port, format!("{number}\n{number}\n")).unwrap();
        assert_eq!(next(), Read::Fob(number));
    }
}

#[test]
fn a_fob_counts_again_after_a_second_without_it() {
    let mut news = News::default();
    let shown = [(7, 0), (7, 900), (7, 1_800), (7, 2_800), (8, 2_801)];
    let counted =
        shown.map(|(fob, at_ms)| news.is_new(&Read::Fob(fob), Duration::from_millis(at_ms)));
    assert_eq!(counted, [true, false, false, true, true]);
}

#[test]
fn no_number_is_in_what_a_log_would_show() {
    let shown = format!("{:?}", [Read::Fob(1234), Read::Digit(5)]);
    assert!(!shown.contains(char::is_numeric), "{shown}");
}

#[test]
fn an_incomplete_row_is_refused_by_the_name_of_what_it_lacks() {
    let folder = tempfile::tempdir().unwrap();
    for (row, said) in [
        ("kind = 'keyboard'", "`device`"),
        ("kind = 'wiegand'\nd0 = 1", "`d1`"),
        ("kind = 'wiegand'\nd0 = 1\nd1 = 1", "both line 1"),
    ] {
        let config = config(folder.path(), row);
        let error = check(&config, &config.reader[0]).unwrap_err().to_string();
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn a_reader_converts_its_numbers_as_its_settings_say() {
    let folder = tempfile::tempdir().unwrap();
    let port = folder.path().join("port");
    nix::unistd::mkfifo(&port, nix::sys::stat::Mode::S_IRWXU).unwrap();
    let row =
        "kind = 'serial'\ndevice = 'port'\nformat = 'hex'\nbits = 'first-24'\nreversed = true";
    let next = started(folder.path(), row);
    assert_eq!(next(), Read::Health(Ok(())));
    std::fs::write(&port, "1E:A6:86:71\n").unwrap();
    assert_eq!(next(), Read::Fob(0x86_a61e));
}
