/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <stdlib.h>

#include "cs-bus-rule.h"

/* The method table and the files in introspection/ list the same methods. */

typedef struct
{
  const char *interface;
  const char *method;
  const char *arguments;
  CsMethodFlags flags;
  gboolean is_for_peers;
} Row;

static const Row rows[] = {
#define PEER_METHOD(interface, method, arguments, action, flags, ...) { interface, method, arguments, flags, TRUE },
#define OTHER_METHOD(interface, method, arguments, action, flags, ...) { interface, method, arguments, flags, FALSE },
#include "cs-method-table.h"
};

static void
add_methods (GHashTable *methods, const GDBusInterfaceInfo *interface)
{
  for (guint i = 0; interface->methods != NULL && interface->methods[i] != NULL; i++)
    {
      const GDBusMethodInfo *method = interface->methods[i];
      GString *types = g_string_new (NULL);

      for (guint j = 0; method->in_args != NULL && method->in_args[j] != NULL; j++)
        g_string_append (types, method->in_args[j]->signature);
      g_hash_table_insert (methods, g_strconcat (interface->name, ".", method->name, NULL),
                           g_string_free (types, FALSE));
    }
}

/* Returns: "interface.method" → the types of its input arguments */
static GHashTable *
read_methods (void)
{
  GHashTable *methods = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  const char *folder = g_getenv ("CLUSTER_INTROSPECTION_DIR");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name;

  ck_assert_ptr_nonnull (dir);
  while ((name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *xml = NULL;
      g_autoptr (GDBusNodeInfo) node = NULL;

      /* The resource monitors implement their interface; the service only calls it. */
      if (!g_str_has_suffix (name, ".xml") || g_str_equal (name, "org.cluster.ResourceMonitor.xml"))
        continue;
      ck_assert (g_file_get_contents (path, &xml, NULL, NULL));
      node = g_dbus_node_info_new_for_xml (xml, NULL);
      ck_assert_ptr_nonnull (node);
      for (guint i = 0; node->interfaces[i] != NULL; i++)
        add_methods (methods, node->interfaces[i]);
    }
  return methods;
}

START_TEST (every_method_has_exactly_one_row)
{
  g_autoptr (GHashTable) methods = read_methods ();
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GHashTableIter iter;
  gpointer name;

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    ck_assert_msg (g_hash_table_add (seen, g_strconcat (rows[i].interface, ".", rows[i].method, NULL)),
                   "%s.%s has two rows", rows[i].interface, rows[i].method);
  ck_assert_uint_gt (g_hash_table_size (methods), 100);
  g_hash_table_iter_init (&iter, methods);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    ck_assert_msg (g_hash_table_contains (seen, name), "%s has no row in cs-method-table.h", (char *) name);
}
END_TEST

START_TEST (every_row_has_the_arguments_of_its_method)
{
  g_autoptr (GHashTable) methods = read_methods ();

  for (const Row *row = rows; row < rows + G_N_ELEMENTS (rows); row++)
    {
      g_autofree char *name = g_strconcat (row->interface, ".", row->method, NULL);
      const char *declared = g_hash_table_lookup (methods, name);
      gboolean has_options = (row->flags & (CS_METHOD_CHANGES | CS_METHOD_OPTIONS)) != 0;
      g_autofree char *expected =
        g_strdup_printf ("%.*s%s", (int) strlen (row->arguments) - 2, row->arguments + 1, has_options ? "a{sv}" : "");

      if (row->is_for_peers)
        ck_assert_msg (declared == NULL && cs_bus_rule_lookup (row->interface, row->method) == NULL, "%s is on the bus",
                       name);
      else if (!g_str_has_prefix (name, "org.freedesktop.DBus."))
        ck_assert_msg (g_strcmp0 (declared, expected) == 0, "%s takes %s in the table and %s in the XML", name,
                       expected, declared != NULL ? declared : "nothing");
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("method-table");
  TCase *tcase = tcase_create ("rows");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tcase, every_method_has_exactly_one_row);
  tcase_add_test (tcase, every_row_has_the_arguments_of_its_method);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
