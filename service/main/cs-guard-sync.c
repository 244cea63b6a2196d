/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <unistd.h>

#include "cluster-guard.h"
#include "cs-guard-sync.h"
#include "cs-unit-guards.h"

/* A module writes the guards, because that needs root and a reload of systemd. The files that lift a guard for a while
 * are written here, so that they exist when the command that caused them returns. */

#define MODULE_TYPE "generic-service"
#define CALL_TIMEOUT_MS 120000
#define RETRY_S 3
#define REFRESH_S 60
/* dpkg has this file while it installs packages. */
#define DPKG_AT_WORK "/var/lib/dpkg/updates/tmp.i"

struct _CsGuardSync
{
  CsEngine *engine;
  CsMonitors *monitors;
  char *directory;
  GCancellable *cancellable;
  GVariant *wanted;      /* (nullable): the latest list */
  GVariant *sent;        /* (nullable): the list of the last call */
  GVariant *directories; /* (nullable): those of the volumes that this node may hold */
  GHashTable *guarded;   /* the IDs that may have a guard */
  gboolean is_calling;
  gboolean has_booted; /* no start that the boot has ordered is waiting */
  guint failures;
  guint update_id;
  guint repeat_id;
};

static void send_list (CsGuardSync *self);

static char *
build_path (CsGuardSync *self, const char *id, const char *suffix)
{
  return g_strconcat (self->directory, "/", id, suffix, NULL);
}

/* @is_for_people: only a person may start the unit, not the upgrade of its package. */
static void
set_open (CsGuardSync *self, const char *id, gboolean is_open, gboolean is_for_people)
{
  g_autofree char *opening = build_path (self, id, CLUSTER_GUARD_OPEN);
  g_autofree char *exception = build_path (self, id, CLUSTER_GUARD_UNLESS);
  gboolean is_limited = is_for_people && (symlink (DPKG_AT_WORK, exception) == 0 || errno == EEXIST);

  if (is_open && is_limited == is_for_people)
    g_file_set_contents_full (opening, "", 0, G_FILE_SET_CONTENTS_NONE, 0644, NULL);
  else
    g_unlink (opening);
  if (!is_for_people)
    g_unlink (exception);
}

static gboolean
has_permit (CsGuardSync *self, GVariant *entry)
{
  g_autofree const char **parts = NULL;
  gboolean is_found = FALSE;

  g_variant_lookup (entry, "parts", "^a&s", &parts);
  for (guint i = 0; parts[i] != NULL && !is_found; i++)
    {
      g_autofree char *path = build_path (self, parts[i], "");

      is_found = g_file_test (path, G_FILE_TEST_EXISTS);
    }
  return is_found;
}

/* Opens the guards of the resources that are in a person's hands, and those that are about to be removed. */
static void
open_guards (CsGuardSync *self)
{
  g_autoptr (GHashTable) listed = g_hash_table_new (g_str_hash, g_str_equal);
  GHashTableIter ids;
  const char *id;

  for (gsize i = 0; i < g_variant_n_children (self->wanted); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (self->wanted, i);
      gboolean is_open = FALSE;

      g_variant_lookup (entry, "id", "&s", &id);
      g_variant_lookup (entry, "by-hand", "b", &is_open);
      g_hash_table_add (listed, (gpointer) id);
      g_hash_table_add (self->guarded, g_strdup (id));
      /* Until then, the files of an earlier clusterd hold. */
      if (is_open && !self->has_booted)
        continue;
      is_open = is_open && !has_permit (self, entry);
      set_open (self, id, is_open, is_open);
    }
  for (g_hash_table_iter_init (&ids, self->guarded); g_hash_table_iter_next (&ids, (gpointer *) &id, NULL);)
    if (!g_hash_table_contains (listed, id))
      set_open (self, id, TRUE, FALSE);
}

/* The module has removed all guards that are not in the latest list. */
static void
forget_removed (CsGuardSync *self)
{
  g_autoptr (GHashTable) removed = g_steal_pointer (&self->guarded);
  GHashTableIter ids;
  const char *id;

  self->guarded = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  open_guards (self);
  for (g_hash_table_iter_init (&ids, removed); g_hash_table_iter_next (&ids, (gpointer *) &id, NULL);)
    if (!g_hash_table_contains (self->guarded, id))
      set_open (self, id, FALSE, FALSE);
}

static gboolean
repeat_cb (gpointer user_data)
{
  CsGuardSync *self = user_data;

  self->repeat_id = 0;
  send_list (self);
  return G_SOURCE_REMOVE;
}

static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GCancellable) cancellable = user_data;
  CsGuardSync *self = g_object_get_data (G_OBJECT (cancellable), "sync");
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);
  gboolean is_starting = FALSE, is_incomplete = TRUE;
  guint refresh_s;

  if (g_cancellable_is_cancelled (cancellable))
    return;
  self->is_calling = FALSE;
  if (output == NULL && self->failures == 0 && g_variant_n_children (self->sent) > 0)
    g_message (_ ("Cannot update the start guards of units: %s"), error->message);
  if (output != NULL)
    {
      g_variant_lookup (output, "starting", "b", &is_starting);
      g_variant_lookup (output, "incomplete", "b", &is_incomplete);
      self->has_booted |= !is_starting;
    }
  self->failures = is_incomplete || !self->has_booted ? self->failures + 1 : 0;
  if (self->sent != self->wanted)
    {
      send_list (self);
      return;
    }
  if (output != NULL)
    forget_removed (self);
  /* A unit can gain a socket or a part at any time. */
  refresh_s = MAX (REFRESH_S, g_variant_n_children (self->sent));
  if (self->failures > 0 || g_variant_n_children (self->sent) > 0 || g_variant_n_children (self->directories) > 0
      || g_file_test (CLUSTER_GUARD_LOCKS, G_FILE_TEST_EXISTS))
    self->repeat_id = g_timeout_add_seconds (self->failures > 0 ? MIN (self->failures * RETRY_S, refresh_s) : refresh_s,
                                             repeat_cb, self);
}

static void
call_module (CsMonitors *monitors, GVariant *list, const char *directory, GAsyncReadyCallback callback, gpointer data)
{
  g_autoptr (GVariant) input =
    g_variant_ref_sink (g_variant_new_parsed ("{'resources': %v, 'permits': <%s>}", list, directory));

  cs_monitors_control_async (monitors, MODULE_TYPE, NULL, NULL, CLUSTER_GUARD_VERB, input, CALL_TIMEOUT_MS, NULL,
                             callback, data);
}

static void
locked_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);

  if (output == NULL)
    g_message (_ ("Cannot update the locks of replicated directories: %s"), error->message);
}

/* The types that have locked directories unlock those that are not among @directories. */
static void
send_directories (CsMonitors *monitors, GVariant *directories)
{
  g_autoptr (GVariant) input = g_variant_ref_sink (g_variant_new_parsed ("{'Directories': %v}", directories));
  g_autoptr (GDir) types = g_dir_open (CLUSTER_GUARD_LOCKS, 0, NULL);
  const char *type;

  while (types != NULL && (type = g_dir_read_name (types)) != NULL)
    cs_monitors_control_async (monitors, type, NULL, NULL, CLUSTER_GUARD_VERB, input, CALL_TIMEOUT_MS, NULL, locked_cb,
                               NULL);
}

static void
send_list (CsGuardSync *self)
{
  send_directories (self->monitors, self->directories);
  if (self->is_calling)
    return;
  self->is_calling = TRUE;
  g_clear_handle_id (&self->repeat_id, g_source_remove);
  g_clear_pointer (&self->sent, g_variant_unref);
  self->sent = g_variant_ref (self->wanted);
  call_module (self->monitors, self->sent, self->directory, answered_cb, g_object_ref (self->cancellable));
}

static gboolean
update_cb (gpointer user_data)
{
  CsGuardSync *self = user_data;
  g_autoptr (GVariant) list = g_variant_ref_sink (cs_unit_guards_list (self->engine));
  g_autoptr (GVariant) directories = g_variant_ref_sink (cs_unit_guards_list_directories (self->engine));
  gboolean is_new;

  self->update_id = 0;
  g_variant_get_data (list); /* its strings are borrowed */
  is_new =
    self->wanted == NULL || !g_variant_equal (list, self->wanted) || !g_variant_equal (directories, self->directories);
  if (!is_new)
    return G_SOURCE_REMOVE;
  g_clear_pointer (&self->wanted, g_variant_unref);
  self->wanted = g_steal_pointer (&list);
  g_clear_pointer (&self->directories, g_variant_unref);
  self->directories = g_steal_pointer (&directories);
  self->failures = 0;
  open_guards (self);
  send_list (self);
  return G_SOURCE_REMOVE;
}

static void
released_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);

  if (output == NULL)
    g_warning (_ ("Cannot update the start guards of units: %s"), error->message);
}

static void
started_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  if (!cs_monitors_start_finish (CS_MONITORS (source), result, NULL))
    return;
  call_module (CS_MONITORS (source), g_variant_new ("aa{sv}", NULL), "/", released_cb, NULL);
  send_directories (CS_MONITORS (source), g_variant_new_strv (NULL, 0));
}

CsGuardSync *
cs_guard_sync_new (CsEngine *engine, CsMonitors *monitors, const char *run_dir)
{
  CsGuardSync *self = g_new (CsGuardSync, 1);

  *self = (CsGuardSync){
    .engine = engine,
    .monitors = g_object_ref (monitors),
    .directory = g_build_filename (run_dir, CLUSTER_GUARD_PERMITS, NULL),
    .cancellable = g_cancellable_new (),
    .guarded = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
  };
  g_object_set_data (G_OBJECT (self->cancellable), "sync", self);
  return self;
}

/* The guards stay as they are. */
void
cs_guard_sync_free (CsGuardSync *self)
{
  g_cancellable_cancel (self->cancellable);
  g_object_unref (self->cancellable);
  g_clear_handle_id (&self->update_id, g_source_remove);
  g_clear_handle_id (&self->repeat_id, g_source_remove);
  g_clear_pointer (&self->wanted, g_variant_unref);
  g_clear_pointer (&self->sent, g_variant_unref);
  g_clear_pointer (&self->directories, g_variant_unref);
  g_hash_table_unref (self->guarded);
  g_object_unref (self->monitors);
  g_free (self->directory);
  g_free (self);
}

/* Call it after each change of the model, once that has caught up with the cluster: a missing resource loses its guard.
 */
void
cs_guard_sync_update (CsGuardSync *self)
{
  /* A long list takes longer to build, so it is built less often. */
  if (self->update_id == 0)
    self->update_id =
      g_timeout_add (self->wanted != NULL ? g_variant_n_children (self->wanted) / 2 : 0, update_cb, self);
}

/* For a machine that belongs to no cluster. Starts @monitors. */
void
cs_guard_sync_release_all (CsMonitors *monitors)
{
  cs_monitors_start_async (monitors, NULL, started_cb, NULL);
}
