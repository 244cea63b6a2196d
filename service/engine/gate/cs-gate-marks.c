/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-spelling.h"
#include "cs-engine-state.h"
#include "cs-entries.h"
#include "cs-gate-private.h"
#include "cs-secret.h"

/* Finds names in SecretProperties that hide nothing. Their author would believe that a secret is safe. */

typedef struct
{
  const char *mark;
  gboolean is_found;
} Search;

static const char *
search_entry_cb (const char *name, const char *text, gpointer user_data)
{
  Search *search = user_data;

  search->is_found |= name != NULL && g_ascii_strcasecmp (name, search->mark) == 0;
  return NULL;
}

static gboolean
search_key_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Search *search = user_data;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || !cs_secret_can_be_in (&parts))
    return TRUE;
  search_entry_cb (parts.property, "", search);
  cs_entries_foreach (value, search_entry_cb, search);
  return !search->is_found;
}

/* A value that the change removes is still in the history. */
static gboolean
names_value (CsGate *gate, const char *object, const char *mark)
{
  g_autofree char *prefix = g_strconcat (object, "/", NULL);
  Search search = { .mark = mark };

  cs_tree_visit (gate->after->written, prefix, search_key_cb, &search);
  cs_tree_visit (gate->after->base, prefix, search_key_cb, &search);
  return search.is_found;
}

/* Returns the row of @specs (nullable) that has @flags and the name @mark, or NULL. @meant considers the others. */
static const ClusterPropertySpec *
find_spec (const ClusterPropertySpec *specs, guint flags, const char *mark, ClusterSuggestion *meant)
{
  for (const ClusterPropertySpec *spec = specs; spec != NULL && spec->name != NULL; spec++)
    {
      if ((spec->flags & flags) != flags)
        continue;
      if (g_ascii_strcasecmp (spec->name, mark) == 0)
        return spec;
      if (meant != NULL)
        cluster_suggestion_consider (meant, spec->name);
    }
  return NULL;
}

/* Returns why @mark can have no effect, or NULL. It may well be set before the entry that it names, or after it. */
static char *
find_fault (CsGate *gate, const char *object, CsObjectKind kind, const char *mark)
{
  const char *type_name = kind == CS_OBJECT_RESOURCE ? cs_overlay_get_string (gate->after, object, "Type") : NULL;
  CsResourceType *type = type_name != NULL ? cs_model_get_type_by_name (gate->engine->model, type_name) : NULL;
  const ClusterPropertySpec *declared = type != NULL ? type->specs : NULL, *spec;
  g_autofree char *first = g_strndup (mark, strcspn (mark, ".=")), *warning = NULL;
  ClusterSuggestion meant = { mark };

  if (find_spec (cs_common_specs[kind], CS_PROPERTY_GUARDED, mark, &meant) != NULL
      || find_spec (declared, 0, mark, &meant) != NULL || names_value (gate, object, mark))
    return NULL;
  if ((spec = find_spec (cs_common_specs[kind], 0, mark, NULL)) != NULL)
    return g_strdup_printf (_ ("SecretProperties cannot hide %s, which is always shown. Keep secrets in commands, URLs "
                               "and private properties"),
                            spec->name);
  if (find_spec (declared, 0, first, NULL) != NULL)
    return g_strdup_printf (_ ("SecretProperties takes only names. To hide an entry of %s, give the name of the entry"),
                            first);
  if (meant.best != NULL && meant.distance <= MIN (strlen (mark) / 4, 2))
    return g_strdup_printf (_ ("SecretProperties: no property or entry is named “%.64s”, so it would hide nothing. Did "
                               "you mean “%s”?"),
                            mark, meant.best);
  warning = g_strdup_printf (_ ("SecretProperties: no property or entry is named “%.64s” at present"), mark);
  cs_request_add_warning (gate->request, warning);
  return NULL;
}

/* Only new marks are examined. */
gboolean
cs_gate_check_marks (CsGate *gate, const char *key, const CsKey *parts, GVariant *value)
{
  g_autofree const char **marks = NULL, **stored = NULL;
  g_autofree char *object = NULL;
  GVariant *before;

  if (!cs_key_is (parts, parts->kind, CS_SECRET_MARKS) || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY)
      || gate->source == CS_GATE_RESTORE || gate->source == CS_GATE_UNDO)
    return TRUE;
  object = g_strndup (key, parts->object_length);
  marks = g_variant_get_strv (value, NULL);
  before = cs_secret_rules_of_key (gate->after->base, key, parts, FALSE).marks;
  stored = before != NULL ? g_variant_get_strv (before, NULL) : g_new0 (const char *, 1);
  for (guint i = 0; marks[i] != NULL && gate->error == NULL; i++)
    {
      g_autofree char *fault =
        !g_strv_contains (stored, marks[i]) ? find_fault (gate, object, parts->kind, marks[i]) : NULL;

      if (fault != NULL && gate->is_lenient)
        cs_request_add_warning (gate->request, fault);
      else if (fault != NULL)
        g_set_error_literal (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, fault);
    }
  return gate->error == NULL;
}
