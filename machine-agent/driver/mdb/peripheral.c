/* What changer and validator have in common: the way from reset to ready, silence, faults, and
 * reports that come twice. */
#include "cash.h"

enum {
    RESET_PAUSE_MS = 1000,
    /* From a reset until it is ready. */
    START_MS_MAX = 20000,
    /* Some changers must not be asked for their tubes sooner after a reset (MDB 5.3). */
    SETUP_DELAY_MS = 500,
    /* In place of a credit: a token for a free vend. */
    TOKEN = 0xFF
};

static bool is_silent(const struct peripheral *device) {
    return dctrl_now_ms() - device->heard_ms > device->silence_ms_max;
}

/* Whether to talk to it now. One that is missing is not asked at each step. */
bool peripheral_is_due(struct peripheral *device) {
    uint64_t now = dctrl_now_ms();
    if (device->heard_ms == 0) device->heard_ms = device->ready_ms = now;
    if (device->state == READY) device->ready_ms = now;
    else if (now - device->reset_ms > START_MS_MAX) device->state = AWAITS_RESET;
    return device->state != AWAITS_RESET || now - device->reset_ms >= RESET_PAUSE_MS;
}

/* It is polled even before its reset, which would wipe out money that came while nobody asked. */
bool peripheral_poll(struct peripheral *device, struct block *answer) {
    if (exchange(device, BLOCK(POLL), answer) != ANSWERED) {
        if (is_silent(device)) device->state = AWAITS_RESET;
        return false;
    }
    device->before = device->now;
    device->now.count = 0;
    return true;
}

/* A peripheral that misses our ACK says the same again, and MDB numbers nothing. So a report that
 * was in the answer just before is taken as a repeat: no second coin or note is that fast. */
bool peripheral_is_news(struct peripheral *device, uint16_t report) {
    struct reports *before = &device->before;
    device->now.each[device->now.count++] = report;
    for (size_t i = 0; i < before->count; i++) {
        if (before->each[i] != report) continue;
        before->each[i] = before->each[--before->count];
        return false;
    }
    return true;
}

void peripheral_was_reset(struct peripheral *device) {
    if (device->state == AWAITS_RESET) return;
    device->state = AWAITS_SETUP;
    device->faults = 0;
    device->reset_ms = dctrl_now_ms();
}

/* Takes one step towards READY. Returns true once, with the answer to SETUP. */
bool peripheral_set_up(struct peripheral *device, struct block *setup, size_t length_min) {
    if (device->state == AWAITS_RESET) {
        device->reset_ms = dctrl_now_ms();
        if (exchange(device, BLOCK(RESET), setup) == ANSWERED) device->state = AWAITS_JUST_RESET;
    }
    if (device->state != AWAITS_SETUP) return false;
    if (dctrl_now_ms() - device->reset_ms <= SETUP_DELAY_MS) return false;
    if (exchange(device, BLOCK(SETUP), setup) != ANSWERED) return false;
    if (setup->length < length_min) return false;
    device->state = READY;
    device->enabled = -1;
    return true;
}

/* A piece is worth credit * scale / 10^decimals. It is taken if that is whole minor units. */
void peripheral_price(struct peripheral *device, const uint8_t *credits, unsigned scale,
                      unsigned decimals) {
    for (unsigned type = 0; type < TYPES; type++) {
        uint64_t worth = credits[type] == TOKEN ? 0 : (uint64_t)credits[type] * scale;
        for (unsigned i = decimals; i < settings.decimals; i++) worth *= 10;
        for (unsigned i = settings.decimals; i < decimals; i++) worth = worth % 10 ? 0 : worth / 10;
        device->worth_minor[type] = worth <= UINT32_MAX ? (uint32_t)worth : 0;
    }
}

void peripheral_enable(struct peripheral *device, uint16_t types, uint16_t second_mask) {
    struct block answer, command = BLOCK(ENABLE, PAIR(types), PAIR(second_mask));
    if (device->state != READY || device->enabled == types) return;
    device->enabled = exchange(device, command, &answer) == ANSWERED ? types : -1;
}

/* Tells the agent what has come in, and takes it off what is due. */
void peripheral_credit(struct peripheral *device, uint32_t *due_minor) {
    if (device->state != READY) return;
    for (unsigned type = 0; type < TYPES; type++) {
        uint32_t worth = device->worth_minor[type];
        for (; device->uncredited[type] > 0; device->uncredited[type]--) {
            dctrl_cash_in(worth);
            *due_minor -= worth < *due_minor ? worth : *due_minor;
        }
    }
}

/* The bit of `faults` for a status code, or 0 if the code is no fault. */
unsigned peripheral_fault_bit(const struct peripheral *device, uint8_t status) {
    return status > 0 && status < 16 && device->fault_names[status] ? 1u << status : 0;
}

const char *peripheral_fault(const struct peripheral *device) {
    uint64_t now = dctrl_now_ms();
    if (device->state == AWAITS_RESET && is_silent(device)) return device->missing;
    if (device->state != READY && now - device->ready_ms > START_MS_MAX) return device->missing;
    for (unsigned status = 0; status < 16; status++) {
        if (device->faults >> status & 1) return device->fault_names[status];
    }
    return NULL;
}
