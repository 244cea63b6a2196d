/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <gmodule.h>
#include <string.h>

#include "cluster-process-private.h"
#include "cluster-resource-private.h"
#include "memory-attributes.h"
#include "module-host.h"

struct _ModuleHost
{
  ClusterResource *resource;
  const ClusterResourceTable *table; /* (nullable) */
  char *run_dir;
  int is_used;                       /* (atomic): else it stands for the successor of a monitor that died */

  GMainContext *context;
  GMainLoop *loop;
  GThread *thread;

  GMutex lock;
  GCond changed;
  GString *log;
  gboolean is_certain;
  char *failure;
  guint checkpoint;
  guint n_turns;
  GPtrArray *sources;
};

static void
host_log (ClusterResource *resource,
          GLogLevelFlags   level,
          const char      *message)
{
  ModuleHost *host = resource->host_data;

  g_mutex_lock (&host->lock);
  g_string_append_printf (host->log, "%s\n", message);
  g_cond_broadcast (&host->changed);
  g_mutex_unlock (&host->lock);
}

static gboolean
host_report (ClusterResource *resource,
             guint            checkpoint,
             const char      *message)
{
  ModuleHost *host = resource->host_data;

  host->checkpoint = MAX (host->checkpoint, checkpoint);
  return !cluster_resource_is_cancelled (resource);
}

static void
host_complete (ClusterResource       *resource,
               ClusterResourceResult  result,
               const GError          *error)
{
  ck_abort_msg ("none of the modules here goes on after its entry point has returned");
}

static gboolean
note_turn_cb (gpointer data)
{
  ModuleHost *host = data;

  g_mutex_lock (&host->lock);
  host->n_turns++;
  g_cond_broadcast (&host->changed);
  g_mutex_unlock (&host->lock);
  return G_SOURCE_REMOVE;
}

/* Waits until the loop has dispatched every source that is ready: with the least priority, this is dispatched last. */
static void
wait_for_turn (ModuleHost *host)
{
  g_autoptr(GSource) idle = g_idle_source_new ();
  guint before;

  g_source_set_callback (idle, note_turn_cb, host, NULL);
  g_source_set_priority (idle, G_PRIORITY_LOW);
  g_mutex_lock (&host->lock);
  before = host->n_turns;
  g_source_attach (idle, host->context);
  while (host->n_turns == before)
    g_cond_wait (&host->changed, &host->lock);
  g_mutex_unlock (&host->lock);
}

/* In the monitor an event may come before this returns; here, one that there is already always does. */
static void
host_add_source (ClusterResource *resource,
                 GSource         *source)
{
  ModuleHost *host = resource->host_data;

  g_mutex_lock (&host->lock);
  g_ptr_array_add (host->sources, g_source_ref (source));
  g_mutex_unlock (&host->lock);
  g_source_attach (source, host->context);
  wait_for_turn (host);
}

static void
host_suspect (ClusterResource *resource,
              const char      *message,
              gboolean         certain)
{
  ModuleHost *host = resource->host_data;

  g_mutex_lock (&host->lock);
  host->is_certain |= certain;
  if (host->failure == NULL)
    host->failure = g_strdup (message);
  g_cond_broadcast (&host->changed);
  g_mutex_unlock (&host->lock);
}

static void
host_quorum_lost (ClusterResource *resource,
                  const char      *message)
{
  host_suspect (resource, message, TRUE);
}

static void
host_set_status (ClusterResource *resource,
                 const char      *name,
                 GVariant        *value)
{
}

static const ClusterResourceHost functions = {
  .log = host_log,
  .report = host_report,
  .complete = host_complete,
  .add_source = host_add_source,
  .suspect = host_suspect,
  .quorum_lost = host_quorum_lost,
  .set_status = host_set_status,
};

static gpointer
run_loop (gpointer data)
{
  g_main_loop_run (data);
  return NULL;
}

/* In the loop's own thread: the loop may not have begun yet. */
static gboolean
quit_loop (gpointer data)
{
  g_main_loop_quit (data);
  return G_SOURCE_REMOVE;
}

static const ClusterResourceTable *
load (const char *module_name,
      const char *type_name)
{
  g_autofree char *path = g_strdup_printf ("%s/plugins/lib%s.so", g_getenv ("CLUSTER_BUILD_DIR"), module_name);
  GModule *module = g_module_open (path, G_MODULE_BIND_LOCAL);
  g_autoptr(GError) error = NULL;
  const ClusterResourceTable *table;
  gpointer symbol;

  ck_assert_msg (module != NULL, "%s", g_module_error ());
  g_module_make_resident (module);
  ck_assert (g_module_symbol (module, CLUSTER_RESOURCE_STARTUP_SYMBOL, &symbol));
  table = ((ClusterResourceStartup) symbol) (type_name, CLUSTER_RESOURCE_ABI, CLUSTER_RESOURCE_ABI, &error);
  ck_assert_msg (table != NULL, "%s", error != NULL ? error->message : "no table");
  ck_assert_uint_eq (table->abi, CLUSTER_RESOURCE_ABI);
  ck_assert_uint_eq (table->size, sizeof *table);
  return table;
}

static void
destroy_sources (ModuleHost *host)
{
  g_autoptr(GPtrArray) sources = NULL;

  g_mutex_lock (&host->lock);
  sources = g_steal_pointer (&host->sources);
  host->sources = g_ptr_array_new_with_free_func ((GDestroyNotify) g_source_unref);
  g_mutex_unlock (&host->lock);
  for (guint i = 0; i < sources->len; i++)
    g_source_destroy (g_ptr_array_index (sources, i));
}

/**
 * module_host_new:
 * @module: (nullable): name of a folder in plugins/
 * @type_name: (nullable): a type that it serves
 * @name: name of the resource
 * @properties: (nullable): `a{sv}` in GVariant's text form
 *
 * Returns: (transfer full): a host whose resource is open
 */
ModuleHost *
module_host_new (const char *module,
                 const char *type_name,
                 const char *name,
                 const char *properties)
{
  static guint n_hosts = 0;
  ModuleHost *host = g_new0 (ModuleHost, 1);
  /* It names a cgroup, and tests in two PID namespaces can have the same process ID. */
  g_autofree char *id = g_strdup_printf ("%08x%08x", (guint) getpid () ^ g_random_int (), ++n_hosts);
  g_autoptr(GError) error = NULL;

  host->run_dir = g_dir_make_tmp ("cluster-test-XXXXXX", NULL);
  host->resource = cluster_resource_new (&functions, host, id, name, type_name, "group", "node1", host->run_dir);
  host->resource->pending_timeout_ms = 20000;
  host->resource->ask = memory_attributes_ask;
  host->context = g_main_context_new ();
  host->loop = g_main_loop_new (host->context, FALSE);
  host->log = g_string_new (NULL);
  host->sources = g_ptr_array_new_with_free_func ((GDestroyNotify) g_source_unref);
  g_mutex_init (&host->lock);
  g_cond_init (&host->changed);
  host->thread = g_thread_new ("host", run_loop, host->loop);
  if (module == NULL)
    return host;

  host->table = load (module, type_name);
  module_host_set (host, properties);
  host->resource->instance = host->table->open (host->resource, &error);
  ck_assert_msg (host->resource->instance != NULL, "%s", error != NULL ? error->message : "no instance");
  return host;
}

/**
 * module_host_free:
 * @host: (transfer full): a host
 *
 * Terminates the resource, closes it, and checks that nothing is left of it.
 */
void
module_host_free (ModuleHost *host)
{
  g_autofree char *resources = g_build_filename (host->run_dir, "resources", NULL);

  destroy_sources (host);
  if (host->table != NULL)
    {
      host->table->terminate (host->resource);
      if (host->table->close != NULL)
        host->table->close (host->resource);
    }
  cluster_process_tree_kill (host->resource);
  ck_assert (cluster_process_tree_is_empty (host->resource));
  g_main_context_invoke (host->context, quit_loop, host->loop);
  g_thread_join (host->thread);
  g_main_loop_unref (host->loop);
  g_main_context_unref (host->context);
  g_rmdir (resources);
  g_rmdir (host->run_dir);
  g_free (host->run_dir);
  g_free (host->failure);
  cluster_process_forget (host->resource);
  g_string_free (host->log, TRUE);
  g_ptr_array_unref (host->sources);
  g_mutex_clear (&host->lock);
  g_cond_clear (&host->changed);
  cluster_resource_free (host->resource);
  g_free (host);
}

ClusterResource *
module_host_get_resource (ModuleHost *host)
{
  return host->resource;
}

const char *
module_host_get_run_dir (ModuleHost *host)
{
  return host->run_dir;
}

const ClusterResourceTable *
module_host_get_table (ModuleHost *host)
{
  return host->table;
}

static GVariant *
parse (const char *text)
{
  g_autoptr(GError) error = NULL;
  GVariant *value = g_variant_parse (G_VARIANT_TYPE_VARDICT, text != NULL ? text : "{}", NULL, NULL, &error);

  ck_assert_msg (value != NULL, "%s: %s", text, error != NULL ? error->message : "");
  return value;
}

/**
 * module_host_set:
 * @host: a host
 * @properties: (nullable): `a{sv}` in GVariant's text form
 *
 * Replaces the private properties.
 */
void
module_host_set (ModuleHost *host,
                 const char *properties)
{
  g_autoptr(GVariant) values = parse (properties);

  cluster_resource_set_properties (host->resource, host->table != NULL ? host->table->properties : NULL, values);
}

/**
 * module_host_online:
 * @host: a host
 * @error: what the module says
 *
 * Returns: what the module answers
 */
ClusterResourceResult
module_host_online (ModuleHost  *host,
                    GError     **error)
{
  ClusterResourceResult result;

  g_atomic_int_set (&host->is_used, TRUE);
  g_clear_pointer (&host->failure, g_free);
  host->checkpoint = 0;
  cluster_resource_renew_cancellable (host->resource);
  result = host->table->online (host->resource, error);
  if (result == CLUSTER_RESOURCE_DONE)
    g_atomic_int_set (&host->resource->was_started, TRUE);
  return result;
}

ClusterResourceResult
module_host_offline (ModuleHost  *host,
                     GError     **error)
{
  ClusterResourceResult result;

  destroy_sources (host);
  cluster_resource_renew_cancellable (host->resource);
  result = host->table->offline (host->resource, error);
  if (result == CLUSTER_RESOURCE_DONE)
    g_atomic_int_set (&host->resource->was_started, FALSE);
  return result;
}

/**
 * module_host_terminate:
 * @host: a host, perhaps with another entry point running in another thread
 *
 * As the monitor does: cancels what runs, then terminates.
 *
 * Returns: whether it is down; what remains is in the log
 */
gboolean
module_host_terminate (ModuleHost *host)
{
  g_autofree char *remains = NULL;

  if (!g_atomic_int_get (&host->is_used))
    g_atomic_int_set (&host->resource->was_started, TRUE);
  destroy_sources (host);
  g_cancellable_cancel (cluster_resource_get_cancellable (host->resource));
  host->table->terminate (host->resource);
  remains = cluster_resource_take_remains (host->resource);
  if (remains != NULL)
    cluster_resource_log (host->resource, G_LOG_LEVEL_WARNING, "%s", remains);
  else
    g_atomic_int_set (&host->resource->was_started, FALSE);
  return remains == NULL;
}

gboolean
module_host_is_alive (ModuleHost  *host,
                      GError     **error)
{
  return host->table->is_alive (host->resource, error);
}

ClusterResourceResult
module_host_control (ModuleHost  *host,
                     const char  *verb,
                     const char  *input,
                     GVariant   **output,
                     GError     **error)
{
  g_autoptr(GVariant) value = parse (input);

  return host->table->resource_control (host->resource, verb, value, output, error);
}

ClusterResourceResult
module_host_type_control (ModuleHost  *host,
                          const char  *verb,
                          const char  *input,
                          GVariant   **output,
                          GError     **error)
{
  g_autoptr(GVariant) value = parse (input);

  return host->table->resource_type_control (host->table->type_name, verb, value, output, error);
}

/**
 * module_host_wait_failure:
 * @host: a host
 * @timeout_ms: the longest to wait
 * @message: (out) (optional): what the module said
 *
 * Waits until the module suspects or signals a failure by itself.
 *
 * Returns: whether it did
 */
gboolean
module_host_wait_failure (ModuleHost  *host,
                          guint        timeout_ms,
                          char       **message)
{
  gint64 deadline = g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  gboolean has_failed;

  g_mutex_lock (&host->lock);
  while (host->failure == NULL && g_cond_wait_until (&host->changed, &host->lock, deadline))
    continue;
  has_failed = host->failure != NULL;
  if (message != NULL)
    *message = g_strdup (host->failure);
  g_mutex_unlock (&host->lock);
  return has_failed;
}

/**
 * module_host_wait_log:
 * @host: a host
 * @text: a part of a line
 * @timeout_ms: the longest to wait
 *
 * Returns: whether it was logged
 */
gboolean
module_host_wait_log (ModuleHost *host,
                      const char *text,
                      guint       timeout_ms)
{
  gint64 deadline = g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  gboolean is_there;

  g_mutex_lock (&host->lock);
  while (strstr (host->log->str, text) == NULL && g_cond_wait_until (&host->changed, &host->lock, deadline))
    continue;
  is_there = strstr (host->log->str, text) != NULL;
  g_mutex_unlock (&host->lock);
  return is_there;
}

/* The highest that was reported since the last online began */
guint
module_host_get_checkpoint (ModuleHost *host)
{
  return host->checkpoint;
}

/* Whether the module has ever reported a definite failure, and not only asked for a health check. */
gboolean
module_host_is_certain (ModuleHost *host)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&host->lock);

  return host->is_certain;
}
