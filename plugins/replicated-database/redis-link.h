/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A connection to a Redis server, for the few commands that the module needs. */

#include <gio/gio.h>

typedef struct _RedisLink RedisLink;

RedisLink *
redis_link_open (const char *address, guint16 port, guint timeout_s, GCancellable *cancellable, GError **error);
/* Returns the reply as text; of an array, its last element. After an error, the connection must be closed. */
char *redis_link_call (RedisLink *link, const char *const *words, GCancellable *cancellable, GError **error);
/* Like redis_link_call(), but returns an array with one element on each line. */
char *redis_link_list (RedisLink *link, const char *const *words, GCancellable *cancellable, GError **error);
void redis_link_free (RedisLink *link);
/* The value of the field @name in the output of INFO, or an empty string. */
char *redis_link_get_field (const char *info, const char *name);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (RedisLink, redis_link_free)
