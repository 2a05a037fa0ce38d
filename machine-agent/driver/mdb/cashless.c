/* A vend of the agent is a session in which one item is approved, once. */
#include "cashless.h"

#include <string.h>

enum {
    JUST_RESET = 0x00,
    READER_CONFIGURATION = 0x01,
    BEGIN_SESSION = 0x03,
    SESSION_CANCEL_REQUEST = 0x04,
    VEND_APPROVED = 0x05,
    VEND_DENIED = 0x06,
    END_SESSION = 0x07,
    CANCELLED = 0x08,
    PERIPHERAL_ID = 0x09,
    OUT_OF_SEQUENCE = 0x0B
};
enum { LEVEL = 1, RESPONSE_S_MAX = 5, CAN_REFUND = 1, FUNDS_UNKNOWN = 0xFFFF };
/* The last third of a vend's time is kept for the motor, but no more than this. */
enum { MOTOR_MS_MAX = 15000 };

static const struct block NOTHING = {0};

static bool is_pending(const struct cashless *device, uint8_t answer) {
    return device->pending.length > 0 && device->pending.bytes[0] == answer;
}

static void end_order(struct cashless *device, enum dctrl_outcome outcome, const char *reason) {
    device->order = NO_ORDER;
    dctrl_vended(outcome, reason);
}

static void deny(struct cashless *device) {
    device->state = SESSION_IDLE;
    device->pending = BLOCK(VEND_DENIED);
}

void cashless_order(struct cashless *device, unsigned item, uint32_t timeout_ms) {
    uint32_t motor_ms = timeout_ms / 3 < MOTOR_MS_MAX ? timeout_ms / 3 : MOTOR_MS_MAX;
    device->order = AWAITS_SESSION;
    device->order_item = item;
    device->result_until_ms = dctrl_now_ms() + timeout_ms;
    device->choice_until_ms = device->result_until_ms - motor_ms;
}

void cashless_give_up(struct cashless *device, const char *reason) {
    if (device->order == NO_ORDER) return;
    if (is_pending(device, VEND_APPROVED)) deny(device);
    end_order(device, device->order == APPROVED ? DCTRL_UNKNOWN : DCTRL_FAILED, reason);
}

void cashless_watch(struct cashless *device) {
    bool approved = device->order == APPROVED;
    if (dctrl_now_ms() < (approved ? device->result_until_ms : device->choice_until_ms)) return;
    cashless_give_up(device, approved ? "the machine did not say how the vend ended"
                                      : "the item was not chosen at the machine in time");
}

/* An order that was not approved gets another session while it has time. */
static void leave_session(struct cashless *device, const char *reason) {
    if (device->order == APPROVED) end_order(device, DCTRL_UNKNOWN, reason);
    if (device->order == AWAITS_CHOICE) device->order = AWAITS_SESSION;
}

void cashless_reset(struct cashless *device) {
    /* MDB would count this as a success. But nobody has seen the goods, so staff decide. */
    leave_session(device, "the machine was reset during the vend");
    device->state = INACTIVE;
    device->price_max = FUNDS_UNKNOWN;
    device->pending = BLOCK(JUST_RESET);
}

static struct block on_poll(struct cashless *device) {
    bool open = device->order == AWAITS_CHOICE;
    if (device->pending.length > 0) return device->pending;
    if (device->state == ENABLED && device->order == AWAITS_SESSION) {
        device->state = SESSION_IDLE;
        device->order = AWAITS_CHOICE;
        device->asked_to_end = false;
        device->pending = BLOCK(BEGIN_SESSION, PAIR(device->price_max));
    } else if (device->state == SESSION_IDLE && !open && !device->asked_to_end) {
        device->asked_to_end = true;
        device->pending = BLOCK(SESSION_CANCEL_REQUEST);
    } else if (device->state == VENDING && !device->decided) {
        device->decided = true;
        if (open && device->item == device->order_item) {
            device->order = APPROVED;
            device->pending = BLOCK(VEND_APPROVED, PAIR(device->price));
        } else {
            deny(device);
        }
    }
    return device->pending;
}

/* Returns false if the command is out of sequence. A controller that has missed our ACK sends
 * its command again, so each is also allowed in the state that it leads to. */
static bool on_vend(struct cashless *device, const struct block *command) {
    bool approved = device->state == VENDING && device->decided;
    bool in_session = device->state >= SESSION_IDLE;
    switch (command->bytes[1]) {
    case REQUEST:
        if (!in_session || approved) return false;
        device->state = VENDING;
        device->decided = device->asked_to_end = false;
        device->price = pair_at(command, 2);
        device->item = pair_at(command, 4);
        device->pending = NOTHING;
        return true;
    case CANCEL:
        if (!in_session || (approved && !is_pending(device, VEND_APPROVED))) return false;
        if (device->order == APPROVED) end_order(device, DCTRL_FAILED, "the machine cancelled");
        deny(device);
        return true;
    case SUCCESS:
    case FAILURE:
        if (!approved) return device->state == SESSION_IDLE;
        device->state = SESSION_IDLE;
        device->pending = NOTHING;
        if (device->order != APPROVED) return true;
        if (command->bytes[1] == SUCCESS) end_order(device, DCTRL_DISPENSED, NULL);
        else end_order(device, DCTRL_FAILED, "the machine says that nothing came out");
        return true;
    case COMPLETE:
        if (!in_session) return is_pending(device, END_SESSION);
        leave_session(device, "the machine ended the session without a result");
        device->state = device->disabling ? DISABLED : ENABLED;
        device->pending = BLOCK(END_SESSION);
        return true;
    default:
        return true;
    }
}

static struct block on_setup(struct cashless *device, const struct block *command) {
    if (command->bytes[1] == PRICES) {
        device->price_max = pair_at(command, 2) > 0 ? pair_at(command, 2) : FUNDS_UNKNOWN;
        return NOTHING;
    }
    if (device->state == INACTIVE) {
        device->state = DISABLED;
        device->pending = NOTHING;
    }
    /* A 1 and the number of ISO 4217, one decimal digit in each half of a byte. */
    unsigned iso = settings.currency;
    unsigned currency = 0x1000 | iso / 100 << 8 | iso / 10 % 10 << 4 | iso % 10;
    return BLOCK(READER_CONFIGURATION, LEVEL, PAIR(currency), (uint8_t)settings.scale,
                 (uint8_t)settings.decimals, RESPONSE_S_MAX, CAN_REFUND);
}

static struct block on_reader(struct cashless *device, uint8_t what) {
    if (what == READER_CANCEL) return BLOCK(CANCELLED);
    device->disabling = what == READER_DISABLE;
    if (device->state < SESSION_IDLE) device->state = device->disabling ? DISABLED : ENABLED;
    return NOTHING;
}

static struct block identity(void) {
    /* Maker, serial number, model, version. */
    static const char ID[] = "DCT" "000000000000" "DCTRL-MDB   " "\x01\x00";
    struct block answer = {sizeof ID, {PERIPHERAL_ID}};
    memcpy(answer.bytes + 1, ID, sizeof ID - 1);
    return answer;
}

struct block cashless_obey(struct cashless *device, const struct block *command) {
    cashless_watch(device);
    uint8_t code = command->bytes[0];
    if (code == POLL) return on_poll(device);
    if (code == SETUP) return on_setup(device, command);
    if (code == EXPANSION) return identity();
    /* A controller that has not noticed the driver's restart learns of it at its next poll. */
    if (code == RESET || device->state == INACTIVE) cashless_reset(device);
    else if (code == READER) return on_reader(device, command->bytes[1]);
    else if (!on_vend(device, command)) device->pending = BLOCK(OUT_OF_SEQUENCE);
    return NOTHING;
}
