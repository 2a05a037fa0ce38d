//! `dctrl prices`

use clap::{Args, Subcommand};
use dctrl_proto::v1::{
    Cost, GetPricesRequest, ListedPrice, MemberId, PriceListSet, Prices, SiteId,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    features::prices,
    parse,
    terminal::{safe::printable, text},
};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Answered;
use crate::sheets;
use crate::submit::{SubmitArgs, submit_and_show};

/// A site's price lists.
#[derive(Debug, Subcommand)]
pub enum PricesCommand {
    /// Show a site's prices and price lists
    List {
        /// The site
        site: SiteId,
        /// Also show this member's discounted prices
        #[arg(long)]
        member: Option<MemberId>,
    },
    /// Create a price list, or change only the settings that you give
    Set(Box<SetArgs>),
}

/// What changes of a list.
#[derive(Args, Debug)]
pub struct SetArgs {
    /// The site
    site: SiteId,
    /// The price list's id, such as summer
    id: String,
    /// Prices, such as club-mate=1200 or kit=EUR:2.20; a price of `none` takes the product off the
    /// list
    #[arg(value_name = "PRODUCT=PRICE", value_parser = listed)]
    prices: Vec<ListedPrice>,
    /// Who the list applies to: `member`, a group of the club, or `everybody` (the default for a
    /// new list)
    #[arg(long)]
    class: Option<String>,
    /// The first day on which the list applies [default for a new list: today]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    from: Option<String>,
    /// The last day on which the list applies, or `none`
    #[arg(long, value_name = "DAY", value_parser = sheets::day_or_none)]
    until: Option<String>,
    /// For members or a group, the discount on all products that are not on the list
    #[arg(long, value_name = "PERCENT")]
    percent_off: Option<u32>,
    /// Remove the list
    #[arg(long)]
    remove: bool,
    /// Change the list only if it is still at this version [default: the current one]
    #[arg(long, value_name = "VERSION")]
    expected_version: Option<u64>,
    #[command(flatten)]
    submit: SubmitArgs,
}

fn listed(text: &str) -> Result<ListedPrice, String> {
    let (product, price) = sheets::pair(text)?;
    let price = (!price.eq_ignore_ascii_case("none"))
        .then(|| parse::price(&price))
        .transpose()?;
    Ok(ListedPrice {
        product_id: product.to_lowercase(),
        price: price.map(Cost::from),
    })
}

/// Runs `dctrl prices …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: PricesCommand) -> Result<(), Failure> {
    let args = match command {
        PricesCommand::List { site, member } => {
            let answer = ask(context, &site, member.unwrap_or_default()).await?;
            return context.out.answer(&answer, human);
        }
        PricesCommand::Set(args) => *args,
    };
    let all = ask(context, &args.site, MemberId::NONE).await?.reply.lists;
    let mut list = all
        .into_iter()
        .find(|one| one.id == args.id)
        .unwrap_or_default();
    (list.site_id, list.id, list.removed) = (args.site, args.id, args.remove);
    list.class = args
        .class
        .map(|class| class.to_lowercase())
        .unwrap_or(list.class);
    if list.class == "everybody" {
        list.class.clear();
    }
    list.from_on = args.from.unwrap_or(list.from_on);
    list.until_on = args.until.unwrap_or(list.until_on);
    list.percent_off = args.percent_off.unwrap_or(list.percent_off);
    list.prices
        .retain(|one| !args.prices.iter().any(|it| it.product_id == one.product_id));
    list.prices
        .extend(args.prices.into_iter().filter(|one| one.price.is_some()));
    let set = PriceListSet {
        expected_version: args.expected_version.unwrap_or(list.version),
        list: Some(list),
    };
    submit_and_show(context, &args.submit, &set).await
}

async fn ask(
    context: &Context,
    site_id: &SiteId,
    member_id: MemberId,
) -> Result<Answered<Prices>, Failure> {
    let request = GetPricesRequest {
        site_id: site_id.to_owned(),
        member_id,
    };
    context
        .nodes
        .query(async |mut client| client.get_prices(request.clone()).await)
        .await
}

fn human(prices: &Prices) -> String {
    let part = |title: String, all: &[ListedPrice]| {
        let mut table = Table::new(&["PRODUCT", ">PRICE"]);
        all.iter().for_each(|one| {
            table.row([
                one.product_id.clone(),
                text::price(one.price.as_ref().map(Cost::price).as_ref()),
            ])
        });
        format!("{}\n{table}\n", printable(&title))
    };
    let lists = prices.lists.iter().map(|one| {
        part(
            format!(
                "{}, version {}. {}",
                one.id,
                one.version,
                prices::price_list(one)
            ),
            &one.prices,
        )
    });
    let own =
        (!prices.own.is_empty()).then(|| part("What the member pays now".to_owned(), &prices.own));
    lists.chain(own).collect::<String>() + &printable(&format!("today is {}", prices.today)) + "\n"
}
