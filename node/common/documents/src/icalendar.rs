//! Writes a calendar in the format of RFC 5545.

use dctrl_proto::calendar::{Day, Zone};

const LINE_BYTES_MAX: usize = 75;

/// When an event takes place.
#[derive(Clone, Copy, Debug)]
pub enum When {
    /// From and until, in milliseconds since the Unix epoch.
    Between(u64, u64),
    /// On a whole day, wherever the reader is.
    On(Day),
}

/// One entry of a calendar.
#[derive(Clone, Debug)]
pub struct Event {
    /// Stays the same, so that a calendar app updates the entry and does not add another.
    pub uid: String,
    /// Its time.
    pub when: When,
    /// Its title.
    pub summary: String,
    /// May be empty.
    pub description: String,
}

fn escaped(text: &str) -> String {
    let text = text
        .replace("\r\n", "\n")
        .replace('\\', "\\\\")
        .replace(';', "\\;")
        .replace(',', "\\,");
    // Some programs also end a line at Unicode's separators.
    let text = text.replace(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}'], "\\n");
    text.replace(char::is_control, " ")
}

fn moment(time_ms: u64) -> String {
    Zone::default()
        .local(time_ms)
        .strftime("%Y%m%dT%H%M%SZ")
        .to_string()
}

fn date(day: Day) -> String {
    day.to_string().replace('-', "")
}

/// Adds a line, folded between characters.
fn push(out: &mut String, line: &str) {
    let mut used = 0;
    for sign in line.chars() {
        if used + sign.len_utf8() > LINE_BYTES_MAX {
            out.push_str("\r\n ");
            used = 1;
        }
        out.push(sign);
        used += sign.len_utf8();
    }
    out.push_str("\r\n");
}

/// A calendar with this name, as it is at `now_ms`.
#[must_use]
pub fn write(name: &str, events: &[Event], now_ms: u64) -> String {
    let mut out = String::new();
    let mut line = |text: &str| push(&mut out, text);
    line("BEGIN:VCALENDAR");
    line("VERSION:2.0");
    line("PRODID:-//DCTRL//Calendar//EN");
    line(&format!("NAME:{}", escaped(name)));
    line(&format!("X-WR-CALNAME:{}", escaped(name)));
    line("REFRESH-INTERVAL;VALUE=DURATION:PT1H");
    line("X-PUBLISHED-TTL:PT1H");
    // A calendar must have a component, even if nothing is booked.
    let zone = "BEGIN:VTIMEZONE TZID:UTC BEGIN:STANDARD DTSTART:19700101T000000 TZOFFSETFROM:+0000 \
                TZOFFSETTO:+0000 END:STANDARD END:VTIMEZONE";
    zone.split(' ')
        .filter(|_| events.is_empty())
        .for_each(&mut line);
    for event in events {
        line("BEGIN:VEVENT");
        line(&format!("UID:{}", escaped(&event.uid)));
        line(&format!("DTSTAMP:{}", moment(now_ms)));
        match event.when {
            When::Between(from_ms, until_ms) => {
                line(&format!("DTSTART:{}", moment(from_ms)));
                line(&format!("DTEND:{}", moment(until_ms)));
            }
            When::On(day) => {
                line(&format!("DTSTART;VALUE=DATE:{}", date(day)));
                line(&format!("DTEND;VALUE=DATE:{}", date(day.plus(1))));
                line("TRANSP:TRANSPARENT");
            }
        }
        line(&format!("SUMMARY:{}", escaped(&event.summary)));
        if !event.description.is_empty() {
            line(&format!("DESCRIPTION:{}", escaped(&event.description)));
        }
        line("END:VEVENT");
    }
    line("END:VCALENDAR");
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_cannot_end_its_line_and_long_lines_are_folded_between_characters() {
        let event = Event {
            uid: "a@b".to_owned(),
            when: When::Between(1_800_000_000_000, 1_800_003_600_000),
            summary: "a,b;c\\d\r\nEND:VEVENT\rX:1\u{2028}Y\0".to_owned(),
            description: "ü😀".repeat(40),
        };
        let text = write("Club", &[event], 0);
        assert!(text.contains("\r\nDTSTART:20270115T080000Z\r\nDTEND:20270115T090000Z\r\n"));
        assert!(
            text.contains("\r\nSUMMARY:a\\,b\\;c\\\\d\\nEND:VEVENT\\nX:1\\nY \r\n"),
            "{text}"
        );
        assert!(text.split("\r\n").all(|line| line.len() <= 75));
        assert!(text.replace("\r\n ", "").contains(&"ü😀".repeat(40)));
    }
}
