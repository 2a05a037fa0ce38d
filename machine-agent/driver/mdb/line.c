/* Words of nine bits over a serial device.
 *
 * The port rests at space parity, so a set ninth bit is a parity error, which the kernel hands
 * over as FF 00 x, and a plain FF as FF FF. The escaped encoding is just that, in both directions
 * and without parity. There an adapter may also send FF 01: nobody has answered. */
#define _DEFAULT_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <termios.h>
#include <unistd.h>

#include "mdb.h"

enum { ESCAPE = 0xFF };

static int port = -1;
static struct termios modes;
static enum { PLAIN, ESCAPED, MARKED } reading;

static const char *fault(const char *why) {
    static char text[200];
    snprintf(text, sizeof text, "MDB device %s: %s", settings.device, why);
    return text;
}

static _Noreturn void broken(void) {
    dctrl_health(fault("the line is gone"));
    exit(1);
}

const char *line_open(void) {
    port = open(settings.device, O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK);
    if (port < 0) return fault(strerror(errno));
    if (tcgetattr(port, &modes) < 0) return fault("it is no serial device");
    if (flock(port, LOCK_EX | LOCK_NB) < 0) return fault("another program has it");
    const tcflag_t parity = settings.escaped ? 0 : PARENB | CMSPAR;
    cfmakeraw(&modes);
    modes.c_iflag = parity ? INPCK | PARMRK : 0;
    modes.c_cflag = CS8 | CLOCAL | CREAD | parity;
    cfsetspeed(&modes, parity ? B9600 : B115200);
    if (tcsetattr(port, TCSANOW, &modes) < 0 || tcgetattr(port, &modes) < 0 ||
        (modes.c_cflag & parity) != parity) {
        return fault(parity ? "it has no mark and space parity" : strerror(errno));
    }
    if (fcntl(port, F_SETFL, 0) < 0) return fault(strerror(errno));
    line_discard();
    return NULL;
}

void line_discard(void) {
    tcflush(port, TCIFLUSH);
    reading = PLAIN;
}

static int read_byte(unsigned wait_ms) {
    struct pollfd awaited = {.fd = port, .events = POLLIN};
    uint8_t byte = 0;
    int ready;
    do ready = poll(&awaited, 1, (int)wait_ms);
    while (ready < 0 && errno == EINTR);
    if (ready == 0) return SILENCE;
    if (ready < 0 || read(port, &byte, 1) != 1) broken();
    return byte;
}

int line_read(unsigned wait_ms) {
    for (int byte; (byte = read_byte(wait_ms)) != SILENCE;) {
        switch (reading) {
        case PLAIN:
            if (byte != ESCAPE) return byte;
            reading = ESCAPED;
            break;
        case ESCAPED:
            reading = byte == 0 ? MARKED : PLAIN;
            if (byte != 0) return byte == ESCAPE ? ESCAPE : SILENCE;
            break;
        case MARKED:
            reading = PLAIN;
            return MODE | byte;
        }
    }
    return SILENCE;
}

static void write_all(const uint8_t *bytes, size_t length) {
    while (length > 0) {
        ssize_t written = write(port, bytes, length);
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) broken();
        bytes += written;
        length -= (size_t)written;
    }
}

/* It waits until the bytes before are on the wire. */
static void set_ninth_bit(bool set) {
    modes.c_cflag = set ? modes.c_cflag | PARODD : modes.c_cflag & ~(tcflag_t)PARODD;
    while (tcsetattr(port, TCSADRAIN, &modes) < 0) {
        if (errno != EINTR) broken();
    }
}

void line_write(struct block block, enum mark mark) {
    uint8_t out[2 * BLOCK_BYTES_MAX + 1] = {0};
    size_t length = 0;
    for (size_t i = 0; i < block.length; i++) {
        bool marked = mark == MARK_FIRST ? i == 0 : mark == MARK_LAST && i + 1 == block.length;
        if (settings.escaped) {
            if (marked || block.bytes[i] == ESCAPE) out[length++] = ESCAPE;
            if (marked) out[length++] = 0;
            out[length++] = block.bytes[i];
        } else {
            if (marked) set_ninth_bit(true);
            write_all(&block.bytes[i], 1);
            if (marked) set_ninth_bit(false);
        }
    }
    write_all(out, length);
}

uint8_t checksum(const struct block *block) {
    unsigned sum = 0;
    for (size_t i = 0; i < block->length; i++) sum += block->bytes[i];
    return (uint8_t)sum;
}

struct block with_checksum(struct block block) {
    block.bytes[block.length] = checksum(&block);
    block.length++;
    return block;
}
