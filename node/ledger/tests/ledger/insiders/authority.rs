//! A right ends with its reason.
