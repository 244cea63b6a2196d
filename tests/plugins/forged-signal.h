/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

void forged_signal_send (const char *path, const char *interface, const char *member, const char *arguments);
