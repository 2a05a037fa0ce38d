/* A coin changer, with the commands of level 2. */
#include "cash.h"

enum { TUBE_STATUS = 2, DISPENSE = 5 };
enum { LEVER = 0x01, PAYOUT_BUSY = 0x02, TUBE_JAM = 0x07, BUSY = 0x0A, JUST_RESET = 0x0B };
enum { TUBE_SENSOR = 0x04, UNPLUGGED = 0x06, ROM_ERROR = 0x08, COIN_JAM = 0x0C };
enum { TUBE_FAULTS = 1 << TUBE_SENSOR | 1 << TUBE_JAM };
/* Reports of two bytes, 1nnntttt and 01rrtttt, each followed by the count of the tube. */
enum { DISPENSED_BY_HAND = 0x80, DEPOSITED = 0x40 };
enum { TO_CASH_BOX, TO_TUBE };
/* Places in the answers to SETUP and TUBE STATUS. What is left out at their end is 0. */
enum { SCALE_AT = 3, DECIMALS_AT = 4, ROUTING_AT = 5, CREDITS_AT = 7, COUNTS_AT = 2 };
/* Staff fill tubes without a word on the bus. */
enum { COUNT_PAUSE_MS = 1000 };

static const char *const FAULTS[16] = {
    [TUBE_SENSOR] = "a tube sensor of the coin changer is defective",
    [UNPLUGGED] = "the acceptor of the coin changer is unplugged",
    [TUBE_JAM] = "a tube of the coin changer is jammed",
    [ROM_ERROR] = "the firmware of the coin changer is damaged",
    [COIN_JAM] = "a coin is jammed in the coin changer",
};

struct changer changer_new(void) {
    return (struct changer){.device = {.address = 0x08,
                                       .silence_ms_max = 2000,
                                       .fault_names = FAULTS,
                                       .missing = "the coin changer does not answer"}};
}

/* Returns the bit of the fault that the status reports, or 0. */
static unsigned hear_status(struct changer *changer, uint8_t status) {
    struct peripheral *device = &changer->device;
    if (status == LEVER && peripheral_is_news(device, status)) dctrl_return_lever();
    if (status == PAYOUT_BUSY || status == BUSY) changer->idle = false;
    if (status == TUBE_JAM) changer->tube_jammed = true;
    if (status == JUST_RESET) peripheral_was_reset(device);
    return peripheral_fault_bit(device, status);
}

static void hear_coin(struct changer *changer, uint16_t report) {
    unsigned first = report >> 8, route = first >> 4 & 3;
    changer->counted_ms = 0;
    /* A coin that got through, even a rejected one, shows that its path is free. */
    unsigned cleared = first & DISPENSED_BY_HAND ? TUBE_FAULTS : 1 << COIN_JAM;
    changer->device.faults &= ~cleared;
    if (first & DISPENSED_BY_HAND || (route != TO_CASH_BOX && route != TO_TUBE)) return;
    if (peripheral_is_news(&changer->device, report)) changer->device.uncredited[first & 15]++;
}

static void poll_changer(struct changer *changer) {
    struct block answer;
    changer->idle = peripheral_poll(&changer->device, &answer);
    if (!changer->idle) return;
    unsigned faults = 0;
    for (size_t at = 0; at < answer.length; at++) {
        if (answer.bytes[at] < DEPOSITED) faults |= hear_status(changer, answer.bytes[at]);
        else if (++at < answer.length) hear_coin(changer, pair_at(&answer, at - 1));
    }
    /* An unplugged acceptor is the only fault that is repeated at every poll. */
    changer->device.faults = (changer->device.faults & ~(1u << UNPLUGGED)) | faults;
}

void changer_step(struct changer *changer) {
    struct peripheral *device = &changer->device;
    struct block setup;
    if (!peripheral_is_due(device)) return;
    poll_changer(changer);
    /* At once, so that a second coin has no time to look like a repeat. */
    if (device->now.count > 0) poll_changer(changer);
    if (peripheral_set_up(device, &setup, CREDITS_AT + 1)) {
        peripheral_price(device, setup.bytes + CREDITS_AT, setup.bytes[SCALE_AT],
                         setup.bytes[DECIMALS_AT]);
        changer->has_tube = pair_at(&setup, ROUTING_AT);
        changer->counted_ms = 0;
        changer->was_reset = true;
    }
    if (dctrl_now_ms() - changer->counted_ms >= COUNT_PAUSE_MS) changer_count(changer);
}

void changer_enable(struct changer *changer, uint16_t types) {
    /* The second mask lets staff empty each tube with the changer's own keys. */
    peripheral_enable(&changer->device, types, 0xFFFF);
}

/* Returns whether `tubes` is up to date. */
bool changer_count(struct changer *changer) {
    struct block answer;
    if (changer->device.state != READY || !changer->idle) return false;
    if (exchange(&changer->device, BLOCK(TUBE_STATUS), &answer) != ANSWERED) return false;
    if (answer.length < COUNTS_AT) return false;
    /* A tube that is "full" and has no coins is out of order (MDB 5.3). */
    uint16_t bad = pair_at(&answer, 0) & changer->has_tube;
    for (unsigned type = 0; type < TYPES; type++) {
        changer->tubes[type] = changer->has_tube >> type & 1 ? answer.bytes[COUNTS_AT + type] : 0;
        if (changer->tubes[type] > 0) bad &= (uint16_t)~(1u << type);
    }
    unsigned *faults = &changer->device.faults;
    if (bad && !(*faults & TUBE_FAULTS)) *faults |= 1u << TUBE_JAM;
    if (!bad && changer->bad_tubes) *faults &= ~(unsigned)TUBE_FAULTS;
    changer->bad_tubes = bad;
    changer->counted_ms = dctrl_now_ms();
    return true;
}

/* Asks for one coin. */
enum result changer_dispense(struct changer *changer, unsigned type) {
    struct block answer;
    changer->idle = changer->was_reset = changer->tube_jammed = false;
    changer->counted_ms = 0;
    return exchange(&changer->device, BLOCK(DISPENSE, (uint8_t)(1 << 4 | type)), &answer);
}
