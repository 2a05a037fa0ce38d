//! The fields of a list of members, and their headers in five languages.

use crate::columns::Field;

pub(super) const ID: Field = Field::best("id", "memberid");
pub(super) const NUMBER: Field = Field::best(
    "number",
    "membernumber membershipnumber memberno membershipno membernr mitgliedsnummer mitgliedsnr \
     mitgliedernummer mitgliedernr mitglnr mitgliedsid lidnummer lidnr numeroadherent nadherent \
     numerodesocio nosocio number nummer numero id nr no",
);
pub(super) const NAME: Field = Field::best(
    "name",
    "fullname name membername vollername vorundnachname namevorname nomcomplet nom naam \
     nombrecompleto nombre displayname member mitglied",
);
pub(super) const FIRST_NAME: Field = Field::best(
    "first_name",
    "firstname givenname forename first vorname vornamen prenom voornaam",
);
pub(super) const MIDDLE_NAME: Field = Field::best("middle_name", "middlename tussenvoegsel");
pub(super) const LAST_NAME: Field = Field::best(
    "last_name",
    "lastname surname familyname last nachname familienname zuname nomdefamille achternaam \
     apellidos apellido",
);
pub(super) const MAIL: Field = Field::best(
    "mail",
    "mail email emailaddress mailaddress emailadresse mailadresse emailprivat courriel \
     adresseemail adressemail emailadres correo correoelectronico",
);
pub(super) const PHONE: Field = Field::all(
    "phone",
    "phone phonenumber telephone tel telnr mobile mobilephone mobilenumber homephone cell \
     cellphone telefon telefonnummer telefonnr telefonprivat festnetz mobil mobiltelefon \
     mobilnummer handy handynummer portable telefoon telefoonnummer mobiel telefono movil",
);
pub(super) const ADDRESS: Field = Field::all(
    "address",
    "address addressline postaladdress mailingaddress adresse anschrift adresszusatz adres \
     direccion domicilio",
);
pub(super) const STREET: Field = Field::all(
    "street",
    "street streetaddress strasse str strassenr strassehausnummer strassehausnr \
     strasseundhausnummer rue straat calle",
);
pub(super) const HOUSE_NUMBER: Field = Field::best(
    "house_number",
    "housenumber houseno hausnummer hausnr huisnummer strasse>nr str>nr straat>nr street>no \
     calle>numero",
);
pub(super) const POSTCODE: Field = Field::best(
    "postcode",
    "postcode postalcode zip zipcode plz postleitzahl codepostal codigopostal cp",
);
pub(super) const TOWN: Field = Field::best(
    "town",
    "town city ort wohnort stadt plzort ville woonplaats plaats ciudad localidad poblacion",
);
pub(super) const REGION: Field =
    Field::best("region", "province city>state town>state county provincia");
pub(super) const COUNTRY: Field = Field::best("country", "country land pays pais");
pub(super) const IBAN: Field = Field::best(
    "iban",
    "iban ibannr ibannummer bankaccount bankverbindung rekeningnummer",
);
pub(super) const FOB: Field = Field::best(
    "fob",
    "fob fobs fobid fobnumber keyfob rfid rfidtag rfidnumber transponder transpondernummer \
     transpondernr chipnummer chipnr badge",
);
pub(super) const BALANCE: Field = Field::best(
    "balance",
    "balance openingbalance accountbalance guthaben kontostand tegoed",
);
pub(super) const NOTES: Field = Field::all(
    "notes",
    "notes note comment comments remarks notiz notizen bemerkung bemerkungen anmerkung \
     anmerkungen kommentar remarques commentaire opmerking opmerkingen notas observaciones",
);
pub(super) const PLAN: Field = Field::best(
    "plan",
    "plan membershipplan membershiptype membershiplevel membership tier tarif beitragsart \
     beitragsgruppe beitragsklasse mitgliedsart mitgliedschaft formule lidmaatschap tarifa",
);
pub(super) const PAYER: Field = Field::best(
    "payer",
    "payer paidby zahler beitragszahler payeur betaler pagador",
);
pub(super) const GROUPS: Field = Field::all(
    "groups",
    "groups group teams team gruppen gruppe abteilungen abteilung sparten sparte groupes groupe \
     groepen groep grupos grupo",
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
     fechaalta startdate since seit",
);
pub(super) const LEFT_ON: Field = Field::best(
    "left_on",
    "lefton left dateleft leavedate leavingdate austritt austrittsdatum austrittam austrittzum \
     ausgetreten ausgetretenam mitgliedbis datedesortie datededepart lidtot fechadebaja \
     fechabaja",
);
pub(super) const STANDING: Field = Field::best(
    "standing",
    "standing membershipstatus memberstatus mitgliedsstatus status statut estado",
);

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
];

/// A list needs at least one of these.
pub(super) const WHO: &[Field] = &[NAME, FIRST_NAME, LAST_NAME, ID, NUMBER, MAIL];
