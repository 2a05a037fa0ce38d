//! `dctrl federation faults`: lists the jobs that nodes got wrong.

use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{ExecutorFaults, bus_body::Event};
use dctrl_ui::{
    features::partner::fault,
    terminal::{safe::printable, text::time},
};
use serde_json::json;

use crate::{commands::records, context::Context, failure::Failure};

pub(in crate::commands) async fn all(context: &Context) -> Result<Vec<ExecutorFaults>, Failure> {
    let own = |event| {
        if let Event::Faults(it) = event {
            Some(it)
        } else {
            None
        }
    };
    Ok(records::all(context, &["faults"])
        .await?
        .into_iter()
        .filter_map(own)
        .collect())
}

pub(super) async fn run(context: &mut Context) -> Result<(), Failure> {
    let all = all(context).await?;
    context.out.show(&json!({"faults": all}), |_| {
        if all.is_empty() {
            "no node has a fault\n".to_owned()
        } else {
            all.iter().map(human).collect()
        }
    })
}

fn human(it: &ExecutorFaults) -> String {
    let last = (it.quarantined_until_ms > now_ms()).then(|| {
        format!(
            "; its turn comes last until {}",
            time(it.quarantined_until_ms)
        )
    });
    let recent = it
        .recent
        .iter()
        .rev()
        .map(|one| format!("  {}  {}\n", time(one.time_ms), printable(&fault(one))));
    format!(
        "{}: {} differed, {} late, {} silent{}\n{}",
        printable(&it.node),
        it.differed,
        it.late,
        it.silent,
        last.unwrap_or_default(),
        recent.collect::<String>()
    )
}
