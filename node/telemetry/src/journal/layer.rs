//! Lines from the events of `tracing`.

use std::{collections::BTreeMap, error::Error, fmt, iter};

use tracing::{
    Event, Subscriber,
    field::{Field, Visit},
    span::{Attributes, Id, Record},
};
use tracing_subscriber::{Layer, layer::Context, registry::LookupSpan};

use super::{Journal, Origin};
use crate::{Level, Line, line::clean_name};

/// Causes of an error that are logged.
const CAUSES_MAX: usize = 8;
/// It logs each row that it writes, which would be another row to write.
const DATABASE_CLIENT: &str = "tokio_postgres";

pub(super) struct Lines(pub(super) Journal);

#[derive(Default)]
struct Fields(BTreeMap<String, String>);

impl<S: Subscriber + for<'a> LookupSpan<'a>> Layer<S> for Lines {
    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        self.on_record(id, &Record::new(attributes.values()), context);
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        // Formatted before the span is locked, since a value may log while it is.
        let mut fields = Fields::default();
        values.record(&mut fields);
        let Some(span) = context.span(id) else { return };
        let mut extensions = span.extensions_mut();
        match extensions.get_mut::<Fields>() {
            Some(known) => known.0.extend(fields.0),
            None => extensions.insert(fields),
        }
    }

    fn on_event(&self, event: &Event<'_>, context: Context<'_, S>) {
        let target = event.metadata().target();
        let level = match *event.metadata().level() {
            tracing::Level::ERROR => Level::Error,
            tracing::Level::WARN => Level::Warn,
            tracing::Level::INFO => Level::Info,
            _ => Level::Debug,
        };
        self.0.offer(Origin::Own, level, target, || {
            let mut fields = Fields::default();
            let spans = context.event_scope(event);
            for span in spans.into_iter().flat_map(|spans| spans.from_root()) {
                if let Some(known) = span.extensions().get::<Fields>() {
                    fields.0.extend(known.0.clone());
                }
            }
            event.record(&mut fields);
            let Fields(mut fields) = fields;
            let message = fields.remove("message").unwrap_or_default();
            // Libraries that use the crate `log` have their target in a field.
            let source = clean_name(fields.get("log.target").map_or(target, String::as_str));
            fields.retain(|name, _| !name.starts_with("log."));
            let is_echo = level == Level::Debug && source.starts_with(DATABASE_CLIENT);
            (!is_echo).then(|| Line::clean(level, source, &message, &fields))
        });
    }
}

impl Visit for Fields {
    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.0.insert(field.name().to_owned(), format!("{value:?}"));
    }

    fn record_str(&mut self, field: &Field, value: &str) {
        self.0.insert(field.name().to_owned(), value.to_owned());
    }

    fn record_error(&mut self, field: &Field, value: &(dyn Error + 'static)) {
        let causes = iter::successors(Some(value), |error| (*error).source()).take(CAUSES_MAX);
        let causes: Vec<String> = causes.map(ToString::to_string).collect();
        self.record_str(field, &causes.join(": "));
    }
}
