//! The table of kinds of data, from the option `(data_kind)`. No encrypted field may be left out.

use protox::prost_reflect::{DescriptorPool, DynamicMessage, FieldDescriptor};

use crate::{fields, texts};

/// It carries texts of every kind, which are encrypted already.
const CARRIER: &str = "EncryptedText.encrypted";

fn named_fields(kind: &DynamicMessage) -> Vec<String> {
    let list = kind.get_field_by_name("fields");
    let names = list.iter().filter_map(|it| it.as_list()).flatten();
    names
        .filter_map(|it| Some(it.as_str()?.rsplit('/').next()?.to_owned()))
        .collect()
}

/// The encoded `DataKind`s, each with its length in front.
///
/// # Errors
/// A field that needs a kind and has none, or one that is named and does not exist.
pub(crate) fn encoded(pool: &DescriptorPool) -> Result<Vec<u8>, String> {
    let option = pool.get_extension_by_name("dctrl.v1.data_kind");
    let file = pool.get_file_by_name("dctrl/v1/data_kinds.proto");
    let (option, file) = option.zip(file).ok_or("there are no kinds of data")?;
    let options = file.options();
    let list = options.get_extension(&option);
    let kinds = Vec::from_iter(
        list.as_list()
            .into_iter()
            .flatten()
            .filter_map(|it| it.as_message()),
    );
    let named = Vec::from_iter(kinds.iter().flat_map(|it| named_fields(it)));
    let all = Vec::from_iter(
        pool.all_messages()
            .flat_map(|it| Vec::from_iter(it.fields())),
    );
    let name = |it: &FieldDescriptor| format!("{}.{}", it.parent_message().name(), it.name());
    let needs_kind = |it: &&FieldDescriptor| {
        texts::is_private(it)
            || (it.parent_message().name() == "PersonalDetails" && fields::info(it).is_some())
    };
    let mut needing = all.iter().filter(needs_kind).map(name);
    if let Some(field) = needing.find(|it| it != CARRIER && !named.contains(it)) {
        return Err(format!("{field} needs a place in data_kinds.proto"));
    }
    let existing = Vec::from_iter(all.iter().map(name));
    if let Some(field) = named.iter().find(|it| !existing.contains(it)) {
        return Err(format!(
            "data_kinds.proto names {field}, which does not exist"
        ));
    }
    let bytes = kinds
        .iter()
        .map(|it| protox::prost_reflect::prost::Message::encode_length_delimited_to_vec(*it));
    Ok(bytes.flatten().collect())
}
