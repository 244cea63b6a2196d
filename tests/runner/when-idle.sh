#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   when-idle.sh COMMAND...
#
# A wrapper for "meson test" that gives a test only the processor time that nothing else wants.

# Meson starts each test in a new session. With autogroups (sched(7)), sessions share the processors equally, whatever
# the nice values of their processes are.
{ echo 19 >/proc/self/autogroup; } 2>/dev/null
# Check measures elapsed time, which means nothing here. Meson's timeout still applies.
CK_TIMEOUT_MULTIPLIER=0 exec nice -n 19 "$@"
