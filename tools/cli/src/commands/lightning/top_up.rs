//! `dctrl lightning top-up`: the invoice is shown once a quorum has signed it.

use std::ops::ControlFlow;

use anyhow::anyhow;
use clap::Args;
use dctrl_proto::{
    lightning::INVOICES_TOPIC,
    v1::{LightningInvoiceChanged, LightningTopUp, Sats, Stage, bus_body::Event},
};
use dctrl_ui::{
    components::qr,
    parse,
    terminal::text::{sats, time},
};
use serde_json::json;

use crate::{
    context::Context,
    failure::Failure,
    follow::{Wanted, follow},
    quote::FRAME_TIMEOUT,
    submit::{SubmitArgs, describe, submit},
};

/// Which top-up.
#[derive(Args, Debug)]
pub struct TopUpArgs {
    /// The amount to top up
    #[arg(long, value_parser = parse::sats)]
    sats: Sats,
    /// Pay your dues instead of topping up your tab
    #[arg(long)]
    for_dues: bool,
    /// Draw the QR code even if the output is not a terminal
    #[arg(long)]
    qr: bool,
    #[command(flatten)]
    submit: SubmitArgs,
}

pub(super) async fn run(context: &mut Context, args: TopUpArgs) -> Result<(), Failure> {
    let outcome = submit(
        context,
        &args.submit,
        &LightningTopUp {
            sats: args.sats,
            for_dues: args.for_dues,
        },
    )
    .await?;
    let reply = &outcome.reply.reply;
    let (Stage::Final, Some(receipt)) = (reply.stage(), &reply.receipt) else {
        return context
            .out
            .answer(&outcome, |it| describe("lightning.top_up", it));
    };
    let wanted = Wanted {
        after_height: receipt.height.saturating_sub(1),
        topics: vec![INVOICES_TOPIC.to_owned()],
        ..Wanted::default()
    };
    let mut found = None;
    let search = follow(context, &wanted, |_, verified| match &verified.body.event {
        Some(Event::Invoice(LightningInvoiceChanged {
            invoice: Some(it), ..
        })) if it.id == receipt.subject && !it.is_awaited() => {
            found = Some((it.clone(), verified.signatures));
            Ok(ControlFlow::Break(()))
        }
        _ => Ok(ControlFlow::Continue(())),
    });
    tokio::time::timeout(FRAME_TIMEOUT, search)
        .await
        .unwrap_or(Ok(()))?;
    let (invoice, signed) =
        found.ok_or_else(|| Failure::Deadline("no node sent the certified invoice".to_owned()))?;
    if invoice.bolt11.is_empty() {
        return Err(anyhow!("there is no invoice: {}", invoice.detail).into());
    }
    let draw = args.qr || crate::console::is_terminal();
    context.out.show(&json!({"invoice": invoice, "final": signed}), |_| {
        let (member, amount, bolt11) = (&invoice.member_id, sats(invoice.sats), &invoice.bolt11);
        let code = qr::blocks(&format!("lightning:{bolt11}").to_uppercase()).ok().filter(|_| draw);
        format!(
            "member   {member}\namount   {amount}\ninvoice  {bolt11}\nexpires  {}\nsigned   {signed}\n{}",
            time(invoice.expires_at_ms),
            code.unwrap_or_default(),
        )
    })
}
