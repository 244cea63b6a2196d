/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint.h"
#include "cs-key.h"
#include "cs-node-map.h"
#include "cs-restore-checkpoints.h"
#include "cs-restore.h"
#include "cs-sequence.h"

/* Adapts a configuration from another time, or another cluster, to the nodes that this cluster has now. */

typedef struct
{
  CsTree *present;
  CsTree *wanted;
  CsNodeMap *map;
  GError *error;
  CsTree *backup;
} Restore;

/* Dropping the last possible owner would allow the resource on every node. */
static gboolean
map_value (CsNodeMap *map, const char *key, GVariant *value, GVariant **mapped, GError **error)
{
  g_autofree char *unknown = NULL;
  CsKey parts;

  *mapped = cs_node_map_value (map, key, value, &unknown);
  if (*mapped != NULL || !cs_key_parse (key, &parts) || !cs_key_is (&parts, CS_OBJECT_RESOURCE, "PossibleOwners"))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
               _ ("Node “%s” is not in this cluster, so resource %s would have no possible owner. Nothing was changed. "
                  "Add the node first, or rename its replacement: cluster node rename NODE %s"),
               unknown, parts.id, unknown);
  return FALSE;
}

/* A restore never changes which machines form the cluster. */
static gboolean
is_machine_key (const char *key)
{
  CsKey parts;

  return g_str_has_prefix (key, "/witness/")
         || (cs_key_parse (key, &parts)
             && (cs_key_is (&parts, CS_OBJECT_NODE, "Name") || cs_key_is (&parts, CS_OBJECT_NODE, "Addresses")));
}

/* Nor does it begin or end the maintenance of an object that exists both now and in @other. */
static gboolean
is_maintenance_key (const char *key, CsTree *other)
{
  g_autofree char *name_key = NULL;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || parts.is_private || !g_str_has_prefix (parts.property, "Maintenance"))
    return FALSE;
  name_key = cs_key_sibling (key, &parts, "Name");
  return parts.kind == CS_OBJECT_CLUSTER || cs_tree_lookup (other, name_key, NULL) != NULL;
}

/* A pause by an update or a drill is the state of that sequence, and no setting. */
static gboolean
is_sequence_pause_key (const char *key, CsTree *tree)
{
  g_autofree char *reason_key = NULL;
  GVariant *reason;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || parts.kind != CS_OBJECT_NODE || parts.is_private
      || !g_str_has_prefix (parts.property, "Pause"))
    return FALSE;
  reason_key = cs_key_sibling (key, &parts, "PauseReason");
  reason = cs_tree_lookup (tree, reason_key, NULL);
  return reason != NULL && g_variant_is_of_type (reason, G_VARIANT_TYPE_STRING)
         && cs_sequence_is_pause_reason (g_variant_get_string (reason, NULL));
}

static gboolean
keep_maintenance_cb (const char *key, GVariant *value, guint64 revision, gpointer wanted)
{
  if (is_maintenance_key (key, wanted))
    cs_tree_set (wanted, key, value, revision);
  return TRUE;
}

/* A module's saved state, such as a guest's TPM, belongs with the resource's disks, which a restore leaves alone. */
static gboolean
keep_saved_state_cb (const char *key, GVariant *value, guint64 revision, gpointer wanted)
{
  g_auto (GStrv) parts = g_strsplit (key, "/", 4);
  g_autofree char *state_key = cs_checkpoint_build_key (parts[2], "state");
  g_autofree char *name_key = g_strdup_printf ("/resources/%s/Name", parts[2]);

  if (g_str_equal (key, state_key) && cs_tree_lookup (wanted, name_key, NULL) != NULL)
    cs_tree_set (wanted, key, value, revision);
  return TRUE;
}

/* Returns a module's saved state with the entry `from-backup`, if it has a definition that nodes may have changed. */
static GVariant *
mark_saved_state (const char *key, GVariant *value)
{
  GVariantDict state;

  if (!g_str_has_prefix (key, "/checkpoints/") || !g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT)
      || !g_variant_lookup (value, "lineage", "&s", NULL) || !g_variant_lookup (value, "generation", "t", NULL))
    return value;
  g_variant_dict_init (&state, value);
  g_variant_dict_insert (&state, "from-backup", "b", TRUE);
  g_variant_dict_remove (&state, "troubles");
  return g_variant_dict_end (&state);
}

static gboolean
take_from_backup_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Restore *self = user_data;
  g_autofree char *mapped_key = cs_node_map_key (self->map, key, NULL);
  g_autoptr (GVariant) mapped = NULL;

  if (g_str_has_prefix (key, CS_CHECKPOINT_VERSIONS) || g_str_has_prefix (key, CS_CHECKPOINT_TROUBLES))
    return TRUE;
  if (mapped_key == NULL || is_machine_key (key) || is_maintenance_key (key, self->present)
      || is_sequence_pause_key (key, self->backup) || is_sequence_pause_key (mapped_key, self->present))
    return TRUE;
  if (!map_value (self->map, key, value, &mapped, &self->error))
    return FALSE;
  if (mapped != NULL)
    cs_tree_set (self->wanted, mapped_key, mark_saved_state (key, mapped), revision);
  return TRUE;
}

static gboolean
copy_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  cs_tree_set (user_data, key, value, revision);
  return TRUE;
}

static GVariant *
lookup_typed (CsTree *tree, const char *folder, const char *id, const char *property, const char *type)
{
  g_autofree char *key = g_strconcat (folder, id, "/", property, NULL);
  GVariant *value = cs_tree_lookup (tree, key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

typedef struct
{
  GVariant *name;
  char *id;
} DeviceSearch;

static gboolean
find_device_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  DeviceSearch *search = user_data;
  CsKey parts;

  if (cs_key_parse (key, &parts) && cs_key_is (&parts, CS_OBJECT_FENCE_DEVICE, "Name")
      && g_variant_equal (value, search->name))
    search->id = g_strdup (parts.id);
  return search->id == NULL;
}

static void
keep_plug (Restore *self, const char *device, const char *restored_device, const char *node_name)
{
  GVariant *now = lookup_typed (self->present, "/fence-devices/", device, "Plugs", "a{ss}");
  GVariant *restored = lookup_typed (self->wanted, "/fence-devices/", restored_device, "Plugs", "a{ss}");
  g_autofree char *key = g_strconcat ("/fence-devices/", restored_device, "/Plugs", NULL);
  GVariantBuilder plugs;
  const char *plug;

  if (now == NULL || !g_variant_lookup (now, node_name, "&s", &plug)
      || (restored != NULL && g_variant_lookup (restored, node_name, "&s", NULL)))
    return;
  g_variant_builder_init (&plugs, G_VARIANT_TYPE ("a{ss}"));
  for (gsize i = 0; restored != NULL && i < g_variant_n_children (restored); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (restored, i);

      g_variant_builder_add_value (&plugs, entry);
    }
  g_variant_builder_add (&plugs, "{ss}", node_name, plug);
  cs_tree_set (self->wanted, key, g_variant_builder_end (&plugs), 1);
}

/* Returns: (transfer full): the id that a present fence device has after the restore. It is kept if the backup lacks
 * it. */
static char *
keep_device (Restore *self, const char *id, const char *node_name)
{
  g_autofree char *prefix = g_strconcat ("/fence-devices/", id, "/", NULL);
  DeviceSearch search = { lookup_typed (self->present, "/fence-devices/", id, "Name", "s"), NULL };

  if (lookup_typed (self->wanted, "/fence-devices/", id, "Name", "s") != NULL)
    search.id = g_strdup (id);
  else if (search.name != NULL)
    cs_tree_visit (self->wanted, "/fence-devices/", find_device_cb, &search);
  if (search.id == NULL)
    {
      cs_tree_visit (self->present, prefix, copy_cb, self->wanted);
      return g_strdup (id);
    }
  keep_plug (self, id, search.id, node_name);
  return search.id;
}

/* A node that the backup does not know must remain fenceable. */
static GVariant *
keep_fence_levels (Restore *self, const char *node, GVariant *levels)
{
  GVariant *name = lookup_typed (self->present, "/nodes/", node, "Name", "s");
  GVariantBuilder kept;

  if (name == NULL || !g_variant_is_of_type (levels, G_VARIANT_TYPE ("aas")))
    return levels;
  g_variant_builder_init (&kept, G_VARIANT_TYPE ("aas"));
  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autofree const char **devices = NULL;

      g_variant_get_child (levels, i, "^a&s", &devices);
      g_variant_builder_open (&kept, G_VARIANT_TYPE_STRING_ARRAY);
      for (guint j = 0; devices[j] != NULL; j++)
        g_variant_builder_add_value (
          &kept, g_variant_new_take_string (keep_device (self, devices[j], g_variant_get_string (name, NULL))));
      g_variant_builder_close (&kept);
    }
  return g_variant_builder_end (&kept);
}

static gboolean
keep_present_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Restore *self = user_data;
  CsKey parts;

  if (is_machine_key (key) || is_sequence_pause_key (key, self->present))
    return copy_cb (key, value, revision, self->wanted);
  if (!cs_key_parse (key, &parts))
    return TRUE;
  if (parts.kind == CS_OBJECT_NETWORK_INTERFACE)
    parts.id[strlen (parts.id) - 1] = '\0';
  if (!cs_node_map_has_target (self->map, parts.id))
    cs_tree_set (self->wanted, key,
                 cs_key_is (&parts, CS_OBJECT_NODE, "FenceLevels") ? keep_fence_levels (self, parts.id, value) : value,
                 revision);
  return TRUE;
}

/**
 * cs_restore_adapt_backup:
 * @present: this cluster's tree
 * @backup: the tree of a backup
 * @error: %CLUSTER_ERROR_NOT_FOUND: a resource would be left without a possible owner
 *
 * Nodes keep their names, numbers and addresses. A node that is in both trees gets its settings from the backup. A node
 * that is only in @present keeps its settings and fence devices. References to nodes that are only in @backup are
 * removed.
 *
 * Returns: (transfer full) (nullable): the tree to put in force
 */
CsTree *
cs_restore_adapt_backup (CsTree *present, CsTree *backup, GError **error)
{
  static const char *const kept[] = { "/nodes/", "/interfaces/", "/witness/" };
  g_autoptr (CsNodeMap) map = cs_node_map_new (present);
  g_autoptr (CsTree) wanted = cs_tree_new ();
  Restore self = { present, wanted, map, NULL, backup };

  cs_node_map_add_tree (map, backup);
  cs_node_map_add_renamed (map, backup);
  cs_tree_visit (backup, "", take_from_backup_cb, &self);
  if (self.error != NULL)
    {
      g_propagate_error (error, self.error);
      return NULL;
    }
  for (guint i = 0; i < G_N_ELEMENTS (kept); i++)
    cs_tree_visit (present, kept[i], keep_present_cb, &self);
  cs_tree_visit (present, "", keep_maintenance_cb, wanted);
  cs_tree_visit (present, "/checkpoints/", keep_saved_state_cb, wanted);
  cs_restore_checkpoints (present, backup, wanted);
  return g_steal_pointer (&wanted);
}

/**
 * cs_restore_adapt_undo:
 * @present: this cluster's tree
 * @undo: the inverse of a revision
 * @error: %CLUSTER_ERROR_NOT_FOUND: a resource would be left without a possible owner
 *
 * Removes references to nodes that were evicted since the revision.
 *
 * Returns: whether @undo can be used
 */
gboolean
cs_restore_adapt_undo (CsTree *present, CsTransaction *undo, GError **error)
{
  g_autoptr (CsNodeMap) map = cs_node_map_new (present);

  cs_node_map_add_numbers (map);
  for (guint i = 0; i < undo->changes->len; i++)
    {
      CsChange *one = undo->changes->pdata[i];
      GVariant *mapped;

      /* Undoing a node's rename brings back its old name in plug maps, together with the name itself. */
      if (one->kind != CS_CHANGE_SET || g_str_has_prefix (one->key, "/fence-devices/"))
        continue;
      if (!map_value (map, one->key, one->value, &mapped, error))
        return FALSE;
      g_variant_unref (one->value);
      one->value = mapped;
      if (mapped == NULL)
        one->kind = CS_CHANGE_DELETE;
    }
  return TRUE;
}
