/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-comparison.h"
#include "cluster-error.h"
#include "cluster-snapshot.h"

/* A cluster in a file: what is written is what is read, what is no snapshot is refused, and what differs is found. */

#define GROUP "/org/cluster/group/1"

static const char group[] =
  "{objectpath '" GROUP "': {'org.cluster.Group': {'Name': <'web'>, 'State': <'online'>, 'Revision': <uint64 7>, 'PrivateProperties': <{'ticket': <'4711'>}>}}}";

static GVariant *
parse (const char *type,
       const char *text)
{
  g_autoptr(GError) error = NULL;
  GVariant *value = g_variant_parse (G_VARIANT_TYPE (type), text, NULL, NULL, &error);

  ck_assert_msg (value != NULL, "%s: %s", text, error != NULL ? error->message : "");
  return value;
}

static ClusterSnapshot *
make (const char *objects)
{
  g_autoptr(GVariant) own = parse ("a{oa{sa{sv}}}", objects), events = parse ("aa{sv}", "[{'id': <uint64 1>, 'message': <'it failed'>}]");

  return cluster_snapshot_new (1000, own, events, "[group web]\n");
}

START_TEST (it_is_read_as_it_was_written)
{
  g_autofree char *folder = g_dir_make_tmp ("snapshot-XXXXXX", NULL), *path = g_build_filename (folder, "a" CLUSTER_SNAPSHOT_SUFFIX, NULL);
  g_autoptr(ClusterSnapshot) written = make (group), read = NULL;
  g_autoptr(GFile) file = g_file_new_for_path (path);
  g_autoptr(GError) error = NULL;
  struct stat status;

  /* What was there may have been for everybody. */
  ck_assert (g_file_set_contents (path, "old", -1, NULL) && g_chmod (path, 0644) == 0);
  ck_assert_msg (cluster_snapshot_write (written, file, NULL, &error), "%s", error != NULL ? error->message : "");
  ck_assert_int_eq (stat (path, &status), 0);
  ck_assert_uint_eq (status.st_mode & 077, 0);
  read = cluster_snapshot_read (path, &error);
  ck_assert_msg (read != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_uint_eq (read->time_us, 1000);
  ck_assert (g_variant_equal (read->objects, written->objects));
  ck_assert (g_variant_equal (read->events, written->events));
  ck_assert_str_eq (read->configuration, "[group web]\n");
  g_unlink (path);
  g_rmdir (folder);
}
END_TEST

START_TEST (an_old_snapshot_without_quorum_has_unreachable_nodes)
{
  const char *form = "{objectpath '/org/cluster/Cluster': {'org.cluster.Quorum': {'Quorate': <%s>}},"
                     " '/org/cluster/node/1': {'org.cluster.Node': {'State': <'up'>}},"
                     " '/org/cluster/node/2': {'org.cluster.Node': {'State': <'down'>}},"
                     " '/org/cluster/node/3': {'org.cluster.Node': {'State': <'down'>, 'Unreachable': <false>}}}";
  g_autoptr(GString) objects = g_string_new (form);
  g_autoptr(ClusterSnapshot) old = NULL, read = NULL;
  g_autofree char *text = NULL;

  g_string_replace (objects, "%s", _i ? "true" : "false", 1);
  old = make (objects->str);
  text = cluster_snapshot_print (old);
  read = cluster_snapshot_new_parsed (text, strlen (text), NULL);
  for (guint i = 1; i <= 3; i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", i);
      g_autoptr(GVariant) interfaces = g_variant_lookup_value (read->objects, path, NULL);
      g_autoptr(GVariant) node = g_variant_lookup_value (interfaces, "org.cluster.Node", NULL);
      gboolean is_unreachable = FALSE;

      ck_assert (g_variant_lookup (node, "State", "&s", NULL));
      g_variant_lookup (node, "Unreachable", "b", &is_unreachable);
      ck_assert_int_eq (is_unreachable, i == 2 && !_i);
    }
}
END_TEST

START_TEST (it_keeps_what_belongs_there)
{
  g_autoptr(ClusterSnapshot) self = make (
    "{objectpath '" GROUP "': {'org.freedesktop.DBus.Properties': @a{sv} {}, 'org.cluster.Group': {'Name': <uint32 5>, 'State': <'online'>, 'Tomorrow': <1>}},"
    " '/org/cluster/job/1': {'org.cluster.Job': {'Kind': <'move'>}}, '/org/cluster/Setup': {'org.cluster.Setup': {'State': <'running'>}}}");
  /* A value of another type than the contract's goes; a property that only a newer version knows stays. */
  g_autoptr(GVariant) expected = parse ("a{oa{sa{sv}}}", "{'" GROUP "': {'org.cluster.Group': {'State': <'online'>, 'Tomorrow': <1>}}}");

  ck_assert (g_variant_equal (self->objects, expected));
}
END_TEST

START_TEST (what_is_no_snapshot_is_refused)
{
  static const struct { const char *text; gsize length; int code; } files[] = {
    { "", 0, CLUSTER_ERROR_INVALID_ARGUMENT },
    { "nonsense", 8, CLUSTER_ERROR_INVALID_ARGUMENT },
    { "{'a': <'\xff'>}", 12, CLUSTER_ERROR_INVALID_ARGUMENT },
    { "{'format': <uint32 1>}", 22, CLUSTER_ERROR_INVALID_ARGUMENT },
    { "{'format': <uint32 2>}", 22, CLUSTER_ERROR_INCOMPATIBLE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autoptr(GError) error = NULL;

      ck_assert_ptr_null (cluster_snapshot_new_parsed (files[i].text, files[i].length, &error));
      ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, files[i].code), "%u: %s", i, error->message);
    }
}
END_TEST

/* Whatever is cut off at its end is told from a whole one. */
START_TEST (a_part_is_no_snapshot)
{
  g_autoptr(ClusterSnapshot) self = make (group);
  g_autofree char *text = cluster_snapshot_print (self);

  for (gsize length = strlen (text); length > 0; length--)
    {
      g_autoptr(ClusterSnapshot) part = cluster_snapshot_new_parsed (text, length, NULL);

      ck_assert_msg ((part != NULL) == (length == strlen (text)), "%zu of %zu bytes", length, strlen (text));
    }
}
END_TEST

static char *
compare (const char *before,
         const char *after)
{
  g_autoptr(GVariant) one = parse ("a{oa{sa{sv}}}", before), other = parse ("a{oa{sa{sv}}}", after);
  g_autoptr(GPtrArray) changes = cluster_comparison_make (one, other);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < changes->len; i++)
    {
      const ClusterObjectChange *change = changes->pdata[i];

      g_string_append_printf (text, "%s%s%s;", change->is_new ? "+" : change->is_gone ? "-" : "", strrchr (change->interface, '.') + 1, strrchr (change->path, '/'));
      for (guint j = 0; j < change->values->len; j++)
        {
          const ClusterValueChange *value = change->values->pdata[j];
          g_autofree char *old = value->before != NULL ? g_variant_print (value->before, FALSE) : g_strdup ("none");
          g_autofree char *new = value->after != NULL ? g_variant_print (value->after, FALSE) : g_strdup ("none");

          g_string_append_printf (text, " %s%s %s %s;", value->is_private ? "private " : "", value->name, old, new);
        }
    }
  return g_string_free (text, FALSE);
}

START_TEST (differences_are_found)
{
  static const struct { const char *after; const char *expected; } cases[] = {
    { group, "" },
    /* The same, read at another revision. */
    { "{'" GROUP "': {'org.cluster.Group': {'Name': <'web'>, 'State': <'online'>, 'Revision': <uint64 8>, 'PrivateProperties': <{'ticket': <'4711'>}>}}}", "" },
    /* Another order, and one property that is not known. */
    { "{'" GROUP "': {'org.cluster.Group': {'State': <'failed'>, 'Name': <'web'>}}}", "Group/1; State 'online' 'failed';" },
    { "{'" GROUP "': {'org.cluster.Group': {'PrivateProperties': <{'ticket': <'1'>, 'owner': <'anna'>}>}}}",
      "Group/1; private ticket '4711' '1'; private owner none 'anna';" },
    { "{'" GROUP "': {'org.cluster.Group': {'PrivateProperties': <@a{sv} {}>}}}", "Group/1; private ticket '4711' none;" },
    /* Nodes come before groups. */
    { "{'/org/cluster/group/2': {'org.cluster.Group': {'Name': <'sql'>}}, '/org/cluster/node/1': {'org.cluster.Node': {'Name': <'a'>}}}",
      "+Node/1;+Group/2;-Group/1;" },
    { "{'" GROUP "': {'org.cluster.Job': {'Name': <'web'>}}}", "-Group/1;" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = compare (group, cases[i].after);

      ck_assert_str_eq (text, cases[i].expected);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("snapshot");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (all, it_is_read_as_it_was_written);
  tcase_add_loop_test (all, an_old_snapshot_without_quorum_has_unreachable_nodes, 0, 2);
  tcase_add_test (all, it_keeps_what_belongs_there);
  tcase_add_test (all, what_is_no_snapshot_is_refused);
  tcase_add_test (all, a_part_is_no_snapshot);
  tcase_add_test (all, differences_are_found);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
