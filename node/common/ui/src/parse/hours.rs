//! Parses the days and times of opening hours.

use dctrl_proto::door::WEEKDAYS;

/// Reads a time of day such as `8`, `8:30`, `08.30`, `8pm` or `24:00`, and writes it like `08:30`.
///
/// # Errors
/// A message that says how to write it.
pub fn time(text: &str) -> Result<String, String> {
    let typed = super::visible(text).to_lowercase().replace(' ', "");
    let read = || {
        let half = [("am", 0), ("pm", 12)]
            .into_iter()
            .find(|(word, _)| typed.ends_with(word));
        let digits = half.map_or(&*typed, |(word, _)| &typed[..typed.len() - word.len()]);
        let (hour, minute) = digits.split_once([':', '.']).unwrap_or((digits, "00"));
        let minute = minute
            .parse::<u8>()
            .ok()
            .filter(|it| *it < 60 && minute.len() == 2)?;
        let hour = match (hour.parse::<u8>().ok()?, half) {
            (hour @ 1..=12, Some((_, added))) => hour % 12 + added,
            (hour @ 0..24, None) => hour,
            (24, None) if minute == 0 => 0,
            _ => return None,
        };
        Some(format!("{hour:02}:{minute:02}"))
    };
    read().ok_or_else(|| t!("hours-write-time-like"))
}

/// Reads days such as `mon-fri`, `Saturday, Sunday` or `daily`, and returns them in the week's order.
///
/// # Errors
/// A message that says how to write them.
pub fn weekdays(text: &str) -> Result<Vec<String>, String> {
    let typed = super::visible(text)
        .to_lowercase()
        .replace('–', "-")
        .replace("daily", "mon-sun")
        .replace("weekdays", "mon-fri")
        .replace("weekends", "sat-sun");
    let number = |name: &str| {
        let found = WEEKDAYS.iter().position(|day| name.trim().starts_with(day));
        found
            .filter(|_| name.trim().chars().all(char::is_alphabetic))
            .ok_or_else(|| t!("hours-write-days-like"))
    };
    let mut chosen = [false; 7];
    for part in typed.split(',') {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        let (first, last) = (number(first)?, number(last)?);
        for day in first..=first + (last + 7 - first) % 7 {
            chosen[day % 7] = true;
        }
    }
    let days = WEEKDAYS
        .into_iter()
        .zip(chosen)
        .filter(|(_, is_chosen)| *is_chosen);
    Ok(days.map(|(day, _)| day.to_owned()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_and_days_are_read_as_people_type_them() {
        for typed in ["20", "20:00", " 20.00", "8pm", "8:00 PM"] {
            assert_eq!(time(typed).unwrap(), "20:00", "{typed}");
        }
        for typed in ["0", "24:00", "12am"] {
            assert_eq!(time(typed).unwrap(), "00:00", "{typed}");
        }
        for typed in ["", "24:01", "8:5", "8:60", "13pm", "830", "noon"] {
            assert!(time(typed).is_err(), "{typed}");
        }
        for typed in ["sat-mon", "Sunday, Monday,saturday", "Sat – Sun, mon"] {
            assert_eq!(weekdays(typed).unwrap(), ["mon", "sat", "sun"], "{typed}");
        }
        assert_eq!(weekdays("daily").unwrap(), WEEKDAYS);
        assert_eq!(weekdays("weekdays, weekends").unwrap(), WEEKDAYS);
        for typed in ["", "weekend", "mon fri", "mon/fri", "mon-wed-fri"] {
            assert!(weekdays(typed).is_err(), "{typed}");
        }
    }
}
