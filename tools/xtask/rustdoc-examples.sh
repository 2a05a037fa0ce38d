#!/usr/bin/env bash
# Stands in for rustdoc in `cargo test --doc`. Rustdoc takes seconds to find out that a crate has no
# examples, and few have any. Selecting packages instead would compile the dependencies again.
if [[ " $* " == *" --test "* ]]; then
    grep -rqE '^\s*//[/!] *```(rust|no_run|should_panic|compile_fail|$)|doc = include_str' "$CARGO_MANIFEST_DIR/src"
    (($? == 1)) && exit 0
fi
exec rustdoc "$@"
