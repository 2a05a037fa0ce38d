/* Which coins make an amount. The largest first is not enough: 60 from 50, 20, 20, 20. */
#include "cash.h"

/* The most change that is worked out, in steps of what divides all coins. */
enum { STEPS_MAX = 10000, IMPOSSIBLE = UINT16_MAX };

static uint32_t divisor(uint32_t a, uint32_t b) { return b == 0 ? a : divisor(b, a % b); }

/* For each amount the fewest coins that make it, and the type of one of them. */
static struct {
    uint16_t coins;
    uint8_t type;
} best[STEPS_MAX + 1];

/* Bundles of 1, 2, 4 ... coins, each used once at most, make every count up to the tube's. */
static void add_tube(unsigned type, unsigned count, uint32_t steps, uint32_t goal) {
    for (unsigned bundle = 1; count > 0; count -= bundle, bundle *= 2) {
        if (bundle > count) bundle = count;
        uint64_t worth = (uint64_t)bundle * steps;
        for (uint32_t amount = goal; amount >= worth; amount--) {
            unsigned coins = best[amount - worth].coins + bundle;
            if (coins >= best[amount].coins) continue;
            best[amount].coins = (uint16_t)coins;
            best[amount].type = (uint8_t)type;
        }
    }
}

struct change change_for(const struct changer *changer, uint32_t minor, uint16_t barred) {
    const uint32_t *worth = changer->device.worth_minor;
    uint32_t step = 0;
    for (unsigned type = 0; type < TYPES; type++) step = divisor(step, worth[type]);
    if (step == 0) return (struct change){0, 0};
    uint32_t goal = minor / step < STEPS_MAX ? minor / step : STEPS_MAX;
    for (uint32_t amount = 1; amount <= goal; amount++) best[amount].coins = IMPOSSIBLE;
    for (unsigned type = 0; type < TYPES; type++) {
        if (worth[type] == 0 || barred >> type & 1) continue;
        add_tube(type, changer->tubes[type], worth[type] / step, goal);
    }
    while (best[goal].coins == IMPOSSIBLE) goal--;
    /* Of two types with the same value, the higher is paid out first (MDB 5.3). */
    unsigned first = best[goal].type;
    for (unsigned type = first + 1; type < TYPES; type++) {
        bool available = changer->tubes[type] > 0 && !(barred >> type & 1);
        if (available && worth[type] == worth[first]) first = type;
    }
    return (struct change){goal * step, first};
}
