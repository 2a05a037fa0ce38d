/* Gives out an amount coin by coin, so that no more than one coin is ever in doubt.
 *
 * A coin counts if the changer took the command and ended it without trouble. After a lost
 * answer or a reset, the count of its tube decides. A coin from a jammed tube never counts. */
#include "cash.h"

/* Together they stay below the five minutes that the agent allows. */
enum { COIN_MS_MAX = 30000, PAYOUT_MS_MAX = 240000 };

void payout_begin(struct payout *payout, uint32_t minor) {
    uint64_t now = dctrl_now_ms();
    *payout = (struct payout){
        .state = AWAITS_CHANGER, .asked_minor = minor, .began_ms = now, .progress_ms = now};
}

static void end(struct payout *payout) {
    payout->state = NO_PAYOUT;
    dctrl_cash_out(payout->given_minor);
}

static void judge_coin(struct payout *payout, const struct changer *changer) {
    bool smooth = payout->acknowledged && !changer->was_reset;
    payout->state = AWAITS_CHANGER;
    payout->progress_ms = dctrl_now_ms();
    if (changer->tube_jammed || changer->bad_tubes >> payout->type & 1) {
        payout->jammed |= (uint16_t)(1u << payout->type);
    } else if (smooth || changer->tubes[payout->type] < payout->count_before) {
        payout->given_minor += payout->worth_minor;
    } else {
        /* A changer may only estimate its tubes, and then another try would pay twice. */
        end(payout);
    }
}

static void next_coin(struct payout *payout, struct changer *changer) {
    uint32_t left = payout->asked_minor - payout->given_minor;
    struct change change = change_for(changer, left, payout->jammed);
    if (change.minor == 0 || dctrl_now_ms() - payout->began_ms > PAYOUT_MS_MAX) {
        end(payout);
        return;
    }
    payout->type = change.first;
    payout->worth_minor = changer->device.worth_minor[change.first];
    payout->count_before = changer->tubes[change.first];
    enum result result = changer_dispense(changer, change.first);
    payout->acknowledged = result == ANSWERED;
    if (result != REFUSED) payout->state = AWAITS_COIN;
}

void payout_step(struct payout *payout, struct changer *changer) {
    if (payout->state == NO_PAYOUT) return;
    bool missing = peripheral_fault(&changer->device) == changer->device.missing;
    if (missing || dctrl_now_ms() - payout->progress_ms > COIN_MS_MAX) {
        end(payout);
        return;
    }
    /* A coin that came in now would spoil the count. */
    if (changer->device.enabled != 0 || !changer_count(changer)) return;
    if (payout->state == AWAITS_COIN) judge_coin(payout, changer);
    if (payout->state == AWAITS_CHANGER) next_coin(payout, changer);
}

/* The driver ends, and cannot wait for a coin that the changer has promised. */
void payout_stop(struct payout *payout) {
    if (payout->state == AWAITS_COIN && payout->acknowledged) {
        payout->given_minor += payout->worth_minor;
    }
    if (payout->state != NO_PAYOUT) end(payout);
}
