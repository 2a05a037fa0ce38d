//! Install Podman, and let it stand in for the Docker Engine that the tests of containers start.

use std::{fs, os::unix::fs::symlink, path::PathBuf};

use anyhow::Result;

use super::{Need, packages_of, sandbox};
use crate::project::Project;

/// As Docker's `with`, whose client and runc serve Podman too, but our programs come first.
const WITH: &str = r#"#!/bin/sh
here="$(dirname "$0")"
exec "$here/../docker/with" sh -c 'export PATH="$0:$PATH"; exec "$@"' "$here/bin" "$@"
"#;

/// By default Podman raises the limits of processes, which not every machine allows.
const DOCKERD: &str = r#"#!/bin/sh -e
[ "$1" != --version ] || exit 0
while [ $# -gt 0 ]; do
    case $1 in --host) host=$2 ;; --data-root) data=$2 ;; --insecure-registry) block=${2%.*} ;; esac
    shift
done
mount -t tmpfs shm /dev/shm
mkdir -p "$data"
cd "$data"
export CONTAINERS_CONF=/run/containers.conf CONTAINERS_REGISTRIES_CONF=/run/registries.conf
cat > "$CONTAINERS_CONF" <<END
containers.default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]
engine = { cgroup_manager = "cgroupfs", events_logger = "file", runtime = "runc" }
network.network_backend = "netavark"
network.default_subnet_pools = [{ base = "$block.128/25", size = 29 }]
END
echo "registry = [{ location = '$block.1', insecure = true }]" > "$CONTAINERS_REGISTRIES_CONF"
exec podman --root "$data/store" --network-config-dir "$data/networks" system service --time 0 "$host"
"#;

/// Podman says the id of an imported image twice.
const DOCKER: &str = r#"#!/bin/sh -e
said=$("$(dirname "$0")/../../docker/files/usr/bin/docker" "$@")
case "$*" in *" import "*) said=${said##* } ;; esac
printf '%s\n' "$said"
"#;

/// Returns a folder that takes the place of that of [`sandbox::engine`].
///
/// # Errors
/// As that function, or if `apt-get` fails.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    let docker = sandbox::engine(project)?;
    packages_of(&[
        Need {
            package: "podman",
            why: "runs containers in place of Docker",
        },
        Need {
            package: "netavark",
            why: "makes their networks",
        },
        Need {
            package: "iptables",
            why: "is called by netavark, whose package does not depend on it",
        },
    ])?;
    let home = project.cache.join("podman");
    fs::create_dir_all(home.join("bin"))?;
    for (name, text) in [
        ("with", WITH),
        ("bin/dockerd", DOCKERD),
        ("bin/docker", DOCKER),
    ] {
        sandbox::script(&home.join(name), text)?;
    }
    if !home.join("busybox").is_symlink() {
        symlink(docker.join("busybox"), home.join("busybox"))?;
    }
    Ok(home)
}
