/* The interface between DCTRL's agent and the driver of a board. C11, Linux.
 *
 * A driver is a program: compile dctrl_driver.c into it, fill a struct dctrl_driver, and return
 * dctrl_run() from main(). Callbacks come one after another on that thread. Call the other
 * functions only from within a callback. Amounts are in minor units of the currency, as cents.
 *
 * stdin and stdout are taken over before main() begins: what you print goes to the agent's log.
 * dctrl_run() takes SIGTERM, SIGINT, SIGHUP, SIGALRM and SIGPIPE. */
#ifndef DCTRL_DRIVER_H
#define DCTRL_DRIVER_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Agent and driver work together if their major versions are equal. A minor version only adds
 * functions, callbacks at the end of the table, and kinds of frames that the older side can skip
 * without harm. */
#define DCTRL_VERSION_MAJOR 1
#define DCTRL_VERSION_MINOR 1

/* Longest name of a slot or key, bytes. */
#define DCTRL_WORD_BYTES_MAX 16
/* The most that dctrl_more_time() grants. */
#define DCTRL_MORE_TIME_MS_MAX 44000

/* Any callback may be NULL. One that takes longer than the agent's `silence_ms` counts as a hang:
 * begin long work in its callback, and carry it on in `step`. */
struct dctrl_driver {
    /* Handed to each callback. */
    void *board;
    /* Pause between two calls of `step`, at most. With 0, `step` itself must wait for the board. */
    uint16_t step_ms;
    /* The versions agree. Returns NULL, or why there is no board: then the driver ends. */
    const char *(*open)(void *board);
    /* Looks after the board. */
    void (*step)(void *board);
    /* Take cash until `due_minor` has come in, and none for which there is no change. It replaces
     * the amount before. 0, as at the start, says to take nothing. */
    void (*accept)(void *board, uint32_t due_minor);
    /* Give out `minor` at most, then call dctrl_cash_out(), within five minutes. One at a time. */
    void (*pay_out)(void *board, uint32_t minor);
    /* Move the goods once, then call dctrl_vended(), within `timeout_ms`. One at a time. `slot`
     * is valid during this call. */
    void (*vend)(void *board, const char *slot, uint32_t timeout_ms);
    /* The end, after `accept` with 0. Put the board to rest within half a second. */
    void (*close)(void *board);
    /* Since 1.1: what was reported with dctrl_chosen() will not be paid. It may also come when no
     * choice is waiting. */
    void (*decline)(void *board);
};

enum dctrl_outcome {
    DCTRL_DISPENSED = 0,
    DCTRL_FAILED = 1, /* Certainly nothing came out, and nothing will. */
    DCTRL_UNKNOWN = 2,
    DCTRL_JAMMED = 3 /* As DCTRL_FAILED, but the machine has tried, so the slot may be at fault. */
};

/* Serves the agent until it is gone. Returns the exit code. */
int dctrl_run(const struct dctrl_driver *driver);

/* NULL: the board works. Else what is wrong, for people. The machine is degraded until the first
 * NULL. Call it as often as you like: only changes are sent. */
void dctrl_health(const char *fault);
/* A coin or note is in the machine for good. */
void dctrl_cash_in(uint32_t minor);
/* Ends a `pay_out` with what was really given, which may be 0. */
void dctrl_cash_out(uint32_t minor);
/* Somebody wants their money back. */
void dctrl_return_lever(void);
/* `name` has 1 to 32 of a-z, 0-9 and '-', and begins with a letter. */
void dctrl_sensor(const char *name, int64_t value);
/* A fob was shown. Its UID has 3 to 10 bytes. */
void dctrl_fob(const uint8_t *uid, size_t bytes);
/* A key was pressed. `word`, such as a slot, has 1 to 16 letters, digits and '-'. */
void dctrl_key(const char *word);
/* Ends a `vend`. `reason` is for people, and may be NULL. */
void dctrl_vended(enum dctrl_outcome outcome, const char *reason);

/* The following functions are new in version 1.1. An agent of version 1.0 ignores their reports. */

/* The buyer has chosen `slot` on the machine, which waits for the payment. `vend` or `decline`
 * follows, unless the buyer walks away. */
void dctrl_chosen(const char *slot);
/* The buyer has cancelled that choice. Do not call it if the machine merely stopped waiting. */
void dctrl_choice_cancelled(void);
/* During a `vend`: the buyer must press the key of `slot` on the machine. NULL: no longer. */
void dctrl_awaits_choice(const char *slot);
/* The machine has sold from `slot` for cash that it took itself. */
void dctrl_sold_for_cash(const char *slot);
/* The running `vend` may take until `ms` from now, if that is later than its timeout. Only the
 * first call in a vend counts. */
void dctrl_more_time(uint32_t ms);
/* The minor version of the agent. */
unsigned dctrl_agent_minor(void);
/* For --help: prints to the real stdout. Return its result from main(), in place of dctrl_run(). */
int dctrl_help(const char *text);

/* A clock that never goes back. */
uint64_t dctrl_now_ms(void);

#ifdef __cplusplus
}
#endif
#endif
