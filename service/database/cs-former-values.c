/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"
#include "cs-former-values.h"
#include "cs-object-key.h"
#include "cs-query.h"

static GVariant *
extract (GVariant *revisions, const char *path)
{
  g_autofree char *top = cs_object_key_from_path (path, NULL);
  GVariantBuilder values = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_FORMER_VALUES_TYPE));

  for (gsize i = 0; i < g_variant_n_children (revisions); i++)
    {
      g_autoptr (GVariant) revision = g_variant_get_child_value (revisions, i);
      g_autoptr (GVariant) changes = g_variant_lookup_value (revision, "changes", NULL);
      guint64 time_us = 0;

      g_variant_lookup (revision, "time", "t", &time_us);
      for (gsize j = 0; j < g_variant_n_children (changes); j++)
        {
          g_autoptr (GVariant) change = g_variant_get_child_value (changes, j);
          g_autoptr (GVariant) before = g_variant_lookup_value (change, "before", NULL);
          const char *key;

          if (before != NULL && g_variant_lookup (change, "key", "&s", &key) && cs_object_key_is_below (key, top))
            g_variant_builder_add (&values, "(tsv)", time_us, key, before);
        }
    }
  return g_variant_builder_end (&values);
}

static void
history_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) task = user_data;
  GError *error = NULL;
  g_autoptr (GVariant) revisions = cs_database_history_finish_unmasked (result, &error);
  GVariant *values;
  const char *path;
  guint64 revision;

  if (revisions == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  g_variant_get (g_task_get_task_data (task), "(&ot)", &path, &revision);
  values = g_variant_ref_sink (extract (revisions, path));
  g_variant_get_data (values); /* once serialized, it no longer keeps the revisions in memory */
  g_hash_table_insert (CS_DATABASE (source)->former_values, g_strdup (path),
                       g_variant_ref_sink (g_variant_new ("(t*)", revision, values)));
  g_task_return_pointer (task, values, (GDestroyNotify) g_variant_unref);
}

void
cs_former_values_read_async (CsDatabase *database,
                             const char *path,
                             guint64 revision,
                             GAsyncReadyCallback callback,
                             gpointer user_data)
{
  g_autoptr (GTask) task = g_task_new (database, NULL, callback, user_data);
  GVariant *known = g_hash_table_lookup (database->former_values, path);
  guint64 known_revision = 0;

  if (known != NULL)
    g_variant_get_child (known, 0, "t", &known_revision);
  if (known != NULL && known_revision == revision)
    {
      g_task_return_pointer (task, g_variant_get_child_value (known, 1), (GDestroyNotify) g_variant_unref);
      return;
    }
  g_task_set_task_data (task, g_variant_ref_sink (g_variant_new ("(ot)", path, revision)),
                        (GDestroyNotify) g_variant_unref);
  cs_database_history_async (database,
                             g_variant_new_parsed ("{'object': <%o>, 'limit': <%u>}", path, CS_QUERY_LIMIT_MAX), NULL,
                             NULL, history_cb, g_steal_pointer (&task));
}

GVariant *
cs_former_values_read_finish (GAsyncResult *result, GError **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}
