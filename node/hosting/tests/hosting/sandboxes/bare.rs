//! A node with neither engine nor hypervisor.

use dctrl_hosting::runtimes::{Health, RuntimeError, Runtimes, Sandbox, Settings, Spec};
use tempfile::TempDir;

use crate::sandboxes::{becomes, container, plain};

fn image(name: &str) -> String {
    format!("{name}@sha256:{}", "0".repeat(64))
}

fn start(engine: Option<&str>) -> (Runtimes, TempDir) {
    let folder = tempfile::tempdir().unwrap();
    let settings = Settings {
        engine: engine.map(|name| folder.path().join(name)),
        images: vec!["busybox".to_owned()],
        firecracker: Some(folder.path().join("none")),
        qemu: Some(folder.path().join("none")),
        memory_mib_max: 100,
        ..Settings::default()
    };
    let runtimes = Runtimes::start(settings, folder.path().into(), "node".to_owned());
    (runtimes, folder)
}

#[tokio::test]
async fn a_node_without_sandboxs_starts_and_names_the_remedy() {
    for (engine, remedy) in [(None, "setting `engine`"), (Some("away"), "start Docker")] {
        let (runtimes, _folder) = start(engine);
        let boxed = plain("a/box", &image("busybox"), "");
        let machine = Spec {
            name: "a/vm".to_owned(),
            sandbox: Sandbox::Machine {
                kernel: "kernel".into(),
                initrd: "initrd".into(),
                arguments: String::new(),
                life_s: 0,
            },
            ..boxed.clone()
        };
        runtimes.want(vec![boxed, machine]);
        let boxed = becomes(&runtimes, "a/box", Health::Unavailable).await;
        let machine = becomes(&runtimes, "a/vm", Health::Unavailable).await;
        assert!(boxed.words.contains(remedy) && machine.words.contains("install QEMU"));
        assert_eq!(runtimes.abilities().containers, Err(boxed.words));
        assert_eq!(runtimes.abilities().machines, Err(machine.words));

        let exec = async |name| runtimes.exec(name, vec!["id".into()]).await.unwrap_err();
        assert!(matches!(exec("a/box").await, RuntimeError::Unavailable(_)));
        assert!(matches!(exec("a/vm").await, RuntimeError::Wrong(_)));
        assert!(matches!(exec("a/none").await, RuntimeError::Unknown(_)));
        assert!(matches!(
            runtimes.console("a/box"),
            Err(RuntimeError::Wrong(_))
        ));
        let open: Vec<_> = (0..8).map(|_| runtimes.console("a/vm").unwrap()).collect();
        assert!(matches!(
            runtimes.console("a/vm"),
            Err(RuntimeError::Busy(_))
        ));
        drop(open);
        runtimes.stop().await;
    }
}

#[tokio::test]
async fn what_the_settings_do_not_admit_is_refused_with_its_reason() {
    let (runtimes, _folder) = start(None);
    let busybox = image("busybox");
    let sized = |memory_mib, cpu_percent| Spec {
        memory_mib,
        cpu_percent,
        ..plain("a/b", &busybox, "")
    };
    for (spec, reason) in [
        (plain("a/b", "busybox:latest", ""), "not pinned"),
        (plain("a/b", &image("busybox2"), ""), "`images`"),
        (container("a/b", &busybox, "", (0, ""), true), "`network`"),
        (container("a/b", &busybox, "", (0, "/"), false), "a port"),
        (container("a/b", &busybox, "", (80, "x"), false), "a slash"),
        (sized(0, 1), "at least"),
        (sized(32, 0), "at least"),
        (sized(101, 1), "`memory_mib_max`"),
        (sized(32, 201), "`cpu_percent_max`"),
    ] {
        runtimes.want(vec![spec]);
        let condition = &runtimes.conditions()["a/b"];
        assert_eq!(condition.health, Health::Refused, "{reason}");
        assert!(condition.words.contains(reason), "{condition:?}");
    }
}

#[tokio::test]
async fn a_newcomer_waits_for_room_and_pushes_nobody_out() {
    let (runtimes, _folder) = start(None);
    let [new, old] = ["a/new", "a/old"].map(|name| Spec {
        memory_mib: 60,
        ..plain(name, &image("busybox"), "")
    });
    runtimes.want(vec![old.clone()]);
    let before = becomes(&runtimes, "a/old", Health::Unavailable).await;
    runtimes.want(vec![new.clone(), old]);
    assert_eq!(runtimes.conditions()["a/new"].health, Health::Refused);
    assert_eq!(runtimes.conditions()["a/old"], before);
    runtimes.want(vec![new]);
    becomes(&runtimes, "a/new", Health::Unavailable).await;
    assert_eq!(runtimes.conditions().len(), 1);
}
