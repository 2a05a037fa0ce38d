//! `program.switch`: a site goes back, or does without.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Program, ProgramSwitch, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::programs::{self, promotion};

impl Action for ProgramSwitch {
    type Plan = Program;

    fn check(&self) -> Result<(), Refusal> {
        programs::check_ids(&self.site_id, &self.id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Program, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let program = programs::find(view.state, &self.site_id, &self.id)?;
        let is_kept = program
            .versions
            .iter()
            .any(|one| one.number == self.version);
        ensure(is_kept || self.version == 0, || {
            not_found(reason!("program.version", version = self.version))
        })?;
        Ok(program)
    }

    fn execute(self, program: Program, scope: &mut Scope<'_>, _: &Caller) -> String {
        if !self.remove {
            programs::start(scope, program, self.version);
            return self.id;
        }
        for version in &program.versions {
            scope.delete(programs::module_key(&program, version.number));
        }
        crate::jobs::executors::results::forget(scope, &programs::job_name(&program));
        scope.delete(programs::key(&self.site_id, &self.id));
        scope.emit_record(programs::record(Program {
            removed: true,
            ..program
        }));
        if programs::at(scope, &self.site_id).is_empty() {
            promotion::forget(scope, &self.site_id);
        }
        programs::run_site(scope, &self.site_id);
        self.id
    }
}
