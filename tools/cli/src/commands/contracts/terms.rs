//! The terms of a contract as people type them.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use dctrl_proto::contract::WHOLE;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{ContractKind, ContractTerms, Share};
use dctrl_ui::parse;

use crate::failure::Failure;
use crate::sheets;
use crate::submit::SubmitArgs;

/// What a contract is for.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Kind {
    /// A member belongs to the site's club, for a fixed price
    Membership,
    /// A member pays the site for space, from their tab into the site's budget
    Hosting,
    /// The site's income is shared. More than half of the operators must also sign
    Shares,
}

impl From<Kind> for ContractKind {
    fn from(kind: Kind) -> Self {
        match kind {
            Kind::Membership => Self::Membership,
            Kind::Hosting => Self::Hosting,
            Kind::Shares => Self::RevenueShare,
        }
    }
}

/// What can differ between versions.
#[derive(Args, Debug)]
pub struct TermsArgs {
    /// The contract's title
    #[arg(long)]
    title: Option<String>,
    /// A text file with any other terms, or `-` for standard input
    #[arg(long, value_name = "FILE")]
    text: Option<PathBuf>,
    /// The first day [default: the day of the last signature]
    #[arg(long, value_name = "DAY", value_parser = sheets::day)]
    from: Option<String>,
    /// The last day, or `none`
    #[arg(long, value_name = "DAY", value_parser = sheets::day_or_none)]
    until: Option<String>,
    /// The minimum term, during which giving notice cannot end the contract
    #[arg(long, value_name = "MONTHS")]
    term: Option<u32>,
    /// The notice period [default for a new contract: 30]
    #[arg(long, value_name = "DAYS")]
    notice: Option<u32>,
    /// The monthly price, such as `5000` (sats) or `EUR:20`
    #[arg(long, value_parser = parse::price)]
    price: Option<Price>,
    /// The club's plan, for a membership
    #[arg(long)]
    plan: Option<String>,
    /// A member's share, such as `alice=12.5=bc1q…`; may be repeated. You can omit the address when
    /// amending. The federation keeps whatever is not allocated
    #[arg(long, value_name = "MEMBER=PERCENT=ADDRESS", value_parser = share)]
    share: Vec<Share>,
    /// The share that goes to the site's budget
    #[arg(long, value_name = "PERCENT", value_parser = per_mille)]
    budget: Option<u32>,
    #[command(flatten)]
    pub(super) submit: SubmitArgs,
}

fn per_mille(text: &str) -> Result<u32, String> {
    let bare = text
        .trim_end_matches(|sign: char| sign == '%' || sign.is_whitespace())
        .trim_start();
    let (whole, tenth) = bare.split_once(['.', ',']).unwrap_or((bare, ""));
    let tenth = tenth.trim_end_matches('0');
    let read = format!("{whole}{tenth:0<1}")
        .parse()
        .ok()
        .filter(|parts| !bare.is_empty() && tenth.len() <= 1 && *parts <= WHOLE);
    read.ok_or_else(|| "write 0 to 100 percent with one decimal at most, such as 12.5".to_owned())
}

fn share(text: &str) -> Result<Share, String> {
    let (member, rest) = sheets::pair(text)?;
    let (percent, address) = rest.split_once('=').unwrap_or((&rest, ""));
    let address = if address.is_empty() {
        String::new()
    } else {
        parse::address(address)?
    };
    Ok(Share {
        member_id: member.to_lowercase().into(),
        address,
        per_mille: per_mille(percent)?,
    })
}

impl TermsArgs {
    /// With the rest as it is in `terms`.
    pub(super) fn over(&self, mut terms: ContractTerms) -> Result<ContractTerms, Failure> {
        if let Some(file) = &self.text {
            terms.text = sheets::read(file, dctrl_import::text)?
                .replace("\r\n", "\n")
                .replace('\r', "\n")
                .trim()
                .to_owned();
        }
        for (field, typed) in [
            (&mut terms.title, &self.title),
            (&mut terms.starts_on, &self.from),
            (&mut terms.ends_on, &self.until),
            (&mut terms.plan_id, &self.plan),
        ] {
            typed.iter().for_each(|typed| field.clone_from(typed));
        }
        terms.term_months = self.term.unwrap_or(terms.term_months);
        terms.notice_days = self.notice.unwrap_or(terms.notice_days);
        terms.price = self.price.clone().map(Into::into).or(terms.price);
        terms.budget_per_mille = self.budget.unwrap_or(terms.budget_per_mille);
        if !self.share.is_empty() {
            let before = std::mem::replace(&mut terms.shares, self.share.clone());
            for one in terms.shares.iter_mut().filter(|one| one.address.is_empty()) {
                let known = before
                    .iter()
                    .find(|it| it.member_id == one.member_id)
                    .map(|it| it.address.clone());
                one.address = known.ok_or_else(|| {
                    Failure::usage(
                        "contract.address",
                        format!("name an address for the share of {}", one.member_id),
                    )
                })?;
            }
        }
        if terms.kind() == ContractKind::RevenueShare {
            let given = terms
                .shares
                .iter()
                .map(|one| one.per_mille)
                .chain([terms.budget_per_mille]);
            terms.federation_per_mille = given.fold(WHOLE, u32::saturating_sub);
        }
        Ok(terms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_is_read_as_people_write_it() {
        assert_eq!(
            ["12.5", "12,50 %", "40%", " 100.0", "0", ".5"].map(|text| per_mille(text).unwrap()),
            [125, 125, 400, 1000, 0, 5]
        );
        for wrong in ["", "%", "12.55", "100.1", "-1", "1.2.3", "half"] {
            assert!(per_mille(wrong).is_err(), "{wrong}");
        }
    }
}
