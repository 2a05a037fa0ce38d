/* The cashless device as a driver: picks its commands off the bus, and answers them. */
#include "cashless.h"

enum { ADDRESS_BITS = 0xF8, WAIT_MS = 10, WORDS_PER_STEP_MAX = 64 };

struct reader {
    struct cashless device;
    enum { AWAITS_ADDRESS, AWAITS_REST, AWAITS_ACK } state;
    struct block command, answer;
    uint64_t heard_ms, enabled_ms;
};

/* Without the checksum, as far as its first bytes tell; 0 if the device has no such command.
 * Nothing on the bus marks a command's end. */
static size_t length_of(const struct block *command) {
    static const uint8_t OF_VEND[] = {
        [REQUEST] = 6, [CANCEL] = 2, [SUCCESS] = 4, [FAILURE] = 2, [COMPLETE] = 2, [CASH_SALE] = 6};
    uint8_t code = command->bytes[0], what = command->bytes[1];
    if (code == RESET || code == POLL) return 1;
    if (command->length < 2) return 2;
    if (code == SETUP && what <= PRICES) return 6;
    if (code == VEND && what <= CASH_SALE) return OF_VEND[what];
    if (code == READER && what <= READER_CANCEL) return 2;
    if (code == REVALUE && what <= REVALUE_LIMIT) return what == REVALUE_REQUEST ? 4 : 2;
    if (code != EXPANSION) return 0;
    return what == REQUEST_ID ? 31 : what == WRITE_TIME ? 12 : what == ENABLE_OPTIONS ? 6 : 0;
}

static void answer(struct reader *reader) {
    /* The checksum of nothing is ACK. */
    line_write(with_checksum(reader->answer), MARK_LAST);
    reader->state = reader->answer.length > 0 ? AWAITS_ACK : AWAITS_ADDRESS;
}

static void hear_rest(struct reader *reader, uint8_t byte) {
    struct block *command = &reader->command;
    size_t length = length_of(command);
    if (command->length < length) {
        command->bytes[command->length++] = byte;
        return;
    }
    reader->state = AWAITS_ADDRESS;
    /* Silence makes the controller try again. */
    if (length == 0 || byte != (uint8_t)(settings.address + checksum(command))) return;
    reader->answer = cashless_obey(&reader->device, command);
    answer(reader);
    reader->heard_ms = dctrl_now_ms();
    if (reader->device.state < ENABLED) return;
    reader->enabled_ms = reader->heard_ms;
    sale_health(NULL);
}

static void hear(struct reader *reader, int word) {
    if (word & MODE) {
        reader->command = BLOCK((uint8_t)(word & ~ADDRESS_BITS));
        bool ours = (unsigned)(word & ADDRESS_BITS) == settings.address;
        reader->state = ours ? AWAITS_REST : AWAITS_ADDRESS;
    } else if (reader->state == AWAITS_REST) {
        hear_rest(reader, (uint8_t)word);
    } else if (reader->state == AWAITS_ACK) {
        reader->state = AWAITS_ADDRESS;
        if (word == RET) answer(reader);
        if (word == ACK) cashless_acknowledged(&reader->device, &reader->answer);
    }
}

static const char *on_open(void *board) {
    struct reader *reader = board;
    reader->heard_ms = reader->enabled_ms = dctrl_now_ms();
    cashless_reset(&reader->device);
    line_on_loss(sale_give_up);
    return line_open();
}

static void on_step(void *board) {
    struct reader *reader = board;
    for (int words = 0; words < WORDS_PER_STEP_MAX; words++) {
        int word = line_read(WAIT_MS);
        if (word == SILENCE) break;
        hear(reader, word);
    }
    sale_watch();
    uint64_t now = dctrl_now_ms();
    /* A controller need not poll while its motor runs. */
    if (now - reader->enabled_ms <= NEGLECT_MS_MAX || sale_is_approved()) return;
    sale_health(now - reader->heard_ms > NEGLECT_MS_MAX ? CONTROLLER_SILENT : NOT_ENABLED);
}

static void on_close(void *board) {
    (void)board;
    sale_give_up("the driver was stopped");
}

int reader_run(void) {
    struct reader reader = {0};
    return dctrl_run(&(struct dctrl_driver){.board = &reader,
                                            .open = on_open,
                                            .step = on_step,
                                            .vend = sale_order,
                                            .decline = sale_decline,
                                            .close = on_close});
}
