/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-asked.h"
#include "cs-calls-depend.h"
#include "cs-calls-move.h"
#include "cs-calls-resource.h"
#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-calls.h"
#include "cs-checkpoint.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-freeze-promise.h"
#include "cs-jobs.h"
#include "cs-maintenance-state.h"
#include "cs-method-handlers.h"
#include "cs-names.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-remains.h"
#include "cs-runtime.h"
#include "cs-volumes.h"

static CsGroup *
group_of (CsEngine  *self,
          CsRequest *request)
{
  return cs_model_get_group (self->model, request->object_id);
}

static void
set_or_unset_until (CsTransaction *change,
                    CsRequest     *request,
                    const char    *property)
{
  guint64 until = 0;

  g_variant_lookup (request->options, "until", "t", &until);
  if (until != 0)
    cs_engine_set (change, request->kind, request->object_id, property, g_variant_new_uint64 (until));
  else
    cs_engine_unset (change, request->kind, request->object_id, property);
}

/* What single resources were asked for before no longer counts. */
static void
forget_single_wishes (CsTransaction *change,
                      CsGroup       *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (!g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE), "group"))
        cs_engine_unset (change, CS_OBJECT_RESOURCE, resource->id, "PersistentState");
      if (cs_properties_get_uint64 (&resource->properties, CS_RESOURCE_OFFLINE_UNTIL) != 0)
        cs_engine_unset (change, CS_OBJECT_RESOURCE, resource->id, "OfflineUntil");
    }
}

/* Nobody waits any more because of what was before. */
static void
ask_afresh (CsEngine      *self,
            CsTransaction *change,
            CsRequest     *request)
{
  CsGroup *group = group_of (self, request);

  cs_asked_add (self, change, CS_OBJECT_GROUP, request->object_id, CS_ASKED_AFRESH);
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, request->object_id, "ColdHeld");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, request->object_id, "Failovers");
  for (guint i = 0; cs_group_is_clone (group) && i < group->primaries->len; i++)
    cs_ownership_drop (self, change, CS_OBJECT_GROUP, ((CsGroup *) group->primaries->pdata[i])->id, "Failovers");
}

void
cs_method_group_online (CsEngine  *self,
                        CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = NULL;

  change = cs_engine_new_change (self, request);
  cs_calls_find_host (self, change, request, group);
  if (change->changes->len == 0 && !cs_calls_check_online (self, request, group->resources))
    return;
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "PersistentState", g_variant_new_boolean (TRUE));
  cs_engine_unset (change, CS_OBJECT_GROUP, group->id, "OfflineUntil");
  forget_single_wishes (change, group);
  ask_afresh (self, change, request);
  cs_calls_start_providers (self, change, group);
  cs_calls_note_operator (self, change, request, "online-requested", _("Requested to come online"));
  cs_calls_submit (self, request, g_steal_pointer (&change), "online", NULL, NULL);
}

void
cs_method_group_offline (CsEngine  *self,
                         CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);

  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "PersistentState", g_variant_new_boolean (FALSE));
  set_or_unset_until (change, request, "OfflineUntil");
  forget_single_wishes (change, group);
  ask_afresh (self, change, request);
  cs_calls_note_operator (self, change, request, "offline-requested", _("Requested to go offline"));
  cs_calls_submit (self, request, g_steal_pointer (&change), "offline", NULL, NULL);
}

void
cs_method_group_delete (CsEngine  *self,
                        CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  g_autofree char *group_key = cs_engine_key (CS_OBJECT_GROUP, group->id, NULL);
  /* Only validation/cs-hand-back.c can set this option. The monitors take the resources back when maintenance ends. */
  gboolean is_handed_back = g_variant_lookup (request->options, "handed-back", "b", NULL) && (request->plan || cs_group_is_maintained (group));
  gboolean destroy = is_handed_back;

  g_variant_lookup (request->options, "destroy", "b", &destroy);
  if (group->resources->len > 0 && !destroy)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, g_dngettext (GETTEXT_PACKAGE,
                                                                                  "Group “%s” still contains %u resource. "
                                                                                  "To delete both, run: cluster group "
                                                                                  "delete %s --destroy",
                                                                                  "Group “%s” still contains %u resources. "
                                                                                  "To delete them with the group, run: "
                                                                                  "cluster group delete %s --destroy", group->resources->len),
                                   cs_group_get_name (group), group->resources->len,
                                                                     CS_WORD (cs_group_get_name (group)));
      return;
    }
  change = cs_engine_new_change (self, request);
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, NULL);

      if (!is_handed_back && !cs_remains_are_none (self, resource))
        {
          cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("“%s” is %s. Take group “%s” offline "
                                                                               "before deleting it: cluster group "
                                                                               "offline %s"), cs_resource_get_name (resource),
                                       cs_resource_state_to_string (resource->state), cs_group_get_name (group),
                                                                             CS_WORD (cs_group_get_name (group)));
          return;
        }
      if (cs_resource_is_volume (resource))
        cs_request_add_warning (request, CS_FORMAT (_("The data of “%s” is kept. To see it, run: cluster volume list"), cs_resource_get_name (resource)));
      cs_names_release (self, change, CS_OBJECT_RESOURCE, resource->id);
      cs_transaction_delete_tree (change, key);
      cs_runtime_forget_resource (change, resource->id);
      cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, key, NULL, cs_model_get_revision (self->model));
    }
  change->summary = g_strdup_printf (_("Group “%s” deleted"), cs_group_get_name (group));
  cs_names_release (self, change, CS_OBJECT_GROUP, group->id);
  cs_transaction_delete_tree (change, group_key);
  cs_runtime_clear_parts (change, cs_model_get_tree (self->model), group->id);
  cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, group_key, NULL, cs_model_get_revision (self->model));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_group_set_preferred_owners (CsEngine  *self,
                                      CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autofree const char **paths = NULL;
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();

  g_variant_get (request->parameters, "(^a&o)", &paths);
  for (guint i = 0; paths[i] != NULL; i++)
    {
      CsNode *node = cs_calls_find_node (self, request, paths[i]);

      if (node == NULL)
        return;
      if (g_ptr_array_find_with_equal_func (ids, node->id, g_str_equal, NULL))
        {
          cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("Node “%s” is listed twice"), cs_node_get_name (node));
          return;
        }
      g_ptr_array_add (ids, node->id);
    }
  change->summary = g_strdup_printf (_("Preferred owners of group “%s” changed"), cs_group_get_name (group));
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "PreferredOwners", g_variant_new_strv ((const char *const *) ids->pdata, ids->len));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_group_create_resource (CsEngine  *self,
                                 CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GVariant) values = NULL, private_values = NULL;
  g_autoptr(GError) error = NULL;
  const char *name, *type_name, *id = request->new_id;
  CsResourceType *type;

  g_variant_get (request->parameters, "(&s&s@a{sv}@a{sv})", &name, &type_name, &values, &private_values);
  type = cs_model_get_type_by_name (self->model, type_name);
  if (type == NULL)
    g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Resource type “%s” does not exist. List the "
                                                                   "installed types with: cluster type list"), type_name);
  else if (cs_calls_check_name (self, CS_OBJECT_RESOURCE, name, &error) && cs_calls_add_properties (self, change, CS_OBJECT_RESOURCE, id, values, &error))
    cs_calls_add_private (self, change, CS_OBJECT_RESOURCE, id, type, private_values, &error);
  if (error != NULL)
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup_printf (_("Resource “%s” created in group “%s”"), name, cs_group_get_name (group));
  cs_engine_set (change, CS_OBJECT_RESOURCE, id, "Name", g_variant_new_string (name));
  cs_calls_add_type (self, change, id, type_name, values);
  if (cs_freeze_is_default (group, type, values))
    cs_engine_set (change, CS_OBJECT_RESOURCE, id, "SafeWithoutFencing", g_variant_new_string ("auto"));
  cs_engine_set (change, CS_OBJECT_RESOURCE, id, "Group", g_variant_new_string (group->id));
  /* a newcomer to a group that is online waits until somebody asks for it, so that its dependencies can be made first */
  if (cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    cs_engine_set (change, CS_OBJECT_RESOURCE, id, "PersistentState", g_variant_new_string ("offline"));
  cs_calls_submit_new (self, request, g_steal_pointer (&change), CS_OBJECT_RESOURCE, name);
}

void
cs_method_group_hold (CsEngine  *self,
                      CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  guint64 until = 0;
  GVariantDict value;

  g_variant_lookup (request->options, "until", "t", &until);
  g_variant_dict_init (&value, NULL);
  g_variant_dict_insert (&value, "until", "t", until);
  g_variant_dict_insert (&value, "reason", "s", request->reason != NULL ? request->reason : "");
  g_variant_dict_insert (&value, "by", "s", request->author != NULL ? request->author : "");
  change->summary = g_strdup_printf (_("Group “%s” put on hold"), cs_group_get_name (group));
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "Hold", g_variant_dict_end (&value));
  cs_calls_note_operator (self, change, request, "hold", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_group_release (CsEngine  *self,
                         CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);

  change->summary = g_strdup_printf (_("Hold on group “%s” released"), cs_group_get_name (group));
  cs_engine_unset (change, CS_OBJECT_GROUP, group->id, "Hold");
  cs_calls_note_operator (self, change, request, "release", change->summary);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_group_cancel_operation (CsEngine  *self,
                                  CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(GPtrArray) jobs = cs_model_list (self->model, CS_OBJECT_JOB);
  gboolean any = FALSE;

  for (guint i = 0; i < jobs->len; i++)
    {
      CsJob *job = jobs->pdata[i];

      if (job->state == CS_JOB_RUNNING && g_str_equal (job->target, group->path))
        any |= request->plan || cs_jobs_stop (self, job->id, _("canceled"));
    }
  if (any && request->plan)
    cs_calls_submit (self, request, cs_engine_new_change (self, request), NULL, NULL, NULL);
  else if (any)
    cs_request_return_changed (request, NULL, 0, NULL);
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Group “%s” has no running operation that was "
                                                                         "requested on this node. Cancel an operation "
                                                                         "on the node where it was requested"), cs_group_get_name (group));
}

void
cs_method_group_plan (CsEngine  *self,
                      CsRequest *request)
{
  CsGroup *group = group_of (self, request);
  g_autoptr(GVariant) arguments = NULL, calls = NULL;
  g_autoptr(GError) error = NULL;
  const char *method;
  GVariant *result;

  g_variant_get (request->parameters, "(&s@av)", &method, &arguments);
  calls = g_variant_ref_sink (g_variant_new_parsed ("[(%o, %s, %@av)]", group->path, method, arguments));
  result = cs_calls_plan (self, request, calls, &error);
  if (result != NULL)
    cs_request_return (request, g_variant_new ("(@a{sv})", result));
  else
    cs_request_return_error (request, error);
}
