/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-harmless.h"
#include "cs-jobs.h"
#include "cs-method-handlers.h"
#include "cs-migrate.h"
#include "cs-names.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"

/* What objects of every kind have: names and properties. */

/* A fence device knows a machine by what it was called when that was set up and tested. */
static void
keep_plugs (CsEngine      *self,
            CsTransaction *change,
            const char    *old_name,
            const char    *name)
{
  g_autoptr(GPtrArray) devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);

  for (guint i = 0; i < devices->len; i++)
    {
      CsFenceDevice *device = devices->pdata[i];
      const char *node, *plug;
      GVariantBuilder plugs;
      GVariantIter iter;

      g_variant_builder_init (&plugs, G_VARIANT_TYPE ("a{ss}"));
      g_variant_iter_init (&iter, cs_properties_get (&device->properties, CS_FENCE_DEVICE_PLUGS));
      while (g_variant_iter_next (&iter, "{&s&s}", &node, &plug))
        if (!g_str_equal (node, old_name) && !g_str_equal (node, name))
          g_variant_builder_add (&plugs, "{ss}", node, plug);
      g_variant_builder_add (&plugs, "{ss}", name, cs_fence_device_get_plug (device, old_name));
      cs_ownership_require_same (self, change, CS_OBJECT_FENCE_DEVICE, device->id, "Name");
      cs_ownership_require_same (self, change, CS_OBJECT_FENCE_DEVICE, device->id, "Plugs");
      cs_engine_set (change, CS_OBJECT_FENCE_DEVICE, device->id, "Plugs", g_variant_builder_end (&plugs));
    }
}

void
cs_method_rename_object (CsEngine  *self,
                         CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GError) error = NULL;
  const char *old_name = cs_model_get_name (self->model, request->kind, request->object_id), *name;

  g_variant_get (request->parameters, "(&s)", &name);
  if (!g_str_equal (old_name, name) && !cs_calls_check_name (self, request->kind, name, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup_printf (_("“%s” renamed to “%s”"), old_name, name);
  if (!g_str_equal (old_name, name))
    cs_names_release (self, change, request->kind, request->object_id);
  if (!g_str_equal (old_name, name) && request->kind == CS_OBJECT_NODE)
    keep_plugs (self, change, old_name, name);
  cs_engine_set (change, request->kind, request->object_id, "Name", g_variant_new_string (name));
  cs_calls_submit_named (self, request, g_steal_pointer (&change), request->kind, name, NULL);
}

static gboolean
reset_one (CsEngine       *self,
           CsTransaction  *change,
           CsRequest      *request,
           const char     *name,
           GError        **error)
{
  const CsPropertyTable *table = cs_model_get_table (self->model, request->kind);
  int at = cs_property_table_find (table, name);
  g_autofree char *private_name = g_strconcat ("private/", name, NULL);
  g_autofree char *private_key = cs_engine_key (request->kind, request->object_id, private_name);
  CsResource *resource = request->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, request->object_id) : NULL;
  const CsChangedDefault *changed = cs_migrate_find_default (request->kind, resource != NULL ? resource->type : NULL, name);

  if (changed != NULL)
    cs_engine_set (change, request->kind, request->object_id, name, g_variant_new_string (changed->value));
  else if (at >= 0 && (table->specs[at].flags & (CS_PROPERTY_READ_ONLY | CS_PROPERTY_HIDDEN)) == 0)
    cs_engine_unset (change, request->kind, request->object_id, name);
  else if (cs_tree_lookup (cs_model_get_tree (self->model), private_key, NULL) != NULL)
    cs_transaction_delete (change, private_key);
  else
    {
      if (resource != NULL && resource->type != NULL && cs_resource_type_find_spec (resource->type, name) != NULL)
        return TRUE; /* has its default already */
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” has no property “%s” that can be reset"),
                   cs_model_get_name (self->model, request->kind, request->object_id), name);
      return FALSE;
    }
  return TRUE;
}

/* The options of SetProperties put private properties and defaults into the same transaction. */
static gboolean
add_optional_changes (CsEngine       *self,
                      CsTransaction  *change,
                      CsRequest      *request,
                      GError        **error)
{
  g_autoptr(GVariant) values = g_variant_lookup_value (request->options, "private", G_VARIANT_TYPE_VARDICT);
  CsResource *resource = request->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, request->object_id) : NULL;
  g_autofree const char **names = NULL;

  if (values != NULL && !cs_calls_add_private (self, change, request->kind, request->object_id, resource != NULL ? resource->type : NULL, values, error))
    return FALSE;
  g_variant_lookup (request->options, "reset", "^a&s", &names);
  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    if (!reset_one (self, change, request, names[i], error))
      return FALSE;
  return TRUE;
}

/* The setting is ignored wherever it cannot apply. This only tells the caller so. An empty group may still get its addresses. */
static gboolean
check_quorum_setting (CsEngine   *self,
                      CsRequest  *request,
                      GVariant   *values,
                      GError    **error)
{
  CsGroup *group = request->kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, request->object_id) : NULL;
  gboolean is_wanted = FALSE;
  const char *why;

  g_variant_lookup (values, "FailoverWithoutQuorum", "b", &is_wanted);
  if (!is_wanted || group == NULL || group->resources->len == 0)
    return TRUE;
  why = cs_harmless_why_needs_quorum (self->model, group);
  if (why != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Group “%s” cannot fail over without quorum: %s"), cs_group_get_name (group), why);
  return why == NULL;
}

void
cs_method_set_properties (CsEngine  *self,
                          CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GVariant) values = g_variant_get_child_value (request->parameters, 0);
  g_autoptr(GError) error = NULL;

  if (!cs_calls_add_properties (self, change, request->kind, request->object_id, values, &error) ||
      !add_optional_changes (self, change, request, &error) || !check_quorum_setting (self, request, values, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup_printf (_("Properties of “%s” changed"), cs_model_get_name (self->model, request->kind, request->object_id));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_reset_properties (CsEngine  *self,
                            CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autofree const char **names = NULL;
  g_autoptr(GError) error = NULL;

  g_variant_get (request->parameters, "(^a&s)", &names);
  for (guint i = 0; names[i] != NULL; i++)
    if (!reset_one (self, change, request, names[i], &error))
      {
        cs_request_return_error (request, error);
        return;
      }
  change->summary = g_strdup_printf (_("Properties of “%s” reset to their defaults"), cs_model_get_name (self->model, request->kind, request->object_id));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_set_private_properties (CsEngine  *self,
                                  CsRequest *request)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GVariant) values = g_variant_get_child_value (request->parameters, 0);
  CsResource *resource = request->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, request->object_id) : NULL;
  g_autoptr(GError) error = NULL;

  if (!cs_calls_add_private (self, change, request->kind, request->object_id, resource != NULL ? resource->type : NULL, values, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup_printf (_("Private properties of “%s” changed"), cs_model_get_name (self->model, request->kind, request->object_id));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_set_maintenance (CsEngine  *self,
                           CsRequest *request)
{
  CsTransaction *change = cs_engine_new_change (self, request);
  const char *id = request->object_id, *name = cs_model_get_name (self->model, request->kind, id);
  guint64 until = 0;
  gboolean on;

  g_variant_get (request->parameters, "(b)", &on);
  g_variant_lookup (request->options, "until", "t", &until);
  change->summary = g_strdup_printf (on ? _("“%s” put into maintenance") : _("Maintenance of “%s” ended"), name);
  if (on)
    cs_engine_set (change, request->kind, id, "Maintenance", g_variant_new_boolean (TRUE));
  else
    cs_engine_unset (change, request->kind, id, "Maintenance");
  if (on && until != 0)
    cs_engine_set (change, request->kind, id, "MaintenanceUntil", g_variant_new_uint64 (until));
  else
    cs_engine_unset (change, request->kind, id, "MaintenanceUntil");
  if (request->kind != CS_OBJECT_RESOURCE && on && request->reason != NULL)
    cs_engine_set (change, request->kind, id, "MaintenanceReason", g_variant_new_string (request->reason));
  else if (request->kind != CS_OBJECT_RESOURCE)
    cs_engine_unset (change, request->kind, id, "MaintenanceReason");
  cs_calls_note_operator (self, change, request, on ? "maintenance-on" : "maintenance-off", change->summary);
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

void
cs_method_explain (CsEngine  *self,
                   CsRequest *request)
{
  gboolean wants_exclusions = FALSE;

  g_variant_lookup (request->options, "exclusions", "b", &wants_exclusions);
  cs_request_return (request, g_variant_new ("(@a{sv})", wants_exclusions ? cs_explain_exclusions (self) : cs_explain_object (self, request->kind, request->object_id)));
}

void
cs_method_job_cancel (CsEngine  *self,
                      CsRequest *request)
{
  if (cs_jobs_stop (self, request->object_id, _("canceled")))
    cs_request_return (request, g_variant_new ("()"));
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Operation %s has already finished and cannot "
                                                                         "be canceled"), request->object_id);
}
