//! Who gets at an add-on that runs here: its pages, log, shell and console.

use std::time::{Duration, Instant};

use crate::runtimes::{Console, RuntimeError};
use axum::{extract::Request, response::Response};
use dctrl_api::Who;
use dctrl_host::clock::now_ms;
use dctrl_ledger::{
    audience::{self, Reader},
    query,
};
use dctrl_proto::{
    site::Permission,
    status::to_status,
    v1::{Addon, AddonName, ConsoleInput, Piece, Refusal, RefusalCode, ShownTo, SiteId},
};
use tokio::sync::mpsc;
use tonic::{Status, Streaming, metadata::MetadataMap};

use crate::{Hosting, Shown, refused, ticket};

/// In the place of a ticket, where everybody may.
const PUBLIC: &str = "public";
const CONSOLE_LIFE: Duration = Duration::from_secs(3_600);
/// Between two checks that the user of a console still has permission.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

pub(crate) fn of_runtime(error: RuntimeError) -> Refusal {
    let code = match error {
        RuntimeError::Wrong(_) => RefusalCode::Precond,
        RuntimeError::Busy(_) => RefusalCode::Exhausted,
        _ => RefusalCode::Unavailable,
    };
    refused(code, "addon.runtime", error)
}

fn require_manager(who: &Who, site_id: &SiteId) -> Result<(), Refusal> {
    audience::require_known(&who.reader)?;
    if who.has(Permission::Manage, site_id) {
        return Ok(());
    }
    Err(refused(
        RefusalCode::Denied,
        "site.permission",
        "This is for those who manage the add-on's site.",
    ))
}

fn folder(site_id: &SiteId, id: &str) -> String {
    format!("/addons/{site_id}/{id}")
}

impl Hosting {
    /// One that is for this reader, and runs here.
    pub(crate) async fn addon(&self, reader: Reader, name: AddonName) -> Result<Addon, Refusal> {
        let addon = self
            .parts
            .service
            .read_state(move |state| query::addon(state, &reader, &name.site_id, &name.id))
            .await?;
        if addon.node != self.name().await? {
            return Err(refused(
                RefusalCode::Unavailable,
                "addon.node",
                format!("It runs at node {}: ask there.", addon.node),
            ));
        }
        Ok(addon)
    }

    /// Its name among the runtimes, for who manages its site.
    pub(crate) async fn managed(&self, who: &Who, name: AddonName) -> Result<String, Refusal> {
        require_manager(who, &name.site_id)?;
        let addon = self.addon(Reader::Officer, name).await?;
        Ok(format!("{}/{}", addon.site_id, addon.id))
    }

    /// A token that reads changes nothing, so this takes one that was made for these very words.
    pub(crate) async fn vouching(
        &self,
        shown: &MetadataMap,
        addon: &AddonName,
        words: &[String],
    ) -> Result<Who, Refusal> {
        self.parts
            .service
            .who(shown, &addon.audience(&self.name().await?, words), "")
            .await
    }

    /// Who may have its shell, and its name among the runtimes.
    pub(crate) async fn at_shell(
        &self,
        shown: &MetadataMap,
        addon: AddonName,
        words: &[String],
    ) -> Result<(Who, String), Refusal> {
        let who = self.vouching(shown, &addon, words).await?;
        if who.is_limited() {
            return Err(refused(
                RefusalCode::Denied,
                "key.limits",
                "This takes a key without limits.",
            ));
        }
        let name = self.managed(&who, addon).await?;
        Ok((who, name))
    }

    /// The link to an add-on's pages for the owner of a key, if it has some at this node.
    pub async fn addon_link(&self, key: &Shown, addon: &Addon) -> Option<String> {
        let folder = folder(&addon.site_id, &addon.id);
        let ticket = match addon.shown_to() {
            ShownTo::Everybody => PUBLIC.to_owned(),
            _ => self.tickets.issue(key, &folder, now_ms()),
        };
        (addon.has_pages && self.name().await.ok()? == addon.node)
            .then(|| format!("{folder}/{ticket}/"))
    }

    /// Passes on a request for `/addons/SITE/ID/TICKET/…`.
    ///
    /// # Errors
    /// If the caller has no access, or `addon.runtime` if the add-on does not answer.
    pub async fn forward(&self, request: Request) -> Result<Response, Refusal> {
        let whole = request
            .uri()
            .path_and_query()
            .map(ToString::to_string)
            .unwrap_or_default();
        let [_, _, site_id, id, ticket, rest] = whole.splitn(6, '/').collect::<Vec<_>>()[..] else {
            return Err(refused(
                RefusalCode::Notfound,
                "addon",
                "This is no link to an add-on.",
            ));
        };
        let folder = folder(&site_id.into(), id);
        let key = self.tickets.owner_of(ticket, &folder, now_ms());
        if key.is_none() && ticket != PUBLIC {
            return Err(refused(
                RefusalCode::Denied,
                "addon.ticket",
                "This link has ended, or is for another add-on: open it again from your page.",
            ));
        }
        let who = self
            .parts
            .service
            .read_state(move |state| Ok(ticket::who(state, key)))
            .await?;
        self.addon(
            who.reader,
            AddonName {
                site_id: site_id.into(),
                id: id.to_owned(),
            },
        )
        .await?;
        let member = who.caller.member.unwrap_or_default().id;
        let (name, prefix) = (format!("{site_id}/{id}"), format!("{folder}/{ticket}"));
        self.parts
            .runtimes
            .forward(&name, &prefix, &format!("/{rest}"), &member, request)
            .await
            .map_err(of_runtime)
    }

    /// What a micro-VM writes, for as long as they manage its site.
    pub(crate) async fn attach(
        &self,
        shown: &MetadataMap,
        mut typed: Streaming<ConsoleInput>,
    ) -> Result<mpsc::Receiver<Result<Piece, Status>>, Refusal> {
        let first = tokio::time::timeout(POLL_INTERVAL, typed.message()).await;
        let first = first
            .ok()
            .and_then(Result::ok)
            .flatten()
            .unwrap_or_default();
        let addon = first.addon.unwrap_or_default();
        let (who, name) = self.at_shell(shown, addon.clone(), &[]).await?;
        let Console { mut output, input } =
            self.parts.runtimes.console(&name).map_err(of_runtime)?;
        tracing::info!(
            addon = name,
            by = who.caller.principal,
            "a console is opened"
        );
        let (pieces, shown) = mpsc::channel(8);
        let (store, begun) = (self.parts.service.gateway().store.clone(), Instant::now());
        tokio::spawn(async move {
            let inward = async {
                let mut next = Some(first.bytes);
                while let Some(bytes) = next
                    && input.send(bytes.into()).await.is_ok()
                {
                    next = typed.message().await.ok().flatten().map(|it| it.bytes);
                }
                // Who has nothing more to type reads on.
                pieces.closed().await;
            };
            let outward = async {
                while let Some(bytes) = output.recv().await
                    && pieces
                        .send(Ok(Piece {
                            bytes: bytes.into(),
                        }))
                        .await
                        .is_ok()
                {}
            };
            let allowed = async {
                while begun.elapsed() < CONSOLE_LIFE
                    && Who::of(&store.snapshot(), who.key).has(Permission::Manage, &addon.site_id)
                {
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
                let _ = pieces.try_send(Err(to_status(&refused(
                    RefusalCode::Denied,
                    "addon.console",
                    "The hour is over, or the right has ended.",
                ))));
            };
            tokio::select! { () = inward => {}, () = outward => {}, () = allowed => {} }
        });
        Ok(shown)
    }
}
