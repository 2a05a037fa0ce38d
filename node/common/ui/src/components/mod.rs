//! The pieces of HTML that the pages of nodes and machines share.

pub mod accent;
pub mod checkout;
pub mod form;
pub mod goods;
mod icon;
pub mod page;
pub mod pictures;
pub mod prose;
pub mod qr;
pub mod stage;
