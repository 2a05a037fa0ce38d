//! An operator's folder after `dctrl federation card`.

use std::{fs, os::unix::fs::PermissionsExt};

use clap::Parser;

use super::*;

#[derive(Parser)]
struct Line {
    #[command(flatten)]
    args: CardArgs,
}

fn make(dir: &Path, more: &[&str]) -> Result<Card, Failure> {
    let dir = dir.to_str().unwrap();
    let line = ["card", "--name", "alpha", "--dir", dir];
    let args = Line::try_parse_from(line.iter().chain(more));
    let args = args.map_err(|error| Failure::usage("line", error.to_string()))?;
    card(&mut Output::to(true, Box::new(std::io::sink())), &args.args)?;
    Ok(Card::read(&Path::new(dir).join("alpha.card.json")).unwrap())
}

const NODE: [&str; 4] = ["--host", "mate.example.org", "--machine", "m1"];

#[test]
fn a_name_a_host_and_a_machine_are_enough() {
    let dir = tempfile::tempdir().unwrap();
    let card = make(dir.path(), &NODE).unwrap().card;
    let node = card.node.unwrap();
    assert_eq!(card.network, Network::Bitcoin);
    assert_eq!(node.gossip, "tcp://mate.example.org:17000");
    assert_eq!(card.machines.len(), 1);
    for secret in ["node.key", "alpha.key", "machine-m1/agent.key"] {
        let mode = fs::metadata(dir.path().join(secret)).unwrap().permissions();
        assert_eq!(mode.mode() & 0o777, 0o600, "{secret}");
    }
    for settings in ["node.toml", "dctrl.toml", "machine-m1/agent.toml"] {
        let text = fs::read_to_string(dir.path().join(settings)).unwrap();
        assert!(toml::from_str::<toml::Table>(&text).is_ok(), "{text}");
    }
}

#[test]
fn a_second_run_keeps_keys_and_settings_and_reports_a_new_address() {
    let dir = tempfile::tempdir().unwrap();
    let first = make(dir.path(), &NODE).unwrap().card;
    let settings = dir.path().join("node.toml");
    fs::write(&settings, "# mine\n").unwrap();
    let moved = ["--host", "https://Other.example.org/", "--machine", "m1"];
    let second = make(dir.path(), &moved).unwrap().card;
    assert_eq!(second.member, first.member);
    assert_eq!(second.machines, first.machines);
    assert_eq!(second.node.unwrap().door, "tcp://other.example.org:17002");
    assert_eq!(fs::read_to_string(&settings).unwrap(), "# mine\n");
}

#[test]
fn a_host_that_others_cannot_reach_is_refused_for_real_money_only() {
    let dir = tempfile::tempdir().unwrap();
    for host in ["localhost", "0.0.0.0", "127.0.0.1", "::1"] {
        let refused = make(dir.path(), &["--host", host]).unwrap_err();
        assert!(refused.to_string().contains("cannot reach"), "{refused}");
        make(dir.path(), &["--host", host, "--network", "regtest"]).unwrap();
    }
    assert!(make(dir.path(), &["--host", "mate.example.org:17000"]).is_err());
}

#[test]
fn who_has_no_node_has_a_card_too() {
    let dir = tempfile::tempdir().unwrap();
    let card = make(dir.path(), &["--copayer", "73c5da0a"]).unwrap().card;
    assert_eq!(card.node, None);
    assert_eq!(card.member.copayer, Some(Hex([0x73, 0xc5, 0xda, 0x0a])));
    assert!(!dir.path().join("node.key").exists());
}
