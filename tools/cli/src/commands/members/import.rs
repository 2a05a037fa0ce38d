//! `dctrl members import`

use std::{collections::BTreeSet, path::PathBuf};

use clap::Args;
use dctrl_auth::{Identity, sealed};
use dctrl_host::clock::now_ms;
use dctrl_import::{
    matching::{
        Effect,
        balances::Balances,
        fobs::{Fobs, find_format},
        members::{Extras, Importer, PlannedAction, can_be_enrolled, unknown_ids},
    },
    members::{self, List},
};
use dctrl_proto::v1::{Club, MachineId, MemberId, MembershipView, RefusalCode, SiteId};
use dctrl_ui::parse::{Digits, FobFormat};

use crate::{
    clubs,
    commands::{accounts, fobs},
    context::{Context, load_identity},
    failure::Failure,
    sheets::{self, SheetArgs},
    submit::{
        memberships::submit_memberships,
        rows::{RowAction, submit_rows},
    },
};

/// Which list, for which club.
#[derive(Args, Debug)]
pub struct ImportArgs {
    /// The club's site
    site_id: SiteId,
    #[command(flatten)]
    sheet: SheetArgs,
    /// The plan for new members whose row has none [default: the club's only plan]
    #[arg(long)]
    plan: Option<String>,
    /// The first day to bill [default: the start of each plan's next period]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    billed_from: Option<String>,
    /// Also bill the current period, for rows that do not say what has been paid
    #[arg(long, conflicts_with = "billed_from")]
    unpaid: bool,
    /// The site's fob key file, needed to import fobs
    #[arg(long, value_name = "FILE")]
    fob_key: Option<PathBuf>,
    #[command(flatten)]
    format: fobs::FormatArgs,
    /// Detect the fob format from this fob's number, written as in the file. Hold the fob to a
    /// reader first
    #[arg(long, value_name = "NUMBER", requires_all = ["fob_key", "seen_at"], conflicts_with = "FormatArgs")]
    known_fob: Option<String>,
    /// The door or machine whose reader you held the fob to
    #[arg(long, value_name = "MACHINE", requires = "known_fob")]
    seen_at: Option<MachineId>,
}

pub(super) async fn run(context: &mut Context, args: ImportArgs) -> Result<(), Failure> {
    // A file that cannot be read is reported without asking a node, and a pipe can be read only once.
    let (mut list, bytes, options) = args.sheet.read(|bytes, options| {
        Ok((
            members::read(bytes, options)?,
            bytes.to_vec(),
            options.clone(),
        ))
    })?;
    let (club, reply) = clubs::with_custodians(context, &args.site_id).await?;
    if !club.fields.is_empty() {
        list = members::read_with(&bytes, &options, &club.fields).unwrap_or(list);
    }
    let present = present(context, &args.site_id).await?;
    let extras = Extras {
        fobs: read_fobs(context, &args, &club, &mut list, &present).await?,
        balances: read_balances(context, &args.site_id, &mut list).await?,
        free_ids: free_ids(context, &club, &list, &present).await?,
    };

    let importer = Importer {
        club: &club,
        today: club.clocks().day(now_ms()),
        plan: args.plan,
        billed_from: args.billed_from,
        is_unpaid: args.unpaid,
        import_ms: now_ms(),
    };
    let planned = importer.plan(&list.rows, &present, extras);
    let totals = importer.totals(&list.rows, &planned).into_iter();
    list.notes
        .extend(totals.map(|(name, value)| format!("{name}: {value}")));
    let (mut outcomes, planned): (Vec<_>, Vec<_>) = planned.into_iter().unzip();
    let (mut members, mut others) = (Vec::new(), Vec::new());
    for (row, actions) in planned
        .into_iter()
        .enumerate()
        .filter(|_| !args.sheet.dry_run)
    {
        if let Some(PlannedAction { mut set, details }) = actions.member {
            set.details = details
                .map(|it| sealed::seal(&set.member_id, it, &reply.keepers))
                .transpose()
                .map_err(Failure::Refused)?;
            members.push((row, set));
        }
        others.extend(actions.fobs.iter().map(|add| RowAction::new(row, add)));
        others.extend(actions.balance.map(|open| RowAction::new(row, &open)));
    }
    let mut rows = Vec::from_iter(&mut outcomes);
    submit_memberships(context, &mut rows, &members).await?;
    let has_changed = members
        .iter()
        .any(|(row, _)| rows[*row].effect != Effect::Cannot);
    submit_rows(context, &mut rows, &others).await?;
    let mut notes = list.notes;
    if !list.ignored.is_empty() {
        let ignored = list.ignored.join(", ");
        notes.push(format!(
            "columns that are not read (see --column): {ignored}"
        ));
    }
    if has_changed {
        notes.push(format!(
            "to take this back: dctrl members undo-import {}",
            args.site_id
        ));
    }
    args.sheet.print_outcomes(context, outcomes, &notes)
}

/// The ids in a list that belong to people whom the club can take in.
async fn free_ids(
    context: &Context,
    club: &Club,
    list: &List,
    present: &[MembershipView],
) -> Result<BTreeSet<MemberId>, Failure> {
    let mut free = BTreeSet::new();
    for id in unknown_ids(&list.rows, present) {
        let found = match clubs::membership(context, &id, false).await {
            Err(Failure::Refused(refusal)) if refusal.code() != RefusalCode::Unavailable => None,
            found => Some(found?),
        };
        free.extend(can_be_enrolled(club, found.as_ref()).then_some(id));
    }
    Ok(free)
}

/// All of a club, with their details.
pub(super) async fn present(
    context: &Context,
    site_id: &SiteId,
) -> Result<Vec<MembershipView>, Failure> {
    let present = clubs::everybody(context, site_id, true).await?;
    if present.iter().any(|view| !view.withheld.is_empty()) {
        let message = "these would be added twice: ask another data custodian, or use `dctrl members details --replace`";
        return Err(Failure::usage("person.withheld", message));
    }
    Ok(present)
}

async fn read_balances(
    context: &Context,
    site_id: &SiteId,
    list: &mut List,
) -> Result<Balances, Failure> {
    if list.rows.iter().all(|row| row.balance.is_empty()) {
        return Ok(Balances::default());
    }
    let mut known = accounts::all(context, site_id, &MemberId::NONE).await?;
    let Some(terms) = known.terms.pop() else {
        list.ignored
            .push("balances, which take `dctrl balances set`".to_owned());
        return Ok(Balances::default());
    };
    Ok(Balances::read(&mut list.rows, terms, &known.accounts))
}

async fn read_fobs(
    context: &Context,
    args: &ImportArgs,
    club: &Club,
    list: &mut List,
    present: &[MembershipView],
) -> Result<Fobs, Failure> {
    let Some(file) = &args.fob_key else {
        if list.rows.iter().any(|row| !row.fob.is_empty()) {
            list.ignored.push("fobs, which take --fob-key".to_owned());
        }
        return Ok(Fobs::default());
    };
    let (key, today) = (load_identity(file)?, club.clocks().day(now_ms()));
    let format = fob_format(context, args, &key, list).await?;
    let listed = Fobs::read(
        &mut list.rows,
        &club.site_id,
        |number| key.fob(format.conversion.apply(number)),
        format.digits,
        today,
    )
    .map_err(|error| {
        Failure::usage(
            "fob.number",
            format!("{error}: say --hex if all are hexadecimal"),
        )
    })?;
    let issued = fobs::all(context, None, Some(club.site_id.clone())).await?;
    Ok(listed.with_issued(issued, present))
}

/// The format that the options name, or that a known fob shows. The list's notes say which.
async fn fob_format(
    context: &Context,
    args: &ImportArgs,
    key: &Identity,
    list: &mut List,
) -> Result<FobFormat, Failure> {
    let (Some(known), Some(machine_id)) = (&args.known_fob, &args.seen_at) else {
        if list.rows.iter().any(|row| !row.fob.is_empty()) {
            let note = "readers may see other fob numbers than the list has. To check, hold one fob to a reader, and add --known-fob NUMBER --seen-at MACHINE";
            list.notes.push(note.to_owned());
        }
        return Ok(args.format.format(Digits::Listed));
    };
    let seen = fobs::read_at(context, machine_id.clone()).await?;
    let found = find_format(&list.rows, known, |number| {
        seen.contains(&key.fob(number).id())
    });
    let found = found.ok_or_else(|| {
        let message = format!("{machine_id} has seen no number that fits the known fob. Hold it to the reader again, and check that --fob-key is the key that the reader has");
        Failure::usage("fob.unread", message)
    })?;
    list.notes.push(match found.format.options().as_str() {
        "" => format!("{machine_id} reads the fobs as the list has them"),
        options => format!("the fobs are converted to what {machine_id} reads, as with {options}. `dctrl fobs add` needs the same"),
    });
    list.notes.extend(found.doubt.map(|row| {
        format!(
            "the known fob also fits another format. To be sure, try the fob in line {}",
            row.line
        )
    }));
    Ok(found.format)
}
