//! A PC/SC reader behind Debian's pcscd, with a virtual reader and a card that the test plays.

use std::io::{Read as _, Write};
use std::net::{Shutdown, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::Duration;

use nix::mount::{MsFlags, mount};
use nix::sched::{CloneFlags, unshare};

use super::{Read, started};

/// The answer to reset that PC/SC gives a MIFARE Classic.
const ATR: &str = "3b8f8001804f0ca000000306030001000000006a";

struct Service(Child);

impl Service {
    fn start(files: &Path, folder: &Path) -> Self {
        let driver = files.join("usr/lib/pcsc/drivers/serial/libifdvpcd.so");
        let reader = format!(
            "FRIENDLYNAME \"Virtual PCD\"\nDEVICENAME /dev/null:0x8C7B\nLIBPATH {}\n",
            driver.display()
        );
        std::fs::write(folder.join("reader.conf"), reader).unwrap();
        let mut pcscd = Command::new(files.join("usr/sbin/pcscd"));
        pcscd
            .args(["--foreground", "--config"])
            .arg(folder.join("reader.conf"));
        Self(pcscd.spawn().unwrap())
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
        let _ = std::fs::remove_dir_all("/run/pcscd");
    }
}

/// Gives this thread and its children a network and a `/run` of their own.
fn isolate() -> nix::Result<()> {
    const NONE: Option<&str> = None;
    unshare(CloneFlags::CLONE_NEWNET | CloneFlags::CLONE_NEWNS)?;
    mount(NONE, "/", NONE, MsFlags::MS_REC | MsFlags::MS_PRIVATE, NONE)?;
    mount(Some("tmpfs"), "/run", Some("tmpfs"), MsFlags::empty(), NONE)?;
    assert!(
        Command::new("ip")
            .args(["link", "set", "lo", "up"])
            .status()
            .unwrap()
            .success()
    );
    Ok(())
}

/// Lays a card on the virtual reader. It stays until the stream is shut down.
fn lay(uid: &'static str) -> TcpStream {
    let mut card = TcpStream::connect("127.0.0.1:35963").unwrap();
    let handle = card.try_clone().unwrap();
    std::thread::spawn(move || -> std::io::Result<()> {
        loop {
            let mut length = [0; 2];
            card.read_exact(&mut length)?;
            let mut asked = vec![0; u16::from_be_bytes(length).into()];
            card.read_exact(&mut asked)?;
            let answer = hex::decode(match asked[..] {
                [4] => ATR.to_owned(),
                [_] => continue,
                [0xff, 0xca, 0, 0, 0] => format!("{uid}9000"),
                _ => "6a81".to_owned(),
            });
            let answer = answer.unwrap();
            card.write_all(&[&(answer.len() as u16).to_be_bytes(), &answer[..]].concat())?;
        }
    });
    handle
}

#[test]
#[ignore = "starts processes"]
fn pcscd_that_is_missing_is_named_and_its_fobs_are_read_once_it_is_back() {
    let files = std::env::var_os("DCTRL_PCSCD").map(PathBuf::from);
    let Some(files) = files.filter(|_| isolate().is_ok()) else {
        return eprintln!("SKIPPED: it needs DCTRL_PCSCD, and namespaces");
    };
    let folder = tempfile::tempdir().unwrap();
    let next = started(folder.path(), "kind = 'pcsc'\nname = 'virtual'");
    let missing = "PC/SC virtual: the service pcscd is not running";
    assert_eq!(next(), Read::Health(Err(missing.to_owned())));
    for (uid, number) in [
        ("1ea68671", 0x1ea6_8671),
        ("04112233445566", 0x04_1122_3344_5566),
    ] {
        let service = Service::start(&files, folder.path());
        while next() != Read::Health(Ok(())) {}
        let other = started(folder.path(), "kind = 'pcsc'\nname = 'ACR122U'");
        assert!(matches!(other(), Read::Health(Err(why)) if why.contains("Virtual PCD")));
        let card = lay(uid);
        assert_eq!(next(), Read::Fob(number));
        // A fob that stays on the reader must not count again meanwhile.
        std::thread::sleep(Duration::from_secs(2));
        drop(service);
        assert!(matches!(next(), Read::Health(Err(_))));
        let _ = card.shutdown(Shutdown::Both);
    }
}
