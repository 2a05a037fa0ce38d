/* Runs parts of the MDB driver that a pseudo-terminal cannot reach. It replaces the serial port
 * with a UART that is always ready, and prints what that is asked to do to stderr. */
#define _DEFAULT_SOURCE
#include <stdio.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

static ssize_t uart_write(const unsigned char *bytes, size_t length) {
    for (size_t i = 0; i < length; i++) fprintf(stderr, "%02X", bytes[i]);
    fputs(" ", stderr);
    return (ssize_t)length;
}

static int uart_set(int when, const struct termios *modes) {
    fputs(when == TCSANOW ? "" : "drain ", stderr);
    fputs(modes->c_cflag & PARODD ? "mark " : "space ", stderr);
    return 0;
}

#define write(port, bytes, length) uart_write(bytes, length)
#define tcsetattr(port, when, modes) uart_set(when, modes)
#define ioctl(port, request, status) (*(status) = TIOCSER_TEMT, 0)
#undef _DEFAULT_SOURCE
#include "change.c"
#include "line.c"

struct settings settings;

int main(void) {
    line_write(BLOCK(0x0D, 0x11, 0x1E), MARK_FIRST);
    line_write(BLOCK(0x05, 0x00, 0xFF, 0x04), MARK_LAST);
    line_write(BLOCK(NAK), MARK_NONE);
    struct changer changer = {.device.worth_minor = {50, 50, 50}, .tubes = {9, 9, 0}};
    fprintf(stderr, "\ntube %u, then %u", change_for(&changer, 50, 0).first,
            change_for(&changer, 50, 1 << 1).first);
    return 0;
}
