//! The club that the wizard has asked about. The node creates it at its first start.

use std::{fs, path::PathBuf, sync::Arc};

use anyhow::{Context as _, anyhow};
use dctrl_api::{Gateway, NodeClient};
use dctrl_auth::Identity;
use dctrl_proto::{
    currency::decimals,
    v1::{Club, ClubSet, Site, SiteSet},
};
use dctrl_settings::{Config, home};
use dctrl_ui::{features::dues, parse};
use dctrl_web::{fresh_id, server::wizard::Answers};
use serde::{Deserialize, Serialize};

use crate::edit;

#[derive(Serialize, Deserialize)]
pub(super) struct FirstClub {
    site: Site,
    club: Club,
}

fn file(config: &Config) -> PathBuf {
    config.log.dir.join("first-club.json")
}

impl FirstClub {
    pub(super) fn new(answers: &Answers) -> anyhow::Result<Self> {
        let id = fresh_id(&answers.club, |_| false);
        let (currency, (zone, zone_rule)) = (
            edit::currency(&answers.currency)?,
            parse::zone(&answers.zone).map_err(|why| anyhow!(why))?,
        );
        let decimals = if currency.is_empty() {
            0
        } else {
            decimals(&currency)
        };
        Ok(Self {
            site: Site {
                id: id.as_str().into(),
                name: answers.club.clone(),
                ..Site::default()
            },
            club: Club {
                currency,
                decimals,
                zone,
                zone_rule,
                keepers: vec![id.clone()],
                ..dues::new_club(id.into())
            },
        })
    }

    pub(super) fn save(&self, config: &Config) -> anyhow::Result<()> {
        Ok(home::write(&file(config), serde_json::to_vec(self)?)?)
    }
}

/// Creates the club in the administrator's name, if that is still to do.
pub async fn create(config: &Config, gateway: &Gateway) -> anyhow::Result<()> {
    let Ok(saved) = fs::read(file(config)) else {
        return Ok(());
    };
    let FirstClub { site, club } = serde_json::from_slice(&saved)?;
    let key = config
        .operator
        .key
        .as_deref()
        .context("operator.key is not set")?;
    let client = NodeClient::new(gateway.clone(), Arc::new(Identity::load(key)?));
    client.act(&SiteSet { site: Some(site) }).await?;
    client.act(&ClubSet { club: Some(club) }).await?;
    Ok(home::remove(&file(config))?)
}
