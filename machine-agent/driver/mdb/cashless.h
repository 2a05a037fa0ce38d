/* The states of a cashless device (MDB section 7). It knows nothing of the line. */
#ifndef CASHLESS_H
#define CASHLESS_H

#include "sale.h"

/* A command is added to the address. */
enum { RESET, SETUP, POLL, VEND, READER, REVALUE, EXPANSION = 7 };
/* The second byte of SETUP, VEND, READER, REVALUE and EXPANSION. */
enum { CONFIGURATION, PRICES };
enum { REQUEST, CANCEL, SUCCESS, FAILURE, COMPLETE, CASH_SALE };
enum { READER_DISABLE, READER_ENABLE, READER_CANCEL };
enum { REVALUE_REQUEST, REVALUE_LIMIT };
enum { REQUEST_ID, WRITE_TIME = 3, ENABLE_OPTIONS };

struct cashless {
    /* MDB uses these numbers to say in which state a command was out of sequence. */
    enum { INACTIVE = 1, DISABLED, ENABLED, SESSION_IDLE, VENDING } state;
    /* The controller has disabled it within a session, which takes effect after that. */
    bool disabling;
    /* Level 3 is used only for "always idle", in which the buyer chooses without a session. */
    bool level_3, always_idle;
    /* Each poll gets this until the controller has acknowledged it. */
    struct block pending;
    struct block last_command;
    uint16_t price_max, price;
    bool approved, asked_to_end;
};

void cashless_reset(struct cashless *device);
/* Returns the answer, which is empty for a bare ACK. The command is without its address. */
struct block cashless_obey(struct cashless *device, const struct block *command);
/* The controller has acknowledged this answer. */
void cashless_acknowledged(struct cashless *device, const struct block *answer);

#endif
