/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "cluster-error.h"
#include "cs-monitor-pool-private.h"
#include "cs-monitor-wire.h"
#include "cs-resource-sweep.h"

static const CsMonitorLimits default_limits = {
  .attach_timeout_ms = 5000,
  .start_timeout_ms = 30000,
  .ping_interval_ms = 5000,
  .ping_timeout_ms = 20000,
  .idle_ms = 10000,
  .crash_limit = 10,
  .crash_period_ms = 60000,
  .again_ms = 1000,
};

G_DEFINE_FINAL_TYPE (CsMonitorPool, cs_monitor_pool, CS_TYPE_MONITORS)

static void
deaths_free (gpointer deaths)
{
  g_array_unref (deaths);
}

static void
cs_monitor_pool_dispose (GObject *object)
{
  CsMonitorPool *self = CS_MONITOR_POOL (object);

  if (self->type_monitor != NULL)
    g_signal_handlers_disconnect_by_data (self->type_monitor, self);
  g_clear_object (&self->type_monitor);
  g_clear_handle_id (&self->reload_id, g_source_remove);
  cs_pool_ask_no_more (self);
  g_clear_pointer (&self->listener, cs_monitor_listener_free);
  g_hash_table_remove_all (self->routes);
  g_ptr_array_set_size (self->members, 0);
  g_clear_pointer (&self->mount_guard, cs_mount_guard_free);
  G_OBJECT_CLASS (cs_monitor_pool_parent_class)->dispose (object);
}

static void
cs_monitor_pool_finalize (GObject *object)
{
  CsMonitorPool *self = CS_MONITOR_POOL (object);

  g_hash_table_unref (self->routes);
  g_hash_table_unref (self->isolated);
  g_hash_table_unref (self->kept);
  g_hash_table_unref (self->deaths);
  g_hash_table_unref (self->again);
  g_ptr_array_unref (self->members);
  g_clear_pointer (&self->active, cs_active_record_free);
  cs_type_catalog_free (self->catalog);
  g_free (self->run_dir);
  g_free (self->type_dir);
  g_free (self->program);
  G_OBJECT_CLASS (cs_monitor_pool_parent_class)->finalize (object);
}

static gboolean
connected_cb (GIOStream *stream,
              int        pid,
              gpointer   user_data)
{
  CsMonitorPool *self = CS_MONITOR_POOL (user_data);

  for (guint i = 0; i < self->members->len; i++)
    {
      CsPoolMember *member = g_ptr_array_index (self->members, i);

      if (cs_monitor_process_is_peer (cs_monitor_get_process (member->monitor), pid))
        {
          cs_monitor_connect (member->monitor, stream, pid);
          return TRUE;
        }
    }
  return FALSE;
}

static gboolean
make_directories (CsMonitorPool  *self,
                  GError        **error)
{
  const char *const names[] = { "monitor", "resources" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *path = g_build_filename (self->run_dir, names[i], NULL);

      if (g_mkdir_with_parents (path, 0755) < 0)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot create '%s': %s; check the owner of the runtime directory"), path,
                       g_strerror (errno));
          return FALSE;
        }
    }
  return TRUE;
}

static void
adopt_known_monitors (CsMonitorPool *self)
{
  g_autofree char *path = g_build_filename (self->run_dir, "monitor", NULL);
  g_autoptr(GDir) directory = g_dir_open (path, 0, NULL);
  const char *file;

  while (directory != NULL && (file = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *instance = NULL;
      g_autoptr(GError) error = NULL;
      CsMonitorRecord *record;

      if (!g_str_has_suffix (file, ".conf"))
        continue;
      instance = g_strndup (file, strlen (file) - strlen (".conf"));
      record = cs_monitor_record_read (self->run_dir, instance, &error);
      if (record != NULL)
        cs_pool_member_adopt (self, record);
      else
        g_warning (_("A resource monitor from an earlier run may still be running: %s"), error->message);
    }
}

/* Types whose description is not cached: their modules are asked, each by starting its monitor once. */
static void
ask_modules (CsMonitorPool *self)
{
  g_autoptr(GVariant) known = g_variant_ref_sink (cs_type_catalog_to_variant (self->catalog));
  g_autoptr(GPtrArray) unknown = cs_type_catalog_list_unknown (self->catalog);
  GVariantIter iter;
  GVariant *description;

  g_variant_iter_init (&iter, known);
  while ((description = g_variant_iter_next_value (&iter)) != NULL)
    {
      g_signal_emit_by_name (self, "type", description);
      g_variant_unref (description);
    }
  for (guint i = 0; i < unknown->len; i++)
    cs_pool_member_choose (self, g_ptr_array_index (unknown, i), NULL)->is_asked = TRUE;
}

#define RELOAD_DELAY_S 2

static gboolean
reload_cb (gpointer user_data)
{
  CsMonitorPool *self = user_data;

  self->reload_id = 0;
  if (cs_type_catalog_load (self->catalog, NULL))
    ask_modules (self);
  return G_SOURCE_REMOVE;
}

/* Waits until an installation has written all its files. */
static void
type_dir_changed_cb (CsMonitorPool *self)
{
  g_clear_handle_id (&self->reload_id, g_source_remove);
  self->reload_id = g_timeout_add_seconds (RELOAD_DELAY_S, reload_cb, self);
}

static void
watch_type_dir (CsMonitorPool *self)
{
  g_autoptr(GFile) directory = g_file_new_for_path (self->type_dir);

  self->type_monitor = g_file_monitor_directory (directory, G_FILE_MONITOR_NONE, NULL, NULL);
  if (self->type_monitor != NULL)
    g_signal_connect_swapped (self->type_monitor, "changed", G_CALLBACK (type_dir_changed_cb), self);
}

static gboolean
first_turn_cb (gpointer user_data)
{
  CsMonitorPool *self = CS_MONITOR_POOL (user_data);

  cs_pool_check_settled (self);
  cs_pool_check_types (self);
  return G_SOURCE_REMOVE;
}

/*
 * Reads the descriptors, listens, waits for monitors that were there before (reports `attached` and at last `settled`), asks the modules that are not
 * known (signals `type` and at last `types-known`). Done as soon as orders may be given; the engine should wait for `settled` all the same.
 */
static void
start_async (CsMonitors          *monitors,
             GCancellable        *cancellable,
             GAsyncReadyCallback  callback,
             gpointer             user_data)
{
  CsMonitorPool *self = CS_MONITOR_POOL (monitors);
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GError) error = NULL;

  if (make_directories (self, &error))
    self->active = cs_active_record_open (self->run_dir, &error);
  if (self->active == NULL)
    {
      g_task_return_error (task, g_steal_pointer (&error));
      return;
    }
  /* A node without types is a node all the same: it can own groups of none of them. */
  if (!cs_type_catalog_load (self->catalog, &error))
    g_warning (_("No resource types are available on this node: %s"), error->message);
  g_clear_error (&error);
  self->listener = cs_monitor_listener_new (self->run_dir, connected_cb, self, &error);
  if (self->listener == NULL)
    {
      g_task_return_error (task, g_steal_pointer (&error));
      return;
    }
  adopt_known_monitors (self);
  ask_modules (self);
  watch_type_dir (self);
  g_idle_add_full (G_PRIORITY_DEFAULT, first_turn_cb, g_object_ref (self), g_object_unref);
  g_task_return_boolean (task, TRUE);
}

static void
control_async (CsMonitors          *monitors,
               const char          *type_name,
               const char          *resource_id,
               GVariant            *config,
               const char          *verb,
               GVariant            *input,
               guint                timeout_ms,
               GCancellable        *cancellable,
               GAsyncReadyCallback  callback,
               gpointer             user_data)
{
  CsMonitorPool *self = CS_MONITOR_POOL (monitors);
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GVariant) owned_input = g_variant_ref_sink (input);
  g_autoptr(GVariant) owned_config = config != NULL ? g_variant_ref_sink (config) : NULL;
  GError *error = NULL;
  CsPoolMember *member = cs_pool_member_for_call (self, type_name, resource_id, owned_config, &error);

  if (member == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  cs_monitor_control (member->monitor,
                      g_variant_new ("(ss@a{sv}s@a{sv}u)", type_name, resource_id != NULL ? resource_id : "",
                                     config != NULL ? config : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0), verb, owned_input, timeout_ms),
                      timeout_ms, g_steal_pointer (&task));
}

static void
cs_monitor_pool_class_init (CsMonitorPoolClass *class)
{
  CsMonitorsClass *monitors_class = CS_MONITORS_CLASS (class);

  /* Makes the error names known that monitors answer with. */
  cluster_error_quark ();
  G_OBJECT_CLASS (class)->dispose = cs_monitor_pool_dispose;
  G_OBJECT_CLASS (class)->finalize = cs_monitor_pool_finalize;
  monitors_class->start_async = start_async;
  monitors_class->keep = cs_pool_keep;
  monitors_class->give = cs_pool_give;
  monitors_class->control_async = control_async;
  monitors_class->is_real = TRUE;
}

static void
cs_monitor_pool_init (CsMonitorPool *self)
{
  self->limits = default_limits;
  self->members = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_pool_member_free);
  self->routes = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_pool_route_free);
  self->isolated = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->kept = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->deaths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, deaths_free);
  self->again = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_pool_again_free);
}

/**
 * cs_monitor_pool_new:
 * @run_dir: directory of sockets and records that last until the next boot; private to this service
 * @resource_type_dir: where NAME.type files and modules are
 * @use_systemd: monitors are units of systemd; else this process spawns them
 *
 * Returns: (transfer full): a pool that has not been started
 */
CsMonitorPool *
cs_monitor_pool_new (const char *run_dir,
                     const char *resource_type_dir,
                     gboolean    use_systemd)
{
  CsMonitorPool *self = g_object_new (CS_TYPE_MONITOR_POOL, NULL);

  self->run_dir = g_canonicalize_filename (run_dir, NULL);
  self->type_dir = g_canonicalize_filename (resource_type_dir, NULL);
  self->program = g_build_filename (CLUSTER_LIBEXEC_DIR, "cluster-resource-monitor", NULL);
  self->use_systemd = use_systemd;
  self->mount_guard = use_systemd ? cs_mount_guard_new () : NULL;
  self->catalog = cs_type_catalog_new (self->type_dir, self->run_dir);
  return self;
}

/**
 * cs_monitor_pool_set_program:
 * @self: a pool that has not been started
 * @path: the program cluster-resource-monitor, where it is not installed
 *
 * Takes another program for monitors that this process spawns.
 */
void
cs_monitor_pool_set_program (CsMonitorPool *self,
                             const char    *path)
{
  g_free (self->program);
  self->program = g_strdup (path);
}

/**
 * cs_monitor_pool_set_limits:
 * @self: a pool that has not been started
 * @limits: (transfer none): limits; what is 0 stays as it is
 *
 * Changes limits.
 */
void
cs_monitor_pool_set_limits (CsMonitorPool         *self,
                            const CsMonitorLimits *limits)
{
  CsMonitorLimits *own = &self->limits;

  own->attach_timeout_ms = limits->attach_timeout_ms != 0 ? limits->attach_timeout_ms : own->attach_timeout_ms;
  own->start_timeout_ms = limits->start_timeout_ms != 0 ? limits->start_timeout_ms : own->start_timeout_ms;
  own->ping_interval_ms = limits->ping_interval_ms != 0 ? limits->ping_interval_ms : own->ping_interval_ms;
  own->ping_timeout_ms = limits->ping_timeout_ms != 0 ? limits->ping_timeout_ms : own->ping_timeout_ms;
  own->idle_ms = limits->idle_ms != 0 ? limits->idle_ms : own->idle_ms;
  own->crash_limit = limits->crash_limit != 0 ? limits->crash_limit : own->crash_limit;
  own->crash_period_ms = limits->crash_period_ms != 0 ? limits->crash_period_ms : own->crash_period_ms;
  own->again_ms = limits->again_ms != 0 ? limits->again_ms : own->again_ms;
}

/**
 * cs_monitor_pool_get_processes:
 * @self: a pool
 *
 * Returns: (transfer floating): `aa{sv}`, one a monitor: Instance s, Type s (its descriptor), Process u, Active u (resources), Attached b, Protocol u
 */
GVariant *
cs_monitor_pool_get_processes (CsMonitorPool *self)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < self->members->len; i++)
    {
      CsPoolMember *member = g_ptr_array_index (self->members, i);
      GVariantDict dict;

      g_variant_dict_init (&dict, NULL);
      g_variant_dict_insert (&dict, "Instance", "s", cs_monitor_get_instance (member->monitor));
      g_variant_dict_insert (&dict, "Type", "s", cs_monitor_get_descriptor (member->monitor));
      g_variant_dict_insert (&dict, "Process", "u", cs_monitor_get_pid (member->monitor));
      g_variant_dict_insert (&dict, "Active", "u", member->n_active);
      g_variant_dict_insert (&dict, "Attached", "b", cs_monitor_is_attached (member->monitor));
      g_variant_dict_insert (&dict, "Protocol", "u", cs_monitor_get_protocol (member->monitor));
      g_variant_builder_add_value (&builder, g_variant_dict_end (&dict));
    }
  return g_variant_builder_end (&builder);
}

/**
 * cs_monitor_pool_get_process:
 * @self: a pool
 * @resource_id: a resource
 *
 * Returns: number of the process of its monitor, 0 when there is none
 */
guint
cs_monitor_pool_get_process (CsMonitorPool *self,
                             const char    *resource_id)
{
  CsPoolRoute *route = g_hash_table_lookup (self->routes, resource_id);

  return route != NULL ? cs_monitor_get_pid (route->member->monitor) : 0;
}

/**
 * cs_monitor_pool_stop_async:
 * @self: a started pool
 * @cancellable: (nullable): not looked at
 * @callback: called in the thread's default context, when no process is left
 * @user_data: for @callback
 *
 * Ends every monitor by force, with everything in it: for a node that leaves the cluster for good. Take resources offline before. To stop clusterd
 * alone, just drop the pool.
 */
void
cs_monitor_pool_stop_async (CsMonitorPool       *self,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);

  if (self->stopping != NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_BUSY, _("the resource monitors are already being stopped"));
      return;
    }
  cs_pool_ask_no_more (self);
  if (self->members->len == 0)
    {
      g_task_return_boolean (task, TRUE);
      return;
    }
  self->stopping = g_steal_pointer (&task);
  for (guint i = 0; i < self->members->len; i++)
    cs_monitor_end (((CsPoolMember *) g_ptr_array_index (self->members, i))->monitor, _("the resource monitors on this node were stopped"));
}

/**
 * cs_monitor_pool_stop_finish:
 * @self: a pool
 * @result: what the callback got
 * @error: %CLUSTER_ERROR_BUSY: it is being stopped already
 *
 * Returns: whether nothing is left
 */
gboolean
cs_monitor_pool_stop_finish (CsMonitorPool  *self,
                             GAsyncResult   *result,
                             GError        **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
