//! `dctrl scripts`

use std::path::PathBuf;

use clap::{Args, Subcommand};
use dctrl_proto::v1::{
    Program, ProgramDeploy, ProgramSwitch, ProgramTerms, SiteId, bus_body::Event, decision::Kind,
};
use dctrl_ui::{
    features::program,
    terminal::{safe::printable, text},
};
use dctrl_wasm::{Entry, Module, Number, Text, World};
use serde_json::json;

use super::{
    decisions::{ProposeArgs, propose},
    records,
};
use crate::{
    context::Context,
    failure::Failure,
    local,
    options::Global,
    output::Output,
    submit::{SubmitArgs, submit_and_show},
};

/// Above what a module may have, so that the refusal says how much it is.
const FILE_BYTES_MAX: u64 = 16 << 20;

/// Prices, promotions and alerts in WebAssembly.
#[derive(Debug, Subcommand)]
pub enum ProgramsCommand {
    /// List the scripts that you may see, with their versions and errors
    List,
    /// Run a script locally as the ledger would, without contacting a node
    Try(TryArgs),
    /// Propose a script, or a new version of one
    Deploy(DeployArgs),
    /// Switch a script to another approved version, turn it off or remove it
    Switch {
        /// The site
        site: SiteId,
        /// The script's id
        id: String,
        /// A version number, `off` or `remove`
        to: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// A module and its terms.
#[derive(Args, Debug)]
pub struct DeployArgs {
    /// The site, including the sites below it
    site: SiteId,
    /// The script's id at the site, such as happy-hour
    id: String,
    /// The .wasm file
    module: PathBuf,
    /// The lowest price that the script may set, as a percentage of the list price
    #[arg(long, default_value_t = 50)]
    percent_min: u32,
    /// The highest price that the script may set, as a percentage of the list price
    #[arg(long, default_value_t = 100)]
    percent_max: u32,
    /// How often to run the script's off-chain function `beside`, such as 15m [default: never]
    #[arg(long, value_name = "TIME")]
    every: Option<humantime::Duration>,
    /// A URL that `beside` may fetch, including everything below it if it ends in /; may be
    /// repeated
    #[arg(long, requires = "every")]
    url: Vec<String>,
    /// Trust a single node's result, for a server whose answer differs every time
    #[arg(long, requires = "every")]
    one_word: bool,
    #[command(flatten)]
    propose: ProposeArgs,
}

/// The input for the module.
#[derive(Args, Debug)]
pub struct TryArgs {
    /// The .wasm file
    module: PathBuf,
    /// The list price, in sats or in minor units such as cents
    #[arg(long, default_value_t = 1000)]
    price: i64,
    /// The currency of the list price, such as EUR
    #[arg(long, default_value = "", hide_default_value = true)]
    currency: String,
    /// The product's id
    #[arg(long, default_value = "club-mate")]
    product: String,
    /// The number of units left in the slot
    #[arg(long, default_value_t = 10)]
    stock: i64,
    /// The number of units that fit in the slot
    #[arg(long, default_value_t = 20)]
    capacity: i64,
    /// The day of the week, where 1 is Monday
    #[arg(long, default_value_t = 1, value_parser = 1..=7)]
    weekday: i64,
    /// The hour of the day
    #[arg(long, default_value_t = 12, value_parser = 0..24)]
    hour: i64,
    /// The date, such as 20261231
    #[arg(long, default_value_t = 20_270_104)]
    date: i64,
    /// The number of purchases that the member has made so far
    #[arg(long, default_value_t = 0)]
    bought: i64,
    /// A sensor's value; may be repeated
    #[arg(long, value_name = "NAME=NUMBER", value_parser = named)]
    reading: Vec<(String, i64)>,
    /// A memo, which is a number saved by `beside`; may be repeated
    #[arg(long, value_name = "NAME=NUMBER", value_parser = named)]
    memo: Vec<(String, i64)>,
    /// The answer to every `ask` call [default: no answer]
    #[arg(long)]
    answer: Option<String>,
}

fn named(text: &str) -> Result<(String, i64), String> {
    let (name, value) = crate::sheets::pair(text)?;
    Ok((
        name,
        value
            .parse()
            .map_err(|_| format!("{value} is no whole number"))?,
    ))
}

/// Runs `dctrl scripts …`.
///
/// # Errors
/// A module that is not fit, a refusal, or no answer from any node.
pub async fn run(global: &Global, command: ProgramsCommand) -> Result<(), Failure> {
    let context = || Context::new(global);
    match command {
        ProgramsCommand::Try(args) => try_out(&mut Output::stdout(global.json), args),
        ProgramsCommand::List => {
            let mut context = context()?;
            let all = all(&context).await?;
            context.out.show(&json!({"programs": all}), |_| {
                if all.is_empty() {
                    "no programs\n".to_owned()
                } else {
                    all.iter().map(human).collect()
                }
            })
        }
        ProgramsCommand::Deploy(args) => {
            let (module, _) = load(&args.module)?;
            let every_s = args
                .every
                .map_or(0, |it| it.as_secs().try_into().unwrap_or(u32::MAX));
            let terms = ProgramTerms {
                percent_min: args.percent_min,
                percent_max: args.percent_max,
                every_s,
                urls: args.url,
                agreed: every_s > 0 && !args.one_word,
            };
            let deploy = ProgramDeploy {
                site_id: args.site,
                id: args.id,
                module,
                terms: Some(terms),
            };
            eprintln!("{}", printable(&program::deploy(&deploy).join("; ")));
            propose(&mut context()?, Kind::Program(deploy), 0, args.propose).await
        }
        ProgramsCommand::Switch {
            site,
            id,
            to,
            submit,
        } => {
            let (version, remove) = match to.trim().to_lowercase().as_str() {
                "off" => (0, false),
                "remove" => (0, true),
                number => (
                    number.parse().map_err(|_| {
                        Failure::usage("program.version", "name a version's number, off, or remove")
                    })?,
                    false,
                ),
            };
            submit_and_show(
                &mut context()?,
                &submit,
                &ProgramSwitch {
                    site_id: site,
                    id,
                    version,
                    remove,
                },
            )
            .await
        }
    }
}

pub(super) async fn all(context: &Context) -> Result<Vec<Program>, Failure> {
    let events = records::all(context, &["program"]).await?.into_iter();
    Ok(events
        .filter_map(|event| {
            if let Event::Program(it) = event {
                Some(it)
            } else {
                None
            }
        })
        .collect())
}

fn load(path: &std::path::Path) -> Result<(Vec<u8>, Module), Failure> {
    let bytes = local::read(path, FILE_BYTES_MAX)?;
    let module = Module::new(&bytes).map_err(|unfit| {
        Failure::usage("program.module", format!("{}: {unfit}", path.display()))
    })?;
    Ok((bytes, module))
}

fn try_out(out: &mut Output, args: TryArgs) -> Result<(), Failure> {
    let (_, module) = load(&args.module)?;
    let world = World {
        numbers: [
            (Number::ListPrice, args.price),
            (Number::Stock, args.stock),
            (Number::Capacity, args.capacity),
            (Number::Weekday, args.weekday),
            (Number::Hour, args.hour),
            (Number::Date, args.date),
            (Number::Bought, args.bought),
            (Number::EmptySlots, (args.stock == 0).into()),
        ]
        .into(),
        texts: [
            (Text::Product, args.product),
            (Text::Currency, args.currency.to_uppercase()),
        ]
        .into(),
        readings: args.reading.into_iter().collect(),
        memos: args.memo.into_iter().collect(),
    };
    for entry in module.entries() {
        let (name, answer) = (entry.name(), args.answer.clone().map(String::into_bytes));
        let outcome = match entry {
            Entry::OffChain => {
                module.run_off_chain(world.clone(), Box::new(move |_| answer.clone()))
            }
            _ => module.run(entry, world.clone()),
        };
        match outcome {
            Ok(it) => out.show(
                &json!({"entry": name, "answer": it.answer, "words": it.words, "memos": it.memos}),
                |_| {
                    let memos: String = it
                        .memos
                        .iter()
                        .map(|(name, value)| format!(" {name}={value}"))
                        .collect();
                    format!("{name}: {}{memos} {}", it.answer, it.words)
                        .trim_end()
                        .to_owned()
                        + "\n"
                },
            )?,
            Err(fault) => out.show(&json!({"entry": name, "fault": fault.to_string()}), |_| {
                format!("{name} fails: {fault}\n")
            })?,
        }
    }
    Ok(())
}

fn human(it: &Program) -> String {
    let versions = it.versions.iter().rev().map(|one| {
        let terms = program::terms(&one.terms.clone().unwrap_or_default());
        format!(
            "version {} {} by {}, {}: {terms}",
            one.number,
            text::short(&one.digest),
            one.proposed_by,
            text::time(one.time_ms)
        )
    });
    let lines = [program::trouble(it), program::memos(it)]
        .into_iter()
        .filter(|line| !line.is_empty())
        .chain(versions);
    format!("{} {}: {}\n", it.site_id, it.id, program::state(it))
        + &lines
            .map(|line| format!("  {}\n", printable(&line)))
            .collect::<String>()
}
