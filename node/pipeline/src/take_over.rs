//! The moments at which the pipeline and the states of seals meet: a state is
//! kept aside behind a seal, and one that was taken over becomes the present.

use std::collections::VecDeque;

use dctrl_consensus::{Finish, Output};

use crate::{Application, Pipeline, Surroundings, settle::BYTES_FILLING_MAX};

impl<A: Application, W: Surroundings<A>> Pipeline<A, W> {
    /// Nothing is executed into a batch behind which the state is kept aside, or
    /// into one that is full.
    pub(crate) fn pass_checkpoint(
        &mut self,
        around: &mut W,
        queue: &mut VecDeque<Output>,
    ) -> Result<(), A::Error> {
        if self.filling.checkpoint || self.filling.bytes > BYTES_FILLING_MAX {
            if self.in_flight.is_some() {
                around.wait()?;
                self.kept(around, queue)?;
            }
            self.keep(around, true)?;
        }
        Ok(())
    }

    /// The checked state becomes the present one, behind everything that was
    /// put out before.
    pub(crate) fn take_over(
        &mut self,
        around: &mut W,
        finish: &Finish,
        queue: &mut VecDeque<Output>,
    ) -> Result<(), A::Error> {
        loop {
            self.keep(around, true)?;
            if self.in_flight.is_none() {
                break;
            }
            around.wait()?;
            self.kept(around, queue)?;
        }
        around.take_over(finish)?;
        let header = &finish.certificate.header;
        tracing::info!(height = header.index, "took over the state of a seal");
        self.batch = around.begin();
        self.previous = header.hash();
        self.seal = None;
        let snapshot = around.snapshot();
        self.application.taken_over(header.index, &snapshot);
        let peers = self.application.peers(&snapshot);
        drop(snapshot);
        if let Some(peers) = peers {
            around.set_peers(peers);
        }
        Ok(())
    }
}
