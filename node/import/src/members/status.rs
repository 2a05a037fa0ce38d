//! Tells from a list's status whether somebody is a member.

use crate::words::{folded, has_digit, is_among, mentions};

const MEMBER: &str = "active current new regular ordinary full passive honorary life lifetime \
    paid grace overdue member yes true ok x aktiv aktive aktives aktiver passiv passives \
    ordentlich ordentliches foerdernd foerderndes mitglied aktivmitglied passivmitglied \
    ehrenmitglied foerdermitglied vollmitglied freimitglied jugendmitglied angemeldet neu bezahlt \
    ja wahr actif membre adherent oui actief lid erelid activo activa socio socia alta si";
const GONE: &str = "left banned former ex resigned expelled terminated cancelled canceled deceased \
    ausgetreten ausgeschieden ausgeschlossen ehemalig ehemalige ehemaliger ehemaliges verstorben \
    abgemeldet ancien radie demissionnaire decede uitgeschreven overleden baja";
/// These may stand beside a word for somebody who is gone.
const BESIDE_GONE: &str = "member membership mitglied membre adherent lid socio on in since am zum \
    seit de";
/// In a remark, these take back what the status before it says.
const DOUBTS: &str = "not no non until suspended lapsed expired pending inactive blocked locked \
    paused hold leaving notice unpaid nicht kein bis gesperrt ruhend ruht pausiert inaktiv \
    gekuendigt kuendigung austritt beantragt suspendu";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Status {
    Member,
    Gone,
    Unclear,
}

/// Every word has to be known, but for those of a remark: `Active (former student)`.
pub(super) fn read(cell: &str) -> Status {
    let (main, remark) = cell.split_once(['(', '[']).unwrap_or((cell, ""));
    let consists_of = |text: &str, known: &dyn Fn(&str) -> bool| folded(text).split(' ').all(known);
    let is_gone = |text| {
        let fits = |it: &str| is_among(it, GONE) || is_among(it, BESIDE_GONE) || has_digit(it);
        mentions(text, GONE) && consists_of(text, &fits)
    };
    let is_member = consists_of(main, &|word| is_among(word, MEMBER));
    // These are the words of our own export, and of Wild Apricot.
    if cell.is_empty() || ["pending payment", "pending renewal"].contains(&&*folded(cell)) {
        Status::Member
    } else if is_gone(main) {
        Status::Gone
    } else if is_member && !is_gone(remark) && !mentions(remark, DOUBTS) {
        Status::Member
    } else {
        Status::Unclear
    }
}
