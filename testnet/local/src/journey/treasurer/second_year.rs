//! A club's second year, with its whole books. What goes wrong: two members pay the same amount on
//! one day, a payment is booked for the wrong member, and a cheque bounces.

use std::fs;

use anyhow::{Context, Result, ensure};
use dctrl_proto::calendar::Day;
use serde_json::{Value, json};

use super::{Treasurer, hledger, pdf_text, require_all};
use crate::journey::{
    Stage,
    admin::{people, save},
    mailbox::Mailbox,
};

const MEMBERS: [&str; 3] = ["Nora Finch", "Eli Brandt", "Tess Okoro"];
/// What the bank has in the end, in cents.
const CLOSING_BALANCE: i64 = 78_200;

pub(in crate::journey) async fn go(stage: Stage<'_>, mut mailbox: Mailbox) -> Result<Value> {
    let (treasurer, story) = (
        Treasurer::sign_in(stage.federation, stage.studio).await?,
        stage.story,
    );
    people::create_club(&treasurer.browser).await?;
    treasurer.take_members_in().await?;

    story.step("The treasurer books last year's rent, and closes that year");
    treasurer.close_last_year().await?;
    story.step("Two members pay the same amount on one day, and each file has a part of that day");
    treasurer.book_two_equal_payments().await?;
    story.step("She books the rent and a donation, and sends the donor a receipt");
    treasurer.thank_the_donor(&mut mailbox).await?;
    story.step("She moves a payment to the right member");
    treasurer.move_payment().await?;
    story.step("A cheque bounces");
    treasurer.book_bounced_cheque().await?;
    story.step("The annual report agrees with the bank, and hledger agrees with the books");
    let balances = treasurer.report().await?;
    story.step(
        "The board raises the fee, pauses a membership, merges two entries and lists the voters",
    );
    treasurer.raise_the_fee(&mut mailbox).await?;
    treasurer.pause_and_merge().await?;
    treasurer.browser.close().await?;
    Ok(json!({"jobs": [13, 22, 23, 24, 25], "bank_cents": CLOSING_BALANCE, "hledger": balances}))
}

impl Treasurer<'_> {
    /// Uploads rows of a text, money out, money in and the balance.
    async fn upload_rows(&self, day: Day, rows: &[&str]) -> Result<()> {
        let rows = String::from_iter(rows.iter().map(|row| format!("{day},{row}\n")));
        let file = format!("Date,Description,Withdrawals,Deposits,Balance\n{rows}");
        self.upload("statement.csv", file).await?;
        self.browser
            .shows("The books will agree with the balances")
            .await
    }

    async fn book_rows(&self, count: &str) -> Result<()> {
        self.browser.press("Book the statement").await?;
        self.browser.shows(&format!("Booked {count}")).await
    }

    async fn open_member(&self, name: &str) -> Result<()> {
        self.browser.press("Members").await?;
        self.browser.press(name).await?;
        self.browser.shows("Payments").await
    }

    async fn take_members_in(&self) -> Result<()> {
        let rows = MEMBERS.map(|name| format!("{name},{name:.3}@example.org,2020-01-01,Full\n"));
        let list = save(
            self.federation,
            "members.csv",
            format!("Name,Email,Joined,Plan\n{}", rows.concat()),
        )?;
        let line = format!(
            "members import fablab {list} --billed-from {}",
            self.today.first(0)
        );
        self.federation.cli().line(&line).await.map(drop)
    }

    async fn raise_the_fee(&self, mailbox: &mut Mailbox) -> Result<()> {
        let (browser, from) = (&self.browser, self.today.first(3).to_string());
        browser.press("Dues").await?;
        browser.press("Change the price").await?;
        browser
            .enter(&[("From", &from), ("New price", "26")])
            .await?;
        browser.press("Show the effect").await?;
        browser.shows("3 members get an email").await?;
        browser.press("Announce the new price").await?;
        browser.shows("€26.00 from").await?;
        mailbox
            .find("If you do not want to stay at this price")
            .await
            .map(drop)
    }

    async fn pause_and_merge(&self) -> Result<()> {
        let browser = &self.browser;
        let [from, to] =
            [self.today.first(2), self.today.first(4).plus(-1)].map(|it| it.to_string());
        self.open_member(MEMBERS[1]).await?;
        browser.press("Pause").await?;
        browser
            .enter(&[("First day", &from), ("Last day", &to)])
            .await?;
        browser.press("Show the effect").await?;
        browser.shows("€26.00").await?;
        browser.press("Confirm").await?;
        browser.shows("Saved the change").await?;
        browser.press("Members").await?;
        browser
            .dialog(
                "Add member",
                &[("Full name", MEMBERS[0]), ("Add them even if", "yes")],
                "Add",
            )
            .await?;
        browser.press("Compare and merge").await?;
        browser.shows("Left to pay: €0.00").await?;
        browser.check_page("second-year-merge").await?;
        browser.press("Merge").await?;
        browser.shows("Merged the two entries").await?;
        browser.press("Members").await?;
        browser.press("List of voters").await?;
        browser.shows("3 members may vote").await?;
        browser
            .enter(&[("Day of the meeting", &from), ("Leave out paused", "yes")])
            .await?;
        browser.press("Update the list").await?;
        browser.shows("2 members may vote").await?;
        browser.check_page("second-year-voters").await
    }

    async fn close_last_year(&self) -> Result<()> {
        let (browser, year) = (&self.browser, self.today.0.year() - 1);
        let day = Day::parse(&format!("{year}-12-15")).context("no day")?;
        let rows = ["RENT DECEMBER,400.00,,1100.00", "MONTHLY FEE,4.00,,1096.00"];
        self.upload_rows(day, &rows).await?;
        browser
            .enter(&[("Rent", "yes"), ("Bank fees", "yes")])
            .await?;
        self.book_rows("2 transfers").await?;
        browser.press("Books").await?;
        browser.press("Accounts and categories").await?;
        browser.check_page("second-year-categories").await?;
        let close = format!("Close {year}");
        browser.dialog(&close, &[], &close).await?;
        browser.shows("The books are closed").await
    }

    async fn book_two_equal_payments(&self) -> Result<()> {
        let browser = &self.browser;
        let noon = [
            "RENT JANUARY,400.00,,696.00",
            "E-TRANSFER NORA FINCH,,23.50,719.50",
        ];
        self.upload_rows(self.today, &noon).await?;
        browser.shows("Matched: 2").await?;
        self.book_rows("2 transfers").await?;
        let later = [
            "CHEQUE DEPOSIT 117,,23.50,743.00",
            "DONATION FROM NORA FINCH,,62.50,805.50",
        ];
        self.upload_rows(self.today, &[noon, later].concat())
            .await?;
        browser.shows("Booked before: 2").await?;
        browser.enter(&[("Member, for dues", MEMBERS[2])]).await?;
        browser.check_page("second-year-statement").await?;
        self.book_rows("1 transfer. 1 line is an open question.")
            .await
    }

    async fn thank_the_donor(&self, mailbox: &mut Mailbox) -> Result<()> {
        let browser = &self.browser;
        browser.check_page("second-year-books").await?;
        browser.press("Donation from Nora Finch").await?;
        browser.shows("It is booked as").await?;
        browser.press("RENT JANUARY").await?;
        let scan = save(self.federation, "lease.pdf", "%PDF-1.4")?;
        browser.enter(&[("A photo or PDF file", &scan)]).await?;
        browser.press("Attach").await?;
        browser.shows("Download the receipt").await?;
        browser.check_page("second-year-line").await?;
        browser.press("Donations").await?;
        browser.press("Email the receipt").await?;
        browser.shows("is in the outbox").await?;
        browser.check_page("second-year-donations").await?;
        let receipt = self
            .read_attachment(mailbox, MEMBERS[0], "Thank you for your donation")
            .await?;
        require_all(&receipt, &["Donation receipt", MEMBERS[0], "62.50"])
    }

    async fn move_payment(&self) -> Result<()> {
        self.open_member(MEMBERS[2]).await?;
        self.browser.check_page("second-year-payments").await?;
        self.browser
            .dialog("Move", &[("Whose payment it is", MEMBERS[1])], "Move")
            .await?;
        self.browser
            .shows("Moved the payment to Eli Brandt.")
            .await?;
        self.browser.shows("They owe").await
    }

    async fn book_bounced_cheque(&self) -> Result<()> {
        let rows = [
            "DONATION FROM NORA FINCH,,62.50,805.50",
            "NSF CHEQUE 117,23.50,,782.00",
        ];
        self.upload_rows(self.today, &rows).await?;
        self.browser.shows("Need a decision: 1").await?;
        self.browser
            .enter(&[("Member, for dues", MEMBERS[1])])
            .await?;
        self.book_rows("1 transfer").await?;
        self.open_member(MEMBERS[1]).await?;
        self.browser.shows("They owe").await
    }

    /// Returns the balances that hledger has worked out.
    async fn report(&self) -> Result<Value> {
        let year = self.today.0.year();
        self.browser.press("Books").await?;
        self.browser.shows("Agrees with the bank").await?;
        let report = self
            .download_year(year, "Annual report (PDF)", "annual-report-")
            .await?;
        let report = Vec::from_iter(pdf_text(&report).await?.split_whitespace()).join(" ");
        let figures = [
            "Donations 62.50 0.00",
            "Dues 23.50 0.00",
            "Rent 400.00 400.00",
            "Bank account 1 096.00 782.00",
            "agrees with the bank's balance of",
        ];
        require_all(&report, &figures)?;
        ensure!(
            !MEMBERS.iter().any(|name| report.contains(name)),
            "it names a member:\n{report}"
        );
        let table = self
            .download_year(
                year,
                "Books for a tax adviser (CSV)",
                &format!("books-{year}.csv"),
            )
            .await?;
        require_all(
            &fs::read_to_string(table)?,
            &["RENT JANUARY", "NSF CHEQUE 117"],
        )?;
        let journal = self
            .download_year(year, "Books for hledger", &format!("books-{year}.journal"))
            .await?;
        let balances = hledger(&journal).await?;
        let expected = [
            ("asset:bank", CLOSING_BALANCE),
            ("expense:other", 40_000),
            ("income:donations", -6_250),
        ];
        let agrees = expected
            .iter()
            .all(|(name, cents)| balances.get(*name) == Some(cents));
        ensure!(
            agrees && !balances.contains_key("liability:unassigned"),
            "hledger has {balances:?}"
        );
        Ok(json!(balances))
    }
}
