/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-resource-attributes.h"
#include "replica-relay.h"
#include "replica-seal.h"

/* Two instances share the attributes below. A fake resource is the name of its node. */

static GHashTable *attributes; /* name -> node -> value */
static guint64 position;
static gboolean is_disconnected;

gboolean
replica_instance_load_record (ReplicaInstance *self, GError **error)
{
  return TRUE;
}

gboolean
replica_seal_obey (ReplicaInstance *self)
{
  return is_disconnected;
}

char *
replica_instance_name_attribute (ReplicaInstance *self, const char *suffix)
{
  return g_strdup (suffix);
}

char **
cluster_resource_dup_nodes (ClusterResource *resource, ClusterNodeSet set)
{
  return g_strsplit ("n2 n3", " ", -1);
}

static GHashTable *
get_values (const char *name)
{
  if (!g_hash_table_contains (attributes, name))
    g_hash_table_insert (attributes, g_strdup (name), g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free));
  return g_hash_table_lookup (attributes, name);
}

gboolean
cluster_resource_set_attribute (ClusterResource *resource,
                                const char *node,
                                const char *name,
                                const char *value,
                                ClusterAttributeLifetime lifetime,
                                GError **error)
{
  if (value != NULL)
    g_hash_table_insert (get_values (name), resource, g_strdup (value));
  else
    g_hash_table_remove (get_values (name), resource);
  return TRUE;
}

static void
copy_value (gpointer node, gpointer value, gpointer copy)
{
  g_hash_table_insert (copy, node, g_strdup (value));
}

GHashTable *
cluster_resource_list_attribute (ClusterResource *resource, const char *name, GError **error)
{
  GHashTable *copy = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);

  g_hash_table_foreach (get_values (name), copy_value, copy);
  return copy;
}

static gboolean
read_server (ReplicaServer *server, const char *node, ReplicaReading *reading, GError **error)
{
  *reading = (ReplicaReading){ .has_position = TRUE, .position = position, .replayed = 3, .history = "it's 7" };
  return TRUE;
}

START_TEST (only_a_position_read_during_this_election_counts)
{
  static const ReplicaDriver driver = { .read = read_server };
  char n2[] = "n2", n3[] = "n3";
  ReplicaServer hidden = { .driver = &driver, .resource = (gpointer) n2, .process = (gpointer) n2 };
  ReplicaServer open = { .driver = &driver, .resource = (gpointer) n3 };
  ReplicaInstance replica = { .server = &hidden, .node = n2 }, candidate = { .server = &open, .node = n3 };
  ReplicaReading reading;

  attributes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_hash_table_unref);
  ck_assert (!replica_relay_ask (&candidate, n2, &reading));
  ck_assert_uint_eq (g_hash_table_size (get_values ("question")), 0);
  /* The second election finds the answer of the first. */
  for (position = G_MAXUINT64 - 2; position < G_MAXUINT64; position++)
    {
      replica_relay_begin (&candidate);
      ck_assert (!replica_relay_ask (&candidate, n2, &reading));
      is_disconnected = FALSE;
      replica_relay_answer (&replica);
      ck_assert (!replica_relay_ask (&candidate, n2, &reading));
      is_disconnected = TRUE;
      replica_relay_answer (&replica);
      ck_assert (replica_relay_ask (&candidate, n2, &reading));
      ck_assert (reading.position == position && reading.replayed == 3 && reading.has_position && !reading.is_primary);
      ck_assert_str_eq (reading.history, "it's 7");
      replica_relay_end (&candidate);
    }
  replica_relay_answer (&replica);
  ck_assert_uint_eq (g_hash_table_size (get_values ("question")) + g_hash_table_size (get_values ("answer")), 0);
  g_hash_table_unref (attributes);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("replica-relay");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tests, only_a_position_read_during_this_election_counts);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
