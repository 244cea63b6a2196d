/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "bus-check.h"
#include "cluster-compression.h"
#include "cluster-endpoint.h"
#include "cs-limits.h"
#include "cs-usage.h"

/* A client can list every cluster that docs/limits.md allows. */

/* Returns FALSE instead if that would exceed a limit. */
static gboolean
add_within_limits (CsTransaction *transaction,
                   CsUsage *usage,
                   const char *folder,
                   guint number,
                   const char *property,
                   GVariant *floating)
{
  g_autofree char *key = g_strdup_printf ("/%s/%016x/%s", folder, 0x100000 + number, property);
  g_autoptr (GVariant) value = g_variant_ref_sink (floating);
  CsUsage before = *usage;

  cs_usage_replace (usage, key, NULL, value);
  if (!cs_usage_check (&before, usage, NULL))
    return FALSE;
  cs_transaction_set (transaction, key, value);
  return TRUE;
}

static GVariant *
make_noise (GRand *random, gsize length)
{
  char *text = g_malloc0 (length + 1);

  for (gsize i = 0; i < length; i++)
    text[i] = (char) g_rand_int_range (random, ' ', '~');
  return g_variant_new_take_string (text);
}

static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;

  *(GVariant **) user_data = cluster_endpoint_list_finish (result, &error);
  ck_assert_fine (error);
}

/* Makes the most resources, each with @n_bytes that hardly compress, and as many groups as the limits then allow. */
static void
list_at_the_limits (gsize n_bytes)
{
  ClusterEndpoint endpoint = { fixture->client, g_dbus_connection_get_unique_name (fixture->service), FALSE, G_MAXINT };
  g_autoptr (CsTransaction) transaction = cs_transaction_new ();
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  g_autoptr (GVariant) objects = NULL;
  CsUsage usage = { 0 };
  guint n_groups = 0;

  for (guint i = 0; i < CS_LIMIT_RESOURCES; i++)
    ck_assert (add_within_limits (transaction, &usage, "resources", i, "Name", g_variant_new_printf ("resource %u", i))
               && add_within_limits (transaction, &usage, "resources", i, "Type", g_variant_new_string ("test"))
               && add_within_limits (transaction, &usage, "resources", i, "Group",
                                     g_variant_new_printf ("%016x", 0x100000 + i % 200))
               && add_within_limits (transaction, &usage, "resources", i, "Description", make_noise (random, n_bytes)));
  while (
    add_within_limits (transaction, &usage, "groups", n_groups, "Name", g_variant_new_printf ("group %u", n_groups)))
    n_groups++;
  bus_fixture_apply (fixture, transaction);
  cluster_endpoint_list_async (&endpoint, NULL, listed_cb, &objects);
  while (objects == NULL)
    g_main_context_iteration (NULL, TRUE);
  g_print ("%d resources and %u groups: %.1f MiB\n", CS_LIMIT_RESOURCES, n_groups,
           g_variant_get_size (objects) / 1048576.0);
  ck_assert_uint_ge (g_variant_n_children (objects), CS_LIMIT_RESOURCES + n_groups);
}

START_TEST (a_client_lists_the_most_objects)
{
  list_at_the_limits (0);
}
END_TEST

START_TEST (a_client_lists_the_largest_configuration)
{
  list_at_the_limits (870);
}
END_TEST

START_TEST (a_compressed_reply_is_bounded_and_checked)
{
  g_autoptr (GBytes) plain = g_bytes_new_take (g_malloc0 (CS_MIB), CS_MIB),
                     small = cluster_compress (plain, CS_MIB, NULL);
  g_autoptr (GBytes) again = cluster_expand (small, CS_MIB, NULL),
                     cut = g_bytes_new_from_bytes (small, 0, g_bytes_get_size (small) - 1);

  ck_assert (g_bytes_equal (again, plain));
  ck_assert_ptr_null (cluster_expand (small, CS_MIB - 1, NULL));
  ck_assert_ptr_null (cluster_expand (cut, CS_MIB, NULL));
  ck_assert_ptr_null (cluster_expand (plain, CS_MIB, NULL));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_client_lists_the_most_objects,
    a_client_lists_the_largest_configuration,
    a_compressed_reply_is_bounded_and_checked,
  };

  return bus_check_run ("bus-largest", tests, G_N_ELEMENTS (tests), 600);
}
