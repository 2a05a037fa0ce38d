//! Who may see which records and events.

pub use crate::core::audience::{
    Reader, described, require_known, require_officer, require_self, require_some, topics,
};
pub use crate::identity::visibility::reader::{reader, reader_at};
pub use crate::identity::visibility::{finds, is_hidden_from_machine, sees, sees_event};
