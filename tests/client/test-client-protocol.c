/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-cache.h"
#include "cluster-database-key.h"

#define GROUP(id) "objectpath '/org/cluster/group/" id "': {'org.cluster.Group': @a{sv} {}, 'org.example.Other': {}}"

/* An object is its id. The owner of the cache is a log of the callbacks. */
static gpointer
create (gpointer log, const ClusterKindInfo *kind, const char *path, GVariant *properties)
{
  return g_ref_string_new (path + strlen (kind->path));
}

static void
update (gpointer log, gpointer object, GVariant *properties, gboolean is_complete)
{
  g_string_append_printf (log, "%c%s ", is_complete ? '=' : '~', (char *) object);
}

static void
added (gpointer log, GPtrArray *const *objects)
{
  for (guint i = 0; i < objects[CLUSTER_KIND_GROUP]->len; i++)
    g_string_append_printf (log, "+%s ", (char *) objects[CLUSTER_KIND_GROUP]->pdata[i]);
}

static void
removed (gpointer log, ClusterKind kind, gpointer object)
{
  g_string_append_printf (log, "-%s ", (char *) object);
}

static gpointer
ref (gpointer object)
{
  return g_ref_string_acquire (object);
}

static const ClusterCacheFuncs funcs = {
  create, update, added, NULL, removed, ref, (GDestroyNotify) g_ref_string_release
};

static void
send_signal (ClusterCache *cache, const char *interface, const char *name, const char *text)
{
  g_autoptr (GVariant) parameters = g_variant_parse (NULL, text, NULL, NULL, NULL);

  cluster_cache_take_signal (cache, "/org/cluster/group/b", interface, name, parameters);
}

START_TEST (cache_follows_lists_and_signals)
{
  g_autoptr (GString) log = g_string_new (NULL);
  g_autoptr (GVariant) first = g_variant_parse (NULL, "{" GROUP ("a") "}", NULL, NULL, NULL);
  g_autoptr (GVariant) both = g_variant_parse (NULL, "{" GROUP ("a") ", " GROUP ("b") "}", NULL, NULL, NULL);
  g_autoptr (GVariant) later = g_variant_parse (NULL, "{" GROUP ("b") ", " GROUP ("c") "}", NULL, NULL, NULL);
  ClusterCache *cache = cluster_cache_new (&funcs, log);

  cluster_cache_fill (cache, first);
  cluster_cache_fill (cache, both);
  ck_assert_str_eq (log->str, "+a +b ");
  cluster_cache_load (cache, later);
  ck_assert_str_eq (log->str, "+a +b =b -a +c ");

  g_string_truncate (log, 0);
  send_signal (cache, "org.freedesktop.DBus.Properties", "PropertiesChanged",
               "('org.cluster.Group', {'Name': <'x'>}, @as [])");
  send_signal (cache, "org.freedesktop.DBus.Properties", "PropertiesChanged", "('wrong type',)");
  send_signal (cache, "org.freedesktop.DBus.ObjectManager", "InterfacesRemoved",
               "(objectpath '/org/cluster/group/c', ['org.cluster.Group'])");
  ck_assert_str_eq (log->str, "~b -c ");
  ck_assert_ptr_null (cluster_cache_lookup (cache, CLUSTER_KIND_GROUP, "/org/cluster/group/c"));
  cluster_cache_free (cache);
}
END_TEST

START_TEST (keys_name_objects_and_properties)
{
  static const struct
  {
    const char *key;
    const char *parts;
    gboolean is_internal;
  } cases[] = {
    { "/groups/g1/Priority", "group g1 Priority", FALSE },
    { "/groups/g1/Owner", "group g1 Owner", TRUE },
    { "/resources/r1/private/Owner", "resource r1 private/Owner", FALSE },
    { "/fence-devices/f1/Revised", "fence f1 Revised", TRUE },
    { "/cluster/Name", "cluster  Name", FALSE },
    { "/applications/shop/Revised", "", FALSE },
    { "/names/group/web", "", TRUE },
    { "/groups/g1", "", FALSE },
    { "/", "", FALSE },
    { "", "", FALSE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *id = NULL;
      const char *property = NULL;
      const ClusterKindInfo *kind = cluster_database_key_parse (cases[i].key, &id, &property);
      g_autofree char *parts = kind != NULL ? g_strjoin (" ", kind->noun, id, property, NULL) : g_strdup ("");

      ck_assert_str_eq (parts, cases[i].parts);
      ck_assert_int_eq (cluster_database_key_is_internal (cases[i].key), cases[i].is_internal);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("client-protocol");
  TCase *tests = tcase_create ("protocol");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (tests, cache_follows_lists_and_signals);
  tcase_add_test (tests, keys_name_objects_and_properties);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
