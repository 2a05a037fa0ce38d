//! Build the libzmq that the crate `zmq` links, with CURVE.
//!
//! `zmq-sys` compiles libzmq with the crate `zeromq-src`, without libsodium and thus without CURVE.
//! The workspace puts this crate in its place. It compiles a newer libzmq, using a newer
//! `zeromq-src`, with the libsodium of the system: 4.3.4, which Debian 12 has, has a use-after-free
//! when a subscriber of an XPUB in manual mode leaves early.

use std::{env, fs, os::unix::fs::PermissionsExt, path::PathBuf};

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

/// Most of the time for libzmq's small files goes into the same headers. `zeromq-src` starts the
/// compiler for each, so this stand-in compiles all of them with one, and leaves the others empty.
const AS_ONE_UNIT: &str = r#"
source=${!#}
case $source in
*/vendor/src/zmq.cpp)
    printf '#include "%s"\n' "${source%/*}"/*.cpp >"$OUT_DIR/all.cpp"
    source=$OUT_DIR/all.cpp ;;
*/vendor/src/*.cpp) exec "$compiler" "${@:1:$#-1}" -x c++ /dev/null ;;
esac
exec "$compiler" "${@:1:$#-1}" "$source"
"#;

/// Puts [`AS_ONE_UNIT`] in the compiler's place. Without it the build is only slower.
fn wrap_compiler() -> Option<()> {
    let compiler = cc::Build::new().cpp(true).try_get_compiler().ok()?;
    let compiler = compiler.path().to_str().filter(|it| !it.contains('\''))?;
    let path = PathBuf::from(env::var_os("OUT_DIR")?).join("as-one-unit");
    let script = format!("#!/usr/bin/env bash\ncompiler='{compiler}'{AS_ONE_UNIT}");
    fs::write(&path, script).ok()?;
    fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).ok()?;
    env::set_var(format!("CXX_{}", env::var("TARGET").ok()?), path);
    Some(())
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
    /// If there is no libsodium or no C++ compiler, which ends the build.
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
        if env::var("PROFILE").is_ok_and(|it| it == "debug") {
            wrap_compiler();
        }
        sources::Build::new().with_libsodium(Some(sodium)).build();
    }
}
