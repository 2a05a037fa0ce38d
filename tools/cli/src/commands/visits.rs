//! `dctrl visits`

use clap::Subcommand;
use dctrl_proto::v1::{Sats, VisitBegin, bus_body::Event};
use dctrl_ui::{
    parse,
    terminal::{
        safe::printable,
        text::{sats, time},
    },
};
use serde_json::json;

use super::{partners::id, records};
use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// Members who are guests of other federations.
#[derive(Debug, Subcommand)]
pub enum VisitsCommand {
    /// List where you can be a guest, and the visits and guests that you may see
    List,
    /// Start a visit to a partner federation with your key, or change its amounts
    Begin {
        /// The partner's id in your federation
        #[arg(value_parser = id)]
        partner: String,
        /// The prepaid amount to take along, which is topped up from your tab after each purchase
        #[arg(long, value_name = "SATS", value_parser = parse::sats)]
        prepaid: Option<Sats>,
        /// The most that the visit may take from your tab per day (default: three times `--prepaid`)
        #[arg(long, value_name = "SATS", value_parser = parse::sats, requires = "prepaid")]
        day: Option<Sats>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Runs `dctrl visits …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: VisitsCommand) -> Result<(), Failure> {
    match command {
        VisitsCommand::List => {
            let all = records::all(context, &["reciprocal", "visit", "guest"]).await?;
            context.out.show(&json!({"records": all}), |_| {
                if all.is_empty() {
                    "no partners\n".to_owned()
                } else {
                    all.iter().map(|one| printable(&line(one)) + "\n").collect()
                }
            })
        }
        VisitsCommand::Begin {
            partner,
            prepaid,
            day,
            submit,
        } => {
            let prepaid = prepaid.unwrap_or_default();
            let begin = VisitBegin {
                partner_id: partner,
                purse_sats: prepaid,
                day_sats: day.unwrap_or(prepaid.saturating_mul(3)),
                invitation_key: Vec::new(),
            };
            submit_and_show(context, &submit, &begin).await
        }
    }
}

fn line(event: &Event) -> String {
    let status = |told: &Option<dctrl_proto::v1::Projection>| match told {
        Some(it) if it.ended => "ended",
        Some(it) if it.in_good_standing => "goes on",
        _ => "suspended at home",
    };
    match event {
        Event::Reciprocal(it) => format!(
            "{} is {} {}: {}",
            it.partner_id,
            it.name,
            it.pages_url,
            if it.in_force {
                "takes guests"
            } else {
                "no contract in force"
            }
        ),
        Event::Visit(it) => format!(
            "{} at {}: {}; {} taken along, {} came back",
            it.member_id,
            it.partner_id,
            status(&it.told),
            sats(it.taken_sats),
            sats(it.returned_sats)
        ),
        Event::Guest(it) => format!(
            "{} from {}: {}, by their block {} of {}",
            it.member_id,
            it.partner_id,
            status(&it.projection),
            it.source_height,
            time(it.source_time_ms)
        ),
        _ => String::new(),
    }
}
