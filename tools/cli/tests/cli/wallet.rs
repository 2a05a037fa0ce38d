//! The wallet's commands, which ask no node: with files as people save them.

use std::{fs::File, path::Path, time::Instant};

use super::{dctrl, dead_url, federation, folder, json, text};

/// The same text as Windows' programs save it.
fn of_windows(file: &Path) -> [Vec<u8>; 3] {
    let plain = std::fs::read_to_string(file).unwrap();
    let text = format!("\u{feff}{}", plain.replace('\n', "\r\n"));
    let utf_16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
    [
        text.clone().into_bytes(),
        utf_16(u16::to_le_bytes),
        utf_16(u16::to_be_bytes),
    ]
}

#[test]
fn a_genesis_and_a_wallet_are_read_as_the_programs_of_people_save_them() {
    let folder = folder(&federation().genesis, &[dead_url()]);
    let at = |name: &str| folder.path().join(name);
    let wallet = at("wallet.txt");
    let path = wallet.to_str().unwrap();
    let export = ["wallet", "export", "--format", "coldcard"];
    let exported = dctrl(folder.path(), &[&export[..], &["--out", path]].concat());
    assert!(exported.status.success(), "{}", text(&exported.stderr));
    let genesis = of_windows(&at("genesis.json"));
    for (genesis, saved) in genesis.iter().zip(of_windows(&wallet)) {
        std::fs::write(at("genesis.json"), genesis).unwrap();
        std::fs::write(&wallet, saved).unwrap();
        let checked = dctrl(folder.path(), &["wallet", "check", path]);
        let said = text(&checked.stdout);
        assert!(said.starts_with("the same wallet: 2 of 3"), "{said}");
        assert_eq!(said.lines().count(), 1, "{said}");
    }
}

#[test]
fn a_file_too_long_for_any_wallet_is_refused_at_once() {
    let folder = folder(&federation().genesis, &[dead_url()]);
    let long = folder.path().join("long");
    File::create(&long).unwrap().set_len(1 << 40).unwrap();
    let start = Instant::now();
    let check = ["wallet", "check", long.to_str().unwrap(), "--json"];
    let refused = dctrl(folder.path(), &check);
    let error = &json(&refused.stdout)["error"];
    assert_eq!(error["rule"], "wallet.file");
    assert!(error["message"].as_str().unwrap().contains("32 MiB"));
    assert!(start.elapsed().as_secs() < 5);
}
