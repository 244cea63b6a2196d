/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The site's redis.conf, and the configuration that the module writes around it. */

#include "redis-layout.h"
#include "replica-server.h"

/* Redis has no replica without a primary, so such a replica follows an address at which nothing can listen. */
#define REDIS_NOBODY "127.0.0.1"
#define REDIS_NOBODY_PORT "0"

/* A key in the table of redis_config_read(): all directives, with those of the included files and the ACL file. */
#define REDIS_CONFIG_LINES "all lines"

/* Whether @words define the user @name. */
gboolean redis_config_is_user (char **words, const char *name);
/* One name for all spellings of a directive in Redis and Valkey. */
char *redis_config_dup_name (const char *directive);
/* Splits a line as Redis does: double quotes have C's escapes, and single quotes only escape themselves. */
char **redis_config_split_line (const char *line);
/* The files that redis_config_read() opens, up to the first that it cannot read. */
char **redis_config_list_files (const RedisLayout *layout);
/* Returns the first argument of each directive, with Redis's defaults. Refuses settings that replication cannot work
 * with. */
GHashTable *redis_config_read (const RedisLayout *layout, GError **error);
/* An empty string if @name is not set. */
const char *redis_config_get (GHashTable *site, const char *name);
gboolean redis_config_is_on (GHashTable *site, const char *name);
/* The names in the directive bind, or those that have the same effect. 0.0.0.0 and :: stand for all addresses. */
char **redis_config_list_bound (GHashTable *site);
/* Whether the default user needs a password, or is turned off. */
gboolean redis_config_has_login (GHashTable *site);
/* The name that @command has after rename-command. */
const char *redis_config_get_command (GHashTable *site, const char *command);
/* Whether the file describes this server. Otherwise several servers share it. */
gboolean redis_config_is_own (GHashTable *site, ReplicaServer *server);
/* Refuses a first start in which a default would leave the site's data behind, or change its ports. */
gboolean redis_config_check_takeover (GHashTable *site, const RedisLayout *layout, GError **error);
/* Whether a rule of an ACL user concerns its passwords, or whether it may log in. */
gboolean redis_config_is_login_rule (const char *rule);
/* The server's configuration is these two texts. @password is that of the clients, or empty. */
char *redis_config_format_site (GHashTable *site, const char *password);
char *redis_config_format_overrides (GHashTable *site,
                                     ReplicaServer *server,
                                     const char *address,
                                     const char *password,
                                     const char *replication_password,
                                     gboolean has_log,
                                     gboolean is_anonymous);
