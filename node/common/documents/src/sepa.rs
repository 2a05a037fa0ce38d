//! What banks read: files of SEPA direct debits, and the text of a QR code for a transfer.

use dctrl_ui::format::address::Fields;
use unicode_normalization::UnicodeNormalization;

const NOT_PROVIDED: &str = "NOTPROVIDED";
const LONGEST_ID: usize = 35;
const LONGEST_NAME: usize = 70;
const LONGEST_POSTCODE: usize = 16;
const LONGEST_TOWN: usize = 35;
const LONGEST_TEXT: usize = 140;
const MOST_CENTS: u64 = 99_999_999_999;

/// Who collects the money.
#[derive(Clone, Debug)]
pub(crate) struct Creditor {
    /// The holder of the account.
    pub(crate) name: String,
    /// The account that the money goes to.
    pub(crate) iban: String,
    /// The SEPA creditor identifier.
    pub(crate) id: String,
}

/// One amount to take from one account.
#[derive(Clone, Debug)]
pub(crate) struct Debit {
    /// Comes back in bank statements. At most 35 characters of the SEPA set.
    pub(crate) end_to_end_id: String,
    /// The amount in euro cents, above zero.
    pub(crate) cents: u64,
    /// The holder of the account.
    pub(crate) name: String,
    /// Banks need it if either account is outside the EEA.
    pub(crate) address: Option<Fields>,
    /// The account that the money comes from.
    pub(crate) iban: String,
    /// The reference of the mandate. At most 35 characters of the SEPA set.
    pub(crate) mandate_id: String,
    /// A day such as `2026-01-31`.
    pub(crate) mandate_signed_on: String,
    /// What the payer reads on their statement.
    pub(crate) text: String,
}

/// Direct debits that are due on the same day.
#[derive(Clone, Debug)]
pub(crate) struct Collection {
    /// Lets the bank notice a file that is sent twice. At most 35 characters of the SEPA set.
    pub(crate) id: String,
    /// A time such as `2026-01-31T12:00:00Z`.
    pub(crate) created: String,
    /// A day such as `2026-02-05`.
    pub(crate) collect_on: String,
    /// Who collects.
    pub(crate) creditor: Creditor,
    /// At least one, or banks refuse the file.
    pub(crate) debits: Vec<Debit>,
}

impl Collection {
    /// The file for the bank: pain.008.001.08, recurring core debits that are booked one by one.
    ///
    /// Accounts, dates and amounts are not checked here.
    pub(crate) fn xml(&self) -> String {
        let id = field(&self.id, LONGEST_ID);
        let created = field(&self.created, LONGEST_ID);
        let collect_on = field(&self.collect_on, LONGEST_ID);
        let name = field(&self.creditor.name, LONGEST_NAME);
        let iban = compact(&self.creditor.iban);
        let creditor_id = compact(&self.creditor.id);
        let count = self.debits.len();
        let sum = euros(
            self.debits
                .iter()
                .map(|debit| u128::from(debit.cents))
                .sum(),
        );
        let debits: String = self.debits.iter().map(Debit::xml).collect();
        format!(
            r#"<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.008.001.08">
  <CstmrDrctDbtInitn>
    <GrpHdr>
      <MsgId>{id}</MsgId>
      <CreDtTm>{created}</CreDtTm>
      <NbOfTxs>{count}</NbOfTxs>
      <CtrlSum>{sum}</CtrlSum>
      <InitgPty><Nm>{name}</Nm></InitgPty>
    </GrpHdr>
    <PmtInf>
      <PmtInfId>{id}</PmtInfId>
      <PmtMtd>DD</PmtMtd>
      <BtchBookg>false</BtchBookg>
      <NbOfTxs>{count}</NbOfTxs>
      <CtrlSum>{sum}</CtrlSum>
      <PmtTpInf>
        <SvcLvl><Cd>SEPA</Cd></SvcLvl>
        <LclInstrm><Cd>CORE</Cd></LclInstrm>
        <SeqTp>RCUR</SeqTp>
      </PmtTpInf>
      <ReqdColltnDt>{collect_on}</ReqdColltnDt>
      <Cdtr><Nm>{name}</Nm></Cdtr>
      <CdtrAcct><Id><IBAN>{iban}</IBAN></Id></CdtrAcct>
      <CdtrAgt><FinInstnId><Othr><Id>{NOT_PROVIDED}</Id></Othr></FinInstnId></CdtrAgt>
      <ChrgBr>SLEV</ChrgBr>
      <CdtrSchmeId><Id><PrvtId><Othr>
        <Id>{creditor_id}</Id>
        <SchmeNm><Prtry>SEPA</Prtry></SchmeNm>
      </Othr></PrvtId></Id></CdtrSchmeId>
{debits}    </PmtInf>
  </CstmrDrctDbtInitn>
</Document>
"#
        )
    }
}

impl Debit {
    fn xml(&self) -> String {
        let id = field(&self.end_to_end_id, LONGEST_ID);
        let amount = euros(self.cents.into());
        let mandate = field(&self.mandate_id, LONGEST_ID);
        let signed_on = field(&self.mandate_signed_on, LONGEST_ID);
        let name = field(&self.name, LONGEST_NAME);
        let address = self.address.as_ref().map(address_xml).unwrap_or_default();
        let iban = compact(&self.iban);
        let text = field(&self.text, LONGEST_TEXT);
        format!(
            r#"      <DrctDbtTxInf>
        <PmtId><EndToEndId>{id}</EndToEndId></PmtId>
        <InstdAmt Ccy="EUR">{amount}</InstdAmt>
        <DrctDbtTx><MndtRltdInf>
          <MndtId>{mandate}</MndtId>
          <DtOfSgntr>{signed_on}</DtOfSgntr>
        </MndtRltdInf></DrctDbtTx>
        <DbtrAgt><FinInstnId><Othr><Id>{NOT_PROVIDED}</Id></Othr></FinInstnId></DbtrAgt>
        <Dbtr><Nm>{name}</Nm>{address}</Dbtr>
        <DbtrAcct><Id><IBAN>{iban}</IBAN></Id></DbtrAcct>
        <RmtInf><Ustrd>{text}</Ustrd></RmtInf>
      </DrctDbtTxInf>
"#
        )
    }
}

fn address_xml(address: &Fields) -> String {
    let optional = |tag: &str, text: &str, longest| match reduce(text, longest).as_str() {
        "" => String::new(),
        text => format!("<{tag}>{text}</{tag}>"),
    };
    let street = optional("StrtNm", &address.street, LONGEST_NAME);
    let postcode = optional("PstCd", &address.postcode, LONGEST_POSTCODE);
    let (town, country) = (field(&address.town, LONGEST_TOWN), address.country);
    format!("<PstlAdr>{street}{postcode}<TwnNm>{town}</TwnNm><Ctry>{country}</Ctry></PstlAdr>")
}

/// The text of a QR code that fills in a transfer in a banking app (EPC069-12, version 002).
///
/// `None` without a name, for an amount outside 0.01 to 999,999,999.99 euros, or unless the IBAN
/// and the RF reference (ISO 11649) have the right length and check digits.
pub(crate) fn epc_qr_text(name: &str, iban: &str, cents: u64, reference: &str) -> Option<String> {
    let (name, iban, reference) = (
        reduce(name, LONGEST_NAME),
        compact(iban),
        compact(reference),
    );
    let valid = !name.is_empty()
        && (1..=MOST_CENTS).contains(&cents)
        && (15..=34).contains(&iban.len())
        && has_right_check_digits(&iban)
        && (5..=25).contains(&reference.len())
        && reference.starts_with("RF")
        && has_right_check_digits(&reference);
    let amount = euros(cents.into());
    valid.then(|| format!("BCD\n002\n1\nSCT\n\n{name}\n{iban}\nEUR{amount}\n\n{reference}"))
}

fn has_right_check_digits(code: &str) -> bool {
    let rotated = code.chars().skip(4).chain(code.chars().take(4));
    let append = |rest: u32, digit: u32| (rest * if digit < 10 { 10 } else { 100 } + digit) % 97;
    rotated.filter_map(|c| c.to_digit(36)).fold(0, append) == 1
}

fn euros(cents: u128) -> String {
    format!("{}.{:02}", cents / 100, cents % 100)
}

fn compact(code: &str) -> String {
    let kept = code.chars().filter(char::is_ascii_alphanumeric);
    kept.map(|c| c.to_ascii_uppercase()).collect()
}

/// The schema allows no empty element.
fn field(text: &str, longest: usize) -> String {
    let text = reduce(text, longest);
    if text.is_empty() {
        NOT_PROVIDED.to_owned()
    } else {
        text
    }
}

/// Leaves only the SEPA character set, in which nothing needs escaping between XML tags.
fn reduce(text: &str, longest: usize) -> String {
    let ascii = text.nfc().flat_map(|c| {
        let spelled = match c {
            'ä' => "ae",
            'ö' => "oe",
            'ü' => "ue",
            'Ä' => "Ae",
            'Ö' => "Oe",
            'Ü' => "Ue",
            '&' => "+",
            _ if c.is_control() => " ",
            _ => deunicode::deunicode_char(c).unwrap_or(" "),
        };
        spelled.chars()
    });
    let allowed = |c: char| c.is_ascii_alphanumeric() || "/-?:().,'+".contains(c);
    let spaced: String = ascii.map(|c| if allowed(c) { c } else { ' ' }).collect();
    let mut reduced = spaced.split_whitespace().collect::<Vec<_>>().join(" ");
    reduced.truncate(longest);
    reduced.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    const IBAN: &str = "DE89370400440532013000";
    const REFERENCE: &str = "RF18539007547034";

    #[test]
    fn names_are_reduced_to_the_sepa_set() {
        for (typed, sent) in [
            ("Jürgen Weiß & Zoé O’Neil", "Juergen Weiss + Zoe O'Neil"),
            ("Mu\u{308}ller,\n Łukasz", "Mueller, Lukasz"),
            ("Иван 5\u{a0}€", "Ivan 5 EUR"),
            ("<>\0", NOT_PROVIDED),
        ] {
            assert_eq!(field(typed, LONGEST_NAME), sent);
        }
        assert_eq!(field("ää ää", 5), "aeae");
    }

    #[test]
    fn a_collection_adds_up_and_its_texts_stay_text() {
        let debit = |cents| Debit {
            end_to_end_id: format!("debit-{cents}"),
            cents,
            name: "</Nm>Ann".into(),
            address: None,
            iban: "de89 3704 0044 0532 0130 00".into(),
            mandate_id: "M-1".into(),
            mandate_signed_on: "2026-01-31".into(),
            text: "x".repeat(200),
        };
        let xml = Collection {
            id: "C-1".into(),
            created: "2026-01-31T12:00:00Z".into(),
            collect_on: "2026-02-05".into(),
            creditor: Creditor {
                name: "Club".into(),
                iban: IBAN.into(),
                id: "DE98ZZZ09999999999".into(),
            },
            debits: vec![debit(5), debit(1200)],
        }
        .xml();
        for twice in [
            "<NbOfTxs>2<",
            "<CtrlSum>12.05<",
            "Id>C-1<",
            "<Nm>/Nm Ann</Nm>",
            &format!("<DbtrAcct><Id><IBAN>{IBAN}<"),
            &format!("<Ustrd>{}<", "x".repeat(140)),
        ] {
            assert_eq!(xml.matches(twice).count(), 2, "{twice}");
        }
        assert!(xml.contains(r#"<InstdAmt Ccy="EUR">0.05<"#));
        assert!(xml.contains("<CreDtTm>2026-01-31T12:00:00Z<"));
    }

    #[test]
    fn a_qr_text_has_each_field_on_its_line() {
        assert_eq!(
            epc_qr_text("Chess\nclub", IBAN, 1230, "RF18 5390 0754 7034").unwrap(),
            format!("BCD\n002\n1\nSCT\n\nChess club\n{IBAN}\nEUR12.30\n\n{REFERENCE}")
        );
    }

    #[test]
    fn there_is_no_qr_text_outside_the_limits() {
        assert!(epc_qr_text("Club", IBAN, MOST_CENTS, REFERENCE).is_some());
        for (name, iban, cents, reference) in [
            (" ", IBAN, 1, REFERENCE),
            ("Club", IBAN, 0, REFERENCE),
            ("Club", IBAN, MOST_CENTS + 1, REFERENCE),
            ("Club", "DE88370400440532013000", 1, REFERENCE),
            ("Club", IBAN, 1, "RF19539007547034"),
            ("Club", IBAN, 1, IBAN),
        ] {
            assert_eq!(epc_qr_text(name, iban, cents, reference), None);
        }
    }
}
