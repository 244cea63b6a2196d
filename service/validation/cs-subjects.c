/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-clone.h"
#include "cs-path.h"
#include "cs-secret.h"
#include "cs-subjects.h"
#include "cs-value.h"

/* Chooses the resources and fence devices that an examination is about. */

typedef struct
{
  CsModel *model;
  CsOverlay *after;
  CsTree *reported; /* the keys to report on */
  gboolean needs_examiner;
  GPtrArray *subjects;
  GHashTable *chosen; /* key of an object -> its CsSubject, or NULL if nothing can examine it */
} Choice;

typedef struct
{
  GVariantBuilder builder;
  gsize skip;
} Values;

static gboolean
add_value_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Values *values = user_data;

  if (cs_value_is_sendable (value))
    g_variant_builder_add (&values->builder, "{sv}", key + values->skip, value);
  return TRUE;
}

static GVariant *
get_private (CsTree *tree, const char *prefix)
{
  Values values = { .skip = strlen (prefix) };

  g_variant_builder_init (&values.builder, G_VARIANT_TYPE_VARDICT);
  cs_tree_visit (tree, prefix, add_value_cb, &values);
  return g_variant_ref_sink (g_variant_builder_end (&values.builder));
}

/* Whether the change gives an existing object another resource type or fence agent. */
static gboolean
has_new_examiner (Choice *choice, const char *key, const CsKey *parts)
{
  g_autofree char *examiner_key = cs_key_sibling (key, parts, parts->kind == CS_OBJECT_RESOURCE ? "Type" : "Agent");
  GVariant *before = cs_tree_lookup (choice->after->base, examiner_key, NULL);
  GVariant *after = cs_overlay_lookup (choice->after, examiner_key);

  return before != NULL && after != NULL && !g_variant_equal (before, after);
}

static CsSubject *
add_subject (Choice *choice, const char *object, const char *key, const CsKey *parts)
{
  gboolean is_resource = parts->kind == CS_OBJECT_RESOURCE;
  const char *examiner = cs_overlay_get_string (choice->after, object, is_resource ? "Type" : "Agent");
  CsResourceType *type = is_resource && examiner != NULL ? cs_model_get_type_by_name (choice->model, examiner) : NULL;
  g_autofree char *prefix = cs_key_sibling (key, parts, "private/");
  g_autoptr (CsTree) all = cs_tree_new ();
  CsSecretRules rules = cs_secret_rules_of_key (choice->after->base, key, parts, FALSE);
  CsSubject *subject;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (examiner == NULL || (is_resource && (type == NULL || !type->is_available)))
    return NULL;
  cs_overlay_copy (choice->after, prefix, all);
  subject = cs_subject_new (parts->kind, parts->id, cs_overlay_get_string (choice->after, object, "Name"), examiner);
  subject->values = get_private (all, prefix);
  subject->changed = get_private (has_new_examiner (choice, key, parts) ? all : choice->reported, prefix);
  subject->former = get_private (choice->after->base, prefix);
  subject->needs_examiner = choice->needs_examiner;
  g_variant_iter_init (&iter, subject->values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    cs_secret_collect (&rules, type, name, value, subject->secrets);
  g_ptr_array_add (choice->subjects, subject);
  return subject;
}

/* Returns: (transfer none) (nullable): the subject for the object of @key */
static CsSubject *
choose (Choice *choice, const char *key, const CsKey *parts)
{
  g_autofree char *object = g_strndup (key, parts->object_length);
  gpointer subject;

  if (g_hash_table_lookup_extended (choice->chosen, object, NULL, &subject))
    return subject;
  subject = add_subject (choice, object, key, parts);
  g_hash_table_insert (choice->chosen, g_steal_pointer (&object), subject);
  return subject;
}

static gboolean
choose_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Choice *choice = user_data;
  CsKey parts;

  if (cs_key_parse (key, &parts)
      && (parts.is_private || cs_key_is (&parts, CS_OBJECT_FENCE_DEVICE, "Agent")
          || (cs_key_is (&parts, CS_OBJECT_RESOURCE, "Type") && has_new_examiner (choice, key, &parts))))
    choose (choice, key, &parts);
  return TRUE;
}

static void
choose_level (Choice *choice, const char *level_key, const char *const *devices)
{
  gboolean is_written = cs_tree_lookup (choice->after->written, level_key, NULL) != NULL;

  for (guint i = 0; devices[i] != NULL; i++)
    {
      g_autofree char *key = g_strconcat ("/fence-devices/", devices[i], "/Agent", NULL);
      CsSubject *subject = NULL;
      CsKey parts;

      if (cs_key_parse (key, &parts) && (is_written || has_new_examiner (choice, key, &parts)))
        subject = choose (choice, key, &parts);
      if (subject != NULL && subject->level_key == NULL)
        subject->level_key = g_strdup (level_key);
      if (subject != NULL && subject->shared_level_key == NULL && devices[1] != NULL)
        subject->shared_level_key = g_strdup (level_key);
    }
}

/* The devices in fence levels that change, and the devices in any level that get another agent. */
static void
choose_levels (Choice *choice)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (choice->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      g_autofree char *key = g_strconcat ("/nodes/", ((CsNode *) nodes->pdata[i])->id, "/FenceLevels", NULL);
      GVariant *levels = cs_overlay_lookup (choice->after, key);

      if (levels == NULL || !g_variant_is_of_type (levels, G_VARIANT_TYPE ("aas")))
        continue;
      for (gsize j = 0; j < g_variant_n_children (levels); j++)
        {
          g_autofree const char **devices = NULL;

          g_variant_get_child (levels, j, "^a&s", &devices);
          choose_level (choice, key, devices);
        }
    }
}

/* Returns: (transfer full) (element-type CsSubject): the objects that modules and fence agents must examine */
GPtrArray *
cs_subjects_of_change (CsModel *model, CsOverlay *after, CsRequest *request)
{
  static const char *const whole[] = { "Import", "Restore", "Undo", NULL };
  g_autoptr (GHashTable) chosen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean is_set = g_str_equal (request->method, "SetProperties") || g_str_equal (request->method, "Apply");
  Choice choice = { model,
                    after,
                    after->written,
                    is_set || g_str_equal (request->method, "Import"),
                    g_ptr_array_new_with_free_func (cs_subject_free),
                    chosen };

  cs_tree_visit (after->written, "/resources/", choose_cb, &choice);
  /* The other methods that concern fence devices have been checked by cs_agent_calls_handle(). */
  if (!is_set && !g_strv_contains (whole, request->method))
    return choice.subjects;
  cs_tree_visit (after->written, "/fence-devices/", choose_cb, &choice);
  /* As with ResetProperties and SetFenceLevels, the agent may be installed on other nodes only. */
  choice.needs_examiner = FALSE;
  cs_tree_visit (after->deleted, "/fence-devices/", choose_cb, &choice);
  choose_levels (&choice);
  return choice.subjects;
}

/* Only the module knows whether an OCF agent needs a clone with primaries, and only the model whether it has one. */
static void
add_promotable (gpointer data, gpointer user_data)
{
  CsSubject *subject = data;
  CsResource *resource = cs_model_get_resource (user_data, subject->id);
  GVariantDict values;

  if (resource == NULL || !g_str_equal (subject->examiner, "ocf-agent"))
    return;
  g_variant_dict_init (&values, subject->values);
  g_variant_dict_insert (&values, "promotable", "b", cs_resource_is_promotable (resource));
  g_variant_unref (subject->values);
  subject->values = g_variant_ref_sink (g_variant_dict_end (&values));
}

/* Returns: (transfer full) (element-type CsSubject): all resources, or the one at the path @only_object (nullable) */
GPtrArray *
cs_subjects_of_model (CsModel *model, const char *only_object)
{
  g_autoptr (CsTransaction) nothing = cs_transaction_new ();
  g_autoptr (CsOverlay) present = cs_overlay_new (cs_model_get_tree (model), nothing);
  g_autoptr (GHashTable) chosen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Choice choice = { model, present, present->base, FALSE, g_ptr_array_new_with_free_func (cs_subject_free), chosen };
  g_autofree char *id = NULL, *prefix = NULL;
  CsObjectKind kind;

  if (only_object != NULL && (!cs_path_parse (only_object, &kind, &id) || kind != CS_OBJECT_RESOURCE))
    return choice.subjects;
  prefix = id != NULL ? g_strconcat ("/resources/", id, "/", NULL) : g_strdup ("/resources/");
  cs_tree_visit (present->base, prefix, choose_cb, &choice);
  g_ptr_array_foreach (choice.subjects, add_promotable, model);
  return choice.subjects;
}
