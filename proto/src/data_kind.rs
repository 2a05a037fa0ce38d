//! The kinds of encrypted data that `data_kinds.proto` declares.

use prost::Message;

use crate::v1::{DataKind, DataOwner, DataReader};

/// In the order of the file.
#[must_use]
pub fn all() -> Vec<DataKind> {
    let mut bytes = &include_bytes!(concat!(env!("OUT_DIR"), "/data_kinds.bin"))[..];
    std::iter::from_fn(|| DataKind::decode_length_delimited(&mut bytes).ok()).collect()
}

/// The kind of a field such as `MessagePost.text`, when it stands in this action.
#[must_use]
pub fn of(action: &str, field: &str) -> Option<DataKind> {
    let find = |name: String| all().into_iter().find(|it| it.fields.contains(&name));
    find(format!("{action}/{field}")).or_else(|| find(field.to_owned()))
}

/// The table in `docs/reference/personal-data.md`.
#[must_use]
pub fn table() -> String {
    let mut table = "| Data | Readers | If the member moves to another club | Kept |\n| --- | --- | --- | --- |\n".to_owned();
    for kind in all() {
        let readers = Vec::from_iter(kind.readers().map(|it| match it {
            DataReader::Member => "the member",
            DataReader::Recipients => "the recipients",
            DataReader::Group => "those in the group",
            DataReader::Members => "the club's members",
            DataReader::Staff => "staff",
            DataReader::Board => "the board",
        }));
        let mut readers = readers.join(", ");
        readers[..1].make_ascii_uppercase();
        if !kind.other_readers.is_empty() {
            readers = format!("{readers}. {}", kind.other_readers);
        }
        let moving = match kind.owner() {
            DataOwner::Club => "Stays",
            DataOwner::Member => "Goes along",
            DataOwner::Membership => "Ends",
        };
        let kept = Some(kind.kept.as_str()).filter(|it| !it.is_empty());
        table += &format!(
            "| {} | {readers} | {moving} | {} |\n",
            kind.what,
            kept.unwrap_or("Until erasure")
        );
    }
    table
}
