/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint.h"
#include "cs-saved-state.h"
#include "cs-traits.h"

/* A module's state is stored among its resource's checkpoints, so it is never shown and is deleted with them. */

static char *
build_key (const char *resource_id)
{
  return cs_checkpoint_build_key (resource_id, "state");
}

/* A resource that runs only with a primary takes its state from node to node. Each instance of a clone has its
 * own, unless its type says otherwise. */
static CsResource *
get_keeper (CsResource *resource)
{
  if (resource->group == NULL || resource->definition == NULL)
    return resource;
  if (resource->group->part == CS_PART_PRIMARY || cs_resource_has_trait (resource->definition, CS_TRAIT_SHARES_STATE))
    return resource->definition;
  return resource;
}

static void
saved_cb (guint64 index, const GError *error, gpointer user_data)
{
  if (error != NULL)
    g_dbus_method_invocation_return_gerror (user_data, error);
  else
    g_dbus_method_invocation_return_value (user_data, g_variant_new_parsed ("(<(%t,)>,)", index));
}

/* Two resources for one guest could start it on two nodes. Returns: (nullable): the resource that has it already */
static CsResource *
find_rival (CsModel *model, CsResource *resource, const char *guest)
{
  if (guest == NULL || resource->type == NULL || !g_str_equal (cs_resource_get_type_name (resource), CS_GUEST_TYPE)
      || g_strcmp0 (guest, cs_saved_state_get_guest (cs_saved_state_look_up (model, resource->id, NULL))) == 0)
    return NULL;
  for (guint i = 0; i < resource->type->resources->len; i++)
    {
      CsResource *other = resource->type->resources->pdata[i];

      if (g_strcmp0 (guest, cs_saved_state_get_guest (cs_saved_state_look_up (model, other->id, NULL))) == 0)
        return other;
    }
  return NULL;
}

/* Returns: whether @invocation was answered with an error, because another resource has @guest (nullable) */
static gboolean
refuse_guest (CsModel *model, CsResource *resource, const char *guest, GDBusMethodInvocation *invocation)
{
  CsResource *rival = find_rival (model, resource, guest);

  if (rival != NULL)
    g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                                           _ ("the guest already belongs to the resource “%s”"),
                                           cs_resource_get_name (rival));
  return rival != NULL;
}

static void
save (CsModel *model, CsDatabase *database, CsResource *resource, GVariant *options, GDBusMethodInvocation *invocation)
{
  g_autoptr (GVariant) state = g_variant_lookup_value (options, "value", G_VARIANT_TYPE_VARDICT);
  g_autofree char *key = build_key (resource->id), *type_key = g_strdup_printf ("/resources/%s/Type", resource->id);
  CsTransaction *change;
  guint64 revision = 0;

  if (state == NULL || g_variant_get_size (state) > CS_CHECKPOINT_VALUE_MAX)
    {
      g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                                             _ ("the state must be a dictionary of at most 1000 KiB"));
      return;
    }
  if (refuse_guest (model, resource, cs_saved_state_get_guest (state), invocation))
    return;
  g_variant_lookup (options, "revision", "t", &revision);
  change = cs_transaction_new ();
  cs_transaction_add_condition (change, CS_CONDITION_EQUAL, type_key,
                                g_variant_new_string (cs_resource_get_type_name (resource)), 0);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, revision);
  cs_transaction_set (change, key, state);
  cs_database_submit (database, change, 0, saved_cb, invocation);
}

static void
load (CsModel *model, CsResource *resource, GVariant *options, GDBusMethodInvocation *invocation)
{
  guint64 revision = 0;
  GVariant *state = resource != NULL ? cs_saved_state_look_up (model, get_keeper (resource)->id, &revision) : NULL;
  gboolean is_owner = resource != NULL && resource->group != NULL
                      && g_str_equal (cs_group_get_owner (resource->group), cs_model_get_local_node_id (model));
  const char *guest;

  if (resource != NULL && g_variant_lookup (options, "stopped", "b", NULL) && cs_resource_is_started (resource))
    {
      g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                                             _ ("The resource is running, so nothing was changed. Stop it first: "
                                                "cluster resource offline %s"),
                                             cs_resource_get_name (resource));
      return;
    }
  if (resource != NULL && g_variant_lookup (options, "guest", "&s", &guest)
      && refuse_guest (model, resource, guest, invocation))
    return;
  g_dbus_method_invocation_return_value (
    invocation, g_variant_new_parsed ("(<(%*, %t, %b)>,)", state != NULL ? state : g_variant_new ("a{sv}", NULL),
                                      state != NULL ? revision : 0, is_owner));
}

/* Returns: (transfer none) (nullable): an `a{sv}` */
GVariant *
cs_saved_state_look_up (CsModel *model, const char *resource_id, guint64 *revision)
{
  g_autofree char *key = build_key (resource_id);
  GVariant *state = cs_tree_lookup (cs_model_get_tree (model), key, revision);

  return state != NULL && g_variant_is_of_type (state, G_VARIANT_TYPE_VARDICT) ? state : NULL;
}

/* Returns: (nullable): the UUID in the @state (nullable) of a guest, once the cluster has run that guest */
const char *
cs_saved_state_get_guest (GVariant *state)
{
  const char *uuid = NULL;

  if (state == NULL)
    return NULL;
  g_variant_get_data (state); /* serializing it later would invalidate the string */
  if (g_variant_lookup (state, "generation", "t", NULL))
    g_variant_lookup (state, "uuid", "&s", &uuid);
  return uuid;
}

/* Returns: whether this call of ResourceMonitor.Ask was LoadState or SaveState. The pool has verified `type`. */
gboolean
cs_saved_state_answer (CsModel *model, CsDatabase *database, GDBusMethodInvocation *invocation)
{
  g_autofree const char **words = NULL;
  g_autoptr (GVariant) options = NULL;
  const char *method, *type = "";
  CsResource *resource;

  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(&s^a&s@a{sv})", &method, &words, &options);
  g_variant_lookup (options, "type", "&s", &type);
  resource = words[0] != NULL ? cs_model_get_resource (model, words[0]) : NULL;
  if (resource != NULL && !g_str_equal (cs_resource_get_type_name (resource), type))
    resource = NULL;
  if (g_str_equal (method, "LoadState"))
    load (model, resource, options, invocation);
  else if (g_str_equal (method, "SaveState") && resource != NULL)
    save (model, database, get_keeper (resource), options, invocation);
  else
    return FALSE;
  return TRUE;
}
