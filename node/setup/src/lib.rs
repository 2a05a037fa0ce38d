//! Sets up a new server from a few answers: keys, genesis, vault and settings.
//!
//! [`serve`] asks in the browser, and [`SetupCommand`] on the command line. Nothing is written
//! until all answers are checked, and the settings come last. [`join`] adds the server to an
//! existing federation, and [`edit`] changes its settings later.

pub mod address;
mod command;
pub mod edit;
pub mod first_club;
pub mod forms;
mod founded;
pub mod join;
pub mod owner;
pub mod restore;
pub mod shared_secrets;
pub mod sign_in;
mod wizard;

use std::{
    net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener},
    path::Path,
};

use anyhow::{anyhow, ensure};
use dctrl_auth::Identity;
use dctrl_host::clock::{now_ms, now_s};
use dctrl_proto::{
    genesis::{cluster_id, standard_policy},
    protocol_version::NEWEST,
    v1::{Genesis, Member, MemberId, MemberStatus, Node, NodeOperator},
};
use dctrl_recovery::backup;
use dctrl_settings::{Config, home, socket_address};
use dctrl_ui::t;
use dctrl_vault::{Asker, Vault};
use dctrl_web::{
    fresh_id,
    server::{
        JoinRequest,
        wizard::{Answers, Installed},
    },
};

pub use command::SetupCommand;
pub use sign_in::SignInCommand;
pub use wizard::{rescue, rescue_pages, serve};

use crate::{
    edit::Draft,
    join::{Invitation, Pending},
};

/// Asks the node to start again.
pub type Restart = std::sync::Arc<dyn Fn() + Send + Sync>;

/// The member id of whoever founds a club with the wizard.
const FOUNDER_ID: &str = "founder";

/// The longest name of a club or person, in characters.
const NAME_MAX: usize = 60;

/// The settings of every new server, whose files lie beside them.
const FILES: [(&str, &str); 7] = [
    ("genesis", "genesis.json"),
    ("key", "node.key"),
    ("data", "data"),
    ("log.dir", "log"),
    ("vault.file", "vault"),
    ("vault.key_file", "vault.key"),
    ("operator.key", "operator.key"),
];

/// Where a new server listens.
#[derive(Clone, Copy, Debug, clap::Args)]
#[command(next_help_heading = "For a server that is not set up yet")]
pub struct Ports {
    /// The IP address to listen on.
    #[arg(long, env = "DCTRL_NODE_BIND", default_value = "0.0.0.0")]
    bind: IpAddr,
    /// The first of its five ports. Other nodes and machines use the first three.
    #[arg(long, env = "DCTRL_NODE_PORT", default_value = "17000", value_parser = clap::value_parser!(u16).range(1..=65_000))]
    port: u16,
    /// The HTTPS port of its web pages [default: 443, or 8443 if that cannot be used]
    #[arg(long, env = "DCTRL_NODE_HTTPS_PORT")]
    https_port: Option<u16>,
}

impl Ports {
    /// A loopback address, for the API or the pages without TLS.
    fn local(self, offset: u16) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.port + offset).into()
    }

    fn pages(self) -> SocketAddr {
        self.local(4)
    }

    fn https(self) -> SocketAddr {
        let usual = || {
            if TcpListener::bind((self.bind, 443)).is_ok() {
                443
            } else {
                8443
            }
        };
        (self.bind, self.https_port.unwrap_or_else(usual)).into()
    }

    fn own_address(self) -> IpAddr {
        address::behind(self.bind)
    }

    fn draft(self) -> Draft {
        let mut draft = Draft::new();
        let endpoint = |offset| format!("tcp://{}", SocketAddr::new(self.bind, self.port + offset));
        FILES
            .into_iter()
            .for_each(|(key, value)| draft.set(key, value));
        let addresses = [
            ("gossip.listen", endpoint(0)),
            ("bus.listen", endpoint(1)),
            ("bus.door", endpoint(2)),
            ("api.listen", self.local(3).to_string()),
            ("web.listen", self.pages().to_string()),
            ("https.listen", self.https().to_string()),
        ];
        addresses
            .into_iter()
            .for_each(|(key, value)| draft.set(key, value));
        draft
    }
}

/// A node's row in the roster, if it is reached at `host` on the ports of its settings.
pub fn node_row(config: &Config, name: String, identity: &Identity, host: &str) -> Node {
    let at = |listen: &str| {
        socket_address(listen).map_or_else(
            || listen.to_owned(),
            |it| format!("tcp://{host}:{}", it.port()),
        )
    };
    Node {
        name,
        key: identity.public_key().to_vec(),
        curve_key: identity.curve_public().to_vec(),
        gossip_endpoint: at(&config.gossip.listen),
        bus_endpoint: at(&config.bus.listen),
        door_endpoint: at(&config.bus.door),
    }
}

fn genesis(answers: &Answers, founder: &JoinRequest) -> anyhow::Result<Genesis> {
    let member = Member {
        id: founder.operator.member_id.clone(),
        name: answers.admin.clone(),
        key: founder.operator.key.clone(),
        roles: vec!["operator".to_owned()],
        status: MemberStatus::Active.into(),
        keys: Vec::new(),
    };
    let genesis = Genesis {
        name: answers.club.clone(),
        nodes: vec![founder.node.clone()],
        members: vec![member],
        policy: Some(standard_policy()),
        created_at_ms: now_ms(),
        rules: NEWEST,
        ..Genesis::default()
    };
    dctrl_ledger::genesis(&genesis).map_err(dctrl_engine::boot::BootError::Genesis)?;
    Ok(genesis)
}

fn make_vault(config: &Config, answers: &Answers) -> anyhow::Result<()> {
    let (Some(files), Some(key_file)) = (config.vault.files(), &config.vault.key_file) else {
        return Ok(());
    };
    let paths = [files.vault.clone(), files.audit.clone(), key_file.clone()];
    let mut vault = Vault::new(files);
    vault.boot(key_file, now_s())?;
    if !answers.email.password.expose().is_empty() {
        vault.unsealed()?.put(
            &Asker::Operator,
            "mail/password",
            answers.email.password.clone(),
            now_s(),
        )?;
    }
    Ok(paths
        .iter()
        .try_for_each(|path| home::inherit_owner(path))?)
}

fn write_files(
    config: &Config,
    genesis: &Genesis,
    [node, operator]: [&Identity; 2],
    answers: &Answers,
) -> anyhow::Result<()> {
    home::write(&config.genesis, serde_json::to_vec_pretty(genesis)?)?;
    home::save_key(node, &config.key)?;
    home::save_key(
        operator,
        config
            .operator
            .key
            .as_deref()
            .ok_or_else(|| anyhow!("operator.key is not set"))?,
    )?;
    make_vault(config, answers)?;
    let (api, pages) = (config.api.listen, config.pages_url());
    let client = format!(
        "nodes = [\"http://{api}\"]\npages = [\"{pages}\"]\nkey = \"operator.key\"\ngenesis = \"genesis.json\"\n"
    );
    Ok(home::write(
        &config.file.with_file_name(home::CLIENT_SETTINGS),
        client,
    )?)
}

fn check_names(answers: &Answers) -> anyhow::Result<()> {
    let is_name = |name: &str| {
        (1..=NAME_MAX).contains(&name.chars().count()) && !name.contains(char::is_control)
    };
    ensure!(
        is_name(&answers.club) && is_name(&answers.admin),
        t!("setup-enter-clubs-name-and", max = NAME_MAX)
    );
    Ok(())
}

/// The settings of a new server, if they are valid and no server is in their place.
fn checked(draft: &Draft, file: &Path) -> anyhow::Result<Config> {
    let config = draft.read(file)?;
    ensure!(
        [file, &config.data, &config.key, &config.genesis]
            .iter()
            .all(|it| !it.exists()),
        t!(
            "setup-holds-server-already-and",
            folder = home::folder_of(file).display()
        )
    );
    config.validate()?;
    Ok(config)
}

/// Writes the files of a new server, and its settings last. `keys` are the node's and the operator's.
fn finish(
    mut draft: Draft,
    config: &Config,
    genesis: &Genesis,
    keys: [&Identity; 2],
    member_id: &MemberId,
    answers: &Answers,
) -> anyhow::Result<Installed> {
    write_files(config, genesis, keys, answers)?;
    let recovery_key = backup::recovery_key(config)?;
    backup::key::confirm(config, &recovery_key)?;
    draft.set("operator.member", member_id.as_str());
    draft.save(&config.file)?;
    let link = sign_in::link(
        keys[1],
        member_id.clone(),
        &cluster_id(genesis),
        sign_in::HOURS_MAX,
    );
    Ok(Installed {
        url: config.pages_url(),
        sign_in: link.path(),
        recovery_key,
        join_code: None,
    })
}

/// Checks the answers, and writes all files around the settings `file`.
fn install(file: &Path, ports: Ports, answers: &Answers) -> anyhow::Result<Installed> {
    check_names(answers)?;
    let mut draft = ports.draft();
    let host = draft.set_address(&answers.address, ports.pages(), Some(ports.https()))?;
    draft.set_email(&answers.email)?;
    let config = checked(&draft, file)?;
    let invitation = answers
        .invitation
        .as_deref()
        .map(Invitation::parse)
        .transpose()?;
    let club = invitation
        .is_none()
        .then(|| first_club::FirstClub::new(answers))
        .transpose()?;
    edit::test_email(
        &config,
        &answers.club,
        Some(answers.email.password.expose()),
    )?;

    let (node, operator) = (Identity::generate()?, Identity::generate()?);
    let mut own = JoinRequest {
        node: node_row(&config, fresh_id(&answers.club, |_| false), &node, &host),
        operator: NodeOperator {
            // Ids are never erased. But whoever joins has to be known to the operators by name.
            member_id: match invitation {
                None => FOUNDER_ID.into(),
                Some(_) => fresh_id(&answers.admin, |_| false).into(),
            },
            key: operator.public_key().to_vec(),
        },
    };
    let genesis = match invitation {
        None => genesis(answers, &own)?,
        Some(invitation) => {
            let welcome = invitation.ask(&own)?;
            Pending::save(&config, invitation, &welcome)?;
            draft.set("gossip.join", true);
            own = welcome.request;
            welcome.genesis
        }
    };
    club.iter().try_for_each(|club| club.save(&config))?;
    let member_id = &own.operator.member_id;
    Ok(Installed {
        join_code: club.is_none().then(|| own.code()),
        ..finish(
            draft,
            &config,
            &genesis,
            [&node, &operator],
            member_id,
            answers,
        )?
    })
}
