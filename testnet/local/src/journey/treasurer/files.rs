//! The files that a club's old spreadsheet and its bank would hand over.

use std::collections::BTreeMap;
use std::io::{Cursor, Write};

use anyhow::{Context, Result};
use dctrl_proto::calendar::Day;
use zip::{ZipWriter, write::SimpleFileOptions};

const ACCOUNT: &str = "DE89370400440532013000";
/// What the bank charges for a returned debit, in cents.
const FEE: i64 = 300;

/// An xlsx file with one sheet of texts.
pub(super) fn workbook<const N: usize>(rows: &[[&str; N]]) -> Result<Vec<u8>> {
    let cell = |text: &str| format!("<c t='inlineStr'><is><t>{text}</t></is></c>");
    let rows: String = rows
        .iter()
        .map(|row| format!("<row>{}</row>", row.map(cell).concat()))
        .collect();
    let link = |kind: &str, target: &str| {
        let kind =
            format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
        format!(
            "<Relationships><Relationship Id='a' Type='{kind}' Target='{target}'/></Relationships>"
        )
    };
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
        (
            "xl/workbook.xml",
            "<workbook><sheets><sheet name='Members' r:id='a'/></sheets></workbook>".to_owned(),
        ),
        (
            "xl/_rels/workbook.xml.rels",
            link("worksheet", "worksheets/a.xml"),
        ),
        (
            "xl/worksheets/a.xml",
            format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
        ),
    ] {
        zip.start_file(name, SimpleFileOptions::default())?;
        zip.write_all(text.as_bytes())?;
    }
    Ok(zip.finish()?.into_inner())
}

fn cents(amount: &str) -> Result<i64> {
    amount
        .replace('.', "")
        .parse()
        .with_context(|| format!("{amount:?} is no amount"))
}

fn euros(cents: i64) -> String {
    format!("{}.{:02}", cents / 100, cents % 100)
}

/// The rows of `hledger balance` as CSV, in cents.
pub(super) fn balances(csv: &str) -> Result<BTreeMap<String, i64>> {
    let row = |line: &str| {
        let line = line.replace('"', "");
        let (account, amount) = line.split_once(',').context("a row without a balance")?;
        Ok((account.to_owned(), cents(amount.trim_end_matches(" EUR"))?))
    };
    csv.lines().skip(1).map(row).collect()
}

/// The text of the first element with this name.
fn element(xml: &str, name: &str) -> Result<String> {
    let text = xml
        .split_once(&format!("</{name}>"))
        .and_then(|(before, _)| before.rsplit('>').next());
    Ok(text
        .with_context(|| format!("the file has no {name}"))?
        .to_owned())
}

pub(super) struct Debit {
    cents: i64,
    name: String,
    iban: String,
    text: String,
}

/// A direct debit as the bank has it. The bank carries it out, and then its last part comes back.
pub(super) struct Collection {
    id: String,
    day: String,
    pub(super) debits: Vec<Debit>,
}

impl Collection {
    pub(super) fn read(xml: &str, today: Day) -> Result<Self> {
        let debit = |xml: &str| {
            Ok(Debit {
                cents: cents(&element(xml, "InstdAmt")?)?,
                name: element(xml, "Nm")?,
                iban: element(xml, "IBAN")?,
                text: element(xml, "Ustrd")?,
            })
        };
        let debits: Vec<Debit> = xml
            .split("<DrctDbtTxInf>")
            .skip(1)
            .map(debit)
            .collect::<Result<_>>()?;
        anyhow::ensure!(!debits.is_empty(), "the file has no debit");
        Ok(Self {
            id: element(xml, "PmtInfId")?,
            // Holidays can put it further ahead than a statement may be.
            day: element(xml, "ReqdColltnDt")?.min(today.plus(5).to_string()),
            debits,
        })
    }

    fn total(&self) -> i64 {
        self.debits.iter().map(|debit| debit.cents).sum()
    }

    fn returned(&self) -> &Debit {
        &self.debits[self.debits.len() - 1]
    }

    /// What stays on the account.
    pub(super) fn net(&self) -> i64 {
        self.total() - self.returned().cents - FEE
    }

    pub(super) fn camt(&self) -> String {
        let Self { id, day, .. } = self;
        let entry = |cents, direction: &str, details: String| {
            format!(
                "<Ntry><Amt Ccy='EUR'>{}</Amt><CdtDbtInd>{direction}</CdtDbtInd><Sts>BOOK</Sts>\
                 <BookgDt><Dt>{day}</Dt></BookgDt><NtryDtls>{details}</NtryDtls></Ntry>",
                euros(cents)
            )
        };
        let Debit {
            cents,
            name,
            iban,
            text,
        } = self.returned();
        let returned = format!(
            "<TxDtls><AmtDtls><InstdAmt><Amt Ccy='EUR'>{}</Amt></InstdAmt></AmtDtls><RltdPties>\
             <Dbtr><Nm>{name}</Nm></Dbtr><DbtrAcct><Id><IBAN>{iban}</IBAN></Id></DbtrAcct></RltdPties>\
             <RmtInf><Ustrd>{text}</Ustrd></RmtInf><RtrInf><Rsn><Cd>AM04</Cd></Rsn></RtrInf></TxDtls>",
            euros(*cents)
        );
        format!(
            "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.02'><BkToCstmrStmt><Stmt>\
             <Acct><Id><IBAN>{ACCOUNT}</IBAN></Id></Acct>{}{}</Stmt></BkToCstmrStmt></Document>",
            entry(
                self.total(),
                "CRDT",
                format!("<Btch><PmtInfId>{id}</PmtInfId></Btch>")
            ),
            entry(cents + FEE, "DBIT", returned),
        )
    }

    pub(super) fn mt940(&self) -> String {
        let (day, amount) = (&self.day.replace('-', "")[2..], |cents| {
            euros(cents).replace('.', ",")
        });
        let entry = |mark: &str,
                     cents,
                     kind: &str,
                     Debit {
                         name, iban, text, ..
                     }: &Debit| {
            format!(
                ":61:{day}{mark}{}NDDTNONREF\r\n:86:{kind}?20{text:.27}\r\n?31{iban}?32{name}\r\n",
                amount(cents)
            )
        };
        let debits = self
            .debits
            .iter()
            .map(|it| entry("C", it.cents, "171?00EINZUG", it));
        format!(
            ":20:1\r\n:25:37040044/532013000\r\n:28C:1/1\r\n:60F:C{day}EUR0,00\r\n{}{}:62F:C{day}EUR{}\r\n-\r\n",
            debits.collect::<String>(),
            entry(
                "D",
                self.returned().cents + FEE,
                "109?00RUECKLASTSCHRIFT",
                self.returned()
            ),
            amount(self.net()),
        )
    }
}
