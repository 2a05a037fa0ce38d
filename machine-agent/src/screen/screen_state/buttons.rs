//! The screen state's part in keypads and buttons.

use dctrl_ui::components::{pictures::Pictures, stage::Step};

use super::ScreenState;
use crate::clock;
use crate::screen::keys::Key;
use crate::screen::scene::Scene;

impl ScreenState {
    /// A key was pressed.
    pub(crate) fn press(&self, key: &Key) {
        let (goods, marked) = match (self.scene(&Pictures::default()), key) {
            (Scene::Pin { .. }, _) => return self.at_pad(|pad, now_ms| pad.press(now_ms, key)),
            (Scene::Shopping(_), Key::Slot(name))
                if self
                    .lock()
                    .catalogue
                    .goods(&|_| false)
                    .iter()
                    .any(|it| it.slot.eq_ignore_ascii_case(name)) =>
            {
                return self.add(name);
            }
            (Scene::Shopping(_), Key::Slot(code)) => return self.scan(code),
            (Scene::Shopping(_), Key::Back) => return self.back(),
            (Scene::Choose { goods, marked }, _) => (goods, marked),
            (Scene::Idle, Key::Slot(_)) => (self.lock().catalogue.goods(&|_| false), None),
            (Scene::Idle, _) => return self.wake(),
            // Whoever presses a slot there has seen enough.
            (Scene::Refused(_), Key::Slot(_)) => {
                self.back();
                return self.press(key);
            }
            (Scene::Buying(sale), Key::Choose) if sale.vend.awaits_call => return self.call(),
            (Scene::Buying(sale), Key::Choose) if sale.stage.step != Step::Pay => {
                return self.back();
            }
            (Scene::Buying(_), Key::Next | Key::Previous) => return self.switch_way(),
            (Scene::Buying(_), Key::Back) | (Scene::Refused(_), Key::Back | Key::Choose) => {
                return self.back();
            }
            _ => return,
        };
        let buyable: Vec<&str> = goods
            .iter()
            .filter(|good| good.missing.is_empty())
            .map(|good| good.slot.as_str())
            .collect();
        let at = buyable
            .iter()
            .position(|slot| Some(*slot) == marked.as_deref());
        let step = |by: usize| at.map_or(0, |at| (at + by) % buyable.len().max(1));
        match key {
            Key::Slot(name) => {
                let slot = buyable.iter().find(|slot| slot.eq_ignore_ascii_case(name));
                match slot {
                    Some(slot) => drop(self.choose(slot)),
                    None => self.wake(),
                }
            }
            Key::Choose => {
                if let Some(slot) = marked.or_else(|| buyable.first().map(|&one| one.to_owned())) {
                    self.choose(&slot);
                }
            }
            Key::Next => self.mark(step(1)),
            Key::Previous => self.mark(step(buyable.len().max(1) - 1)),
            Key::Back => self.back(),
            Key::Digit(_) => self.wake(),
        }
    }

    fn mark(&self, at: usize) {
        let mut inside = self.lock();
        inside.marked = at + 1;
        inside.touched_ms = clock::now().boot_ms;
        drop(inside);
        self.notify_change();
    }
}
