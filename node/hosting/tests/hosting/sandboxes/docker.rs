//! Containers in a real Docker Engine or Podman, in networks that each test makes for itself.

use std::{fs::File, os::unix::net::UnixStream};

use axum::{Router, body::Body, extract::Request};
use dctrl_hosting::runtimes::{Health, RuntimeError, Runtimes, Settings, Spec};
use http_body_util::BodyExt;
use nix::sched::{CloneFlags, setns};
use nix::sys::socket::{getsockopt, sockopt::PeerCredentials};
use tempfile::TempDir;
use tokio::net::TcpListener;

use crate::sandboxes::{
    becomes, container, eventually,
    fixtures::{self, Engine},
    plain, registry, until,
};

const IDLE: &str = "trap exit TERM; sleep 9999 & wait";
const SERVER: &str = "echo $GREETING > /tmp/index.html; mkdir /tmp/sub; \
                      trap exit TERM; httpd -f -p 8080 -h /tmp & wait";

struct Site {
    engine: Engine,
    folder: TempDir,
}

impl Site {
    fn new() -> Option<Self> {
        if !fixtures::has_engine() {
            eprintln!("SKIPPED: DCTRL_DOCKER is not set");
            return None;
        }
        fixtures::own_network().unwrap();
        let folder = tempfile::tempdir().unwrap();
        let engine = Engine::start(folder.path()).unwrap();
        Some(Self { engine, folder })
    }

    fn node(&self, owner: &str, images: &[&str]) -> Runtimes {
        let settings = Settings {
            engine: Some(self.engine.socket()),
            images: images.iter().map(|it| it.to_string()).collect(),
            network: true,
            firecracker: Some(self.folder.path().join("none")),
            qemu: Some(self.folder.path().join("none")),
            ..Settings::default()
        };
        Runtimes::start(settings, self.folder.path().join(owner), owner.to_owned())
    }

    /// Podman forwards no answer from a closed network, so with it the test moves to the engine's
    /// network, where a node would be. Returns the network that it was in.
    fn enter_engines_network(&self) -> File {
        let outside = File::open("/proc/thread-self/ns/net").unwrap();
        if std::env::var_os("DCTRL_PODMAN").is_some() {
            let socket = UnixStream::connect(self.engine.socket()).unwrap();
            let engine = getsockopt(&socket, PeerCredentials).unwrap().pid();
            let inside = File::open(format!("/proc/{engine}/ns/net")).unwrap();
            setns(inside, CloneFlags::CLONE_NEWNET).unwrap();
        }
        outside
    }

    /// The ids of an owner's containers, then of its networks.
    fn stock(&self, owner: &str) -> Vec<String> {
        let ours = format!("--filter=label=dctrl.owner={owner}");
        let lists = [["container", "ls", "-aq"], ["network", "ls", "-q"]];
        let lists = lists.map(|list| self.engine.docker(&[&list[..], &[&ours]].concat()).unwrap());
        lists
            .iter()
            .flat_map(|it| it.lines())
            .map(String::from)
            .collect()
    }
}

async fn shell(node: &Runtimes, name: &str, script: &str) -> (i32, String) {
    let command = ["sh", "-c", script].map(String::from).into();
    let done = node.exec(name, command).await.unwrap();
    (done.code, String::from_utf8(done.output).unwrap())
}

#[tokio::test]
#[ignore = "needs Docker Engine"]
async fn a_container_has_no_privilege_no_disk_and_its_limits() {
    let Some(site) = Site::new() else { return };
    let greedy = site
        .engine
        .import("greedy:1", &["VOLUME /data", "USER root"])
        .unwrap();
    let node = site.node("one", &["greedy"]);
    let hog = "dd if=/dev/zero of=/tmp/all bs=1M count=20; x=x; while :; do x=$x$x; done";
    node.want(vec![
        plain("a/box", &greedy, IDLE),
        plain("a/hog", &greedy, hog),
    ]);
    becomes(&node, "a/box", Health::Healthy).await;
    assert!(node.abilities().containers.is_ok());

    let look = "id -u; id -g; ls /sys/class/net; grep -E '^(CapBnd|NoNewPrivs|Seccomp):' /proc/1/status
        grep -E ' /(data|tmp)? ' /proc/mounts | cut -d, -f1 | cut -d' ' -f2- | sort; cd /sys/fs/cgroup
        cat memory.max memory/memory.limit_in_bytes pids.max pids/pids.max 2> /dev/null
        cat cpu.max cpu/cpu.cfs_quota_us 2> /dev/null | cut -d' ' -f1; exit 7";
    let (code, seen) = shell(&node, "a/box", look).await;
    let expected = "65534\n65534\nlo\nCapBnd:\t0000000000000000\nNoNewPrivs:\t1\nSeccomp:\t2\n\
                    / overlay ro\n/data tmpfs rw\n/tmp tmpfs rw\n33554432\n256\n20000\n";
    assert_eq!((code, seen.as_str()), (7, expected));
    let smuggle = "for folder in /data /dev/shm /run /tmp /var/tmp; do
        cp /bin/busybox $folder/true && $folder/true && echo $folder; rm $folder/true; done 2> /dev/null";
    assert_eq!(
        shell(&node, "a/box", smuggle).await.1,
        "",
        "programs run from there"
    );
    assert_eq!(site.engine.docker(&["volume", "ls", "-q"]).unwrap(), "");

    let flood = node.exec("a/box", vec!["yes".into()]).await.unwrap();
    assert!(flood.cut && flood.output.len() == 256 << 10);
    let hog = until(&node, "a/hog", |it| it.restarts > 0).await;
    assert!(
        hog.words.contains("memory") || hog.words.contains("137"),
        "{hog:?}"
    );
    assert!(
        node.log("a/hog", 10)
            .await
            .unwrap()
            .contains("No space left")
    );
    node.want(Vec::new());
    eventually(async || site.stock("one").pop().map_or(Ok(()), Err)).await;
}

#[tokio::test]
#[ignore = "needs Docker Engine"]
async fn pages_are_reached_but_only_an_allowed_container_reaches_out() {
    let Some(site) = Site::new() else { return };
    let outside = TcpListener::bind((site.engine.outside().unwrap(), 0))
        .await
        .unwrap();
    site.enter_engines_network();
    let (node, image) = (site.node("one", &["busybox"]), site.engine.image());
    node.want(vec![
        container("a/closed", &image, SERVER, (8080, "/"), false),
        container("a/open", &image, SERVER, (8080, "/sub"), true),
        container("a/other", &image, SERVER, (8080, "/"), true),
        container("a/sick", &image, SERVER, (8080, "/missing"), false),
    ]);
    for name in ["a/closed", "a/open", "a/other"] {
        becomes(&node, name, Health::Healthy).await;
    }
    let get = async |rest| {
        let request = Request::new(Body::empty());
        node.forward("a/closed", "/p", rest, "ann", request)
            .await
            .unwrap()
    };
    let page = get("/").await.into_body().collect().await.unwrap();
    assert_eq!(page.to_bytes(), "good day\n");
    assert_eq!(get("/sub?a=1").await.headers()["location"], "/p/sub/?a=1");

    let briefly = |command: &str| format!("timeout 2 {command}; exit $?");
    let out = format!("wget -qO- http://{}/", outside.local_addr().unwrap());
    tokio::spawn(async { axum::serve(outside, Router::new().fallback(async || "out")).await });
    assert_eq!(shell(&node, "a/open", &out).await, (0, "out".to_owned()));
    let across = async |name| {
        let address = shell(&node, name, "hostname -i").await.1;
        let ask = briefly(&format!("wget -qO- http://{}:8080/", address.trim()));
        shell(&node, "a/open", &ask).await
    };
    let out = briefly(&out);
    let tries = tokio::join!(
        shell(&node, "a/closed", &out),
        across("a/closed"),
        across("a/other")
    );
    let tries = <[_; 3]>::from(tries);
    assert!(tries.iter().all(|(code, _)| *code != 0), "{tries:?}");

    let sick = until(&node, "a/sick", |it| it.restarts > 0).await;
    assert_eq!(sick.health, Health::Failing);
    assert!(sick.words.contains("404"), "{sick:?}");
}

#[tokio::test]
#[ignore = "needs Docker Engine"]
async fn a_node_adopts_replaces_and_removes_its_own_containers_and_no_others() {
    let Some(site) = Site::new() else { return };
    site.enter_engines_network();
    let image = site.engine.image();
    let kept = container("a/kept", &image, SERVER, (8080, "/"), false);
    let [node, other] = ["one", "two"].map(|owner| site.node(owner, &["busybox"]));
    node.want(vec![kept.clone(), plain("a/dropped", &image, IDLE)]);
    other.want(vec![plain("a/dropped", &image, IDLE)]);
    for (node, name) in [
        (&node, "a/kept"),
        (&node, "a/dropped"),
        (&other, "a/dropped"),
    ] {
        becomes(node, name, Health::Healthy).await;
    }
    assert_eq!(shell(&node, "a/kept", "touch /tmp/mark").await.0, 0);
    let (ours, theirs) = (site.stock("one"), site.stock("two"));
    node.stop().await;

    let node = site.node("one", &["busybox"]);
    eventually(async || node.abilities().containers).await;
    assert_eq!((site.stock("one"), ours.len()), (ours, 3));
    node.want(vec![kept.clone()]);
    becomes(&node, "a/kept", Health::Healthy).await;
    assert_eq!(shell(&node, "a/kept", "test -e /tmp/mark").await.0, 0);

    node.want(vec![Spec {
        revision: 2,
        ..kept
    }]);
    assert_eq!(becomes(&node, "a/kept", Health::Healthy).await.revision, 2);
    assert_eq!(shell(&node, "a/kept", "test -e /tmp/mark").await.0, 1);
    node.want(Vec::new());
    eventually(async || site.stock("one").pop().map_or(Ok(()), Err)).await;
    assert_eq!(site.stock("two"), theirs);
}

#[tokio::test]
#[ignore = "needs Docker Engine"]
async fn what_dies_comes_back_and_keeps_its_log_even_the_engine() {
    let Some(mut site) = Site::new() else { return };
    let outside = site.enter_engines_network();
    let (node, image) = (site.node("one", &["busybox"]), site.engine.image());
    let server = container("a/server", &image, SERVER, (8080, "/"), false);
    node.want(vec![
        plain("a/dying", &image, "echo last words; exit 3"),
        server.clone(),
    ]);
    let dying = until(&node, "a/dying", |it| it.restarts >= 2).await;
    assert_eq!(dying.health, Health::Failing);
    assert!(dying.words.contains("code 3"), "{dying:?}");
    assert_eq!(
        node.log("a/dying", 2).await.unwrap(),
        "last words\n".repeat(2)
    );

    node.want(vec![server]);
    becomes(&node, "a/server", Health::Healthy).await;
    setns(outside, CloneFlags::CLONE_NEWNET).unwrap();
    site.engine.kill();
    becomes(&node, "a/server", Health::Unavailable).await;
    assert!(node.abilities().containers.is_err());
    let page = node
        .forward("a/server", "/p", "/", "ann", Request::default())
        .await;
    assert!(matches!(page, Err(RuntimeError::Unavailable(_))));
    site.engine.revive().unwrap();
    site.enter_engines_network();
    becomes(&node, "a/server", Health::Healthy).await;
}

#[tokio::test]
#[ignore = "needs Docker Engine"]
async fn an_image_is_pulled_by_its_digest_and_no_other_passes_for_it() {
    let Some(site) = Site::new() else { return };
    let (registry, digest) = registry::serve(&site.engine, site.folder.path()).await;
    let club = format!("{registry}/club/");
    let node = site.node("one", &[&club]);
    let loaded = site
        .engine
        .import(&format!("{club}loaded:1"), &["ENV A=1"])
        .unwrap();
    // The id of an image that is here, but under a name that is not allowed.
    let borrowed = site
        .engine
        .image()
        .replace("busybox", &format!("{club}loaded"));
    node.want(vec![
        plain("a/pulled", &format!("{club}tool:1@{digest}"), IDLE),
        plain("a/loaded", &loaded, IDLE),
        plain("a/borrowed", &borrowed, IDLE),
    ]);
    becomes(&node, "a/pulled", Health::Healthy).await;
    becomes(&node, "a/loaded", Health::Healthy).await;
    let borrowed = becomes(&node, "a/borrowed", Health::Failing).await;
    assert!(borrowed.words.contains("cannot be pulled"), "{borrowed:?}");
}
