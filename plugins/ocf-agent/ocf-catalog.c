/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "ocf-catalog.h"
#include "ocf-lsb.h"

#define METADATA_LIMIT_MS 10000

/* What one agent said, and of which file. An agent is asked again when its file has changed, or after a failure. */
typedef struct
{
  OcfMetadata *metadata; /* (nullable) */
  GError *problem;       /* (nullable): in place of it */
  gint64 asked_until;    /* when it answered or failed, monotonic microseconds */
  gint64 modified_ns;
  gint64 size;
  gboolean is_loading;
} Entry;

static GMutex lock;
static GCond loaded;
static GHashTable *entries; /* path -> Entry */

/**
 * ocf_catalog_execute:
 * @call: a call that has nothing to do with a resource: `meta-data`, `validate-all`
 * @result: (out): how it ended, and what it printed
 * @error: %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_TIMED_OUT, %CLUSTER_ERROR_FAILED
 *
 * Runs an agent to its end, at most @call's time.
 *
 * Returns: whether it ended by itself
 */
gboolean
ocf_catalog_execute (const OcfCall     *call,
                     ClusterRunResult  *result,
                     GError           **error)
{
  g_auto(GStrv) environment = ocf_environment_build (call);
  const ClusterRun run = { .argv = CLUSTER_ARGV (call->identity->path, call->action), .environment = (const char *const *) environment,
                           .output = CLUSTER_RUN_OUTPUT_BYTES };
  g_autoptr(GError) problem = NULL;
  gboolean is_late;

  cluster_run (&run, call->timeout_ms, result, &problem);
  if (result->exit_code >= 0)
    return TRUE;
  if (!result->has_started)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("cannot run agent '%s' on this node: %s; install the agent"), call->identity->text,
                   problem->message);
      return FALSE;
    }
  is_late = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT);
  g_set_error (error, CLUSTER_ERROR, is_late ? CLUSTER_ERROR_TIMED_OUT : CLUSTER_ERROR_FAILED,
               is_late ? _("agent '%s' timed out after %u ms") : _("agent '%s' crashed within %u ms"), call->identity->text,
               call->timeout_ms);
  return FALSE;
}

static OcfMetadata *
load (const OcfIdentity  *identity,
      GError            **error)
{
  const OcfCall call = { .identity = identity, .action = "meta-data", .timeout_ms = METADATA_LIMIT_MS };
  g_auto(ClusterRunResult) result = { 0 };

  if (identity->is_lsb)
    return ocf_lsb_describe (error);
  if (!ocf_catalog_execute (&call, &result, error))
    return NULL;
  return ocf_metadata_parse (result.output, error);
}

static void
entry_free (gpointer data)
{
  Entry *entry = data;

  if (entry->metadata != NULL)
    ocf_metadata_unref (entry->metadata);
  g_clear_error (&entry->problem);
  g_free (entry);
}

/* Locked. Returns: (transfer none): the agent's entry, which one thread has to fill; others have waited for it */
static Entry *
find_entry (const char        *path,
            const struct stat *file,
            gint64             failed_since,
            gboolean          *is_mine)
{
  gint64 modified_ns = (gint64) file->st_mtim.tv_sec * 1000000000 + file->st_mtim.tv_nsec;
  Entry *entry;

  if (entries == NULL)
    entries = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, entry_free);
  while ((entry = g_hash_table_lookup (entries, path)) != NULL && entry->is_loading)
    g_cond_wait (&loaded, &lock);
  *is_mine = entry == NULL || entry->modified_ns != modified_ns || entry->size != file->st_size
             || (entry->metadata == NULL && entry->asked_until <= failed_since);
  if (!*is_mine)
    return entry;
  entry = g_new0 (Entry, 1);
  entry->modified_ns = modified_ns;
  entry->size = file->st_size;
  entry->is_loading = TRUE;
  g_hash_table_replace (entries, g_strdup (path), entry);
  return entry;
}

static OcfMetadata *
answer (const Entry *entry,
        GError     **error)
{
  if (entry->metadata != NULL)
    return ocf_metadata_ref (entry->metadata);
  g_set_error_literal (error, CLUSTER_ERROR,
                       g_error_matches (entry->problem, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT) ? CLUSTER_ERROR_TIMED_OUT : CLUSTER_ERROR_MODULE_FAILED,
                       entry->problem->message);
  return NULL;
}

/**
 * ocf_catalog_get_since:
 * @identity: an agent
 * @failed_since: a failure after this monotonic time is returned without asking the agent again
 * @error: %CLUSTER_ERROR_NOT_FOUND: it is not on this node; %CLUSTER_ERROR_TIMED_OUT; %CLUSTER_ERROR_MODULE_FAILED: it does not describe itself
 *
 * Asks an agent for its metadata, once for each version of its file (time of change and size). Waits at most some 10 seconds, and for no other agent.
 *
 * Returns: (transfer full): the metadata
 */
OcfMetadata *
ocf_catalog_get_since (const OcfIdentity  *identity,
                       gint64              failed_since,
                       GError            **error)
{
  g_autoptr(GError) problem = NULL;
  OcfMetadata *metadata;
  struct stat file;
  gboolean is_mine;
  Entry *entry;

  if (stat (identity->path, &file) != 0)
    {
      g_autofree char *text = errno == ENOENT ? ocf_identity_describe_absence (identity) : g_strdup_printf ("%s: %s", identity->path, g_strerror (errno));

      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, text);
      return NULL;
    }
  g_mutex_lock (&lock);
  entry = find_entry (identity->path, &file, failed_since, &is_mine);
  if (is_mine)
    {
      g_mutex_unlock (&lock);
      metadata = load (identity, &problem);
      g_mutex_lock (&lock);
      entry->metadata = metadata;
      entry->problem = g_steal_pointer (&problem);
      entry->asked_until = g_get_monotonic_time ();
      entry->is_loading = FALSE;
      g_cond_broadcast (&loaded);
    }
  metadata = answer (entry, error);
  g_mutex_unlock (&lock);
  return metadata;
}

/* As ocf_catalog_get_since(), but an agent that has failed is always asked again. */
OcfMetadata *
ocf_catalog_get (const OcfIdentity  *identity,
                 GError            **error)
{
  return ocf_catalog_get_since (identity, g_get_monotonic_time (), error);
}

/**
 * ocf_catalog_peek:
 * @identity: an agent
 *
 * Returns: (transfer full) (nullable): its metadata if it was asked for before; never waits
 */
OcfMetadata *
ocf_catalog_peek (const OcfIdentity *identity)
{
  OcfMetadata *metadata = NULL;
  Entry *entry;

  g_mutex_lock (&lock);
  entry = entries != NULL ? g_hash_table_lookup (entries, identity->path) : NULL;
  if (entry != NULL && entry->metadata != NULL)
    metadata = ocf_metadata_ref (entry->metadata);
  g_mutex_unlock (&lock);
  return metadata;
}
