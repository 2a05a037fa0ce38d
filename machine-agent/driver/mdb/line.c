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
#include <sys/ioctl.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

#include "mdb.h"

enum { ESCAPE = 0xFF };
/* Eleven bits at 9600 baud, and how much longer than expected the transmitter is watched. */
enum { WORD_US = 1146, LATE_US_MAX = 20000 };

static int port = -1;
static struct termios modes;
static enum { PLAIN, ESCAPED, MARKED } reading;
static void (*on_loss)(const char *reason);

static const char *fault(const char *why) {
    static char text[200];
    snprintf(text, sizeof text, "MDB device %s: %s", settings.device, why);
    return text;
}

void line_on_loss(void (*give_up)(const char *reason)) { on_loss = give_up; }

static _Noreturn void broken(void) {
    const char *reason = fault("it was unplugged, or has failed");
    dctrl_health(reason);
    if (on_loss) on_loss(reason);
    exit(1);
}

static const char *open_port(tcflag_t parity) {
    port = open(settings.device, O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK);
    if (port < 0) return fault(strerror(errno));
    if (tcgetattr(port, &modes) < 0) return fault("it is no serial device");
    if (flock(port, LOCK_EX | LOCK_NB) < 0) return fault("another program has it");
    cfmakeraw(&modes);
    modes.c_iflag = parity ? INPCK | PARMRK : 0;
    modes.c_cflag = CS8 | CLOCAL | CREAD | parity;
    cfsetspeed(&modes, parity ? B9600 : B115200);
    if (tcsetattr(port, TCSANOW, &modes) < 0 || tcgetattr(port, &modes) < 0 ||
        (modes.c_cflag & parity) != parity) {
        return fault(parity ? "it has no mark and space parity" : strerror(errno));
    }
    if (fcntl(port, F_SETFL, 0) < 0) return fault(strerror(errno));
    return NULL;
}

const char *line_open(void) {
    const char *why = open_port(settings.escaped ? 0 : PARENB | CMSPAR);
    if (!why) line_discard();
    return why;
}

/* What has already arrived is kept, because it may report a cash sale. */
const char *line_open_text(void) { return open_port(0); }

void line_discard(void) {
    tcflush(port, TCIFLUSH);
    reading = PLAIN;
}

int line_read_byte(unsigned wait_ms) {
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
    for (int byte; (byte = line_read_byte(wait_ms)) != SILENCE;) {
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

void line_write_text(const char *text) {
    write_all((const uint8_t *)text, strlen(text));
    write_all((const uint8_t *)"\n", 1);
}

static uint64_t now_us(void) {
    struct timespec now = {0, 0};
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

/* Sends bytes, and sets the ninth bit for those that follow. The kernel's own wait for the
 * transmitter sleeps for a timer tick, often 4 ms, where MDB allows a gap of 1 ms. So this
 * watches the transmitter without sleeping, if the port lets it. */
static void write_and_switch(const uint8_t *bytes, size_t length, bool ninth_bit) {
    uint64_t due_us = now_us() + length * WORD_US;
    write_all(bytes, length);
    int status = 0;
    while (ioctl(port, TIOCSERGETLSR, &status) == 0) {
        /* A USB adapter may claim to be empty before it has begun. */
        if (now_us() >= due_us + (status & TIOCSER_TEMT ? 0 : LATE_US_MAX)) break;
    }
    modes.c_cflag = ninth_bit ? modes.c_cflag | PARODD : modes.c_cflag & ~(tcflag_t)PARODD;
    while (tcsetattr(port, status & TIOCSER_TEMT ? TCSANOW : TCSADRAIN, &modes) < 0) {
        if (errno != EINTR) broken();
    }
}

void line_write(struct block block, enum mark mark) {
    size_t marked = mark == MARK_FIRST ? 0 : mark == MARK_LAST ? block.length - 1 : block.length;
    if (!settings.escaped && marked < block.length) {
        write_and_switch(block.bytes, marked, true);
        write_and_switch(block.bytes + marked, 1, false);
        write_all(block.bytes + marked + 1, block.length - marked - 1);
        return;
    }
    uint8_t out[2 * BLOCK_BYTES_MAX + 1] = {0};
    size_t length = 0;
    for (size_t i = 0; i < block.length; i++) {
        if (settings.escaped && (i == marked || block.bytes[i] == ESCAPE)) out[length++] = ESCAPE;
        if (i == marked) out[length++] = 0;
        out[length++] = block.bytes[i];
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
