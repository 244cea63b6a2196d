# SPDX-License-Identifier: LGPL-2.1-or-later
CFLAGS ?= -O2 -g -Wall
PACKAGES = cluster-resource-1.0 glib-2.0
TYPE_DIR = $(shell pkg-config --variable=resourcetypedir cluster-resource-1.0)

librole-file.so: role-file.c
	$(CC) $(CFLAGS) -shared -fPIC -fvisibility=hidden -o $@ $< $$(pkg-config --cflags --libs $(PACKAGES))

install: librole-file.so
	install -D -m 0644 librole-file.so $(DESTDIR)$(TYPE_DIR)/librole-file.so
	install -D -m 0644 role-file.type $(DESTDIR)$(TYPE_DIR)/role-file.type

clean:
	rm -f librole-file.so

.PHONY: install clean
