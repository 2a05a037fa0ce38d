//! Writes backups of a small node, and restores them.

use std::os::unix::fs::MetadataExt;

use super::*;

/// A node that has run, with settings that name everything elsewhere.
fn node(home: &Path) -> PathBuf {
    let settings = home.join("node.toml");
    let text = r#"
            genesis = "papers/genesis.json"
            key = "papers/alpha.key"
            data = "disk"
            gossip.listen = "tcp://127.0.0.1:1"
            bus.listen = "tcp://127.0.0.1:2"
            bus.door = "tcp://127.0.0.1:3"
            api.listen = "127.0.0.1:4"
            log.dir = "log"
            chain.backend = "simulated"
            chain.url = "http://127.0.0.1:5"
        "#;
    fs::create_dir_all(home).unwrap();
    fs::write(&settings, text).unwrap();
    settings
}

fn fill(home: &Path) -> PathBuf {
    let settings = node(home);
    let config = dctrl_settings::load(&settings).unwrap();
    fs::create_dir_all(home.join("papers")).unwrap();
    fs::write(&config.genesis, "genesis").unwrap();
    fs::write(&config.key, "secret").unwrap();
    Disk::new(&config.data, &config.key).recognise().unwrap();
    let store = Store::open(&config.data, &Options::default()).unwrap();
    let mut batch = store.begin();
    batch.executed(0).record(1, b"record");
    store.commit(batch).unwrap();
    let mut batch = store.begin();
    batch.block(1, b"", b"").outputs(1, &[]).executed(1);
    store.commit(batch).unwrap();
    settings
}

#[test]
fn a_backup_is_put_where_the_settings_say_and_is_another_disk_there() {
    let home = tempfile::tempdir().unwrap();
    let settings = fill(&home.path().join("old"));
    let folder = home.path().join("backup");
    let made = backup(&settings, &folder, true).unwrap();
    assert_eq!(made.height, Some(1));
    let mode = |path: &Path| fs::metadata(path).unwrap().mode() & 0o777;
    assert_eq!((mode(&folder), mode(&folder.join(KEY))), (0o700, 0o600));
    assert!(matches!(
        backup(&settings, &folder, true),
        Err(BackupError::AlreadyExists(_))
    ));

    let new = home.path().join("new/node.toml");
    restore(&folder, &new, Mode::Repair, || unreachable!()).unwrap();
    let config = dctrl_settings::load(&new).unwrap();
    assert_eq!(fs::read_to_string(&config.key).unwrap(), "secret");
    assert_ne!(Disk::new(&config.data, &config.key).recognise().unwrap(), 0);
    let store = Store::open(&config.data, &Options::default()).unwrap();
    assert_eq!(store.records().unwrap().count(), 1);
    drop(store);
    // Another server's files are not overwritten.
    home::save_key(&dctrl_auth::Identity::generate().unwrap(), &config.key).unwrap();
    let again = restore(&folder, &new, Mode::Repair, || unreachable!())
        .unwrap_err()
        .to_string();
    assert!(again.contains("papers holds another server"), "{again}");
}

#[test]
fn a_damaged_or_unfinished_backup_is_named_and_nothing_is_written() {
    let home = tempfile::tempdir().unwrap();
    let settings = fill(&home.path().join("old"));
    let folder = home.path().join("backup");
    let made = backup(&settings, &folder, false).unwrap();
    assert_eq!(made.height, None);
    let new = home.path().join("new/node.toml");
    fs::write(folder.join(GENESIS), "genesiS").unwrap();
    let error = restore(&folder, &new, Mode::Repair, || unreachable!())
        .unwrap_err()
        .to_string();
    assert!(error.contains("genesis.json has changed"), "{error}");
    fs::write(folder.join(SUMS), "00  data/../../elsewhere\n").unwrap();
    let error = restore(&folder, &new, Mode::Repair, || unreachable!())
        .unwrap_err()
        .to_string();
    assert!(error.contains("elsewhere is not in it"), "{error}");
    fs::remove_file(folder.join(SUMS)).unwrap();
    let error = restore(&folder, &new, Mode::Repair, || unreachable!())
        .unwrap_err()
        .to_string();
    assert!(error.contains("not finished"), "{error}");
    assert!(!new.exists());
}

#[test]
fn an_archive_holds_every_key_and_opens_only_with_the_recovery_key() {
    let home = tempfile::tempdir().unwrap();
    let settings = fill(&home.path().join("old"));
    let more = "vault.file = 'vault'\nvault.key_file = 'vault.key'\n\
            [backup]\nkeep = 1\nkeep_daily = 0\nkeep_weekly = 0\nkeep_monthly = 0\n";
    fs::write(&settings, fs::read_to_string(&settings).unwrap() + more).unwrap();
    fs::write(settings.with_file_name("vault.key"), "opens the vault").unwrap();
    let config = dctrl_settings::load(&settings).unwrap();
    key::confirm(&config, &recovery_key(&config).unwrap()).unwrap();
    let older = config
        .backup_folder()
        .join("dctrl--2001-01-01T000000Z.backup");
    home::write(&older, "").unwrap();
    let file = archive(&config, &|| true).unwrap();
    assert!(
        !older.exists()
            && !fs::read(&file)
                .unwrap()
                .windows(6)
                .any(|it| it == b"secret")
    );
    assert!(archive(&config, &|| false).is_err());
    assert_eq!(fs::read_dir(config.backup_folder()).unwrap().count(), 1);

    let new = home.path().join("new/node.toml");
    let error = restore(&file, &new, Mode::Repair, || Ok("0000".into()))
        .unwrap_err()
        .to_string();
    assert!(error.contains("recovery key"), "{error}");
    assert!(!new.parent().unwrap().exists());
    let (cut, key) = (
        home.path().join("cut.backup"),
        recovery_key(&config).unwrap(),
    );
    let whole = fs::read(&file).unwrap();
    fs::write(&cut, &whole[..whole.len() - 100]).unwrap();
    let error = restore(&cut, &new, Mode::Repair, || Ok(key))
        .unwrap_err()
        .to_string();
    assert!(error.contains("is damaged"), "{error}");
    let left = restore(&file, &new, Mode::Repair, || {
        Ok(recovery_key(&config).unwrap())
    })
    .unwrap();
    assert_eq!(
        fs::read_to_string(new.with_file_name("vault.key")).unwrap(),
        "opens the vault"
    );
    assert!(!left.concat().contains("vault"), "{left:?}");
}

#[test]
fn an_older_key_is_noticed_and_the_server_asks_for_its_paper_again() {
    let home = tempfile::tempdir().unwrap();
    let settings = fill(home.path());
    let config = dctrl_settings::load(&settings).unwrap();
    let old_key = recovery_key(&config).unwrap();
    let older = format!(
        "dctrl--2001-01-01T000000Z-{}.backup",
        key::fingerprint(&old_key)
    );
    let older = config.backup_folder().join(older);
    fs::rename(archive(&config, &|| true).unwrap(), &older).unwrap();
    key::replace(&config).unwrap();
    archive(&config, &|| true).unwrap();
    let new_key = recovery_key(&config).unwrap();
    key::confirm(&config, &new_key).unwrap();

    let find = |key: &dctrl_vault::Secret| {
        find::Source::folder(&config.backup_folder()).newest(key, home.path())
    };
    assert!(!find(&new_key).unwrap().has_newer_key);
    let short = find(&new_key.expose()[5..].into()).unwrap_err();
    assert!(short.to_string().contains("eight groups"), "{short}");
    let found = find(&old_key).unwrap();
    assert!(found.has_newer_key && found.file == older);

    let notes = restore(&older, &settings, Mode::Replace, || Ok(old_key)).unwrap();
    assert!(notes.concat().contains("another recovery key"), "{notes:?}");
    assert!(!key::is_on_paper(&config));
}

#[test]
fn a_restore_that_fails_leaves_nothing_that_starts() {
    let home = tempfile::tempdir().unwrap();
    let (folder, new) = (
        home.path().join("backup"),
        home.path().join("new/node.toml"),
    );
    backup(&fill(&home.path().join("old")), &folder, true).unwrap();
    home::write(&new.with_file_name("log"), "a file where a folder belongs").unwrap();
    restore(&folder, &new, Mode::Repair, || unreachable!()).unwrap_err();
    assert!(!new.exists() && !new.with_file_name("papers").join("alpha.key").exists());
}

#[test]
fn only_a_restore_that_is_called_a_move_goes_on_as_the_same_disk() {
    let home = tempfile::tempdir().unwrap();
    let old = dctrl_settings::load(&fill(&home.path().join("old"))).unwrap();
    let disk = |config: &Config| Disk::new(&config.data, &config.key).instance();
    let is_root = std::os::unix::fs::chown(&old.data, Some(65_534), None).is_ok();
    let drive = tempfile::tempdir().unwrap();
    crate::moving::leave(&old, drive.path()).unwrap();
    let owner = fs::metadata(old.data.join("CURRENT")).unwrap().uid();
    assert!(
        !is_root || owner == 65_534,
        "the service could not start again"
    );
    let file = fs::read_dir(drive.path())
        .unwrap()
        .next()
        .unwrap()
        .unwrap()
        .path();
    for (mode, is_same) in [(Mode::Move, true), (Mode::Repair, false)] {
        let new = home.path().join(format!("{mode:?}/node.toml"));
        restore(&file, &new, mode, || Ok(recovery_key(&old).unwrap())).unwrap();
        let new = dctrl_settings::load(&new).unwrap();
        assert_eq!(
            (disk(&new) == disk(&old), Step::read(&new).is_none()),
            (is_same, is_same)
        );
    }
}

#[test]
fn a_server_keeps_its_backups_and_its_former_key_when_it_takes_a_new_one() {
    use dctrl_auth::Identity;
    let home = tempfile::tempdir().unwrap();
    let settings = fill(home.path());
    let config = dctrl_settings::load(&settings).unwrap();
    let [old, new] = [(); 2].map(|()| Identity::generate().unwrap());
    home::save_key(&old, &config.key).unwrap();
    let before = archive(&config, &|| true).unwrap();
    home::save_key(&new, &crate::keys::proposed(&config)).unwrap();
    for (step, key) in [
        (Step::NewKey, &new),
        (Step::FormerKey, &old),
        (Step::NewKey, &new),
    ] {
        step.write(&config).unwrap();
        crate::before_opening(&config).unwrap();
        assert_eq!(
            Identity::load(&config.key).unwrap().public_key(),
            key.public_key()
        );
        assert_eq!(archives(&config).len(), 1);
    }
    restore(&before, &settings, Mode::Replace, || {
        Ok(recovery_key(&config).unwrap())
    })
    .unwrap();
}
