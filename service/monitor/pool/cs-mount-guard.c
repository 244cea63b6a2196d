/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-bounded-call.h"
#include "cluster-proc-mounts.h"
#include "cs-mount-guard.h"
#include "cs-network-mounts.h"
#include "cs-unit-job.h"

/* The mount table is read this long after a resource changes its state, once for all changes in that time. */
#define SCAN_DELAY_MS 100
#define RETRY_MS 10000
#define JOB_TIMEOUT_MS 60000

struct _CsMountGuard
{
  GHashTable *held;          /* names of the mount units that have been dealt with, without the suffix */
  GCancellable *cancellable; /* cancelled when this is freed */
  guint scan_id;
  guint retry_id;
};

/* The start of one target */
typedef struct
{
  CsMountGuard *guard; /* valid until @cancellable is cancelled */
  GCancellable *cancellable;
  char *name;
} Hold;

static void
hold_free (Hold *hold)
{
  g_object_unref (hold->cancellable);
  g_free (hold->name);
  g_free (hold);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Hold, hold_free)

static void
run_job (const char *method, const char *name, GAsyncReadyCallback callback, gpointer user_data)
{
  g_autofree char *unit = g_strdup_printf ("cluster-mount-order@%s.target", name);

  cs_unit_job_async (method, unit, JOB_TIMEOUT_MS, NULL, callback, user_data);
}

static gboolean
retry_cb (gpointer user_data)
{
  CsMountGuard *self = user_data;

  self->retry_id = 0;
  cs_mount_guard_update (self);
  return G_SOURCE_REMOVE;
}

static void
fail (Hold *hold, const GError *error)
{
  CsMountGuard *self = hold->guard;

  if (g_cancellable_is_cancelled (hold->cancellable))
    return;
  g_warning (_ ("A shutdown may unmount %s.mount before the resources are offline: %s"), hold->name, error->message);
  g_hash_table_remove (self->held, hold->name);
  if (self->retry_id == 0)
    self->retry_id = g_timeout_add (RETRY_MS, retry_cb, self);
}

static void
started_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (Hold) hold = user_data;
  g_autoptr (GError) error = NULL;

  if (!cs_unit_job_finish (result, &error))
    fail (hold, error);
}

/* A mount with a unit file of its own is systemd's. It may be ordered after clusterd, and the target would close a
 * cycle. */
static void
unit_file_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (Hold) hold = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_bounded_call_finish (result, &error);
  const char *state = "generated"; /* from fstab; without any file, systemd answers with an error */

  if (reply != NULL)
    g_variant_get (reply, "(&s)", &state);
  if (cluster_bounded_call_is_transient (error))
    fail (hold, error);
  else if (!g_cancellable_is_cancelled (hold->cancellable) && g_str_equal (state, "generated")
           && g_hash_table_contains (hold->guard->held, hold->name))
    {
      const char *name = hold->name;

      run_job ("StartUnit", name, started_cb, g_steal_pointer (&hold));
    }
}

static void
bus_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (Hold) hold = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GDBusConnection) bus = g_bus_get_finish (result, &error);
  g_autofree char *unit = g_strconcat (hold->name, ".mount", NULL);

  if (bus == NULL)
    fail (hold, error);
  else
    cluster_bounded_call (bus, "org.freedesktop.systemd1", "/org/freedesktop/systemd1",
                          "org.freedesktop.systemd1.Manager", "GetUnitFileState", g_variant_new ("(s)", unit),
                          G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE, JOB_TIMEOUT_MS, NULL, unit_file_cb,
                          g_steal_pointer (&hold));
}

static void
hold_mount (CsMountGuard *self, const char *name)
{
  Hold *hold = g_new0 (Hold, 1);

  hold->guard = self;
  hold->cancellable = g_object_ref (self->cancellable);
  hold->name = g_strdup (name);
  g_bus_get (G_BUS_TYPE_SYSTEM, NULL, bus_cb, hold);
}

static gboolean
scan_cb (gpointer user_data)
{
  CsMountGuard *self = user_data;
  /* The sandbox of clusterd hides some directories, so systemd's own table is better. With hidepid= it is not readable.
   */
  g_autoptr (GPtrArray) mounts = cluster_proc_mounts_read_with_utab ("/proc/1/mountinfo");
  g_autoptr (GPtrArray) fstab = cluster_proc_mounts_read ("/etc/fstab");
  g_autoptr (GHashTable) before = self->held;
  GHashTableIter iter;
  gpointer name;

  self->scan_id = 0;
  if (mounts->len == 0)
    g_ptr_array_extend_and_steal (mounts, cluster_proc_mounts_read_with_utab ("/proc/self/mountinfo"));
  self->held = cs_network_mounts_find (mounts, fstab);
  g_hash_table_iter_init (&iter, self->held);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    if (!g_hash_table_remove (before, name))
      hold_mount (self, name);
  /* A target that is left over does no harm, so the result does not matter. */
  g_hash_table_iter_init (&iter, before);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    run_job ("StopUnit", name, NULL, NULL);
  return G_SOURCE_REMOVE;
}

CsMountGuard *
cs_mount_guard_new (void)
{
  CsMountGuard *self = g_new0 (CsMountGuard, 1);

  self->held = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->cancellable = g_cancellable_new ();
  return self;
}

/**
 * cs_mount_guard_update:
 * @self: the object
 *
 * Reads the mount table soon. Call it when a resource has started or stopped, or was found running.
 */
void
cs_mount_guard_update (CsMountGuard *self)
{
  if (self->scan_id == 0)
    self->scan_id = g_timeout_add (SCAN_DELAY_MS, scan_cb, self);
}

/* The targets stay active, because the resources run on. */
void
cs_mount_guard_free (CsMountGuard *self)
{
  g_cancellable_cancel (self->cancellable);
  g_object_unref (self->cancellable);
  g_clear_handle_id (&self->scan_id, g_source_remove);
  g_clear_handle_id (&self->retry_id, g_source_remove);
  g_hash_table_unref (self->held);
  g_free (self);
}
