/* The controller's side of one exchange: command, answer, and ACK, RET or NAK.
 * No command is sent twice here, because not each one may be. */
#include "cash.h"

enum { RETS_MAX = 2 };
enum heard { NOTHING, GARBLED, BARE_ACK, BARE_NAK, DATA };

static enum heard hear(struct block *answer) {
    *answer = (struct block){0};
    while (answer->length < BLOCK_BYTES_MAX) {
        int word = line_read(settings.answer_ms);
        if (word == SILENCE) return answer->length > 0 ? GARBLED : NOTHING;
        if (word & MODE) {
            if (answer->length > 0) return (uint8_t)word == checksum(answer) ? DATA : GARBLED;
            return word == (MODE | ACK) ? BARE_ACK : word == (MODE | NAK) ? BARE_NAK : NOTHING;
        }
        answer->bytes[answer->length++] = (uint8_t)word;
    }
    return GARBLED;
}

enum result exchange(struct peripheral *device, struct block command, struct block *answer) {
    command.bytes[0] |= device->address;
    line_discard();
    line_write(with_checksum(command), MARK_FIRST);
    enum heard heard = hear(answer);
    for (int rets = 0; heard == GARBLED && rets < RETS_MAX; rets++) {
        line_discard();
        line_write(BLOCK(RET), MARK_NONE);
        heard = hear(answer);
    }
    /* After a NAK the peripheral keeps its news for the next poll. */
    if (heard == GARBLED) line_write(BLOCK(NAK), MARK_NONE);
    if (heard == DATA) line_write(BLOCK(ACK), MARK_NONE);
    if (heard != DATA && heard != BARE_ACK) return heard == BARE_NAK ? REFUSED : UNANSWERED;
    device->heard_ms = dctrl_now_ms();
    return ANSWERED;
}
