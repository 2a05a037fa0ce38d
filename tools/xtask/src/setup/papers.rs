//! What reads a treasurer's files in her journey.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use super::{Need, packages_of, python};
use crate::{command::output, project::Project};

const NEEDS: [Need; 3] = [
    Need {
        package: "poppler-utils",
        why: "reads the PDF files of invoices",
    },
    Need {
        package: "libxml2-utils",
        why: "checks direct debits against their schema",
    },
    Need {
        package: "hledger",
        why: "reads the exported books",
    },
];

/// Makes sure that they are there, and returns the file with the schema of direct debits.
///
/// # Errors
/// If the machine is no Debian, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    packages_of(&NEEDS)?;
    let folder = "import sepaxml; print(sepaxml.__path__[0])";
    let folder = output(Command::new(python::SEPAXML.install(project)?).args(["-c", folder]))?;
    Ok(PathBuf::from(folder.trim()).join("schemas/pain.008.001.08.xsd"))
}
