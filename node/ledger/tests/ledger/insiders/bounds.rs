//! One participant causes only bounded work and refusals for others.
