//! A treasurer's year in the browser: a member list comes in as a workbook, dues go out as a direct
//! debit, and the statement, the annual report and the books follow. What goes wrong: a debit comes
//! back, and one statement is uploaded in two formats.
//!
//! Programs that share no code with ours read what comes out: pdftotext, xmllint and hledger.

mod files;
pub(super) mod second_year;

use std::{
    collections::BTreeMap,
    env, fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, ensure};
use dctrl_proto::calendar::{Day, Zone};
use mail_parser::{MessageParser, MimeHeaders};
use serde_json::{Value, json};

use super::{
    Stage,
    admin::{self, people, save},
    browser::{Browser, LAPTOP, Studio},
    fittings::LIMIT,
    mailbox::{self, Mailbox},
};
use crate::{cli::Cli, federation::Federation, trace::now_ms, wait::until};
use files::Collection;

/// Both pay by direct debit, and the second one's comes back.
const DEBITED: [&str; 2] = ["Łukasz Żółć", "Nguyễn Thị Hà"];
const TRANSFERS: &str = "Şebnem Þórsdóttir";
const CREDITOR_ID: &str = "DE98ZZZ09999999999";

/// The treasurer's browser, and where it saves files.
struct Treasurer<'a> {
    browser: Browser<'a>,
    federation: &'a Federation,
    downloads: PathBuf,
    today: Day,
}

pub(super) async fn go(stage: Stage<'_>, mut mailbox: Mailbox) -> Result<Value> {
    let (treasurer, story) = (
        Treasurer::sign_in(stage.federation, stage.studio).await?,
        stage.story,
    );

    story.step("The treasurer enters the club's details, and imports its members from a workbook");
    people::create_club(&treasurer.browser).await?;
    treasurer.enter_details().await?;
    treasurer.import().await?;

    story.step("Each member gets an invoice as a PDF file");
    let invoice = treasurer
        .read_attachment(&mut mailbox, TRANSFERS, "Your dues for")
        .await?;
    let number = format!("FL-{}-000", treasurer.today.0.year());
    require_all(
        &invoice,
        &[
            TRANSFERS,
            "Fablab Köln e.V.",
            &number,
            "Tax, 7%",
            "1.54",
            "23.50",
            "RF",
        ],
    )?;

    story.step("She announces a direct debit, and downloads its file for the bank");
    let collection = treasurer.collect(&mut mailbox).await?;

    story.step("The statement has the debit as one sum, and one member's part has come back");
    treasurer.book(&collection).await?;
    let receipt = treasurer
        .read_attachment(&mut mailbox, DEBITED[0], "is paid")
        .await?;
    require_all(
        &receipt,
        &[DEBITED[0], "Receipt for invoice", "We received"],
    )?;
    let fee = treasurer
        .read_attachment(&mut mailbox, DEBITED[1], "has cost us a fee")
        .await?;
    require_all(&fee, &[DEBITED[1], "Fee for a returned debit", "3.00"])?;

    story.step("The same statement as MT940, with each debit on its own, books nothing again");
    treasurer
        .upload("statement.sta", collection.mt940())
        .await?;
    treasurer
        .browser
        .shows(&format!("Booked before: {}", collection.debits.len() + 1))
        .await?;
    treasurer.browser.shows("Matched: 0").await?;

    story.step("She prints the annual report, and hledger agrees with the books");
    treasurer.print_report().await?;
    let balances = treasurer.export_books(&collection).await?;
    treasurer.browser.close().await?;
    Ok(
        json!({"jobs": [13], "debits": collection.debits.len(), "schema": "pain.008.001.08", "hledger": balances}),
    )
}

fn require_all(text: &str, parts: &[&str]) -> Result<()> {
    let missing = parts.iter().find(|part| !text.contains(**part));
    ensure!(missing.is_none(), "{missing:?} is missing in:\n{text}");
    Ok(())
}

/// What a program prints about a file.
async fn read_with(program: &str, before: &[&str], file: &Path, after: &[&str]) -> Result<String> {
    let file = file.to_string_lossy();
    let arguments = [before, &[&file], after].concat();
    Cli::new(program.into())
        .run(&arguments)
        .await?
        .ok()
        .with_context(|| format!("{program} refuses {file}"))
}

/// The balances that hledger works out from a journal, in cents.
async fn hledger(journal: &Path) -> Result<BTreeMap<String, i64>> {
    let line = "LC_ALL=C.UTF-8 hledger balance --depth=2 --no-total --output-format=csv --file";
    files::balances(&read_with("env", &Vec::from_iter(line.split(' ')), journal, &[]).await?)
}

async fn pdf_text(file: &Path) -> Result<String> {
    read_with("pdftotext", &["-layout", "-enc", "UTF-8"], file, &["-"]).await
}

impl<'a> Treasurer<'a> {
    async fn sign_in(federation: &'a Federation, studio: &'a Studio) -> Result<Self> {
        federation
            .vault("put mail/password", mailbox::PASSWORD)
            .await?;
        let berlin = Zone::parse("CET-1CEST,M3.5.0,M10.5.0/3").context("no zone")?;
        let treasurer = Self {
            browser: admin::sign_in(federation, studio, LAPTOP, "operator").await?,
            downloads: std::path::absolute(federation.dir().join("downloads"))?,
            today: berlin.day(now_ms()),
            federation,
        };
        treasurer.browser.download_to(&treasurer.downloads).await?;
        Ok(treasurer)
    }

    async fn downloaded(&self, start: &str) -> Result<PathBuf> {
        until(LIMIT, format!("the download of {start}"), async || {
            let mut files = fs::read_dir(&self.downloads)?
                .flatten()
                .map(|file| file.path());
            Ok(files.find(|file| {
                let name = file.file_name().unwrap_or_default().to_string_lossy();
                name.starts_with(start) && !name.ends_with(".crdownload")
            }))
        })
        .await
    }

    async fn enter_details(&self) -> Result<()> {
        self.browser.press("Dues").await?;
        let details = [
            ("Legal name", "Fablab Köln e.V."),
            ("Address", "Werkstraße 1\n50667 Köln"),
            ("Tax number", "215/5870/0001"),
            ("Prefix of invoice numbers", "FL-"),
            ("SEPA creditor ID", "de98 zzz0 9999 9999 99"),
            ("Days of notice", "1"),
            ("Tax included in Full", "7"),
        ];
        self.browser
            .dialog("Invoice details", &details, "Save")
            .await?;
        self.browser.shows("New invoices carry these details").await
    }

    async fn import(&self) -> Result<()> {
        let (browser, first) = (&self.browser, self.today.first(0).to_string());
        let list = files::workbook(&[
            [
                "Name",
                "E-Mail",
                "Anschrift",
                "Eintritt",
                "Beitragsart",
                "IBAN",
                "Mandatsdatum",
            ],
            [
                DEBITED[0],
                "lukasz@example.org",
                "Ring 1, 50667 Köln",
                "2019-05-01",
                "Full",
                "DE02120300000000202051",
                "2019-05-01",
            ],
            [
                DEBITED[1],
                "ha@example.org",
                "Ring 2, 50667 Köln",
                "2020-02-29",
                "Full",
                "NL91ABNA0417164300",
                "2020-03-01",
            ],
            [
                TRANSFERS,
                "sebnem@example.org",
                "Ring 3, 50667 Köln",
                "2021-03-01",
                "Full",
                "",
                "",
            ],
        ])?;
        browser.press("Overview").await?;
        browser.press("Import members").await?;
        browser
            .enter(&[(
                "Member list",
                &save(self.federation, "Mitglieder.xlsx", list)?,
            )])
            .await?;
        browser.press("Upload and check").await?;
        browser.shows("Import 3 members").await?;
        browser
            .open(&format!("{}&billed_from={first}", browser.address().await?))
            .await?;
        browser.press("Import 3 members").await?;
        browser.shows("Imported 3 members.").await
    }

    /// The text of the PDF file in an email to a member.
    async fn read_attachment(
        &self,
        mailbox: &mut Mailbox,
        name: &str,
        words: &str,
    ) -> Result<String> {
        let is_meant =
            |text: &str| text.contains(&format!("Hello {name},")) && text.contains(words);
        let email = until(LIMIT, format!("{words:?} to {name}"), async || {
            Ok(mailbox
                .all()?
                .into_iter()
                .find(|email| is_meant(&email.text)))
        })
        .await?;
        let message = MessageParser::default()
            .parse(&email.raw)
            .context("no email")?;
        let pdf = message
            .attachment(0)
            .context("an email without an attachment")?;
        let file = save(
            self.federation,
            pdf.attachment_name().unwrap_or("nameless"),
            pdf.contents(),
        )?;
        pdf_text(Path::new(&file)).await
    }

    async fn collect(&self, mailbox: &mut Mailbox) -> Result<Collection> {
        let browser = &self.browser;
        browser.press("Direct debit").await?;
        browser.shows(DEBITED[1]).await?;
        ensure!(
            !browser.text().await?.contains(TRANSFERS),
            "somebody without a mandate is listed"
        );
        browser.check_page("treasurer-debit-new").await?;
        browser.press("Announce the direct debit").await?;
        browser.shows("Announced the direct debit").await?;
        browser.check_page("treasurer-debit-announced").await?;
        browser.press("Download the file").await?;
        let file = self.downloaded("direct-debit-1-").await?;
        let schema = env::var("DCTRL_SEPA_SCHEMA")
            .context("DCTRL_SEPA_SCHEMA names no schema: go by `cargo xtask journey`")?;
        read_with(
            "xmllint",
            &["--noout", "--nonet", "--schema", &schema],
            &file,
            &[],
        )
        .await?;
        let notice = mailbox
            .find("by SEPA direct debit from your account ending in 2051")
            .await?;
        require_all(
            &notice,
            &[DEBITED[0], "23.50", CREDITOR_ID, "Mandate reference: RF"],
        )?;
        Collection::read(&fs::read_to_string(file)?, self.today)
    }

    async fn upload(&self, name: &str, statement: String) -> Result<()> {
        self.browser.press("Bank").await?;
        self.browser
            .enter(&[("Bank statement", &save(self.federation, name, statement)?)])
            .await?;
        self.browser.press("Upload and check").await
    }

    async fn book(&self, collection: &Collection) -> Result<()> {
        let browser = &self.browser;
        self.upload("statement.xml", collection.camt()).await?;
        browser.shows("Need a decision: 1").await?;
        browser
            .enter(&[("Taken back", "yes"), ("Charge them the fee", "yes")])
            .await?;
        browser.check_page("treasurer-statement").await?;
        browser.press("Book the statement").await?;
        browser.shows("Booked 2 transfers.").await?;
        browser.check_page("treasurer-bank").await
    }

    async fn download_year(&self, year: i16, document: &str, start: &str) -> Result<PathBuf> {
        self.browser
            .enter(&[("Year", &year.to_string()), ("Document", document)])
            .await?;
        self.browser.press("Download").await?;
        self.downloaded(start).await
    }

    async fn print_report(&self) -> Result<()> {
        let year = self.today.0.year();
        self.browser.press("Reports").await?;
        self.browser.check_page("treasurer-reports").await?;
        let report = pdf_text(
            &self
                .download_year(year, "Annual report (PDF)", "annual-report-")
                .await?,
        )
        .await?;
        require_all(
            &report,
            &[
                &format!("Annual report {year}"),
                "They owe for dues",
                "Bank fees",
            ],
        )?;
        let january = report
            .lines()
            .find(|line| line.trim_start().starts_with(&format!("Jan {year}")));
        let counts = january.map(|line| Vec::from_iter(line.split_whitespace().skip(2)));
        ensure!(
            counts == Some(vec!["3", "0", "0"]),
            "imported members count from when they joined:\n{report}"
        );
        Ok(())
    }

    /// Returns the balances that hledger has worked out, in cents.
    async fn export_books(&self, collection: &Collection) -> Result<BTreeMap<String, i64>> {
        let year = self.today.0.year();
        let table = self
            .download_year(
                year,
                "Books for a tax adviser (CSV)",
                &format!("books-{year}.csv"),
            )
            .await?;
        require_all(
            &fs::read_to_string(table)?,
            &[DEBITED[0], "income:dues", "7.00,1.54"],
        )?;

        let journal = self
            .download_year(
                year,
                "Books for hledger (plain text)",
                &format!("books-{year}.journal"),
            )
            .await?;
        let theirs = hledger(&journal).await?;
        let ours = self
            .federation
            .cli()
            .line("report books --site fablab")
            .await?;
        let closing = |row: &Value| {
            Some((
                row["labels"][0].as_str()?.to_owned(),
                row["numbers"][2].as_i64()?,
            ))
        };
        let rows = ours["rows"]
            .as_array()
            .context("a report without rows")?
            .iter();
        let ours = BTreeMap::from_iter(rows.filter_map(closing).filter(|(_, cents)| *cents != 0));
        ensure!(
            theirs == ours,
            "hledger has {theirs:?}, and the node {ours:?}"
        );
        ensure!(
            theirs.get("asset:bank") == Some(&collection.net()),
            "the bank has {} cents",
            collection.net()
        );
        Ok(theirs)
    }
}
