//! The methods of the gRPC service.

use std::collections::BTreeMap;

use prost::Message as _;
use prost_types::FileDescriptorSet;

use super::comment;
use crate::DESCRIPTORS;

/// Field number of `service` in a file's descriptor, in source paths.
const SERVICE: i32 = 6;
/// Field number of `method` in a service's descriptor, in source paths.
const METHOD: i32 = 2;
/// The node's.
const NAME: &str = "Dctrl";

/// A method of the service.
#[derive(Clone, Debug)]
pub struct Method {
    /// The comment above it, as one paragraph.
    pub doc: String,
    /// The name of the response message.
    pub reply: String,
    /// The name of the request message.
    pub request: String,
    /// Whether the response is a stream.
    pub streams: bool,
}

/// The methods of the node's service by name.
///
/// # Panics
/// Never, because the build generates the descriptors.
#[must_use]
pub fn methods() -> BTreeMap<String, Method> {
    let set = FileDescriptorSet::decode(DESCRIPTORS).expect("the build wrote it");
    let mut methods = BTreeMap::new();
    for file in &set.file {
        for (service, at) in file.service.iter().zip(0..) {
            if service.name() != NAME {
                continue;
            }
            for (method, number) in service.method.iter().zip(0..) {
                let short = |name: &str| name.rsplit('.').next().unwrap_or_default().to_owned();
                let known = Method {
                    doc: comment(file, &[SERVICE, at, METHOD, number]),
                    reply: short(method.output_type()),
                    request: short(method.input_type()),
                    streams: method.server_streaming(),
                };
                methods.insert(method.name().to_owned(), known);
            }
        }
    }
    methods
}
