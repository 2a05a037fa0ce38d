//! Which fields are ids and amounts. They get a Rust type of their own; `src/codec.rs` says how.

use std::collections::BTreeSet;

use prost_types::{
    DescriptorProto, FieldDescriptorProto, FileDescriptorSet,
    field_descriptor_proto::{Label, Type},
};

/// The fields of each type of id, by the end of their name or as `Message.field`.
const IDS: [(&str, &[&str]); 3] = [
    (
        "MemberId",
        &[
            "member_id",
            "member_ids",
            "author_id",
            "by_id",
            "holder_id",
            "operator_id",
            "owner_id",
            "payer_id",
            "publisher_id",
            "to_id",
            "recorded_for",
            "CashBox.counted_by",
            "Club.report_to",
            "Contract.notice_by",
            "ContractVersion.proposed_by",
            "Credential.issuer_id",
            "FederationPaused.by",
            "IssuedInvitation.made_by",
            "Member.id",
            "Membership.family",
            "Offer.offered_by",
            "OpenDecision.proposed_by",
            "Partner.ended_by",
            "Payout.creator",
            "ProgramVersion.proposed_by",
            "Promise.made_by",
            "PromiseRound.confirmed_by",
            "Shipment.sent_by",
            "SiteFile.put_by",
            "SiteMessage.removed_by",
            "Vend.redeemed_by",
        ],
    ),
    (
        "SiteId",
        &[
            "site",
            "sites",
            "site_id",
            "site_ids",
            "Site.id",
            "Site.parent",
        ],
    ),
    ("MachineId", &["machine_id", "machine_ids", "Machine.id"]),
];

/// Changes the descriptors that Rust is generated from. Those that clients get stay as they are.
pub(crate) fn assign(config: &mut prost_build::Config, descriptors: &mut FileDescriptorSet) {
    let mut types = BTreeSet::new();
    let ours = descriptors.file.iter_mut();
    for file in ours.filter(|file| file.package() == "dctrl.v1") {
        for message in &mut file.message_type {
            let derives = derives(message);
            assign_fields(message, &mut types);
            if message.field.iter().any(|it| it.r#type() == Type::Group) {
                config.type_attribute(format!(".dctrl.v1.{}", message.name()), derives);
            }
        }
    }
    for rust in types {
        config.extern_path(format!(".{}", stand_in(&rust)), rust);
    }
    config.prost_path("crate::codec");
}

fn assign_fields(message: &mut DescriptorProto, types: &mut BTreeSet<String>) {
    let name = message.name().to_owned();
    for field in &mut message.field {
        // A variant of a `oneof` is written even if it is zero, and its name says what it is.
        let in_oneof = field.oneof_index.is_some() && !field.proto3_optional();
        let Some(value) = value_type(&name, field).filter(|_| !in_oneof) else {
            continue;
        };
        let rust = match (field.label(), field.proto3_optional()) {
            (Label::Repeated, _) => format!("Vec<crate::v1::{value}>"),
            (_, true) => format!("Option<crate::v1::{value}>"),
            _ => format!("crate::v1::{value}"),
        };
        field.set_type(Type::Group);
        field.set_label(Label::Required);
        field.type_name = Some(format!(".{}", stand_in(&rust)));
        (field.oneof_index, field.proto3_optional) = (None, None);
        types.insert(rust);
    }
    for nested in &mut message.nested_type {
        assign_fields(nested, types);
    }
}

/// Whether a string field has the type of an id.
pub(crate) fn is_id(message: &str, field: &FieldDescriptorProto) -> bool {
    value_type(message, field).is_some()
}

/// The Rust type of an id or an amount.
pub(crate) fn value_type(message: &str, field: &FieldDescriptorProto) -> Option<&'static str> {
    let name = field.name();
    // Protobuf packs a list of numbers, which `codec.rs` does not do.
    let is_amount = field.label() != Label::Repeated && name.split('_').any(|word| word == "sats");
    let matches = |pattern: &&str| match pattern.split_once('.') {
        Some(exactly) => exactly == (message, name),
        None => format!("_{name}").ends_with(&format!("_{pattern}")),
    };
    match field.r#type() {
        Type::Uint64 if is_amount => Some("Sats"),
        Type::Sint64 if is_amount => Some("SignedSats"),
        Type::String => {
            let found = IDS.iter().find(|(_, fields)| fields.iter().any(matches));
            found.map(|(id, _)| *id)
        }
        _ => None,
    }
}

/// What prost derives for a message of scalars, but not for one that has a group.
fn derives(message: &DescriptorProto) -> &'static str {
    let has = |kind| message.field.iter().any(|it| it.r#type() == kind);
    let has_list = message.field.iter().any(|it| it.label() == Label::Repeated);
    if has(Type::Message) {
        ""
    } else if has_list || has(Type::String) || has(Type::Bytes) {
        "#[derive(Eq, Hash)]"
    } else {
        "#[derive(Copy, Eq, Hash)]"
    }
}

/// A protobuf name that stands for a Rust type.
fn stand_in(rust: &str) -> String {
    rust.replace(|sign: char| !sign.is_alphanumeric(), "_")
}
