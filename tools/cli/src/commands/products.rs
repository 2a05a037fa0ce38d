//! `dctrl products`

use clap::Subcommand;
use dctrl_proto::v1::{
    GetProductRequest, Product, ProductList, ProductReply, ProductSet, product::Price,
};
use dctrl_ui::table::Table;
use dctrl_ui::{
    parse,
    terminal::text::{price, time},
};

use super::find_row;
use crate::{
    context::Context,
    failure::Failure,
    pages::{PageArgs, more},
    submit::{SubmitArgs, submit_and_show},
};

/// The catalogue.
#[derive(Debug, Subcommand)]
pub enum ProductsCommand {
    /// List products, sorted by id
    List(PageArgs),
    /// Show a product and its earlier versions
    Show {
        /// The product's id
        id: String,
    },
    /// Add a product, or change only the settings that you give
    Set {
        /// What changes.
        #[command(flatten)]
        product: ProductArgs,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Set a product's barcodes and its bottle deposit, which fridges use
    Packaging {
        /// The product's id
        id: String,
        /// A barcode; may be repeated. Any barcodes that you leave out are removed
        #[arg(long, value_name = "CODE")]
        barcode: Vec<String>,
        /// The deposit, in the currency of the price: `EUR:0.15` [default: none]
        #[arg(long, value_name = "PRICE", value_parser = deposit)]
        deposit: Option<dctrl_proto::v1::FiatPrice>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

fn deposit(text: &str) -> Result<dctrl_proto::v1::FiatPrice, String> {
    match parse::price(text)? {
        Price::PriceFiat(price) => Ok(price),
        Price::PriceSats(_) => Err("a deposit needs a currency, as in EUR:0.15".to_owned()),
    }
}

/// What changes of a product.
#[derive(clap::Args, Debug)]
pub struct ProductArgs {
    /// The product's id
    id: String,
    /// The display name
    #[arg(long)]
    name: Option<String>,
    /// The price in sats, such as `1500`, or in a currency, such as `EUR:2.50` or `JPY:500`
    #[arg(long, value_name = "PRICE", value_parser = parse::price)]
    price: Option<Price>,
    /// Change the product only if it is still at this version [default: the current one]
    #[arg(long, value_name = "VERSION")]
    expected_version: Option<u64>,
}

impl ProductArgs {
    /// With the rest as it is now.
    pub(super) async fn change(self, context: &Context) -> Result<ProductSet, Failure> {
        let Self {
            id,
            name,
            price,
            expected_version,
        } = self;
        let known = find_row!(context.nodes, list_products, products, |one| one.id == id);
        let mut product = known.unwrap_or_else(|| Product {
            name: id.clone(),
            id,
            ..Product::default()
        });
        let seen = product.version;
        product.name = name.unwrap_or(product.name);
        product.price = price.or(product.price);
        Ok(ProductSet {
            product: Some(product),
            expected_version: expected_version.unwrap_or(seen),
        })
    }
}

/// Runs `dctrl products …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: ProductsCommand) -> Result<(), Failure> {
    match command {
        ProductsCommand::List(page) => {
            let answer = context
                .nodes
                .query(async |mut client| client.list_products(page.request()).await)
                .await?;
            context.out.answer(&answer, human)
        }
        ProductsCommand::Show { id } => {
            let request = GetProductRequest { id };
            let answer = context
                .nodes
                .query(async |mut client| client.get_product(request.clone()).await)
                .await?;
            context.out.answer(&answer, versions)
        }
        ProductsCommand::Packaging {
            id,
            barcode,
            deposit,
            submit,
        } => {
            let payload = dctrl_proto::v1::ProductPackaging {
                product_id: id,
                barcodes: barcode,
                deposit,
            };
            submit_and_show(context, &submit, &payload).await
        }
        ProductsCommand::Set { product, submit } => {
            let payload = product.change(context).await?;
            submit_and_show(context, &submit, &payload).await
        }
    }
}

fn human(list: &ProductList) -> String {
    let mut table = Table::new(&["ID", "NAME", ">PRICE", ">VERSION"]);
    for product in &list.products {
        table.row([
            product.id.clone(),
            product.name.clone(),
            price(product.price.as_ref()),
            product.version.to_string(),
        ]);
    }
    format!("{table}{}", more(&list.next))
}

fn versions(reply: &ProductReply) -> String {
    let mut table = Table::new(&[">VERSION", "NAME", ">PRICE", "UNTIL"]);
    let earlier = reply.earlier.iter().map(|one| (&one.product, one.until_ms));
    for (product, until_ms) in [(&reply.product, 0)].into_iter().chain(earlier) {
        let it = product.clone().unwrap_or_default();
        table.row([
            it.version.to_string(),
            it.name,
            price(it.price.as_ref()),
            time(until_ms),
        ]);
    }
    table.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_catalogue_is_a_table() {
        let list = ProductList {
            height: 3,
            products: vec![Product {
                id: "club-mate".into(),
                name: "Club-Mate 0.5 l".into(),
                version: 1,
                price: Some(Price::PriceSats(1500)),
                ..Default::default()
            }],
            next: String::new(),
        };
        let expected = "\
ID         NAME                  PRICE  VERSION
club-mate  Club-Mate 0.5 l  1,500 sats        1
";
        assert_eq!(human(&list), expected);
    }
}
