//! Validates and runs modules.

use wasmi::{CompilationMode, Config, Engine, ExternType, Instance, Linker, Store, ValType};
use wasmparser::{Operator, Parser, Payload};

use crate::host::{self, Host};
use crate::{Ask, Fault, Outcome, Unfit, World, limits};

/// What a module exports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// What everybody pays for a slot.
    Price,
    /// What a member pays.
    Promotion,
    /// Whether a machine needs somebody.
    Alert,
    /// Runs on one node only, and may make HTTP requests.
    OffChain,
}

impl Entry {
    const ALL: [Self; 4] = [Self::Price, Self::Promotion, Self::Alert, Self::OffChain];

    /// The name of the export.
    #[must_use]
    pub fn name(self) -> &'static str {
        ["price", "promotion", "alert", "beside"][self as usize]
    }
}

/// Compiled, and ready for any number of runs.
pub struct Module {
    module: wasmi::Module,
    linker: Linker<Host>,
}

fn engine(floats: bool) -> Engine {
    let mut config = Config::default();
    config
        .floats(floats)
        .wasm_multi_memory(false)
        .wasm_multi_value(false)
        .wasm_tail_call(false)
        .wasm_extended_const(false)
        .allow_start_fn(false)
        .ignore_custom_sections(true)
        .consume_fuel(true)
        // Else the first run would pay for the translation, and the second would not.
        .compilation_mode(CompilationMode::Eager)
        .set_max_recursion_depth(limits::DEPTH_MAX)
        .set_max_stack_height(limits::STACK_BYTES_MAX)
        .set_max_cached_stacks(0);
    Engine::new(&config)
}

/// A few bytes can declare thousands of locals, which cost time and no fuel. And how far something
/// can grow depends on the width of the processor. Instructions after the end of a function are
/// invalid, but wasmi translates them before it notices that, and can panic on them.
fn check_code(bytes: &[u8]) -> wasmparser::Result<Result<(), Unfit>> {
    let mut overruns = false;
    for payload in Parser::new(0).parse_all(bytes) {
        if let Payload::CodeSectionEntry(body) = payload? {
            let groups = body.get_locals_reader()?.into_iter();
            let count: wasmparser::Result<u64> = groups.map(|group| Ok(u64::from(group?.0))).sum();
            if count? > limits::LOCALS_MAX {
                return Ok(Err(Unfit::Locals));
            }
            let mut open_blocks: u32 = 1;
            for operator in body.get_operators_reader()? {
                overruns |= open_blocks == 0;
                match operator? {
                    Operator::MemoryGrow { .. } | Operator::TableGrow { .. } => {
                        return Ok(Err(Unfit::Grows));
                    }
                    Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } => {
                        open_blocks += 1;
                    }
                    Operator::End => open_blocks = open_blocks.saturating_sub(1),
                    _ => {}
                }
            }
        }
    }
    Ok(if overruns {
        Err(Unfit::Invalid)
    } else {
        Ok(())
    })
}

impl Module {
    /// # Errors
    /// The first rule that the module breaks.
    pub fn new(bytes: &[u8]) -> Result<Self, Unfit> {
        if !bytes.starts_with(b"\0asm") {
            return Err(Unfit::NoModule);
        }
        if bytes.len() > limits::MODULE_BYTES_MAX {
            return Err(Unfit::TooLong(bytes.len()));
        }
        check_code(bytes).map_err(|_| Unfit::Invalid)??;
        let module = wasmi::Module::new(&engine(false), bytes).map_err(|_| {
            wasmi::Module::new(&engine(true), bytes).map_or(Unfit::Invalid, |_| Unfit::Floats)
        })?;
        let it = Self {
            linker: host::linker(module.engine()),
            module,
        };
        it.check_imports()?;
        it.instance(Host::new(World::default(), None))
            .map_err(|_| Unfit::Memory)?;
        let is_entry = |entry: &Entry| matches!(it.module.get_export(entry.name()), Some(ExternType::Func(it)) if it.params().is_empty() && it.results() == [ValType::I64]);
        if it.entries().is_empty() || !it.entries().iter().all(is_entry) {
            return Err(Unfit::Entries);
        }
        Ok(it)
    }

    fn check_imports(&self) -> Result<(), Unfit> {
        use ValType::{I32, I64};
        for import in self.module.imports() {
            let types: Option<(&[ValType], &[ValType])> = match (import.module(), import.name()) {
                ("dctrl", "number") => Some((&[I32], &[I64])),
                ("dctrl", "text") => Some((&[I32; 3], &[I32])),
                ("dctrl", "reading" | "recall") => Some((&[I32, I32, I64], &[I64])),
                ("dctrl", "say") => Some((&[I32; 2], &[])),
                ("dctrl", "ask") => Some((&[I32; 4], &[I32])),
                ("dctrl", "remember") => Some((&[I32, I32, I64], &[])),
                _ => None,
            };
            if !matches!(import.ty(), ExternType::Func(it) if Some((it.params(), it.results())) == types)
            {
                let name = format!("{}.{}", import.module(), import.name());
                let plain = name.chars().filter(char::is_ascii_graphic);
                return Err(Unfit::Import(plain.take(60).collect()));
            }
        }
        Ok(())
    }

    /// The entry points that the module exports.
    #[must_use]
    pub fn entries(&self) -> Vec<Entry> {
        let has = |entry: &Entry| self.module.get_export(entry.name()).is_some();
        Entry::ALL.into_iter().filter(has).collect()
    }

    /// Runs an entry in the ledger.
    ///
    /// # Errors
    /// The fault that ended the run.
    pub fn run(&self, entry: Entry, world: World) -> Result<Outcome, Fault> {
        self.call(entry, Host::new(world, None), limits::FUEL)
    }

    /// Runs [`Entry::OffChain`].
    ///
    /// # Errors
    /// The fault that ended the run.
    pub fn run_off_chain(&self, world: World, ask: Ask) -> Result<Outcome, Fault> {
        self.call(
            Entry::OffChain,
            Host::new(world, Some(ask)),
            limits::FUEL_OFF_CHAIN,
        )
    }

    fn instance(&self, host: Host) -> Result<(Store<Host>, Instance), wasmi::Error> {
        let mut store = Store::new(self.module.engine(), host);
        store.limiter(|host| &mut host.limits);
        let instance = self
            .linker
            .instantiate_and_start(&mut store, &self.module)?;
        Ok((store, instance))
    }

    fn call(&self, entry: Entry, host: Host, fuel: u64) -> Result<Outcome, Fault> {
        let called = self.instance(host).and_then(|(mut store, instance)| {
            store.set_fuel(fuel)?;
            let answer = instance
                .get_typed_func(&store, entry.name())?
                .call(&mut store, ())?;
            Ok(Outcome {
                answer,
                ..store.into_data().outcome
            })
        });
        called.map_err(|error| Fault::of(&error))
    }
}
