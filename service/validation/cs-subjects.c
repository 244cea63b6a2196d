/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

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
  gboolean is_import;
  GPtrArray *subjects;
  char *object; /* (nullable): the last one that was looked at */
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

static void
add_subject (Choice *choice, const char *key, const CsKey *parts)
{
  gboolean is_resource = parts->kind == CS_OBJECT_RESOURCE;
  const char *examiner = cs_overlay_get_string (choice->after, choice->object, is_resource ? "Type" : "Agent");
  CsResourceType *type = is_resource && examiner != NULL ? cs_model_get_type_by_name (choice->model, examiner) : NULL;
  g_autofree char *prefix = cs_key_sibling (key, parts, "private/");
  g_autoptr(CsTree) all = cs_tree_new ();
  CsSecretRules rules = cs_secret_rules_of_key (choice->after->base, key, parts, FALSE);
  CsSubject *subject;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (examiner == NULL || (is_resource && (type == NULL || !type->is_available)))
    return;
  cs_overlay_copy (choice->after, prefix, all);
  subject =
    cs_subject_new (parts->kind, parts->id, cs_overlay_get_string (choice->after, choice->object, "Name"), examiner);
  subject->values = get_private (all, prefix);
  subject->changed = get_private (choice->reported, prefix);
  subject->needs_examiner = choice->is_import;
  g_variant_iter_init (&iter, subject->values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    cs_secret_collect (&rules, type, name, value, subject->secrets);
  g_ptr_array_add (choice->subjects, subject);
}

static gboolean
choose_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Choice *choice = user_data;
  g_autofree char *object = NULL;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || (!parts.is_private && !cs_key_is (&parts, CS_OBJECT_FENCE_DEVICE, "Agent")))
    return TRUE;
  object = g_strndup (key, parts.object_length);
  if (g_strcmp0 (object, choice->object) == 0)
    return TRUE;
  g_free (choice->object);
  choice->object = g_steal_pointer (&object);
  add_subject (choice, key, &parts);
  return TRUE;
}

/* Returns: (transfer full) (element-type CsSubject): the objects whose private properties @request writes */
GPtrArray *
cs_subjects_of_change (CsModel *model, CsOverlay *after, CsRequest *request)
{
  static const char *const whole[] = { "Import", "Restore", "Undo", NULL };
  Choice choice = { model,
                    after,
                    after->written,
                    g_str_equal (request->method, "Import"),
                    g_ptr_array_new_with_free_func (cs_subject_free),
                    NULL };

  cs_tree_visit (after->written, "/resources/", choose_cb, &choice);
  /* The methods of fence devices have been checked by cs_agent_calls_handle(). */
  if (g_strv_contains (whole, request->method))
    cs_tree_visit (after->written, "/fence-devices/", choose_cb, &choice);
  g_free (choice.object);
  return choice.subjects;
}

/* Returns: (transfer full) (element-type CsSubject): all resources, or the one at the path @only_object (nullable) */
GPtrArray *
cs_subjects_of_model (CsModel *model, const char *only_object)
{
  g_autoptr(CsTransaction) nothing = cs_transaction_new ();
  g_autoptr(CsOverlay) present = cs_overlay_new (cs_model_get_tree (model), nothing);
  Choice choice = { model, present, present->base, FALSE, g_ptr_array_new_with_free_func (cs_subject_free), NULL };
  g_autofree char *id = NULL, *prefix = NULL;
  CsObjectKind kind;

  if (only_object != NULL && (!cs_path_parse (only_object, &kind, &id) || kind != CS_OBJECT_RESOURCE))
    return choice.subjects;
  prefix = id != NULL ? g_strconcat ("/resources/", id, "/", NULL) : g_strdup ("/resources/");
  cs_tree_visit (present->base, prefix, choose_cb, &choice);
  g_free (choice.object);
  return choice.subjects;
}
