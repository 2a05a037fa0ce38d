/* A request of the machine and an order of the agent may come in either order. Each order approves
 * one request at most, and nothing else approves any. */
#include "sale.h"

#include <stdio.h>
#include <string.h>

/* An agent of version 1.0 grants no more time. Then the last third of the timeout is kept for the
 * motor, but no more than this. */
enum { MOTOR_MS_MAX = 15000 };

static struct {
    enum { NO_REQUEST, UNPAID, GRANTED, REFUSED } request;
    unsigned item;
    uint64_t pay_until_ms;

    /* Only an order that is APPROVED can have moved goods. */
    enum { NO_ORDER, PAID, APPROVED } order;
    const struct slot *slot;
    uint64_t choice_until_ms, result_until_ms;
    bool awaits_choice;

    /* What was sold in this session, or NULL. */
    const struct slot *sold;
    const char *fault;
} sale;

static const struct slot *slot_of(unsigned item) {
    for (size_t i = 0; i < settings.slot_count; i++) {
        if (settings.slots[i].item == item) return &settings.slots[i];
    }
    return NULL;
}

static const struct slot *slot_named(const char *name) {
    for (size_t i = 0; i < settings.slot_count; i++) {
        if (strcmp(settings.slots[i].name, name) == 0) return &settings.slots[i];
    }
    return NULL;
}

/* Tells the agent when the buyer has to press a key, and when no longer. */
static void update_prompt(void) {
    bool awaits = sale.order == PAID && sale.request != GRANTED;
    if (awaits == sale.awaits_choice) return;
    sale.awaits_choice = awaits;
    if (awaits) printf("slot %s is paid: the buyer is asked to press its key\n", sale.slot->name);
    dctrl_awaits_choice(awaits ? sale.slot->name : NULL);
}

static void end_order(enum dctrl_outcome outcome, const char *reason) {
    if (sale.request == GRANTED) sale.request = REFUSED;
    sale.order = NO_ORDER;
    update_prompt();
    dctrl_vended(outcome, reason);
}

void sale_order(void *board, const char *name, uint32_t timeout_ms) {
    (void)board;
    const struct slot *slot = slot_named(name);
    if (sale.request == UNPAID) sale.request = slot && slot->item == sale.item ? GRANTED : REFUSED;
    if (!slot || sale.fault) {
        end_order(DCTRL_FAILED, slot ? sale.fault : "the driver has no --slot of this name");
        return;
    }
    uint32_t motor_ms = timeout_ms / 3 < MOTOR_MS_MAX ? timeout_ms / 3 : MOTOR_MS_MAX;
    sale.order = PAID;
    sale.slot = slot;
    sale.result_until_ms = dctrl_now_ms() + timeout_ms;
    sale.choice_until_ms = sale.result_until_ms - (dctrl_agent_minor() == 0 ? motor_ms : 0);
    update_prompt();
}

void sale_decline(void *board) {
    (void)board;
    if (sale.request == UNPAID) sale.request = REFUSED;
}

void sale_request(unsigned item) {
    const struct slot *slot = slot_of(item);
    if (sale.order == APPROVED) end_order(DCTRL_UNKNOWN, "the machine went on without a result");
    if (sale.request == UNPAID) dctrl_choice_cancelled();
    sale.item = item;
    sale.request = REFUSED;
    if (sale.order == PAID && (item == sale.slot->item || item == ITEM_UNDEFINED)) {
        sale.request = GRANTED;
    } else if (sale.order == PAID) {
        printf("item %u is denied: slot %s was paid, which is item %u\n", item, sale.slot->name,
               sale.slot->item);
    } else if (!slot) {
        printf("item %u is denied: no --slot has this number\n", item);
    } else {
        sale.request = UNPAID;
        sale.pay_until_ms = dctrl_now_ms() + settings.pay_seconds * 1000;
        dctrl_chosen(slot->name);
    }
    update_prompt();
}

enum verdict sale_verdict(void) {
    sale_watch();
    if (sale.request == NO_REQUEST || sale.request == UNPAID) return UNDECIDED;
    bool granted = sale.request == GRANTED;
    sale.request = NO_REQUEST;
    if (!granted) return DENY;
    sale.order = APPROVED;
    sale.sold = sale.slot;
    uint32_t vend_ms = settings.vend_seconds * 1000;
    uint64_t until_ms = dctrl_now_ms() + vend_ms;
    if (until_ms > sale.result_until_ms) sale.result_until_ms = until_ms;
    dctrl_more_time(vend_ms);
    return APPROVE;
}

void sale_withdraw(bool by_buyer) {
    if (by_buyer && sale.request == UNPAID) dctrl_choice_cancelled();
    sale.request = NO_REQUEST;
    update_prompt();
}

void sale_result(enum dctrl_outcome outcome, const char *failure) {
    if (sale.order != APPROVED) return;
    if (failure) sale.sold = NULL;
    end_order(outcome, failure);
}

/* An order that was not approved gets another session while it has time. */
void sale_end_session(const char *reason) {
    if (sale.order == APPROVED) end_order(DCTRL_UNKNOWN, reason);
    sale.sold = NULL;
    sale_withdraw(false);
}

void sale_for_cash(unsigned item) {
    const struct slot *slot = slot_of(item);
    /* MDB 7.4.10 also reports the cash share of a mixed payment, whose item is already counted. */
    if (sale.sold && sale.sold->item == item) printf("item %u was partly paid in cash\n", item);
    else if (slot) dctrl_sold_for_cash(slot->name);
    else printf("item %u was sold for cash, but no --slot has this number\n", item);
}

bool sale_wants_session(bool enabled) {
    return !sale.sold && (sale.order == PAID || (settings.keep_session && enabled));
}

bool sale_is_approved(void) { return sale.order == APPROVED; }

void sale_watch(void) {
    uint64_t now = dctrl_now_ms();
    if (sale.request == UNPAID && now >= sale.pay_until_ms) sale.request = REFUSED;
    if (sale.order == PAID && now >= sale.choice_until_ms) {
        sale_give_up("the item was not chosen at the machine in time");
    } else if (sale.order == APPROVED && now >= sale.result_until_ms) {
        sale_give_up("the machine did not say how the vend ended");
    }
}

void sale_health(const char *fault) {
    sale.fault = fault;
    dctrl_health(fault);
}

void sale_give_up(const char *reason) {
    if (sale.order == NO_ORDER) return;
    end_order(sale.order == APPROVED ? DCTRL_UNKNOWN : DCTRL_FAILED, reason);
}
