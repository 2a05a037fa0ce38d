/* The vending controller as a driver: decides which coins and notes are taken. */
#include "cash.h"

enum { POLL_PAUSE_MS = 25 };

struct cash {
    struct changer changer;
    struct validator validator;
    struct payout payout;
    uint32_t due_minor;
};

static bool works(const struct peripheral *device) {
    return device->state == READY && !peripheral_fault(device);
}

/* The types that need no change, or whose change is in the tubes. */
static uint16_t wanted(const struct cash *cash, const struct peripheral *device) {
    const struct changer *changer = &cash->changer;
    uint16_t types = 0;
    if (cash->due_minor == 0 || cash->payout.state != NO_PAYOUT) return 0;
    if (!works(device) || !works(&changer->device) || changer->counted_ms == 0) return 0;
    for (unsigned type = 0; type < TYPES; type++) {
        uint32_t worth = device->worth_minor[type];
        uint32_t over = worth > cash->due_minor ? worth - cash->due_minor : 0;
        if (worth == 0 || change_for(changer, over, 0).minor != over) continue;
        types |= (uint16_t)(1u << type);
    }
    return types;
}

static void collect(struct cash *cash) {
    changer_step(&cash->changer);
    peripheral_credit(&cash->changer.device, &cash->due_minor);
    if (!settings.notes) return;
    validator_step(&cash->validator);
    peripheral_credit(&cash->validator.device, &cash->due_minor);
}

static void enable(struct cash *cash, bool may_probe) {
    /* The change for a note is reckoned without coins that would follow it. */
    bool note = cash->validator.note != NO_NOTE;
    changer_enable(&cash->changer, note ? 0 : wanted(cash, &cash->changer.device));
    validator_enable(&cash->validator, wanted(cash, &cash->validator.device), may_probe);
}

static void tell_health(const struct cash *cash) {
    const struct peripheral *coins = &cash->changer.device, *notes = &cash->validator.device;
    const char *fault = peripheral_fault(coins);
    if (!fault && settings.notes) fault = peripheral_fault(notes);
    if (fault || (works(coins) && (!settings.notes || works(notes)))) dctrl_health(fault);
}

static const char *on_open(void *board) {
    (void)board;
    return line_open();
}

static void on_step(void *board) {
    struct cash *cash = board;
    collect(cash);
    enable(cash, true);
    payout_step(&cash->payout, &cash->changer);
    tell_health(cash);
}

static void on_accept(void *board, uint32_t due_minor) {
    struct cash *cash = board;
    cash->due_minor = due_minor;
}

static void on_pay_out(void *board, uint32_t minor) {
    struct cash *cash = board;
    payout_begin(&cash->payout, minor);
}

/* It polls no more: a last coin stays in the changer's memory, for the next driver to tell. */
static void on_close(void *board) {
    struct cash *cash = board;
    payout_stop(&cash->payout);
    enable(cash, false);
}

int cash_run(void) {
    struct cash cash = {.changer = changer_new(), .validator = validator_new()};
    return dctrl_run(&(struct dctrl_driver){.board = &cash,
                                            .step_ms = POLL_PAUSE_MS,
                                            .open = on_open,
                                            .step = on_step,
                                            .accept = on_accept,
                                            .pay_out = on_pay_out,
                                            .close = on_close});
}
