# SPDX-License-Identifier: LGPL-2.1-or-later
CFLAGS ?= -O2 -g -Wall
PACKAGES = cluster-admin-extension-1.0 libadwaita-1
EXTENSION_DIR = $(shell pkg-config --variable=extensiondir cluster-admin-extension-1.0)

# The file is named after the resource type, without a lib prefix.
presence-file.so: presence-file-page.c
	$(CC) $(CFLAGS) -shared -fPIC -fvisibility=hidden -o $@ $< $$(pkg-config --cflags --libs $(PACKAGES))

install: presence-file.so
	install -D -m 0644 presence-file.so $(DESTDIR)$(EXTENSION_DIR)/presence-file.so

clean:
	rm -f presence-file.so

.PHONY: install clean
