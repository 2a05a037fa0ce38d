//! Make and remove what the engine holds for us: images, networks and containers.
//!
//! Images are never removed: others may use them, and a release may be rolled back.

use std::collections::HashMap;

use bollard::{
    models::{ContainerInspectResponse, ImageInspect},
    query_parameters::{
        CreateContainerOptions, CreateImageOptions, ListContainersOptions, ListNetworksOptions,
        RemoveContainerOptions, StopContainerOptions,
    },
};
use futures_util::TryStreamExt;
use tokio::time::timeout;

use super::{
    engine::{Engine, Trouble, found, said, settled},
    sandbox::{self, FINGERPRINT, OWNER, STEM},
};
use crate::runtimes::{
    addon::Addon,
    image::Pinned,
    limits::{PULL_TIMEOUT, STOP_GRACE_S},
};

type Labels = Option<HashMap<String, String>>;

impl Engine {
    /// The container of just this revision, if there is one.
    pub(super) async fn inspect(
        &self,
        addon: &Addon,
    ) -> Result<Option<ContainerInspectResponse>, Trouble> {
        let docker = self.docker()?;
        let container = found(settled(|| docker.inspect_container(&addon.stem, None)).await)?;
        Ok(container.filter(|it| {
            let labels = it.config.as_ref().and_then(|it| it.labels.as_ref());
            labels.and_then(|labels| labels.get(FINGERPRINT)) == Some(&addon.fingerprint)
        }))
    }

    /// Sees to it that the container is there and was started.
    pub(super) async fn provide(&self, addon: &Addon, image: &str) -> Result<(), Trouble> {
        let docker = self.docker()?;
        let changing = self.changing.lock().await;
        if self.inspect(addon).await?.is_some() {
            drop(changing);
        } else {
            // The revision before goes first: it may have rights that were just taken away.
            self.remove(|stem| stem == addon.stem).await?;
            drop(changing);
            let image = self.image(addon, image).await?;
            let _changing = self.changing.lock().await;
            if let Some(network) = sandbox::network(self, addon) {
                docker.create_network(network).await?;
            }
            let options = CreateContainerOptions {
                name: Some(addon.stem.clone()),
                ..CreateContainerOptions::default()
            };
            let body = sandbox::container(self, addon, image);
            docker.create_container(Some(options), body).await?;
        }
        if found(docker.start_container(&addon.stem, None).await)?.is_some() {
            return Ok(());
        }
        // Its network was pruned while it lay still, so it is made anew.
        let _changing = self.changing.lock().await;
        self.remove(|stem| stem == addon.stem).await?;
        Err(Trouble::Gone)
    }

    pub(super) async fn halt(&self, container: &str) -> Result<(), Trouble> {
        let options = StopContainerOptions {
            t: Some(STOP_GRACE_S),
            signal: None,
        };
        let docker = self.docker()?;
        found(docker.stop_container(container, Some(options)).await).map(drop)
    }

    /// Removes those of our containers and networks whose stems are `unwanted`.
    pub(crate) async fn sweep(&self, unwanted: impl Fn(&str) -> bool) -> Result<(), Trouble> {
        if self.ability().is_err() {
            return Ok(());
        }
        let _changing = self.changing.lock().await;
        self.remove(unwanted).await
    }

    async fn remove(&self, unwanted: impl Fn(&str) -> bool) -> Result<(), Trouble> {
        let docker = self.docker()?;
        let ours = vec![format!("{OWNER}={}", self.owner)];
        let filters = Some(HashMap::from([("label".to_owned(), ours)]));
        let goes = |labels: &Labels| {
            let stem = labels.as_ref().and_then(|labels| labels.get(STEM));
            stem.is_some_and(|stem| unwanted(stem))
        };
        let all = ListContainersOptions {
            all: true,
            filters: filters.clone(),
            ..ListContainersOptions::default()
        };
        let wholly = RemoveContainerOptions {
            v: true,
            force: true,
            link: false,
        };
        // One that sticks does not keep the others.
        let mut outcome = Ok(());
        for container in settled(|| docker.list_containers(Some(all.clone()))).await? {
            if let Some(id) = container.id.filter(|_| goes(&container.labels)) {
                let _ = self.halt(&id).await;
                let removed = docker.remove_container(&id, Some(wholly.clone())).await;
                outcome = outcome.and(found(removed).map(drop));
            }
        }
        let all = ListNetworksOptions { filters };
        for network in docker.list_networks(Some(all)).await? {
            if let Some(id) = network.id.filter(|_| goes(&network.labels)) {
                outcome = outcome.and(found(docker.remove_network(&id).await).map(drop));
            }
        }
        outcome
    }

    async fn image(&self, addon: &Addon, image: &str) -> Result<ImageInspect, Trouble> {
        let missing = |why: &str| Trouble::Pull(why.to_owned());
        let image = Pinned::parse(image).ok_or_else(|| missing("it is not pinned."))?;
        if let Some(local) = self.local(&image).await? {
            return Ok(local);
        }
        addon.starting("Its image is being pulled.");
        let options = CreateImageOptions {
            from_image: Some(image.repository.to_owned()),
            tag: Some(image.digest.to_owned()),
            ..CreateImageOptions::default()
        };
        let docker = self.docker()?.with_timeout(PULL_TIMEOUT);
        let progress = docker.create_image(Some(options), None, None);
        let pulled = timeout(PULL_TIMEOUT, progress.try_for_each(|_| async { Ok(()) })).await;
        let pulled = pulled.map_err(|_| missing("it takes too long."))?;
        pulled.map_err(|error| missing(&said(&error)))?;
        (self.local(&image).await?).ok_or_else(|| missing("the engine did not keep it."))
    }

    /// The image by its digest at the registry; or, loaded by hand, by its name and its id.
    async fn local(&self, image: &Pinned<'_>) -> Result<Option<ImageInspect>, Trouble> {
        let (docker, repository) = (self.docker()?, image.repository);
        let pulled = format!("{repository}@{}", image.digest);
        if let Some(pulled) = found(docker.inspect_image(&pulled).await)? {
            return Ok(Some(pulled));
        }
        let Some(loaded) = found(docker.inspect_image(image.digest).await)? else {
            return Ok(None);
        };
        let tags = loaded.repo_tags.iter().flatten();
        let tags = tags.filter_map(|name| Some(name.rsplit_once(':')?.1));
        let tags: Vec<&str> = image.tag.map_or_else(|| tags.collect(), |tag| vec![tag]);
        // The engine is asked, because it knows which spellings are one name.
        for tag in tags {
            let named = found(docker.inspect_image(&format!("{repository}:{tag}")).await)?;
            if let Some(named) = named.filter(|it| it.id.as_deref() == Some(image.digest)) {
                return Ok(Some(named));
            }
        }
        Ok(None)
    }
}
