//! Explains the state of a vend to the person who pays for it.

use dctrl_proto::v1::{Sats, Vend, VendState};

use crate::{
    components::stage::{Stage, Step},
    features::cash,
    format::money::{self, sats},
};

/// Says where the unspent money is.
fn credit(vend: &Vend) -> String {
    let amount = sats(vend.credited_sats.max(vend.received_sats));
    if !vend.member_id.is_empty() {
        format!("Your {amount} are back on your tab.")
    } else if vend.claim_key.is_empty() {
        format!("Your {amount} are kept for you: ask whoever runs this machine.")
    } else {
        format!("Your {amount} are kept for you: the claim code is worth them.")
    }
}

/// The explanation for a vend that is paid by Lightning, if it differs from the usual one.
fn by_lightning(vend: &Vend) -> Option<Stage> {
    use VendState::{
        Accepted, Authorised, Credited, Dispatched, Dispensed, Failed, Reserved, Uncertain,
    };
    let invoice = vend.lightning.as_ref()?;
    let back = format!(
        "Your {} were never taken, and go back to your wallet.",
        sats(invoice.sats)
    );
    let is_paid = vend.lightning_sats + vend.returned_sats > Sats::ZERO;
    let (step, word, sentence) = match vend.state() {
        Reserved if vend.bolt11().is_some() => (
            Step::Pay,
            "Pay",
            "Scan the code. With Lightning you pay only if it comes out.".to_owned(),
        ),
        Reserved if invoice.was_held() => (
            Step::Pay,
            "Lightning did not work",
            format!("{back} Pay on the chain, or cancel."),
        ),
        Authorised | Dispatched | Accepted if is_paid => (
            Step::Coming,
            "It is coming",
            "Your payment is held, and taken only if it comes out.".to_owned(),
        ),
        Failed | Credited if is_paid => (Step::Held, "It did not come out", back),
        Uncertain if is_paid => (
            Step::Held,
            "Did it come out?",
            format!("The machine cannot say. {back}"),
        ),
        Dispensed if vend.returned_sats > Sats::ZERO => (Step::Take, "Take it", back),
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
            "Take it",
            t!("vend-was-paid-from-your", amount = amount),
        ),
        (VendState::Failed | VendState::Credited, Some(amount)) => (
            Step::Held,
            "It did not come out",
            t!("vend-you-are-not-charged", amount = amount),
        ),
        (VendState::Reserved, None) if !vend.takes_bitcoin() => (Step::Pay, "Pay", String::new()),
        (VendState::Expired, None) if !vend.takes_bitcoin() => {
            (Step::Over, "It is over", t!("vend-nothing-was-paid"))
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
    cash::stage(
        vend,
        by_lightning(vend)
            .or_else(|| in_currency(vend))
            .unwrap_or_else(|| by_state(vend)),
    )
}

fn by_state(vend: &Vend) -> Stage {
    let stage = |step, word, sentence: String| Stage {
        step,
        word,
        sentence,
    };
    let missing = vend.price_sats.saturating_sub(vend.received_sats);
    match vend.state() {
        VendState::Unspecified | VendState::Quoted | VendState::Reserved => stage(
            Step::Pay,
            "Pay",
            "Scan the code with a bitcoin wallet, or open it by the link.".to_owned(),
        ),
        VendState::Underpaid => stage(
            Step::Pay,
            "Pay the rest",
            format!(
                "{} came, {} are missing.",
                sats(vend.received_sats),
                sats(missing)
            ),
        ),
        VendState::PaymentSeen => {
            let seen = vend.history.iter().rfind(|one| one.state == vend.state);
            let seen = seen.map_or("Your payment is on its way.", |one| one.detail.as_str());
            let sentence = format!("{seen} That counts in a moment, or with the next block.");
            stage(Step::Seen, "Payment seen", sentence)
        }
        VendState::Authorised => stage(
            Step::Coming,
            "Paid",
            "The machine takes the order as soon as it is free.".to_owned(),
        ),
        VendState::Dispatched | VendState::Accepted => stage(
            Step::Coming,
            "It is coming",
            "Paid. The machine is at work.".to_owned(),
        ),
        VendState::Dispensed => stage(
            Step::Take,
            "Take it",
            "Paid and dispensed. Enjoy!".to_owned(),
        ),
        VendState::Uncertain => stage(
            Step::Held,
            "Did it come out?",
            "The machine cannot say. An operator looks at it; until then your money is held and \
             not spent."
                .to_owned(),
        ),
        VendState::Credited if missing > Sats::ZERO => {
            let sentence = format!("The rest did not come in time. {}", credit(vend));
            stage(Step::Held, "Paid too little", sentence)
        }
        VendState::Failed | VendState::Credited => {
            let sentence = format!("You are not charged for it. {}", credit(vend));
            stage(Step::Held, "It did not come out", sentence)
        }
        VendState::PaidLate => {
            let sentence = format!("The payment came after the time was over. {}", credit(vend));
            stage(Step::Held, "Paid too late", sentence)
        }
        VendState::Expired => stage(
            Step::Over,
            "It is over",
            "No payment has counted. Choose again, and do not pay the old code.".to_owned(),
        ),
    }
}

/// Says what the claim code of a purchase is good for, unless it will never be worth anything.
#[must_use]
pub fn claim_code_note(vend: &Vend) -> Option<&'static str> {
    if vend.claim_key.is_empty() || !vend.redeemed_by.is_empty() || !vend.takes_bitcoin() {
        return None;
    }
    // Lightning and cash go back by themselves; but somebody may have paid on the chain as well.
    let is_seen = vend
        .history
        .iter()
        .any(|step| step.state() == VendState::PaymentSeen);
    if vend.lightning_sats + vend.returned_sats > Sats::ZERO || vend.is_paid_in_cash() {
        return (is_seen || vend.credited_sats > Sats::ZERO)
            .then_some("This code is worth what you have paid on the chain as well.");
    }
    match stage(vend).step {
        Step::Pay | Step::Seen | Step::Coming => {
            Some("If nothing comes out, this code is worth your money.")
        }
        Step::Held => Some("This code is worth your money."),
        Step::Over if vend.lightning.is_some() => Some(
            "Lightning goes back by itself. If you have paid on the chain, this code is worth your money.",
        ),
        Step::Over => Some("If you have paid all the same, this code is worth your money."),
        Step::Take if vend.credited_sats > Sats::ZERO => {
            Some("You have paid more than the price: this code is worth the rest.")
        }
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
