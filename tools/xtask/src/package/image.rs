//! The container image. It is built and tried by the Docker of a clean Debian 13, so this computer
//! needs neither Docker nor a registry.

use std::{fs, path::Path};

use anyhow::Result;
use serde_json::Value;

use super::{
    builder::Builder,
    system::{DEBIAN_13, Network, System},
    trial::last_line,
};
use crate::command::say;

const PACKAGES: &str =
    "curl docker-buildx docker-cli docker-compose docker.io iproute2 iptables jq mmdebstrap";

/// What Docker reads of the checkout.
const SOURCES: [(&str, &str); 3] = [
    (".dockerignore", "/source"),
    ("testnet/compose/Dockerfile", "/source/testnet/compose"),
    ("testnet/compose/compose.yaml", "/source/testnet/compose"),
];

/// A Debian with Docker, and with the part of the checkout that it needs.
pub(super) struct Docker(System);

impl Docker {
    /// # Errors
    /// If Debian's packages cannot be installed.
    pub(super) fn install(builder: &Builder<'_>) -> Result<Self> {
        say("Installing Docker in a clean Debian 13");
        let system = System::clean(builder.project, DEBIAN_13, builder.architecture, "image")?;
        let script = format!(
            "apt-get install --yes --no-install-recommends {PACKAGES}
            mkdir -p /source/testnet/compose /source/target/package"
        );
        system.as_host(Network::Shared, &script)?;
        for (file, folder) in SOURCES {
            system.take(&builder.project.root.join(file), folder)?;
        }
        fs::write(system.path("image.sh"), include_str!("image.sh"))?;
        Ok(Self(system))
    }

    /// Builds the image of a package, and saves it as a `file` for `docker load`.
    ///
    /// # Errors
    /// If Docker fails.
    pub(super) fn build(&self, package: &Path, file: &Path) -> Result<()> {
        say("Building the container image");
        self.0.take(package, "/source/target/package")?;
        self.0.as_host(Network::Shared, ". /image.sh; build")?;
        fs::copy(self.0.path("image.tar.gz"), file)?;
        Ok(())
    }

    /// Runs that image as the manual says, alone and with Compose. Returns what was seen.
    ///
    /// # Errors
    /// If a step does not go as the manual says.
    pub(super) fn sell(&self) -> Result<Value> {
        say("Running the image, and selling a can with Docker Compose");
        last_line(&self.0.as_host(Network::Own, ". /image.sh; try")?)
    }
}
