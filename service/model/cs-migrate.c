/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-text-file.h"
#include "cs-attributes.h"
#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint.h"
#include "cs-key.h"
#include "cs-kind.h"
#include "cs-level.h"
#include "cs-migrate.h"
#include "cs-traits.h"

/* Brings what earlier releases stored in the cluster database into today's form. */

/* The key of a former default, below this prefix, exists until somebody chooses a value. No export or backup has it. */
#define INHERITED_PREFIX "/names/old-defaults"

static const CsChangedDefault changed_defaults[] = {
  { CS_OBJECT_CLUSTER, "OnLeaseLost", "auto", "terminate" },
  { CS_OBJECT_CLUSTER, "OnStopFailure", "fence", "block" },
  { CS_OBJECT_RESOURCE, "SafeWithoutFencing", "auto", "no" },
};

typedef struct
{
  CsResourceType *type;
  CsTransaction *change;
} Renaming;

/* Only the resources of a type that can be safe have got another default. */
static gboolean
applies (const CsChangedDefault *changed, CsObjectKind kind, const CsResourceType *type)
{
  if (changed->kind != kind)
    return FALSE;
  return kind != CS_OBJECT_RESOURCE
         || (type != NULL && type->traits != NULL
             && g_hash_table_contains (type->traits, CS_TRAIT_SAFE_WITHOUT_FENCING));
}

static gboolean
is_former (const CsChangedDefault *changed, GVariant *value)
{
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
         && g_str_equal (g_variant_get_string (value, NULL), changed->former);
}

/* Returns: (nullable): the entry of the property with the @key, whatever the type of a resource */
static const CsChangedDefault *
find_by_key (const char *key)
{
  CsKey parts;

  if (!cs_key_parse (key, &parts))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (changed_defaults); i++)
    if (cs_key_is (&parts, changed_defaults[i].kind, changed_defaults[i].property))
      return &changed_defaults[i];
  return NULL;
}

/* Returns: (nullable): the type of the resource that has the key with these @parts */
static CsResourceType *
find_type (CsModel *model, CsOverlay *after, const char *key, const CsKey *parts)
{
  g_autofree char *object = g_strndup (key, parts->object_length);
  const char *name = parts->kind == CS_OBJECT_RESOURCE ? cs_overlay_get_string (after, object, "Type") : NULL;

  return name != NULL ? cs_model_get_type_by_name (model, name) : NULL;
}

static void
inherit (CsTransaction *change, const char *key, const CsChangedDefault *changed)
{
  g_autofree char *mark = g_strconcat (INHERITED_PREFIX, key, NULL);

  cs_transaction_set (change, key, g_variant_new_string (changed->former));
  cs_transaction_set (change, mark, g_variant_new_boolean (TRUE));
}

/* Stores the former defaults that the existing @object lacks. @change fails if they are written meanwhile. */
static void
inherit_missing (CsModel *model, CsTransaction *change, const char *object, CsObjectKind kind, CsResourceType *type)
{
  g_autofree char *name_key = g_strconcat (object, "/Name", NULL);

  for (guint i = 0; i < G_N_ELEMENTS (changed_defaults); i++)
    {
      g_autofree char *key = g_strconcat (object, "/", changed_defaults[i].property, NULL);

      if (!applies (&changed_defaults[i], kind, type) || cs_tree_lookup (cs_model_get_tree (model), key, NULL) != NULL)
        continue;
      cs_transaction_add_condition (change, CS_CONDITION_EXISTS, name_key, NULL, 0);
      cs_transaction_add_condition (change, CS_CONDITION_ABSENT, key, NULL, 0);
      inherit (change, key, &changed_defaults[i]);
    }
}

/* Stores the former default if @key is deleted, or creates a resource that lacks it. */
static void
inherit_for_key (CsModel *model, CsOverlay *after, CsTransaction *change, const char *key)
{
  CsKey parts;

  if (!cs_key_parse (key, &parts))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (changed_defaults); i++)
    {
      const CsChangedDefault *changed = &changed_defaults[i];
      g_autofree char *own = NULL;

      if (!cs_key_is (&parts, changed->kind, changed->property) && !cs_key_is (&parts, changed->kind, "Type"))
        continue;
      own = cs_key_sibling (key, &parts, changed->property);
      if (cs_overlay_lookup (after, own) == NULL
          && applies (changed, parts.kind, find_type (model, after, key, &parts)))
        inherit (change, own, changed);
    }
}

static gboolean
forget_mark_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  cs_transaction_delete (user_data, key);
  return TRUE;
}

/* No release after 0.3 records the event `owner-assigned`. Returns: whether @kinds was replaced */
static gboolean
rename_event_kinds (GVariant **kinds)
{
  g_autofree const char **names =
    g_variant_is_of_type (*kinds, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_get_strv (*kinds, NULL) : NULL;
  GVariantBuilder renamed = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  if (names == NULL || !g_strv_contains (names, "owner-assigned"))
    return FALSE;
  for (guint i = 0; names[i] != NULL; i++)
    if (!g_str_equal (names[i], "owner-assigned"))
      g_variant_builder_add (&renamed, "s", names[i]);
  if (!g_strv_contains (names, "group-placed"))
    g_variant_builder_add (&renamed, "s", "group-placed");
  g_variant_unref (*kinds);
  *kinds = g_variant_ref_sink (g_variant_builder_end (&renamed));
  return TRUE;
}

/* @type (nullable) is that of a resource. Returns: whether @value had a former name, and was replaced */
static gboolean
rename_value (const CsKey *parts, CsResourceType *type, GVariant **value)
{
  if (cs_key_is (parts, CS_OBJECT_ALERT, "Kinds"))
    return rename_event_kinds (value);
  return parts->is_private && cs_traits_rename_choice (type, parts->property, value);
}

static gboolean
rename_stored_cb (const char *key, GVariant *stored, guint64 revision, gpointer user_data)
{
  Renaming *renaming = user_data;
  g_autoptr (GVariant) value = g_variant_ref (stored);
  CsKey parts;

  if (cs_key_parse (key, &parts) && rename_value (&parts, renaming->type, &value))
    {
      cs_transaction_add_condition (renaming->change, CS_CONDITION_REVISION, key, NULL, revision);
      cs_transaction_set (renaming->change, key, value);
    }
  return TRUE;
}

static void
rename_choices (CsModel *model, CsResourceType *type, CsTransaction *change)
{
  Renaming renaming = { type, change };

  if (type->traits == NULL || !g_hash_table_contains (type->traits, CS_TRAIT_RENAMED_CHOICE))
    return;
  for (guint i = 0; i < type->resources->len; i++)
    {
      g_autofree char *folder = g_strconcat (cs_kinds[CS_OBJECT_RESOURCE].folder,
                                             ((CsResource *) type->resources->pdata[i])->id, "/private/", NULL);

      cs_tree_visit (cs_model_get_tree (model), folder, rename_stored_cb, &renaming);
    }
}

/* Returns: (nullable): the value of @key if it has the @type. @change fails if the key is written meanwhile. */
static GVariant *
read_for (CsTransaction *change, CsTree *tree, const char *key, const char *type)
{
  guint64 revision = 0;
  GVariant *value = cs_tree_lookup (tree, key, &revision);

  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, value != NULL ? revision : 0);
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

/* Returns: (transfer floating): the digests */
static GVariant *
add_chunks (CsTransaction *change, const char *folder, GVariant *files)
{
  g_autoptr (GVariant) chunks = cs_checkpoint_chunks_split (files, NULL);

  for (gsize i = 0; i < g_variant_n_children (chunks); i++)
    {
      g_autoptr (GVariant) chunk = NULL;
      g_autofree char *digest = NULL, *key = NULL;

      g_variant_get_child (chunks, i, "(s@ay)", &digest, &chunk);
      key = g_strconcat (folder, "/chunks/", digest, NULL);
      cs_transaction_set (change, key, chunk);
    }
  return cs_checkpoint_list_digests (chunks);
}

/* The node that saved last keeps its later edits when the resource starts there. */
static void
add_author (CsTransaction *change, CsTree *tree, const char *folder, const char *node)
{
  g_autofree char *key = g_strconcat (folder, "/nodes/", node, NULL);
  g_auto (GVariantDict) record = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_init (&record, read_for (change, tree, key, "a{sv}"));
  g_variant_dict_insert (&record, "is-author", "b", TRUE);
  cs_transaction_set (change, key, g_variant_dict_end (&record));
}

/* @type (nullable) is that of a resource. Returns: (nullable): the entry of @property, if its default has changed */
const CsChangedDefault *
cs_migrate_find_default (CsObjectKind kind, const CsResourceType *type, const char *property)
{
  for (guint i = 0; i < G_N_ELEMENTS (changed_defaults); i++)
    if (applies (&changed_defaults[i], kind, type) && g_str_equal (changed_defaults[i].property, property))
      return &changed_defaults[i];
  return NULL;
}

/* Stores the defaults of the new object with the key @object, except those among the @chosen (nullable) values. */
void
cs_migrate_store_defaults (CsTransaction *change,
                           const char *object,
                           CsObjectKind kind,
                           const CsResourceType *type,
                           GVariant *chosen)
{
  for (guint i = 0; i < G_N_ELEMENTS (changed_defaults); i++)
    {
      const CsChangedDefault *changed = &changed_defaults[i];
      g_autofree char *key = g_strconcat (object, "/", changed->property, NULL);

      if (applies (changed, kind, type)
          && (chosen == NULL || !g_variant_lookup (chosen, changed->property, "&s", NULL)))
        cs_transaction_set (change, key, g_variant_new_string (changed->value));
    }
}

/* Makes the model read a missing key as every earlier release does. */
void
cs_migrate_keep_former_defaults (CsPropertyTable *table, CsObjectKind kind)
{
  for (guint i = 0; i < G_N_ELEMENTS (changed_defaults); i++)
    if (changed_defaults[i].kind == kind)
      {
        GVariant **value = &table->defaults[cs_property_table_find (table, changed_defaults[i].property)];

        g_variant_unref (*value);
        *value = g_variant_ref_sink (g_variant_new_string (changed_defaults[i].former));
      }
}

/* Whether the object has the former default at @key, and nobody has chosen it. */
gboolean
cs_migrate_is_inherited (CsTree *tree, const char *key)
{
  g_autofree char *mark = g_strconcat (INHERITED_PREFIX, key, NULL);

  return cs_tree_lookup (tree, key, NULL) == NULL || cs_tree_lookup (tree, mark, NULL) != NULL;
}

/* Gives the values that an import, a restore or an undo brings their present names. Changes that would leave the
 * meaning of @tree as it is are left out. */
void
cs_migrate_change (CsModel *model, CsTree *tree, CsTransaction *change)
{
  g_autoptr (CsOverlay) after = cs_overlay_new (tree, change);

  for (guint i = change->changes->len; i-- > 0;)
    {
      CsChange *one = change->changes->pdata[i];
      GVariant *stored = cs_tree_lookup (tree, one->key, NULL);
      const CsChangedDefault *changed;
      CsResourceType *type;
      gboolean is_same;
      CsKey parts;

      if (one->kind == CS_CHANGE_DELETE_TREE || !cs_key_parse (one->key, &parts))
        continue;
      type = find_type (model, after, one->key, &parts);
      changed = parts.is_private ? NULL : cs_migrate_find_default (parts.kind, type, parts.property);
      if (one->kind == CS_CHANGE_SET)
        is_same = rename_value (&parts, type, &one->value) && stored != NULL && g_variant_equal (stored, one->value);
      else
        is_same = changed != NULL && is_former (changed, stored);
      if (is_same)
        g_ptr_array_remove_index (change->changes, i);
    }
}

/* Whether the @parameters of an import are a file in format 1 or 2. It may be the export of a release that accepted
 * shell syntax and useless secret marks. No conversion keeps their meaning, so they must load as they are. */
gboolean
cs_migrate_is_unchecked_import (GVariant *parameters)
{
  g_autofree char *text = NULL;
  const char *written = "";

  if (g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(s)")))
    g_variant_get_child (parameters, 0, "&s", &written);
  text = cluster_text_decode (written, strlen (written), NULL);
  return text == NULL || cluster_text_get_format (text) < 3;
}

/* Completes a client's @change, whose result is @after. A value that it sets is a choice. Where it would leave a key
 * missing, its data is old, and the former default is stored. */
void
cs_migrate_complete_change (CsModel *model, CsOverlay *after, CsTransaction *change)
{
  for (guint i = 0, count = change->changes->len; i < count; i++)
    {
      const CsChange *one = change->changes->pdata[i];

      if (one->kind == CS_CHANGE_DELETE_TREE || find_by_key (one->key) != NULL)
        {
          g_autofree char *marks =
            g_strconcat (INHERITED_PREFIX, one->key, one->kind == CS_CHANGE_DELETE_TREE ? "/" : "", NULL);

          cs_tree_visit (after->base, marks, forget_mark_cb, change);
        }
      inherit_for_key (model, after, change, one->key);
    }
}

/* Returns: (transfer full) (nullable): the transaction that stores every former default that a missing key stands for
 */
CsTransaction *
cs_migrate_former_defaults (CsModel *model)
{
  g_autoptr (GPtrArray) resources = cs_model_list (model, CS_OBJECT_RESOURCE);
  g_autoptr (CsTransaction) change = cs_transaction_new ();

  inherit_missing (model, change, "/cluster", CS_OBJECT_CLUSTER, NULL);
  for (guint i = 0; i < resources->len; i++)
    {
      const CsResource *resource = resources->pdata[i];
      g_autofree char *object = g_strconcat (cs_kinds[CS_OBJECT_RESOURCE].folder, resource->id, NULL);

      inherit_missing (model, change, object, CS_OBJECT_RESOURCE, resource->type);
    }
  if (change->changes->len == 0)
    return NULL;
  change->summary = g_strdup (_ ("The defaults of an earlier release were stored"));
  return g_steal_pointer (&change);
}

/* Makes the empty @change give the stored values their present names, once no node knows only the former ones.
 * Returns: whether there are any */
gboolean
cs_migrate_settings (CsModel *model, CsTransaction *change)
{
  g_autoptr (GPtrArray) types = cs_model_list (model, CS_OBJECT_RESOURCE_TYPE);
  Renaming alerts = { NULL, change };

  if (!cs_level_is_reached (model, CS_LEVEL_7))
    return FALSE;
  for (guint i = 0; i < types->len; i++)
    rename_choices (model, types->pdata[i], change);
  cs_tree_visit (cs_model_get_tree (model), cs_kinds[CS_OBJECT_ALERT].folder, rename_stored_cb, &alerts);
  if (change->changes->len == 0)
    return FALSE;
  change->summary = g_strdup (_ ("Settings were given their present names"));
  return TRUE;
}

/**
 * cs_migrate_checkpoint:
 * @tree: the database
 * @resource_id: a resource; in a clone, the definition
 * @path: one of its checkpoints
 *
 * Releases 0.1 to 0.3 stored a checkpoint as one value, which a restore or an undo can bring back. It is newer than any
 * version in chunks, because each save of such a version deleted it. Release 0.5 reads the result.
 *
 * Returns: (transfer full) (nullable): the transaction that makes it the current version; %NULL if there is none
 */
CsTransaction *
cs_migrate_checkpoint (CsTree *tree, const char *resource_id, const char *path)
{
  g_autofree char *old_key = cs_checkpoint_build_key (resource_id, path);
  g_autofree char *folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, resource_id, path);
  g_autofree char *head_key = g_strconcat (folder, "/head", NULL), *node = NULL;
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  GVariant *old = read_for (change, tree, old_key, CS_CHECKPOINT_SAVED_TYPE), *head;
  g_autoptr (GVariant) files = NULL, good = NULL;
  guint64 serial = 0, revision;

  if (old == NULL)
    return NULL;
  g_variant_get (old, "(s@" CS_CHECKPOINT_FILES_TYPE ")", &node, &files);
  head = read_for (change, tree, head_key, CS_CHECKPOINT_HEAD_TYPE);
  if (head != NULL)
    g_variant_get (head, "(ts@as@asb)", &serial, NULL, NULL, &good, NULL);
  /* The records of nodes that have run 0.4 or 0.5 know the value by this serial number. */
  cs_tree_lookup (tree, old_key, &revision);
  cs_transaction_set (change, head_key,
                      g_variant_new ("(ts@as@asb)", serial + revision, node, add_chunks (change, folder, files),
                                     good != NULL ? good : g_variant_new_strv (NULL, 0), TRUE));
  cs_transaction_delete (change, old_key);
  if (*node != '\0')
    add_author (change, tree, folder, node);
  return g_steal_pointer (&change);
}

/* Up to release 0.3, a standalone node had no boot ID, so the engine cannot tell that its machine has rebooted.
 * Returns: (transfer full) (nullable): the transaction that records the reboot of such a node */
CsTransaction *
cs_migrate_standalone_reboot (CsModel *model, const CsNode *node)
{
  g_autoptr (GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  g_autofree char *membership = g_strconcat (cs_kinds[CS_OBJECT_NODE].folder, node->id, "/Membership", NULL);
  g_autofree char *boot_id = g_strconcat (cs_kinds[CS_OBJECT_NODE].folder, node->id, "/BootId", NULL);

  if (*cs_properties_get_string (&node->properties, CS_NODE_BOOT_ID) != '\0')
    return NULL;
  cs_attributes_drop_transient (model, change, node->id);
  if (groups->len > 0)
    {
      cs_transaction_set (change, membership, g_variant_new_string (CS_MEMBERSHIP_DOWN));
      cs_transaction_set (change, boot_id, g_variant_new_string ("unknown"));
    }
  return cs_transaction_is_empty (change) ? NULL : g_steal_pointer (&change);
}
