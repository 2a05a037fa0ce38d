//! `dctrl contracts`

mod copy;
mod terms;

use std::path::PathBuf;

use clap::Subcommand;
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::text;
use dctrl_proto::v1::{
    ContractDecline, ContractKind, ContractList, ContractPropose, ContractReply, ContractSign,
    ContractTerms, ContractVersion, GetContractRequest, ListContractsRequest, MachineId, MemberId,
    SiteId,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::contract as words,
    terminal::{
        safe::{printable, prose},
        text::or_dash,
    },
};

use crate::context::Context;
use crate::failure::Failure;
use crate::options::Global;
use crate::output::Answered;
use crate::pages::more;
use crate::submit::{SubmitArgs, submit_and_show};
use terms::{Kind, TermsArgs};

/// Contracts.
#[derive(Debug, Subcommand)]
pub enum ContractsCommand {
    /// List the contracts that you can see
    List {
        /// Show only this member's contracts
        #[arg(long)]
        member: Option<MemberId>,
        /// Show only this site's contracts
        #[arg(long)]
        site: Option<SiteId>,
        /// Show only contracts that are waiting for a signature
        #[arg(long)]
        proposed: bool,
        /// Continue from the cursor printed with the previous page
        #[arg(long, value_name = "CURSOR")]
        after: Option<String>,
    },
    /// Show a contract's text, its latest versions and who signed them
    Show {
        /// The contract
        id: String,
        /// Show versions up to this one [default: the newest]
        #[arg(long, value_name = "NUMBER")]
        up_to: Option<u32>,
    },
    /// Propose a contract. All parties, including you, must then sign it
    Propose(ProposeArgs),
    /// Propose a new version of a contract. Omitted options keep their values
    Amend {
        /// The contract
        id: String,
        /// What changes.
        #[command(flatten)]
        terms: TermsArgs,
    },
    /// Sign the version that you have read
    Sign {
        /// The contract
        id: String,
        /// The digest that `show` prints below the text, or its first 16 digits
        digest: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Decline or withdraw the version that is waiting for signatures
    Decline {
        /// The contract
        id: String,
        /// The reason for declining or withdrawing
        #[arg(long)]
        reason: Option<String>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Export an agreed version to a file that can be verified offline
    Export {
        /// The contract
        id: String,
        /// The file to write
        file: PathBuf,
        /// The version to export [default: the latest agreed version]
        #[arg(long)]
        number: Option<u32>,
    },
    /// Verify an exported contract without contacting a node
    Verify {
        /// The exported file
        file: PathBuf,
    },
}

/// A new contract.
#[derive(Debug, clap::Args)]
pub struct ProposeArgs {
    /// The kind of contract
    #[arg(value_enum, ignore_case = true)]
    kind: Kind,
    /// The site
    site: SiteId,
    /// The member who pays for membership or hosting
    #[arg(long)]
    member: Option<MemberId>,
    /// The machine that is hosted
    #[arg(long)]
    machine: Option<MachineId>,
    /// What it says.
    #[command(flatten)]
    terms: TermsArgs,
}

/// Runs `dctrl contracts …`.
///
/// # Errors
/// A refusal, no node, or something that does not verify.
pub async fn run(global: &Global, command: ContractsCommand) -> Result<(), Failure> {
    if let ContractsCommand::Verify { file } = &command {
        return copy::verify(global, file);
    }
    let context = &mut Context::new(global)?;
    match command {
        ContractsCommand::List {
            member,
            site,
            proposed,
            after,
        } => {
            let (member_id, site_id) = (member.unwrap_or_default(), site.unwrap_or_default());
            let after = after.unwrap_or_default();
            let request = ListContractsRequest {
                member_id,
                site_id,
                proposed,
                after,
                ..ListContractsRequest::default()
            };
            let answer = context
                .nodes
                .query(async |mut client| client.list_contracts(request.clone()).await)
                .await?;
            context.out.answer(&answer, table)
        }
        ContractsCommand::Show { id, up_to } => {
            let answer = checked(context, &id, up_to.unwrap_or_default()).await?;
            context.out.answer(&answer, whole)
        }
        ContractsCommand::Propose(args) => propose(context, args).await,
        ContractsCommand::Amend { id, terms } => amend(context, id, terms).await,
        ContractsCommand::Sign { id, digest, submit } => {
            let sign = read_version(context, id, &digest).await?;
            submit_and_show(context, &submit, &sign).await
        }
        ContractsCommand::Decline { id, reason, submit } => {
            let version = checked(context, &id, 0)
                .await?
                .reply
                .contract
                .unwrap_or_default()
                .version;
            submit_and_show(
                context,
                &submit,
                &ContractDecline {
                    contract_id: id,
                    version,
                    reason: reason.unwrap_or_default(),
                },
            )
            .await
        }
        ContractsCommand::Export { id, file, number } => {
            copy::export(context, &id, number, &file).await
        }
        ContractsCommand::Verify { .. } => Ok(()),
    }
}

async fn propose(context: &mut Context, args: ProposeArgs) -> Result<(), Failure> {
    let ProposeArgs {
        kind,
        site,
        member,
        machine,
        terms,
    } = args;
    let kind = ContractKind::from(kind);
    let title = format!("{} at {site}", kind.words());
    let (member_id, machine_id) = (member.unwrap_or_default(), machine.unwrap_or_default());
    let base = ContractTerms {
        kind: kind.into(),
        site_id: site,
        title,
        member_id,
        machine_id,
        notice_days: 30,
        ..ContractTerms::default()
    };
    let propose = ContractPropose {
        terms: Some(terms.over(base)?),
        ..ContractPropose::default()
    };
    submit_and_show(context, &terms.submit, &propose).await
}

async fn amend(context: &mut Context, id: String, terms: TermsArgs) -> Result<(), Failure> {
    let it = checked(context, &id, 0)
        .await?
        .reply
        .contract
        .unwrap_or_default();
    let base = it
        .live()
        .next_back()
        .map(|one| one.says().clone())
        .unwrap_or_default();
    let changed = terms.over(ContractTerms {
        starts_on: String::new(),
        ..base
    })?;
    let propose = ContractPropose {
        contract_id: id,
        expected_version: it.version,
        terms: Some(changed),
    };
    submit_and_show(context, &terms.submit, &propose).await
}

/// A contract, of whose versions none says anything else than its digest.
async fn checked(
    context: &Context,
    id: &str,
    version: u32,
) -> Result<Answered<ContractReply>, Failure> {
    let request = GetContractRequest {
        id: id.to_owned(),
        version,
        fields: Vec::new(),
    };
    let answer = context
        .nodes
        .query(async |mut client| client.get_contract(request.clone()).await)
        .await?;
    let cluster = cluster_id(context.genesis()?);
    answer
        .reply
        .versions
        .iter()
        .filter(|one| require_readable(one).is_ok())
        .try_for_each(|one| copy::check(&cluster, id, one))?;
    Ok(answer)
}

/// Refuses a version whose texts were not decrypted. It cannot be checked, signed or exported.
fn require_readable(version: &ContractVersion) -> Result<(), Failure> {
    let terms = version.says();
    let is_missing = |text: &&String| text::is_withheld(text) || *text == text::ERASED;
    match [&terms.title, &terms.text].into_iter().find(is_missing) {
        Some(note) => Err(Failure::usage(
            "contract.text",
            format!("the text of this contract cannot be read here: {note}"),
        )),
        None => Ok(()),
    }
}

/// The version whose digest begins so.
async fn read_version(context: &Context, id: String, typed: &str) -> Result<ContractSign, Failure> {
    let (versions, typed) = (
        checked(context, &id, 0).await?.reply.versions,
        typed.trim().to_lowercase(),
    );
    let found = versions
        .into_iter()
        .find(|one| typed.len() >= 16 && hex::encode(&one.digest).starts_with(&typed));
    let version = found.ok_or_else(|| {
        Failure::usage("contract.digest", format!("no new version has a digest with these 16 digits or more: read it with `dctrl contracts show {id}`"))
    })?;
    require_readable(&version)?;
    Ok(ContractSign {
        contract_id: id,
        version: version.number,
        digest: version.digest,
    })
}

fn table(list: &ContractList) -> String {
    let mut table = Table::new(&[
        "ID", "KIND", "SITE", "MEMBERS", "STATE", "LAST DAY", "TITLE",
    ]);
    for one in &list.contracts {
        let signing = if one.binds() && one.proposed.is_some() {
            ", to be amended"
        } else {
            ""
        };
        table.row([
            one.id.clone(),
            one.kind().words(),
            or_dash(&one.site_id).to_owned(),
            or_dash(&one.member_ids.join(",")).to_owned(),
            words::state(one).word.to_lowercase() + signing,
            or_dash(&one.last_on).to_owned(),
            one.title.clone(),
        ]);
    }
    format!("{table}{}", more(&list.next))
}

fn whole(reply: &ContractReply) -> String {
    let stage = words::state(&reply.contract.clone().unwrap_or_default());
    let versions: String = reply.versions.iter().map(version).collect();
    format!("{}. {}\n{versions}", stage.word, printable(&stage.sentence))
}

fn version(it: &ContractVersion) -> String {
    let mut table = Table::new(&[
        &format!("VERSION {}", it.number),
        &printable(&it.says().title).replace('>', " "),
    ]);
    words::of_version(it)
        .into_iter()
        .for_each(|(name, value)| table.row([name, value]));
    format!(
        "\n{table}{}{}\ndigest {}\n",
        prose(&it.says().text),
        printable(&words::signing(it)),
        hex::encode(&it.digest)
    )
}
