//! `dctrl members data`

use std::time::Duration;

use dctrl_proto::v1::{GetPersonalDataRequest, MemberId, PersonalData};
use dctrl_ui::features::personal_data::sections;
use dctrl_ui::terminal::safe::printable;

use crate::clubs;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Answered;

/// The node reads whole tables for it.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Two million receipts. A dishonest node could go on for ever.
const PARTS_MAX: usize = 1_000;

pub(super) async fn run(context: &mut Context, member_id: Option<MemberId>) -> Result<(), Failure> {
    let member_id = clubs::id_or_own(context, member_id).await?;
    let mut answer = part(context, &member_id, String::new()).await?;
    let data = &mut answer.reply;
    for _ in 1..PARTS_MAX {
        if data.more_receipts.is_empty() {
            break;
        }
        let next = part(context, &member_id, data.more_receipts.clone())
            .await?
            .reply;
        data.receipts.extend(next.receipts);
        data.more_receipts = next.more_receipts;
    }
    if !data.more_receipts.is_empty() {
        return Err(anyhow::anyhow!("The node says that there are more than {PARTS_MAX} parts of receipts. Ask another node with --node.").into());
    }
    data.receipts.sort_by_key(|one| one.height);
    context.out.answer(&answer, |data| {
        let mut lines = Vec::new();
        for section in sections(data) {
            lines.push(section.title.to_uppercase());
            for item in section.items {
                lines.extend(
                    item.iter()
                        .map(|(name, value)| printable(&format!("  {name}: {value}"))),
                );
                lines.push(String::new());
            }
        }
        lines.join("\n")
    })
}

async fn part(
    context: &mut Context,
    member_id: &MemberId,
    receipts_from: String,
) -> Result<Answered<PersonalData>, Failure> {
    let request = GetPersonalDataRequest {
        member_id: member_id.clone(),
        receipts_from,
    };
    let asked = context.nodes.ask(TIMEOUT, async |mut client| {
        client.get_personal_data(request.clone()).await
    });
    asked.await
}
