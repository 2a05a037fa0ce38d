//! Brings the vault's data keys in line with the ledger, whenever somebody's record has changed.

use dctrl_vault::Custody;
use std::sync::Arc;

use dctrl_ledger::query::{self, PersonsSeen};
use dctrl_proto::v1::{DataKeeper, KeeperAnnounce, PersonShare, Refusal, RefusalCode};
use tokio::time::sleep;

use super::{Office, PAUSE};

/// Keys that one action hands on.
const SHARES_MAX: usize = 100;

pub(super) async fn run(office: Arc<Office>) {
    let (mut progress, mut done) = (office.service.gateway().progress.clone(), None);
    loop {
        match turn(&office, &mut done).await {
            Ok(()) if progress.changed().await.is_err() => return,
            Ok(()) => {}
            Err(refusal) if refusal.code() == RefusalCode::Unavailable => done = None,
            Err(refusal) => {
                office.health.raise(
                    "custody",
                    format!(
                        "The keys to personal data are not up to date: {}",
                        refusal.message
                    ),
                );
                sleep(10 * PAUSE).await;
            }
        }
        sleep(PAUSE).await;
    }
}

/// `done` is the last state that was dealt with.
async fn turn(office: &Office, done: &mut Option<PersonsSeen>) -> Result<(), Refusal> {
    if let Some(trouble) = office.vault.trouble() {
        return Err(super::unavailable(trouble));
    }
    let (before, sends_mail) = (done.clone(), office.server.is_some());
    let read = office.read(move |state, node| {
        // A federation without clubs and mail needs no keeper.
        (sends_mail || query::persons_changed(state) > 0).then(|| {
            let keeper = query::keeper(state, node).unwrap_or_else(|| DataKeeper {
                node: node.to_owned(),
                ..DataKeeper::default()
            });
            let changes = query::person_changes(state, before);
            let custody = Custody {
                height: query::meta(state).height,
                keeper,
                persons: changes.persons,
                is_partial: changes.is_partial,
            };
            (changes.seen, custody)
        })
    });
    let Some((seen, custody)) = read.await else {
        return Ok(());
    };
    if custody.is_partial && custody.persons.is_empty() {
        *done = Some(seen);
        return Ok(());
    }
    let keeper = custody.keeper.clone();
    let (announce, shares) = office
        .vault
        .ask(move |kept, now| kept.vault.unsealed()?.keep_up(&custody, now))
        .await?;
    if (&keeper.key, keeper.sends_mail, &keeper.mail_sites)
        != (&announce.key, sends_mail, &office.mail_sites)
    {
        office
            .act(&KeeperAnnounce {
                sends_mail,
                mail_sites: office.mail_sites.clone(),
                ..announce
            })
            .await?;
    }
    for some in shares.chunks(SHARES_MAX) {
        office
            .act(&PersonShare {
                shares: some.to_vec(),
            })
            .await?;
    }
    office.health.clear("custody");
    *done = Some(seen);
    Ok(())
}
