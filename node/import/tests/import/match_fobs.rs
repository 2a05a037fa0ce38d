//! Which fobs of a member list are handed out.

use dctrl_import::{
    matching::{
        Effect, Outcome,
        fobs::{Fobs, LooksHexadecimal},
    },
    members::Row,
};
use dctrl_proto::{calendar::Day, fob::Tap, v1::Fob};
use dctrl_ui::parse::Digits;

const KEY: [u8; 32] = [7; 32];

fn read(cell: &str) -> Result<Fobs, LooksHexadecimal> {
    let mut rows = [Row {
        line: 2,
        fob: cell.into(),
        ..Row::default()
    }];
    Fobs::read(
        &mut rows,
        &"lab".into(),
        |number| Tap::new(&KEY, number),
        Digits::Listed,
        Day::default(),
    )
}

#[test]
fn a_row_gets_its_new_fobs_and_stops_at_one_that_belongs_to_somebody_else() {
    let id = |number| Tap::new(&KEY, number).id();
    let issued = [(1, "ann"), (3, "bob")].map(|(number, owner)| Fob {
        id: id(number),
        member_id: owner.into(),
        ..Fob::default()
    });
    let mut fobs = read("1; 2; 3; 4").unwrap().with_issued(issued.into());
    let mut outcome = Outcome {
        line: 2,
        effect: Effect::Nothing,
        reason: String::new(),
        member_id: "ann".into(),
        description: "up to date".into(),
    };
    assert_eq!(fobs.next_action(&mut outcome).unwrap().fob_id, id(2));
    assert_eq!(outcome.effect, Effect::Change);
    assert_eq!(fobs.next_action(&mut outcome), None);
    assert_eq!(outcome.effect, Effect::Cannot);
    assert_eq!(
        outcome.description,
        "up to date; a new fob; but the fob was given to bob"
    );
}

#[test]
fn a_hexadecimal_number_in_a_decimal_list_stops_the_import() {
    assert_eq!(read("00BC614E").unwrap_err(), LooksHexadecimal { line: 2 });
}
