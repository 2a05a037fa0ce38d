//! Keep the log without secrets, and hand it, events and metrics to operators' tools.
