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

/* A program that is run to its end with a limit, in a loop of its own */
typedef struct
{
  GSubprocess *process;
  GMainLoop *loop;
  char *output;
  char *errors;
  gboolean is_late;
  gboolean is_finished;
} Execution;

static char *
dup_text (GBytes *bytes)
{
  gsize size;
  const char *data = g_bytes_get_data (bytes, &size);

  return g_strndup (data != NULL ? data : "", size);
}

static void
communicated_cb (GObject      *source,
                 GAsyncResult *result,
                 gpointer      user_data)
{
  Execution *execution = user_data;
  g_autoptr(GBytes) output = NULL;
  g_autoptr(GBytes) errors = NULL;

  if (g_subprocess_communicate_finish (execution->process, result, &output, &errors, NULL))
    {
      execution->output = dup_text (output);
      execution->errors = dup_text (errors);
    }
  execution->is_finished = TRUE;
  g_main_loop_quit (execution->loop);
}

static gboolean
late_cb (gpointer user_data)
{
  Execution *execution = user_data;

  execution->is_late = TRUE;
  g_subprocess_force_exit (execution->process);
  return G_SOURCE_REMOVE;
}

/* What it left behind may hold the pipes open: the killed program's end must do. */
static gboolean
give_up_cb (gpointer user_data)
{
  Execution *execution = user_data;

  g_main_loop_quit (execution->loop);
  return G_SOURCE_REMOVE;
}

static GSource *
attach_timer (GMainContext *context,
              guint         timeout_ms,
              GSourceFunc   callback,
              Execution    *execution)
{
  GSource *timer = g_timeout_source_new (timeout_ms);

  g_source_set_callback (timer, callback, execution, NULL);
  g_source_attach (timer, context);
  return timer;
}

static void
run_to_end (Execution *execution,
            guint      timeout_ms)
{
  g_autoptr(GMainContext) context = g_main_context_new ();
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  g_autoptr(GSource) timer = NULL;
  g_autoptr(GSource) last = NULL;

  g_main_context_push_thread_default (context);
  execution->loop = g_main_loop_new (context, FALSE);
  timer = attach_timer (context, timeout_ms, late_cb, execution);
  last = attach_timer (context, timeout_ms + 1000, give_up_cb, execution);
  g_subprocess_communicate_async (execution->process, NULL, cancellable, communicated_cb, execution);
  g_main_loop_run (execution->loop);
  if (!execution->is_finished)
    {
      g_source_destroy (last);
      g_cancellable_cancel (cancellable);
      g_main_loop_run (execution->loop);
    }
  g_source_destroy (timer);
  g_source_destroy (last);
  g_main_context_pop_thread_default (context);
  g_clear_pointer (&execution->loop, g_main_loop_unref);
}

/**
 * ocf_catalog_execute:
 * @call: a call that has nothing to do with a resource: `meta-data`, `validate-all`
 * @exit_code: (out): how it ended
 * @output: (out): what it printed
 * @errors: (out): what it printed to standard error
 * @error: %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_TIMED_OUT, %CLUSTER_ERROR_FAILED
 *
 * Runs an agent to its end, at most @call's time.
 *
 * Returns: whether it ended by itself
 */
gboolean
ocf_catalog_execute (const OcfCall  *call,
                     int            *exit_code,
                     char          **output,
                     char          **errors,
                     GError        **error)
{
  g_autoptr(GSubprocessLauncher) launcher = NULL;
  g_autoptr(GSubprocess) process = NULL;
  g_auto(GStrv) environment = ocf_environment_build (call);
  g_autoptr(GError) problem = NULL;
  Execution execution = { 0 };

  launcher = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_STDOUT_PIPE | G_SUBPROCESS_FLAGS_STDERR_PIPE);
  g_subprocess_launcher_set_environ (launcher, environment);
  process = g_subprocess_launcher_spawn (launcher, &problem, call->identity->path, call->action, NULL);
  if (process == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("cannot run agent '%s' on this node: %s; install the agent"), call->identity->text,
                   problem->message);
      return FALSE;
    }
  execution.process = process;
  run_to_end (&execution, call->timeout_ms);
  if (execution.output != NULL && !execution.is_late && g_subprocess_get_if_exited (process))
    {
      *exit_code = g_subprocess_get_exit_status (process);
      *output = execution.output;
      *errors = execution.errors;
      return TRUE;
    }
  g_free (execution.output);
  g_free (execution.errors);
  g_set_error (error, CLUSTER_ERROR, execution.is_late ? CLUSTER_ERROR_TIMED_OUT : CLUSTER_ERROR_FAILED,
               execution.is_late ? _("agent '%s' timed out after %u ms") : _("agent '%s' crashed within %u ms"), call->identity->text,
               call->timeout_ms);
  return FALSE;
}

static OcfMetadata *
load (const OcfIdentity  *identity,
      GError            **error)
{
  const OcfCall call = { .identity = identity, .action = "meta-data", .timeout_ms = METADATA_LIMIT_MS };
  g_autofree char *output = NULL;
  g_autofree char *errors = NULL;
  int exit_code;

  if (identity->is_lsb)
    return ocf_lsb_describe (error);
  if (!ocf_catalog_execute (&call, &exit_code, &output, &errors, error))
    return NULL;
  return ocf_metadata_parse (output, error);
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
             || (entry->metadata == NULL && entry->asked_until < failed_since);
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
 * @failed_since: a failure at or after this monotonic time is returned without asking the agent again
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
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("agent '%s' is not installed on this node: %s: %s; install the agent"), identity->text,
                   identity->path, g_strerror (errno));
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
