//! What was derived from a payment goes when the payment goes.
