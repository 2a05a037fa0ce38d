//! `program.report`: the wishes of a run beside the chain.

use dctrl_programs::{MEMOS_MAX, NAME_BYTES_MAX};
use dctrl_proto::v1::{Program, ProgramReport, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::nodes;
use crate::programs::{self, query};

impl Action for ProgramReport {
    /// With the time from which it is the signer's turn.
    type Plan = (Program, u64);

    fn check(&self) -> Result<(), Refusal> {
        programs::check_ids(&self.site_id, &self.id)?;
        ids::text("words", &self.words)?;
        ids::text("trouble", &self.trouble)?;
        self.memos
            .iter()
            .try_for_each(|one| ids::text("memos.name", &one.name))?;
        let fits = self.memos.len() <= MEMOS_MAX
            && self
                .memos
                .iter()
                .all(|one| one.name.len() <= NAME_BYTES_MAX);
        ensure(fits, || {
            invalid(
                "program.memos",
                "memos",
                format!(
                    "There are {MEMOS_MAX} memos at most, with names of {NAME_BYTES_MAX} bytes."
                ),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let program = programs::find(view.state, &self.site_id, &self.id)?;
        let turn_ms = query::turn_ms(view.state, &program, &nodes::name(view.state, caller));
        let turn_ms = turn_ms.filter(|_| program.turn == self.turn);
        Ok((
            program,
            turn_ms.ok_or_else(|| aborted("program.turn", "This turn is over."))?,
        ))
    }

    fn execute(
        self,
        (mut program, turn_ms): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let now_ms = scope.time_ms();
        if now_ms < turn_ms {
            return String::new();
        }
        let before = program.memos_at(now_ms).to_vec();
        if self.trouble.is_empty() {
            (program.memos, program.memos_ms) = (self.memos, now_ms);
        }
        (program.words, program.trouble) = (self.words, self.trouble);
        program.reported_by = nodes::name(scope, caller);
        program.turn += 1;
        program.due_ms = now_ms + 1000 * u64::from(program.terms().every_s);
        programs::save(scope, &program);
        if program.memos_at(now_ms) == before {
            programs::plan(scope, &self.site_id);
        } else {
            programs::run_site(scope, &self.site_id);
        }
        self.id
    }
}
