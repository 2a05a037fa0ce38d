//! Which fobs of a member list are handed out.

use dctrl_import::{
    matching::fobs::{Fobs, LooksHexadecimal},
    members::Row,
};
use dctrl_proto::{calendar::Day, fob::Tap};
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
fn a_hexadecimal_number_in_a_decimal_list_stops_the_import() {
    assert_eq!(read("00BC614E").unwrap_err(), LooksHexadecimal { line: 2 });
}
