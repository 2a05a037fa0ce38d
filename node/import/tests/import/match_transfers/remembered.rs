//! A treasurer chooses the columns of her bank's files only once.

use dctrl_import::{Options, bank, matching::transfers};

use super::lab;

#[test]
fn chosen_columns_are_remembered_for_files_with_the_same_headers() {
    let (club, today) = (lab().club, "2027-03-20".parse().unwrap());
    let usual = Options {
        today,
        dates: None,
        columns: Vec::new(),
    };
    let chosen = Options {
        columns: vec![("amount".into(), "Zaster".into())],
        ..usual.clone()
    };
    let first = bank::read(b"Date;Zaster;Text\n2027-03-01;20,00;x\n", 2, &chosen).unwrap();
    let remembered = [transfers::to_remember(&club, &first, &chosen, &[])
        .unwrap()
        .columns
        .unwrap()];
    let columns = |file: &[u8]| {
        transfers::remembered_options(&club, file, &usual, &remembered).map(|it| it.columns)
    };
    assert_eq!(
        columns(b"Date;Zaster;Text\n2027-04-01;5,00;y\n"),
        Some(chosen.columns.clone())
    );
    assert_eq!(columns(b"Date;Zaster;Amount\n2027-04-01;5,00;7,00\n"), None);
    assert_eq!(
        transfers::to_remember(&club, &first, &chosen, &remembered),
        None
    );
}
