/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-hand-back.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/*
 * Group.Delete with `keep-running` is a series of ordinary calls. It plans the deletion and each hand-back, turns on
 * maintenance mode, hands the resources back, and deletes the group. After an interruption, the group is still in
 * maintenance mode, so nothing is started or stopped, and the call can be repeated.
 */

#define CONTROL_TIMEOUT_MS 90000
/* A monitor refuses until it has heard of maintenance mode. */
#define RETRY_MS 100
#define RETRIES_MAX 100

/* A resource that runs on a node. The model may change between the calls, so this has no pointers into it. */
typedef struct
{
  char *id;
  char *path;
  char *name;
  char *node_path;
  char *node;
} Copy;

typedef struct HandBack HandBack;

/* Either makes the next call, or answers the request. */
typedef void (*Step) (HandBack *self);

struct HandBack
{
  CsModel *model;
  CsRequest *request;
  CsForwardHandle carry_out;
  GObject *service;
  char *name;
  gboolean is_maintained; /* the planning is over */
  gboolean is_at_boot;
  GPtrArray *copies; /* those that are left */
  GPtrArray *steps;  /* of the plan */
  GPtrArray *notes;
  GPtrArray *warnings;
  guint retries;

  Step next;        /* (nullable) */
  GVariant *result; /* (nullable): the a{sv} of the last call */
  GError *error;    /* (nullable): instead of that */
};

static void ask_next (HandBack *self);

static void
copy_free (gpointer data)
{
  Copy *copy = data;

  g_free (copy->id);
  g_free (copy->path);
  g_free (copy->name);
  g_free (copy->node_path);
  g_free (copy->node);
  g_free (copy);
}

static gboolean
step_cb (gpointer user_data)
{
  HandBack *self = user_data;
  Step step = self->next;

  self->next = NULL;
  step (self);
  if (self->next != NULL)
    return G_SOURCE_REMOVE;
  cs_request_unref (self->request);
  g_object_unref (self->service);
  g_free (self->name);
  g_ptr_array_unref (self->copies);
  g_ptr_array_unref (self->steps);
  g_ptr_array_unref (self->notes);
  g_ptr_array_unref (self->warnings);
  g_clear_pointer (&self->result, g_variant_unref);
  g_clear_error (&self->error);
  g_free (self);
  return G_SOURCE_REMOVE;
}

/* May be called inside the engine, which must not be entered again from here. */
static void
answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  HandBack *self = user_data;

  self->result = result != NULL ? g_variant_get_child_value (result, g_variant_n_children (result) - 1) : NULL;
  self->error = result == NULL ? g_error_copy (error) : NULL;
  g_timeout_add (result != NULL ? 0 : RETRY_MS, step_cb, self);
}

/* Calls @method on @copy, or on the group if that is NULL. */
static void
call (HandBack *self, const Copy *copy, const char *method, GVariant *parameters, GVariant *options, Step next)
{
  g_autoptr (CsRequest) request = cs_request_new (
    copy != NULL ? CS_OBJECT_RESOURCE : CS_OBJECT_GROUP, copy != NULL ? copy->id : self->request->object_id,
    copy != NULL ? "org.cluster.Resource" : "org.cluster.Group", method, parameters, options, answered_cb, self);

  g_clear_pointer (&self->result, g_variant_unref);
  g_clear_error (&self->error);
  request->author = g_strdup (self->request->author);
  request->reason = g_strdup (self->request->reason);
  request->new_id = g_strdup (self->request->new_id);
  request->uid = self->request->uid;
  self->next = next;
  self->carry_out (request, self->service);
}

static void
fail (HandBack *self)
{
  if (self->is_maintained)
    cs_request_return_new_error (
      self->request, CLUSTER_ERROR_FAILED,
      _ (
        "%s. Group “%s” is now in maintenance mode. Repeat the command, or keep the group with: cluster maintenance off %s"),
      self->error->message, self->name, CS_WORD (self->name));
  else
    cs_request_return_error (self->request, self->error);
}

static gboolean
add_copy (HandBack *self, CsResource *resource)
{
  CsNode *node = cs_model_get_node (self->model, cs_group_get_owner (resource->group));
  CsResource *definition = cs_resource_get_definition (resource);
  const char *name = cs_resource_get_name (definition);

  if (node == NULL)
    return TRUE;
  if (!node->is_up && resource->state != CS_RESOURCE_OFFLINE)
    g_set_error (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_NODE_DOWN,
                 _ ("“%s” may be running on node “%s”, which is unreachable. Try again when it is up"), name,
                 cs_node_get_name (node));
  else if (cs_ownership_is_moving (resource->group)
           || (resource->state != CS_RESOURCE_ONLINE && !cs_resource_state_is_down (resource->state)))
    g_set_error (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _ ("“%s” is starting, stopping or moving. Try again when that has finished"), name);
  else if (resource->is_role)
    return TRUE;
  else if (resource->state == CS_RESOURCE_ONLINE)
    {
      Copy copy = { g_strdup (definition->id), g_strdup (definition->path), g_strdup (name), g_strdup (node->path),
                    g_strdup (cs_node_get_name (node)) };

      /* Replicas come first. */
      g_ptr_array_insert (self->copies, resource->is_replica ? 0 : -1, g_memdup2 (&copy, sizeof copy));
    }
  else
    g_ptr_array_add (self->warnings, g_strdup_printf (_ ("“%s” is not online on node “%s”, so it is only deleted"),
                                                      name, cs_node_get_name (node)));
  return self->error == NULL;
}

/* Whether @group (nullable) has storage, or depends on such a group through any number of others. */
static gboolean
needs_storage (CsModel *model, CsGroup *group, GHashTable *seen)
{
  gboolean is_handed_back = g_hash_table_size (seen) == 0;
  const GArray *links;

  if (group == NULL || !g_hash_table_add (seen, group))
    return FALSE;
  links = cs_group_links_get (model, group);
  for (guint i = 0; i < links->len; i++)
    if (needs_storage (model, cs_model_get_group (model, g_array_index (links, CsLink, i).provider), seen))
      return TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsResource *resource = group->resources->pdata[i];

      /* A volume that is handed back is mounted at boot. That of another group stays in the cluster. */
      if (is_handed_back && cs_resource_is_volume (resource))
        continue;
      if (cs_resource_has_trait (resource, CS_TRAIT_MOUNTS)
          || (resource->type != NULL && g_strcmp0 (resource->type->class_name, "storage") == 0))
        return TRUE;
    }
  return FALSE;
}

/* The cluster's storage is missing after a reboot, so a server that started then would serve an empty directory. */
static void
examine_providers (HandBack *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  /* Only the undo of an adoption can set that option. */
  self->is_at_boot =
    !needs_storage (self->model, group, seen) && !g_variant_lookup (self->request->options, "as-before", "b", NULL);
  for (guint i = 0; i < links->len; i++)
    {
      CsGroup *provider = cs_model_get_group (self->model, g_array_index (links, CsLink, i).provider);

      if (provider != NULL)
        g_ptr_array_add (self->warnings,
                         g_strdup_printf (_ ("Group “%s” stays in the cluster, and may move or stop without “%s”"),
                                          cs_group_get_name (provider), self->name));
    }
}

/* A cloud's load balancer sends clients only to a node that answers on this port. */
static gboolean
check_probe_port (HandBack *self, guint port, const char *kind, const char *name)
{
  if (port != 0)
    g_set_error (
      &self->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ (
        "The probe port %u of “%s” would close, and the load balancer would stop sending clients. Let it probe the server's own port, and run: cluster %s set %s ProbePort=0"),
      port, name, kind, CS_WORD (name));
  return port == 0;
}

static gboolean
list_copies (HandBack *self)
{
  CsGroup *group = cs_model_get_group (self->model, self->request->object_id);

  if (group == NULL)
    {
      g_set_error (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("Group “%s” no longer exists"), self->name);
      return FALSE;
    }
  g_ptr_array_set_size (self->notes, 0);
  g_ptr_array_set_size (self->warnings, 0);
  examine_providers (self, group);
  if (!check_probe_port (self, cs_properties_get_uint (&group->properties, CS_GROUP_PROBE_PORT), "group", self->name))
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (!check_probe_port (self, cs_properties_get_uint (&resource->properties, CS_RESOURCE_PROBE_PORT), "resource",
                             cs_resource_get_name (resource)))
        return FALSE;
      if (!cs_resource_is_cloned (resource) && !add_copy (self, resource))
        return FALSE;
      for (guint j = 0; j < resource->parts->len; j++)
        if (!add_copy (self, resource->parts->pdata[j]))
          return FALSE;
    }
  return TRUE;
}

static void
ask_all (HandBack *self)
{
  if (self->error == NULL && list_copies (self))
    ask_next (self);
  else
    fail (self);
}

static GVariant *
pack (const GPtrArray *lines)
{
  return g_variant_new_strv ((const char *const *) lines->pdata, lines->len);
}

static void
return_plan (HandBack *self)
{
  GVariant *plan = g_variant_new_parsed (
    "{'steps': %v, 'notes': %v, 'warnings': %v, 'duration-ms': <@u 0>, 'interruption-ms': <@a{su} {}>, "
    "'unmeasured': <@as []>, 'moves': <@aa{sv} []>, 'revision': <%t>}",
    g_variant_new_array (G_VARIANT_TYPE ("(sossu)"), (GVariant **) self->steps->pdata, self->steps->len),
    pack (self->notes), pack (self->warnings), cs_model_get_revision (self->model));

  cs_request_return (self->request, g_variant_new_parsed ("(objectpath '/', {'plan': %v})", plan));
}

static void
add_step (HandBack *self, const char *action, const char *path, const char *name, const char *node)
{
  g_ptr_array_add (self->steps, g_variant_ref_sink (g_variant_new ("(sossu)", action, path, name, node, 0)));
}

static void
after_deletion (HandBack *self)
{
  g_autofree const char **warnings = NULL;
  guint64 revision = 0;

  if (self->error != NULL)
    {
      fail (self);
      return;
    }
  g_variant_lookup (self->result, "revision", "t", &revision);
  g_variant_lookup (self->result, "warnings", "^a&s", &warnings);
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    g_ptr_array_add (self->warnings, g_strdup (warnings[i]));
  cs_request_add_result (self->request, "notes", pack (self->notes));
  cs_request_add_result (self->request, "warnings", pack (self->warnings));
  cs_request_return_changed (self->request, NULL, revision, NULL);
}

static void
after_maintenance (HandBack *self)
{
  self->is_maintained = self->error == NULL;
  ask_all (self);
}

static void
take_lines (HandBack *self, const Copy *copy, const char *key, GPtrArray *into)
{
  g_autofree const char **lines = NULL;

  g_variant_lookup (self->result, key, "^a&s", &lines);
  for (guint i = 0; lines != NULL && lines[i] != NULL; i++)
    g_ptr_array_add (into, g_strdup_printf (_ ("“%s” on node “%s”: %s"), copy->name, copy->node, lines[i]));
}

static void
after_control (HandBack *self)
{
  const Copy *copy = self->copies->pdata[0];
  g_autoptr (GError) error = g_steal_pointer (&self->error);

  if (error == NULL)
    {
      take_lines (self, copy, "notes", self->notes);
      take_lines (self, copy, "warnings", self->warnings);
      add_step (self, "hand-back", copy->path, copy->name, copy->node);
      g_ptr_array_remove_index (self->copies, 0);
    }
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    g_set_error (
      &self->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
      _ (
        "“%s” cannot be left running on node “%s”: %s. If it has run since before an upgrade, restart or move it once. Otherwise, take it offline first"),
      copy->name, copy->node, error->message);
  else if (!self->is_maintained || !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY)
           || ++self->retries > RETRIES_MAX)
    g_set_error (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _ ("“%s” cannot be left running on node “%s”: %s"), copy->name, copy->node, error->message);
  if (self->error != NULL)
    fail (self);
  else
    ask_next (self);
}

static void
ask_next (HandBack *self)
{
  const Copy *copy = self->copies->len > 0 ? self->copies->pdata[0] : NULL;

  if (copy != NULL)
    call (
      self, copy, "Control",
      g_variant_new_parsed ("('hand-back', {'plan': <%b>, 'at-boot': <%b>})", !self->is_maintained, self->is_at_boot),
      g_variant_new_parsed ("{'node': <%o>, 'timeout-ms': <%u>}", copy->node_path, CONTROL_TIMEOUT_MS), after_control);
  else if (self->is_maintained)
    call (self, NULL, "Delete", g_variant_new ("()"), g_variant_new_parsed ("{'handed-back': <true>}"), after_deletion);
  else if (!self->request->plan)
    call (self, NULL, "SetMaintenance", g_variant_new ("(b)", TRUE), NULL, after_maintenance);
  else
    {
      g_autofree char *summary = g_strdup_printf (_ ("Group “%s” deleted"), self->name);

      add_step (self, "configure", "/", summary, "");
      return_plan (self);
    }
}

/* A deletion would advise removing the dependency, after which an address could move away from its server. */
static gboolean
check_dependents (CsModel *model, CsGroup *group, GError **error)
{
  const GPtrArray *ids = group != NULL ? cs_group_links_get_dependent_ids (model, group) : NULL;
  const char *name = ids != NULL && ids->len > 0 ? cs_model_get_name (model, CS_OBJECT_GROUP, ids->pdata[0]) : NULL;

  if (name != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_EMPTY,
                 _ ("Group “%s” depends on “%s”. Hand it back first: cluster group delete %s --keep-running"), name,
                 cs_group_get_name (group), CS_WORD (name));
  return name == NULL;
}

void
cs_hand_back_begin (CsModel *model, CsRequest *request, CsForwardHandle carry_out, GObject *service)
{
  g_autoptr (GError) error = NULL;
  HandBack *self;

  if (!check_dependents (model, cs_model_get_group (model, request->object_id), &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  self = g_new (HandBack, 1);
  *self = (HandBack){ model, cs_request_ref (request), carry_out, g_object_ref (service) };
  self->name = g_strdup (cs_model_get_name (model, CS_OBJECT_GROUP, request->object_id));
  self->copies = g_ptr_array_new_with_free_func (copy_free);
  self->steps = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->notes = g_ptr_array_new_with_free_func (g_free);
  self->warnings = g_ptr_array_new_with_free_func (g_free);
  call (
    self, NULL, "Delete", g_variant_new ("()"),
    g_variant_new_parsed ("{'handed-back': <true>, 'plan': <true>, 'expect-revision': <%t>}", request->expect_revision),
    ask_all);
}
