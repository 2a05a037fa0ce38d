//! `dctrl-node setup`: the wizard as one command.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use dctrl_settings::home::{CLIENT_SETTINGS, SettingsArg};
use dctrl_web::server::{
    Address, EmailSettings,
    wizard::{Answers, Installed},
};

use super::{Ports, wizard};

/// The arguments of the command.
#[derive(Debug, clap::Args)]
pub struct SetupCommand {
    /// The club's name.
    #[arg(long, value_name = "NAME", required_unless_present_any = ["join", "founded"])]
    club: Option<String>,
    /// The name of its first administrator, who runs this server.
    #[arg(long, value_name = "NAME", required_unless_present_any = ["join", "founded"])]
    admin: Option<String>,
    /// The club's currency.
    #[arg(long, default_value = "EUR")]
    currency: String,
    /// Its time zone, such as Europe/Berlin [default: this computer's]
    #[arg(long)]
    zone: Option<String>,
    /// Join a federation with this invitation link. A server that was shut out can rejoin with this
    /// option alone.
    #[arg(long, value_name = "LINK")]
    join: Option<String>,
    /// Run the node of a federation that you have founded with others in this folder.
    #[arg(long, value_name = "FOLDER", requires = "smtp", conflicts_with_all = ["join", "club", "admin"])]
    founded: Option<PathBuf>,
    /// The name or address at which members and machines reach this server [default: its address in its network]
    #[arg(long, value_name = "HOST")]
    address: Option<String>,
    /// A public domain, instead of --address. The node gets a certificate from Let's Encrypt, whose
    /// terms you accept by using this option.
    #[arg(long, conflicts_with = "address")]
    domain: Option<String>,
    /// The administrator's email address, for a test message and incident reports.
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// The mail server. Its password is read from DCTRL_SMTP_PASSWORD.
    #[arg(long, value_name = "HOST[:PORT]", requires = "email")]
    smtp: Option<String>,
    /// How the connection to the mail server is encrypted.
    #[arg(long, default_value = "starttls", value_parser = ["starttls", "tls", "none"])]
    smtp_security: String,
    /// The user name for the mail server.
    #[arg(long, value_name = "NAME", requires = "smtp")]
    smtp_user: Option<String>,
    /// The sender [default: the user name, or else --email]
    #[arg(long, value_name = "ADDRESS", requires = "smtp")]
    smtp_from: Option<String>,
    #[command(flatten)]
    settings: SettingsArg,
    #[command(flatten)]
    ports: Ports,
}

impl SetupCommand {
    /// Sets the server up, and returns what to do next.
    ///
    /// # Errors
    /// If an answer is invalid, or the files cannot be written.
    pub fn run(self) -> anyhow::Result<String> {
        let file = self.settings.path();
        if let Some(link) = self.join.clone().filter(|_| file.exists()) {
            return Ok(dctrl_control::operate(
                &self.settings.load()?.data,
                dctrl_control::Operation::Rejoin(link),
            )?);
        }
        let waiting_at = wizard::https_port(&file);
        let ports = Ports {
            https_port: self.ports.https_port.or(waiting_at),
            ..self.ports
        };
        // A founder's names and address are in the genesis.
        let known = self.founded.as_ref().map(|_| String::new());
        let answers = Answers {
            club: self
                .club
                .or(known.clone())
                .context("name your club with --club")?
                .trim()
                .to_owned(),
            admin: self
                .admin
                .or(known.clone())
                .context("name yourself with --admin")?
                .trim()
                .to_owned(),
            currency: self.currency,
            zone: self.zone.unwrap_or_else(wizard::own_zone),
            address: Address {
                has_certificate: self.domain.is_some(),
                host: self
                    .domain
                    .or(self.address)
                    .or(known)
                    .unwrap_or_else(|| ports.own_address().to_string()),
            },
            email: EmailSettings {
                host: self.smtp.unwrap_or_default(),
                security: self.smtp_security,
                user: self.smtp_user.unwrap_or_default(),
                password: std::env::var("DCTRL_SMTP_PASSWORD")
                    .unwrap_or_default()
                    .into(),
                from: self.smtp_from.unwrap_or_default(),
                operator: self.email.unwrap_or_default(),
                daily_limit: String::new(),
            },
            invitation: self.join,
        };
        let done = match &self.founded {
            Some(folder) => super::founded::install(folder, &file, ports, answers)?,
            None => super::install(&file, ports, &answers)?,
        };
        Ok(next_steps(&file, &done, waiting_at.is_some()))
    }
}

fn next_steps(file: &Path, done: &Installed, is_waiting: bool) -> String {
    let mut text = format!("Wrote {}.\n", file.display());
    text += &format!(
        "The command line reaches it with `dctrl --config {}`.\n",
        file.with_file_name(CLIENT_SETTINGS).display()
    );
    if !is_waiting {
        text += &format!(
            "Start the server with `dctrl-node run --config {}`.\n",
            file.display()
        );
    }
    if let Some(code) = &done.join_code {
        text += &format!("\nTell this code to the person who has invited you:\n\n    {code}\n");
    }
    format!(
        "{text}\nOnly this recovery key opens the backups. Keep it somewhere else:\n\n    {}\n\nThis link signs you in, once:\n\n    {}{}\n",
        done.recovery_key.expose(),
        done.url,
        done.sign_in
    )
}
