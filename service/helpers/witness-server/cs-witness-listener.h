/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

[[noreturn]] void cs_witness_listener_run (GSocketService *service, const char *directory);
