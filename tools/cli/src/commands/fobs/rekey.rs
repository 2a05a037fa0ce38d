//! `dctrl fobs rekey`

use std::path::PathBuf;

use clap::Args;
use dctrl_auth::Identity;
use dctrl_proto::fob::Tap;
use dctrl_proto::v1::{FobIdChange, FobRekey, SiteId};
use serde_json::json;

use crate::context::{Context, load_identity};
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit};

/// As many as one action takes.
const CHANGES_AT_ONCE: usize = 100;

/// Which site, and its keys.
#[derive(Args, Debug)]
pub struct RekeyArgs {
    /// The site that issued the fobs
    #[arg(long, value_name = "ID")]
    site: SiteId,
    /// The fob key that its readers have now
    #[arg(long, value_name = "FILE")]
    fob_key: PathBuf,
    /// The file to create for the new fob key. Use the same file to resume after an interruption
    #[arg(long, value_name = "FILE")]
    new: PathBuf,
}

pub(super) async fn run(context: &mut Context, args: RekeyArgs) -> Result<(), Failure> {
    let old = load_identity(&args.fob_key)?;
    let mut fobs = super::all(context, None, Some(args.site.clone())).await?;
    let is_resumed = args.new.exists();
    if !is_resumed {
        if fobs.iter().any(|fob| fob.is_local && fob.origin.is_empty()) {
            return Err(Failure::usage(
                "fob.key",
                format!(
                    "{} has a fob key of its own already: name that file with --new to go on",
                    args.site
                ),
            ));
        }
        let key = Identity::generate().map_err(anyhow::Error::from)?;
        key.replacing(&old)
            .save(&args.new)
            .map_err(anyhow::Error::from)?;
    }
    let new = load_identity(&args.new)?;
    if new.fob(0) != Tap::rekeyed(&new.seed(), &old.fob(0).id()) {
        return Err(Failure::usage(
            "fob.key",
            format!(
                "{} exists, and was not made to replace this fob key",
                args.new.display()
            ),
        ));
    }
    fobs.retain(|fob| !fob.is_local);
    for some in fobs
        .chunks(CHANGES_AT_ONCE)
        .chain(fobs.is_empty().then_some(&[][..]))
    {
        let changes = some.iter().map(|fob| FobIdChange {
            after: Tap::rekeyed(&new.seed(), &fob.id).id(),
            before: fob.id.clone(),
        });
        submit(
            context,
            &SubmitArgs::usual(),
            &FobRekey {
                site_id: args.site.clone(),
                changes: changes.collect(),
            },
        )
        .await?;
    }
    context.out.show(&json!({"changed": fobs.len(), "file": args.new}), |_| {
        format!(
            "{} fobs have new ids. They work again once {} is the `fob_key` of every reader at {}.\nMembers choose new PINs on their pages.\n",
            fobs.len(), args.new.display(), args.site
        )
    })
}
