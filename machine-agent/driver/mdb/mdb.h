/* What all roles share: the settings, and a line that carries words of nine bits. */
#ifndef MDB_H
#define MDB_H

#include <stdbool.h>

#include "dctrl_driver.h"

enum { ACK = 0x00, RET = 0xAA, NAK = 0xFF };
/* The ninth bit. The controller sets it on its first word, a peripheral on its last. */
enum { MODE = 0x100 };
/* With the checksum. */
enum { BLOCK_BYTES_MAX = 36 };
enum { SLOTS_MAX = 256, EXTRAS_MAX = 8 };
/* The item number of a machine that does not say which item was chosen (MDB 7.4.5). */
enum { ITEM_UNDEFINED = 0xFFFF };

struct block {
    size_t length;
    uint8_t bytes[BLOCK_BYTES_MAX];
};
#define BLOCK(...) ((struct block){sizeof((uint8_t[]){__VA_ARGS__}), {__VA_ARGS__}})
/* A number of 16 bits within a BLOCK. */
#define PAIR(number) (uint8_t)((number) >> 8), (uint8_t)(number)

static inline uint16_t pair_at(const struct block *block, size_t at) {
    return (uint16_t)(block->bytes[at] << 8 | block->bytes[at + 1]);
}

/* main.c: the arguments. They do not change once a role runs. */
extern struct settings {
    const char *device;
    bool escaped, notes, keep_session;
    unsigned answer_ms, decimals, currency, scale, address, pay_seconds, vend_seconds;
    /* Further settings of a Qibixx adapter, each as NAME=VALUE. */
    const char *extras[EXTRAS_MAX];
    size_t extra_count, slot_count;
    struct slot {
        const char *name;
        unsigned item;
    } slots[SLOTS_MAX];
} settings;

/* line.c. A line that breaks ends the program, and the agent starts it again. */
enum { SILENCE = -1 };
enum mark { MARK_NONE, MARK_FIRST, MARK_LAST };
/* Returns NULL, or why not. */
const char *line_open(void);
/* The reason why the line is about to end the program goes to this function first. */
void line_on_loss(void (*give_up)(const char *reason));
/* The next word, or SILENCE. */
int line_read(unsigned wait_ms);
void line_write(struct block block, enum mark mark);
void line_discard(void);
uint8_t checksum(const struct block *block);
struct block with_checksum(struct block block);
/* The same port for an adapter that speaks in lines of text. Writing adds the line's end. */
const char *line_open_text(void);
int line_read_byte(unsigned wait_ms);
void line_write_text(const char *text);

/* The roles: cash.c, reader.c and qibixx.c. They return the exit code. */
int cash_run(void);
int reader_run(void);
int qibixx_run(void);

#endif
