//! The page that restores a backup on a server that is new, empty or damaged.

use std::{collections::BTreeMap, error::Error, path::PathBuf};

use axum::{
    extract::{Multipart, Path, State},
    http::StatusCode,
    response::{IntoResponse, Response},
};
use dctrl_ui::components::form;
use dctrl_vault::Secret;
use maud::{Markup, html};
use tokio::io::AsyncWriteExt;

use super::{
    StorageSettings, blocking, fields,
    wizard::{self, Installer, Shared, is_known, show},
};
use crate::common::{posted_form::PostedForm, response::redirect};

/// Where the recovery key stands in for the one-time link.
pub(super) const KEY_PATH: &str = "/setup";

/// Why a server does not serve its club.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Situation {
    /// It has never been set up.
    New,
    /// Its data folder is empty.
    Empty,
    /// Its data is damaged.
    Damaged,
}

/// Where the backup is.
#[derive(Debug)]
pub enum BackupSource {
    /// In the server's own folder.
    Own,
    /// In an uploaded file.
    File(PathBuf),
    /// In the off-site storage. If it is true, newer backups under another key are passed over.
    Storage(StorageSettings, bool),
}

/// A restore that has worked.
#[derive(Debug)]
pub struct Restored {
    /// What the operator has to know or do.
    pub notes: Vec<String>,
    /// The path that signs them in, once.
    pub sign_in: Option<String>,
}

pub(super) fn path(installer: &dyn Installer) -> String {
    format!(
        "{}{}/restore",
        wizard::PATH,
        installer.code().unwrap_or_default().expose()
    )
}

fn introduction(situation: Situation, fault: &str) -> Markup {
    html! {
        p { @match situation {
            Situation::New => (t!("restore-new")),
            Situation::Empty => (t!("restore-empty")),
            Situation::Damaged => (t!("restore-damaged")),
        } }
        @if !fault.is_empty() { p class="fault" role="alert" { (fault) } }
    }
}

/// What anybody sees at any address of such a server.
pub(super) fn without_link(installer: &dyn Installer, fault: &str) -> Response {
    if installer.situation() == Situation::New {
        return wizard::for_strangers();
    }
    let content = html! {
        (introduction(installer.situation(), fault))
        form method="post" action=(KEY_PATH) {
            (fields::line(&t!("recovery-key-title"), &t!("restore-enter-key"), "key", ""))
            div class="acts" { button class="act" { (t!("common-continue")) } }
        }
        p class="quiet" { (t!("restore-without-key")) " " code { "sudo dctrl-node restore" } }
    };
    (
        StatusCode::SERVICE_UNAVAILABLE,
        show(&t!("restore-needed"), &content),
    )
        .into_response()
}

pub(super) async fn with_key(State(installer): Shared, posted: PostedForm) -> Response {
    match installer.is_recovery_key(&posted.secret("key")) {
        true => redirect(&path(&*installer)),
        false => without_link(&*installer, &t!("restore-wrong-key")),
    }
}

/// `typed` has the fields of an attempt that has failed.
fn page(installer: &dyn Installer, typed: &Fields, fault: &str) -> Response {
    let (situation, (own, mut storage)) = (installer.situation(), installer.own_backups());
    if typed.get("from") == "storage" {
        storage = fields::read_storage(|name| typed.get(name));
    }
    let hint = if situation == Situation::New {
        t!("restore-key-hint")
    } else {
        t!("restore-key-optional")
    };
    let way = |from: &str, title: String, inside: Markup, button: String| {
        html! {
            section {
                h2 { (title) }
                form method="post" enctype="multipart/form-data" {
                    (form::hidden("from", from))
                    (inside)
                    @if from != "own" { (fields::line(&t!("recovery-key-title"), &hint, "key", typed.get("key"))) }
                    @if from == "storage" && fault == t!("restore-newer-key") { (form::switch(&t!("restore-older"), "older", false)) }
                    div class="acts" { button class="act" { (button) } }
                }
            }
        }
    };
    let upload = html! { label { (t!("restore-file")) input type="file" name="file" required; } };
    let content = html! {
        (introduction(situation, fault))
        @if let Some(time) = own { (way("own", t!("restore-from-own"), html! { p { (t!("restore-own-effect", time = time)) } }, t!("restore-own-button"))) }
        (way("storage", t!("restore-from-storage"), fields::storage(&storage, ""), t!("restore-storage-button")))
        (way("file", t!("restore-from-file"), upload, t!("restore-file-button")))
        p class="quiet" { (t!("restore-large")) " " code { "sudo dctrl-node restore FILE" } }
    };
    show(&t!("restore-title"), &content)
}

pub(super) async fn ask(State(installer): Shared, Path(code): Path<String>) -> Response {
    match is_known(&*installer, &code) {
        true => page(&*installer, &Fields::default(), ""),
        false => without_link(&*installer, ""),
    }
}

#[derive(Default)]
struct Fields(BTreeMap<String, Secret>);

impl Fields {
    fn get(&self, name: &str) -> &str {
        self.0.get(name).map_or("", Secret::expose)
    }

    /// A backup can be larger than the memory, so it goes straight into `file`.
    async fn read(
        &mut self,
        mut parts: Multipart,
        file: &std::path::Path,
    ) -> Result<(), Box<dyn Error + Send + Sync>> {
        while let Some(mut part) = parts.next_field().await? {
            if part.file_name().is_none() {
                let name = part.name().unwrap_or_default().to_owned();
                self.0.insert(name, part.text().await?.into());
                continue;
            }
            let mut out = tokio::fs::File::create(file).await?;
            while let Some(piece) = part.chunk().await? {
                out.write_all(&piece).await?;
            }
            out.flush().await?;
        }
        Ok(())
    }
}

pub(super) async fn restore(
    State(installer): Shared,
    Path(code): Path<String>,
    parts: Multipart,
) -> Response {
    if !is_known(&*installer, &code) {
        return without_link(&*installer, "");
    }
    let mut typed = Fields::default();
    let attempt = async {
        let scratch = installer.scratch_folder().map_err(|why| why.to_string())?;
        let file = scratch.path().join("backup");
        typed
            .read(parts, &file)
            .await
            .map_err(|why| why.to_string())?;
        let source = match typed.get("from") {
            "own" => BackupSource::Own,
            "file" => BackupSource::File(file),
            _ => BackupSource::Storage(
                fields::read_storage(|name| typed.get(name)),
                !typed.get("older").is_empty(),
            ),
        };
        let (installer, key) = (installer.clone(), typed.get("key").trim().into());
        // The operator has never seen the path of their upload.
        let shorten = move |why: String| why.replace(&format!("{}/", scratch.path().display()), "");
        blocking(move || installer.restore(source, key).map_err(shorten)).await
    };
    match attempt.await {
        Ok(Restored { notes, sign_in }) => show(
            &t!("restore-done"),
            &html! {
                p { (t!("restore-starting")) }
                ul { @for note in notes { li { (note) } } }
                div class="acts" { a class="act" href=(sign_in.as_deref().unwrap_or("/desk")) { (t!("common-continue")) } }
            },
        ),
        Err(fault) => (StatusCode::BAD_REQUEST, page(&*installer, &typed, &fault)).into_response(),
    }
}
