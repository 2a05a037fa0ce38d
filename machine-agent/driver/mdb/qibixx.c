/* The card reader of a vending machine, through a Qibixx MDB-USB interface or Pi Hat. The adapter
 * keeps MDB's timing and states itself, and talks to us in lines of text. The manual says which of
 * these lines are confirmed by its maker's manual. */
#include <stdio.h>
#include <string.h>

#include "sale.h"

enum { WAIT_MS = 10, CLOSE_WAIT_MS = 100, BYTES_PER_STEP_MAX = 4096, LINE_BYTES_MAX = 128 };
enum { SETTING_PAUSE_MS = 30, PING_MS = 1000, PINGS_MAX = 5, RETRY_MS = 2000, TRIES_MAX = 3 };
/* The credit that a session offers, in the machine's units. Nobody is charged this. */
enum { FUNDS = 9999 };

/* ENDING: a vend is over, and the adapter has not yet said what state that has led to. */
enum state { CONFIGURING, SYNCING, INACTIVE, DISABLED, ENABLED, IDLE, REQUESTED, APPROVED, ENDING };

static struct {
    enum state state;
    size_t settings_sent;
    /* What was sent since the last line came, and since the last change of state. */
    unsigned pings, tries;
    uint64_t next_ping_ms, next_try_ms, enabled_ms;
    char line[LINE_BYTES_MAX];
    size_t length;
    /* Of the request. The approval repeats the price as the adapter wrote it. */
    char price[16];
    unsigned item;
} adapter;

#define SAY(...)                                       \
    do {                                               \
        char said[LINE_BYTES_MAX];                     \
        snprintf(said, sizeof said, __VA_ARGS__);      \
        line_write_text(said);                         \
    } while (0)

static void enter(enum state state) {
    adapter.state = state;
    adapter.tries = 0;
    /* A machine usually ends its session unasked, so it gets a moment for that. */
    adapter.next_try_ms = dctrl_now_ms() + (state == IDLE || state == ENDING ? RETRY_MS : 0);
}

static void start_over(const char *reason) {
    sale_end_session(reason);
    adapter.settings_sent = adapter.pings = 0;
    enter(CONFIGURING);
}

/* The adapter takes settings only while its card reader is off, and forgets them without power. */
static void send_next_setting(void) {
    const struct {
        const char *format;
        unsigned value;
    } lines[] = {
        {"C,%u", 0},
        {"C,SETCONF,mdb-addr=0x%02X", settings.address},
        {"C,SETCONF,mdb-currency-code=0x1%03u", settings.currency},
        {"C,SETCONF,mdb-scale-factor=%u", settings.scale},
        {"C,SETCONF,mdb-decimal-places=%u", settings.decimals},
        {"C,SETCONF,mdb-always-idle=%u", !settings.keep_session},
        {"C,SETCONF,mdb-cashsale-enabled=%u", 1},
    };
    size_t count = sizeof lines / sizeof *lines, at = adapter.settings_sent++;
    adapter.next_try_ms = dctrl_now_ms() + SETTING_PAUSE_MS;
    adapter.next_ping_ms = 0;
    if (at < count) SAY(lines[at].format, lines[at].value);
    else if (at - count < settings.extra_count) SAY("C,SETCONF,%s", settings.extras[at - count]);
    else enter(SYNCING);
}

/* The rest of the line if it begins with `prefix`, else NULL. */
static const char *after(const char *line, const char *prefix) {
    return strncmp(line, prefix, strlen(prefix)) == 0 ? line + strlen(prefix) : NULL;
}

/* Reads "1.50,7". `price` has room for 16 bytes. */
static bool parse_item(const char *text, char *price, unsigned *item) {
    int end = 0;
    return sscanf(text, "%15[0-9.],%5u%n", price, item, &end) == 2 && !text[end] &&
           *item <= ITEM_UNDEFINED;
}

static void deny(void) {
    SAY("C,STOP");
    enter(ENDING);
}

static bool hear_request(const char *text) {
    unsigned item = 0;
    if (!parse_item(text, adapter.price, &item)) {
        sale_end_session("the adapter sent a request that cannot be read");
        deny();
        return false;
    }
    bool vending = adapter.state == REQUESTED || adapter.state == APPROVED;
    if (vending && item == adapter.item) return true;
    adapter.item = item;
    enter(REQUESTED);
    sale_request(item);
    return true;
}

/* Returns false for a line that is not understood. */
static bool hear_reader(const char *line) {
    const char *request = after(line, "c,STATUS,VEND,");
    if (request) return hear_request(request);
    if (strcmp(line, "c,VEND,SUCCESS") == 0) {
        sale_result(DCTRL_DISPENSED, NULL);
    } else if (strcmp(line, "c,ERR,VEND 3") == 0) {
        sale_result(DCTRL_JAMMED, "the machine says that nothing came out");
    } else if (strcmp(line, "c,ERR,VEND 1") == 0) {
        sale_withdraw(true);
        sale_result(DCTRL_FAILED, "the machine cancelled");
        if (adapter.state == REQUESTED) enter(ENDING);
    } else if (strcmp(line, "c,ERR,VEND 5") == 0 || strcmp(line, "c,STATUS,INACTIVE") == 0) {
        sale_end_session("the machine was reset during the vend");
        enter(INACTIVE);
    } else if (strcmp(line, "c,STATUS,DISABLED") == 0) {
        enter(DISABLED);
    } else if (strcmp(line, "c,STATUS,ENABLED") == 0) {
        enter(ENABLED);
    } else if (after(line, "c,STATUS,IDLE")) {
        sale_withdraw(false);
        enter(IDLE);
    } else {
        return false;
    }
    return true;
}

/* An approved vend waits for its result in any state, in case the result comes after that. */
static void settle(void) {
    if (sale_is_approved()) return;
    if (adapter.state == APPROVED) enter(ENDING);
    if (adapter.state <= ENABLED) sale_end_session(NULL);
}

static void hear(const char *line) {
    const char *sold = after(line, "c,SALE,");
    char price[sizeof adapter.price];
    unsigned item = 0;
    if (after(line, "v,") || after(line, "c,")) adapter.pings = 0;
    if (sold && parse_item(sold, price, &item)) {
        sale_for_cash(item);
    } else if (adapter.state == SYNCING && after(line, "v,")) {
        /* The answer to our first ping. Any state that was reported before it is out of date. */
        printf("the adapter's version and serial number: %s\n", line + 2);
        SAY("C,1");
        enter(INACTIVE);
        adapter.enabled_ms = dctrl_now_ms();
    } else if (adapter.state > SYNCING && hear_reader(line)) {
        settle();
    } else if (after(line, "c,") && !after(line, "c,SET,OK")) {
        printf("the adapter says: %s\n", line);
    }
}

static void read_lines(unsigned wait_ms) {
    for (int bytes = 0, byte; bytes < BYTES_PER_STEP_MAX; bytes++) {
        if ((byte = line_read_byte(bytes == 0 ? wait_ms : 0)) == SILENCE) return;
        if (byte != '\n' && byte != '\r') {
            if (adapter.length < LINE_BYTES_MAX) adapter.line[adapter.length++] = (char)byte;
            continue;
        }
        /* A line that filled the buffer is noise. */
        adapter.line[adapter.length < LINE_BYTES_MAX ? adapter.length : 0] = '\0';
        adapter.length = 0;
        hear(adapter.line);
    }
}

/* Opens or closes a session. If the adapter does not follow, it is set up afresh. */
static void steer_session(void) {
    bool wanted = sale_wants_session(true);
    bool start = adapter.state == ENABLED && wanted;
    bool stop = adapter.state == ENDING || (adapter.state == IDLE && !wanted);
    if (!(start || stop) || sale_is_approved() || dctrl_now_ms() < adapter.next_try_ms) return;
    adapter.next_try_ms = dctrl_now_ms() + RETRY_MS;
    unsigned funds = FUNDS * settings.scale, one = 1;
    for (unsigned i = 0; i < settings.decimals; i++) one *= 10;
    if (adapter.tries++ == TRIES_MAX) start_over(NULL);
    else if (stop) SAY("C,STOP");
    else SAY("C,START,%.*f", (int)settings.decimals, (double)funds / one);
}

/* A Pi Hat that fails does not take its serial port with it, so the adapter is asked regularly. */
static void watch_adapter(void) {
    static char silent[200];
    if (dctrl_now_ms() < adapter.next_ping_ms) return;
    adapter.next_ping_ms = dctrl_now_ms() + PING_MS;
    if (adapter.pings++ < PINGS_MAX) {
        SAY("V");
        return;
    }
    snprintf(silent, sizeof silent, "the Qibixx adapter at %s does not answer", settings.device);
    sale_health(silent);
    sale_give_up(silent);
    start_over(silent);
}

static void watch_machine(void) {
    if (adapter.state >= ENABLED || sale_is_approved()) {
        adapter.enabled_ms = dctrl_now_ms();
        sale_health(NULL);
    } else if (adapter.state > SYNCING && dctrl_now_ms() - adapter.enabled_ms > NEGLECT_MS_MAX) {
        sale_health(adapter.state == INACTIVE ? CONTROLLER_SILENT : NOT_ENABLED);
    }
}

static const char *on_open(void *board) {
    (void)board;
    line_on_loss(sale_give_up);
    return line_open_text();
}

static void on_step(void *board) {
    (void)board;
    read_lines(WAIT_MS);
    sale_watch();
    settle();
    if (adapter.state == CONFIGURING) {
        if (dctrl_now_ms() >= adapter.next_try_ms) send_next_setting();
        return;
    }
    enum verdict verdict = sale_verdict();
    if (verdict == DENY) deny();
    if (verdict == APPROVE) {
        enter(APPROVED);
        SAY("C,VEND,%s", adapter.price);
    }
    steer_session();
    watch_machine();
    watch_adapter();
}

/* Switches the card reader off, so that the machine does not wait for a driver that is gone. */
static void on_close(void *board) {
    (void)board;
    read_lines(0);
    sale_give_up("the driver was stopped");
    if (adapter.state == REQUESTED) deny();
    SAY("C,0");
    /* From here on only cash sales count. */
    start_over(NULL);
    uint64_t until_ms = dctrl_now_ms() + CLOSE_WAIT_MS;
    while (dctrl_now_ms() < until_ms) read_lines(WAIT_MS);
}

int qibixx_run(void) {
    return dctrl_run(&(struct dctrl_driver){.open = on_open,
                                            .step = on_step,
                                            .vend = sale_order,
                                            .decline = sale_decline,
                                            .close = on_close});
}
