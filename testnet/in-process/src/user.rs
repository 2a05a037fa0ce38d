//! A person with a key, who runs commands, calls REST and opens pages.

use std::{
    ffi::OsString,
    fmt,
    path::{Path, PathBuf},
    thread,
};

use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use serde_json::Value;

use crate::{Browser, Federation, Rest, browser::untranslated, node::MAIN_STACK_BYTES, wait_until};

/// The password that [`User::set_password`] chooses.
pub const PASSWORD: &str = "eine Dose Mate für alle";

/// Somebody who uses a federation, at its first node unless [`User::at_node`] says otherwise.
///
/// A command line is split as a shell would, and leaves out `dctrl`. A word that begins with `./`
/// is a path in the federation's folder.
#[derive(Clone)]
pub struct User<'f> {
    federation: &'f Federation,
    id: String,
    key_file: PathBuf,
    node: u16,
}

impl<'f> User<'f> {
    pub(crate) fn new(federation: &'f Federation, id: &str, key_file: PathBuf) -> Self {
        Self {
            federation,
            id: id.to_owned(),
            key_file,
            node: 0,
        }
    }

    /// The same person at another node. Nodes count from 0.
    #[must_use]
    pub fn at_node(&self, node: u16) -> Self {
        Self {
            node,
            ..self.clone()
        }
    }

    /// Runs a command that may fail.
    #[must_use]
    pub fn try_cli(&self, line: &str) -> Output {
        let options = [
            "--config".into(),
            self.federation.path("dctrl.toml").into(),
            "--key".into(),
            self.key_file.clone().into(),
            "--node".into(),
            self.federation.api_url(self.node).into(),
        ];
        run(&self.federation.path(""), line, &options)
    }

    /// Runs a command that must succeed.
    #[track_caller]
    pub fn cli(&self, line: &str) -> Output {
        self.try_cli(line).success()
    }

    /// Runs a command that must succeed with `--json`, and returns its result.
    #[track_caller]
    pub fn json(&self, line: &str) -> Value {
        self.cli(&format!("{line} --json")).json()
    }

    /// Runs a command that submits an action, and returns the id of what it created.
    #[track_caller]
    pub fn create(&self, line: &str) -> String {
        let result = self.json(line);
        let id = result["receipt"]["subject"].as_str();
        id.unwrap_or_else(|| panic!("no id in {result}")).to_owned()
    }

    /// Runs a command that must fail, and returns the error code, such as `tab.balance`.
    #[track_caller]
    pub fn refusal(&self, line: &str) -> String {
        let output = self.try_cli(&format!("{line} --json"));
        assert!(output.code != 0, "the command succeeded:\n{output}");
        let error = output.json()["error"].take();
        error["rule"].as_str().unwrap_or_default().to_owned()
    }

    /// Runs commands, which may fail, and returns them with their output for a snapshot.
    #[must_use]
    pub fn transcript(&self, lines: &[&str]) -> String {
        let outputs = lines.iter().map(|line| self.try_cli(line).to_string());
        outputs.collect::<Vec<_>>().join("\n")
    }

    /// Repeats a command until it prints `text`.
    #[track_caller]
    pub fn wait_for(&self, line: &str, text: &str) -> Output {
        wait_until(&format!("{text:?}"), || match self.try_cli(line) {
            output if output.stdout.contains(text) => Ok(output),
            output => Err(output.to_string()),
        })
    }

    /// The person's key.
    #[must_use]
    pub fn identity(&self) -> Identity {
        Identity::load(&self.key_file).expect("a key file")
    }

    /// A new bearer token of the person's.
    #[must_use]
    pub fn token(&self) -> String {
        let cluster = self.federation.cluster();
        token::issue(&self.identity(), &cluster, clock::now())
    }

    /// A REST client with the person's token.
    #[must_use]
    pub fn rest(&self) -> Rest {
        Rest::new(&self.federation.pages_url(self.node)).with_token(&self.token())
    }

    /// A browser that holds the person's key. This is the quick way to be signed in.
    #[must_use]
    pub fn browser(&self) -> Browser {
        let url = self.federation.pages_url(self.node);
        Browser::new(&url, Some(self.identity()), self.federation.cluster())
    }

    /// Sets up [`PASSWORD`] through the pages, and returns the recovery codes. `limits` are
    /// options of `dctrl key add`, such as `--day 2000 --admin`.
    #[track_caller]
    pub fn set_password(&self, limits: &str) -> Vec<String> {
        let mut browser = self.browser_without_key();
        let address = format!("{}@example.org", self.id);
        let fields = [
            ("Member id", self.id.as_str()),
            ("New password", PASSWORD),
            ("Email address", &address),
        ];
        browser.open("/sign-in/new").submit("Continue", &fields);
        let key = browser.word_after("--day 20000");
        self.cli(&format!("key add {key} --label password {limits}"));
        let code = browser
            .follow("I have allowed it on another device")
            .authenticator_code(0);
        browser.submit("Finish", &[("The code", &code)]);
        let codes = browser.text_of("recovery");
        codes.split_whitespace().map(str::to_owned).collect()
    }

    /// A browser without scripts that has signed in with a new password, and shows `/me`.
    #[track_caller]
    #[must_use]
    pub fn sign_in(&self) -> Browser {
        let codes = self.set_password("--day 20000 --admin");
        let mut browser = self.browser_without_key();
        browser.sign_in(&self.id, &codes[0]);
        browser
    }

    fn browser_without_key(&self) -> Browser {
        let url = self.federation.pages_url(self.node);
        Browser::new(&url, None, self.federation.cluster())
    }
}

/// What a command printed. It displays as it would look in a terminal, with the command line,
/// and with `!` before each line of standard error.
#[derive(Clone, Debug)]
pub struct Output {
    line: String,
    /// The exit code.
    pub code: u8,
    /// Standard output.
    pub stdout: String,
    /// Standard error.
    pub stderr: String,
}

impl Output {
    #[track_caller]
    pub(crate) fn success(self) -> Self {
        assert!(self.code == 0, "the command failed:\n{self}");
        self
    }

    /// Standard output as JSON.
    #[track_caller]
    #[must_use]
    pub fn json(&self) -> Value {
        match serde_json::from_str(&self.stdout) {
            Ok(value) => value,
            Err(error) => panic!("{error} in:\n{self}"),
        }
    }

    /// Asserts that standard output contains `text`.
    #[track_caller]
    pub fn assert_prints(&self, text: &str) {
        assert!(self.stdout.contains(text), "no {text:?} in:\n{self}");
    }
}

impl fmt::Display for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "$ dctrl {}\n{}", self.line, self.stdout)?;
        for line in self.stderr.lines() {
            writeln!(f, "{}", format!("! {line}").trim_end())?;
        }
        match self.code {
            0 => Ok(()),
            code => writeln!(f, "! exit code {code}"),
        }
    }
}

/// Runs `dctrl OPTIONS LINE`.
pub(crate) fn run(folder: &Path, line: &str, options: &[OsString]) -> Output {
    let words = shlex::split(line).unwrap_or_else(|| panic!("unbalanced quotes in {line}"));
    // The command's own words and its options are not shown on pages.
    words
        .iter()
        .skip(2)
        .filter(|word| !word.starts_with("--"))
        .for_each(|word| untranslated::typed(word));
    let words = words.iter().map(|word| match word.strip_prefix("./") {
        Some(path) => folder.join(path).into(),
        None => OsString::from(word),
    });
    let mut arguments = vec![OsString::from("dctrl")];
    arguments.extend(options.iter().cloned().chain(words));
    let captured = thread::Builder::new()
        .stack_size(MAIN_STACK_BYTES)
        .spawn(move || dctrl_cli::entry::capture(&arguments))
        .expect("a thread for the command")
        .join()
        .unwrap_or_else(|_| panic!("`dctrl {line}` panicked"));
    // The temporary folder has another name in each run.
    let prefix = folder.join("").display().to_string();
    Output {
        line: line.to_owned(),
        code: captured.code,
        stdout: String::from_utf8_lossy(&captured.stdout).replace(&prefix, "./"),
        stderr: captured.stderr.replace(&prefix, "./"),
    }
}
