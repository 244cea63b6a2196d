/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Proves by logging in that clients need the password, and that it works. */

#include "redis-server.h"

/* Fails with CLUSTER_ERROR_INVALID_ARGUMENT if the access is wrong. After any other error it is unknown. */
gboolean redis_access_check (RedisServer *self, GError **error);
/* Repeats the check regularly, and reports the result. */
void redis_access_watch (RedisServer *self);
