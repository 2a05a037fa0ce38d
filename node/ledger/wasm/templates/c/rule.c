// clang --target=wasm32 -Os -mbulk-memory -nostdlib -Wl,--no-entry,--strip-all,--stack-first,-z,stack-size=16384 -o rule.wasm rule.c
//
// That builds rule.wasm; on Debian it needs the packages `clang` and `lld`.
// Change the entries that you want, and delete the others.

#include <stdbool.h>

#include "dctrl.h"

// Happy hour after work, and a little off on hot days.
DCTRL_ENTRY(price) {
    int64_t list = dctrl_number(DCTRL_LIST_PRICE);
    int64_t hour = dctrl_number(DCTRL_HOUR);
    if (dctrl_number(DCTRL_WEEKDAY) <= 5 && hour >= 17 && hour < 19) {
        return list * 4 / 5;
    }
    if (dctrl_recall(DCTRL_TEXT("celsius"), 0) >= 30) {
        return list * 9 / 10;
    }
    return list;
}

// Each tenth purchase costs half.
DCTRL_ENTRY(promotion) {
    int64_t posted = dctrl_number(DCTRL_LIST_PRICE);
    return dctrl_number(DCTRL_BOUGHT) % 10 == 9 ? (posted + 1) / 2 : posted;
}

// Calls for a refill.
DCTRL_ENTRY(alert) {
    if (dctrl_number(DCTRL_STOCK) * 5 >= dctrl_number(DCTRL_CAPACITY)) {
        return 0;
    }
    dctrl_say(DCTRL_TEXT("Fewer than a fifth are left."));
    return 1;
}

static bool is_space(char sign) {
    return sign == ' ' || sign == '\t' || sign == '\n' || sign == '\f' || sign == '\r';
}

// Digits, perhaps with a sign and with spaces around them.
static bool read_whole(const char *at, const char *end, int64_t *value) {
    while (at < end && is_space(*at)) at++;
    while (at < end && is_space(end[-1])) end--;
    int64_t sign = at < end && *at == '-' ? -1 : 1;
    if (at < end && (*at == '-' || *at == '+')) at++;
    if (at == end) return false;
    for (*value = 0; at < end; at++) {
        if (*at < '0' || *at > '9') return false;
        *value = *value * 10 + sign * (*at - '0');
    }
    return true;
}

// Fetches the temperature for `price`.
DCTRL_ENTRY(beside) {
    char answer[18]; // So many digits cannot overflow.
    int32_t room = sizeof answer;
    int32_t length = dctrl_ask(DCTRL_TEXT("https://example.org/celsius"), answer, room);
    int64_t celsius;
    if (length < 0 || length > room || !read_whole(answer, answer + length, &celsius)) {
        return 1;
    }
    dctrl_remember(DCTRL_TEXT("celsius"), celsius);
    return 0;
}
