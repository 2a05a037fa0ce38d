# `make` builds dctrl-mdb in the present folder, `make OUT=folder` in another.
HERE := $(dir $(lastword $(MAKEFILE_LIST)))
OUT ?= .
CFLAGS ?= -O2
SOURCES := $(wildcard $(HERE)*.c) $(HERE)../include/dctrl_driver.c
HEADERS := $(wildcard $(HERE)*.h) $(HERE)../include/dctrl_driver.h

$(OUT)/dctrl-mdb: $(SOURCES) $(HEADERS)
	mkdir -p $(OUT)
	$(CC) -std=c11 -Wall -Wextra -I$(HERE)../include $(CPPFLAGS) $(CFLAGS) $(SOURCES) $(LDFLAGS) -o $@

.PHONY: clean
clean:
	rm -f $(OUT)/dctrl-mdb
