/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-adopt-output.h"
#include "cli-volume.h"
#include "cluster-volume-record.h"

/* Describes each volume as an a{sv}, from its record and its resource. Either may be missing. */

static GVariant *
find_figures (CliModel *model, const CliObject *resource, const char *node_name)
{
  const CliObject *node = cli_model_lookup (model, cluster_kind_find ("node"), node_name);
  g_autoptr (GPtrArray) entries =
    resource != NULL && node != NULL ? cli_adopt_get_list (resource->properties, "Health") : NULL;
  const char *path;

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    if (g_variant_lookup (entries->pdata[i], "node", "&o", &path) && g_str_equal (path, node->path))
      return g_variant_lookup_value (entries->pdata[i], "figures", G_VARIANT_TYPE_VARDICT);
  return NULL;
}

/* Returns how many copies are current. */
static guint
add_copies (GVariantDict *volume, CliModel *model, const CliObject *resource, const ClusterVolumeRecord *record)
{
  GVariantBuilder copies = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  guint n_current = 0;
  guint64 least = 0;

  for (guint i = 0; i < G_N_ELEMENTS (record->copies); i++)
    {
      const ClusterVolumeCopy *recorded = &record->copies[i];
      g_autoptr (GVariant) figures = find_figures (model, resource, recorded->node);
      g_auto (GVariantDict) copy = G_VARIANT_DICT_INIT (figures);

      if (*recorded->node == '\0')
        continue;
      if (recorded->size_bytes != 0 && (least == 0 || recorded->size_bytes < least))
        least = recorded->size_bytes;
      n_current += recorded->is_current ? 1 : 0;
      g_variant_dict_insert (&copy, "node", "s", recorded->node);
      g_variant_dict_insert (&copy, "address", "s", recorded->address);
      g_variant_dict_insert (&copy, "current", "b", recorded->is_current);
      g_variant_builder_add_value (&copies, g_variant_dict_end (&copy));
    }
  g_variant_dict_insert (volume, "size-bytes", "t", least);
  g_variant_dict_insert_value (volume, "copies", g_variant_builder_end (&copies));
  return n_current;
}

static const char *
get_state (GVariantDict *volume, guint n_current)
{
  g_autoptr (GVariant) copies = g_variant_dict_lookup_value (volume, "copies", NULL);
  guint n_running = 0, n_sound = 0;

  for (gsize i = 0; i < g_variant_n_children (copies); i++)
    {
      g_autoptr (GVariant) copy = g_variant_get_child_value (copies, i);
      gboolean is_synchronous = FALSE;
      guint64 differing = 0;

      if (g_variant_lookup (copy, "resync-percent", "u", NULL))
        return "resynchronizing";
      n_running += g_variant_lookup (copy, "synchronous", "b", &is_synchronous) ? 1 : 0;
      g_variant_lookup (copy, "out-of-sync-bytes", "t", &differing);
      n_sound += is_synchronous && differing == 0 && !g_variant_lookup (copy, "stalled-seconds", "u", NULL) ? 1 : 0;
    }
  if (n_running == 0)
    return "offline";
  return n_sound == 2 && n_current == 2 ? "healthy" : "degraded";
}

static GVariant *
describe (CliModel *model, const char *name, const CliObject *resource, const char *text)
{
  g_auto (GVariantDict) volume = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (ClusterVolumeRecord) record = cluster_volume_record_new (text);
  const CliObject *group = resource != NULL ? cli_model_get (model, cli_object_get_string (resource, "Group")) : NULL;
  g_autoptr (GVariant) properties = resource != NULL ? cli_object_get (resource, "PrivateProperties") : NULL;
  guint n_current = add_copies (&volume, model, resource, record);
  g_auto (GStrv) directories = NULL;
  const char *state = resource != NULL ? "new" : "unfinished";

  if (record->is_ready)
    state = resource != NULL ? get_state (&volume, n_current) : "kept";
  if (properties == NULL || !g_variant_lookup (properties, "Directories", "^as", &directories))
    directories = g_new0 (char *, 1);
  g_variant_dict_insert (&volume, "name", "s", name);
  g_variant_dict_insert (&volume, "state", "s", state);
  g_variant_dict_insert (&volume, "port", "u", record->port);
  g_variant_dict_insert (&volume, "group", "s", group != NULL ? cli_object_get_name (group) : "");
  g_variant_dict_insert (&volume, "resource", "s", resource != NULL ? cli_object_get_name (resource) : "");
  g_variant_dict_insert (&volume, "directories", "^as", directories);
  return g_variant_ref_sink (g_variant_dict_end (&volume));
}

/* Returns a table from the names of volumes to their records. */
static GHashTable *
read_records (CliContext *context, GError **error)
{
  g_autoptr (GVariant) reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "ListAttributes",
                                                 g_variant_new_parsed ("({'node': <''>},)"), "(aa{sv})", error);
  g_autoptr (GVariantIter) iter = NULL;
  GHashTable *records;
  GVariant *item;

  if (reply == NULL)
    return NULL;
  records = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (g_variant_get (reply, "(aa{sv})", &iter); g_variant_iter_loop (iter, "@a{sv}", &item);)
    if (g_str_has_prefix (cli_adopt_get_text (item, "name"), CLUSTER_VOLUME_RECORD_PREFIX)
        && g_str_has_prefix (cli_adopt_get_text (item, "value"), "format="))
      g_hash_table_insert (records,
                           g_strdup (cli_adopt_get_text (item, "name") + strlen (CLUSTER_VOLUME_RECORD_PREFIX)),
                           g_strdup (cli_adopt_get_text (item, "value")));
  return records;
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (cli_adopt_get_text (*(GVariant *const *) a, "name"),
                 cli_adopt_get_text (*(GVariant *const *) b, "name"));
}

/* @type may be NULL. */
gboolean
cli_volume_is_type (const CliObject *type)
{
  g_autoptr (GVariant) declared = type != NULL ? cli_object_get (type, "Properties") : NULL;

  return cluster_volume_is_type (declared);
}

/* Returns: (element-type GVariant) (nullable): all volumes, sorted by name */
GPtrArray *
cli_volume_list (CliContext *context, GError **error)
{
  CliModel *model = cli_context_get_model (context, error);
  g_autoptr (GHashTable) records = model != NULL ? read_records (context, error) : NULL;
  g_autoptr (GPtrArray) resources = NULL;
  gpointer name, record;
  GHashTableIter iter;
  GPtrArray *volumes;

  if (records == NULL)
    return NULL;
  volumes = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  resources = cli_model_list (model, cluster_kind_find ("resource"));
  for (guint i = 0; i < resources->len; i++)
    {
      g_autoptr (GVariant) properties = cli_object_get (resources->pdata[i], "PrivateProperties");

      if (properties == NULL || !g_variant_lookup (properties, "VolumeName", "&s", &name)
          || !cli_volume_is_type (cli_model_get_type (model, resources->pdata[i])))
        continue;
      g_ptr_array_add (volumes, describe (model, name, resources->pdata[i], g_hash_table_lookup (records, name)));
      g_hash_table_remove (records, name);
    }
  for (g_hash_table_iter_init (&iter, records); g_hash_table_iter_next (&iter, &name, &record);)
    g_ptr_array_add (volumes, describe (model, name, NULL, record));
  g_ptr_array_sort (volumes, compare_names);
  return volumes;
}

/* Returns: (transfer none) (nullable): the first entry whose @key is @name */
GVariant *
cli_volume_lookup (GPtrArray *volumes, const char *key, const char *name)
{
  for (guint i = 0; i < volumes->len && *name != '\0'; i++)
    if (g_str_equal (cli_adopt_get_text (volumes->pdata[i], key), name))
      return volumes->pdata[i];
  return NULL;
}

/* @name is that of the group, the volume or its resource. */
GVariant *
cli_volume_find (CliContext *context, const char *name, GError **error)
{
  static const char *const keys[] = { "group", "name", "resource" };
  g_autoptr (GPtrArray) volumes = cli_volume_list (context, error);

  if (volumes == NULL)
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (cli_volume_lookup (volumes, keys[i], name) != NULL)
      return g_variant_ref (cli_volume_lookup (volumes, keys[i], name));
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
               _ ("There is no volume “%s”. To list the volumes, run: cluster volume list"), name);
  return NULL;
}

/* Returns an empty string if the volume has no record yet, and NULL on error. */
char *
cli_volume_dup_record (CliContext *context, const CliObject *resource, GError **error)
{
  g_autoptr (GHashTable) records = read_records (context, error);
  g_autoptr (GVariant) properties = cli_object_get (resource, "PrivateProperties");
  const char *record;

  if (records == NULL)
    return NULL;
  record = g_hash_table_lookup (records, cli_adopt_get_text (properties, "VolumeName"));
  return g_strdup (record != NULL ? record : "");
}
