//! One entry of a program that runs, with the inputs that all its runs share.

use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{Cost, Machine, Program, SiteId, Slot};
use dctrl_wasm::{Entry, Module, Number, Outcome, Text, World};

use super::{alerts, at, find, module_key, save};
use crate::StateRead;
use crate::core::scope::Scope;
use crate::identity::{club_records, sites};
use crate::money::exchange_rates::costs::{self, check_price};
use crate::vending::{catalogue, conditions};

pub(crate) struct Rule {
    pub(super) program: Program,
    entry: Entry,
    module: Module,
    pub(super) world: World,
}

/// The programs with this entry that count at a site, the nearest first.
pub(super) fn having<'s>(
    state: &'s dyn StateRead,
    site_id: &SiteId,
    entry: Entry,
) -> impl Iterator<Item = Program> + use<'s> {
    let sites: Vec<_> = sites::lineage(state, site_id).collect();
    let all = sites.into_iter().flat_map(move |site| at(state, &site.id));
    all.filter(move |one| {
        one.running()
            .is_some_and(|it| it.entries.iter().any(|name| name == entry.name()))
    })
}

/// The inputs that each entry gets.
pub(super) fn world(state: &dyn StateRead, program: &Program, time_ms: u64) -> World {
    let (day, hour) = club_records::zone(state, &program.site_id).clock(time_ms);
    let date = day.to_string().replace('-', "").parse().unwrap_or_default();
    World {
        numbers: [
            (
                Number::Weekday,
                day.0.weekday().to_monday_one_offset().into(),
            ),
            (Number::Hour, hour.into()),
            (Number::Date, date),
        ]
        .into(),
        memos: program
            .memos_at(time_ms)
            .iter()
            .map(|one| (one.name.clone(), one.value))
            .collect(),
        ..World::default()
    }
}

/// What is in a slot, sold or not: a quote moves no price.
pub(super) fn on_hand(slot: &Slot) -> i64 {
    i64::from(slot.stock) + i64::from(slot.held)
}

impl Rule {
    pub(super) fn new(state: &dyn StateRead, program: Program, entry: Entry, time_ms: u64) -> Self {
        let bytes = state
            .get(&module_key(&program, program.version))
            .expect("a version has its module");
        let module = Module::new(&bytes).expect("it was fit when it was decided on");
        Self {
            world: world(state, &program, time_ms),
            program,
            entry,
            module,
        }
    }

    /// The price rule of a machine.
    pub(crate) fn for_prices(
        state: &dyn StateRead,
        machine: &Machine,
        time_ms: u64,
    ) -> Option<Self> {
        let program = having(state, &machine.site, Entry::Price).next()?;
        Some(Self::new(state, program, Entry::Price, time_ms).at(state, machine))
    }

    /// Its inputs include this machine, but not alerts, which would feed on themselves.
    pub(super) fn at(mut self, state: &dyn StateRead, machine: &Machine) -> Self {
        let readings = conditions::of(state, &machine.id).readings.into_iter();
        let sensed = readings.filter(|one| !one.sensor.starts_with(alerts::SENSOR));
        self.world.readings = sensed.map(|one| (one.sensor, one.value)).collect();
        self.world
            .texts
            .insert(Text::Machine, machine.id.to_string());
        self
    }

    pub(super) fn run(&self, world: World) -> Result<Outcome, String> {
        self.module
            .run(self.entry, world)
            .map_err(|fault| self.failed(&fault.to_string()))
    }

    fn failed(&self, why: &str) -> String {
        format!("`{}` failed: {why}.", self.entry.name())
    }

    /// Its answer to a list price, within its terms.
    pub(super) fn price(
        &self,
        mut world: World,
        product_id: &str,
        list: &Price,
    ) -> Result<Price, String> {
        let mut cost = Cost::from(list.clone());
        let (units, terms) = (i128::from(costs::units(&cost)), self.program.terms());
        world
            .numbers
            .insert(Number::ListPrice, units.try_into().unwrap_or(i64::MAX));
        world.texts.insert(Text::Product, product_id.to_owned());
        world.texts.extend(
            cost.fiat
                .as_ref()
                .map(|fiat| (Text::Currency, fiat.currency.clone())),
        );
        let answer = self.run(world)?.answer;
        let allowed = units * i128::from(terms.percent_min)..=units * i128::from(terms.percent_max);
        *cost
            .fiat
            .as_mut()
            .map_or(&mut cost.sats.0, |fiat| &mut fiat.minor_units) = answer.unsigned_abs();
        let price = cost.price();
        if allowed.contains(&(i128::from(answer) * 100))
            && check_price("", "", Some(&price)).is_ok()
        {
            return Ok(price);
        }
        Err(self.failed(&format!(
            "its answer is not within {} to {} % of the list price",
            terms.percent_min, terms.percent_max
        )))
    }

    /// What is to be posted in a slot in which a list would post `listed`.
    pub(crate) fn post(
        &self,
        scope: &mut Scope<'_>,
        slot: &Slot,
        listed: Option<Cost>,
    ) -> Option<Cost> {
        let Some(list) =
            catalogue::product(scope, &slot.product_id).and_then(|it| it.at(listed.as_ref()).price)
        else {
            return listed;
        };
        let mut world = self.world.clone();
        world.numbers.extend([
            (Number::Stock, on_hand(slot)),
            (Number::Capacity, slot.capacity.into()),
        ]);
        world.texts.insert(Text::Slot, slot.slot.clone());
        match self.price(world, &slot.product_id, &list) {
            Ok(price) if price != list => return Some(price.into()),
            Ok(_) => {}
            Err(fault) => note(scope, &self.program, &fault),
        }
        listed
    }
}

/// One fault a block, and none twice in a row.
pub(super) fn note(scope: &mut Scope<'_>, program: &Program, fault: &str) {
    if let Ok(mut program) = find(scope, &program.site_id, &program.id)
        && program.fault != fault
        && program.fault_ms != scope.time_ms()
    {
        (program.fault, program.fault_ms) = (fault.to_owned(), scope.time_ms());
        save(scope, &program);
    }
}
