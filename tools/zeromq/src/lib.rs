//! Build the libzmq that the crate `zmq` links, with CURVE.
//!
//! `zmq-sys` compiles libzmq with the crate `zeromq-src`, without libsodium and thus without CURVE.
//! The workspace puts this crate in its place. It compiles a newer libzmq, using a newer
//! `zeromq-src`, with the libsodium of the system: 4.3.4, which Debian 12 has, has a use-after-free
//! when a subscriber of an XPUB in manual mode leaves early. `amend.sh` mends the faults that are left.

use std::{env, error::Error, fs, os::unix::fs::PermissionsExt, path::PathBuf};

/// What libzmq's own configuration finds on a Linux with glibc, and `zeromq-src` does
/// not look for. Without these there are no keepalives of TCP, and each wake-up of a
/// thread costs more.
const ON_LINUX: [&str; 19] = [
    "HAVE_ACCEPT4",
    "HAVE_CLOCK_GETTIME",
    "HAVE_FORK",
    "HAVE_IF_NAMETOINDEX",
    "HAVE_MKDTEMP",
    "ZMQ_HAVE_EVENTFD",
    "ZMQ_HAVE_EVENTFD_CLOEXEC",
    "ZMQ_HAVE_IFADDRS",
    "ZMQ_HAVE_O_CLOEXEC",
    "ZMQ_HAVE_PTHREAD_SETNAME_2",
    "ZMQ_HAVE_SOCK_CLOEXEC",
    "ZMQ_HAVE_SO_BINDTODEVICE",
    "ZMQ_HAVE_SO_KEEPALIVE",
    "ZMQ_HAVE_SO_PEERCRED",
    "ZMQ_HAVE_SO_PRIORITY",
    "ZMQ_HAVE_TCP_KEEPCNT",
    "ZMQ_HAVE_TCP_KEEPIDLE",
    "ZMQ_HAVE_TCP_KEEPINTVL",
    "ZMQ_IOTHREAD_POLLER_USE_EPOLL_CLOEXEC",
];

/// `zeromq-src` names its source folder only to the compiler. So this script stands in for that, and
/// compiles an amended copy instead. Several of it may run at once.
///
/// Most of the time for libzmq's small files goes into the same headers. A development build
/// therefore compiles all of them as one unit, and leaves the others empty.
const COMPILER: &str = r#"#!/usr/bin/env bash
set -e
source=${!#} copy=$OUT_DIR/amended
[[ $source == */vendor/src/*.cpp ]] || exec "$DCTRL_CXX" "$@"
if [[ ! -d $copy ]]; then
    rm -rf "$copy.$$"
    cp -r --no-preserve=mode "${source%/*}" "$copy.$$"
    bash "$OUT_DIR/amend.sh" "$copy.$$"
    mv -T "$copy.$$" "$copy" 2>/dev/null || rm -r "$copy.$$"
fi
case $PROFILE/${source##*/} in
debug/zmq.cpp)
    source=$OUT_DIR/all.cpp
    printf '#include "%s"\n' "$copy"/*.cpp >"$source" ;;
debug/*) source=/dev/null ;;
*) source=$copy/${source##*/} ;;
esac
exec "$DCTRL_CXX" "${@:1:$#-1}" "-ffile-prefix-map=$copy=libzmq" -x c++ "$source"
"#;

/// Puts [`COMPILER`] in the compiler's place, and returns the folder that it is going to create.
fn wrap_compiler() -> Result<PathBuf, Box<dyn Error>> {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let (script, copy) = (out.join("compiler"), out.join("amended"));
    if copy.exists() {
        fs::remove_dir_all(&copy)?;
    }
    fs::write(out.join("amend.sh"), include_str!("../amend.sh"))?;
    fs::write(&script, COMPILER)?;
    fs::set_permissions(&script, fs::Permissions::from_mode(0o755))?;
    let compiler = cc::Build::new().cpp(true).try_get_compiler()?;
    env::set_var("DCTRL_CXX", compiler.path());
    env::set_var(format!("CXX_{}", env::var("TARGET")?), script);
    Ok(copy)
}

/// The builder that `zmq-sys` uses.
#[derive(Debug, Default)]
pub struct Build;

impl Build {
    /// Creates a builder.
    #[must_use]
    pub fn new() -> Self {
        Self
    }

    /// Does nothing, because the system's libsodium is always used.
    pub fn with_libsodium(&mut self, _: Option<()>) -> &mut Self {
        self
    }

    /// Compiles libzmq and tells cargo to link it.
    ///
    /// # Panics
    /// If there is no libsodium or no C++ compiler, or one of our changes no longer applies.
    pub fn build(&mut self) {
        let variable = |name| {
            pkg_config::get_variable("libsodium", name).unwrap_or_else(|error| {
                panic!("libsodium is missing (apt-get install libsodium-dev pkg-config): {error}")
            })
        };
        let sodium = sources::LibLocation::new(variable("libdir"), variable("includedir"));
        let mut flags = env::var("CXXFLAGS").unwrap_or_default();
        if env::var("CARGO_CFG_TARGET_OS").is_ok_and(|system| system == "linux") {
            for name in ON_LINUX {
                flags.push_str(&format!(" -D{name}=1"));
            }
        }
        // Keep the build folder out of the file names in assertions.
        let cargo =
            env::var("CARGO_HOME").or_else(|_| env::var("HOME").map(|home| home + "/.cargo"));
        if let Ok(folder) = cargo {
            flags.push_str(&format!(" -ffile-prefix-map={folder}=cargo"));
        }
        env::set_var("CXXFLAGS", &flags);
        let copy = wrap_compiler().expect("cannot prepare the C++ compiler for libzmq");
        sources::Build::new().with_libsodium(Some(sodium)).build();
        assert!(copy.exists(), "libzmq was compiled without our changes");
    }
}
