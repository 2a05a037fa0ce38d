//! Keep files by their digest, and tell what they are.
