//! `dctrl equipment`: equipment that sites lend to members.

use clap::{Args, Subcommand};
use dctrl_proto::v1::{Asset, AssetSet, GetInventoryRequest, Inventory, MemberId, SiteId};
use dctrl_ui::features::names::Names;
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::equipment,
    terminal::{safe::printable, text::time},
};

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

/// Keys and tools that sites lend.
#[derive(Debug, Subcommand)]
pub enum EquipmentCommand {
    /// List equipment, who has it and what is in transit
    List {
        /// Show only this site's equipment
        #[arg(long)]
        site: Option<SiteId>,
        /// Show only what this member has borrowed or reserved
        #[arg(long)]
        member: Option<MemberId>,
    },
    /// Show an item's history
    Show {
        /// The item's label
        id: String,
    },
    /// Add an item of equipment, or change its details
    Set(SetArgs),
}

/// One asset.
#[derive(Args, Debug)]
pub struct Which {
    /// The item's label, such as `drill-1`
    id: String,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// What `equipment set` changes.
#[derive(Debug, clap::Args)]
pub struct SetArgs {
    /// Which.
    #[command(flatten)]
    which: Which,
    /// The site that owns a new item
    #[arg(long)]
    site: Option<SiteId>,
    /// The display name
    #[arg(long)]
    name: Option<String>,
    /// Notes, such as where the item is kept
    #[arg(long)]
    notes: Option<String>,
    /// Mark the item as lost or worn out. Without this flag, it is marked as in use
    #[arg(long)]
    retired: bool,
}

/// Runs `dctrl equipment …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: EquipmentCommand) -> Result<(), Failure> {
    match command {
        EquipmentCommand::List { site, member } => {
            let (site_id, member_id) = (site.unwrap_or_default(), member.unwrap_or_default());
            let all = all(context, site_id, member_id).await?;
            context.out.show(&all, table)
        }
        EquipmentCommand::Show { id } => {
            let found = find(context, &id)
                .await?
                .ok_or_else(|| Failure::not_found("asset", "your sites have no such asset"))?;
            context.out.show(&found, history)
        }
        EquipmentCommand::Set(args) => set(context, args).await,
    }
}

async fn set(context: &mut Context, args: SetArgs) -> Result<(), Failure> {
    let SetArgs {
        which,
        site,
        name,
        notes,
        retired,
    } = args;
    let before = find(context, &which.id).await?.unwrap_or_default();
    let set = AssetSet {
        asset_id: which.id,
        site_id: site.unwrap_or(before.site_id),
        name: name.unwrap_or(before.name),
        notes: notes.unwrap_or(before.notes),
        expected_version: before.version,
        retired,
    };
    submit_and_show(context, &which.submit, &set).await
}

/// All pages as one.
async fn all(
    context: &Context,
    site_id: SiteId,
    member_id: MemberId,
) -> Result<Inventory, Failure> {
    let (mut request, mut all) = (
        GetInventoryRequest {
            site_id,
            member_id,
            ..GetInventoryRequest::default()
        },
        Inventory::default(),
    );
    loop {
        let page = context
            .nodes
            .query(async |mut client| client.get_inventory(request.clone()).await)
            .await?
            .reply;
        all.height = page.height;
        all.assets.extend(page.assets);
        all.shipments.extend(page.shipments);
        if page.next.is_empty() {
            return Ok(all);
        }
        request.after = page.next;
    }
}

async fn find(context: &Context, id: &str) -> Result<Option<Asset>, Failure> {
    Ok(all(context, SiteId::NONE, MemberId::NONE)
        .await?
        .assets
        .into_iter()
        .find(|one| one.id == id))
}

fn table(all: &Inventory) -> String {
    let mut table = Table::new(&["ID", "NAME", "WHERE", "RESERVED"]);
    for one in &all.assets {
        let reserved: Vec<String> = one
            .reservations
            .iter()
            .map(|it| format!("{} {}", it.member_id, it.from_on))
            .collect();
        table.row([
            one.id.clone(),
            one.name.clone(),
            equipment::whereabouts(one, &Names::default()),
            reserved.join(", "),
        ]);
    }
    let goods = all
        .shipments
        .iter()
        .map(|one| printable(&format!("{}: {}", one.id, equipment::shipment(one))) + "\n");
    format!("{table}{}", goods.collect::<String>())
}

fn history(it: &Asset) -> String {
    let mut table = Table::new(&["TIME", "WHO", "WHAT"]);
    it.history.iter().for_each(|one| {
        table.row([
            time(one.time_ms),
            one.member_id.to_string(),
            one.what.clone(),
        ])
    });
    let lines = [
        it.name.clone(),
        it.notes.clone(),
        equipment::whereabouts(it, &Names::default()),
    ]
    .into_iter()
    .chain(
        it.reservations
            .iter()
            .map(|one| equipment::reservation(one, &Names::default())),
    );
    format!(
        "{}{table}",
        lines
            .filter(|line| !line.is_empty())
            .map(|line| printable(&line) + "\n")
            .collect::<String>()
    )
}
