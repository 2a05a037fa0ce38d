//! Merged cells, hidden rows and formulas, each in xlsx and in ods.
//!
//! A sheet is drawn with `|` between its cells. `<` and `^` are merged with the cell to the left
//! and above, `=` is a formula without a result, and a row that begins with `#` is hidden.

use dctrl_import::{bank, members::Row};

use super::{list, ods, xlsx, xlsx_with};

fn workbooks(drawing: &str) -> [Vec<u8>; 2] {
    let lines = Vec::from_iter(drawing.lines());
    let grid = Vec::from_iter(
        lines
            .iter()
            .map(|line| Vec::from_iter(line.trim_start_matches('#').split('|'))),
    );
    let name =
        |row: usize, column: usize| format!("{}{}", char::from(b'A' + column as u8), row + 1);
    let (mut excel, mut merged, mut open) = (String::new(), String::new(), String::new());
    for (row, cells) in grid.iter().enumerate() {
        let is_hidden = lines[row].starts_with('#');
        let visibility = if is_hidden { "filter" } else { "visible" };
        excel += &format!("<row hidden='{is_hidden}'>");
        open += &format!("<table:table-row table:visibility='{visibility}'>");
        for (column, cell) in cells.iter().enumerate() {
            let right = cells[column + 1..]
                .iter()
                .take_while(|it| **it == "<")
                .count();
            let down = grid[row + 1..]
                .iter()
                .take_while(|it| it.get(column) == Some(&"^"))
                .count();
            let (first, last) = (name(row, column), name(row + down, column + right));
            match *cell {
                "" | "<" | "^" => {
                    excel += "<c/>";
                    open += "<table:covered-table-cell/>";
                }
                "=" => {
                    excel += "<c><f>100/2</f><v></v></c>";
                    open += "<table:table-cell table:formula='of:=100/2'/>";
                }
                _ => {
                    excel += &format!("<c r='{first}' t='str'><v>{cell}</v></c>");
                    merged += &format!("<mergeCell ref='{first}:{last}'/>");
                    open += &format!(
                        "<table:table-cell table:number-rows-spanned='{}' office:value-type='string' \
                         table:number-columns-spanned='{}'><text:p>{cell}</text:p></table:table-cell>",
                        down + 1,
                        right + 1
                    );
                }
            }
        }
        excel += "</row>";
        open += "</table:table-row>";
    }
    [xlsx_with(&excel, &merged), ods(&open)]
}

/// Asserts what each row says, or how its faults begin.
#[track_caller]
fn assert_members(drawing: &str, expected: &[&str]) {
    let said = |row: &Row| match row.faults.first() {
        Some(fault) => fault.split(':').next().unwrap().to_owned(),
        None => [&*row.name, &row.mail, &row.plan, &row.address].join("|"),
    };
    for file in workbooks(drawing) {
        assert_eq!(Vec::from_iter(list(file).rows.iter().map(said)), expected);
    }
}

#[test]
fn a_merged_cell_counts_for_each_row_and_column() {
    assert_members(
        "First name|Last name|Plan|Postcode|Town\nIvo|Lang|Student|89073 Ulm|<\nJun|^|^|^|^\nKai Moss|<|Full",
        &[
            "Ivo Lang||Student|89073 Ulm",
            "Jun Lang||Student|89073 Ulm",
            "Kai Moss||Full|",
        ],
    );
    for file in workbooks("Name|Joined|Mandate date\nEva|2020-03-04|<") {
        let eva = list(file).rows.remove(0);
        assert!(eva.joined_on.is_some() && eva.joined_on == eva.mandate_signed_on);
    }
}

#[test]
fn a_header_may_be_merged_and_take_two_rows_below_a_merged_title() {
    for head in [
        "Name|<|Email\nFirst|Last|^",
        "Name|<|Email\nFirst|Last",
        "Name|<|Email",
        "Members|<|<\nFirst|Last|Email",
        "Our members|<|<\n^|^|^\nName|<|Email\nFirst|Last|^",
    ] {
        assert_members(
            &format!("{head}\nKai|Moss|k@example.org"),
            &["Kai Moss|k@example.org||"],
        );
    }
    assert_members("Name|<|Plan|<|Email\nKai|<|Member|<", &["Kai||Member|"]);
}

#[test]
fn a_heading_is_no_member_and_nobody_shares_a_name_or_a_balance() {
    assert_members(
        "Name|Phone|Balance\nJuniors|<|<\nEva|1|5\n^|2\nTom||7\nIda||^\nTotal|<|12",
        &[
            "Eva|||",
            "the name is merged with the row above",
            "Tom|||",
            "the amount in cell C6 is merged with another cell, and is not counted again",
        ],
    );
}

#[test]
fn a_hidden_row_is_skipped_and_named() {
    for file in workbooks("Name\nOpal\n#Pete\nQuin") {
        let list = list(file);
        assert_eq!(Vec::from_iter(list.rows.iter().map(|row| row.line)), [2, 4]);
        assert_eq!(
            list.notes[0],
            "Line 3 is hidden or filtered out, and is not read: Pete"
        );
    }
}

#[test]
fn a_formula_without_a_result_refuses_its_row_if_its_column_is_read() {
    assert_members(
        "Name|Reduction|Age\nTom|=\nEva||=",
        &["the formula in cell B2 has no stored result", "Eva|||"],
    );
    let word = |text: &str| format!("<c t='str'><v>{text}</v></c>");
    let head = word("Name") + &word("Reduction");
    for (cell, is_refused) in [
        ("<c><f>A1</f><v>50</v></c>", false),
        ("<c t='str'><f>A1</f><v></v></c>", false),
        ("<c><v>0</v></c>", false),
        ("<c><f>A1</f><v>0</v></c>", true),
        ("<c t='str'><f>A1</f></c>", true),
    ] {
        let file = xlsx(&format!(
            "<row>{head}</row><row>{}{cell}</row>",
            word("Tom")
        ));
        assert_eq!(!list(file).rows[0].faults.is_empty(), is_refused, "{cell}");
    }
}

#[test]
fn a_stray_cell_is_named() {
    assert_members(
        "Name\nEva|||x",
        &["the cell D2 holds \"x\" and has no header"],
    );
    let error = dctrl_import::text(&xlsx("<row><c r='XFD9'><v>1</v></c></row>")).unwrap_err();
    assert!(error.to_string().contains("XFD9"), "{error}");
}

#[test]
fn a_statement_books_a_merged_amount_once_and_reports_what_it_leaves_out() {
    let drawing = "Statement|<|<|<\nDate|Name|Debit|Credit\n2027-01-05|Eva||40.00\n^|Tom||^\n\
        ^|Ida||10.00\n#2027-01-06|Max||5.00\n=|Udo||=\n2027-01-07|Kai|7.00|<";
    for file in workbooks(drawing) {
        let read = bank::read(&file, 2, &crate::options()).unwrap();
        let booked = Vec::from_iter(read.transfers.iter().map(|it| (it.line, it.amount)));
        assert_eq!(booked, [(3, 4_000), (5, 1_000)]);
        let causes = ["D4 is merged", "hidden", "no stored result", "D8 is merged"];
        assert_eq!(read.faults.len(), causes.len(), "{:?}", read.faults);
        for (fault, cause) in read.faults.iter().zip(causes) {
            assert!(fault.contains(cause), "{fault}");
        }
    }
}
