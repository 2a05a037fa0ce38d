/* Matches what the machine asks for with what the agent has ordered. The roles `cashless` and
 * `qibixx` share this; it knows nothing of either line. */
#ifndef SALE_H
#define SALE_H

#include "mdb.h"

/* Callbacks for the agent's orders. */
void sale_order(void *board, const char *slot, uint32_t timeout_ms);
void sale_decline(void *board);

/* The machine asks whether it may vend this item. Ask sale_verdict() until it has decided. */
void sale_request(unsigned item);
/* APPROVE and DENY are returned once, and the caller must pass them on to the machine. */
enum verdict { UNDECIDED, APPROVE, DENY };
enum verdict sale_verdict(void);
/* The machine no longer waits for a verdict. */
void sale_withdraw(bool by_buyer);
/* The machine says how the approved vend ended: NULL, or why nothing came out. */
void sale_result(enum dctrl_outcome outcome, const char *failure);
/* The session is over. If an approved vend has no result yet, it is unknown for this reason. */
void sale_end_session(const char *reason);
void sale_for_cash(unsigned item);

/* Whether a session should be open, so that the buyer can choose. Once the machine has disabled
 * the reader, only a paid order keeps it open. */
bool sale_wants_session(bool enabled);
/* Whether a vend has been approved and waits for its result. */
bool sale_is_approved(void);
/* Ends what has run out of time. Call it at every step. */
void sale_watch(void);
/* As dctrl_health(). Orders are refused while there is a fault. */
void sale_health(const char *fault);
/* Ends the order, if there is one. It has certainly failed unless it was approved. */
void sale_give_up(const char *reason);

/* A controller may disable its reader, or leave it alone, for a moment. */
enum { NEGLECT_MS_MAX = 5000 };
#define CONTROLLER_SILENT "the machine's controller is silent"
#define NOT_ENABLED "the machine's controller has not enabled cashless payment"

#endif
