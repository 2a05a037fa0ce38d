//! The fields of a bank's CSV, and the headers that banks give them.

use crate::columns::{Columns, Field};

pub(super) const BOOKED_ON: Field = Field::best(
    "booked_on",
    "bookedon bookingdate buchungstag buchungsdatum buchung postingdate posteddate postdate \
     completeddate datecompleted finishedon dateprocessed datedecomptabilisation boekingsdatum \
     boekdatum date datum fecha transactiondate transactiedatum dateoperation datedoperation \
     fechaoperacion valuedate wertstellung valutadatum datedevaleur fechavalor created \
     createddate createdutc createddateutc datecompletedutc datedefin abschlussdatum \
     datecomptable datedetransaction dateposted datacontabile dataksiegowania bokfoeringsdag \
     bokfoeringsdatum bokfoertdato fechacontable datedeloperation",
);
pub(super) const AMOUNT: Field = Field::best(
    "amount",
    "amount betrag betragin amountin umsatz umsatzin transactionamount montant bedrag \
     transactiebedrag importe sourceamountafterfees buchungsbetrag gross brutto value \
     brut bruto lordo avantcommission grossamount montanteuros montanten importo kwota \
     kwotaoperacji kwotatransakcji belopp beloep beloeb castka montantdeloperation",
);
/// Wise says apart what arrived, which may be in another currency.
pub(super) const RECEIVED: Field = Field::best("received", "targetamountafterfees");
pub(super) const RECEIVED_CURRENCY: Field = Field::best("received_currency", "targetcurrency");
pub(super) const DEBIT: Field = Field::best(
    "debit",
    "debit debits debitamount paidout moneyout withdrawal withdrawals outflow soll belastung \
     lastschrift ausgang debet cargo debe lastschriftin belastungin sollin debitin debiten \
     debiteuros",
);
pub(super) const CREDIT: Field = Field::best(
    "credit",
    "credit credits creditamount paidin moneyin deposit deposits inflow haben gutschrift \
     eingang abono haber gutschriftin habenin creditin crediten crediteuros",
);
pub(super) const DIRECTION: Field = Field::best(
    "direction",
    "direction sh sollhaben sollhabenkennzeichen dc cd drcr crdr debitcredit creditdebit \
     creditdebitindicator afbij sens",
);
pub(super) const CURRENCY: Field = Field::best(
    "currency",
    "betrag>waehrung paymentcurrency currency waehrung whg sourcecurrency devise monn munt \
     muntsoort moneda divisa",
);
pub(super) const NAME: Field = Field::best(
    "name",
    "partnername counterpartyname namezahlungsbeteiligter beguenstigterzahlungspflichtiger \
     auftraggeberempfaenger empfaengerauftraggeber auftraggeberbeguenstigter \
     beguenstigterauftraggeber empfaengerzahlungspflichtiger naamtegenpartij naamomschrijving \
     name naam nom nombre counterparty merchantname customername cardname",
);
pub(super) const PAYER: Field = Field::best(
    "payer",
    "payer payername sourcename sender zahlungspflichtiger auftraggeber ordenante",
);
pub(super) const PAYEE: Field = Field::best(
    "payee",
    "payee payeename targetname beneficiary recipient zahlungsempfaengerin zahlungsempfaenger \
     empfaenger beguenstigter beneficiaire beneficiario",
);
/// The other party's, or the payer's if the payee's has a column too.
pub(super) const EMAIL: Field = Field::best(
    "email",
    "customeremail payeremail fromemailaddress fromemail senderemail absenderemailadresse \
     delemail adresseemaildelexpediteur vanemailadres email emailaddress emailadresse",
);
pub(super) const PAYEE_EMAIL: Field = Field::best(
    "payee_email",
    "payeeemail toemailaddress toemail recipientemail empfaengeremailadresse alemail \
     adresseemaildudestinataire naaremailadres",
);
/// A bare account number is the other party's only if it follows that party's name.
pub(super) const IBAN: Field = Field::best(
    "iban",
    "partneriban counterpartyiban ibanzahlungsbeteiligter kontonummeriban tegenrekening \
     tegenrekeningibanbban rekeningnummertegenpartij account>counterparty iban \
     empfaenger>kontonummer payee>accountnumber verwendungszweck>kontonummer \
     beguenstigterzahlungspflichtiger>kontonummer ibankontonummer ibanaccountnumber \
     ibangegenkonto gegeniban tegenrekeningnummer",
);
pub(super) const TEXT: Field = Field::all(
    "text",
    "text reference paymentreference description transactiondescription desc details memo \
     narrative label reason purpose message notesandtags verwendungszweck \
     vorgangverwendungszweck vwz beschreibung zahlungsreferenz kundenreferenz endtoendid \
     mitteilung avisierungstext libelle communication omschrijving mededelingen vrijemededeling \
     gestructureerdemededeling betalingskenmerk concepto descripcion betreff hinweis subject \
     note objet remarque onderwerp opmerking itemtitle artikelbezeichnung titredelobjet \
     objecttitel invoicenumber rechnungsnummer numerodefacture factuurnummer customnumber \
     zollnummer notificationtext textedenotification notifications \
     batchid>transactiereferentie transactiondetails",
);
pub(super) const KIND: Field = Field::all(
    "kind",
    "kind type transactiontype postingtext buchungstext umsatzart umsatztyp transaktionstyp \
     vorgang mutatiesoort typ bewegungstyp reportingcategory",
);
pub(super) const STATUS: Field =
    Field::best("status", "status state info statut estado etat stato");
pub(super) const BALANCE: Field = Field::best(
    "balance",
    "balance runningbalance saldo saldonachbuchung kontostand solde saldonatrn eindsaldo",
);

/// The amount of one transfer below the row of a collective booking.
pub(super) const PART: Field = Field::best(
    "part",
    "einzelbetrag individualamount montantindividuel sousmontant importosingolo",
);
pub(super) const FEE: Field = Field::best(
    "fee",
    "fee fees gebuehr gebuehren entgelt frais commission kosten tarifa tariffa",
);
pub(super) const NET: Field = Field::best("net", "net netto neto");
/// PayPal lists requests and invoices too, which leave the balance as it is.
pub(super) const IMPACT: Field = Field::best(
    "impact",
    "balanceimpact auswirkungaufguthaben impactsurlesolde effectopsaldo invloedopsaldo \
     impactopsaldo repercusionesenelsaldo impattosulsaldo",
);
pub(super) const REFUNDED: Field = Field::all(
    "refunded",
    "amountrefunded refundedamount refunded refundeddate disputedamount disputed disputestatus \
     disputedate disputereason",
);
pub(super) const CAPTURED: Field = Field::best("captured", "captured");
pub(super) const TRANSACTION: Field = Field::best(
    "transaction",
    "type>source sourceid transactionid transaktionscode transaktionsnr transactionno \
     numerodetransaction ndetransaction transactiereferentie transactieid transferwiseid \
     balancetransactionid id",
);
pub(super) const RETURN_REASON: Field = Field::best(
    "return_reason",
    "returnreason reasonforreturn redenretour rueckgabegrund ruecklastschriftgrund motifderejet \
     motifdurejet motifrejet",
);
pub(super) const RETURN_FEE: Field = Field::best("return_fee", "auslagenersatzruecklastschrift");
pub(super) const ORIGINAL: Field = Field::best(
    "original",
    "lastschriftursprungsbetrag ursprungsbetrag urspruenglicherbetrag originalamount oorsprbedrag",
);
pub(super) const OWN_ACCOUNT: Field = Field::best(
    "own_account",
    "ownaccount ibanauftragskonto auftragskonto ibanauftraggeberkonto auftraggeberkonto ibanbban \
     rekening rekeningnummer sortcode>accountnumber accounttype>accountnumber account",
);

pub(super) const ALL: &[Field] = &[
    BOOKED_ON,
    AMOUNT,
    RECEIVED,
    RECEIVED_CURRENCY,
    DEBIT,
    CREDIT,
    DIRECTION,
    CURRENCY,
    NAME,
    PAYER,
    PAYEE,
    EMAIL,
    PAYEE_EMAIL,
    IBAN,
    TEXT,
    KIND,
    STATUS,
    BALANCE,
    PART,
    FEE,
    NET,
    IMPACT,
    REFUNDED,
    CAPTURED,
    TRANSACTION,
    RETURN_REASON,
    RETURN_FEE,
    ORIGINAL,
    OWN_ACCOUNT,
];

/// A statement needs at least one field of each group.
pub(super) const NEEDED: &[&[Field]] = &[&[BOOKED_ON], &[AMOUNT, CREDIT, DEBIT]];

pub(super) fn has_any(columns: &Columns, fields: &[Field]) -> bool {
    fields.iter().any(|field| columns.contains_key(field.name))
}
