//! Stores files in a folder, by WebDAV or in an S3 bucket.

mod s3;

use std::{
    fs::{self, File},
    io::{self, Read},
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use base64::{Engine, engine::general_purpose::STANDARD};
use dctrl_settings::Config;
use dctrl_ui::t;
use dctrl_vault::Secret;
use ureq::{
    AsSendBody, Body,
    http::{Request, Response},
};
use url::{Host, Url};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);
/// Enough for a gigabyte on a slow line.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(4 * 60 * 60);
const ANSWER_TIMEOUT: Duration = Duration::from_secs(120);

/// Where copies of the backups are, as the operator has typed it.
#[derive(Clone, Debug, Default)]
pub struct Storage {
    /// `webdav`, `s3` or `folder`.
    pub kind: String,
    /// The address of the folder or bucket.
    pub url: String,
    /// The user name or access key.
    pub user: String,
    /// The password or secret key.
    pub password: Secret,
    /// The S3 region, if the address does not show it.
    pub region: String,
}

pub(super) fn files_in(folder: &Path) -> io::Result<Vec<String>> {
    fs::read_dir(folder)?
        .map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()))
        .collect()
}

/// The texts of all elements with this name.
fn texts(xml: &str, element: &str) -> Result<Vec<String>> {
    let document = roxmltree::Document::parse(xml)
        .ok()
        .with_context(|| t!("storage-unknown-answer"))?;
    let found = document
        .descendants()
        .filter(|it| it.tag_name().name() == element);
    Ok(found.filter_map(|it| Some(it.text()?.to_owned())).collect())
}

fn accepted(response: Response<Body>) -> Result<Body> {
    let (status, mut body) = (response.status(), response.into_body());
    let cause = match status.as_u16() {
        200..300 => return Ok(body),
        401 | 403 => t!("storage-denied"),
        404 | 409 => t!("storage-missing"),
        413 | 507 => t!("storage-full"),
        300..=399 | 405 | 501 => t!("storage-unknown-answer"),
        _ => t!("storage-failed"),
    };
    // S3 explains itself, for example when the region or this server's clock is wrong.
    let detail = texts(&body.read_to_string().unwrap_or_default(), "Message").unwrap_or_default();
    bail!(
        "{cause} ({:.200})",
        [vec![status.to_string()], detail].concat().join(": ")
    )
}

impl Storage {
    /// The storage in the settings, without its password.
    pub fn of(config: &Config) -> Option<Self> {
        let it = &config.backup;
        Some(Self {
            kind: it.storage.clone(),
            url: it.url.clone().filter(|url| !url.is_empty())?,
            user: it.user.clone().unwrap_or_default(),
            password: Secret::default(),
            region: it.region.clone().unwrap_or_default(),
        })
    }

    /// The path, if it is a folder of this computer.
    pub fn folder(&self) -> Option<PathBuf> {
        (self.kind == "folder" || self.url.starts_with('/')).then(|| PathBuf::from(&self.url))
    }

    /// Whether others in the network could read the password. S3 only signs with it.
    pub(super) fn exposes_password(&self) -> bool {
        let is_here = |host: Host<&str>| match host {
            Host::Domain(name) => name == "localhost",
            Host::Ipv4(address) => address.is_loopback(),
            Host::Ipv6(address) => address.is_loopback(),
        };
        let is_open = |url: Url| url.scheme() == "http" && !url.host().is_some_and(is_here);
        self.kind != "s3" && !self.user.is_empty() && self.address("").is_ok_and(is_open)
    }

    /// The address of a file, or of the folder if the name is empty.
    fn address(&self, name: &str) -> Result<Url> {
        let (scheme, rest) = self
            .url
            .trim()
            .split_once("://")
            .unwrap_or(("https", self.url.trim()));
        let scheme = match scheme.to_lowercase().as_str() {
            "http" | "dav" | "webdav" => "http",
            "https" | "davs" | "webdavs" => "https",
            _ => bail!(t!("storage-bad-address")),
        };
        let url = Url::parse(&format!("{scheme}://{}/{name}", rest.trim_end_matches('/'))).ok();
        url.filter(|it| it.username().is_empty() && it.query().or(it.fragment()).is_none())
            .with_context(|| t!("storage-bad-address"))
    }

    fn send(&self, method: &str, url: &Url, body: impl AsSendBody) -> Result<Response<Body>> {
        ensure!(!self.exposes_password(), t!("storage-needs-tls"));
        let mut request = Request::builder().method(method).uri(url.as_str());
        if self.kind == "s3" {
            for (name, value) in s3::headers(self, method, url, dctrl_host::clock::now()) {
                request = request.header(name, value);
            }
        } else if !self.user.is_empty() {
            let both = STANDARD.encode(format!("{}:{}", self.user, self.password.expose()));
            request = request.header("authorization", format!("Basic {both}"));
        }
        if method == "PROPFIND" {
            request = request.header("depth", "1");
        }
        let is_transfer = url.path().ends_with(".backup") && method != "DELETE";
        let config = dctrl_http::outgoing::config(if is_transfer {
            TRANSFER_TIMEOUT
        } else {
            ANSWER_TIMEOUT
        })
        .timeout_connect(Some(CONNECT_TIMEOUT))
        .allow_non_standard_methods(true);
        let sent = ureq::Agent::from(config.build()).run(request.body(body)?);
        sent.map_err(|why| anyhow!(t!("storage-unreachable", host = url.authority(), why = why)))
    }

    /// Creates the folder if it is missing. A schedule must not, since its disk may not be mounted.
    pub(super) fn create(&self) -> Result<()> {
        match self.folder() {
            Some(folder) => {
                ensure!(folder.is_absolute(), t!("storage-relative-folder"));
                dctrl_settings::home::make_folder(&folder).with_context(|| self.url.clone())
            }
            // If this is refused, it exists already or the next request says why.
            None if self.kind == "webdav" => self.send("MKCOL", &self.address("")?, ()).map(drop),
            None => Ok(()),
        }
    }

    pub(super) fn list(&self) -> Result<Vec<String>> {
        let paths = match self.folder() {
            Some(folder) if folder.try_exists().is_ok_and(|it| !it) => {
                bail!(t!("storage-no-folder", folder = self.url))
            }
            Some(folder) => files_in(&folder).with_context(|| self.url.clone())?,
            None if self.kind == "s3" => s3::list(self)?,
            None => texts(
                &accepted(self.send("PROPFIND", &self.address("")?, ())?)?.read_to_string()?,
                "href",
            )?,
        };
        Ok(paths
            .iter()
            .filter_map(|path| Some(path.rsplit('/').next()?.to_owned()))
            .collect())
    }

    pub(super) fn put(&self, name: &str, file: &Path) -> Result<()> {
        let mut source = File::open(file)?;
        let Some(folder) = self.folder() else {
            return accepted(self.send("PUT", &self.address(name)?, source)?).map(drop);
        };
        let mut draft = tempfile::NamedTempFile::new_in(&folder)?;
        io::copy(&mut source, &mut draft)?;
        draft.as_file().sync_all()?;
        Ok(draft.persist(folder.join(name)).map(drop)?)
    }

    pub(super) fn get(&self, name: &str) -> Result<Box<dyn Read>> {
        Ok(match self.folder() {
            Some(folder) => Box::new(File::open(folder.join(name))?),
            None => Box::new(accepted(self.send("GET", &self.address(name)?, ())?)?.into_reader()),
        })
    }

    pub(super) fn delete(&self, name: &str) -> Result<()> {
        match self.folder() {
            Some(folder) => Ok(fs::remove_file(folder.join(name))?),
            None => accepted(self.send("DELETE", &self.address(name)?, ())?).map(drop),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_read_as_people_copy_it() {
        let read = |url: &str| {
            Storage {
                url: url.into(),
                ..Storage::default()
            }
            .address("f")
            .map(String::from)
            .ok()
        };
        for typed in [
            "cloud.example.org/My Club",
            " HTTPS://cloud.example.org/My%20Club/ ",
            "davs://cloud.example.org/My Club//",
        ] {
            assert_eq!(
                read(typed).unwrap(),
                "https://cloud.example.org/My%20Club/f"
            );
        }
        for typed in [
            "s3://bucket",
            "https://ada:secret@example.org",
            "https://example.org/apps/files?dir=/club",
        ] {
            assert_eq!(read(typed), None);
        }
    }
}
