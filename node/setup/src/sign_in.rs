//! `dctrl-node sign-in`: prints a link that signs a browser in.

use std::path::PathBuf;

use anyhow::Context;
use dctrl_auth::{Identity, sign_in_link::SignInLink};
use dctrl_host::{clock::now_ms, settings::read_genesis};
use dctrl_proto::genesis::cluster_id;
use dctrl_settings::{Config, home::SettingsArg};

const HOUR_MS: u64 = 60 * 60 * 1000;

/// The longest validity of a link. A signed action must expire in less than a day.
pub(crate) const HOURS_MAX: u64 = 23;

pub(crate) fn link(
    key: &Identity,
    member_id: dctrl_proto::v1::MemberId,
    cluster: &[u8; 32],
    hours: u64,
) -> SignInLink {
    SignInLink::new(key, member_id, cluster, now_ms() + hours * HOUR_MS)
}

/// The path that signs the server's operator in, once and within an hour.
pub fn operators_path(config: &Config) -> Option<String> {
    let key = Identity::load(config.operator.key.as_ref()?).ok()?;
    let genesis = read_genesis::<dctrl_proto::v1::Genesis>(&config.genesis).ok()?;
    let founder = genesis
        .members
        .iter()
        .find(|one| one.key == key.public_key());
    let member_id =
        founder
            .map(|one| one.id.clone())
            .or(config.operator.member.clone().map(Into::into))?;
    Some(link(&key, member_id, &cluster_id(&genesis), 1).path())
}

/// The arguments of the command.
#[derive(Debug, clap::Args)]
pub struct SignInCommand {
    #[command(flatten)]
    settings: SettingsArg,
    /// The key file of the person who signs in [default: the setting operator.key]
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
    /// Their member id, unless they are one of the founders.
    #[arg(long, value_name = "ID")]
    member: Option<String>,
    /// How many hours the link is valid for.
    #[arg(long, default_value = "1", value_parser = clap::value_parser!(u64).range(1..=HOURS_MAX))]
    hours: u64,
}

impl SignInCommand {
    /// Returns the link, and a line that explains it.
    ///
    /// # Errors
    /// A file cannot be read, the node has no pages, or the member's id is needed.
    pub fn run(self) -> anyhow::Result<String> {
        let file = self.settings.path();
        if let Some(links) = crate::wizard::links(&file) {
            return Ok(links);
        }
        let config = self.settings.load()?;
        let own_id = config
            .operator
            .member
            .clone()
            .filter(|_| self.key.is_none());
        let key = self
            .key
            .or(config.operator.key.clone())
            .context("name the key file of who signs in with --key")?;
        let listen = config.web.listen.with_context(|| {
            format!(
                "this node has no pages: set `web.listen` in {}",
                file.display()
            )
        })?;
        let url = match crate::address::pages_url(&config) {
            url if !url.is_empty() => url,
            _ if listen.ip().is_loopback() && config.web.tls_certificate.is_none() => {
                format!("http://{listen}")
            }
            _ => anyhow::bail!(
                "set `web.url` in {} to the address of this node's pages",
                file.display()
            ),
        };
        let (genesis, key) = (
            read_genesis::<dctrl_proto::v1::Genesis>(&config.genesis)?,
            Identity::load(&key)?,
        );
        let founder = genesis
            .members
            .iter()
            .find(|one| one.key == key.public_key());
        let member_id = self
            .member
            .or(own_id)
            .map(|id| id.trim().to_lowercase().into());
        // A restore can bring back the founder's key after a handover.
        let member_id = founder.map(|one| one.id.clone()).or(member_id);
        let member_id =
            member_id.context("this is not a founder's key: name its member with --member")?;
        let link = link(&key, member_id, &cluster_id(&genesis), self.hours);
        let hours = if self.hours == 1 {
            "an hour".to_owned()
        } else {
            format!("{} hours", self.hours)
        };
        Ok(format!(
            "Open this link in your own browser within {hours}. It works once, and signs that browser in as {}.\n\n{}{}\n",
            link.member_id,
            url,
            link.path()
        ))
    }
}
