//! Finds a GPIO chip by its label, because its number can change with the kernel.

use std::path::{Path, PathBuf};

use super::GpioActuator;
use super::level::PI_CHIPS;

/// What `auto` means on a computer that is no Raspberry Pi.
const FIRST: &str = "/dev/gpiochip0";

/// The device that the setting `actuator.chip` means: a path, a label, or `auto`.
///
/// # Errors
/// If no chip has this label. The message lists the available labels.
pub fn find_chip(setting: &Path) -> Result<PathBuf, String> {
    let labelled = |path: PathBuf| Some((GpioActuator::name_of(&path)?, path));
    among(setting, || {
        GpioActuator::chips()
            .into_iter()
            .filter_map(labelled)
            .collect()
    })
}

fn among(
    setting: &Path,
    chips: impl FnOnce() -> Vec<(String, PathBuf)>,
) -> Result<PathBuf, String> {
    let name = setting.to_string_lossy();
    if name.contains('/') || setting.exists() {
        return Ok(setting.to_owned());
    }
    let (chips, is_auto) = (chips(), name == "auto");
    let is_meant = |label: &str| label == name || (is_auto && PI_CHIPS.contains(&label));
    match chips.iter().find(|(label, _)| is_meant(label)) {
        Some((_, path)) => Ok(path.clone()),
        None if is_auto => Ok(FIRST.into()),
        None => {
            let labels = Vec::from_iter(chips.iter().map(|(label, _)| label));
            Err(format!(
                "`actuator.chip`: no GPIO chip has the label {name:?}. Those that this user may open are {labels:?}"
            ))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_header_of_a_pi_5_is_found_whatever_its_number_is() {
        let chips = [
            ("gpio-brcmstb@107d508500", FIRST),
            ("pinctrl-rp1", "/dev/gpiochip4"),
        ];
        let find = |setting: &str, count: usize| {
            let chips = chips[..count]
                .iter()
                .map(|(label, path)| (label.to_string(), path.into()));
            among(Path::new(setting), || chips.collect()).map(|path| path.display().to_string())
        };
        assert_eq!(find("auto", 2).unwrap(), "/dev/gpiochip4");
        assert_eq!(find("pinctrl-rp1", 2).unwrap(), "/dev/gpiochip4");
        assert_eq!(find("/dev/gpiochip1", 2).unwrap(), "/dev/gpiochip1");
        assert_eq!(find("auto", 1).unwrap(), FIRST);
        assert!(find("pinctrl-rp1", 1).unwrap_err().contains("gpio-brcmstb"));
    }
}
