/* A driver that does what the slot of a vend says. It tells each order back as a sensor. */
#define _GNU_SOURCE
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "dctrl_driver.h"

static const char *on_open(void *board) {
    (void)board;
    dctrl_health(environ[0]);
    return NULL;
}

static void on_accept(void *board, uint32_t due_minor) {
    (void)board;
    if (due_minor > 0) dctrl_sensor("due", due_minor);
}

static void on_pay_out(void *board, uint32_t minor) {
    (void)board;
    dctrl_sensor("paying", minor);
    if (minor == 13) raise(SIGKILL);
    dctrl_cash_out(minor);
}

static void on_vend(void *board, const char *slot, uint32_t timeout_ms) {
    (void)board;
    (void)timeout_ms;
    if (strstr(slot, "pid")) dctrl_sensor("pid", getpid());
    if (strstr(slot, "coin")) dctrl_cash_in(50);
    if (strstr(slot, "press")) dctrl_awaits_choice("A1");
    if (strstr(slot, "twice")) dctrl_more_time(0);
    if (strstr(slot, "more")) dctrl_more_time(UINT32_MAX);
    if (strstr(slot, "slow")) sleep(5);
    if (strstr(slot, "crash")) raise(SIGKILL);
    if (strstr(slot, "term")) raise(SIGTERM);
    if (strstr(slot, "forget")) return;
    while (strstr(slot, "hang")) pause();
    while (strstr(slot, "flood")) dctrl_return_lever();
    for (int i = 0; strstr(slot, "print") && i < 20000; i++) printf("a stray line, %d\n", i);
    for (int i = 1; strstr(slot, "chatter") && i <= 600; i++) dctrl_sensor("heat", i);
    if (strstr(slot, "events")) {
        dctrl_sensor("cold-1", -5);
        dctrl_fob((const uint8_t[]){1, 0, 255}, 3);
        dctrl_key("A1");
        dctrl_health("jam\n\x1b");
    }
    dctrl_vended(DCTRL_DISPENSED, NULL);
}

int main(void) {
    puts("a banner before the handshake");
    fflush(stdout);
    return dctrl_run(&(struct dctrl_driver){
        .open = on_open, .accept = on_accept, .pay_out = on_pay_out, .vend = on_vend});
}
