//! The fields of a list of members, and their headers in five languages.

use crate::columns::Field;

/// The "Member ID" of another program is a number. Our own export is recognised as a whole.
pub(super) const ID: Field = Field::best("id", "dctrlid");
pub(crate) const NUMBER: Field = Field::best(
    "number",
    "membernumber membershipnumber memberno membershipno membernr mitgliedsnummer mitgliedsnr \
     mitgliedernummer mitgliedernr mitglnr mitgliedsid lidnummer lidnr numeroadherent nadherent \
     numerodesocio nosocio externemitgliedsnummer numerodemembre memberid membershipid \
     mitgliedid userid contactid number nummer numero id nr no",
);
pub(crate) const NAME: Field = Field::best(
    "name",
    "fullname name membername vollername vorundnachname namevorname nomcomplet vornamename \
     nomprenom nometprenom nom naam nombrecompleto nombre displayname member mitglied",
);
pub(crate) const FIRST_NAME: Field = Field::best(
    "first_name",
    "firstname givenname forename first vorname vornamen prenom voornaam",
);
pub(super) const MIDDLE_NAME: Field = Field::best(
    "middle_name",
    "middlename tussenvoegsel additionalname weiterevornamen",
);
pub(crate) const LAST_NAME: Field = Field::best(
    "last_name",
    "lastname surname familyname last nachname familienname zuname nomdefamille achternaam \
     apellidos apellido",
);
pub(crate) const MAIL: Field = Field::best(
    "mail",
    "mail email emailaddress mailaddress emailadresse mailadresse emailprivat courriel \
     adresseemail adressemail emailadres correo correoelectronico email1value primaryemail \
     primaereemail primaereemailadresse emailprimary privateemail homeemail",
);
pub(super) const PHONE: Field = Field::all(
    "phone",
    "phone phonenumber telephone tel telnr mobile mobilephone mobilenumber homephone cell \
     cellphone telefon telefonnummer telefonnr telefonprivat festnetz mobil mobiltelefon \
     mobilnummer handy handynummer portable telefoon telefoonnummer mobiel telefono movil \
     phone1value phone2value phone3value primaryphone businessphone workphone telefonmobil \
     telefondienstlich telefongeschaeft telefongeschaeftlich mobiltelefonnummer",
);
pub(super) const ADDRESS: Field = Field::all(
    "address",
    "address addressline postaladdress mailingaddress adresse anschrift adresszusatz adres \
     direccion domicilio adressierungszusatz adressepostale",
);
pub(super) const STREET: Field = Field::all(
    "street",
    "street streetaddress strasse str strassenr strassehausnummer strassehausnr \
     strasseundhausnummer rue straat calle address1street homestreet strasseprivat",
);
pub(super) const HOUSE_NUMBER: Field = Field::best(
    "house_number",
    "housenumber houseno hausnummer hausnr huisnummer strasse>nr str>nr straat>nr street>no \
     calle>numero",
);
pub(super) const POSTCODE: Field = Field::best(
    "postcode",
    "postcode postalcode zip zipcode plz postleitzahl codepostal codigopostal cp \
     address1postalcode homepostalcode postleitzahlprivat",
);
pub(super) const TOWN: Field = Field::best(
    "town",
    "town city ort wohnort stadt plzort ville woonplaats plaats ciudad localidad poblacion \
     address1city homecity ortprivat",
);
pub(super) const REGION: Field = Field::best(
    "region",
    "province city>state town>state county provincia stateprovince provincestate address1region \
     homestate",
);
pub(super) const COUNTRY: Field = Field::best(
    "country",
    "country land pays pais staat address1country homecountryregion homecountry \
     landregionprivat",
);
pub(super) const IBAN: Field = Field::best(
    "iban",
    "iban ibannr ibannummer bankaccount bankverbindung rekeningnummer ibannumber sepaiban",
);
pub(super) const FOB: Field = Field::best(
    "fob",
    "fob fobs fobid fobnumber keyfob rfid rfidtag rfidnumber transponder transpondernummer \
     transpondernr chipnummer chipnr badge",
);
pub(super) const BALANCE: Field = Field::best(
    "balance",
    "balance openingbalance accountbalance guthaben kontostand tegoed wallet \
     guthabenkonto portemonnaie cartera",
);
pub(super) const NOTES: Field = Field::all(
    "notes",
    "notes note comment comments remarks notiz notizen bemerkung bemerkungen anmerkung \
     anmerkungen kommentar remarques commentaire opmerking opmerkingen notas observaciones \
     vermerk",
);
pub(super) const PLAN: Field = Field::best(
    "plan",
    "plan membershipplan membershiptype membershiplevel membership tier tarif beitragsart \
     beitragsgruppe beitragsklasse mitgliedsart mitgliedschaft formule lidmaatschap tarifa \
     beitragsgruppebezeichnung beitragsbezeichnung beitragssatz subscription abonnement \
     suscripcion",
);
pub(super) const PAYER: Field = Field::best(
    "payer",
    "payer paidby zahler beitragszahler payeur betaler pagador",
);
pub(super) const GROUPS: Field = Field::all(
    "groups",
    "groups group teams team gruppen gruppe abteilungen abteilung sparten sparte groupes groupe \
     groepen groep grupos grupo groupparticipation mitgliedsgruppen",
);
pub(super) const REDUCTION_PERCENT: Field = Field::best(
    "reduction_percent",
    "reductionpercent reduction discountpercent discount ermaessigung ermaessigungin \
     ermaessigungprozent rabatt remise korting descuento",
);
pub(super) const BORN_ON: Field = Field::best(
    "born_on",
    "bornon born dateofbirth birthdate birthday dob geburtsdatum geburtstag gebdatum geboren \
     geborenam geb datedenaissance geboortedatum fechadenacimiento fechanacimiento",
);
pub(super) const JOINED_ON: Field = Field::best(
    "joined_on",
    "joinedon joined joindate datejoined membersince eintritt eintrittsdatum eingetreten \
     eintrittam beitritt beitrittsdatum mitgliedseit datedadhesion lidsinds fechadealta \
     fechaalta datedinscription dateinscription aufnahmedatum startdate since seit",
);
pub(super) const LEFT_ON: Field = Field::best(
    "left_on",
    "lefton left dateleft leavedate leavingdate austritt austrittsdatum austrittam austrittzum \
     ausgetreten ausgetretenam mitgliedbis datedesortie datededepart lidtot fechadebaja \
     fechabaja leftat endofmembership",
);
pub(super) const STANDING: Field = Field::best(
    "standing",
    "standing membershipstatus memberstatus mitgliedsstatus status statut estado active aktiv \
     isactive email>state",
);
/// Any entry in these columns puts a membership in doubt, as does a no under "Membership enabled".
pub(super) const ENDED: Field = Field::all(
    "ended",
    "archived suspended suspendedmember inactive deceased isdeceased deceaseddate archiviert \
     gesperrt inaktiv gekuendigt gekuendigtam gekuendigtzum kuendigung kuendigungsdatum \
     verstorben sterbetag sterbedatum todesdatum membershipenabled",
);
pub(super) const MANDATE_ID: Field = Field::best(
    "mandate_id",
    "mandateid mandatereference mandateref sepamandatereference mandatsreferenz \
     sepamandatsreferenz mandatsreferenznummer mandatsref mandatsnummer mandatsnr mandatid \
     mandatsid rum referencedumandat mandaatkenmerk machtigingskenmerk",
);
pub(super) const MANDATE_SIGNED_ON: Field = Field::best(
    "mandate_signed_on",
    "mandatesignedon mandatedate mandatesigned sepamandatedate mandatsdatum mandatdatum \
     sepamandatsdatum sepadatummandsref datumdesmandats datumsepamandat mandatvom \
     mandaterteiltam mandatsunterschrift datedumandat mandaatdatum",
);
pub(super) const ACCOUNT_HOLDER: Field = Field::best(
    "account_holder",
    "accountholder accountowner bankaccountowner kontoinhaber kontoinhaberin \
     abweichenderkontoinhaber titulaireducompte rekeninghouder titulardelacuenta",
);

pub(super) const PAID_UNTIL: Field = Field::best(
    "paid_until",
    "paiduntil paidthrough paidthru paidupto duespaiduntil subscriptionenddate bezahltbis \
     beitragbezahltbis enddatumdesabonnements payejusquau datedefindelabonnement betaaldtot \
     pagadohasta fechadefindesuscripcion",
);
/// The first day that has not been paid for.
pub(super) const RENEWAL_DUE: Field = Field::best(
    "renewal_due",
    "renewaldue renewaldate nextbillingdate naechstefaelligkeit",
);
/// What the other program says is unpaid. It is only reported.
pub(super) const DEBT: Field = Field::best("debt", "balancedue arrears beitragsrueckstand");
pub(super) const HOUSEHOLD: Field = Field::best(
    "household",
    "householdid familyid memberbundleidoremail bundleid household haushalt familiennummer",
);
pub(super) const HOUSEHOLD_ROLE: Field = Field::best("household_role", "memberrole householdrole");
pub(super) const GUARDIAN_NAME: Field = Field::best(
    "guardian_name",
    "guardianname guardian parentname erziehungsberechtigter erziehungsberechtigte sorgeberechtigte",
);
pub(super) const GUARDIAN_MAIL: Field = Field::best(
    "guardian_mail",
    "guardianmail guardianemail parentemail emaileltern",
);
pub(super) const GUARDIAN_PHONE: Field =
    Field::best("guardian_phone", "guardianphone parentphone telefoneltern");

pub(super) const ALL: &[Field] = &[
    ID,
    NUMBER,
    NAME,
    FIRST_NAME,
    MIDDLE_NAME,
    LAST_NAME,
    MAIL,
    PHONE,
    ADDRESS,
    STREET,
    HOUSE_NUMBER,
    POSTCODE,
    TOWN,
    REGION,
    COUNTRY,
    IBAN,
    FOB,
    BALANCE,
    NOTES,
    PLAN,
    PAYER,
    GROUPS,
    REDUCTION_PERCENT,
    BORN_ON,
    JOINED_ON,
    LEFT_ON,
    STANDING,
    ENDED,
    MANDATE_ID,
    MANDATE_SIGNED_ON,
    ACCOUNT_HOLDER,
    PAID_UNTIL,
    RENEWAL_DUE,
    DEBT,
    HOUSEHOLD,
    HOUSEHOLD_ROLE,
    GUARDIAN_NAME,
    GUARDIAN_MAIL,
    GUARDIAN_PHONE,
];

/// A list needs at least one of these.
pub(super) const WHO: &[Field] = &[NAME, FIRST_NAME, LAST_NAME, ID, NUMBER, MAIL];
