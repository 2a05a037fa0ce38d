//! From the club's founding to the lock. Bob does not pay, and Carla pays at the bank.

use super::{Testbed, emails::READERS};
use anyhow::{Result, ensure};
use dctrl_proto::v1::DuesState::{Due, Grace, Issued, Locked, Overdue, Paid, Paused};
use dctrl_proto::v1::{Billing, ClubReply, DuesStep, MembershipReply};
use serde_json::{Value, json};

pub(super) const BOB: &str = "lab-1";
pub(super) const CARLA: &str = "lab-2";
const MINUTE_MS: u64 = 60_000;

/// As Excel saves it in Germany.
fn list() -> Vec<u8> {
    let head = "Mitgliederliste;;;;;;\r\n;;;;;;\r\nNr.;Vorname;Nachname;E-Mail;Eintritt;Beitragsart;Gruppen\r\n\
        1;Bob;Müller;bob@example.org;29.02.2020;Voll;Werkstatt\r\n\
        2;Carla;Weiß <b>;carla@example.org;1.3.21;VOLL;Werkstatt\r\n\
        2;Carla;Weiß <b>;carla@example.org;1.3.21;voll;Werkstatt\r\n\
        3;Gus;Fort;gone@example.org;2019-05-01;Voll;\r\n\
        4;Lou;Spät;later@example.org;2019-05-01;Voll;\r\n\
        5;Max;Murks;max(at)example.org;31.02.2020;Voll;\r\n";
    let friends = (0..READERS).map(|at| {
        format!(
            "{};Friend;No{at};friend{at}@example.org;;Free;Friends\r\n",
            at + 10
        )
    });
    let all = head.to_owned() + &friends.collect::<String>();
    all.chars()
        .filter_map(|sign| u8::try_from(sign).ok())
        .collect()
}

pub(super) async fn found(testbed: &Testbed<'_>) -> Result<Value> {
    testbed
        .wait("status", |it: &Value| it["rates"][0].is_object())
        .await?;
    testbed.write("list.csv", list())?;
    testbed.write(
        "thanks.txt",
        "\u{feff}Subject: Danke, {name}\r\n\r\n{amount} sind da.\r\n",
    )?;
    for line in [
        "sites set lab --name Fablab",
        "club set lab --zone europe/berlin --currency eur --custodians alpha,bravo --quiet 0-0 --biller alpha \
         --bank-account DE89370400440532013000 --report-to operator",
        "club plan lab full --name Voll --price 23,50€ --pro-rata false",
        "club plan lab free --name Free --price 0",
        "email template lab receipt thanks.txt",
    ] {
        testbed.run(line).await?;
    }
    testbed
        .wait("club show lab", |it: &ClubReply| it.keepers.len() == 2)
        .await?;
    testbed
        .run("members details --email operator@example.org")
        .await?;
    testbed
        .run("members details --email copayer@example.org --key keys/copayer-2.key")
        .await?;
    import(testbed).await
}

async fn import(testbed: &Testbed<'_>) -> Result<Value> {
    let import = format!(
        "members import lab list.csv --billed-from {}",
        testbed.today.plus(-45)
    );
    let dry =
        async || anyhow::Ok(testbed.run(&format!("{import} --dry-run")).await?["counts"].take());
    let counts = dry().await?;
    ensure!(
        counts == json!({"add": READERS + 4, "nothing": 1, "cannot": 1}) && dry().await? == counts,
        "{counts}"
    );
    ensure!(
        testbed.run(&import).await.is_err(),
        "a faulty row went unnoticed"
    );
    let again = dry().await?;
    ensure!(
        again == json!({"nothing": READERS + 5, "cannot": 1}),
        "{again}"
    );
    for id in ["dora", "emil", "finn"] {
        testbed
            .run(&format!(
                "members enrol lab {id} --plan full --by-biller true"
            ))
            .await?;
    }
    let email = testbed.email("bob", "your dues for").await?;
    ensure!(
        ["Hello Bob Müller", "23.50", "bitcoin:bcrt1", "RF7400000001"]
            .iter()
            .all(|words| email.text.contains(words)),
        "{email:?}"
    );
    ensure!(
        testbed
            .email("carla", "your dues for")
            .await?
            .html
            .contains("Weiß &lt;b&gt;")
    );
    Ok(counts)
}

pub(super) async fn remind(testbed: &mut Testbed<'_>) -> Result<()> {
    testbed.travel(testbed.days_ago(30)).await?;
    testbed.invoice(BOB, Grace).await?;
    testbed.email("bob", "reminder").await?;
    testbed.email("later", "your dues for").await?;
    testbed.invoice("dora", Paid).await?;
    testbed
        .wait("dues show emil", |it: &MembershipReply| {
            it.invoices
                .iter()
                .any(|one| one.billing() == Billing::Refused)
        })
        .await?;
    Ok(())
}

pub(super) async fn warn(testbed: &mut Testbed<'_>) -> Result<()> {
    testbed.travel(testbed.days_ago(15)).await?;
    testbed.invoice(CARLA, Overdue).await?;
    ensure!(
        testbed
            .email("bob", "overdue")
            .await?
            .text
            .contains("is locked on")
    );
    Ok(())
}

/// The chain is well and the bank's statement is in, so that only the price is missing. Says why
/// the invoice waits.
pub(super) async fn stale(testbed: &mut Testbed<'_>) -> Result<String> {
    (0..4).try_for_each(|node| testbed.edit(node, "EUR:60000", "USD:60000"))?;
    testbed
        .travel(testbed.days_ago(2) - 130 * MINUTE_MS)
        .await?;
    statement(testbed).await?;
    testbed.travel(testbed.days_ago(2) - 70 * MINUTE_MS).await?;
    // The first block after this start looks at the invoice before it orders a price.
    (0..4).try_for_each(|node| testbed.edit(node, "USD:60000", "EUR:61000"))?;
    testbed.travel(testbed.days_ago(2) - 50 * MINUTE_MS).await?;
    let cause = testbed
        .invoice(BOB, Paused)
        .await?
        .history
        .pop()
        .unwrap_or_default()
        .cause;
    ensure!(
        cause.contains("no fresh price")
            && !testbed
                .run("dues list lab")
                .await?
                .to_string()
                .contains("Locked"),
        "{cause}"
    );
    testbed
        .wait("status", |it: &Value| {
            it["rates"].to_string().contains("6100000")
        })
        .await?;
    Ok(cause)
}

/// The same transfer in other words, and without balances, is a question and counts once.
async fn statement(testbed: &Testbed<'_>) -> Result<()> {
    let day = testbed.today.plus(-3);
    testbed.write("bank.xml", format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.02'><BkToCstmrStmt><Stmt><Ntry>\
         <Amt Ccy='EUR'>47.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>{day}</Dt></BookgDt>\
         <NtryDtls><TxDtls><RmtInf><Ustrd>Beitrag RF47 0000 0002</Ustrd></RmtInf></TxDtls></NtryDtls>\
         </Ntry></Stmt></BkToCstmrStmt></Document>"
    ))?;
    testbed.write("bank.csv", format!("Buchungstag;Name;Verwendungszweck;Betrag\n{day};C. Weiss;rf4700000002;47,00\n{day};Stadt;Spende;99,00\n"))?;
    for (file, counts) in [
        ("bank.xml", json!({"pay": 1})),
        ("bank.csv --dry-run", json!({"unclear": 2})),
    ] {
        let said = testbed.run(&format!("dues import lab {file}")).await?;
        ensure!(said["counts"] == counts, "{said}");
    }
    let answer = "dues import lab bank.csv --assign 2=@duplicate";
    let said = testbed.run(answer).await?;
    ensure!(
        said["counts"]["unclear"] == 1 && said["counts"]["pay"].is_null(),
        "{said}"
    );
    testbed.invoice(CARLA, Paid).await?;
    testbed.email("carla", "Danke, Carla").await.map(drop)
}

pub(super) async fn lock(testbed: &mut Testbed<'_>) -> Result<()> {
    testbed.travel(testbed.days_ago(2) + MINUTE_MS).await?;
    let steps: Vec<_> = testbed
        .invoice(BOB, Locked)
        .await?
        .history
        .iter()
        .map(DuesStep::state)
        .collect();
    ensure!(
        steps == [Issued, Due, Grace, Overdue, Paused, Locked],
        "{steps:?}"
    );
    testbed.email("bob", "is locked").await?;
    testbed.invoice("emil", Locked).await?;
    ensure!(testbed.invoice("finn", Paused).await?.billing() == Billing::Asked);
    let reports = testbed.email("operator", "reports").await?;
    ensure!(
        reports.text.contains("Dues billed") && reports.raw.matches("text/csv").count() == 9,
        "{reports:?}"
    );
    Ok(())
}
