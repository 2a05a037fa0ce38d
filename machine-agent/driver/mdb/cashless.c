/* Answers the controller's commands. sale.c decides what is approved. */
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
    OUT_OF_SEQUENCE = 0x0B,
    REVALUE_DENIED = 0x0E
};
enum { RESPONSE_S = 5, FUNDS_UNKNOWN = 0xFFFF };
/* Option bits in the answers to SETUP and to REQUEST ID. */
enum { CAN_REFUND = 1 << 0, WANTS_CASH_SALES = 1 << 3, ALWAYS_IDLE = 1 << 5 };

static const struct block NOTHING = {0};

static bool is_same(const struct block *one, const struct block *other) {
    return one->length == other->length && memcmp(one->bytes, other->bytes, one->length) == 0;
}

static bool is_pending(const struct cashless *device, uint8_t answer) {
    return device->pending.length > 0 && device->pending.bytes[0] == answer;
}

static void deny(struct cashless *device) {
    device->state = SESSION_IDLE;
    device->pending = BLOCK(VEND_DENIED);
}

void cashless_reset(struct cashless *device) {
    /* MDB 7.4.7 counts this as a success. But nobody has seen the goods, so staff decide. */
    sale_end_session("the machine was reset during the vend");
    *device = (struct cashless){.state = INACTIVE,
                                .price_max = FUNDS_UNKNOWN,
                                .pending = BLOCK(JUST_RESET),
                                .last_command = device->last_command};
}

static void begin_session(struct cashless *device) {
    /* A session that stays open should show no credit that nobody has paid. */
    uint16_t funds = settings.keep_session ? FUNDS_UNKNOWN : device->price_max;
    device->state = SESSION_IDLE;
    device->asked_to_end = false;
    /* Level 3 adds an unknown card, which pays the machine's normal prices. */
    device->pending = BLOCK(BEGIN_SESSION, PAIR(funds), 0xFF, 0xFF, 0xFF, 0xFF, 0, 0, 0);
    if (!device->level_3) device->pending.length = 3;
}

static struct block on_poll(struct cashless *device) {
    /* An approval that has not got through must not outlive its order. */
    if (is_pending(device, VEND_APPROVED) && !sale_is_approved()) deny(device);
    if (device->pending.length > 0) return device->pending;
    bool wanted = sale_wants_session(!device->disabling);
    if (device->state == ENABLED && wanted) {
        begin_session(device);
    } else if (device->state == SESSION_IDLE && !wanted && !device->asked_to_end) {
        device->asked_to_end = true;
        device->pending = BLOCK(SESSION_CANCEL_REQUEST);
    } else if (device->state == VENDING && !device->approved) {
        enum verdict verdict = sale_verdict();
        device->approved = verdict == APPROVE;
        if (verdict == APPROVE) device->pending = BLOCK(VEND_APPROVED, PAIR(device->price));
        if (verdict == DENY) deny(device);
    }
    return device->pending;
}

/* Returns false if the command is out of sequence. A controller that has missed our ACK sends
 * its command again, so each is also allowed in the state that it leads to. */
static bool on_vend(struct cashless *device, const struct block *command) {
    bool approved = device->state == VENDING && device->approved;
    bool in_session = device->state >= SESSION_IDLE;
    switch (command->bytes[1]) {
    case REQUEST:
        if (approved) return false;
        if (!in_session && !(device->always_idle && device->state == ENABLED)) return false;
        device->state = VENDING;
        device->approved = device->asked_to_end = false;
        device->price = pair_at(command, 2);
        device->pending = NOTHING;
        sale_request(pair_at(command, 4));
        return true;
    case CANCEL:
        if (!in_session || (approved && !is_pending(device, VEND_APPROVED))) return false;
        sale_withdraw(true);
        sale_result(DCTRL_FAILED, "the machine cancelled");
        deny(device);
        return true;
    case SUCCESS:
    case FAILURE:
        if (!approved) return device->state == SESSION_IDLE;
        device->state = SESSION_IDLE;
        device->pending = NOTHING;
        if (command->bytes[1] == SUCCESS) sale_result(DCTRL_DISPENSED, NULL);
        else sale_result(DCTRL_JAMMED, "the machine says that nothing came out");
        return true;
    case COMPLETE:
        if (!in_session) return is_pending(device, END_SESSION);
        sale_withdraw(true);
        sale_end_session("the machine ended the session without a result");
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
    device->level_3 = command->bytes[2] >= 3 && !settings.keep_session;
    /* The controller waits only so long for a verdict, so it must cover the time to pay. */
    bool chooses_first = device->level_3 || settings.keep_session;
    unsigned response_s = RESPONSE_S + (chooses_first ? settings.pay_seconds : 0);
    /* A 1 and the number of ISO 4217, one decimal digit in each half of a byte. */
    unsigned iso = settings.currency;
    unsigned currency = 0x1000 | iso / 100 << 8 | iso / 10 % 10 << 4 | iso % 10;
    return BLOCK(READER_CONFIGURATION, device->level_3 ? 3 : 1, PAIR(currency),
                 (uint8_t)settings.scale, (uint8_t)settings.decimals, (uint8_t)response_s,
                 CAN_REFUND | WANTS_CASH_SALES);
}

static struct block on_reader(struct cashless *device, uint8_t what) {
    if (what == READER_CANCEL) return BLOCK(CANCELLED);
    device->disabling = what == READER_DISABLE;
    if (device->state < SESSION_IDLE) device->state = device->disabling ? DISABLED : ENABLED;
    return NOTHING;
}

static struct block on_expansion(struct cashless *device, const struct block *command) {
    /* Maker, serial number, model, version. */
    static const char ID[] = "DCT" "000000000000" "DCTRL-MDB   " "\x01\x01";
    if (command->bytes[1] == ENABLE_OPTIONS) {
        device->always_idle = device->level_3 && command->bytes[5] & ALWAYS_IDLE;
    }
    if (command->bytes[1] != REQUEST_ID) return NOTHING;
    struct block answer = {sizeof ID + (device->level_3 ? 4 : 0), {PERIPHERAL_ID}};
    memcpy(answer.bytes + 1, ID, sizeof ID - 1);
    answer.bytes[sizeof ID + 3] = ALWAYS_IDLE;
    return answer;
}

static struct block out_of_sequence(struct cashless *device) {
    device->pending = BLOCK(OUT_OF_SEQUENCE, (uint8_t)device->state);
    if (!device->level_3) device->pending.length = 1;
    return NOTHING;
}

static struct block obey(struct cashless *device, const struct block *command, bool repeated) {
    uint8_t code = command->bytes[0], what = command->bytes[1];
    bool vending = device->state == VENDING;
    if (code == POLL) return on_poll(device);
    if (code == SETUP) return on_setup(device, command);
    if (code == EXPANSION) return vending ? out_of_sequence(device) : on_expansion(device, command);
    if (code == VEND && what == CASH_SALE && !repeated) sale_for_cash(pair_at(command, 4));
    /* A controller that has not noticed the driver's restart learns of it at its next poll. */
    if (code == RESET || device->state == INACTIVE) {
        cashless_reset(device);
        return NOTHING;
    }
    if (code == READER) return on_reader(device, what);
    if (code == REVALUE) return BLOCK(REVALUE_DENIED);
    if (vending && repeated) return NOTHING;
    return on_vend(device, command) ? NOTHING : out_of_sequence(device);
}

struct block cashless_obey(struct cashless *device, const struct block *command) {
    sale_watch();
    /* MDB numbers nothing. The same command twice, without even a poll between, is a repeat. */
    bool repeated = is_same(command, &device->last_command);
    device->last_command = *command;
    struct block answer = obey(device, command, repeated);
    /* An answer that is not acknowledged is given again at the next poll (MDB 2.2). */
    if (device->pending.length == 0) device->pending = answer;
    return answer;
}

void cashless_acknowledged(struct cashless *device, const struct block *answer) {
    if (is_same(answer, &device->pending)) device->pending = NOTHING;
}
