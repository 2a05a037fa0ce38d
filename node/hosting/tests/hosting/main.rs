//! Tests of file storage and of add-ons in their sandboxes.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod blobs;
mod fixtures;
mod sandboxes;
