/* An MDB driver for DCTRL: reads the arguments, and takes one of its roles. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "mdb.h"

struct settings settings = {.answer_ms = 50,
                            .decimals = 2,
                            .currency = 978,
                            .scale = 1,
                            .address = 0x10,
                            .pay_seconds = 60,
                            .vend_seconds = 40};

static const char USAGE[] =
    "usage: dctrl-mdb ROLE DEVICE [OPTION ...]\n"
    "\n"
    "Connects dctrl-agent to MDB hardware. The agent starts it; name it in agent.toml.\n"
    "\n"
    "Roles:\n"
    "  qibixx              card reader of a vending machine, through a Qibixx adapter\n"
    "  cashless            the same, on a nine-bit serial line\n"
    "  cash                controller of a coin changer and a note validator, on such a line\n"
    "\n"
    "Options for a card reader:\n"
    "  --slot NAME=ITEM    the machine's item number of a slot; once for each slot\n"
    "  --keep-session      let buyers choose first on a machine without \"always idle\"\n"
    "  --pay-seconds N     how long a choice waits for its payment (60)\n"
    "  --vend-seconds N    how long the machine may take after the approval (40)\n"
    "  --address ADDRESS   0x10, or 0x60 for the second card reader (0x10)\n"
    "  --currency N        the currency's number in ISO 4217 (978, the euro)\n"
    "  --scale N           MDB's scale factor (1)\n"
    "  --set NAME=VALUE    a further setting of the Qibixx adapter; up to 8 times\n"
    "Options for cash:\n"
    "  --notes             there is a note validator\n"
    "  --answer-ms N       how long to wait for an answer (50)\n"
    "Other options:\n"
    "  --decimals N        decimal places of the currency (2)\n"
    "  --escaped           send the ninth bit as an escape sequence, not as parity\n";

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
    if (!number(text + bytes + 1, 0, ITEM_UNDEFINED, &slot.item)) return false;
    if (settings.slot_count == SLOTS_MAX) return false;
    text[bytes] = '\0';
    for (size_t i = 0; i < settings.slot_count; i++) {
        if (strcmp(settings.slots[i].name, text) == 0) return false;
    }
    /* The agent would take a report with any other character for a broken frame. */
    if (text[strspn(text, "-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz")]) {
        printf("slot %s is ignored: a name has only letters, digits and '-'\n", text);
    } else {
        settings.slots[settings.slot_count++] = slot;
    }
    return true;
}

static bool option(const char *name, char *value) {
    if (strcmp(name, "--answer-ms") == 0) return number(value, 5, 60000, &settings.answer_ms);
    if (strcmp(name, "--decimals") == 0) return number(value, 0, 4, &settings.decimals);
    if (strcmp(name, "--currency") == 0) return number(value, 1, 999, &settings.currency);
    if (strcmp(name, "--scale") == 0) return number(value, 1, 255, &settings.scale);
    if (strcmp(name, "--pay-seconds") == 0) return number(value, 1, 250, &settings.pay_seconds);
    if (strcmp(name, "--vend-seconds") == 0) {
        return number(value, 1, DCTRL_MORE_TIME_MS_MAX / 1000, &settings.vend_seconds);
    }
    if (strcmp(name, "--address") == 0) {
        settings.address = strcmp(value, "0x60") == 0 ? 0x60 : 0x10;
        return settings.address == 0x60 || strcmp(value, "0x10") == 0;
    }
    if (strcmp(name, "--set") == 0 && settings.extra_count < EXTRAS_MAX) {
        settings.extras[settings.extra_count++] = value;
        return strchr(value, '=') && !strpbrk(value, "\r\n") && strlen(value) <= 100;
    }
    return strcmp(name, "--slot") == 0 && add_slot(value);
}

int main(int count, char **arguments) {
    for (int i = 1; i < count; i++) {
        if (strcmp(arguments[i], "--help") == 0) return dctrl_help(USAGE);
    }
    for (int i = 3; i < count; i++) {
        const char *name = arguments[i];
        if (strcmp(name, "--escaped") == 0) settings.escaped = true;
        else if (strcmp(name, "--notes") == 0) settings.notes = true;
        else if (strcmp(name, "--keep-session") == 0) settings.keep_session = true;
        else if (++i == count || !option(name, arguments[i])) {
            fprintf(stderr, "%s is unknown, or its value is wrong\n%s", name, USAGE);
            return 2;
        }
    }
    if (count >= 3) {
        settings.device = arguments[2];
        if (strcmp(arguments[1], "cash") == 0) return cash_run();
        if (strcmp(arguments[1], "cashless") == 0) return reader_run();
        if (strcmp(arguments[1], "qibixx") == 0) return qibixx_run();
    }
    fputs(USAGE, stderr);
    return 2;
}
