//! The jobs about decisions and the shared wallet.

use anyhow::{Context, Result};

use crate::{federation::Federation, journey::browser::Browser, payout::moves::RECIPIENTS};

/// The only operator makes the copayer a second one. From then on, both have to agree.
pub(super) async fn decide(board: &Browser<'_>, copayer: &Browser<'_>) -> Result<()> {
    let proposals = [
        vec![("Member", "Copayer 1"), ("Role", "Operator")],
        vec![
            ("Member", "Alice"),
            ("Role", "Auditor"),
            ("Reason", "She checks the books this year"),
        ],
    ];
    for fields in proposals {
        board.press("Overview").await?;
        board.shows("Needs you").await?;
        board.press("Decisions").await?;
        board
            .dialog("Change federation roles", &fields, "Propose")
            .await?;
        board.read("[role=status]").await?;
    }
    copayer.reload().await?;
    copayer.press_near("proposes a decision", "Review").await?;
    copayer.shows("She checks the books this year").await?;
    copayer.check_page("admin-decision").await?;
    copayer.dialog("Approve", &[], "Approve").await?;
    copayer.shows("No decision is open.").await?;
    copayer.shows("Auditor").await
}

pub(super) async fn pay_out(
    federation: &Federation,
    board: &Browser<'_>,
    copayer: &Browser<'_>,
) -> Result<()> {
    federation.earn(200_000).await?;
    board.press("Bitcoin").await?;
    let payout = [
        ("Bitcoin address", RECIPIENTS[0]),
        ("Amount", "1,000"),
        ("Purpose", "Solder"),
    ];
    board.dialog("Propose a payout", &payout, "Propose").await?;
    board.shows("Proposed the payout.").await?;

    copayer.press("Overview").await?;
    copayer.press_near("needs approval", "Review").await?;
    copayer
        .shows("This address has never been paid before.")
        .await?;
    copayer.dialog("Approve", &[], "Approve").await?;
    copayer.press("Show as QR code").await?;
    copayer.read("svg.qr").await?;
    copayer.check_page("admin-payout").await?;
    let address = copayer.address().await?;
    let id = address
        .rsplit('/')
        .next()
        .and_then(|end| end.split('?').next())
        .context("no payout")?;
    // Anybody may hand in a copayer's signature: only that copayer's wallet can have made it.
    for number in [1, 2] {
        let file = std::path::absolute(federation.dir().join(format!("signed-{number}.psbt")))?
            .display()
            .to_string();
        let seed = federation.copayer_file(number, "json");
        federation
            .cli()
            .run(&[
                "payout", "sign", id, "--seed", &seed, "--yes", "--out", &file,
            ])
            .await?
            .ok()?;
        copayer.enter(&[("Signed file", &file)]).await?;
        copayer.press("Hand in the signature").await?;
        copayer.shows(&format!("Signatures\n{number} of 2")).await?;
    }
    copayer.reload_until("Sent").await?;
    board.press("Overview").await?;
    board.shows("Needs you").await
}
