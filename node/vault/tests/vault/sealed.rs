//! Locks, damage and old copies.

use std::fs;

use dctrl_vault::{Asker::Operator, Locking, Vault};
use tempfile::tempdir;

use crate::{NOW, boot, files, on_disk, rule};

fn put(vault: &mut Vault, value: &str) -> String {
    rule(
        vault
            .unsealed()
            .unwrap()
            .put(&Operator, "mail/password", value.into(), NOW),
    )
}

fn get(vault: &mut Vault, version: Option<u64>) -> String {
    let found = vault
        .unsealed()
        .and_then(|open| open.get(&Operator, "mail/password", version, NOW));
    found.map_or_else(
        |refusal| refusal.rule,
        |found| found.value.expose().to_owned(),
    )
}

#[test]
fn after_a_restart_it_is_sealed_and_guessing_is_slow() {
    let folder = tempdir().unwrap();
    let mut vault = Vault::new(files(&folder));
    assert_eq!(
        rule(vault.init(&Locking::Passphrase("short".into()), NOW)),
        "vault.passphrase"
    );
    let locking = Locking::Passphrase("un caf\u{e9} au lait".into());
    assert_eq!(
        [(); 2].map(|()| rule(vault.init(&locking, NOW))),
        ["", "vault.exists"]
    );
    put(&mut vault, "hunter2");
    assert!(!on_disk(&folder).contains("hunter2") && !format!("{locking:?}").contains("lait"));
    let mut vault = Vault::new(files(&folder));
    assert_eq!(get(&mut vault, None), "vault.sealed");
    for _ in 0..3 {
        assert_eq!(
            rule(vault.unseal("un the au lait".into(), false, NOW)),
            "vault.wrong"
        );
    }
    let tries =
        [7, 8].map(|later| rule(vault.unseal("un cafe\u{301} au lait".into(), false, NOW + later)));
    assert_eq!(tries, ["vault.tries", ""]);
    assert_eq!(get(&mut vault, None), "hunter2");
    vault.seal(NOW);
    assert_eq!(get(&mut vault, None), "vault.sealed");
}

#[test]
fn any_two_of_three_shares_open_it_and_the_lock_before_does_not() {
    let folder = tempdir().unwrap();
    let mut vault = boot(&folder).unwrap();
    put(&mut vault, "hunter2");
    let shares = vault
        .unsealed()
        .unwrap()
        .relock(&Locking::Shares { needed: 2, of: 3 }, NOW)
        .unwrap();
    assert_eq!(rule(boot(&folder)), "vault.share");
    for (one, other) in [(0, 1), (2, 0), (1, 2)] {
        let mut vault = Vault::new(files(&folder));
        let again = format!(" {} ", shares[one].expose().to_uppercase()).into();
        let missing = [shares[one].clone(), again, shares[other].clone()]
            .map(|it| vault.unseal(it, false, NOW).unwrap());
        assert_eq!(
            (missing, get(&mut vault, None).as_str()),
            ([1, 1, 0], "hunter2")
        );
    }
    let mut vault = Vault::new(files(&folder));
    vault.unseal(shares[0].clone(), false, NOW).unwrap();
    let mistyped = format!("{}{}", &shares[0].expose()[..2], "0".repeat(64));
    assert_eq!(
        rule(vault.unseal(mistyped.into(), false, NOW)),
        "vault.wrong"
    );
}

#[test]
fn no_changed_byte_of_either_file_goes_unnoticed() {
    let folder = tempdir().unwrap();
    put(&mut boot(&folder).unwrap(), "hunter2");
    // Without its last byte, the log's last line is one that was never finished.
    for (file, spared) in [(files(&folder).vault, 0), (files(&folder).audit, 1)] {
        let sound = fs::read(&file).unwrap();
        for at in 0..sound.len() - spared {
            let mut changed = sound.clone();
            changed[at] ^= 1;
            fs::write(&file, changed).unwrap();
            assert!(boot(&folder).is_err(), "byte {at} of {}", file.display());
        }
        fs::write(&file, sound).unwrap();
    }
    assert_eq!(get(&mut boot(&folder).unwrap(), None), "hunter2");
}

#[test]
fn an_old_copy_of_either_file_opens_only_on_the_operators_word() {
    for is_vault in [true, false] {
        let folder = tempdir().unwrap();
        let (file, reason, value) = match is_vault {
            true => (files(&folder).vault, "vault.old", "old"),
            false => (files(&folder).audit, "vault.audit", "new"),
        };
        let mut vault = boot(&folder).unwrap();
        put(&mut vault, "old");
        let copy = fs::read(&file).unwrap();
        put(&mut vault, "new");
        fs::write(&file, copy).unwrap();
        assert_eq!(rule(boot(&folder)), reason);
        let key = Vault::key_in(&folder.path().join("key"), false).unwrap();
        Vault::new(files(&folder)).unseal(key, true, NOW).unwrap();
        assert_eq!(get(&mut boot(&folder).unwrap(), None), value);
    }
}

#[test]
fn a_power_cut_anywhere_in_a_change_leaves_the_old_or_the_new_value() {
    let folder = tempdir().unwrap();
    let both = [files(&folder).vault, files(&folder).audit];
    let mut vault = boot(&folder).unwrap();
    let [[old, before], [new, log]] = ["old", "new"].map(|value| {
        put(&mut vault, value);
        both.clone().map(|file| fs::read(file).unwrap())
    });
    let noted = before.len()
        + log[before.len()..]
            .iter()
            .position(|byte| *byte == b'\n')
            .unwrap()
        + 1;
    for (file, end, value) in [
        (&old, noted - 9, "old"),
        (&old, noted, "old"),
        (&new, noted, "new"),
        (&new, noted + 9, "new"),
    ] {
        fs::write(&both[0], file).unwrap();
        fs::write(&both[1], &log[..end]).unwrap();
        assert_eq!(
            [(); 2].map(|()| get(&mut boot(&folder).unwrap(), None)),
            [value; 2]
        );
    }
}

#[test]
fn what_the_log_cannot_have_is_neither_said_nor_done() {
    let folder = tempdir().unwrap();
    let mut vault = boot(&folder).unwrap();
    for value in 1..=6 {
        put(&mut vault, &value.to_string());
    }
    let (log, away) = (files(&folder).audit, folder.path().join("away"));
    fs::rename(&log, &away).unwrap();
    assert_eq!(
        [get(&mut vault, None), put(&mut vault, "7")],
        ["vault.disk"; 2]
    );
    fs::rename(&away, &log).unwrap();
    assert_eq!(
        [None, Some(2), Some(1)].map(|version| get(&mut vault, version)),
        ["6", "2", "vault.secret"]
    );
    assert_eq!(on_disk(&folder).matches("read mail/password").count(), 3);
}
