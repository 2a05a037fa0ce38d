//! The processors that packages are made for, and how cargo builds for another one than its own.

use std::process::Command;

use anyhow::{Context, Result};
use clap::ValueEnum;

/// A processor architecture, by Debian's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Architecture {
    /// A PC.
    Amd64,
    /// A Raspberry Pi 3, 4, 5 or Zero 2 with a 64-bit system.
    Arm64,
    /// A Raspberry Pi 2 or later with a 32-bit system. It gets the agent only.
    Armhf,
}

impl Architecture {
    /// That of this computer.
    ///
    /// # Errors
    /// If it is none of these.
    pub(crate) fn host() -> Result<Self> {
        let name = std::env::consts::ARCH;
        let mut all = Self::value_variants().iter().copied();
        all.find(|one| one.processor() == name)
            .with_context(|| format!("there is no package for a processor of type {name}"))
    }

    /// Whether its programs are cross-built here, and run only under emulation.
    pub(crate) fn is_foreign(self) -> bool {
        self.processor() != std::env::consts::ARCH
    }

    /// Whether a node can be built for it. RocksDB needs 64 bits.
    pub(crate) fn runs_nodes(self) -> bool {
        self != Self::Armhf
    }

    /// Debian's name.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Amd64 => "amd64",
            Self::Arm64 => "arm64",
            Self::Armhf => "armhf",
        }
    }

    /// The name that Rust and QEMU use.
    pub(crate) fn processor(self) -> &'static str {
        match self {
            Self::Amd64 => "x86_64",
            Self::Arm64 => "aarch64",
            Self::Armhf => "arm",
        }
    }

    /// The target of the Rust compiler.
    pub(crate) fn triple(self) -> &'static str {
        match self {
            Self::Amd64 => "x86_64-unknown-linux-gnu",
            Self::Arm64 => "aarch64-unknown-linux-gnu",
            Self::Armhf => "armv7-unknown-linux-gnueabihf",
        }
    }

    /// A GNU tool for it, such as `gcc` or `strip`.
    pub(crate) fn tool(self, name: &str) -> String {
        let abi = if self == Self::Armhf {
            "gnueabihf"
        } else {
            "gnu"
        };
        format!("{}-linux-{abi}-{name}", self.processor())
    }

    /// The command that starts one of its programs on this computer.
    pub(crate) fn run(self, program: &std::path::Path) -> Command {
        if !self.is_foreign() {
            return Command::new(program);
        }
        let mut command = Command::new(self.emulator());
        command.arg(program);
        command
    }

    fn emulator(self) -> String {
        format!("qemu-{}-static", self.processor())
    }

    /// Makes a command of cargo build for it, and run tests under emulation.
    pub(crate) fn cross_build(self, cargo: &mut Command) {
        let target = self.triple().replace('-', "_");
        let setting = |name| format!("CARGO_TARGET_{}_{name}", target.to_uppercase());
        cargo
            .args(["--target", self.triple()])
            .env(setting("LINKER"), self.tool("gcc"))
            .env(setting("RUNNER"), self.emulator())
            .env(format!("PKG_CONFIG_{target}"), self.tool("pkg-config"));
    }
}
