//! Machines that have keys and a coin changer of their own, such as those with MDB.

use dctrl_driver::ChoiceId;

use super::{Agent, AgentError};
use crate::actuator::Actuator;
use crate::machine::Report;

impl Agent {
    /// Without a screen the choice just waits: the buyer can still pay for that slot on a phone.
    pub(super) fn on_chosen(&mut self, slot: String, id: ChoiceId) {
        if let Some(screen) = &self.screen {
            screen.screen_state.chosen_at_machine(&slot);
            self.chosen = Some((slot, id));
        }
    }

    pub(super) fn on_choice_cancelled(&mut self) {
        if let Some(((slot, _), screen)) = self.chosen.take().zip(self.screen.as_ref())
            && screen.screen_state.is_selling(&slot)
        {
            screen.screen_state.cancelled_at_machine();
        }
    }

    /// Frees the machine for the next buyer as soon as a choice is not going to be paid.
    pub(super) fn watch_choice(&mut self) {
        let Some(screen) = &self.screen else { return };
        screen.screen_state.take_next_choice();
        if let Some((_, id)) = self
            .chosen
            .take_if(|(slot, _)| !screen.screen_state.is_selling(slot))
            && let Actuator::Driver(it) = &self.actuator
        {
            it.driver.decline(id);
        }
    }

    pub(super) fn on_sold_for_cash(&mut self, sold_slot: String) -> Result<(), AgentError> {
        self.report([Report {
            sensor: "sale".to_owned(),
            sold_slot,
            ..Report::default()
        }])
    }
}
