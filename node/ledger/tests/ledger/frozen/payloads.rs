//! Damaged payloads and unknown fields are treated as at the release, whatever prost does now.

use std::collections::BTreeMap;

use dctrl_ledger::wire;
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1;
use prost::Message;

use super::schema::VERSIONS;
use super::{Dice, assert_covers, assert_released, is_locked};

/// Decodes with the ledger or with plain prost, and gives the message's bytes or the error.
type Decode = fn(&str, &[u8], Option<u32>) -> Result<Vec<u8>, String>;

fn decode<M: Message + Default>(
    name: &str,
    bytes: &[u8],
    version: Option<u32>,
) -> Result<Vec<u8>, String> {
    let message: M = match version {
        Some(version) => wire::decode(name, bytes, version).map_err(|error| error.to_string())?,
        None => M::decode(bytes).map_err(|error| error.to_string())?,
    };
    Ok(message.encode_to_vec())
}

macro_rules! messages {
    ($($name:ident)*) => {
        /// Messages that the ledger decodes from outside.
        const MESSAGES: &[(&str, Decode)] = &[$((stringify!($name), decode::<v1::$name>)),*];
    };
}

messages! {
    ActionBody AddonRemove AddonReport AddonSet AssetLend AssetMove AssetReserve AssetSet
    BudgetMove CashCount ChainObserve ChainsAnchor ChainsClose ChainsCreate ClaimRedeem ClubSet
    ContractDecline ContractNotice ContractPropose ContractSign DecisionApprove DecisionPropose
    DecisionWithdraw Dispatch DoorKnock DoorOpen DoorSet DuesBilled DuesDecide DuesDispute
    DuesPay DuesStatement DuesTransfer FederationPause FeeObserve FilePut FileRemove FobAdd
    FobPay FobRevoke FobSet InvitationAccept InvitationCancel InvitationMake KeeperAnnounce
    KeyAdd KeyRevoke LightningDismiss LightningEnd LightningHash LightningHold LightningIssue
    LightningLiquidity LightningProve LightningSettle LightningTopUp ListLeave ListSet
    MachineAccept MachineHeartbeat MachineReceipt MachineReport MachineReset MachineSet
    MailBounce MailChoose MailNews MailReport MailTake MailTemplateSet MemberLeave MemberSet
    MemberSuspend MembershipApply MembershipEnd MembershipSet MessageEdit MessagePost
    NodeApprove NodeLeave NodePropose NodeRenew NodeUpgrade NodeWithdraw PartnerAsk
    PartnerDeliver PartnerEnd PartnerOpen PartnerPay PartnerSettle PaymentObserve PayoutAllow
    PayoutApprove PayoutBump PayoutCancel PayoutLift PayoutObserve PayoutPropose PayoutReject
    PayoutSign PersonErase PersonSet PersonShare PresenceSet PriceListSet PriceObserve
    ProductSet ProgramReport ProgramSwitch PromiseEdit PromiseMake PromiseStep RefundRequest
    RefundWithdraw ReleasePublish ReleaseUndo RouteSet SignedAction SiteGrant SiteLeave
    SiteRemove SiteSet SlotRestock SlotSet SlotVisit StockReceive StockSend TabCash TabLimit
    TabRequestCash TabTopUp TabTransfer TimeTick TokenRevoke VendCancel VendQuote VendResolve
    VisitBegin VisitEnd WebhookReport WebhookSet WebhookSwitch WebhookTake
}

/// Makes encoded messages from the fields of the oldest version, with all kinds of oddities.
struct Inputs {
    dice: Dice,
    /// The number and the type of each field, by message.
    fields: BTreeMap<&'static str, Vec<(usize, &'static str)>>,
}

fn varint(mut value: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    while value > 0x7f {
        bytes.push(value.to_le_bytes()[0] | 0x80);
        value >>= 7;
    }
    bytes.push(value.to_le_bytes()[0]);
    bytes
}

fn key(number: usize, wire_type: usize) -> Vec<u8> {
    varint((number * 8 + wire_type) as u64)
}

fn delimited(number: usize, value: &[u8]) -> Vec<u8> {
    [&key(number, 2), &varint(value.len() as u64), value].concat()
}

impl Inputs {
    fn new() -> Self {
        let mut fields: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for line in VERSIONS[0].lines() {
            let words: Vec<&str> = line.split(" of ").next().unwrap().split(' ').collect();
            if let [message, number, _, .., of_type] = words[..]
                && message != "action"
            {
                fields
                    .entry(message)
                    .or_default()
                    .push((number.parse().unwrap(), of_type));
            }
        }
        Self {
            dice: Dice(41),
            fields,
        }
    }

    fn next(&mut self, name: &str) -> Vec<u8> {
        let mut bytes = self.message(name);
        for _ in 0..self.dice.below(3) {
            self.dice.damage(&mut bytes);
        }
        bytes
    }

    fn message(&mut self, name: &str) -> Vec<u8> {
        let fields = self.fields.get(name).cloned().unwrap_or_default();
        let mut bytes = Vec::new();
        for _ in 0..self.dice.below(5) {
            if fields.is_empty() || self.dice.below(6) == 0 {
                let number = self
                    .dice
                    .pick(&[1, 2, 3, 500, 500, 500, (1 << 29) - 1, 1 << 29]);
                bytes.extend(self.any_field(number));
                continue;
            }
            let (number, of_type) = self.dice.pick(&fields);
            bytes.extend(match of_type {
                "string" | "bytes" => {
                    delimited(number, self.dice.pick(&["", "a", "grün"]).as_bytes())
                }
                _ if self.fields.contains_key(of_type) => delimited(number, &self.message(of_type)),
                _ if self.dice.below(8) == 0 => {
                    delimited(number, &[self.number(), self.number()].concat())
                }
                _ => [key(number, 0), self.number()].concat(),
            });
        }
        bytes
    }

    /// A varint, which may be too large for its field or longer than it has to be.
    fn number(&mut self) -> Vec<u8> {
        match self.dice.below(8) {
            0 => vec![0x81, 0x80, 0],
            1 => [vec![0xff; 9], vec![self.dice.pick(&[0, 1, 1, 2, 0x81])]].concat(),
            _ => varint(self.dice.pick(&[0, 1, 2, 300, 1 << 31, 1 << 40])),
        }
    }

    fn any_field(&mut self, number: usize) -> Vec<u8> {
        match self.dice.below(5) {
            0 => [key(number, 0), self.number()].concat(),
            1 => [key(number, 1), self.dice.bytes(8)].concat(),
            2 => delimited(number, &self.dice.bytes(3)),
            3 => [key(number, 5), self.dice.bytes(4)].concat(),
            _ => {
                let depth = self.dice.pick(&[1, 1, 2, 98, 99, 100, 101]);
                let inside = self.dice.pick(&[&[][..], &[8, 1]]).to_vec();
                [
                    key(number, 3).repeat(depth),
                    inside,
                    key(number, 4).repeat(depth),
                ]
                .concat()
            }
        }
    }
}

#[test]
fn every_payload_is_read_or_refused_as_at_the_release() {
    let asks_prost = is_locked("prost", "0.14.4");
    let mut inputs = Inputs::new();
    let mut answers = Vec::new();
    for (name, decode) in MESSAGES {
        for _ in 0..500 {
            let bytes = inputs.next(name);
            if asks_prost {
                let [newest, prost] =
                    [Some(NEWEST), None].map(|version| decode(name, &bytes, version).ok());
                assert_eq!(newest, prost, "{name} {}", hex::encode(&bytes));
            }
            answers.push(decode(name, &bytes, Some(OLDEST)).map_or_else(|text| text, hex::encode));
        }
    }
    assert_covers(&answers, &["the bytes are damaged"]);
    assert_released(&answers, "6408210d7efeec87");
}

#[test]
fn an_unknown_field_is_dropped_and_a_damaged_one_is_refused() {
    let read = |bytes: &[u8]| decode::<v1::SlotSet>("SlotSet", bytes, Some(OLDEST));
    let capacity = [key(4, 0), varint(9)].concat();
    assert_eq!(
        read(&[delimited(99, b"x"), capacity.clone()].concat()),
        Ok(capacity.clone())
    );
    assert_eq!(
        read(&[delimited(5, b"x"), capacity].concat()).unwrap_err(),
        "the bytes are damaged or belong to another kind of message"
    );
}
