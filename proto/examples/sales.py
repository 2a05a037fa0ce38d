"""Prints every sale, and goes on where it stopped. Usage: sales.py API_KEY_FILE"""

import sys

import dctrl

for sale in dctrl.sales(dctrl.ApiKey(sys.argv[1]), cursor="sales.cursor"):
    print(sale.machine_id, sale.id, flush=True)
