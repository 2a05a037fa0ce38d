//! `dctrl files`

use std::{fs::File, io::Write, path::PathBuf};

use clap::Subcommand;
use dctrl_auth::file_key::FileKey;
use dctrl_proto::{
    program::digest,
    v1::{FileName, FilePiece, FilePut, ShownTo, SiteFile, SiteId, bus_body::Event},
};
use dctrl_ui::table::Table;
use dctrl_ui::{features::program::shown_to, format::number::size, terminal::text};
use serde_json::json;

use super::records;
use crate::{
    context::Context,
    failure::Failure,
    local::{self, For},
    submit::{SubmitArgs, submit_and_show},
};

const FILE_BYTES_MAX: u64 = 64 << 20;
/// How what a node may clean begins. All else must keep its digest.
const PICTURES: [&[u8]; 4] = [b"\xff\xd8\xff", b"\x89PNG", b"GIF8", b"RIFF"];
const PIECE_BYTES: usize = 256 << 10;

/// A site's files.
#[derive(Debug, Subcommand)]
pub enum FilesCommand {
    /// List the files that you can open
    List {
        /// Show only this site's files
        site: Option<SiteId>,
    },
    /// Upload or replace a file. Location data is removed from pictures
    Put {
        /// The site
        site: SiteId,
        /// The file to upload, up to 64 MiB
        file: PathBuf,
        /// The name to store it under [default: the file's own name]
        #[arg(long)]
        name: Option<String>,
        /// Who may open the file [default: unchanged, or staff for a new file]
        #[arg(long = "for", value_enum, ignore_case = true)]
        shown_to: Option<For>,
        /// Do not encrypt it, so that nodes can boot from it. Every node's operator can read it
        #[arg(long)]
        unencrypted: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Download a file and check it against its digest
    Get {
        /// The site
        site: SiteId,
        /// The name of the stored file
        name: String,
        /// Where to save the file. An existing file is never overwritten
        #[arg(long, value_name = "FILE")]
        to: Option<PathBuf>,
    },
}

/// Runs `dctrl files …`.
///
/// # Errors
/// A file that cannot be read or written, a refusal, or no answer from any node.
pub async fn run(context: &mut Context, command: FilesCommand) -> Result<(), Failure> {
    match command {
        FilesCommand::List { site } => {
            let mut all = all(context).await?;
            all.retain(|one| site.as_ref().is_none_or(|site| *site == one.site_id));
            context.out.show(&json!({"files": all}), |_| human(&all))
        }
        FilesCommand::Put {
            site,
            file,
            name,
            shown_to,
            unencrypted,
            submit,
        } => {
            let name = name.unwrap_or_else(|| {
                file.file_name()
                    .unwrap_or_default()
                    .to_string_lossy()
                    .into_owned()
            });
            let (bytes, before) = (
                local::read(&file, FILE_BYTES_MAX)?,
                find(context, &site, &name).await.unwrap_or_default(),
            );
            let wanted = FilePut {
                site_id: site,
                name,
                shown_to: shown_to.map_or(before.shown_to, Into::into),
                stays_unencrypted: unencrypted,
                ..FilePut::default()
            };
            let put = upload(context, wanted, bytes).await?;
            submit_and_show(context, &submit, &put).await
        }
        FilesCommand::Get { site, name, to } => get(context, &site, &name, to).await,
    }
}

/// Completes the action. A node says what the bytes have become, and not where they go.
async fn upload(context: &Context, wanted: FilePut, bytes: Vec<u8>) -> Result<FilePut, Failure> {
    let first = FilePiece {
        file: Some(FileName {
            site_id: wanted.site_id.clone(),
            name: wanted.name.clone(),
        }),
        bytes: Vec::new(),
        encrypt: !wanted.stays_unencrypted && wanted.shown_to() != ShownTo::Everybody,
    };
    let rest = bytes.chunks(PIECE_BYTES).map(|piece| FilePiece {
        bytes: piece.to_vec(),
        ..FilePiece::default()
    });
    let pieces: Vec<_> = [first].into_iter().chain(rest).collect();
    let upload = async |mut node: local::Local| {
        // A node that is no data custodian refuses the first piece, and gets no others.
        if pieces[0].encrypt
            && let Err(status) = node.upload(tokio_stream::iter([pieces[0].clone()])).await
            && status.code() == tonic::Code::Unavailable
        {
            return Err(status);
        }
        node.upload(tokio_stream::iter(pieces.clone())).await
    };
    let stored = local::any(context, upload).await?.into_inner();
    let is_picture = PICTURES.iter().any(|begin| bytes.starts_with(begin));
    if !is_picture && stored.digest != stored_digest(bytes, &stored.key) {
        return Err(differs());
    }
    Ok(FilePut {
        site_id: wanted.site_id,
        name: wanted.name,
        shown_to: wanted.shown_to,
        stays_unencrypted: wanted.stays_unencrypted,
        ..stored
    })
}

/// The digest that a file has in the ledger.
fn stored_digest(mut bytes: Vec<u8>, key: &str) -> Vec<u8> {
    if let Some(key) = FileKey::parse(key) {
        key.apply(0, &mut bytes);
    }
    digest(&bytes)
}

fn differs() -> Failure {
    Failure::Unverified {
        rule: "file.digest",
        message: "the node has other bytes than the digest says".to_owned(),
    }
}

async fn all(context: &Context) -> Result<Vec<SiteFile>, Failure> {
    let events = records::all(context, &["file"]).await?.into_iter();
    Ok(events
        .filter_map(|event| {
            if let Event::File(it) = event {
                Some(it)
            } else {
                None
            }
        })
        .collect())
}

pub(super) async fn find(
    context: &Context,
    site: &SiteId,
    name: &str,
) -> Result<SiteFile, Failure> {
    let found = all(context)
        .await?
        .into_iter()
        .find(|one| one.site_id == site && one.name == name);
    found.ok_or_else(|| {
        Failure::not_found("file", format!("Site {site} has no file {name} for you."))
    })
}

async fn get(
    context: &mut Context,
    site: &SiteId,
    name: &str,
    to: Option<PathBuf>,
) -> Result<(), Failure> {
    let file = find(context, site, name).await?;
    let asked = FileName {
        site_id: file.site_id.clone(),
        name: file.name.clone(),
    };
    let download = async |mut node: local::Local| {
        let (mut pieces, mut bytes) =
            (node.download(asked.clone()).await?.into_inner(), Vec::new());
        while bytes.len() as u64 <= FILE_BYTES_MAX
            && let Some(piece) = pieces.message().await?
        {
            bytes.extend(piece.bytes);
        }
        Ok(bytes)
    };
    let bytes = local::any(context, download).await?;
    if stored_digest(bytes.clone(), &file.key) != file.digest {
        return Err(differs());
    }
    let to = to.unwrap_or_else(|| name.into());
    File::create_new(&to)
        .and_then(|mut file| file.write_all(&bytes))
        .map_err(|error| Failure::usage("file.write", format!("{}: {error}", to.display())))?;
    context.out.show(&file, |_| {
        format!("wrote {}, {}\n", to.display(), size(file.bytes))
    })
}

fn human(all: &[SiteFile]) -> String {
    let mut table = Table::new(&["site", "name", "size", "type", "for", "by", "time"]);
    for it in all {
        table.row([
            it.site_id.to_string(),
            it.name.clone(),
            size(it.bytes),
            it.media_type.clone(),
            shown_to(it.shown_to()),
            it.put_by.to_string(),
            text::time(it.time_ms),
        ]);
    }
    if all.is_empty() {
        "no files\n".to_owned()
    } else {
        table.to_string()
    }
}
