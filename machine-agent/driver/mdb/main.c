/* An MDB driver for DCTRL: reads the arguments, and takes one of two roles. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "mdb.h"

struct settings settings = {.answer_ms = 50, .decimals = 2, .currency = 978, .scale = 1};

static const char USAGE[] =
    "usage: dctrl-mdb cash DEVICE [--escaped] [--decimals N] [--notes] [--answer-ms N]\n"
    "       dctrl-mdb cashless DEVICE [--escaped] [--decimals N] [--currency N] [--scale N]\n"
    "                 --slot NAME=ITEM ...\n";

static bool number(const char *text, unsigned least, unsigned most, unsigned *to) {
    char *end = NULL;
    unsigned long value = strtoul(text, &end, 10);
    if (*text < '0' || *text > '9' || *end || value < least || value > most) return false;
    *to = (unsigned)value;
    return true;
}

static bool add_slot(char *text) {
    size_t bytes = strcspn(text, "=");
    struct slot slot = {.name = text};
    if (bytes == 0 || bytes > DCTRL_WORD_BYTES_MAX || !text[bytes]) return false;
    /* Item 0xFFFF is what a machine says that does not name its items. */
    if (!number(text + bytes + 1, 0, 0xFFFE, &slot.item)) return false;
    if (settings.slot_count == SLOTS_MAX) return false;
    text[bytes] = '\0';
    for (size_t i = 0; i < settings.slot_count; i++) {
        if (strcmp(settings.slots[i].name, text) == 0) return false;
    }
    settings.slots[settings.slot_count++] = slot;
    return true;
}

static bool option(const char *name, char *value) {
    if (strcmp(name, "--answer-ms") == 0) return number(value, 5, 60000, &settings.answer_ms);
    if (strcmp(name, "--decimals") == 0) return number(value, 0, 4, &settings.decimals);
    if (strcmp(name, "--currency") == 0) return number(value, 1, 999, &settings.currency);
    if (strcmp(name, "--scale") == 0) return number(value, 1, 255, &settings.scale);
    return strcmp(name, "--slot") == 0 && add_slot(value);
}

int main(int count, char **arguments) {
    for (int i = 3; i < count; i++) {
        const char *name = arguments[i];
        if (strcmp(name, "--escaped") == 0) settings.escaped = true;
        else if (strcmp(name, "--notes") == 0) settings.notes = true;
        else if (++i == count || !option(name, arguments[i])) {
            fprintf(stderr, "%s is unknown, or its value is wrong\n%s", name, USAGE);
            return 2;
        }
    }
    if (count >= 3) {
        settings.device = arguments[2];
        if (strcmp(arguments[1], "cash") == 0) return cash_run();
        if (strcmp(arguments[1], "cashless") == 0 && settings.slot_count > 0) return reader_run();
    }
    fputs(USAGE, stderr);
    return 2;
}
