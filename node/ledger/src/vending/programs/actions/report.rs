//! `program.report`: the wishes of a run off-chain.

use std::collections::BTreeMap;

use dctrl_proto::v1::{Memo, Program, ProgramReport, Refusal};
use dctrl_wasm::{MEMOS_MAX, NAME_BYTES_MAX};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;
use crate::jobs::executors::results::{Tally, Turn};
use crate::vending::programs::{self, query};

/// What executors compare.
fn values(report: &ProgramReport) -> BTreeMap<String, String> {
    let memos = report
        .memos
        .iter()
        .map(|one| (format!("memo {}", one.name), one.value.to_string()));
    let said = [("words", &report.words), ("trouble", &report.trouble)];
    memos
        .chain(said.map(|(key, text)| (key.to_owned(), text.clone())))
        .collect()
}

fn split(keys: &[String]) -> String {
    if keys.is_empty() {
        "Too few nodes have run it.".to_owned()
    } else {
        format!("The nodes' results differ in: {}.", keys.join(", "))
    }
}

impl Action for ProgramReport {
    /// With the time from which it is the signer's turn; none for a result that comes late.
    type Plan = (Program, Option<u64>);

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
                "memos",
                reason!(
                    "program.memos",
                    memos_max = MEMOS_MAX,
                    name_bytes_max = NAME_BYTES_MAX
                ),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let program = programs::find(view.state, &self.site_id, &self.id)?;
        let node = nodes::name(view.state, caller);
        let turn_ms =
            query::turn_ms(view.state, &program, &node).filter(|_| program.turn == self.turn);
        let is_late =
            || Turn::of(view.state, &programs::job_name(&program), self.turn).has_missed(&node);
        ensure(turn_ms.is_some() || is_late(), || {
            aborted(reason!("program.turn"))
        })?;
        Ok((program, turn_ms))
    }

    fn execute(
        mut self,
        (mut program, turn_ms): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let (now_ms, node, job) = (
            scope.time_ms(),
            nodes::name(scope, caller),
            programs::job_name(&program),
        );
        let turn = Turn::of(scope, &job, self.turn);
        let Some(turn_ms) = turn_ms else {
            turn.late(scope, &node, values(&self));
            return String::new();
        };
        if now_ms < turn_ms {
            return String::new();
        }
        if program.terms().agreed {
            match turn.vote(scope, &node, values(&self)) {
                Tally::Open => return String::new(),
                Tally::Agreed => {
                    // Their order and repeated names were not compared.
                    let once: BTreeMap<_, _> = self
                        .memos
                        .into_iter()
                        .map(|one| (one.name, one.value))
                        .collect();
                    self.memos = once
                        .into_iter()
                        .map(|(name, value)| Memo { name, value })
                        .collect();
                }
                Tally::Split(keys) => (self.words, self.trouble) = (String::new(), split(&keys)),
            }
        }
        let before = program.memos_at(now_ms).to_vec();
        if self.trouble.is_empty() {
            (program.memos, program.memos_ms) = (self.memos, now_ms);
        }
        (program.words, program.trouble) = (self.words, self.trouble);
        program.reported_by = node;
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
