/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-private.h"

G_BEGIN_DECLS

char *vm_cpu_describe (virConnect *connection, const char *live);

G_END_DECLS
