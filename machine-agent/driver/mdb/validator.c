/* A note validator, with the commands of level 1. A note counts when it is stacked. */
#include "cash.h"

enum { ESCROW = 5, STACKER = 6 };
enum { JUST_RESET = 0x06, NOTE_REMOVED = 0x07, NOTHING_IN_ESCROW = 0x0A };
enum { BUSY = 0x03, DISABLED = 0x09 };
/* MDB has no status code 0, so its bit among the faults stands for a full stacker. */
enum { FULL = 1 << 0 };
/* The report of a note is 1rrrtttt: route and type. */
enum { NOTE = 0x80 };
enum { STACKED, IN_ESCROW };
/* Places in the answer to SETUP. */
enum { SCALE_AT = 3, DECIMALS_AT = 5, ESCROW_AT = 10, CREDITS_AT = 11 };
enum { STACKER_FULL = 0x80, LOOK_PAUSE_MS = 1000, MOVING_MS_MAX = 30000 };

static const char *const FAULTS[16] = {
    [0x00] = "the note validator is full",
    [0x01] = "a motor of the note validator is defective",
    [0x02] = "a sensor of the note validator is defective",
    [0x04] = "the firmware of the note validator is damaged",
    [0x05] = "a note is jammed in the note validator",
    [0x08] = "the cash box of the note validator is not in its place",
};

struct validator validator_new(void) {
    return (struct validator){.device = {.address = 0x30,
                                         .silence_ms_max = 5000,
                                         .fault_names = FAULTS,
                                         .missing = "the note validator does not answer"}};
}

static void hear(struct validator *validator, uint8_t report) {
    struct peripheral *device = &validator->device;
    if (report == JUST_RESET) peripheral_was_reset(device);
    if (report == NOTE_REMOVED || report == NOTHING_IN_ESCROW) validator->note = NO_NOTE;
    if (!(report & NOTE) || !peripheral_is_news(device, report)) return;
    unsigned route = report >> 4 & 7;
    validator->note = route == IN_ESCROW ? NOTE_HELD : NO_NOTE;
    validator->note_type = report & 15;
    validator->note_ms = dctrl_now_ms();
    if (route != STACKED) return;
    device->uncredited[validator->note_type]++;
    validator->looked_ms = 0;
    /* It may have switched itself off after the note. */
    device->enabled = -1;
}

/* After a fault, a validator says "disabled" at every poll until it is repaired (MDB 6.3). */
static void poll_validator(struct validator *validator) {
    struct peripheral *device = &validator->device;
    struct block answer;
    if (!peripheral_poll(device, &answer)) return;
    bool works = device->enabled > 0;
    unsigned faults = 0;
    for (size_t at = 0; at < answer.length; at++) {
        hear(validator, answer.bytes[at]);
        faults |= peripheral_fault_bit(device, answer.bytes[at]);
        if (answer.bytes[at] == DISABLED || answer.bytes[at] == BUSY) works = false;
    }
    if (works) device->faults &= FULL;
    device->faults |= faults;
}

static void look_at_stacker(struct validator *validator) {
    struct block answer;
    if (dctrl_now_ms() - validator->looked_ms < LOOK_PAUSE_MS) return;
    if (exchange(&validator->device, BLOCK(STACKER), &answer) != ANSWERED) return;
    if (answer.length != 2) return;
    struct peripheral *device = &validator->device;
    device->faults &= ~(unsigned)FULL;
    /* A repaired validator may stay switched off until it is enabled once more. */
    if (device->faults) device->enabled = -1;
    if (answer.bytes[0] & STACKER_FULL) device->faults |= FULL;
    validator->looked_ms = dctrl_now_ms();
}

void validator_step(struct validator *validator) {
    struct peripheral *device = &validator->device;
    struct block answer;
    if (!peripheral_is_due(device)) return;
    poll_validator(validator);
    if (device->state != READY || dctrl_now_ms() - validator->note_ms > MOVING_MS_MAX) {
        validator->note = NO_NOTE;
    }
    if (peripheral_set_up(device, &answer, CREDITS_AT + 1)) {
        peripheral_price(device, answer.bytes + CREDITS_AT, pair_at(&answer, SCALE_AT),
                         answer.bytes[DECIMALS_AT]);
        validator->has_escrow = answer.bytes[ESCROW_AT] != 0;
        validator->looked_ms = 0;
    }
    if (device->state == READY) look_at_stacker(validator);
}

/* A note in escrow is stacked if its type is still wanted, and else given back. */
void validator_enable(struct validator *validator, uint16_t types, bool may_probe) {
    struct peripheral *device = &validator->device;
    if (validator->note == NOTE_HELD) {
        struct block answer, command = BLOCK(ESCROW, types >> validator->note_type & 1);
        if (exchange(device, command, &answer) == ANSWERED) validator->note = NOTE_MOVING;
    }
    /* Only an enabled validator can show that it is repaired. Escrow makes that harmless. */
    if (may_probe && validator->has_escrow && device->faults & ~(unsigned)FULL) {
        for (unsigned type = 0; type < TYPES; type++) {
            if (device->worth_minor[type] > 0) types |= (uint16_t)(1u << type);
        }
    }
    peripheral_enable(device, types, validator->has_escrow ? types : 0);
}
