//! `dctrl sites`

use clap::{Subcommand, builder::PossibleValuesParser, builder::TypedValueParser};
use dctrl_proto::{
    site::ROLES,
    v1::{MemberId, Site, SiteGrant, SiteId, SiteMember, SiteSet, bus_body::Event},
};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::text::or_dash;
use serde::Serialize;

use super::{records, status::yes};
use dctrl_proto::consent::Pending;
use dctrl_ui::terminal::safe::printable;

use crate::submit::describe;
use crate::{
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// Sites, and who has which role there.
#[derive(Debug, Subcommand)]
pub enum SitesCommand {
    /// List the sites and roles that you may see
    List,
    /// Create a site, or change only the settings that you give
    Set {
        /// The site's id
        id: SiteId,
        /// The display name
        #[arg(long)]
        name: Option<String>,
        /// The parent site, whose roles also apply at this site
        #[arg(long, value_name = "SITE")]
        parent: Option<SiteId>,
        /// Whether to hide the site and its machines from people with no role there
        #[arg(long, value_name = "true|false")]
        private: Option<bool>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Set a member's roles at a site
    Grant {
        /// The site's id
        site: SiteId,
        /// The member's id
        member: MemberId,
        /// A role; repeat for every role that the member should have at the site
        #[arg(long, value_parser = role(), ignore_case = true, required_unless_present = "none")]
        role: Vec<String>,
        /// Remove all the member's roles at the site
        #[arg(long, conflicts_with = "role")]
        none: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Reads a role at a site.
pub(super) fn role() -> impl TypedValueParser<Value = String> {
    PossibleValuesParser::new(ROLES.map(|(name, _)| name)).map(|name| name.to_lowercase())
}

#[derive(Default, Serialize)]
pub(super) struct Known {
    pub(super) sites: Vec<Site>,
    roles: Vec<SiteMember>,
}

pub(super) async fn known(context: &Context) -> Result<Known, Failure> {
    let mut known = Known::default();
    for event in records::all(context, &["site", "role"]).await? {
        match event {
            Event::Site(it) => known.sites.extend(it.site),
            Event::Role(it) => known.roles.extend(it.member),
            _ => {}
        }
    }
    Ok(known)
}

/// Runs `dctrl sites …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: SitesCommand) -> Result<(), Failure> {
    match command {
        SitesCommand::List => {
            let known = known(context).await?;
            context.out.show(&known, human)
        }
        SitesCommand::Set {
            id,
            name,
            parent,
            private,
            submit,
        } => {
            let before = known(context)
                .await?
                .sites
                .into_iter()
                .find(|site| site.id == id);
            let is_new = before.is_none();
            let before = before.unwrap_or_else(|| Site {
                name: id.to_string(),
                ..Site::default()
            });
            let site = Site {
                id,
                name: name.unwrap_or(before.name),
                parent: parent.unwrap_or(before.parent),
                private: private.unwrap_or(before.private),
            };
            let created = t!(
                "sites-created-site",
                name = printable(&site.name),
                id = site.id
            );
            let mut outcome =
                crate::submit::submit(context, &submit, &SiteSet { site: Some(site) }).await?;
            let receipt = outcome.reply.reply.receipt.as_ref();
            if is_new && receipt.is_some_and(|it| Pending::of(&it.subject).is_none()) {
                outcome.reply.sentence = created;
            }
            context
                .out
                .answer(&outcome, |outcome| describe("site.set", outcome))
        }
        SitesCommand::Grant {
            site,
            member,
            role,
            submit,
            ..
        } => {
            let grant = SiteGrant {
                site_id: site,
                member_id: member,
                roles: role,
            };
            submit_and_show(context, &submit, &grant).await
        }
    }
}

fn human(known: &Known) -> String {
    let mut sites = Table::new(&["SITE", "NAME", "PART OF", "PRIVATE"]);
    for site in &known.sites {
        sites.row([
            site.id.to_string(),
            site.name.clone(),
            or_dash(&site.parent).to_owned(),
            yes(site.private),
        ]);
    }
    let mut roles = Table::new(&["SITE", "MEMBER", "ROLES", "HOME"]);
    for row in &known.roles {
        roles.row([
            row.site_id.to_string(),
            row.member_id.to_string(),
            row.roles.join(","),
            yes(row.home),
        ]);
    }
    format!("{sites}\n{roles}")
}
