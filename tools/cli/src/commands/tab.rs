//! `dctrl tab`

use clap::Subcommand;
use dctrl_proto::v1::{
    GetTabRequest, MemberId, RefundRequest, Sats, TabList, TabReply, TabTopUp, TabView,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    parse::{self, Payee},
    terminal::text::{grouped, or_dash, sats, signed_sats},
};

use crate::{
    context::Context,
    failure::Failure,
    pages::{PageArgs, more},
    submit::{SubmitArgs, submit, submit_and_show},
    top_up,
};

/// Members' balances.
#[derive(Debug, Subcommand)]
pub enum TabCommand {
    /// Show a member's tab
    Show {
        /// The member's id
        member: MemberId,
    },
    /// List all tabs, sorted by member
    List(PageArgs),
    /// Get your own bitcoin address for topping up your tab
    TopUp {
        /// Draw the QR code even if the output is not a terminal
        #[arg(long)]
        qr: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Request a refund from your tab to an address
    Refund {
        /// The amount in sats
        #[arg(long, value_parser = parse::sats)]
        sats: Sats,
        /// The address to pay
        #[arg(long, value_parser = parse::payee)]
        address: Payee,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Runs `dctrl tab …`.
///
/// # Errors
/// A refusal, no node, or an answer that does not verify.
pub async fn run(context: &mut Context, command: TabCommand) -> Result<(), Failure> {
    match command {
        TabCommand::Show { member } => show(context, member).await,
        TabCommand::List(page) => list(context, &page).await,
        TabCommand::TopUp { qr, submit: args } => {
            let outcome = submit(context, &args, &TabTopUp {}).await?;
            top_up::show(context, &outcome, qr).await
        }
        TabCommand::Refund {
            sats,
            address,
            submit,
        } => {
            let payload = RefundRequest {
                sats,
                address: address.paid(sats)?,
                ..RefundRequest::default()
            };
            submit_and_show(context, &submit, &payload).await
        }
    }
}

async fn list(context: &mut Context, page: &PageArgs) -> Result<(), Failure> {
    let answer = context
        .nodes
        .query(async |mut client| client.list_tabs(page.request()).await)
        .await?;
    context.out.answer(&answer, human)
}

async fn show(context: &mut Context, member: MemberId) -> Result<(), Failure> {
    let request = GetTabRequest {
        member_id: member,
        ..GetTabRequest::default()
    };
    let answer = context
        .nodes
        .query(async |mut client| client.get_tab(request.clone()).await)
        .await?;
    context.out.answer(&answer, describe)
}

fn describe(reply: &TabReply) -> String {
    let view = reply.tab.clone().unwrap_or_default();
    let tab = view.tab.clone().unwrap_or_default();
    let zero_conf = match tab.zero_conf_sats_max {
        _ if tab.zero_conf_withdrawn => "withdrawn".to_owned(),
        Some(most) => sats(most),
        None => "as the site allows".to_owned(),
    };
    let unbacked = match reply.unbacked_sats {
        Sats::ZERO => String::new(),
        part => format!(
            "{} of the balance is still with an operator. It can be spent, but a refund in bitcoin may have to wait.\n",
            sats(part)
        ),
    };
    format!(
        "member       {}\nbalance      {}\nowed         {}\ncredit limit {}\ncan spend    {}\n\
         unconfirmed  {zero_conf}\ntop-up       {}\n{unbacked}",
        tab.member_id,
        signed_sats(view.balance_sats),
        sats(view.debt_sats),
        sats(tab.credit_limit_sats),
        sats(view.available_sats),
        or_dash(&tab.address),
    )
}

fn human(list: &TabList) -> String {
    let mut table = Table::new(&["MEMBER", ">BALANCE", ">OWED", ">LIMIT", ">CAN SPEND"]);
    let number = |sats: Sats| grouped(sats.saturating_signed().0);
    for view in &list.tabs {
        let TabView {
            tab,
            balance_sats,
            debt_sats,
            available_sats,
        } = view;
        let tab = tab.clone().unwrap_or_default();
        table.row([
            tab.member_id.into(),
            grouped(balance_sats.0),
            number(*debt_sats),
            number(tab.credit_limit_sats),
            number(*available_sats),
        ]);
    }
    format!("{table}{}", more(&list.next))
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::{SignedSats, Tab};

    #[test]
    fn a_tab_says_what_is_there_and_what_can_be_spent() {
        let reply = TabReply {
            height: 7,
            lightning_sats_max: Sats::ZERO,
            invoice: None,
            unbacked_sats: Sats::ZERO,
            tab: Some(TabView {
                tab: Some(Tab {
                    member_id: "alice".into(),
                    credit_limit_sats: Sats(1000),
                    ..Tab::default()
                }),
                balance_sats: SignedSats(-400),
                debt_sats: Sats::ZERO,
                available_sats: Sats(600),
            }),
            ..Default::default()
        };
        let expected = "\
member       alice
balance      -400 sats
owed         0 sats
credit limit 1,000 sats
can spend    600 sats
unconfirmed  as the site allows
top-up       -
";
        assert_eq!(describe(&reply), expected);
    }
}
