//! `dctrl invitations`

use clap::{Args, Subcommand};
use dctrl_auth::invitation;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::Payload,
    genesis::cluster_id,
    member_key::{invitation_id, invitation_proof_bytes, opaque_member_id},
    v1::{
        Decision, DecisionPropose, Invitation, InvitationAccept, InvitationMake, IssuedInvitation,
        MemberId, SiteId, bus_body::Event, decision::Kind,
    },
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    components::qr,
    terminal::text::{or_dash, time},
};
use prost::Message;
use serde_json::json;

use super::{decisions::DAY_MS, records, sites};
use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, describe, submit, submit_as},
};

/// Days for which the other operators can approve an invitation at most.
const PROPOSAL_DAYS_MAX: u64 = 29;

/// Links by which people join.
#[derive(Debug, Subcommand)]
pub enum InvitationsCommand {
    /// List the invitations that you can see, with their status
    List,
    /// Create an invitation, and print its link and QR code
    Make(MakeArgs),
    /// Accept an invitation with your key file
    Accept {
        /// The link, or the code at its end
        link: String,
        /// Your existing member id. All operators can see it
        /// [default: a new id that reveals nothing about you]
        #[arg(long, value_name = "ID")]
        member: Option<MemberId>,
        /// The display name [default: the id]
        #[arg(long)]
        name: Option<String>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Whom it is for.
#[derive(Args, Debug)]
pub struct MakeArgs {
    /// The site that people are invited to
    #[arg(long)]
    site: Option<SiteId>,
    /// Their roles there [default: member]
    #[arg(long, requires = "site", value_parser = sites::role(), ignore_case = true)]
    role: Vec<String>,
    /// How many people can use the invitation
    #[arg(long, default_value = "1")]
    uses: u32,
    /// How many days the invitation is valid
    #[arg(long, value_name = "DAYS", default_value = "7", value_parser = clap::value_parser!(u64).range(1..=365))]
    valid: u64,
    /// Allow only this member id to accept the invitation
    #[arg(long = "for", value_name = "ID")]
    member: Option<MemberId>,
    /// Invite someone to be an operator of the federation. More than half of the operators must
    /// approve
    #[arg(long, requires = "member", conflicts_with = "site")]
    operator: bool,
    /// The URL of a node's web pages [default: `pages` in the settings]
    #[arg(long, value_name = "URL")]
    pages: Option<String>,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl invitations …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: InvitationsCommand) -> Result<(), Failure> {
    match command {
        InvitationsCommand::List => {
            let issued = |event| match event {
                Event::Invitation(it) => it.invitation,
                _ => None,
            };
            let all: Vec<_> = records::all(context, &["invitation"])
                .await?
                .into_iter()
                .filter_map(issued)
                .collect();
            context
                .out
                .show(&json!({"invitations": all}), |_| human(&all))
        }
        InvitationsCommand::Make(args) => make(context, args).await,
        InvitationsCommand::Accept {
            link,
            member,
            name,
            submit,
        } => {
            let (invited, own) = (
                invitation::key(&link).map_err(Failure::Refused)?,
                context.identity()?,
            );
            let member = member.unwrap_or_else(|| opaque_member_id(&own.public_key()));
            let bytes = invitation_proof_bytes(
                &cluster_id(context.genesis()?),
                &invited.public_key(),
                &member,
            );
            let accept = InvitationAccept {
                name: name.unwrap_or_else(|| member.to_string()),
                member_id: member,
                key: own.public_key().to_vec(),
                proof: own.sign(&bytes).to_vec(),
            };
            let action = InvitationAccept::ACTION;
            match submit_as(&invited, context, &submit, action, accept.encode_to_vec()).await {
                Err(Failure::Refused(refusal)) if refusal.rule == "action.key" => {
                    Err(Failure::not_found(
                        "invitation",
                        "there is no such invitation, or it is not approved yet",
                    ))
                }
                outcome => context
                    .out
                    .answer(&outcome?, |outcome| describe(action.name, outcome)),
            }
        }
    }
}

async fn make(context: &mut Context, mut args: MakeArgs) -> Result<(), Failure> {
    let (how, made_at_ms) = args.submit.pinned();
    let code = invitation::code(&context.identity()?, &how.request_bytes());
    let key = invitation::key(&code)
        .map_err(Failure::Refused)?
        .public_key();
    if args.site.is_some() && args.role.is_empty() {
        args.role.push("member".to_owned());
    }
    let whom = args
        .member
        .as_ref()
        .map_or_else(|| "--name NAME".to_owned(), |id| format!("--member {id}"));
    let invitation = Invitation {
        key: key.to_vec(),
        site_id: args.site.unwrap_or_default(),
        roles: args.role,
        uses: args.uses,
        expires_at_ms: made_at_ms + args.valid * DAY_MS,
        member_id: args.member.unwrap_or_default(),
        operator: args.operator,
    };
    let (id, mut proposal) = (invitation_id(&key), None);
    let mut words = format!(
        "invitation {id}, good until {}\n",
        time(invitation.expires_at_ms)
    );
    if args.operator {
        let decision = Some(Decision {
            kind: Some(Kind::Invitation(invitation)),
            expires_at_ms: made_at_ms + args.valid.min(PROPOSAL_DAYS_MAX) * DAY_MS,
            ..Decision::default()
        });
        let receipt = submit(context, &how, &DecisionPropose { decision })
            .await?
            .reply
            .reply
            .receipt;
        proposal = receipt.map(|receipt| receipt.subject);
        words += "It works once more than half of the operators approve: dctrl decisions list\n";
    } else {
        submit(
            context,
            &how,
            &InvitationMake {
                invitation: Some(invitation),
            },
        )
        .await?;
    }
    let pages = args.pages.or_else(|| context.config.pages.first().cloned());
    let url = pages.map(|pages| format!("{}/join/{code}", pages.trim().trim_end_matches('/')));
    let shown = match &url {
        Some(url) => qr::blocks(url).unwrap_or_default() + url,
        None => format!("dctrl invitations accept {code} {whom}"),
    };
    let made = json!({"id": id, "code": code, "url": url, "proposal": proposal});
    context.out.show(&made, |_| format!("{shown}\n{words}"))
}

fn human(all: &[IssuedInvitation]) -> String {
    let mut table = Table::new(&[
        "ID", "STATE", "SITE", "ROLES", "FOR", ">USED", "UNTIL", "BY",
    ]);
    for issued in all {
        let it = issued.invitation.clone().unwrap_or_default();
        let ends = [
            (issued.cancelled, "cancelled"),
            (issued.used == it.uses, "used"),
            (it.expires_at_ms <= now_ms(), "expired"),
        ];
        let state = ends
            .iter()
            .find(|(is, _)| *is)
            .map_or("open", |(_, word)| word);
        let roles = if it.operator {
            "operator".to_owned()
        } else {
            it.roles.join(",")
        };
        let (used, until) = (
            format!("{}/{}", issued.used, it.uses),
            time(it.expires_at_ms),
        );
        let cells = [
            &issued.id,
            state,
            &it.site_id,
            &roles,
            &it.member_id,
            &used,
            &until,
            &issued.made_by,
        ];
        table.row(cells.map(|cell| or_dash(cell).to_owned()));
    }
    table.to_string()
}
