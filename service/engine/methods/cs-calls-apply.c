/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-calls.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-trial.h"

/* Cluster.Apply: several changes of settings in one transaction. */

static const char *const repeatable[] = { "SetProperties",
                                          "SetPrivateProperties",
                                          "ResetProperties",
                                          "SetPreferredOwners",
                                          "AddPossibleOwner",
                                          "RemovePossibleOwner",
                                          NULL };

typedef struct
{
  CsTransaction *whole;
  GHashTable *objects; /* the paths that have had a call */
  GHashTable *written; /* key -> CsChange of @whole */
} Batch;

/* @kind and @id are those of the first call's object. */
static gboolean
check_calls (GVariant *calls, CsObjectKind *kind, char **id, GError **error)
{
  guint n_renames = 0, n_expressions = 0;

  for (gsize i = 0; i < g_variant_n_children (calls); i++)
    {
      g_autofree char *own_id = NULL;
      const char *path, *method;
      CsObjectKind own_kind;
      gboolean is_allowed;

      g_variant_get_child (calls, i, "(&o&sav)", &path, &method, NULL);
      /* Two of these could be valid separately, and yet duplicate a name or close a cycle. */
      if (g_str_equal (method, "Rename"))
        is_allowed = n_renames++ == 0;
      else if (g_str_equal (method, "SetDependencyExpression"))
        is_allowed = n_expressions++ == 0;
      else
        is_allowed = g_strv_contains (repeatable, method);
      if (!is_allowed || !cs_path_parse (path, &own_kind, &own_id) || (i > 0 && own_kind != *kind))
        {
          g_set_error (
            error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
            _ (
              "Cannot apply %s to %s. One transaction changes the settings of objects of one kind, with at most one name and one dependency expression"),
            method, path);
          return FALSE;
        }
      *kind = own_kind;
      if (i == 0)
        *id = g_steal_pointer (&own_id);
    }
  if (*id == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The list of changes is empty"));
  return *id != NULL;
}

/* Each key is written once, so the history and Undo never see an intermediate value. */
static void
merge (Batch *batch, CsTransaction *part)
{
  while (part->changes->len > 0)
    {
      CsChange *change = part->changes->pdata[0], *earlier = g_hash_table_lookup (batch->written, change->key);

      g_hash_table_replace (batch->written, change->key, change);
      if (earlier != NULL)
        g_ptr_array_remove (batch->whole->changes, earlier);
      g_ptr_array_add (batch->whole->changes, g_ptr_array_steal_index (part->changes, 0));
    }
  g_ptr_array_extend_and_steal (batch->whole->conditions, g_ptr_array_ref (part->conditions));
  g_free (batch->whole->summary);
  batch->whole->summary = g_steal_pointer (&part->summary);
}

/* A call that edits the possible owners must see the result of the previous one. Returns: (nullable) */
static CsTrial *
try_earlier_owners (CsEngine *self, Batch *batch, const char *path)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, strrchr (path, '/') + 1, "PossibleOwners");
  CsChange *earlier = g_hash_table_lookup (batch->written, key);
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  CsTrial *trial;

  if (earlier == NULL)
    return NULL;
  cs_transaction_set (change, key, earlier->value);
  trial = cs_trial_begin (self->model);
  cs_trial_apply (trial, change);
  return trial;
}

static gboolean
add_call (CsEngine *self, CsRequest *request, Batch *batch, GVariant *call, GError **error)
{
  g_autoptr (GVariant) revisions = g_variant_lookup_value (request->options, "revisions", G_VARIANT_TYPE ("a{ot}"));
  g_autoptr (CsTransaction) part = NULL;
  const char *path, *method;
  guint64 revision = 0;
  CsTrial *trial;
  gboolean is_accepted;

  g_variant_get (call, "(&o&sav)", &path, &method, NULL);
  if (g_hash_table_add (batch->objects, g_strdup (path)) && revisions != NULL)
    g_variant_lookup (revisions, path, "t", &revision);
  trial = g_str_has_suffix (method, "PossibleOwner") ? try_earlier_owners (self, batch, path) : NULL;
  self->calls->part = &part;
  is_accepted = cs_calls_try (self, request, call, revision, error);
  self->calls->part = NULL;
  g_clear_pointer (&trial, cs_trial_end);
  if (part != NULL)
    merge (batch, part);
  return is_accepted;
}

static void
summarize (Batch *batch, const char *first_name)
{
  guint count = g_hash_table_size (batch->objects);

  g_free (batch->whole->summary);
  if (count == 1)
    batch->whole->summary = g_strdup_printf (_ ("Properties of “%s” changed"), first_name);
  else
    batch->whole->summary = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "Properties of %u object changed", "Properties of %u objects changed", count),
      count);
}

void
cs_method_cluster_apply (CsEngine *self, CsRequest *request)
{
  g_autoptr (GVariant) calls = g_variant_get_child_value (request->parameters, 0);
  g_autoptr (CsTransaction) whole = cs_engine_new_change (self, request);
  g_autoptr (GHashTable) objects = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) written = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GError) error = NULL;
  g_autofree char *id = NULL;
  Batch batch = { whole, objects, written };
  CsObjectKind kind = CS_OBJECT_CLUSTER;
  gboolean is_accepted = check_calls (calls, &kind, &id, &error);

  if ((kind == CS_OBJECT_FENCE_DEVICE || kind == CS_OBJECT_ALERT) && !cs_request_require (request, CS_RIGHT_ADMINISTER))
    return;
  for (gsize i = 0; is_accepted && i < g_variant_n_children (calls); i++)
    {
      g_autoptr (GVariant) call = g_variant_get_child_value (calls, i);

      is_accepted = add_call (self, request, &batch, call, &error);
    }
  if (!is_accepted)
    {
      cs_request_return_error (request, error);
      return;
    }
  if (g_variant_n_children (calls) > 1)
    summarize (&batch, cs_model_get_name (self->model, kind, id));
  cs_calls_submit (self, request, g_steal_pointer (&whole), NULL, NULL, NULL);
}
