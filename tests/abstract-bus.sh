#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The daemon for GTestDBus. Check kills it at the end of a test, which would leave a socket file in /tmp.
exec dbus-daemon "--address=unix:abstract=cluster-test-$$-$RANDOM" "$@"
