//! `dctrl members`: a club's records.

use clap::{Args, Subcommand};
use dctrl_auth::sealed;
use dctrl_import::matching::group_ids;
use dctrl_proto::member_key::opaque_member_id;
use dctrl_proto::site::{Permission, permits};
use dctrl_proto::v1::{
    DataKeeper, GetCallerRequest, MemberId, MembershipApply, MembershipEnd, MembershipSet,
    MembershipTerms, PersonErase, PersonSet, PersonalDetails, Refusal, RefusalCode, SealedDetails,
    SiteId,
};
use dctrl_ui::terminal::{safe::printable, text::or_dash};

use super::{data, export, import, undo_import};
use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};
use crate::{clubs, sheets};

/// Members of clubs.
#[derive(Debug, Subcommand)]
pub enum RecordsCommand {
    /// Import members from CSV, xlsx, ods, xls or vCards, updating existing ones
    Import(import::ImportArgs),
    /// Undo a club's most recent import of members
    UndoImport(undo_import::UndoArgs),
    /// Export a club's members and their personal data as CSV
    Export(export::ExportArgs),
    /// Enrol someone in a club, or change only the settings that you give
    Enrol(EnrolArgs),
    /// Apply to join a club
    Apply {
        /// The club's site
        site_id: SiteId,
        /// The plan's id
        plan_id: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Show a member's personal details, or change only those that you give
    Details(DetailsArgs),
    /// Show everything stored about a member; use --json for a copy they can keep
    Data {
        /// The member's id [default: your own]
        member_id: Option<MemberId>,
    },
    /// Give notice to end a membership, or reject an application
    End {
        /// The member's id
        member_id: MemberId,
        /// End the membership immediately, and prevent them from applying again
        #[arg(long)]
        ban: bool,
        /// Withdraw the notice
        #[arg(long)]
        withdraw: bool,
        /// The last day [default: the end of the current period]
        #[arg(long, value_name = "DAY", value_parser = crate::sheets::day, conflicts_with_all = ["ban", "withdraw"])]
        on: Option<String>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Erase a member's details, name, messages and other texts for good, by destroying their
    /// encryption keys
    Erase {
        /// The member's id
        member_id: MemberId,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// The terms of a membership.
#[derive(Args, Debug)]
pub struct EnrolArgs {
    /// The club's site
    site_id: SiteId,
    /// The member's id; leave it out for someone new. All operators can see ids, so avoid names
    member_id: Option<MemberId>,
    /// The plan's id
    #[arg(long, conflicts_with = "payer")]
    plan: Option<String>,
    /// The family member who pays their dues
    #[arg(long, value_name = "MEMBER")]
    payer: Option<MemberId>,
    /// The discount on their dues
    #[arg(long, value_name = "PERCENT")]
    reduction: Option<u32>,
    /// All the groups they belong to, separated by commas
    #[arg(long, value_delimiter = ',')]
    groups: Option<Vec<String>>,
    /// Whether the outside biller collects their dues
    #[arg(long)]
    by_biller: Option<bool>,
    /// When they joined [default: today]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    joined: Option<String>,
    /// The first day to bill [default: today]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    billed_from: Option<String>,
    #[command(flatten)]
    fields: Fields,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Whose personal data.
#[derive(Args, Debug)]
pub struct DetailsArgs {
    /// The member's id [default: your own]
    member_id: Option<MemberId>,
    #[command(flatten)]
    fields: Fields,
    /// Replace all existing details, without needing to decrypt them
    #[arg(long)]
    replace: bool,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

#[derive(Args, Debug, Default, PartialEq)]
struct Fields {
    /// Full name
    #[arg(long)]
    name: Option<String>,
    /// Email address
    #[arg(long = "email", value_name = "ADDRESS")]
    mail: Option<String>,
    /// Phone number
    #[arg(long)]
    phone: Option<String>,
    /// Postal address
    #[arg(long)]
    address: Option<String>,
    /// Date of birth
    #[arg(long, value_name = "DAY")]
    born: Option<String>,
    /// The IBAN of the account they pay from
    #[arg(long)]
    iban: Option<String>,
    /// Their membership number in the club's own records
    #[arg(long)]
    number: Option<String>,
    /// Notes, which the member can also read
    #[arg(long)]
    notes: Option<String>,
    /// When they signed a SEPA mandate for their IBAN; `none` ends it
    #[arg(long, value_name = "DAY", value_parser = sheets::day_or_none)]
    mandate_signed: Option<String>,
    /// The mandate's reference [default: their payment reference]
    #[arg(long)]
    mandate_id: Option<String>,
    /// The holder of the bank account, if it is someone else
    #[arg(long)]
    account_holder: Option<String>,
}

impl Fields {
    fn sealed(
        self,
        id: &str,
        before: PersonalDetails,
        keepers: &[DataKeeper],
    ) -> Result<SealedDetails, Failure> {
        let earlier = before.clone();
        let details = PersonalDetails {
            name: self.name.unwrap_or(before.name),
            mail: self.mail.unwrap_or(before.mail),
            phone: self.phone.unwrap_or(before.phone),
            address: self.address.unwrap_or(before.address),
            born_on: self
                .born
                .map_or(before.born_on, |typed| sheets::day(&typed).unwrap_or(typed)),
            iban: self.iban.unwrap_or(before.iban),
            number: self.number.unwrap_or(before.number),
            notes: self.notes.unwrap_or(before.notes),
            mandate_id: self.mandate_id.unwrap_or(before.mandate_id),
            mandate_signed_on: self.mandate_signed.unwrap_or(before.mandate_signed_on),
            account_holder: self.account_holder.unwrap_or(before.account_holder),
            ..before
        };
        let now_ms = dctrl_host::clock::now_ms();
        (details.check_change(&earlier, now_ms)).map_err(Failure::Refused)?;
        let details = details.replacing(&earlier, now_ms);
        sealed::seal(id, details, keepers).map_err(Failure::Refused)
    }
}

pub(super) async fn run(context: &mut Context, command: RecordsCommand) -> Result<(), Failure> {
    match command {
        RecordsCommand::Import(args) => import::run(context, args).await,
        RecordsCommand::UndoImport(args) => undo_import::run(context, args).await,
        RecordsCommand::Export(args) => export::run(context, args).await,
        RecordsCommand::Enrol(args) => enrol(context, args).await,
        RecordsCommand::Apply {
            site_id,
            plan_id,
            submit,
        } => {
            submit_and_show(
                context,
                &submit,
                &MembershipApply {
                    site_id,
                    plan_id,
                    chosen_amount: 0,
                },
            )
            .await
        }
        RecordsCommand::Details(args) => details(context, args).await,
        RecordsCommand::Data { member_id } => data::run(context, member_id).await,
        RecordsCommand::End {
            member_id,
            ban,
            withdraw,
            on,
            submit,
        } => {
            submit_and_show(
                context,
                &submit,
                &MembershipEnd {
                    member_id,
                    ban,
                    withdraw,
                    last_on: on.unwrap_or_default(),
                    ..Default::default()
                },
            )
            .await
        }
        RecordsCommand::Erase { member_id, submit } => {
            submit_and_show(context, &submit, &PersonErase { member_id }).await
        }
    }
}

async fn enrol(context: &mut Context, args: EnrolArgs) -> Result<(), Failure> {
    let (how, _) = args.submit.pinned();
    let member_id = args
        .member_id
        .unwrap_or_else(|| opaque_member_id(&how.request_bytes()));
    // A site's staff cannot find out whether an id exists at another site.
    let known = match clubs::membership(context, &member_id, false).await {
        Err(Failure::Refused(refusal)) if refusal.rule == "reader.role" => None,
        found => clubs::if_any(found)?.and_then(|reply| reply.view),
    };
    let (only_new, view) = (known.is_none(), known.unwrap_or_default());
    let before = view
        .membership
        .and_then(|one| one.terms)
        .unwrap_or_default();
    let (plan_id, payer_id) = match (args.plan, args.payer) {
        (None, None) => (before.plan_id, before.payer_id),
        (plan, payer) => (plan.unwrap_or_default(), payer.unwrap_or_default()),
    };
    let mut details = None;
    if args.fields != Fields::default() {
        let mut kept = None;
        if view.person.is_some_and(|one| one.details.is_some()) {
            kept = clubs::membership(context, &member_id, true)
                .await?
                .view
                .and_then(|view| view.details);
        }
        let (_, club) = clubs::with_custodians(context, &args.site_id).await?;
        details = Some(
            args.fields
                .sealed(&member_id, kept.unwrap_or_default(), &club.keepers)?,
        );
    }
    let set = MembershipSet {
        adjusts_household: !payer_id.is_empty(),
        details,
        member_id,
        site_id: args.site_id,
        terms: Some(MembershipTerms {
            plan_id,
            payer_id,
            reduction_percent: args.reduction.unwrap_or(before.reduction_percent),
            groups: args.groups.map_or(before.groups, |names| group_ids(&names)),
            by_biller: args.by_biller.unwrap_or(before.by_biller),
            ..before
        }),
        joined_on: args.joined.unwrap_or_default(),
        billed_from: args.billed_from.unwrap_or_default(),
        only_new,
        ..Default::default()
    };
    submit_and_show(context, &how, &set).await
}

async fn details(context: &mut Context, args: DetailsArgs) -> Result<(), Failure> {
    let member_id = clubs::id_or_own(context, args.member_id).await?;
    let reply = clubs::membership(context, &member_id, !args.replace).await?;
    let mut before = reply.view.and_then(|view| view.details).unwrap_or_default();
    if args.fields == Fields::default() && !args.replace {
        before.club_key.clear();
        before.mail_salt.clear();
        return context.out.show(&before, |it| {
            // The long names are those of a mandate, which most members do not have.
            let shown = it
                .fields()
                .into_iter()
                .filter(|(name, value)| name.len() <= 8 || !value.is_empty());
            shown
                .map(|(name, value)| format!("{name:8} {}\n", printable(or_dash(value))))
                .collect()
        });
    }
    let Fields {
        number,
        mandate_signed,
        mandate_id,
        ..
    } = &args.fields;
    if [number, mandate_signed, mandate_id]
        .into_iter()
        .flatten()
        .any(|it| !it.is_empty())
    {
        require_club(context, &member_id, &reply.club.unwrap_or_default().site_id).await?;
    }
    let details = Some(args.fields.sealed(&member_id, before, &reply.keepers)?);
    submit_and_show(
        context,
        &args.submit,
        &PersonSet {
            member_id,
            details,
            changed: Vec::new(),
        },
    )
    .await
}

/// Refuses members who enter what only their club can record, because the vault would ignore it.
async fn require_club(
    context: &Context,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Result<(), Failure> {
    let asked = context
        .nodes
        .query(async |mut client| client.get_caller(GetCallerRequest::default()).await);
    let caller = asked.await?.reply;
    let is_treasurer = caller
        .sites
        .iter()
        .any(|row| row.site_id == site_id && permits(&row.roles, Permission::Resolve));
    if is_treasurer || caller.member.is_none_or(|it| it.id != member_id) {
        return Ok(());
    }
    let message = "Only your club can record a mandate or a member number. Ask its treasurer.";
    Err(Failure::Refused(Refusal::rule(
        RefusalCode::Denied,
        "site.permission",
        message,
    )))
}
