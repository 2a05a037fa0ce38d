//! Follows the tutorials of the manual word for word, on freshly booted Debian systems that are
//! connected only to each other and to the browsers.

mod steps;

use std::{fs, path::Path, time::Duration};

use anyhow::{Context, Result, ensure};
use regex_lite::Regex;
use serde_json::{Value, json};

use super::{
    browser::{Browser, LAPTOP, Studio},
    lan,
};
use crate::{chaos, cli::Cli, namespace::ip, story::Story, wait::until};
use steps::Instruction;

/// Each builds on those before it.
const TUTORIALS: [&str; 5] = [
    "first-club",
    "first-door",
    "first-machine",
    "first-tool",
    "federation",
];
/// The account that the systems have. It may use `sudo`, and its home folder has the package.
const USER: &str = "volunteer";
const OUTPUT_TIMEOUT: Duration = Duration::from_secs(90);

/// A system, and the browser of the person who runs it.
struct Server<'a> {
    /// The process id of its systemd.
    init: String,
    browser: Option<Browser<'a>>,
    /// What its last command has printed.
    printed: String,
}

/// Somebody who does what the tutorials say.
struct Reader<'a> {
    studio: &'a Studio,
    servers: Vec<Server<'a>>,
    current: usize,
    invitation: String,
}

pub(super) async fn go(
    docs: &Path,
    systems: &[u32],
    studio: &Studio,
    story: &mut Story,
) -> Result<Value> {
    ensure!(chaos::own_network(story)?, "network namespaces are needed");
    lan::bridge()?;
    let mut reader = Reader {
        studio,
        servers: Vec::new(),
        current: 0,
        invitation: String::new(),
    };
    for (init, number) in systems.iter().zip(1..) {
        reader.servers.push(Server::connect(*init, number).await?);
    }
    let mut followed = 0;
    for name in TUTORIALS {
        story.step(format!("The tutorial {name}"));
        let text = fs::read_to_string(docs.join(format!("tutorials/{name}.md")))?;
        let instructions = steps::read(&text)?;
        ensure!(!instructions.is_empty(), "{name} has no numbered steps");
        for instruction in instructions {
            story.say(format!("{instruction:?}"));
            reader.follow(instruction).await?;
            followed += 1;
        }
    }
    for browser in reader.servers.into_iter().filter_map(|it| it.browser) {
        browser.close().await?;
    }
    Ok(json!({"tutorials": TUTORIALS, "instructions": followed}))
}

impl Reader<'_> {
    async fn follow(&mut self, instruction: Instruction) -> Result<()> {
        let server = self.servers.get_mut(self.current);
        let server = server.context("there are too few systems")?;
        let browser = server.browser.as_ref().context("no link was opened yet");
        match instruction {
            Instruction::GoTo(index) => self.current = index,
            Instruction::Run { script, output } => {
                let script = script.replace("INVITATION", &self.invitation);
                server.printed = match output {
                    Some(expected) => server.run_until(&script, &expected).await?,
                    None => server.run(&script).await?,
                };
            }
            Instruction::OpenLink => {
                let browser = self.studio.browser(LAPTOP).await?;
                browser.open(server.find(r"(https://\S+)")?).await?;
                server.browser = Some(browser);
            }
            Instruction::CopyInvitation => self.invitation = browser?.read("#invitation").await?,
            Instruction::Press(label) => browser?.press(&label).await?,
            Instruction::Enter { label, value } => {
                let value = match value.as_str() {
                    "the code" => server.find("Pairing code: (.+)")?,
                    "the invitation" => &self.invitation,
                    typed => typed,
                };
                browser?.enter(&[(&label, value)]).await?;
            }
            Instruction::See(words) => browser?.shows(&words).await?,
            Instruction::ReloadUntil(words) => browser?.reload_until(&words).await?,
            Instruction::Screenshot(name) => browser?.check_page(&name).await?,
        }
        Ok(())
    }
}

impl Server<'_> {
    /// Plugs a system into the bridge.
    async fn connect(init: u32, number: u8) -> Result<Self> {
        let (init, cable) = (init.to_string(), format!("dctrl-o{number}"));
        ip(&[
            "link", "add", &cable, "type", "veth", "peer", "name", "eth0", "netns", &init,
        ])?;
        ip(&["link", "set", &cable, "master", lan::BRIDGE, "up"])?;
        let script = format!(
            "ip address add {}/24 dev eth0; ip link set eth0 up; ip route add default via {}",
            lan::address(number),
            lan::COMMON
        );
        let arguments = ["--net", "--target", &init, "sh", "-ec", &script];
        Cli::new("nsenter".into()).run(&arguments).await?.ok()?;
        Ok(Self {
            init,
            browser: None,
            printed: String::new(),
        })
    }

    /// Runs a script in a login shell, and returns all that it prints.
    async fn run(&self, script: &str) -> Result<String> {
        let script = format!("set -e -o pipefail; exec 2>&1\n{script}");
        let arguments = [
            "--all", "--target", &self.init, "su", "-", USER, "-c", &script,
        ];
        Cli::new("nsenter".into()).run(&arguments).await?.ok()
    }

    /// Repeats a script until it prints each expected line, in which `…` stands for anything.
    async fn run_until(&self, script: &str, expected: &str) -> Result<String> {
        until(OUTPUT_TIMEOUT, "the tutorial's output", async || {
            let printed = self.run(script).await?;
            for line in expected.lines() {
                let pattern = Regex::new(&regex_lite::escape(line).replace('…', ".*"))?;
                ensure!(pattern.is_match(&printed), "{line:?} is not in:\n{printed}");
            }
            Ok(Some(printed))
        })
        .await
    }

    /// What the pattern's group matches in the output of the last command.
    fn find(&self, pattern: &str) -> Result<&str> {
        let found = Regex::new(pattern)?.captures(&self.printed);
        let found = found.and_then(|it| it.get(1)).map(|it| it.as_str());
        found.with_context(|| format!("{pattern} is not in:\n{}", self.printed))
    }
}
