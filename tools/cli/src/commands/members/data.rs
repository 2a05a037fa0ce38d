//! `dctrl members data`

use std::time::Duration;

use dctrl_proto::v1::{GetPersonalDataRequest, MemberId};
use dctrl_ui::features::personal_data::sections;
use dctrl_ui::terminal::safe::printable;

use crate::clubs;
use crate::context::Context;
use crate::failure::Failure;

/// The node reads whole tables for it.
const TIMEOUT: Duration = Duration::from_secs(60);

pub(super) async fn run(context: &mut Context, member_id: Option<MemberId>) -> Result<(), Failure> {
    let request = GetPersonalDataRequest {
        member_id: clubs::id_or_own(context, member_id).await?,
    };
    let asked = context.nodes.ask(TIMEOUT, async |mut client| {
        client.get_personal_data(request.clone()).await
    });
    context.out.answer(&asked.await?, |data| {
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
