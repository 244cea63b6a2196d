/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib-unix.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster-process.h"
#include "cluster-resource-attributes.h"
#include "cluster-resource-health.h"
#include "cluster-resource.h"

/* A resource that does what its property Behaviour says: `entry=way` for any entry point, ways as in misbehave() and below. */

typedef struct
{
  GMutex lock;
  ClusterProcess *process;
  int event[2];
  GThread *thread;
  gint stop;
} Mock;

static const ClusterPropertySpec properties[] = {
  { "Behaviour", "as", "[]", 0, 0, NULL, NULL, 0, "what each entry point does" },
  { "Trace", "s", NULL, 0, 0, NULL, NULL, 0, "file that gets a line for each call" },
  { "Command", "s", NULL, 0, 0, NULL, NULL, 0, "program to keep running" },
  { "Needed", "s", "'yes'", 0, 0, "yes|no", NULL, CLUSTER_PROPERTY_REQUIRED, "something that must be set" },
  { "Count", "u", "7", 1, 100, NULL, "pieces", CLUSTER_PROPERTY_RESTART, "a number" },
  { "Password", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_SECRET, "a secret" },
  { NULL }
};

static void
trace (ClusterResource *resource,
       const char      *call)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "Trace");
  g_autofree char *line = g_strdup_printf ("%s\n", call);
  int fd = path != NULL ? open (path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0644) : -1;

  if (fd >= 0 && write (fd, line, strlen (line)) < 0)
    abort ();
  if (fd >= 0)
    close (fd);
}

static gboolean
behaves (ClusterResource *resource,
         const char      *call,
         const char      *way)
{
  g_auto(GStrv) behaviour = cluster_resource_dup_strv (resource, "Behaviour");
  g_autofree char *wanted = g_strdup_printf ("%s=%s", call, way);

  return g_strv_contains ((const char *const *) behaviour, wanted);
}

static void
hang (void)
{
  for (;;)
    pause ();
}

static void
misbehave (ClusterResource *resource,
           const char      *call)
{
  trace (resource, call);
  if (behaves (resource, call, "crash"))
    raise (SIGSEGV);
  if (behaves (resource, call, "abort"))
    abort ();
  if (behaves (resource, call, "exit"))
    exit (3);
  if (behaves (resource, call, "hang"))
    hang ();
  if (behaves (resource, call, "slow"))
    g_usleep (300000);
}

static gpointer
mock_open (ClusterResource  *resource,
           GError          **error)
{
  Mock *mock;

  misbehave (resource, "open");
  if (behaves (resource, "open", "fail"))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "will not open");
      return NULL;
    }
  if (behaves (resource, "open", "rubbish"))
    return NULL;
  mock = g_new0 (Mock, 1);
  mock->event[0] = -1;
  return mock;
}

static void
stop_thread (Mock *mock)
{
  GThread *thread;

  g_mutex_lock (&mock->lock);
  thread = g_steal_pointer (&mock->thread);
  g_mutex_unlock (&mock->lock);
  g_atomic_int_set (&mock->stop, 1);
  if (thread != NULL)
    g_thread_join (thread);
}

static void
mock_close (ClusterResource *resource)
{
  Mock *mock = cluster_resource_get_instance (resource);

  misbehave (resource, "close");
  stop_thread (mock);
  g_clear_pointer (&mock->process, cluster_process_free);
  if (mock->event[0] >= 0)
    {
      close (mock->event[0]);
      close (mock->event[1]);
    }
  g_free (mock);
}

static gboolean
event_cb (int          fd,
          GIOCondition condition,
          gpointer     user_data)
{
  ClusterResource *resource = user_data;

  if (behaves (resource, "event", "suspect"))
    cluster_resource_suspect (resource, "the event says so");
  else
    cluster_resource_signal_failure (resource, "the process ended");
  return G_SOURCE_REMOVE;
}

static gboolean
run_command (ClusterResource  *resource,
             Mock             *mock,
             const char       *command,
             GError          **error)
{
  const char *argv[] = { "/bin/sh", "-c", command, NULL };
  ClusterProcessOptions options = { .argv = argv };
  g_autoptr(GSource) source = NULL;

  mock->process = cluster_process_spawn (resource, &options, error);
  if (mock->process == NULL)
    return FALSE;
  if (!behaves (resource, "online", "no-source"))
    {
      source = g_unix_fd_source_new (cluster_process_get_pidfd (mock->process), G_IO_IN);
      g_source_set_callback (source, G_SOURCE_FUNC (event_cb), resource, NULL);
      cluster_resource_add_source (resource, source);
    }
  return TRUE;
}

static gpointer
pending_thread (gpointer data)
{
  ClusterResource *resource = data;
  Mock *mock = cluster_resource_get_instance (resource);
  gboolean rises = !behaves (resource, "online", "pending-stuck");
  gboolean is_endless = behaves (resource, "online", "pending-endless") || !rises;
  g_autoptr(GError) error = g_error_new_literal (G_IO_ERROR, G_IO_ERROR_FAILED, "pending went wrong");

  for (guint step = 1; (is_endless || step <= 10) && !g_atomic_int_get (&mock->stop); step++)
    {
      g_usleep (20000);
      if (!cluster_resource_report (resource, rises ? step : 1, "step %u", step))
        return NULL;
    }
  if (behaves (resource, "online", "pending-fail"))
    cluster_resource_complete (resource, CLUSTER_RESOURCE_FAILED, error);
  else if (behaves (resource, "online", "pending-rubbish"))
    cluster_resource_complete (resource, 99, NULL);
  else
    cluster_resource_complete (resource, CLUSTER_RESOURCE_DONE, NULL);
  cluster_resource_complete (resource, CLUSTER_RESOURCE_FAILED, NULL);
  return NULL;
}

static gboolean
is_pending (ClusterResource *resource)
{
  const char *ways[] = { "pending", "pending-stuck", "pending-endless", "pending-fail", "pending-rubbish" };

  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    if (behaves (resource, "online", ways[i]))
      return TRUE;
  return FALSE;
}

static ClusterResourceResult
mock_online (ClusterResource  *resource,
             GError          **error)
{
  Mock *mock = cluster_resource_get_instance (resource);
  g_autofree char *command = cluster_resource_dup_string (resource, "Command");
  g_autofree char *password = cluster_resource_dup_string (resource, "Password");

  if (cluster_resource_was_recently_online (resource))
    trace (resource, "recent");
  misbehave (resource, "online");
  if (behaves (resource, "online", "rubbish"))
    return 4711;
  if (behaves (resource, "online", "silent"))
    return CLUSTER_RESOURCE_FAILED;
  if (behaves (resource, "online", "fail"))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "no luck today");
      return CLUSTER_RESOURCE_FAILED;
    }
  if (behaves (resource, "online", "this-node") || behaves (resource, "online", "any-node"))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "impossible");
      return behaves (resource, "online", "this-node") ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
    }
  for (guint step = 1; behaves (resource, "online", "block"); step++)
    {
      g_usleep (10000);
      if (!cluster_resource_report (resource, behaves (resource, "online", "rising") ? step : 1, "blocking %u", step))
        {
          g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CANCELLED, "stopped on request");
          return CLUSTER_RESOURCE_FAILED;
        }
    }
  if (command != NULL && !run_command (resource, mock, command, error))
    return CLUSTER_RESOURCE_FAILED;
  cluster_resource_set_status (resource, "Count", g_variant_new_int64 (cluster_resource_get_integer (resource, "Count")));
  if (password != NULL)
    cluster_resource_set_status (resource, "PasswordLength", g_variant_new_uint32 ((guint) strlen (password)));
  if (!is_pending (resource))
    return CLUSTER_RESOURCE_DONE;
  g_atomic_int_set (&mock->stop, 0);
  mock->thread = g_thread_new ("pending", pending_thread, resource);
  return CLUSTER_RESOURCE_PENDING;
}

static ClusterResourceResult
mock_offline (ClusterResource  *resource,
              GError          **error)
{
  Mock *mock = cluster_resource_get_instance (resource);

  misbehave (resource, "offline");
  if (behaves (resource, "offline", "rubbish"))
    return 4711;
  if (behaves (resource, "offline", "block"))
    while (cluster_resource_report (resource, 1, "blocking"))
      g_usleep (10000);
  if (behaves (resource, "offline", "fail") || behaves (resource, "offline", "block"))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "will not stop");
      return CLUSTER_RESOURCE_FAILED;
    }
  if (behaves (resource, "offline", "pending"))
    return CLUSTER_RESOURCE_PENDING;
  stop_thread (mock);
  if (behaves (resource, "offline", "lie"))
    return CLUSTER_RESOURCE_DONE;
  cluster_process_tree_stop (resource, SIGTERM, 2000, NULL);
  g_clear_pointer (&mock->process, cluster_process_free);
  return CLUSTER_RESOURCE_DONE;
}

static void
mock_terminate (ClusterResource *resource)
{
  Mock *mock = cluster_resource_get_instance (resource);
  g_autofree char *count = g_strdup_printf ("count %d", (int) cluster_resource_get_integer (resource, "Count"));

  misbehave (resource, "terminate");
  for (guint i = 1; i <= 150 && behaves (resource, "terminate", "progress"); i++)
    {
      cluster_resource_report (resource, i, "stopping");
      g_usleep (20 * G_TIME_SPAN_MILLISECOND);
    }
  if (behaves (resource, "terminate", "count"))
    trace (resource, count);
  if (behaves (resource, "terminate", "remain") && cluster_resource_was_started (resource))
    cluster_resource_signal_remains (resource, "it is busy");
  stop_thread (mock);
  cluster_process_tree_kill (resource);
}

static gboolean
mock_looks_alive (ClusterResource *resource)
{
  misbehave (resource, "looks_alive");
  return !behaves (resource, "looks_alive", "no");
}

static gboolean
mock_is_alive (ClusterResource  *resource,
               GError          **error)
{
  misbehave (resource, "is_alive");
  if (behaves (resource, "is_alive", "no"))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "it is dead");
      return FALSE;
    }
  return !behaves (resource, "is_alive", "silent");
}

/* Copies the cluster-wide attribute `wanted` to this node's attribute `seen`, and counts the nodes with `seen` in the score. */
static gboolean
use_attributes (ClusterResource  *resource,
                GError          **error)
{
  g_autoptr(GHashTable) seen = NULL;
  g_autofree char *wanted = NULL;

  if (cluster_resource_get_attribute (resource, CLUSTER_ATTRIBUTE_CLUSTER, "wanted", &wanted, error)
      && cluster_resource_set_attribute (resource, NULL, "seen", wanted, CLUSTER_ATTRIBUTE_PRIVATE, error))
    seen = cluster_resource_list_attribute (resource, "seen", error);
  return seen != NULL && cluster_resource_set_promotion_score (resource, NULL, (int) g_hash_table_size (seen), CLUSTER_ATTRIBUTE_REBOOT, error);
}

static ClusterResourceResult
mock_control (ClusterResource  *resource,
              const char       *verb,
              GVariant         *input,
              GVariant        **output,
              GError          **error)
{
  GVariantDict dict;

  misbehave (resource, "resource_control");
  if (behaves (resource, "resource_control", "rubbish"))
    {
      *output = g_variant_new_string ("rubbish");
      return CLUSTER_RESOURCE_DONE;
    }
  if (g_str_equal (verb, "attributes"))
    return use_attributes (resource, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
  if (g_str_equal (verb, "quorum-lost"))
    cluster_resource_quorum_lost (resource, "the disk is gone");
  else if (g_str_equal (verb, "forget-count"))
    cluster_resource_set_status (resource, "Count", NULL);
  else if (g_str_equal (verb, "degrade"))
    {
      cluster_resource_set_degraded (resource, "bad key", "ignored", NULL);
      cluster_resource_set_degraded (resource, "cache", "the cache is cold", "warm");
      cluster_resource_set_figures (resource, g_variant_new_parsed ("{'sessions': <uint32 7>, 'busy': <true>, 'list': <[1]>, 'ratio': <nan>}"));
    }
  else if (g_str_equal (verb, "advise"))
    cluster_resource_set_degraded_with_remedy (resource, "count", "the count is low", input);
  else if (g_str_equal (verb, "warm"))
    cluster_resource_set_degraded (resource, "cache", NULL, NULL);
  else if (!g_str_equal (verb, "check"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  g_variant_dict_init (&dict, input);
  g_variant_dict_insert (&dict, "name", "s", cluster_resource_get_name (resource));
  *output = g_variant_dict_end (&dict);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
mock_arbitrate (ClusterResource  *resource,
                GError          **error)
{
  misbehave (resource, "arbitrate");
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
mock_release (ClusterResource  *resource,
              GError          **error)
{
  misbehave (resource, "release");
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
mock_type_control (const char  *type_name,
                   const char  *verb,
                   GVariant    *input,
                   GVariant   **output,
                   GError     **error)
{
  GVariantDict dict;
  guint count;

  if (g_str_equal (verb, "crash"))
    raise (SIGSEGV);
  if (g_str_equal (verb, "hang"))
    hang ();
  if (g_str_equal (verb, "fail"))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "no choices");
      return CLUSTER_RESOURCE_FAILED;
    }
  if (g_str_equal (verb, "unsendable"))
    {
      *output = g_variant_new_parsed ("{'default': <()>}");
      return CLUSTER_RESOURCE_DONE;
    }
  if (g_str_equal (verb, "check") && g_variant_lookup (input, "Count", "u", &count) && count == 13)
    {
      *output = g_variant_new_parsed ("{'problems': <[{'property': <'Count'>, 'message': <'number 13 is in use'>}]>}");
      return CLUSTER_RESOURCE_DONE;
    }
  if (!g_str_equal (verb, "choices"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  g_variant_dict_init (&dict, NULL);
  g_variant_dict_insert (&dict, "type", "s", type_name);
  g_variant_dict_insert (&dict, "user", "u", (guint) geteuid ());
  *output = g_variant_dict_end (&dict);
  return CLUSTER_RESOURCE_DONE;
}

static void
mock_cancel (ClusterResource *resource)
{
  misbehave (resource, "cancel");
}

#define MOCK(name, label, type_flags)                                                                                                        \
  {                                                                                                                                          \
    .abi = CLUSTER_RESOURCE_ABI, .size = sizeof (ClusterResourceTable), .type_name = name, .display_name = label,                            \
    .description = "Does what it is told, for tests", .version = "1.0", .flags = type_flags, .properties = properties,                       \
    .looks_alive_poll_ms = 50, .is_alive_poll_ms = 200, .pending_timeout_ms = 5000, .open = mock_open, .close = mock_close,                  \
    .online = mock_online, .offline = mock_offline, .terminate = mock_terminate, .looks_alive = mock_looks_alive, .is_alive = mock_is_alive, \
    .arbitrate = mock_arbitrate, .release = mock_release,                                                                                    \
    .resource_control = mock_control, .resource_type_control = mock_type_control, .cancel = mock_cancel,                                     \
  }

static const ClusterResourceTable tables[] = {
  MOCK ("mock", "Mock", CLUSTER_RESOURCE_FLAG_NETWORK),
  MOCK ("mock-second", "Second mock", CLUSTER_RESOURCE_FLAG_NETWORK | CLUSTER_RESOURCE_FLAG_CONFIRM),
  MOCK ("mock-generic", "Generic mock", CLUSTER_RESOURCE_FLAG_NONE),
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (g_str_equal (tables[i].type_name, type_name))
      return &tables[i];
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, "no type '%s' here", type_name);
  return NULL;
}
