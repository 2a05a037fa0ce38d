/* The role of the vending controller: master of a coin changer and a note validator. */
#ifndef CASH_H
#define CASH_H

#include "mdb.h"

/* Of coins, and of notes. */
enum { TYPES = 16 };
/* What both peripherals understand. A command is added to the address. */
enum { RESET = 0, SETUP = 1, POLL = 3, ENABLE = 4 };

/* What one answer to a poll has reported. */
struct reports {
    size_t count;
    uint16_t each[BLOCK_BYTES_MAX];
};

struct peripheral {
    uint8_t address;
    /* MDB's non-response time, and what people are told after it. */
    unsigned silence_ms_max;
    const char *missing;
    /* What each of the 16 status codes means, if it is a fault. */
    const char *const *fault_names;

    enum { AWAITS_RESET, AWAITS_JUST_RESET, AWAITS_SETUP, READY } state;
    uint64_t heard_ms, ready_ms, reset_ms;
    /* One bit for each status code. MDB reports most faults only once, so a bit stays set until
     * the device shows that it works, or is reset. */
    unsigned faults;
    /* 0 for a type that is never taken. */
    uint32_t worth_minor[TYPES];
    /* Pieces that came in. They wait here while their worth is not known. */
    unsigned uncredited[TYPES];
    struct reports before, now;
    /* The bits of the types that it takes, or -1 if that is not known. */
    int32_t enabled;
};

struct changer {
    struct peripheral device;
    uint16_t has_tube, bad_tubes;
    uint8_t tubes[TYPES];
    /* When the tubes were counted; 0 if they have changed since. */
    uint64_t counted_ms;
    /* The last poll was answered, and not with "busy". */
    bool idle;
    /* What has happened since the payout cleared these. */
    bool was_reset, tube_jammed;
};

struct validator {
    struct peripheral device;
    bool has_escrow;
    /* When the stacker was looked at; 0 if it has changed since. */
    uint64_t looked_ms;
    enum { NO_NOTE, NOTE_HELD, NOTE_MOVING } note;
    unsigned note_type;
    uint64_t note_ms;
};

struct payout {
    enum { NO_PAYOUT, AWAITS_CHANGER, AWAITS_COIN } state;
    uint32_t asked_minor, given_minor;
    uint64_t began_ms, progress_ms;
    uint16_t jammed;
    /* The coin on its way. */
    unsigned type, count_before;
    uint32_t worth_minor;
    bool acknowledged;
};

/* exchange.c: one command and its answer, which is empty for a bare ACK. */
enum result { ANSWERED, REFUSED, UNANSWERED };
enum result exchange(struct peripheral *device, struct block command, struct block *answer);

/* peripheral.c */
bool peripheral_is_due(struct peripheral *device);
bool peripheral_poll(struct peripheral *device, struct block *answer);
bool peripheral_is_news(struct peripheral *device, uint16_t report);
void peripheral_was_reset(struct peripheral *device);
bool peripheral_set_up(struct peripheral *device, struct block *setup, size_t length_min);
void peripheral_price(struct peripheral *device, const uint8_t *credits, unsigned scale,
                      unsigned decimals);
void peripheral_enable(struct peripheral *device, uint16_t types, uint16_t second_mask);
void peripheral_credit(struct peripheral *device, uint32_t *due_minor);
unsigned peripheral_fault_bit(const struct peripheral *device, uint8_t status);
const char *peripheral_fault(const struct peripheral *device);

/* changer.c */
struct changer changer_new(void);
void changer_step(struct changer *changer);
void changer_enable(struct changer *changer, uint16_t types);
bool changer_count(struct changer *changer);
enum result changer_dispense(struct changer *changer, unsigned type);

/* validator.c */
struct validator validator_new(void);
void validator_step(struct validator *validator);
void validator_enable(struct validator *validator, uint16_t types, bool may_probe);

/* change.c: the most that the tubes can give of an amount, and the type of coin to begin with. */
struct change {
    uint32_t minor;
    unsigned first;
};
struct change change_for(const struct changer *changer, uint32_t minor, uint16_t barred);

/* payout.c */
void payout_begin(struct payout *payout, uint32_t minor);
void payout_step(struct payout *payout, struct changer *changer);
void payout_stop(struct payout *payout);

#endif
