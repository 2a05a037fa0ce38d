//! `dctrl members export`

use clap::Args;
use dctrl_import::members;
use dctrl_proto::v1::SiteId;
use serde_json::json;

use crate::clubs;
use crate::commands::export::Separator;
use crate::context::Context;
use crate::failure::Failure;

/// Which list.
#[derive(Args, Debug)]
pub struct ExportArgs {
    /// The club's site
    site_id: SiteId,
    /// The character that separates CSV columns
    #[arg(long, value_enum, default_value = "comma")]
    separator: Separator,
}

pub(super) async fn run(context: &mut Context, args: ExportArgs) -> Result<(), Failure> {
    let all = clubs::everybody(context, &args.site_id, true).await?;
    let (club, _) = clubs::club(context, &args.site_id, &[]).await?;
    context.out.show(&json!({"members": all}), |_| {
        members::export(&all, &club.fields, args.separator.sign())
    })
}
