//! Explains the state of a vend to the person who pays for it.

use dctrl_proto::sellable::SlotTrouble;
use dctrl_proto::v1::{Machine, Sats, Slot, Vend, VendState};

use crate::{
    components::stage::{Stage, Step},
    features::cash,
    format::money::{self, sats},
    text::recorded,
};

/// Says where the unspent money is.
fn credit(vend: &Vend) -> String {
    let amount = sats(vend.credited_sats.max(vend.received_sats));
    if !vend.member_id.is_empty() {
        t!("vend-your-are-back-on", amount = amount)
    } else if !vend.redeemed_by.is_empty() {
        t!("vend-redeemed")
    } else if vend.claim_key.is_empty() {
        t!("vend-your-are-kept-for", amount = amount)
    } else {
        t!("vend-your-are-kept-for-you", amount = amount)
    }
}

/// The explanation for a vend that is paid by Lightning, if it differs from the usual one.
fn by_lightning(vend: &Vend) -> Option<Stage> {
    use VendState::{
        Accepted, Authorised, Credited, Dispatched, Dispensed, Failed, Reserved, Uncertain,
    };
    let invoice = vend.lightning.as_ref()?;
    let back = t!("vend-your-were-never-taken", amount = sats(invoice.sats));
    let is_paid = vend.lightning_sats + vend.returned_sats > Sats::ZERO;
    let (step, word, sentence) = match vend.state() {
        Reserved if vend.bolt11().is_some() => (
            Step::Pay,
            t!("cover-pay"),
            if invoice.has_drop_sensor {
                t!("vend-scan-code-with-lightning")
            } else {
                t!("vend-scan-code-with-wallet")
            },
        ),
        Reserved if invoice.was_held() => (
            Step::Pay,
            t!("vend-lightning-did-not-work"),
            [back, t!("vend-pay-on-chain-or")].join(" "),
        ),
        Authorised | Dispatched | Accepted if is_paid && invoice.has_drop_sensor => (
            Step::Coming,
            t!("vend-it-is-coming"),
            t!("vend-your-payment-is-held"),
        ),
        Failed | Credited if is_paid => (Step::Held, t!("cash-it-did-not-come"), back),
        Uncertain if is_paid => (
            Step::Held,
            t!("vend-did-it-come-out"),
            [t!("vend-machine-cannot-say"), back].join(" "),
        ),
        Dispensed if vend.returned_sats > Sats::ZERO => {
            (Step::Take, t!("basket-page-take-it"), back)
        }
        _ => return None,
    };
    Some(Stage {
        step,
        word,
        sentence,
    })
}

/// The explanation for a vend that a site account pays, or that bitcoin cannot pay.
fn in_currency(vend: &Vend) -> Option<Stage> {
    let charged = vend
        .charge
        .as_ref()
        .map(|it| money::amount(&it.currency, it.amount.cast_signed()));
    let (step, word, sentence) = match (vend.state(), charged) {
        (VendState::Dispensed, Some(amount)) => (
            Step::Take,
            t!("basket-page-take-it"),
            t!("vend-was-paid-from-your", amount = amount),
        ),
        (VendState::Failed | VendState::Credited, Some(amount)) => (
            Step::Held,
            t!("cash-it-did-not-come"),
            t!("vend-you-are-not-charged", amount = amount),
        ),
        (VendState::Reserved, None) if !vend.takes_bitcoin() => {
            (Step::Pay, t!("cover-pay"), String::new())
        }
        (VendState::Expired, None) if !vend.takes_bitcoin() => (
            Step::Over,
            t!("vend-it-is-over"),
            t!("vend-nothing-was-paid"),
        ),
        _ => return None,
    };
    Some(Stage {
        step,
        word,
        sentence,
    })
}

/// The explanation for a vend that a guest has paid by card.
fn by_card(vend: &Vend) -> Option<Stage> {
    let paid = vend.charge.as_ref().filter(|_| vend.is_paid_by_card());
    let paid = paid.map(|it| money::amount(&it.currency, it.amount.cast_signed()));
    let (step, word, sentence) = match (vend.state(), paid) {
        (VendState::Dispensed, Some(amount)) => (
            Step::Take,
            t!("basket-page-take-it"),
            t!("cards-guest-paid", amount = amount),
        ),
        (VendState::Failed | VendState::Credited, Some(amount)) => (
            Step::Held,
            t!("cash-it-did-not-come"),
            t!("cards-guest-refunded", amount = amount),
        ),
        (VendState::Expired, None) if vend.has_late_card_payment => {
            (Step::Over, t!("vend-paid-too-late"), t!("cards-guest-late"))
        }
        _ => return None,
    };
    Some(Stage {
        step,
        word,
        sentence,
    })
}

/// Explains the current state of a vend.
#[must_use]
pub fn stage(vend: &Vend) -> Stage {
    if vend.has_given_way && vend.state() == VendState::Expired && !vend.has_late_card_payment {
        let stage = Stage {
            step: Step::Over,
            word: t!("vend-it-is-over"),
            sentence: [recorded(&vend.reason), t!("vend-do-not-pay")].join(" "),
        };
        return cash::stage(vend, stage);
    }
    cash::stage(
        vend,
        by_card(vend)
            .or_else(|| by_lightning(vend))
            .or_else(|| in_currency(vend))
            .unwrap_or_else(|| by_state(vend)),
    )
}

fn by_state(vend: &Vend) -> Stage {
    let missing = vend.price_sats.saturating_sub(vend.received_sats);
    let held = |word, why: String| (Step::Held, word, format!("{why} {}", credit(vend)));
    let (step, word, sentence) = match vend.state() {
        VendState::Unspecified | VendState::Quoted | VendState::Reserved => (
            Step::Pay,
            t!("cover-pay"),
            t!("vend-scan-code-with-bitcoin"),
        ),
        VendState::Underpaid => (
            Step::Pay,
            t!("vend-pay-rest"),
            t!(
                "vend-came-are-missing",
                received = sats(vend.received_sats),
                missing = sats(missing)
            ),
        ),
        VendState::PaymentSeen => (Step::Seen, t!("vend-payment-seen"), payment_seen(vend)),
        VendState::Authorised if vend.awaits_call => {
            (Step::Seen, t!("dues-paid"), t!("vend-waits-for-call"))
        }
        VendState::Authorised => (
            Step::Coming,
            t!("dues-paid"),
            t!("vend-machine-takes-order-as"),
        ),
        VendState::Dispatched | VendState::Accepted => (
            Step::Coming,
            t!("vend-it-is-coming"),
            t!("vend-paid-machine-is-at"),
        ),
        VendState::Dispensed => (
            Step::Take,
            t!("basket-page-take-it"),
            t!("vend-paid-and-dispensed-enjoy"),
        ),
        VendState::Uncertain => (
            Step::Held,
            t!("vend-did-it-come-out"),
            t!("vend-machine-cannot-say-operator"),
        ),
        VendState::Credited if vend.has_given_way => {
            held(t!("vend-it-is-over"), recorded(&vend.reason))
        }
        VendState::Credited if missing > Sats::ZERO => {
            held(t!("vend-paid-too-little"), t!("vend-rest-did-not-come"))
        }
        VendState::Failed | VendState::Credited => held(
            t!("cash-it-did-not-come"),
            t!("vend-you-are-not-charged-for"),
        ),
        VendState::PaidLate => held(t!("vend-paid-too-late"), t!("vend-payment-came-after-time")),
        VendState::Expired => (
            Step::Over,
            t!("vend-it-is-over"),
            t!("vend-no-payment-has-counted"),
        ),
    };
    Stage {
        step,
        word,
        sentence,
    }
}

fn payment_seen(vend: &Vend) -> String {
    let step = vend.history.iter().rfind(|one| one.state == vend.state);
    match step {
        Some(step) => recorded(&step.detail),
        None => t!("vend-your-payment-is-on"),
    }
}

/// Says in a word or two why a slot does not sell. It is empty if it does.
#[must_use]
pub fn missing(slot: &Slot, machine: Option<&Machine>) -> String {
    match slot.trouble(machine) {
        Some(SlotTrouble::SoldOut) => t!("machine-sold-out"),
        Some(SlotTrouble::NoMotor | SlotTrouble::Jammed) => t!("shop-out-of-order"),
        None => String::new(),
    }
}

/// Says what the claim code of a purchase is good for, unless it will never be worth anything.
#[must_use]
pub fn claim_code_note(vend: &Vend) -> Option<String> {
    if vend.claim_key.is_empty() || !vend.redeemed_by.is_empty() || !vend.takes_bitcoin() {
        return None;
    }
    // Lightning and cash go back by themselves; but somebody may have paid on the chain as well.
    let is_seen = vend
        .history
        .iter()
        .any(|step| step.state() == VendState::PaymentSeen);
    if vend.lightning_sats + vend.returned_sats > Sats::ZERO
        || vend.is_paid_in_cash()
        || vend.is_paid_by_card()
    {
        return (is_seen || vend.credited_sats > Sats::ZERO).then(|| t!("vend-this-code-is-worth"));
    }
    match stage(vend).step {
        Step::Pay | Step::Seen | Step::Coming => Some(t!("vend-if-nothing-comes-out")),
        Step::Held => Some(t!("vend-this-code-is-worth-your")),
        Step::Over if vend.lightning.is_some() => Some(t!("vend-lightning-goes-back-by")),
        Step::Over => Some(t!("vend-if-you-have-paid")),
        Step::Take if vend.credited_sats > Sats::ZERO => Some(t!("vend-you-have-paid-more")),
        Step::Take => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(state: VendState, edit: impl Fn(&mut Vend)) -> Stage {
        let mut vend = Vend {
            price_sats: Sats(1_000),
            received_sats: Sats(400),
            ..Vend::default()
        };
        vend.set_state(state);
        edit(&mut vend);
        stage(&vend)
    }

    #[test]
    fn whoever_paid_is_told_where_the_money_is() {
        let sentence = |edit: fn(&mut Vend)| with(VendState::Credited, edit).sentence;
        assert!(sentence(|_| {}).contains("ask whoever runs"));
        assert!(sentence(|vend| vend.claim_key = vec![1]).contains("claim code"));
        assert!(sentence(|vend| vend.member_id = "alice".into()).contains("your tab"));
        let rest = with(VendState::Underpaid, |_| {});
        assert!(
            rest.step == Step::Pay && rest.sentence.contains("600"),
            "{rest:?}"
        );
    }

    #[test]
    fn a_code_is_worth_something_unless_the_price_was_met_to_the_satoshi() {
        let vend = |state, credited_sats, key: &[u8]| {
            let mut vend = Vend {
                credited_sats,
                claim_key: key.to_vec(),
                ..Vend::default()
            };
            vend.set_state(state);
            claim_code_note(&vend).is_some()
        };
        assert!(
            vend(VendState::Expired, Sats::ZERO, b"k") && vend(VendState::Credited, Sats(5), b"k")
        );
        assert!(
            vend(VendState::Dispensed, Sats(5), b"k")
                && !vend(VendState::Dispensed, Sats::ZERO, b"k")
        );
        assert!(!vend(VendState::Credited, Sats(5), b""), "there is no code");
    }

    #[test]
    fn only_a_machine_with_a_drop_sensor_promises_no_payment_without_a_can() {
        for (state, paid) in [(VendState::Reserved, 0), (VendState::Dispatched, 1_000)] {
            for has_drop_sensor in [false, true] {
                let stage = with(state, |vend| {
                    (vend.received_sats, vend.lightning_sats) = (Sats(paid), Sats(paid));
                    vend.lightning = Some(dctrl_proto::v1::LightningInvoice {
                        bolt11: "lnbc1x".to_owned(),
                        has_drop_sensor,
                        ..Default::default()
                    });
                });
                assert_eq!(
                    stage.sentence.contains("only if it comes out"),
                    has_drop_sensor,
                    "{stage:?}"
                );
            }
        }
    }

    #[test]
    fn every_state_has_words() {
        for state in 0..=13 {
            let state = VendState::try_from(state).unwrap();
            let stage = with(state, |_| {});
            assert!(
                !stage.word.is_empty() && stage.sentence.ends_with(['.', '!']),
                "{state:?}"
            );
        }
    }

    #[test]
    fn what_lightning_returns_is_in_the_wallet_and_needs_no_code() {
        for state in [
            VendState::Credited,
            VendState::Uncertain,
            VendState::Dispensed,
        ] {
            let mut vend = Vend {
                state: state.into(),
                claim_key: vec![1],
                returned_sats: Sats(5),
                lightning: Some(Default::default()),
                ..Vend::default()
            };
            assert!(
                stage(&vend).sentence.contains("your wallet") && claim_code_note(&vend).is_none()
            );
            vend.credited_sats = Sats(5);
            assert!(
                claim_code_note(&vend).is_some(),
                "it was paid on the chain as well"
            );
        }
    }
}
