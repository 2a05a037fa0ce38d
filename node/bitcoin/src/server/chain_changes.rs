//! What changes the simulated chain, and the file that keeps it.
//!
//! The same changes in the same order make the same chain, hash by hash. So the file has a
//! line of JSON for each, and the chain is what comes of them.

use std::{
    fs::{File, OpenOptions},
    io::{self, BufRead, BufReader, ErrorKind, Write},
    path::Path,
    str::FromStr,
};

use bitcoin::{Address, Network, address::NetworkUnchecked};
use dctrl_proto::v1::{self, RefusalCode};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use tonic::Status;

use super::{hash, refusal};
use crate::{
    bitcoind::reduced,
    model::{SimChain, SimError},
    wire,
};

/// A request that changes the chain.
pub(super) trait ChainChange: Serialize + DeserializeOwned {
    /// What is answered.
    type Done;
    /// Its name in the file.
    const NAME: &str;

    /// Does it, or changes nothing.
    fn perform(&self, chain: &mut SimChain) -> Result<Self::Done, Status>;
}

impl ChainChange for v1::SimPayRequest {
    type Done = v1::SimTransaction;
    const NAME: &str = "pay";

    fn perform(&self, chain: &mut SimChain) -> Result<Self::Done, Status> {
        let paid = chain.pay(script(&self.address)?, self.amount_sats.0);
        paid.map(|paid| wire::transaction(&paid)).map_err(refuse)
    }
}

impl ChainChange for v1::SimReplaceRequest {
    type Done = v1::SimTransaction;
    const NAME: &str = "replace";

    fn perform(&self, chain: &mut SimChain) -> Result<Self::Done, Status> {
        let txid = hash(&self.txid, "txid")?;
        let paid = chain.replace(&txid, script(&self.address)?, self.amount_sats.0);
        paid.map(|paid| wire::transaction(&paid)).map_err(refuse)
    }
}

impl ChainChange for v1::SimSubmitRequest {
    type Done = v1::SimTransaction;
    const NAME: &str = "submit";

    fn perform(&self, chain: &mut SimChain) -> Result<Self::Done, Status> {
        let transaction = bitcoin::consensus::deserialize(&self.transaction).map_err(|error| {
            let problem = format!("not a transaction: {error}");
            refusal(RefusalCode::Invalid, "transaction", problem)
        })?;
        let taken = chain.submit(reduced(&transaction));
        taken.map(|taken| wire::transaction(&taken)).map_err(refuse)
    }
}

impl ChainChange for v1::SimMineRequest {
    type Done = v1::SimTip;
    const NAME: &str = "mine";

    fn perform(&self, chain: &mut SimChain) -> Result<Self::Done, Status> {
        chain.mine(self.blocks).map(wire::tip).map_err(refuse)
    }
}

impl ChainChange for v1::SimReorganiseRequest {
    type Done = v1::SimTip;
    const NAME: &str = "reorganise";

    fn perform(&self, chain: &mut SimChain) -> Result<Self::Done, Status> {
        let tip = chain.reorganise(self.depth, self.drop_transactions);
        tip.map(wire::tip).map_err(refuse)
    }
}

/// Where changes are written down; nowhere by default.
#[derive(Debug, Default)]
pub(super) struct ChainChanges(Option<File>);

impl ChainChanges {
    /// The chain that a file keeps. A new file keeps a new one.
    ///
    /// # Errors
    /// The file cannot be read and written, or has something else in it.
    pub(super) fn open(path: &Path) -> io::Result<(SimChain, Self)> {
        let mut options = OpenOptions::new();
        let file = options.read(true).append(true).create(true).open(path)?;
        let mut chain = SimChain::default();
        let (mut lines, mut line, mut whole) = (BufReader::new(&file), String::new(), 0);
        while lines.read_line(&mut line)? > 0 {
            // A last line without its end was being written when the process died.
            if line.ends_with('\n') {
                again(&mut chain, &line).map_err(|fault| {
                    let fault = format!("{} at byte {whole}: {fault}", path.display());
                    io::Error::new(ErrorKind::InvalidData, fault)
                })?;
                whole += line.len() as u64;
            }
            line.clear();
        }
        file.set_len(whole)?;
        // Nobody has watched.
        chain.take_notices();
        Ok((chain, Self(Some(file))))
    }

    /// Performs a change, and writes it down.
    pub(super) fn perform<D: ChainChange>(
        &mut self,
        chain: &mut SimChain,
        chain_change: &D,
    ) -> Result<D::Done, Status> {
        let done = chain_change.perform(chain)?;
        if let Some(file) = &mut self.0 {
            let line = format!("{}\n", json!({ (D::NAME): chain_change }));
            file.write_all(line.as_bytes())
                .map_err(|error| Status::data_loss(format!("the chain is not kept: {error}")))?;
        }
        Ok(done)
    }
}

/// Performs what a line says.
fn again(chain: &mut SimChain, line: &str) -> Result<(), String> {
    fn one<D: ChainChange>(chain: &mut SimChain, chain_change: &Value) -> Result<(), String> {
        let chain_change = D::deserialize(chain_change).map_err(|error| error.to_string())?;
        let done = chain_change.perform(chain);
        done.map(drop).map_err(|refused| refused.message().into())
    }
    let chain_change: Value = serde_json::from_str(line).map_err(|error| error.to_string())?;
    let chain_change = chain_change
        .as_object()
        .and_then(|chain_change| chain_change.iter().next());
    let Some((name, chain_change)) = chain_change else {
        return Err("no deed".into());
    };
    match name.as_str() {
        v1::SimPayRequest::NAME => one::<v1::SimPayRequest>(chain, chain_change),
        v1::SimReplaceRequest::NAME => one::<v1::SimReplaceRequest>(chain, chain_change),
        v1::SimSubmitRequest::NAME => one::<v1::SimSubmitRequest>(chain, chain_change),
        v1::SimMineRequest::NAME => one::<v1::SimMineRequest>(chain, chain_change),
        v1::SimReorganiseRequest::NAME => one::<v1::SimReorganiseRequest>(chain, chain_change),
        _ => Err(format!("{name} is no deed")),
    }
}

fn script(address: &str) -> Result<Vec<u8>, Status> {
    let invalid = |problem: String| refusal(RefusalCode::Invalid, "address", problem);
    let address = Address::<NetworkUnchecked>::from_str(address)
        .map_err(|error| invalid(format!("not a bitcoin address: {error}")))?
        .require_network(Network::Regtest)
        .map_err(|_| invalid("not an address of regtest, the simulated network".to_owned()))?;
    Ok(address.script_pubkey().into_bytes())
}

fn refuse(error: SimError) -> Status {
    let (code, field) = match &error {
        SimError::Amount(_) => (RefusalCode::Invalid, "amount_sats"),
        SimError::Blocks(_) => (RefusalCode::Invalid, "blocks"),
        SimError::Depth { .. } => (RefusalCode::Invalid, "depth"),
        SimError::NotInMempool(_) => (RefusalCode::Notfound, "txid"),
        SimError::Known(_) => (RefusalCode::Exists, "transaction"),
        SimError::Spent(..) | SimError::Fee(_) => (RefusalCode::Precond, "transaction"),
        SimError::MempoolFull => (RefusalCode::Exhausted, ""),
    };
    refusal(code, field, error.to_string())
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::Sats;

    use super::*;

    const ADDRESS: &str = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    #[test]
    fn a_chain_that_was_kept_goes_on_where_it_was() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("chain");
        let (mut chain, mut chain_changes) = ChainChanges::open(&path).expect("new");
        let payment = v1::SimPayRequest {
            address: ADDRESS.to_owned(),
            amount_sats: Sats(1500),
        };
        chain_changes.perform(&mut chain, &payment).expect("paid");
        let mine = v1::SimMineRequest { blocks: 2 };
        chain_changes.perform(&mut chain, &mine).expect("mined");
        let too_deep = v1::SimReorganiseRequest {
            depth: 9,
            drop_transactions: false,
        };
        chain_changes
            .perform(&mut chain, &too_deep)
            .expect_err("refused");
        chain_changes.perform(&mut chain, &payment).expect("paid");
        // As a power cut leaves it.
        let torn = OpenOptions::new().append(true).open(&path);
        torn.and_then(|mut file| file.write_all(b"{\"mine"))
            .expect("written");

        let (mut kept, mut chain_changes) = ChainChanges::open(&path).expect("kept");
        assert_eq!((kept.tip(), kept.mempool()), (chain.tip(), chain.mempool()));
        let next = chain_changes.perform(&mut kept, &mine).expect("mined");
        assert_eq!(Some(next), mine.perform(&mut chain).ok());
        assert_eq!(
            ChainChanges::open(&path).expect("again").0.tip(),
            chain.tip()
        );
    }

    #[test]
    fn a_file_of_something_else_is_refused_with_the_position() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("chain");
        std::fs::write(&path, "{\"mine\":{\"blocks\":1}}\n{\"burn\":{}}\n").expect("written");
        let fault = ChainChanges::open(&path).expect_err("no chain").to_string();
        assert!(fault.contains("at byte 22: burn is no deed"), "{fault}");
    }
}
