// What a program may call. There is no C library, and no floats.
#ifndef DCTRL_H
#define DCTRL_H

#include <stdint.h>

// Begins one of `price`, `promotion`, `alert` and `beside`.
#define DCTRL_ENTRY(name) __attribute__((export_name(#name))) int64_t name(void)

// A literal as the two arguments that a text is: address and length.
#define DCTRL_TEXT(literal) ("" literal), (int32_t)(sizeof(literal) - 1)

#define DCTRL_IMPORT(name) __attribute__((import_module("dctrl"), import_name(#name)))

enum dctrl_number {
    DCTRL_LIST_PRICE = 0,  // in satoshi or the currency's minor unit
    DCTRL_STOCK = 1,       // of the slot; for `alert`, of the machine
    DCTRL_CAPACITY = 2,    // likewise
    DCTRL_EMPTY_SLOTS = 3, // of the machine
    DCTRL_WEEKDAY = 4,     // 1 is Monday
    DCTRL_HOUR = 5,        // 0 to 23
    DCTRL_DATE = 6,        // as 20261231
    DCTRL_BOUGHT = 7,      // the member's purchases before this one
};

enum dctrl_text {
    DCTRL_PRODUCT = 0,
    DCTRL_CURRENCY = 1, // empty for satoshi
    DCTRL_MACHINE = 2,
    DCTRL_SLOT = 3,
};

// 0 for what this entry is not given.
DCTRL_IMPORT(number) int64_t dctrl_number(enum dctrl_number which);

// Writes what fits, without a closing zero, and returns the whole length.
DCTRL_IMPORT(text) int32_t dctrl_text(enum dctrl_text which, char *at, int32_t room);

// The last value of one of the machine's sensors.
DCTRL_IMPORT(reading) int64_t dctrl_reading(const char *name, int32_t length, int64_t otherwise);

// A memo of this program.
DCTRL_IMPORT(recall) int64_t dctrl_recall(const char *name, int32_t length, int64_t otherwise);

// One line of up to 200 bytes, for people.
DCTRL_IMPORT(say) void dctrl_say(const char *at, int32_t length);

// `beside` only, four times a run: GET of a URL that `--url` allows. As `dctrl_text`, but
// -1 without an answer.
DCTRL_IMPORT(ask) int32_t dctrl_ask(const char *url, int32_t length, char *at, int32_t room);

// `beside` only: one of 16 memos, with a name of up to 32 bytes.
DCTRL_IMPORT(remember) void dctrl_remember(const char *name, int32_t length, int64_t value);

#endif
