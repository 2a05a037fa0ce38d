//! What is wanted, and who keeps it.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
    sync::{Arc, Mutex, Weak},
};

use tokio::{runtime::Handle, sync::Mutex as Turn, task::AbortHandle, time::sleep};

use crate::runtimes::{
    Condition, Health, RuntimeError, Sandbox, Settings, Spec,
    addon::{Addon, Leave, lock},
    admission::Quota,
    container::{self, Engine},
    limits::POLL_INTERVAL,
    machine::{self, Hall},
    proxy::Proxy,
};

pub(crate) struct Roster {
    pub(crate) engine: Arc<Engine>,
    pub(crate) hall: Arc<Hall>,
    pub(crate) proxy: Proxy,
    pub(crate) runtime: Handle,
    settings: Settings,
    owner: String,
    book: Mutex<Book>,
}

#[derive(Default)]
struct Book {
    /// Whether we have received what is wanted, and have not stopped.
    is_configured: bool,
    stopped: bool,
    addons: BTreeMap<String, Arc<Addon>>,
    /// By stem. A supervisor holds it for life, so the next one begins when the last has cleared
    /// up.
    turns: BTreeMap<String, Arc<Turn<()>>>,
    chores: Vec<AbortHandle>,
}

impl Roster {
    pub(crate) fn start(
        settings: Settings,
        folder: PathBuf,
        owner: String,
        kvm: PathBuf,
    ) -> Arc<Self> {
        let engine = Arc::new(Engine::new(settings.engine.clone(), owner.clone()));
        let hall = Arc::new(Hall::new(folder.join("machines")));
        let roster = Arc::new(Self {
            engine: engine.clone(),
            hall: hall.clone(),
            proxy: Proxy::new(),
            runtime: Handle::current(),
            settings: settings.clone(),
            owner,
            book: Mutex::default(),
        });
        lock(&roster.book).chores = vec![
            tokio::spawn(hall.search(settings, kvm)).abort_handle(),
            tokio::spawn(engine.watch()).abort_handle(),
            tokio::spawn(sweep(Arc::downgrade(&roster))).abort_handle(),
        ];
        roster
    }

    pub(crate) fn want(&self, mut specs: Vec<Spec>) {
        let book = &mut *lock(&self.book);
        if book.stopped {
            return;
        }
        book.is_configured = true;
        let mut before = std::mem::take(&mut book.addons);
        let mut names = BTreeSet::new();
        specs.retain(|spec| names.insert(spec.name.clone()));
        // No newcomer and no new revision pushes out what runs.
        specs.sort_by_key(|spec| match before.get(&spec.name) {
            Some(old) if old.health() != Health::Refused => u8::from(old.spec != *spec),
            _ => 2,
        });
        let mut quota = Quota::whole(&self.settings);
        for spec in specs {
            let same = before.get(&spec.name).filter(|old| old.spec == spec);
            let health = same.map(|old| old.health());
            let verdict = match health {
                Some(Health::Ended) => Ok(()),
                _ => quota.admit(&spec),
            };
            let stays = health.is_some_and(|it| (it == Health::Refused) == verdict.is_err());
            let kept = stays.then(|| before.remove(&spec.name)).flatten();
            let addon = kept.unwrap_or_else(|| Arc::new(Addon::new(&self.owner, spec)));
            match verdict {
                Err(refusal) => addon.set_health(Health::Refused, &refusal.to_string()),
                Ok(()) if stays => {}
                Ok(()) => self.keep(book, addon.clone()),
            }
            book.addons.insert(addon.spec.name.clone(), addon);
        }
        for old in before.values() {
            old.dismiss(Leave::Unwanted);
        }
    }

    fn keep(&self, book: &mut Book, addon: Arc<Addon>) {
        let turn = book.turns.entry(addon.stem.clone()).or_default().clone();
        let (engine, hall) = (self.engine.clone(), self.hall.clone());
        self.runtime.spawn(async move {
            let _turn = tokio::select! {
                biased;
                _ = addon.dismissed() => return,
                turn = turn.lock() => turn,
            };
            match addon.spec.sandbox {
                Sandbox::Container { .. } => container::keep(&engine, &addon).await,
                Sandbox::Machine { .. } => machine::keep(&hall, &addon).await,
            }
        });
    }

    pub(crate) fn conditions(&self) -> BTreeMap<String, Condition> {
        let book = lock(&self.book);
        let addons = book.addons.iter();
        (addons.map(|(name, addon)| (name.clone(), addon.condition()))).collect()
    }

    pub(crate) fn admitted(&self, name: &str) -> Result<Arc<Addon>, RuntimeError> {
        match lock(&self.book).addons.get(name) {
            Some(addon) if addon.health() == Health::Refused => Err(addon.not_running()),
            Some(addon) => Ok(addon.clone()),
            None => Err(RuntimeError::Unknown(format!(
                "This node runs no add-on {name}: ask the node of its site."
            ))),
        }
    }

    /// Dismisses all supervisors; their turns are free when they are done.
    pub(crate) fn stop(&self) -> Vec<Arc<Turn<()>>> {
        let mut book = lock(&self.book);
        (book.is_configured, book.stopped) = (false, true);
        book.chores.iter().for_each(AbortHandle::abort);
        for addon in std::mem::take(&mut book.addons).values() {
            addon.dismiss(Leave::Shutdown);
        }
        book.turns.values().cloned().collect()
    }

    /// Whether no add-on in such a sandbox is to bear this stem.
    fn is_unwanted(&self, stem: &str, holds: fn(&Sandbox) -> bool) -> bool {
        let book = lock(&self.book);
        let claims = |addon: &Arc<Addon>| {
            addon.stem == stem && holds(&addon.spec.sandbox) && addon.health() != Health::Refused
        };
        book.is_configured && !book.addons.values().any(claims)
    }
}

impl Drop for Roster {
    fn drop(&mut self) {
        self.stop();
    }
}

/// Removes what nobody keeps, also where it dates from before this node's start.
async fn sweep(roster: Weak<Roster>) {
    while let Some((engine, hall)) = roster.upgrade().map(|it| {
        (lock(&it.book).turns).retain(|_, turn| Arc::strong_count(turn) > 1);
        (it.engine.clone(), it.hall.clone())
    }) {
        let unwanted = |stem: &str, holds: fn(&Sandbox) -> bool| {
            (roster.upgrade()).is_some_and(|it| it.is_unwanted(stem, holds))
        };
        hall.sweep(|stem| unwanted(stem, |sandbox| matches!(sandbox, Sandbox::Machine { .. })));
        let swept = engine
            .sweep(|stem| unwanted(stem, |sandbox| matches!(sandbox, Sandbox::Container { .. })));
        if let Err(error) = swept.await {
            tracing::debug!(%error, "unwanted containers are left for later");
        }
        sleep(POLL_INTERVAL).await;
    }
}
