//! Fobs from a list of members, as a spreadsheet saves it.

use anyhow::{Result, ensure};
use serde_json::json;

use super::front::Front;
use crate::federation::Federation;

use crate::journey::fittings::{prints, run};

const LIST: &str = "Name;Transponder;Status\r\nBob;4711;\r\nCarla;1,2E+11;\r\nDora;0000004711;\r\nEmil;4712;ausgetreten\r\n";
pub(super) const BOBS_FOB: &str = "0000004711";
const IMPORT: &str = "members import alpha list.csv --fob-key fob.key";

pub(super) async fn go(federation: &Federation, front: &mut Front) -> Result<()> {
    std::fs::write(federation.dir().join("list.csv"), LIST)?;
    run(
        federation,
        &[
            "club set alpha --zone Europe/Berlin --currency EUR --custodians alpha",
            "club plan alpha free --name Free --price 0",
        ],
    )
    .await?;
    ensure!(
        run(federation, &[IMPORT]).await.is_err(),
        "faulty rows went unnoticed"
    );
    let again = federation
        .cli()
        .line(&format!("{IMPORT} --dry-run"))
        .await?;
    ensure!(
        again["counts"] == json!({"nothing": 2, "cannot": 2}),
        "{again}"
    );
    prints(federation, "doors list", "on its list: 1").await?;
    front.opens_for(BOBS_FOB).await
}
