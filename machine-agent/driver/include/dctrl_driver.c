/* The driver's end of the pipes to the agent. docs/developers/drivers.md lists the frames. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "dctrl_driver.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { FRAME_BYTES_MAX = 256, TEXT_BYTES_MAX = 200, ORPHAN_S_MAX = 2 };
enum { HELLO = 1, PING, ACCEPT, PAY_OUT, VEND, DECLINE };
enum { PONG = 2, HEALTH, CASH_OUT, VENDED, CASH_IN, RETURN_LEVER, SENSOR, FOB, KEY };
enum { CHOSEN = 11, CHOICE_CANCELLED, AWAITS_CHOICE, SOLD_FOR_CASH, MORE_TIME };

static int from_agent = -1, to_agent = -1;
static volatile sig_atomic_t agent_gone, asked_to_end;
static bool vending, paying;
static unsigned agent_minor;

/* Runs before main(), so that no printf() and no getchar() can touch a frame. */
__attribute__((constructor)) static void take_pipes(void) {
    from_agent = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3);
    to_agent = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3);
    if (!freopen("/dev/null", "r", stdin)) _exit(1);
    close(STDOUT_FILENO);
    if (fcntl(STDERR_FILENO, F_DUPFD, STDOUT_FILENO) != STDOUT_FILENO) _exit(1);
    setvbuf(stdout, NULL, _IOLBF, 0);
}

static void on_signal(int number) {
    if (number != SIGHUP) {
        asked_to_end = 1;
        return;
    }
    /* Nobody is left to kill a driver that hangs, so the alarm does. */
    agent_gone = 1;
    alarm(ORPHAN_S_MAX);
}

static void take_signals(void) {
    struct sigaction action = {.sa_handler = on_signal};
    sigemptyset(&action.sa_mask);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGHUP, &action, NULL);
    signal(SIGPIPE, SIG_IGN);
    signal(SIGALRM, SIG_DFL);
    /* The agent blocks signals, and its children inherit that. */
    sigprocmask(SIG_SETMASK, &action.sa_mask, NULL);
    prctl(PR_SET_PDEATHSIG, SIGHUP);
}

static void put(uint8_t *to, uint64_t number, size_t bytes) {
    for (; bytes > 0; number >>= 8) to[--bytes] = (uint8_t)number;
}

static uint32_t get(const uint8_t *from) {
    return (uint32_t)from[0] << 24 | (uint32_t)from[1] << 16 | (uint32_t)from[2] << 8 | from[3];
}

/* Each frame is a number of `width` bytes and a tail. A pipe takes so short a write whole. */
static void tell(uint8_t kind, uint64_t number, size_t width, const void *tail, size_t bytes) {
    uint8_t frame[4 + FRAME_BYTES_MAX] = {0};
    if (bytes > TEXT_BYTES_MAX) bytes = TEXT_BYTES_MAX;
    put(frame, 1 + width + bytes, 4);
    frame[4] = kind;
    put(frame + 5, number, width);
    if (bytes > 0) memcpy(frame + 5 + width, tail, bytes);
    while (write(to_agent, frame, 5 + width + bytes) < 0) {
        if (errno == EINTR) continue;
        agent_gone = 1;
        return;
    }
}

static bool read_all(uint8_t *to, size_t bytes) {
    while (bytes > 0 && !agent_gone) {
        ssize_t got = read(from_agent, to, bytes);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) return false;
        to += got;
        bytes -= (size_t)got;
    }
    return bytes == 0;
}

static bool read_frame(uint8_t *frame) {
    uint8_t head[4] = {0};
    if (!read_all(head, sizeof head)) return false;
    uint32_t bytes = get(head);
    return bytes > 0 && bytes <= FRAME_BYTES_MAX && read_all(frame, bytes);
}

static bool greet(void) {
    uint8_t frame[FRAME_BYTES_MAX] = {0};
    tell(HELLO, DCTRL_VERSION_MAJOR << 16 | DCTRL_VERSION_MINOR, 4, "DCTRL", 5);
    if (!read_frame(frame) || frame[0] != HELLO) return false;
    agent_minor = get(frame + 1) & 0xFFFF;
    return get(frame + 1) >> 16 == DCTRL_VERSION_MAJOR;
}

static bool obey(const struct dctrl_driver *driver) {
    uint8_t frame[FRAME_BYTES_MAX + 1] = {0};
    if (!read_frame(frame)) return false;
    uint32_t number = get(frame + 1);
    switch (frame[0]) {
    case PING:
        tell(PONG, 0, 0, NULL, 0);
        break;
    case ACCEPT:
        if (driver->accept) driver->accept(driver->board, number);
        break;
    case PAY_OUT:
        paying = true;
        if (driver->pay_out) driver->pay_out(driver->board, number);
        else dctrl_cash_out(0);
        break;
    case VEND:
        vending = true;
        if (driver->vend) driver->vend(driver->board, (const char *)frame + 5, number);
        else dctrl_vended(DCTRL_FAILED, "this driver moves no goods");
        break;
    case DECLINE:
        if (driver->decline) driver->decline(driver->board);
        break;
    default: /* Of a newer minor version. */
        break;
    }
    return true;
}

static void serve(const struct dctrl_driver *driver) {
    int wait_ms = driver->step ? driver->step_ms : 1000;
    /* A service manager signals agent and driver together, and the agent wants the result. */
    while (!agent_gone && (!asked_to_end || vending || paying)) {
        struct pollfd agent = {.fd = from_agent, .events = POLLIN};
        for (int ready = poll(&agent, 1, wait_ms); ready > 0; ready = poll(&agent, 1, 0)) {
            /* An order that is still in the pipe of an agent that has hung up is void. */
            if (agent.revents != POLLIN || !obey(driver)) return;
        }
        if (driver->step) driver->step(driver->board);
    }
}

int dctrl_run(const struct dctrl_driver *driver) {
    take_signals();
    if (isatty(from_agent) || !greet()) {
        fprintf(stderr, "this is a driver: dctrl-agent starts it, with interface version %d\n",
                DCTRL_VERSION_MAJOR);
        return 1;
    }
    const char *fault = driver->open ? driver->open(driver->board) : NULL;
    if (fault) {
        dctrl_health(fault);
        return 1;
    }
    serve(driver);
    if (driver->accept) driver->accept(driver->board, 0);
    if (driver->close) driver->close(driver->board);
    return 0;
}

void dctrl_health(const char *fault) {
    static char last[TEXT_BYTES_MAX + 1];
    static bool told;
    const char *text = !fault ? "" : *fault ? fault : "the board does not work";
    if (told && strncmp(last, text, TEXT_BYTES_MAX) == 0) return;
    told = true;
    snprintf(last, sizeof last, "%s", text);
    tell(HEALTH, 0, 0, last, strlen(last));
}

void dctrl_cash_in(uint32_t minor) {
    if (minor > 0) tell(CASH_IN, minor, 4, NULL, 0);
}

void dctrl_cash_out(uint32_t minor) {
    paying = false;
    tell(CASH_OUT, minor, 4, NULL, 0);
}

void dctrl_return_lever(void) { tell(RETURN_LEVER, 0, 0, NULL, 0); }

void dctrl_sensor(const char *name, int64_t value) {
    tell(SENSOR, (uint64_t)value, 8, name, strlen(name));
}

void dctrl_fob(const uint8_t *uid, size_t bytes) { tell(FOB, 0, 0, uid, bytes); }

void dctrl_key(const char *word) { tell(KEY, 0, 0, word, strlen(word)); }

void dctrl_vended(enum dctrl_outcome outcome, const char *reason) {
    vending = false;
    tell(VENDED, (uint64_t)outcome, 1, reason, reason ? strlen(reason) : 0);
}

void dctrl_chosen(const char *slot) { tell(CHOSEN, 0, 0, slot, strlen(slot)); }

void dctrl_choice_cancelled(void) { tell(CHOICE_CANCELLED, 0, 0, NULL, 0); }

void dctrl_awaits_choice(const char *slot) {
    tell(AWAITS_CHOICE, 0, 0, slot, slot ? strlen(slot) : 0);
}

void dctrl_sold_for_cash(const char *slot) { tell(SOLD_FOR_CASH, 0, 0, slot, strlen(slot)); }

void dctrl_more_time(uint32_t ms) { tell(MORE_TIME, ms, 4, NULL, 0); }

unsigned dctrl_agent_minor(void) { return agent_minor; }

int dctrl_help(const char *text) { return dprintf(to_agent, "%s", text) < 0; }

uint64_t dctrl_now_ms(void) {
    struct timespec now = {0, 0};
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}
