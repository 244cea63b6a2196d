/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint.h"
#include "cs-key.h"
#include "cs-node-map.h"

struct _CsNodeMap
{
  CsTree *present;
  GHashTable *present_names; /* number here -> name */
  GHashTable *source_names;  /* number in the source -> name */
  GHashTable *targets;       /* number in the source -> number here; both borrowed from the tables above */
};

static gboolean
collect_name_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsKey parts;

  if (cs_key_parse (key, &parts) && cs_key_is (&parts, CS_OBJECT_NODE, "Name")
      && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    g_hash_table_insert (user_data, g_strdup (parts.id), g_variant_dup_string (value, NULL));
  return TRUE;
}

static GHashTable *
collect_names (CsTree *tree)
{
  GHashTable *names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  if (tree != NULL)
    cs_tree_visit (tree, "/nodes/", collect_name_cb, names);
  return names;
}

/* Returns: (transfer none) (nullable): the key of @table that has @text as its value */
static const char *
find_key (GHashTable *table, const char *text)
{
  GHashTableIter iter;
  gpointer key, value;

  g_hash_table_iter_init (&iter, table);
  while (g_hash_table_iter_next (&iter, &key, &value))
    if (g_str_equal (value, text))
      return key;
  return NULL;
}

/* @present: this cluster's tree; must outlive the map. */
CsNodeMap *
cs_node_map_new (CsTree *present)
{
  CsNodeMap *self = g_new0 (CsNodeMap, 1);

  self->present = present;
  self->present_names = collect_names (present);
  self->source_names = collect_names (NULL);
  self->targets = g_hash_table_new (g_str_hash, g_str_equal);
  return self;
}

void
cs_node_map_free (CsNodeMap *self)
{
  g_hash_table_unref (self->targets);
  g_hash_table_unref (self->source_names);
  g_hash_table_unref (self->present_names);
  g_free (self);
}

/* Whether a node of the source was matched with node @id of this cluster. */
gboolean
cs_node_map_has_target (CsNodeMap *self, const char *id)
{
  return find_key (self->targets, id) != NULL;
}

/* Records that the source calls its node @id @name. The first name given for a number counts. */
void
cs_node_map_add (CsNodeMap *self, const char *id, const char *name)
{
  const char *target = find_key (self->present_names, name);
  char *owned_id;

  if (g_hash_table_contains (self->source_names, id))
    return;
  owned_id = g_strdup (id);
  g_hash_table_insert (self->source_names, owned_id, g_strdup (name));
  if (target != NULL)
    g_hash_table_insert (self->targets, owned_id, (gpointer) target);
}

/* Records every node that @source names. */
void
cs_node_map_add_tree (CsNodeMap *self, CsTree *source)
{
  g_autoptr (GHashTable) names = collect_names (source);
  GHashTableIter iter;
  gpointer id, name;

  g_hash_table_iter_init (&iter, names);
  while (g_hash_table_iter_next (&iter, &id, &name))
    cs_node_map_add (self, id, name);
}

static gboolean
is_same_machine (CsNodeMap *self, CsTree *source, const char *id, const char *target)
{
  g_autofree char *source_key = g_strconcat ("/nodes/", id, "/Addresses", NULL);
  g_autofree char *present_key = g_strconcat ("/nodes/", target, "/Addresses", NULL);
  GVariant *then = cs_tree_lookup (source, source_key, NULL), *now = cs_tree_lookup (self->present, present_key, NULL);

  /* Only a standalone node has no addresses. */
  if (then == NULL || now == NULL)
    return g_hash_table_size (self->source_names) == 1 && g_hash_table_size (self->present_names) == 1;
  return g_variant_equal (then, now);
}

/* Matches the nodes of @source whose names are unknown here with unmatched nodes at the same addresses: they were
 * renamed. */
void
cs_node_map_add_renamed (CsNodeMap *self, CsTree *source)
{
  GHashTableIter sources, candidates;
  gpointer id, target;

  g_hash_table_iter_init (&sources, self->source_names);
  while (g_hash_table_iter_next (&sources, &id, NULL))
    {
      g_hash_table_iter_init (&candidates, self->present_names);
      while (!g_hash_table_contains (self->targets, id) && g_hash_table_iter_next (&candidates, &target, NULL))
        if (!cs_node_map_has_target (self, target) && is_same_machine (self, source, id, target))
          g_hash_table_insert (self->targets, id, target);
    }
}

/* Lets each number that the source gives no name for stand for the node of this cluster with that number, unless that
 * node is matched already. */
void
cs_node_map_add_numbers (CsNodeMap *self)
{
  GHashTableIter iter;
  gpointer id, name;

  g_hash_table_iter_init (&iter, self->present_names);
  while (g_hash_table_iter_next (&iter, &id, &name))
    if (!cs_node_map_has_target (self, id))
      cs_node_map_add (self, id, name);
}

static const char *
map_id (CsNodeMap *self, const char *id, char **unknown)
{
  const char *target = g_hash_table_lookup (self->targets, id), *name = g_hash_table_lookup (self->source_names, id);

  if (target == NULL && name == NULL)
    target = find_key (self->present_names, id); /* a hand-written file may give the name in place of the number */
  if (target == NULL && unknown != NULL && *unknown == NULL)
    *unknown = g_strdup (name != NULL ? name : id);
  return target;
}

/**
 * cs_node_map_key:
 * @self: a map
 * @key: a key of the source
 * @unknown: (out) (optional): name or number of the node, if it is not in this cluster
 *
 * Returns: (transfer full) (nullable): the key in this cluster; %NULL if it belongs to an unknown node
 */
char *
cs_node_map_key (CsNodeMap *self, const char *key, char **unknown)
{
  char link[2] = "";
  const char *target;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || (parts.kind != CS_OBJECT_NODE && parts.kind != CS_OBJECT_NETWORK_INTERFACE))
    return g_strdup (key);
  if (parts.kind == CS_OBJECT_NETWORK_INTERFACE && parts.id[0] != '\0')
    {
      link[0] = parts.id[strlen (parts.id) - 1];
      parts.id[strlen (parts.id) - 1] = '\0';
    }
  target = map_id (self, parts.id, unknown);
  if (target == NULL)
    return NULL;
  return g_strconcat (parts.kind == CS_OBJECT_NODE ? "/nodes/" : "/interfaces/", target, link,
                      key + parts.object_length, NULL);
}

static GVariant *
map_list (CsNodeMap *self, GVariant *value, char **unknown)
{
  g_autofree const char **ids = g_variant_get_strv (value, NULL);
  g_autoptr (GPtrArray) mapped = g_ptr_array_new ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      const char *target = map_id (self, ids[i], unknown);

      if (target != NULL)
        g_ptr_array_add (mapped, (gpointer) target);
    }
  if (mapped->len == 0 && ids[0] != NULL)
    return NULL;
  return g_variant_ref_sink (g_variant_new_strv ((const char *const *) mapped->pdata, mapped->len));
}

/* Plug maps hold names, so only renamed and unknown nodes matter. */
static GVariant *
map_plugs (CsNodeMap *self, GVariant *value, char **unknown)
{
  const char *name, *plug;
  GVariantBuilder plugs;
  GVariantIter iter;

  g_variant_builder_init (&plugs, G_VARIANT_TYPE ("a{ss}"));
  g_variant_iter_init (&iter, value);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &plug))
    {
      const char *id = find_key (self->source_names, name);
      const char *target = id != NULL ? g_hash_table_lookup (self->targets, id) : find_key (self->present_names, name);

      if (target != NULL)
        g_variant_builder_add (&plugs, "{ss}", g_hash_table_lookup (self->present_names, target), plug);
      else if (unknown != NULL && *unknown == NULL)
        *unknown = g_strdup (name);
    }
  return g_variant_ref_sink (g_variant_builder_end (&plugs));
}

/* A checkpoint records the node that saved it. */
static GVariant *
map_checkpoint (CsNodeMap *self, GVariant *value)
{
  g_autoptr (GVariant) files = NULL;
  const char *id, *target;

  g_variant_get (value, "(&s@" CS_CHECKPOINT_FILES_TYPE ")", &id, &files);
  target = map_id (self, id, NULL);
  return g_variant_ref_sink (g_variant_new ("(s@" CS_CHECKPOINT_FILES_TYPE ")", target != NULL ? target : "", files));
}

/**
 * cs_node_map_value:
 * @self: a map
 * @key: a key of the source
 * @value: its value
 * @unknown: (out) (optional): name or number of the first node in @value that is not in this cluster
 *
 * Returns: (transfer full) (nullable): @value with this cluster's node numbers and without unknown nodes; %NULL if it
 * named unknown nodes only
 */
GVariant *
cs_node_map_value (CsNodeMap *self, const char *key, GVariant *value, char **unknown)
{
  static const char *const single[] = { "ChosenOwner", "DrainedFrom", "LastOwner", "MovingTo", "Owner", NULL };
  const char *type = g_variant_get_type_string (value), *target;
  CsKey parts;

  if (g_str_has_prefix (key, "/checkpoints/") && g_str_equal (type, CS_CHECKPOINT_SAVED_TYPE))
    return map_checkpoint (self, value);
  if (!cs_key_parse (key, &parts) || parts.is_private)
    return g_variant_ref (value);
  if ((cs_key_is (&parts, CS_OBJECT_GROUP, "PreferredOwners")
       || cs_key_is (&parts, CS_OBJECT_RESOURCE, "PossibleOwners"))
      && g_str_equal (type, "as"))
    return map_list (self, value, unknown);
  if (cs_key_is (&parts, CS_OBJECT_FENCE_DEVICE, "Plugs") && g_str_equal (type, "a{ss}"))
    return map_plugs (self, value, unknown);
  if (parts.kind != CS_OBJECT_GROUP || !g_strv_contains (single, parts.property) || !g_str_equal (type, "s")
      || *g_variant_get_string (value, NULL) == '\0')
    return g_variant_ref (value);
  target = map_id (self, g_variant_get_string (value, NULL), unknown);
  return target != NULL ? g_variant_ref_sink (g_variant_new_string (target)) : NULL;
}
