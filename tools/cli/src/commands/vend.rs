//! `dctrl sale`

use std::ops::ControlFlow;

use clap::{Subcommand, ValueEnum};
use dctrl_proto::v1::{
    GetVendRequest, MachineId, MemberId, Sats, Vend, VendCall, VendQuote, VendReply, VendResolve,
    VendState,
};
use dctrl_proto::{claim::call_bytes, genesis::cluster_id};
use dctrl_ui::table::Table;
use dctrl_ui::{
    components::qr,
    features::lightning,
    format::money,
    terminal::text::{or_dash, sats, time, vend_state},
};
use serde::Serialize;

use crate::{
    claim::ClaimCode,
    context::Context,
    failure::Failure,
    follow::{Wanted, follow},
    output::Answered,
    quote::{self, Quote, vend_of},
    submit::{SubmitArgs, submit, submit_and_show},
    verify::Signatures,
};

/// Buy, watch or decide one vend.
#[derive(Debug, Subcommand)]
pub enum VendCommand {
    /// Get a price and a payment address for one item
    Quote {
        /// The machine
        #[arg(long, value_name = "ID")]
        machine: MachineId,
        /// The slot
        #[arg(long)]
        slot: String,
        /// The member who is buying; leave it out for a guest
        #[arg(long, value_name = "ID", default_value = "", hide_default_value = true)]
        member: MemberId,
        /// Create a claim code, which lets a guest redeem any credit
        #[arg(long, conflicts_with = "member")]
        claim: bool,
        /// Use this claim code, for example when repeating a request
        #[arg(long, value_name = "HEX", conflicts_with_all = ["member", "claim"])]
        claim_code: Option<ClaimCode>,
        /// Draw the QR code even if the output is not a terminal
        #[arg(long)]
        qr: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Buy one item on your own tab
    Buy {
        /// The machine
        #[arg(long, value_name = "ID")]
        machine: MachineId,
        /// The slot
        #[arg(long)]
        slot: String,
        /// The member whose tab pays, who must also be the signer
        #[arg(long, value_name = "ID")]
        tab: MemberId,
        /// Buy nothing if it costs more than this
        #[arg(long, value_name = "SATS", value_parser = dctrl_ui::parse::sats)]
        max_price: Option<dctrl_proto::v1::Sats>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Have a product come out that was paid for a while ago, when you are at the machine
    Call {
        /// The sale's id
        id: String,
        /// The claim code, unless you are the buyer or have asked for the quote
        #[arg(long, value_name = "HEX")]
        claim_code: Option<ClaimCode>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Show a sale and its history
    Show {
        /// The sale's id
        id: String,
        /// Print every certified change until the sale ends
        #[arg(long)]
        watch: bool,
    },
    /// Resolve an uncertain sale, as an operator who has checked what happened
    Resolve {
        /// The sale's id
        id: String,
        /// What happened
        #[arg(long, value_enum)]
        outcome: Decision,
        /// How you know what happened
        #[arg(long)]
        reason: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// What became of an uncertain vend.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Decision {
    /// The goods came out
    Dispensed,
    /// The goods did not come out, so the payer is credited
    Credited,
}

async fn call(
    context: &mut Context,
    args: &SubmitArgs,
    vend_id: String,
    code: Option<ClaimCode>,
) -> Result<(), Failure> {
    let bytes = call_bytes(&cluster_id(context.genesis()?), &vend_id);
    let key = code.map(|code| code.key()).transpose()?;
    let signature = key.map_or(Vec::new(), |key| key.sign(&bytes));
    submit_and_show(context, args, &VendCall { vend_id, signature }).await
}

/// Runs `dctrl sale …`.
///
/// # Errors
/// A refusal, no node, or an answer that does not verify.
pub async fn run(context: &mut Context, command: VendCommand) -> Result<(), Failure> {
    match command {
        VendCommand::Quote {
            machine,
            slot,
            member,
            claim,
            claim_code,
            qr,
            submit: args,
        } => {
            let code = match claim_code {
                None if claim => Some(ClaimCode::fresh()?),
                given => given,
            };
            let claim_key = code.map(|code| code.key()).transpose()?;
            let payload = VendQuote {
                machine_id: machine,
                slot,
                member_id: member,
                claim_key: claim_key.map_or(Vec::new(), |key| key.public()),
                ..VendQuote::default()
            };
            ask(context, &args, &payload, code, qr).await
        }
        VendCommand::Buy {
            machine,
            slot,
            tab,
            max_price,
            submit,
        } => {
            let payload = VendQuote {
                machine_id: machine,
                slot,
                member_id: tab,
                from_tab: true,
                price_sats_max: max_price.unwrap_or_default(),
                ..Default::default()
            };
            submit_and_show(context, &submit, &payload).await
        }
        VendCommand::Call {
            id,
            claim_code,
            submit,
        } => call(context, &submit, id, claim_code).await,
        VendCommand::Show { id, watch: false } => {
            let answer = get(context, id).await?;
            context.out.answer(&answer, describe)
        }
        VendCommand::Show { id, watch: true } => watch(context, id).await,
        VendCommand::Resolve {
            id,
            outcome,
            reason,
            submit,
        } => {
            let payload = VendResolve {
                vend_id: id,
                outcome: match outcome {
                    Decision::Dispensed => VendState::Dispensed.into(),
                    Decision::Credited => VendState::Credited.into(),
                },
                reason,
            };
            submit_and_show(context, &submit, &payload).await
        }
    }
}

/// Asks for a quote and shows it once it is certified.
async fn ask(
    context: &mut Context,
    args: &SubmitArgs,
    payload: &VendQuote,
    code: Option<ClaimCode>,
    qr: bool,
) -> Result<(), Failure> {
    if let Some(code) = code {
        // Before anything can go wrong: without it a credit could be lost.
        eprintln!("claim code {code}: keep it, and tell it nobody");
    }
    let outcome = submit(context, args, payload).await?;
    let Some(mut quote) = quote::certified(context, &payload.machine_id, &outcome).await? else {
        // The caller did not wait until it was final, so no address is shown.
        return context.out.answer(&outcome, |outcome| {
            crate::submit::describe("vend.quote", outcome)
        });
    };
    quote.reply.claim_code = code.map(|code| code.to_string());
    let draw = qr || crate::console::is_terminal();
    context
        .out
        .answer(&quote, |quote| describe_quote(quote, draw))
}

async fn get(context: &Context, id: String) -> Result<Answered<VendReply>, Failure> {
    let request = GetVendRequest { id };
    context
        .nodes
        .query(async |mut client| client.get_vend(request.clone()).await)
        .await
}

#[derive(Serialize)]
struct Update<'a> {
    vend: &'a Vend,
    height: u64,
    #[serde(rename = "final")]
    signatures: Signatures,
}

/// Prints each change from the vend's first step on. The frames hold its whole history, so nothing
/// can be missed between a query and the stream.
async fn watch(context: &mut Context, id: String) -> Result<(), Failure> {
    let vend = get(context, id).await?.reply.vend.unwrap_or_default();
    let first = vend.history.first().map_or(1, |step| step.height);
    let wanted = Wanted {
        after_height: first.saturating_sub(1),
        topics: vec![format!("vend.{}", vend.machine_id)],
        vend_id: vend.id.clone(),
        patient: true,
        decrypted: false,
    };
    let id = vend.id;
    follow(context, &wanted, |out, verified| {
        let Some(vend) = vend_of(verified).filter(|vend| vend.id == id) else {
            return Ok(ControlFlow::Continue(()));
        };
        let change = Update {
            vend,
            height: verified.body.height,
            signatures: verified.signatures,
        };
        out.show(&change, |change| {
            format!(
                "{} {} at height {} · {}\n",
                time(verified.body.time_ms),
                vend_state(change.vend.state()),
                change.height,
                change.signatures
            )
        })?;
        Ok(if has_ended(vend.state()) {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        })
    })
    .await
}

/// Whether nothing more will come unless somebody pays late.
fn has_ended(state: VendState) -> bool {
    use VendState::{Credited, Dispensed, Expired, PaidLate};
    matches!(state, Dispensed | Credited | Expired | PaidLate)
}

fn describe_quote(quote: &Quote, draw: bool) -> String {
    let vend = &quote.vend;
    let mut text = format!(
        "vend     {}\nproduct  {} from {} slot {}\nprice    {}\naddress  {}\nuri      {}\n\
         expires  {}\nstate    {}, {}\nrequest  {}\n",
        vend.id,
        vend.product_id,
        vend.machine_id,
        vend.slot,
        sats(vend.price_sats),
        vend.address,
        quote.uri,
        time(vend.expires_at_ms),
        vend_state(vend.state()),
        quote.signatures,
        quote.request_id,
    );
    if draw && let Ok(code) = qr::blocks(&money::scanned(&quote.uri)) {
        text += &format!("\n{code}");
    }
    text
}

fn describe(reply: &VendReply) -> String {
    let vend = reply.vend.clone().unwrap_or_default();
    let mut text = format!(
        "vend     {}\nproduct  {} from {} slot {}\nmember   {}\nprice    {}\nreceived {}\nstate    {}\n",
        vend.id,
        vend.product_id,
        vend.machine_id,
        vend.slot,
        or_dash(&vend.member_id),
        vend.charge.as_ref().map_or_else(
            || sats(vend.price_sats),
            |it| money::amount(&it.currency, it.amount.cast_signed())
        ),
        sats(vend.received_sats),
        vend_state(vend.state()),
    );
    if vend.awaits_call {
        let (until, id) = (time(vend.waits_until_ms), &vend.id);
        text += &format!("waits    until {until} for: dctrl sale call {id}\n");
    }
    if vend.credited_sats > Sats::ZERO {
        text += &format!("credited {}\n", sats(vend.credited_sats));
    }
    if let Some(invoice) = &vend.lightning {
        text += &format!(
            "invoice  {}\n",
            dctrl_ui::terminal::safe::printable(&lightning::invoice(invoice))
        );
    }
    if !vend.reason.is_empty() {
        text += &format!(
            "reason   {}\n",
            dctrl_ui::terminal::safe::printable(&vend.reason)
        );
    }
    let mut table = Table::new(&["STATE", "TIME", ">HEIGHT", "DETAIL"]);
    for step in &vend.history {
        table.row([
            vend_state(step.state()),
            time(step.time_ms),
            step.height.to_string(),
            or_dash(&step.detail).to_owned(),
        ]);
    }
    format!("{text}{table}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::VendStep;

    #[test]
    fn a_vend_shows_its_history_in_order() {
        let step = |state: VendState, height| VendStep {
            state: state.into(),
            height,
            time_ms: 1_750_000_000_000,
            detail: String::new(),
        };
        let reply = VendReply {
            height: 9,
            vend: Some(Vend {
                id: "v1".into(),
                machine_id: "m1".into(),
                slot: "A1".into(),
                product_id: "club-mate".into(),
                price_sats: Sats(1500),
                received_sats: Sats(1500),
                state: VendState::Dispatched.into(),
                history: vec![step(VendState::Quoted, 4), step(VendState::Dispatched, 8)],
                ..Vend::default()
            }),
        };
        let expected = "\
vend     v1
product  club-mate from m1 slot A1
member   -
price    1,500 sats
received 1,500 sats
state    Dispatched
STATE       TIME                      HEIGHT  DETAIL
Quoted      2025-06-15T15:06:40.000Z       4  -
Dispatched  2025-06-15T15:06:40.000Z       8  -
";
        assert_eq!(describe(&reply), expected);
    }

    #[test]
    fn a_vend_whose_end_is_unknown_has_not_ended() {
        assert!(!has_ended(VendState::Uncertain));
        assert!(!has_ended(VendState::Failed));
        assert!(has_ended(VendState::Credited));
    }
}
