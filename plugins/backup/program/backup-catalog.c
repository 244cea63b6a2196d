/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <json-glib/json-glib.h>

#include "backup-catalog.h"
#include "backup-job.h"
#include "cluster-error.h"
#include "cluster-lookup.h"

static const char *
get_text (JsonObject *object, const char *key)
{
  JsonNode *node = json_object_get_member (object, key);

  return node != NULL && json_node_get_value_type (node) == G_TYPE_STRING ? json_node_get_string (node) : "";
}

static gint64
get_time_us (JsonObject *object, const char *key)
{
  g_autoptr (GDateTime) time = g_date_time_new_from_iso8601 (get_text (object, key), NULL);

  return time != NULL ? g_date_time_to_unix (time) * G_USEC_PER_SEC + g_date_time_get_microsecond (time) : 0;
}

/* Returns the rest of the first tag that begins with @prefix, or NULL. */
static const char *
find_tag (JsonObject *snapshot, const char *prefix)
{
  JsonNode *node = json_object_get_member (snapshot, "tags");
  JsonArray *tags = node != NULL && JSON_NODE_HOLDS_ARRAY (node) ? json_node_get_array (node) : NULL;

  for (guint i = 0; tags != NULL && i < json_array_get_length (tags); i++)
    {
      const char *tag = json_array_get_string_element (tags, i);

      if (tag != NULL && g_str_has_prefix (tag, prefix))
        return tag + strlen (prefix);
    }
  return NULL;
}

static const char *
find_marker (GPtrArray *markers, const char *id)
{
  for (guint i = 0; i < markers->len; i++)
    if (g_str_has_prefix (id, find_tag (markers->pdata[i], BACKUP_TAG_INCOMPLETE)))
      return get_text (markers->pdata[i], "id");
  return "";
}

static int
compare_times (gconstpointer one, gconstpointer other)
{
  gint64 first = get_time_us (*(JsonObject *const *) one, "time"),
         second = get_time_us (*(JsonObject *const *) other, "time");

  return (first > second) - (first < second);
}

/* Returns the objects among the lines of @json. */
static GPtrArray *
read_lines (const char *json, guint limit)
{
  GPtrArray *objects = g_ptr_array_new_with_free_func ((GDestroyNotify) json_object_unref);
  g_auto (GStrv) lines = g_strsplit (json, "\n", (int) limit + 1);

  for (guint i = 0; lines[i] != NULL && i < limit; i++)
    {
      g_autoptr (JsonNode) node = *lines[i] == '{' ? json_from_string (lines[i], NULL) : NULL;

      if (node != NULL && JSON_NODE_HOLDS_OBJECT (node))
        g_ptr_array_add (objects, json_node_dup_object (node));
    }
  return objects;
}

static JsonNode *
find_last (const char *json, const char *key)
{
  g_autoptr (GPtrArray) objects = read_lines (json, BACKUP_FILES_MAX);

  for (guint i = objects->len; i-- > 0;)
    if (json_object_has_member (objects->pdata[i], key))
      return json_object_dup_member (objects->pdata[i], key);
  return NULL;
}

GVariant *
backup_catalog_read (const char *json, const char *group, GError **error)
{
  g_autoptr (JsonNode) root = json_from_string (json, NULL);
  g_autoptr (GPtrArray) snapshots = g_ptr_array_new (), markers = g_ptr_array_new ();
  g_autoptr (GVariantBuilder) backups = g_variant_builder_new (G_VARIANT_TYPE ("aa{sv}"));
  JsonArray *list = root != NULL && JSON_NODE_HOLDS_ARRAY (root) ? json_node_get_array (root) : NULL;

  if (list == NULL && (root == NULL || !JSON_NODE_HOLDS_NULL (root)))
    {
      backup_fail (error, CLUSTER_ERROR_FAILED, "%s", _ ("restic's list of backups cannot be read"));
      return NULL;
    }
  for (guint i = 0; list != NULL && i < json_array_get_length (list); i++)
    {
      JsonNode *node = json_array_get_element (list, i);

      if (JSON_NODE_HOLDS_OBJECT (node) && find_tag (json_node_get_object (node), BACKUP_TAG_INCOMPLETE) != NULL)
        g_ptr_array_add (markers, json_node_get_object (node));
      else if (JSON_NODE_HOLDS_OBJECT (node) && g_strcmp0 (find_tag (json_node_get_object (node), BACKUP_TAG), "") == 0)
        g_ptr_array_add (snapshots, json_node_get_object (node));
    }
  g_ptr_array_sort (snapshots, compare_times);
  for (guint i = 0; i < snapshots->len; i++)
    {
      JsonObject *snapshot = snapshots->pdata[i];
      g_autofree char *name = backup_series_dup_group (get_text (snapshot, "hostname"));
      const char *marker = find_marker (markers, get_text (snapshot, "id"));

      if (*group == '\0' || g_str_equal (name, group))
        g_variant_builder_add_parsed (
          backups, "{'id': <%s>, 'series': <%s>, 'group': <%s>, 'time': <%x>, 'complete': <%b>, 'marker': <%s>}",
          get_text (snapshot, "id"), get_text (snapshot, "hostname"), name,
          get_time_us (snapshot, "time") / G_USEC_PER_SEC, *marker == '\0', marker);
    }
  return g_variant_ref_sink (g_variant_builder_end (backups));
}

static gboolean
fail_for_none (GVariant *backups, const char *id, GError **error)
{
  if (*id != '\0')
    return backup_fail (error, CLUSTER_ERROR_NOT_FOUND,
                        _ ("There is no backup “%s”. To list them, run: cluster backup list GROUP"), id);
  if (g_variant_n_children (backups) == 0)
    return backup_fail (error, CLUSTER_ERROR_NOT_FOUND, "%s", _ ("The repository has no backup of this group"));
  return backup_fail (error, CLUSTER_ERROR_NOT_FOUND, "%s",
                      _ ("No complete backup is that old. To list them, run: cluster backup list GROUP"));
}

GVariant *
backup_catalog_choose (GVariant *backups, const char *series, const char *id, gint64 at, GError **error)
{
  g_autoptr (GVariant) chosen = NULL;

  for (gsize i = 0; i < g_variant_n_children (backups); i++)
    {
      g_autoptr (GVariant) backup = g_variant_get_child_value (backups, i);
      gint64 time = 0;

      g_variant_lookup (backup, "time", "x", &time);
      if (*id != '\0' ? !g_str_has_prefix (cluster_lookup_text (backup, "id"), id)
                      : time > at || !cluster_lookup_flag (backup, "complete"))
        continue;
      if (chosen != NULL && *id != '\0')
        backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The IDs of several backups begin with “%s”"), id);
      else if (chosen != NULL
               && !g_str_equal (cluster_lookup_text (chosen, "group"), cluster_lookup_text (backup, "group")))
        backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _ ("The repository has backups of “%s” and of “%s”. Name the group"),
                     cluster_lookup_text (chosen, "group"), cluster_lookup_text (backup, "group"));
      else
        {
          if (chosen == NULL || !g_str_equal (cluster_lookup_text (chosen, "series"), series)
              || g_str_equal (cluster_lookup_text (backup, "series"), series))
            {
              g_clear_pointer (&chosen, g_variant_unref);
              chosen = g_steal_pointer (&backup);
            }
          continue;
        }
      return NULL;
    }
  if (chosen == NULL)
    fail_for_none (backups, id, error);
  return g_steal_pointer (&chosen);
}

GVariant *
backup_catalog_read_files (const char *json, GError **error)
{
  g_autoptr (GPtrArray) objects = read_lines (json, BACKUP_FILES_MAX + 2);
  g_autoptr (GVariantBuilder) files = g_variant_builder_new (G_VARIANT_TYPE ("aa{sv}"));

  if (objects->len > BACKUP_FILES_MAX + 1)
    {
      backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("That directory has more than %u entries. Name one of them"), BACKUP_FILES_MAX);
      return NULL;
    }
  for (guint i = 0; i < objects->len; i++)
    {
      JsonObject *file = objects->pdata[i];

      if (*get_text (file, "path") != '\0')
        g_variant_builder_add_parsed (
          files, "{'path': <%s>, 'type': <%s>, 'permissions': <%s>, 'size': <%x>, 'time': <%x>}",
          get_text (file, "path"), get_text (file, "type"), get_text (file, "permissions"),
          json_object_get_int_member_with_default (file, "size", 0), get_time_us (file, "mtime") / G_USEC_PER_SEC);
    }
  return g_variant_ref_sink (g_variant_builder_end (files));
}

double
backup_catalog_find_number (const char *json, const char *key)
{
  g_autoptr (JsonNode) node = find_last (json, key);

  return node != NULL && JSON_NODE_HOLDS_VALUE (node) ? json_node_get_double (node) : -1;
}

char *
backup_catalog_find_text (const char *json, const char *key)
{
  g_autoptr (JsonNode) node = find_last (json, key);

  return node != NULL && JSON_NODE_HOLDS_VALUE (node) ? json_node_dup_string (node) : NULL;
}

char *
backup_series_new (const char *group)
{
  return g_strdup_printf ("%s.%06x", group, g_random_int () >> 8);
}

char *
backup_series_dup_group (const char *series)
{
  const char *dot = strrchr (series, '.');

  return dot != NULL ? g_strndup (series, dot - series) : g_strdup (series);
}
