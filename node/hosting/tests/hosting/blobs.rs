//! Files as people send and fetch them.

mod cleaning;
mod kinds;
mod samples;
mod serving;
mod shelf;
mod thumbnails;
