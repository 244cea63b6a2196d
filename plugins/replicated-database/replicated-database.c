/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-review-private.h"
#include "postgresql-access.h"
#include "postgresql-driver.h"
#include "postgresql-hand-back.h"
#include "postgresql-plan.h"
#include "postgresql-review.h"
#include "postgresql-rules.h"
#include "postgresql-settings.h"
#include "redis-driver.h"
#include "redis-hand-back.h"
#include "redis-plan.h"
#include "redis-review.h"
#include "redis-server.h"
#include "replica-keeper.h"
#include "site-units.h"
#include "upgrade-review.h"

#define POSTGRESQL_TYPE "postgresql-replicated"
#define REDIS_TYPE "redis-replicated"

static void
add_problem (GVariantBuilder *problems, const char *property, const char *message)
{
  g_variant_builder_add_parsed (problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

static const char *
get_text (GVariant *properties, const char *name, const char *fallback)
{
  g_variant_lookup (properties, name, "&s", &fallback);
  return fallback;
}

/* @version is 0 if it is unknown. */
static gboolean
has_postgresql (guint version)
{
  g_autofree char *server = g_strdup_printf ("/usr/lib/postgresql/%u/bin/postgres", version);

  return g_file_test ("/usr/bin/pg_ctlcluster", G_FILE_TEST_IS_EXECUTABLE)
         && (version == 0 || g_file_test (server, G_FILE_TEST_IS_EXECUTABLE));
}

static gboolean
is_postgresql (ClusterResource *resource)
{
  return g_str_equal (cluster_resource_get_type_name (resource), POSTGRESQL_TYPE);
}

static void
check_access_rules (GVariantBuilder *problems, GVariant *properties)
{
  g_autofree const char **rules = NULL;

  g_variant_lookup (properties, "AccessRules", "^a&s", &rules);
  for (guint i = 0; rules != NULL && rules[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;

      if (postgresql_rules_check (rules[i], &error))
        continue;
      g_prefix_error (&error, _ ("rule %u: "), i + 1);
      add_problem (problems, "AccessRules", error->message);
    }
}

/* @used is the version that the database has, or 0 if that is unknown. */
static void
check_postgresql (GVariantBuilder *problems, GVariant *properties, guint used, gboolean is_local)
{
  const char *instance = get_text (properties, "Instance", "main");
  g_autofree const char **clients = NULL;
  g_autoptr (GVariant) settings = g_variant_lookup_value (properties, "Settings", G_VARIANT_TYPE ("a{ss}"));
  const char *authority = get_text (properties, "ReplicationCaFile", "");
  g_autoptr (GError) error = NULL;
  guint version = 0;

  if (!g_regex_match_simple ("^[A-Za-z0-9_][A-Za-z0-9_.-]*\\z", instance, 0, 0))
    add_problem (problems, "Instance", _ ("use the name that pg_lsclusters shows, such as main"));
  if (g_variant_lookup (properties, "Version", "u", &version) && version != 0 && version < POSTGRESQL_VERSION_MIN)
    add_problem (problems, "Version", _ ("PostgreSQL 15 or later is required"));
  g_variant_lookup (properties, "Clients", "^a&s", &clients);
  for (guint i = 0; clients != NULL && clients[i] != NULL; i++)
    if (!postgresql_access_is_client (clients[i]))
      add_problem (problems, "Clients",
                   _ ("use a network such as 192.0.2.0/24, or auto, samenet, samehost, all or none"));
  check_access_rules (problems, properties);
  if (used == 0)
    used = postgresql_version_find (instance, version, NULL);
  if (settings != NULL && !postgresql_settings_check (settings, has_postgresql (used) ? used : 0, &error))
    add_problem (problems, "Settings", error->message);
  if (g_str_has_prefix (get_text (properties, "ReplicationTls", ""), "verify") && !g_path_is_absolute (authority))
    add_problem (problems, "ReplicationTls", _ ("set ReplicationCaFile to the absolute path of the CA certificate"));
  else if (is_local && *authority != '\0' && !g_file_test (authority, G_FILE_TEST_EXISTS))
    add_problem (problems, "ReplicationCaFile", _ ("the file does not exist on this node"));
  if (is_local && !has_postgresql (used))
    add_problem (problems, "Instance", _ ("PostgreSQL is not installed on this node"));
}

static void
check_redis (GVariantBuilder *problems, GVariant *properties, gboolean is_local)
{
  static const char *const paths[] = { "ConfigFile", "DataDirectory" };
  g_autoptr (RedisLayout) layout = is_local ? redis_layout_new (properties) : NULL;
  g_autofree char *server = is_local ? g_find_program_in_path (layout->program) : NULL;

  if (is_local && server == NULL)
    add_problem (problems, "Service", _ ("Redis is not installed on this node"));
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      const char *path = get_text (properties, paths[i], "/");

      if (!g_path_is_absolute (path))
        add_problem (problems, paths[i], _ ("the path must be absolute"));
      else if (is_local && !g_file_test (path, G_FILE_TEST_EXISTS))
        add_problem (problems, paths[i], _ ("the path does not exist on this node; install Redis"));
    }
}

static char *
find_rivals (const char *type_name, GVariant *properties)
{
  return g_str_equal (type_name, POSTGRESQL_TYPE) ? postgresql_plan_find_rivals (properties)
                                                  : site_units_describe_rivals (REDIS_RIVALS);
}

static ClusterResourceResult
plan_takeover (const char *type_name, GVariant *input, GVariant **output)
{
  g_autoptr (SiteNotes) notes = site_notes_new ();
  g_autofree char *rivals = find_rivals (type_name, input);

  (g_str_equal (type_name, POSTGRESQL_TYPE) ? postgresql_plan_describe : redis_plan_describe) (input, notes);
  if (rivals != NULL)
    site_notes_add (notes->warnings, "%s", rivals);
  *output = site_notes_dup_output (notes);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
control_type (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_auto (GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *password = get_text (input, "ReplicationPassword", "unset");
  gboolean is_local = g_str_equal (verb, "check");

  if (g_str_equal (verb, "plan-takeover"))
    return plan_takeover (type_name, input, output);
  if (!is_local && !g_str_equal (verb, "validate"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (*password == '\0' || strpbrk (password, "\r\n") != NULL)
    add_problem (&problems, "ReplicationPassword", _ ("the password must be one line of text"));
  if (g_str_equal (type_name, POSTGRESQL_TYPE))
    check_postgresql (&problems, input, 0, is_local);
  else
    check_redis (&problems, input, is_local);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}

static void
review_resource (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (GVariant) input = cluster_review_dup_input (review, resource);
  gboolean is_local = !cluster_review_may_lack_storage (review);
  g_autofree char *rivals = find_rivals (cluster_resource_get_type_name (resource), input);
  GVariantBuilder problems;

  if (rivals != NULL)
    cluster_review_add_warning (review, "%s", rivals);
  g_variant_builder_init (&problems, G_VARIANT_TYPE ("aa{sv}"));
  if (is_postgresql (resource))
    check_postgresql (&problems, input, postgresql_version_choose (resource, NULL), is_local);
  else
    check_redis (&problems, input, is_local);
  cluster_review_add_problems (review, g_variant_builder_end (&problems), CLUSTER_REVIEW_OBSTACLE);
  if (is_postgresql (resource))
    postgresql_version_review (resource, review);
  upgrade_review_run (is_postgresql (resource) ? &postgresql_driver : &redis_driver, resource, review);
  (is_postgresql (resource) ? postgresql_review_run : redis_review_run) (resource, review);
}

static GVariant *
list_configuration (ClusterResource *resource)
{
  return is_postgresql (resource) ? postgresql_review_list_files (resource) : redis_review_list_files (resource);
}

static ClusterResourceResult
control_resource (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  gboolean is_done;

  if (g_str_equal (verb, "reload"))
    is_done = (is_postgresql (resource) ? postgresql_review_reload : redis_review_reload) (resource, error);
  else if (g_str_equal (verb, "hand-back"))
    is_done = site_hand_back_run (resource, is_postgresql (resource) ? postgresql_hand_back : redis_hand_back, input,
                                  output, error);
  else
    return replica_keeper_control (resource, verb, input, output, error);
  return is_done ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static gpointer
open_resource (ClusterResource *resource, GError **error)
{
  return replica_keeper_open (resource, is_postgresql (resource) ? &postgresql_driver : &redis_driver);
}

#define RESTART CLUSTER_PROPERTY_RESTART
#define SECRET CLUSTER_PROPERTY_SECRET

/* clang-format off */
#define COMMON_PROPERTIES(max_lag_ms) \
  { "ReplicationPassword", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | SECRET, \
    N_("Password of the replication user") }, \
  { "ReplicationId", "s", "''", 0, 0, NULL, NULL, RESTART, \
    N_("Unique text under which the cluster stores the replication state; the resource name if empty") }, \
  { "ReplicaTimeoutMs", "u", "10000", 1000, 3600000, NULL, "ms", 0, \
    N_("How long writes wait for a replica that has disconnected") }, \
  { "MaxLagMs", "u", max_lag_ms, 0, 86400000, NULL, "ms", 0, \
    N_("How far a replica may lag before it loses the read address; 0 for no limit") }, \
  { "CheckTimeoutMs", "u", "30000", 5000, 3600000, NULL, "ms", 0, \
    N_("How long the server may hang or refuse clients before it counts as failed") }, \
  { "RestartAfterUpgrade", "b", "true", 0, 0, NULL, NULL, 0, \
    N_("Restart the servers one by one after an upgrade of their program; if set explicitly, also of a library") }

#define COMMON_MEMBERS \
  .abi = CLUSTER_RESOURCE_ABI, \
  .size = sizeof (ClusterResourceTable), \
  .version = PACKAGE_VERSION, \
  .is_alive_poll_ms = 5000, \
  .pending_timeout_ms = 900000, \
  .deadlock_timeout_ms = 1200000, \
  .open = open_resource, \
  .close = replica_keeper_close, \
  .online = replica_keeper_online, \
  .offline = replica_keeper_offline, \
  .terminate = replica_keeper_terminate, \
  .is_alive = replica_keeper_is_alive, \
  .resource_control = control_resource, \
  .resource_type_control = control_type, \
  .probe = replica_keeper_probe, \
  .review = review_resource, \
  .list_configuration = list_configuration, \
  .promote = replica_keeper_promote, \
  .demote = replica_keeper_demote, \
  .notify = replica_keeper_notify, \
  .role = replica_keeper_role

static const ClusterPropertySpec postgresql_properties[] = {
  { "Instance", "s", "'main'", 0, 0, NULL, NULL, RESTART,
    N_("Name of the PostgreSQL instance, as pg_lsclusters shows it") },
  { "Version", "u", "0", 0, 99, NULL, NULL, RESTART,
    N_("Major version for the first start or for an upgrade; 0 keeps the version that is in use") },
  { "Clients", "as", "['auto']", 0, 0, NULL, NULL, 0,
    N_("Networks from which clients may log in with a password; if pg_hba.conf had no network rules at the first start, auto admits the private subnet of the virtual IP address, over TLS and without superusers") },
  { "AccessRules", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_("Lines of pg_hba.conf for all nodes, which take precedence over the lines in that file") },
  { "Settings", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, CLUSTER_PROPERTY_SETTINGS,
    N_("PostgreSQL settings for all nodes, which override postgresql.conf and ALTER SYSTEM") },
  { "CatchUpLimitMb", "u", "16384", 0, G_MAXINT32, NULL, "MiB", 0,
    N_("How much WAL each node keeps for an absent replica; 0 leaves that to wal_keep_size") },
  { "ExpendableSlots", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_("Logical slots that do not follow the primary; * matches any text") },
  { "ExpendableUnloggedTables", "b", "false", 0, 0, NULL, NULL, 0,
    N_("Whether a planned move or a shutdown of the primary may empty its unlogged tables") },
  { "ReplicationTls", "s", "'require'", 0, 0, "prefer|require|verify-ca|verify-full", NULL, 0,
    N_("The sslmode of the connections between the nodes; require authenticates the server by channel binding") },
  { "ReplicationCaFile", "s", "''", 0, 0, NULL, NULL, 0,
    N_("CA certificate on each node, for verify-ca and verify-full") },
  { "Replication", "s", "'synchronous'", 0, 0, "synchronous|strict|asynchronous", NULL, 0,
    N_("Whether writes need a replica: while one is available (synchronous), always (strict) or never (asynchronous)") },
    /* A query may delay the replay for max_standby_streaming_delay, which is 30 s by default. */
    COMMON_PROPERTIES ("60000"), { NULL },
};

static const ClusterPropertySpec redis_properties[] = {
  { "Password", "s", NULL, 0, 0, NULL, NULL, SECRET | RESTART,
    N_("Password for clients; if unset, requirepass in the configuration file") },
  { "AllowAnonymous", "b", "false", 0, 0, NULL, NULL, RESTART,
    N_("Accept clients from the network although no password is set") },
  { "Port", "u", "6379", 1, 65535, NULL, NULL, RESTART, N_("TCP port of the server") },
  { "ConfigFile", "s", "'/etc/redis/redis.conf'", 0, 0, NULL, NULL, RESTART,
    N_("Configuration file of the server; with Valkey, this and the next two defaults have valkey in place of redis") },
  { "DataDirectory", "s", "'/var/lib/redis'", 0, 0, NULL, NULL, RESTART,
    N_("Directory of the data on each node") },
  { "Service", "s", "'redis-server.service'", 0, 0, NULL, NULL, RESTART,
    N_("The distribution's service, which is stopped and disabled; empty if there is none") },
  { "AcceptLoss", "b", "false", 0, 0, NULL, NULL, 0,
    N_("Accept that a failover can lose the last writes. To lose none, run Redis with appendfsync always on a replicated volume instead") },
  { "Replication", "s", "'guarded'", 0, 0, "guarded|strict|asynchronous", NULL, 0,
    N_("Whether writes need a connected replica: while one is available (guarded), always (strict) or never (asynchronous). A failover can always lose the last writes") },
    COMMON_PROPERTIES ("10000"), { NULL },
};

static const ClusterResourceTable tables[] = {
  {
    COMMON_MEMBERS,
  .type_name = POSTGRESQL_TYPE,
  .display_name = N_("Replicated PostgreSQL"),
  .description = N_("A PostgreSQL primary with streaming replicas, without shared storage"),
  .properties = postgresql_properties,
    },
  {
    COMMON_MEMBERS,
  .type_name = REDIS_TYPE,
  .display_name = N_("Replicated Redis"),
  .description = N_("A Redis primary with replicas, without shared storage"),
  .properties = redis_properties,
    },
};
/* clang-format on */

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (g_str_equal (type_name, tables[i].type_name) && abi_min <= CLUSTER_RESOURCE_ABI
        && CLUSTER_RESOURCE_ABI <= abi_max)
      return &tables[i];
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _ ("this module provides type '%s' only for Resource API version %d"), type_name, CLUSTER_RESOURCE_ABI);
  return NULL;
}
