//! The fobs of a list. One that was blocked since stays blocked.

use dctrl_host::clock::now_ms;
use dctrl_import::members::List;
use std::collections::BTreeMap;
use std::path::PathBuf;

use clap::Args;
use dctrl_proto::fob::Tap;
use dctrl_proto::v1::{Club, FobAdd};
use dctrl_ui::parse::{self, Digits};

use crate::commands::fobs;
use crate::context::{Context, load_identity};
use crate::failure::Failure;
use crate::sheets::Does;
use crate::sheets::Verdict;

#[derive(Args, Debug)]
pub(super) struct FobArgs {
    /// The federation's fob key, to give out the fobs of the list
    #[arg(long, value_name = "FILE")]
    fob_key: Option<PathBuf>,
    /// Their numbers are hexadecimal
    #[arg(long, requires = "fob_key")]
    hex: bool,
}

#[derive(Default)]
pub(super) struct Fobs {
    site_id: String,
    by_line: BTreeMap<usize, Vec<Vec<u8>>>,
    /// Whose each is that the site has given out.
    owners: BTreeMap<Vec<u8>, String>,
}

impl FobArgs {
    /// What is no number becomes a fault of its row.
    pub(super) async fn read(
        &self,
        context: &Context,
        club: &Club,
        list: &mut List,
    ) -> Result<Fobs, Failure> {
        let mut found = Fobs {
            site_id: club.site_id.clone(),
            ..Fobs::default()
        };
        let Some(file) = &self.fob_key else {
            if list.rows.iter().any(|row| !row.fob.is_empty()) {
                list.ignored.push("fobs, which take --fob-key".to_owned());
            }
            return Ok(found);
        };
        let (key, today) = (load_identity(file)?.seed(), club.clocks().day(now_ms()).0);
        let digits = if self.hex {
            Digits::Hex
        } else {
            Digits::Listed
        };
        for row in list
            .rows
            .iter_mut()
            .filter(|row| !row.has_left && row.left_on.is_none_or(|day| day >= today))
        {
            for text in row
                .fob
                .split([';', '|', '\n'])
                .filter(|text| !text.trim_matches([' ', '-']).is_empty())
            {
                match parse::fob(text, digits) {
                    Ok(number) => found
                        .by_line
                        .entry(row.line)
                        .or_default()
                        .push(Tap::new(&key, number).id()),
                    // Then those without letters are, too.
                    Err(_)
                        if text.contains(char::is_alphabetic)
                            && parse::fob(text, Digits::Hex).is_ok() =>
                    {
                        return Err(Failure::usage(
                            "fob.number",
                            format!(
                                "the fob in line {} has letters: say --hex if all are hexadecimal",
                                row.line
                            ),
                        ));
                    }
                    Err(why) => row.faults.push(why.to_owned()),
                }
            }
        }
        let given = fobs::all(context, None, Some(club.site_id.clone())).await?;
        found.owners = given
            .into_iter()
            .map(|fob| (fob.id, fob.member_id))
            .collect();
        Ok(found)
    }
}

impl Fobs {
    /// Those of a row whose member is there.
    pub(super) async fn give(
        &mut self,
        context: &Context,
        verdict: &mut Verdict,
        dry_run: bool,
    ) -> Result<(), Failure> {
        for fob_id in self.by_line.remove(&verdict.line).unwrap_or_default() {
            if verdict.does == Does::Cannot || verdict.member_id.is_empty() {
                break;
            }
            if let Some(owner) = self.owners.get(&fob_id) {
                if *owner != verdict.member_id {
                    verdict.does = Does::Cannot;
                    verdict.what += &format!("; but the fob was given to {owner}");
                }
                continue;
            }
            if verdict.does == Does::Nothing {
                verdict.does = Does::Change;
            }
            verdict.what += "; a new fob";
            self.owners
                .insert(fob_id.clone(), verdict.member_id.clone());
            let add = FobAdd {
                site_id: self.site_id.clone(),
                member_id: verdict.member_id.clone(),
                fob_id,
                label: String::new(),
            };
            if !dry_run {
                verdict.carry_out(context, &add).await?;
            }
        }
        Ok(())
    }
}
