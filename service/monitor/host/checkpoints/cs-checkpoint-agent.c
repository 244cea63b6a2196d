/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint-agent.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-pass.h"
#include "cs-monitor-ask.h"
#include "cs-secret.h"

#define PACKAGES_FILE "/var/lib/dpkg/status"
/* Files are saved or replaced when they have not changed for this long, so that related changes travel together. */
#define QUIET_US (700 * G_TIME_SPAN_MILLISECOND)
/* Files that never stop changing are saved after this long. */
#define BUSY_US (4 * G_TIME_SPAN_SECOND)
/* A failure or an unsaved edit is examined again after this long. Until then, an edit on a standby is no problem. */
#define RETRY_US (10 * G_TIME_SPAN_SECOND)

typedef struct
{
  GMutex lock;           /* held during a pass; guards the fields below @running */
  GCancellable *running; /* (nullable): of a pass that may be interrupted; guarded by the agent's lock */
  char *seen;            /* (nullable): the latest look */
  gint64 changed_us;     /* when it was first seen */
  gint64 unhandled_us;   /* when the oldest change was seen that no pass has handled; 0: none */
  char *stamp;           /* (nullable): of clusterd's state at the last pass */
  guint64 serial;        /* see CsCheckpointPass */
  gboolean has_saved;    /* likewise */
  CsCheckpointMemo memo;
  gint64 retry_us; /* 0: that pass left nothing to do */
} Watch;

struct _CsCheckpointAgent
{
  const char *run_directory;
  GWeakRef *uplink;
  GMutex lock;
  GHashTable *watches; /* path → Watch; never removed */
};

typedef struct
{
  CsCheckpointAgent *agent;
  ClusterResource *resource;
  GVariant *config;
  CsCheckpointMode mode;
  GCancellable *cancellable;
  gboolean is_waiting; /* for files to stop changing */
  gboolean has_replaced;
} Round;

static void
host_log (ClusterResource *resource, GLogLevelFlags level, const char *message)
{
}

/* The output of a configuration test becomes the text of a problem. */
static char *
host_scrub (ClusterResource *resource, const char *text)
{
  g_autoptr (GPtrArray) secrets = g_ptr_array_new ();
  g_autofree const char **listed = NULL;

  g_variant_lookup (resource->host_data, "Secrets", "^a&s", &listed);
  for (guint i = 0; listed != NULL && listed[i] != NULL; i++)
    g_ptr_array_add (secrets, (gpointer) listed[i]);
  return cs_secret_scrub (text, secrets);
}

static const ClusterResourceHost quiet_host = { .log = host_log, .scrub = host_scrub };

/* A standby does not open the resource, so a pass has a handle of its own. */
static ClusterResource *
new_resource (CsCheckpointAgent *self, const char *id, GVariant *config)
{
  const char *name = "", *type = "", *group = "", *node = "";
  ClusterResource *resource;

  g_variant_lookup (config, "Name", "&s", &name);
  g_variant_lookup (config, "Type", "&s", &type);
  g_variant_lookup (config, "Group", "&s", &group);
  g_variant_lookup (config, "Node", "&s", &node);
  resource = cluster_resource_new (&quiet_host, config, id, name, type, group, node, self->run_directory);
  resource->ask = cs_monitor_ask;
  resource->ask_data = self->uplink;
  return resource;
}

/* A start or a stop interrupts any other pass. Returns the watch, locked. */
static Watch *
lock_watch (Round *round, const char *path)
{
  CsCheckpointAgent *self = round->agent;
  Watch *watch;

  g_mutex_lock (&self->lock);
  watch = g_hash_table_lookup (self->watches, path);
  if (watch == NULL)
    {
      watch = g_new0 (Watch, 1);
      g_mutex_init (&watch->lock);
      g_hash_table_insert (self->watches, g_strdup (path), watch);
    }
  if (round->mode == CS_CHECKPOINT_START || round->mode == CS_CHECKPOINT_STOP)
    g_cancellable_cancel (watch->running);
  g_mutex_unlock (&self->lock);
  g_mutex_lock (&watch->lock);
  g_mutex_lock (&self->lock);
  watch->running = round->mode != CS_CHECKPOINT_START && round->mode != CS_CHECKPOINT_STOP ? round->cancellable : NULL;
  g_mutex_unlock (&self->lock);
  return watch;
}

static void
unlock_watch (CsCheckpointAgent *self, Watch *watch)
{
  g_mutex_lock (&self->lock);
  watch->running = NULL;
  g_mutex_unlock (&self->lock);
  g_mutex_unlock (&watch->lock);
}

static void
look (Watch *watch, const char *path, gint64 now)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = cs_checkpoint_files_look (path, &error);

  if (text == NULL)
    text = g_strdup (error->message);
  if (g_strcmp0 (text, watch->seen) == 0)
    return;
  g_free (watch->seen);
  watch->seen = g_steal_pointer (&text);
  watch->changed_us = now;
  if (watch->unhandled_us == 0)
    watch->unhandled_us = now;
}

static gboolean
is_due (Round *round, Watch *watch, const char *stamp, gint64 now)
{
  if (round->mode == CS_CHECKPOINT_STOP)
    return watch->unhandled_us != 0 || watch->stamp == NULL;
  if (round->mode != CS_CHECKPOINT_POLL)
    return TRUE;
  if (watch->unhandled_us != 0 && now - watch->changed_us < QUIET_US && now - watch->unhandled_us < BUSY_US)
    {
      round->is_waiting = TRUE;
      return FALSE;
    }
  return watch->unhandled_us != 0 || g_strcmp0 (stamp, watch->stamp) != 0
         || (watch->retry_us != 0 && now >= watch->retry_us);
}

/* @stamp (nullable) changes when clusterd has news for this path. */
static gboolean
run_path (Round *round, const char *path, const char *stamp, GError **error)
{
  CsCheckpointPass pass = { round->resource, round->config, path, round->mode, round->cancellable, PACKAGES_FILE };
  Watch *watch = lock_watch (round, path);
  gint64 now = g_get_monotonic_time ();
  g_autoptr (GError) problem = NULL;
  gboolean ok = TRUE, is_fresh;

  look (watch, path, now);
  if (is_due (round, watch, stamp, now))
    {
      pass.memo = &watch->memo;
      pass.has_saved = watch->has_saved;
      pass.is_recent = now - watch->changed_us < RETRY_US;
      pass.serial = watch->unhandled_us == 0 ? watch->serial : 0;
      ok = cs_checkpoint_pass_run (&pass, &problem);
      round->has_replaced |= pass.has_replaced;
      /* Two writes in quick succession can have the same timestamp, so fresh files are read again after a save. */
      is_fresh = now - watch->changed_us < QUIET_US || g_strcmp0 (pass.look, watch->seen) != 0;
      watch->serial = ok && !(pass.has_saved && is_fresh) ? pass.serial : 0;
      watch->has_saved = pass.has_saved;
      g_free (watch->stamp);
      watch->stamp = (ok ? !pass.has_written : g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED))
                       ? g_strdup (stamp)
                       : NULL;
      watch->retry_us = !ok || pass.is_unsettled ? now + RETRY_US : 0;
      watch->unhandled_us = 0;
      if (pass.look != NULL)
        {
          g_free (watch->seen);
          watch->seen = pass.look;
        }
    }
  unlock_watch (round->agent, watch);
  if (!ok && error != NULL)
    g_propagate_error (error, g_steal_pointer (&problem));
  return ok;
}

static gboolean
cancel_cb (gpointer cancellable)
{
  g_cancellable_cancel (cancellable);
  return G_SOURCE_REMOVE;
}

/* The arguments stay valid while the process lives, and so does the agent. */
CsCheckpointAgent *
cs_checkpoint_agent_new (const char *run_directory, GWeakRef *uplink)
{
  CsCheckpointAgent *self = g_new0 (CsCheckpointAgent, 1);

  self->run_directory = run_directory;
  self->uplink = uplink;
  g_mutex_init (&self->lock);
  self->watches = g_hash_table_new (g_str_hash, g_str_equal);
  return self;
}

/* Runs a pass over each checkpoint in @config, for a start or a stop. Blocks. It waits neither for clusterd nor for
 * the configuration test after @timeout_ms, unless that is 0. @error is the first failure. */
gboolean
cs_checkpoint_agent_run (CsCheckpointAgent *self,
                         const char *resource_id,
                         GVariant *config,
                         CsCheckpointMode mode,
                         guint timeout_ms,
                         GError **error)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GVariant) given =
    g_variant_lookup_value (config, "Checkpoints", G_VARIANT_TYPE (CS_CHECKPOINT_GIVEN_TYPE));
  Round round = { self, new_resource (self, resource_id, config), config, mode, cancellable };
  gboolean ok = TRUE;

  if (timeout_ms != 0)
    g_timeout_add_full (G_PRIORITY_DEFAULT, timeout_ms, cancel_cb, g_object_ref (cancellable), g_object_unref);
  for (gsize i = 0; given != NULL && i < g_variant_n_children (given); i++)
    {
      g_autofree char *path = NULL;

      g_variant_get_child (given, i, "(stb@" CS_CHECKPOINT_FILES_TYPE ")", &path, NULL, NULL, NULL);
      ok &= run_path (&round, path, NULL, ok ? error : NULL);
    }
  cluster_resource_free (round.resource);
  return ok;
}

/* Answers CS_CHECKPOINT_VERB. The request is in @config, which a user of Resource.Control cannot write. Blocks.
 * Returns: (transfer full) (nullable): `a{sv}` */
GVariant *
cs_checkpoint_agent_control (CsCheckpointAgent *self, GVariant *config, GError **error)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GVariantIter) stamps = NULL;
  g_autoptr (GError) problem = NULL;
  g_autofree char *id = NULL;
  Round round = { self, NULL, config, CS_CHECKPOINT_POLL, cancellable };
  const char *path, *stamp;

  if (!g_variant_lookup (config, "CheckpointPass", "(sua{ss})", &id, &round.mode, &stamps))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("'%s' is reserved for the cluster service"),
                   CS_CHECKPOINT_VERB);
      return NULL;
    }
  round.resource = new_resource (self, id, config);
  while (g_variant_iter_next (stamps, "{&s&s}", &path, &stamp))
    run_path (&round, path, stamp, problem == NULL ? &problem : NULL);
  cluster_resource_free (round.resource);
  return g_variant_ref_sink (g_variant_new_parsed ("{'is-waiting': <%b>, 'has-replaced': <%b>, 'error': <%s>}",
                                                   round.is_waiting, round.has_replaced,
                                                   problem != NULL ? problem->message : ""));
}
