//! Reorganisations at every step: for each step of a payout and of a vend, each
//! depth of 1 to 100 blocks and each form, one small run in which a
//! reorganisation of exactly that depth strikes when the first payout or vend
//! has just come to that step.
//!
//! Data flow: [`Grid`] (which cells) → the worlds' own runs, with no fault but the reorganisation,
//! with all their own checks → [`CellReport`] → [`GridTotal`].
//!
//! Invariants: a cell in which the step was never reached, or the chain was not reorganised there,
//! is a failure, so that a grid cannot pass vacuously; and a cell's run follows from the cell and
//! the first number alone, so that it can be played without the others.
//!
//! Timing and depth are not random here. The campaigns of both worlds randomise them, along with
//! every other fault.

mod cell;
mod total;

pub use cell::{Cell, CellReport, Form, GridWorld};
pub(crate) use cell::{STRUCK, UNDONE};
pub use total::GridTotal;

use dctrl_consensus::Digest;

use crate::runner::{Run, Runner};

/// Deepest reorganisation of a grid, blocks.
pub const DEPTH_MAX: u32 = 100;
/// Cells between two times at which reports are handed over.
const BATCH: usize = 64;
/// One cell of so many is played twice, to see that it happens the same way.
const REPEAT_EVERY: usize = 64;

/// Which cells are played.
#[derive(Debug, Clone)]
pub struct Grid {
    /// Worlds, each with all of its steps.
    pub worlds: Vec<GridWorld>,
    /// Names of steps; all if there are none.
    pub steps: Vec<String>,
    /// Depths, 1 to [`DEPTH_MAX`] blocks.
    pub depths: Vec<u32>,
    /// Forms; all if there are none.
    pub forms: Vec<Form>,
    /// The base of every cell's random seed.
    pub first: u64,
    /// The number of threads.
    pub threads: usize,
}

impl Grid {
    /// All cells, in the order in which they are reported.
    #[must_use]
    pub fn cells(&self) -> Vec<Cell> {
        let wanted = |step: &str| self.steps.is_empty() || self.steps.iter().any(|one| one == step);
        let mut cells = Vec::new();
        for world in &self.worlds {
            for step in world.steps().into_iter().filter(|step| wanted(step)) {
                for depth in self.depths.iter().copied() {
                    let forms = world.forms(step, depth).into_iter();
                    let forms = forms.filter(|it| self.forms.is_empty() || self.forms.contains(it));
                    cells.extend(forms.map(|form| Cell {
                        world: *world,
                        step,
                        depth,
                        form,
                        first: self.first,
                    }));
                }
            }
        }
        cells
    }

    /// Plays all, and hands each report over in the order of the cells.
    ///
    /// # Panics
    /// If a cell that was played again panicked.
    pub fn run(&self, mut each: impl FnMut(&CellReport)) -> GridTotal {
        let cells = self.cells().into_iter().enumerate();
        let cells = cells.map(|(number, cell)| Numbered { number, cell });
        let runner = Runner {
            threads: self.threads,
            batch: BATCH,
        };
        let mut total = GridTotal::default();
        runner.play(cells, |report| {
            each(&report);
            total.add(&report);
        });
        total
    }
}

/// A cell and its position in the grid.
struct Numbered {
    number: usize,
    cell: Cell,
}

impl Run for Numbered {
    type Report = CellReport;

    fn play(&self) -> CellReport {
        self.cell.play()
    }

    fn panicked(&self, text: &str) -> CellReport {
        CellReport::of_panic(&self.cell, text)
    }

    fn found(report: &mut CellReport) -> (Digest, &mut Vec<String>) {
        (report.digest, &mut report.violations)
    }

    fn is_repeated(&self) -> bool {
        self.number.is_multiple_of(REPEAT_EVERY)
    }
}
