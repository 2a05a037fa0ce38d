/* The states of a cashless device of level 1. It knows nothing of the line. */
#ifndef CASHLESS_H
#define CASHLESS_H

#include "mdb.h"

enum { RESET = 0x10, SETUP, POLL, VEND, READER, EXPANSION = 0x17 };
/* The second byte of SETUP, of VEND, of READER and of EXPANSION. */
enum { CONFIGURATION, PRICES };
enum { REQUEST, CANCEL, SUCCESS, FAILURE, COMPLETE, CASH_SALE };
enum { READER_DISABLE, READER_ENABLE, READER_CANCEL };
enum { REQUEST_ID };

struct cashless {
    enum { INACTIVE, DISABLED, ENABLED, SESSION_IDLE, VENDING } state;
    /* The controller has disabled it within a session, which takes effect after that. */
    bool disabling;
    /* Each poll gets this until the controller has acknowledged it. */
    struct block pending;
    uint16_t price_max;
    /* What the controller has asked for, and whether it has had its answer. */
    uint16_t price, item;
    bool decided, asked_to_end;

    /* The agent's vend. Only one that is APPROVED can have moved goods. */
    enum { NO_ORDER, AWAITS_SESSION, AWAITS_CHOICE, APPROVED } order;
    unsigned order_item;
    uint64_t choice_until_ms, result_until_ms;
};

void cashless_reset(struct cashless *device);
/* Returns the answer, which is empty for a bare ACK. */
struct block cashless_obey(struct cashless *device, const struct block *command);
void cashless_order(struct cashless *device, unsigned item, uint32_t timeout_ms);
/* Ends an order whose time is over. */
void cashless_watch(struct cashless *device);
void cashless_give_up(struct cashless *device, const char *reason);

#endif
