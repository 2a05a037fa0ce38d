//! Asks the outside biller about each invoice that is due, until it has answered.

use dctrl_vault::Secret;
use dctrl_workers::biller::Answer;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_ledger::query;
use dctrl_proto::v1::{DuesBilled, Refusal};
use tokio::time::sleep;

use super::{Office, PAUSE, outside, unavailable};

/// The wait after a question doubles up to this.
const WAIT_MAX: Duration = Duration::from_secs(60 * 60);

pub(super) async fn run(office: Arc<Office>) {
    // By invoice: when to ask again, and how long that was put off.
    let mut waits = BTreeMap::new();
    loop {
        let mut before = std::mem::take(&mut waits);
        for invoice in office.read(query::invoices_to_bill).await {
            let (mut at, mut wait) = before
                .remove(&invoice.id)
                .unwrap_or((Instant::now(), PAUSE));
            if at <= Instant::now() && office.biller.sites.contains(&invoice.site_id) {
                match ask(&office, invoice.id.clone()).await {
                    Ok(()) => office.health.clear("biller"),
                    Err(why) => office.health.raise(
                        "biller",
                        format!(
                            "The biller has not answered, which locks nobody: {}",
                            why.message
                        ),
                    ),
                }
                wait = (2 * wait).min(WAIT_MAX);
                at = Instant::now() + wait;
            }
            waits.insert(invoice.id, (at, wait));
        }
        if waits.is_empty() {
            office.health.clear("biller");
        }
        sleep(2 * PAUSE).await;
    }
}

async fn ask(office: &Office, id: String) -> Result<(), Refusal> {
    // It may have been paid while others were asked about.
    let Some(invoice) = office
        .read(move |state, node| query::invoice_to_bill(state, node, &id))
        .await
    else {
        return Ok(());
    };
    let (invoice_id, token) = (invoice.id.clone(), office.secret("biller/token").await?);
    let (biller, cluster) = (office.biller.clone(), office.cluster());
    let answer =
        outside(move || biller.ask(&cluster, &invoice, token.as_ref().map(Secret::expose)));
    match answer.await?.map_err(unavailable)? {
        Answer::Pending => Ok(()),
        answer => {
            office
                .act(&DuesBilled {
                    invoice_id,
                    paid: answer == Answer::Paid,
                })
                .await
        }
    }
}
