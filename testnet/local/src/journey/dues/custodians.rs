//! Who can read personal data, and what all nodes have alike.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use super::{Testbed, emails::DOOMED, testbed::LIMIT, weeks::CARLA};
use crate::wait::until;
use anyhow::{Result, ensure};
use dctrl_proto::v1::{ClubReply, PersonalDetails};

/// The other data custodian hands it the keys. No other node, and no officer of the federation,
/// reads.
pub(super) async fn lose_a_vault(testbed: &mut Testbed<'_>) -> Result<()> {
    for name in ["vault", "vault.audit", "vault.key"] {
        fs::remove_file(testbed.federation.node_dir(DOOMED).join(name))?;
    }
    testbed.federation.start_node(DOOMED)?;
    let at = |node| {
        format!(
            "members details {CARLA} --node {}",
            testbed.federation.api_url(node)
        )
    };
    testbed
        .wait(&at(1), |it: &PersonalDetails| {
            it.mail == "carla@example.org"
        })
        .await?;
    for (line, why) in [
        (at(2), "cannot open"),
        (at(0) + " --key keys/copayer-1.key", "person.reader"),
        (at(0) + " --key keys/alice.key", "reader.role"),
    ] {
        let said = format!("{:?}", testbed.run(&line).await);
        ensure!(said.contains(why), "{said}");
    }
    (0..4).try_for_each(|node| {
        require_unwritten(&testbed.federation.node_dir(node))?;
        require_unwritten(&testbed.federation.node_log(node))
    })
}

fn require_unwritten(path: &Path) -> Result<()> {
    if path.is_dir() {
        return fs::read_dir(path)?.try_for_each(|entry| require_unwritten(&entry?.path()));
    }
    let bytes = crate::read_used(path).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    ensure!(
        !["Müller", "carla@", "gone@ex"]
            .iter()
            .any(|word| text.contains(word)),
        "{} has personal data",
        path.display()
    );
    Ok(())
}

pub(super) async fn erase(testbed: &Testbed<'_>) -> Result<()> {
    let before: ClubReply = testbed.wait("club show lab", |_| true).await?;
    let has_them = async || {
        anyhow::Ok(
            testbed
                .run("members export lab")
                .await?
                .to_string()
                .contains("friend0@"),
        )
    };
    ensure!(has_them().await?);
    testbed.run("members end lab-5 --ban").await?;
    testbed.run("members erase lab-5").await?;
    ensure!(!has_them().await?);
    let are_new = |it: &ClubReply| {
        it.keepers
            .iter()
            .zip(&before.keepers)
            .all(|(now, before)| now.key != before.key && !now.owes_renewal)
    };
    testbed.wait("club show lab", are_new).await?;
    testbed
        .run(&format!("members details {CARLA}"))
        .await
        .map(drop)
}

/// The club names a third node alone.
pub(super) async fn hand_over(testbed: &Testbed<'_>) -> Result<()> {
    let at = |node| {
        format!(
            "members details {CARLA} --node {}",
            testbed.federation.api_url(node)
        )
    };
    testbed.run("club set lab --custodians charlie").await?;
    until(LIMIT, "the old keeper to forget", async || {
        Ok(format!("{:?}", testbed.run(&at(0)).await)
            .contains("Ask charlie.")
            .then_some(()))
    })
    .await?;
    ensure!(testbed.run(&at(2)).await?["mail"] == "carla@example.org");
    Ok(())
}

/// Says how many were compared.
pub(super) async fn same_reports(testbed: &Testbed<'_>) -> Result<usize> {
    let (height, digests) = testbed.federation.digests().await?;
    ensure!(
        digests.values().collect::<BTreeSet<_>>().len() == 1,
        "the states differ"
    );
    let kinds = [
        "income --site lab",
        "members --site lab",
        "balances",
        "aging",
        "groups",
        "stock",
        "settlement",
    ];
    for kind in kinds {
        let mut all = BTreeSet::new();
        for node in 0..4 {
            let line = format!(
                "report {kind} --format csv --height {height} --node {}",
                testbed.federation.api_url(node)
            );
            let words: Vec<_> = line.split(' ').collect();
            let csv = testbed.federation.cli().run(&words).await?.ok()?;
            all.insert(without_group_names(&csv));
        }
        ensure!(
            all.len() == 1 && all.iter().all(|rows| rows.len() > 1),
            "{all:?}"
        );
    }
    Ok(kinds.len())
}

/// The rows of a report as every node has them. Only the custodians know the names of groups, and
/// sort by them.
fn without_group_names(csv: &str) -> Vec<String> {
    let figures = |row: &str| {
        let group = row.strip_prefix("group,").and_then(|it| it.split_once(','));
        group.map_or(row, |(_, figures)| figures).to_owned()
    };
    let mut rows: Vec<_> = csv.lines().map(figures).collect();
    rows.sort();
    rows
}
