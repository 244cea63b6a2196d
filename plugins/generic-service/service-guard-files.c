/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-guard.h"
#include "service-bus.h"
#include "service-enable.h"
#include "service-guard-files.h"
#include "service-survey.h"

/* The guards on the disk. cluster-guard-generator gives systemd a copy of UNITS, and the package's postrm applies
 * AFTERWARDS. */

#define UNITS CLUSTER_GUARD_DIRECTORY "/units"
/* Drop-ins are read in the order of their names, and an empty condition in a later one would cancel the guard. */
#define GUARD "zz-cluster-guard.conf"
/* Nothing starts this target. Its links make `systemctl is-enabled` succeed, without which Debian's packages leave a
 * service stopped after its upgrade. */
#define LISTED UNITS "/cluster-guard.target.wants"
#define AFTERWARDS CLUSTER_GUARD_DIRECTORY "/afterwards"
#define RESTORED CLUSTER_GUARD_DIRECTORY "/enable"
#define STORAGE "cluster-storage.conf"
#define SITE_UNITS "/etc/systemd/system"
/* It exists from the first change until systemd has read them. */
#define STALE CLUSTER_GUARD_DIRECTORY "/stale"

static void
guard_free (gpointer data)
{
  ServiceGuard *guard = data;

  g_ptr_array_unref (guard->permits);
  g_ptr_array_unref (guard->exceptions);
  g_ptr_array_unref (guard->storage);
  g_free (guard);
}

static gboolean
fail (const char *path, GError **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("cannot write %s: %s"), path, g_strerror (errno));
  return FALSE;
}

static char *
build_drop_in (const char *top, const char *unit, const char *name)
{
  return g_strconcat (top, "/", unit, ".d/", name, NULL);
}

static gboolean
has_text (const char *path, const char *text)
{
  g_autofree char *present = NULL;

  g_file_get_contents (path, &present, NULL, NULL);
  return g_strcmp0 (present, text) == 0;
}

/* A @text of NULL removes the file, and its directory if that is empty then. */
static gboolean
put (const char *path, const char *text, GError **error)
{
  g_autofree char *folder = g_path_get_dirname (path);

  if (has_text (path, text))
    return TRUE;
  if (text == NULL ? g_unlink (path) != 0 : g_mkdir_with_parents (folder, 0755) != 0)
    return fail (path, error);
  if (text == NULL)
    g_rmdir (folder);
  return text == NULL
         || g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                      0644, error);
}

static gboolean
put_for_systemd (const char *path, const char *text, GError **error)
{
  return has_text (path, text) || (put (STALE, "", error) && put (path, text, error));
}

static gboolean
set_listed (const char *unit, gboolean is_listed, GError **error)
{
  g_autofree char *path = g_build_filename (LISTED, unit, NULL), *target = g_build_filename ("..", unit, NULL);

  if (g_file_test (path, G_FILE_TEST_IS_SYMLINK) == is_listed)
    return TRUE;
  if (!put (STALE, "", error))
    return FALSE;
  if (is_listed ? g_mkdir_with_parents (LISTED, 0755) != 0 || symlink (target, path) != 0 : g_unlink (path) != 0)
    return fail (path, error);
  return TRUE;
}

static char *
format_guard (const ServiceGuard *guard, const char *permits)
{
  GString *text;

  if (guard->permits->len == 0)
    return NULL;
  text = g_string_new ("# Cluster Server lets this unit start only where its group runs, and in maintenance mode.\n");
  g_string_append_printf (text,
                          "# If the cluster does not work, this lifts all guards until the next boot: touch %s/%s\n",
                          permits, CLUSTER_GUARD_ALL);
  g_string_append_printf (text, "[Unit]\nConditionPathExistsGlob=%s/{%s", permits, CLUSTER_GUARD_ALL);
  for (guint i = 0; i < guard->permits->len; i++)
    g_string_append_printf (text, ",%s", (char *) guard->permits->pdata[i]);
  g_string_append (text, "}\n");
  for (guint i = 0; i < guard->exceptions->len; i++)
    g_string_append_printf (text, "ConditionPathExists=!%s/%s\n", permits, (char *) guard->exceptions->pdata[i]);
  return g_string_free (text, FALSE);
}

/* A condition takes the rest of its line. systemd.syntax(7) has no way to write a line break there, or to end it with
 * a blank or a backslash, so a slash follows each path. */
static char *
format_storage (const ServiceGuard *guard)
{
  GString *text;

  if (guard->storage->len == 0)
    return NULL;
  text =
    g_string_new ("# This unit has left Cluster Server. It starts only while the storage with its data is mounted.\n"
                  "# If you have moved the data, delete this file and run: systemctl daemon-reload\n"
                  "[Unit]\n"
                  "After=local-fs.target remote-fs.target\n");
  for (guint i = 0; i < guard->storage->len; i++)
    {
      g_autoptr (GString) path = g_string_new (guard->storage->pdata[i]);

      g_string_replace (path, "%", "%%", 0);
      g_string_append_printf (text, "ConditionPathIsMountPoint=%s/\n", g_strdelimit (path->str, "\r\n", '?'));
    }
  return g_string_free (text, FALSE);
}

static gboolean
install (const char *unit, const ServiceGuard *guard, const char *permits, GError **error)
{
  g_autofree char *drop_in = build_drop_in (UNITS, unit, GUARD), *text = format_guard (guard, permits);
  g_autofree char *later = build_drop_in (AFTERWARDS, unit, STORAGE), *storage = format_storage (guard);
  g_autofree char *earlier = build_drop_in (SITE_UNITS, unit, STORAGE);
  g_autofree char *restored = g_build_filename (RESTORED, unit, NULL);

  return put_for_systemd (drop_in, text, error) && set_listed (unit, guard->is_listed, error)
         && put (later, storage, error) && put (restored, guard->is_restored ? "" : NULL, error)
         && put_for_systemd (earlier, NULL, error);
}

/* The guard goes last, so that the unit never starts without its storage. */
static gboolean
release (const char *unit, GError **error)
{
  g_autofree char *drop_in = build_drop_in (UNITS, unit, GUARD), *later = build_drop_in (AFTERWARDS, unit, STORAGE);
  g_autofree char *lasting = build_drop_in (SITE_UNITS, unit, STORAGE);
  g_autofree char *restored = g_build_filename (RESTORED, unit, NULL), *storage = NULL;

  if (g_file_get_contents (later, &storage, NULL, NULL) && !put_for_systemd (lasting, storage, error))
    return FALSE;
  if (g_file_test (restored, G_FILE_TEST_EXISTS) && !(put (STALE, "", error) && service_enable (unit, error)))
    return FALSE;
  return put (restored, NULL, error) && put (later, NULL, error) && set_listed (unit, FALSE, error)
         && put_for_systemd (drop_in, NULL, error);
}

static void
add_units (const char *folder, const char *suffix, GPtrArray *units)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    if (g_str_has_suffix (name, suffix))
      g_ptr_array_add (units, g_strndup (name, strlen (name) - strlen (suffix)));
}

static gboolean
reload (GError **error)
{
  g_autoptr (GVariant) reply = NULL;

  if (!g_file_test (STALE, G_FILE_TEST_EXISTS))
    return TRUE;
  reply = service_bus_call (NULL, NULL, "Reload", NULL, NULL, error);
  g_rmdir (LISTED);
  g_rmdir (UNITS);
  g_rmdir (AFTERWARDS);
  return reply != NULL && put (STALE, NULL, error);
}

/* Returns an empty table of ServiceGuard by the name of the unit. */
GHashTable *
service_guard_table_new (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, guard_free);
}

/* Returns the guard of @unit, which is new unless @guards has one. */
ServiceGuard *
service_guard_table_add (GHashTable *guards, const char *unit)
{
  ServiceGuard *guard = g_hash_table_lookup (guards, unit);

  if (guard != NULL)
    return guard;
  guard = g_new (ServiceGuard, 1);
  *guard = (ServiceGuard){ service_set_new (), service_set_new (), service_set_new () };
  g_hash_table_insert (guards, g_strdup (unit), guard);
  return guard;
}

gboolean
service_guard_files_exist (const char *unit)
{
  g_autofree char *path = build_drop_in (UNITS, unit, GUARD);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

/* Makes @guards the only guards of this node, and reloads systemd if that changes a unit. @permits is the folder of the
 * names in them. One unit's error does not hold up the others. Blocks. */
gboolean
service_guard_files_write (GHashTable *guards, const char *permits, GError **error)
{
  g_autoptr (GPtrArray) present = g_ptr_array_new_with_free_func (g_free);
  gboolean is_done = TRUE;
  GHashTableIter iter;
  gpointer unit, guard;

  for (g_hash_table_iter_init (&iter, guards); g_hash_table_iter_next (&iter, &unit, &guard);)
    is_done &= install (unit, guard, permits, is_done ? error : NULL);
  add_units (UNITS, ".d", present);
  add_units (AFTERWARDS, ".d", present);
  add_units (LISTED, "", present);
  add_units (RESTORED, "", present);
  for (guint i = 0; i < present->len; i++)
    if (!g_hash_table_contains (guards, present->pdata[i]))
      is_done &= release (present->pdata[i], is_done ? error : NULL);
  return reload (is_done ? error : NULL) && is_done;
}
