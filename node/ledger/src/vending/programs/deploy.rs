//! The decision on a new version.

use dctrl_proto::program::digest;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{MemberId, Program, ProgramDeploy, ProgramTerms, ProgramVersion, Refusal};
use dctrl_proto::webhook::check_url;
use dctrl_wasm::{Entry, Module};

use super::{PROGRAMS, at, check_ids, find, module_key, start};
use crate::StateRead;
use crate::core::refuse::{self, ensure, exhausted, invalid, not_found};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites;

const AT_A_SITE_MAX: usize = 4;
/// Each node reads all of them with every block.
const ALL_MAX: usize = 100;
const VERSIONS_MAX: usize = 8;
const URLS_MAX: usize = 8;

/// The module's entries.
pub(crate) fn check(state: &dyn StateRead, deploy: &ProgramDeploy) -> Result<Vec<Entry>, Refusal> {
    let ProgramDeploy {
        site_id,
        id,
        module,
        terms,
    } = deploy;
    check_ids(site_id, id)?;
    let module = Module::new(module).map_err(|unfit| refuse::module(&unfit))?;
    let entries = module.entries();
    check_terms(
        &terms.clone().unwrap_or_default(),
        entries.contains(&Entry::OffChain),
    )?;
    sites::find(state, site_id).ok_or_else(|| not_found(reason!("site/unknown", id = site_id)))?;
    let has_room = || {
        at(state, site_id).len() < AT_A_SITE_MAX && tables::walk(state, PROGRAMS).count() < ALL_MAX
    };
    ensure(find(state, site_id, id).is_ok() || has_room(), || {
        exhausted(reason!(
            "program.count",
            at_a_site_max = AT_A_SITE_MAX,
            all_max = ALL_MAX
        ))
    })?;
    Ok(entries)
}

fn check_terms(terms: &ProgramTerms, has_off_chain: bool) -> Result<(), Refusal> {
    let require = |holds, field: &str, reason: Reason| {
        ensure(holds, || invalid(format!("terms.{field}"), reason))
    };
    require(
        (1..=100).contains(&terms.percent_min),
        "percent_min",
        reason!("program.terms/lowest"),
    )?;
    require(
        (100..=1000).contains(&terms.percent_max),
        "percent_max",
        reason!("program.terms/highest"),
    )?;
    let runs = (10..=86_400).contains(&terms.every_s) && has_off_chain;
    require(
        runs || terms.every_s == 0,
        "every_s",
        reason!("program.terms/interval"),
    )?;
    require(
        terms.urls.len() <= URLS_MAX && (runs || terms.urls.is_empty()),
        "urls",
        reason!("program.terms/urls"),
    )?;
    terms
        .urls
        .iter()
        .try_for_each(|url| require(check_url(url).is_ok(), "urls", reason!("program.terms/url")))
}

pub(crate) fn carry_out(scope: &mut Scope<'_>, deploy: &ProgramDeploy, proposed_by: &MemberId) {
    let entries = check(scope, deploy).expect("it was checked");
    let mut program = find(scope, &deploy.site_id, &deploy.id).unwrap_or_else(|_| Program {
        site_id: deploy.site_id.clone(),
        id: deploy.id.clone(),
        ..Program::default()
    });
    let number = program.versions.last().map_or(1, |last| last.number + 1);
    if program.versions.len() == VERSIONS_MAX {
        // The one that runs is the one to go back to.
        let oldest = program
            .versions
            .remove(usize::from(program.versions[0].number == program.version));
        scope.delete(module_key(&program, oldest.number));
    }
    program.versions.push(ProgramVersion {
        number,
        digest: digest(&deploy.module),
        entries: entries
            .iter()
            .map(|entry| entry.name().to_owned())
            .collect(),
        terms: deploy.terms.clone(),
        proposed_by: proposed_by.to_owned(),
        time_ms: scope.time_ms(),
    });
    scope.put_bytes(module_key(&program, number), &deploy.module);
    start(scope, program, number);
}
