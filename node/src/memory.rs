//! Keeps the system's allocator from holding memory that the node has freed.

/// Lets the threads share one heap for each core.
///
/// The GNU C library makes eight for each, and what is freed in one is of no use to the others. In a
/// large federation that was a sixth of a node's memory. `MALLOC_ARENA_MAX` still takes precedence.
#[allow(unsafe_code, reason = "the C library has no other way to set it")]
pub fn share_heaps() {
    #[cfg(target_env = "gnu")]
    if std::env::var_os("MALLOC_ARENA_MAX").is_none() {
        let cores = std::thread::available_parallelism().map_or(2, usize::from);
        let heaps = i32::try_from(cores.max(2)).unwrap_or(2);
        // SAFETY: it takes two numbers, and may be called at any time.
        unsafe { nix::libc::mallopt(nix::libc::M_ARENA_MAX, heaps) };
    }
}
