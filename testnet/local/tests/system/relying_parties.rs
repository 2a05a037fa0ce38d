//! Other people's libraries against the club's single sign-on and its calendars. The journey
//! `single-sign-on` has a second relying party.

use std::{env, fs, path::PathBuf, process::Stdio, sync::mpsc};

use anyhow::{Context, Result, ensure};
use axum::{Router, http::Uri};
use dctrl_auth::{Identity, token};
use dctrl_host::{clock, settings::read_genesis};
use dctrl_proto::{genesis::cluster_id, sso::secret_digest};
use dctrl_testnet::server::Server;
use dctrl_testnet::{Options, now_ms, until, web};
use serde_json::{Value, json};
use tokio::{io::AsyncWriteExt, net::TcpListener, process::Command};

use crate::stage::{STEP_LIMIT, Stage};

const SECRET: &str = "the-wikis-secret";

fn peer(variable: &str) -> Result<PathBuf> {
    Ok(env::var_os(variable)
        .context("run this with `cargo xtask test`")?
        .into())
}

/// Runs a program with this input, and reads its output as JSON.
async fn json_of(command: &mut Command, input: &str) -> Result<Value> {
    let command = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.kill_on_drop(true).spawn()?;
    child
        .stdin
        .take()
        .context("no input")?
        .write_all(input.as_bytes())
        .await?;
    let output = child.wait_with_output().await?;
    ensure!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(serde_json::from_slice(&output.stdout)?)
}

async fn get(url: String) -> Result<Value> {
    let answer = tokio::task::spawn_blocking(move || web::ask("GET", &url, &[], "")).await??;
    ensure!(answer.status == 200, "{answer:?}");
    Ok(answer.body)
}

/// Signs an action as the operator, and returns its subject.
async fn submit(stage: &Stage, action: &str, payload: Value) -> Result<String> {
    let reply = stage
        .cli()
        .json(&["submit", action, &payload.to_string()])
        .await?;
    let subject = reply["receipt"]["subject"].as_str();
    subject
        .map(str::to_owned)
        .with_context(|| reply.to_string())
}

async fn found_club(stage: &mut Stage, custodians: &str) -> Result<()> {
    stage.start().await?;
    let cli = stage.cli();
    cli.line("decisions propose-site alpha --operator operator")
        .await?;
    cli.line("sites grant alpha alice --role member").await?;
    cli.line(&format!(
        "club set alpha --zone Europe/Berlin --currency EUR {custodians}"
    ))
    .await?;
    cli.line("club plan alpha full --name Full --price 0")
        .await?;
    let enrol = "members enrol alpha alice --plan full --name Älice --groups wood";
    until(STEP_LIMIT, "the data custodians", async || {
        cli.line(enrol).await.map(|_| Some(()))
    })
    .await
}

/// A club with two servers, and the wiki and the chat that they call.
struct Club {
    stage: Stage,
    app_id: String,
    /// The paths and bodies of the requests to the wiki and the chat.
    calls: mpsc::Receiver<(String, String)>,
}

impl Club {
    async fn start() -> Result<Self> {
        let (listener, (sender, calls)) =
            (TcpListener::bind("127.0.0.1:0").await?, mpsc::channel());
        let address = listener.local_addr()?;
        let record =
            async move |uri: Uri, body: String| drop(sender.send((uri.path().to_owned(), body)));
        tokio::spawn(axum::serve(listener, Router::new().fallback(record)).into_future());
        let options = Options {
            nodes: 2,
            has_bitcoin: false,
            ..Options::default()
        };
        let mut stage = Stage::init(options).await?;
        for node in 0..2 {
            let file = stage.node_dir(node.into()).join("node.toml");
            let web = format!(
                "[webhooks]\nprivate = ['{address}']\n[web]\nurl = '{}'",
                stage.pages_url(node)
            );
            fs::write(&file, fs::read_to_string(&file)?.replace("[web]", &web))?;
        }
        stage.add_settings(
            0,
            "[operator]\nmember = 'operator'\nkey = '../keys/operator.key'\nshare_secrets = true",
        )?;
        found_club(&mut stage, "--custodians alpha,bravo").await?;
        let settings = json!({
            "name": "Wiki", "redirect_urls": ["https://wiki.example/login"], "logout_urls": ["https://wiki.example/login?bye"],
            "back_channel_url": format!("http://{address}/logout"),
        });
        let app = json!({"site_id": "alpha", "settings": settings, "secret_digest": hex::encode(secret_digest(SECRET))});
        let app_id = submit(&stage, "sso.app", app).await?;
        let hook = json!({"url": format!("http://{address}/chat"), "token": ""});
        stage
            .vault("put club/chat/alpha/a1", &hook.to_string())
            .await?;
        let chat = json!({"service": "Slack", "secret_id": "a1"});
        let chat = json!({"site_id": "alpha", "id": "chat", "url": "https://chat.example", "topics": ["message."], "chat": chat});
        submit(&stage, "chat.set", chat).await?;
        Ok(Self {
            stage,
            app_id,
            calls,
        })
    }

    fn issuer(&self) -> String {
        format!("{}sso/alpha", self.stage.pages_url(0))
    }

    /// Has the wiki do one step of `client.js` with this token.
    async fn wiki(&self, step: &str, token: &Value) -> Result<Value> {
        let cluster = cluster_id(&read_genesis(&self.stage.dir().join("genesis.json"))?);
        let alice = Identity::load(&self.stage.dir().join("keys/alice.key"))?;
        let terms = token::Terms {
            browser: true,
            ..token::Terms::fresh()
        };
        let member = token::issue_on(&terms, &alice, &cluster, clock::now());
        let task = json!({"step": step, "token": token, "issuer": self.issuer(), "id": self.app_id, "secret": SECRET, "member": member});
        let (home, mut deno) = (
            peer("DCTRL_OPENID_CLIENT")?,
            Command::new(peer("DCTRL_READERS")?.with_file_name("deno")),
        );
        deno.args([
            "run",
            "--cached-only",
            "--allow-net=127.0.0.1",
            "--allow-read=.",
            "--ext=js",
            "-",
            &task.to_string(),
        ]);
        deno.env("DENO_DIR", home.join("deno")).current_dir(home);
        deno.envs([
            ("NO_COLOR", "1"),
            ("DENO_NO_UPDATE_CHECK", "1"),
            ("NO_PROXY", "127.0.0.1"),
        ]);
        json_of(&mut deno, include_str!("relying_parties/client.js"))
            .await
            .context(step.to_owned())
    }

    /// The body of the next request to this path.
    async fn call(&self, path: &str) -> Result<String> {
        until(STEP_LIMIT, format!("a request to {path}"), async || {
            Ok(self.calls.try_iter().find(|it| it.0 == path).map(|it| it.1))
        })
        .await
    }

    async fn logout(&self) -> Result<Value> {
        self.wiki(
            "checkLogout",
            &json!(self.call("/logout").await?.strip_prefix("logout_token=")),
        )
        .await
    }

    /// The second server goes on alone, and then moves to the first one's address.
    async fn take_over(&mut self) -> Result<()> {
        let second = Server::new(
            self.stage.programs(),
            self.stage.node_dir(1).join("unused"),
            0,
        );
        let run = async |line: &str| {
            second
                .run(
                    &Vec::from_iter(line.split(' ').chain(["--config", "node.toml"])),
                    "",
                )
                .await?
                .ok()
        };
        let shared_copy = async || {
            let list = run("vault list").await?;
            let path = list.split_whitespace().find(|it| it.starts_with("shared/"));
            run(&format!("vault get {}", path.context("no copy")?)).await
        };
        until(STEP_LIMIT, "the copy of both secrets", async || {
            let copy = shared_copy().await?;
            Ok((copy.contains("club/sso/") && copy.contains("club/chat/")).then_some(()))
        })
        .await?;
        self.stage.kill_node(0);
        until(STEP_LIMIT, "the takeover", async || {
            run("take-over --yes").await.map(Some)
        })
        .await?;
        // The copy is cleared last. Killed before that, the node would adopt it again and restart.
        until(STEP_LIMIT, "the adoption of the secrets", async || {
            Ok((!shared_copy().await?.contains("club/sso/")).then_some(()))
        })
        .await?;
        self.stage.kill_node(1);
        let [lost, own] = [0, 1].map(|node| {
            self.stage
                .pages_url(node)
                .replace("http://", "")
                .replace('/', "")
        });
        let file = self.stage.node_dir(1).join("node.toml");
        fs::write(&file, fs::read_to_string(&file)?.replace(&own, &lost))?;
        self.stage.start_node(1)
    }
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn openid_client_signs_in_and_out_before_and_after_a_takeover() -> Result<()> {
    let mut club = Club::start().await?;
    let first = club.wiki("signIn", &Value::Null).await?;
    let expected = json!({
        "sub": "member-alice", "preferred_username": "member-alice", "name": "Älice", "email_verified": false,
        "groups": ["member", "wood"],
    });
    assert_eq!(
        (&first["wasAsked"], &first["userinfo"]),
        (&json!(true), &expected)
    );
    assert_eq!(
        club.wiki("logOut", &first["id_token"]).await?,
        "https://wiki.example/login?bye"
    );
    ensure!(club.logout().await?["sid"].is_string());
    assert_eq!(
        club.wiki("refresh", &first["refresh_token"]).await?["error"],
        "invalid_grant"
    );
    let kept = club.wiki("signIn", &Value::Null).await?;
    let keys = get(format!("{}/keys", club.issuer())).await?;

    club.take_over().await?;
    let after = until(STEP_LIMIT, "the keys", async || {
        get(format!("{}/keys", club.issuer())).await.map(Some)
    });
    assert_eq!(after.await?, keys);
    let renewed = club.wiki("refresh", &kept["refresh_token"]).await?;
    assert_eq!(renewed["userinfo"], expected, "{renewed}");
    assert_eq!(club.wiki("signIn", &Value::Null).await?["wasAsked"], false);
    let cli = club.stage.cli();
    cli.line("messages post alpha Back").await?;
    ensure!(club.call("/chat").await?.contains(": Back"));
    cli.line("members end alice --ban").await?;
    assert_eq!(club.logout().await?["sub"], "member-alice");
    assert_eq!(
        club.wiki("refresh", &renewed["refresh_token"]).await?["error"],
        "invalid_grant"
    );
    Ok(())
}

const READ: &str = "import icalendar, json, sys
calendar = icalendar.Calendar.from_ical(sys.stdin.buffer.read())
assert not any(part.errors for part in calendar.walk())
events = calendar.walk('VEVENT')
print(json.dumps([[it['SUMMARY'], it.get('DESCRIPTION'), str(it.start), str(it.duration)] for it in events]))";

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn pythons_icalendar_reads_the_feeds() -> Result<()> {
    let mut stage = Stage::init(Options {
        nodes: 1,
        has_bitcoin: false,
        ..Options::default()
    })
    .await?;
    found_club(&mut stage, "--custodians alpha").await?;
    for action in ["workshop.set", "calendar.allow"] {
        submit(&stage, action, json!({"site_id": "alpha", "is_on": true})).await?;
    }
    let (name, notes) = (
        "Fräse; 3,5 kW".to_owned() + &" 😀".repeat(20),
        "First\nEND:VEVENT\na\\b",
    );
    let rules = json!({"name": name, "booking_minutes_max": 240, "days_ahead": 7, "bookings_max": 2, "offline_hours": 24});
    let tool_id = submit(
        &stage,
        "tool.set",
        json!({"site_id": "alpha", "rules": rules}),
    )
    .await?;
    for (token, tool_id) in [("own", ""), ("tool", &tool_id)] {
        let feed = json!({"site_id": "alpha", "tool_id": tool_id, "token_digest": hex::encode(secret_digest(token))});
        submit(&stage, "calendar.set", feed).await?;
    }
    let read = async |token: &str| {
        let feed = get(format!(
            "{}calendars/operator/{token}.ics",
            stage.pages_url(0)
        ))
        .await?;
        json_of(
            Command::new(peer("DCTRL_ICALENDAR")?).args(["-c", READ]),
            feed.as_str().context("no text")?,
        )
        .await
    };
    assert_eq!(read("own").await?, json!([]));

    let utc = dctrl_proto::calendar::Zone::default();
    let day = utc.day(now_ms()).plus(2);
    let [from_ms, until_ms] = [10, 12].map(|hour| utc.at_ms(day, hour));
    submit(
        &stage,
        "booking.make",
        json!({"tool_id": tool_id, "from_ms": from_ms, "until_ms": until_ms}),
    )
    .await?;
    let list_id = submit(&stage, "list.set", json!({"name": "Mine"})).await?;
    let fields = json!({"title": "Sweep", "notes": notes, "due_on": day.to_string()});
    submit(
        &stage,
        "promise.make",
        json!({"list_id": list_id, "kind": "Pledge", "fields": fields}),
    )
    .await?;
    let (start, task) = (
        format!("{day} 10:00:00+00:00"),
        json!(["Sweep", notes, day.to_string(), "1 day, 0:00:00"]),
    );
    assert_eq!(
        read("own").await?,
        json!([[name, null, start, "2:00:00"], task])
    );
    assert_eq!(
        read("tool").await?,
        json!([[format!("{name} is booked"), null, start, "2:00:00"]])
    );
    stage.end().await
}
