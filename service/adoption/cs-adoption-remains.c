/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"
#include "cs-group-links.h"

/* What an adoption leaves if clusterd ends in the middle. Until the script has finished, the description of its groups
 * says so. The node's next clusterd deletes those that were never started. The cluster starts the others by itself, and
 * a repeated adoption finishes them. The descriptions are stored and compared, so they are not translated. */

#define UNDER_WAY "An adoption on node %s is under way"
#define INTERRUPTED "The adoption was interrupted. To finish it, repeat the command"
/* Set on the service while it cleans up. */
#define CLEANING "adoption-cleaning"
#define POLL_MS 100

static CsGroup *
find_group (CsAdoption *self, const char *name)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_GROUP, name);

  return id != NULL ? cs_model_get_group (self->model, id) : NULL;
}

static gboolean
is_described (CsGroup *group, const char *text)
{
  return group != NULL && g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_DESCRIPTION), text);
}

/* Such a group tries out addresses, or makes the first copy for another group. */
static gboolean
is_trial (CsGroup *group)
{
  if (group->resources->len == 1 && cs_group_has_volume (group))
    return TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    if (!g_str_equal (cs_resource_get_type_name (group->resources->pdata[i]), CS_ADOPTION_ADDRESS_TYPE))
      return FALSE;
  return TRUE;
}

static void
queue_deletion (CsAdoption *self, CsGroup *group)
{
  const GPtrArray *dependents = cs_group_links_get_dependent_ids (self->model, group);
  const char *name = cs_adoption_format (self, "%s", cs_group_get_name (group));
  const char *followers = cs_adoption_format (self, "%s-addresses", name);
  CsErrand *offline = cs_errand_new (self, CS_OBJECT_GROUP, name, "Offline", NULL);

  if (dependents != NULL && dependents->len == 1
      && g_strcmp0 (cs_model_get_name (self->model, CS_OBJECT_GROUP, dependents->pdata[0]), followers) == 0)
    cs_adoption_queue (self, cs_errand_new_deletion (self, followers, "destroy"));
  /* For a group that never started, this would stop the running service as a stray copy. */
  if (cs_group_is_desired (group))
    cs_adoption_queue (self, offline)->patience_s = CS_ADOPTION_WAIT_S;
  cs_adoption_queue (self, cs_errand_new_deletion (self, name, "destroy"));
}

static void
queue_note (CsAdoption *self, CsGroup *group)
{
  CsErrand *errand = cs_errand_new (self, CS_OBJECT_GROUP, cs_adoption_format (self, "%s", cs_group_get_name (group)),
                                    "SetProperties", g_variant_new_parsed ("({'Description': <%s>},)", INTERRUPTED));

  cs_adoption_queue (self, errand)->patience_s = CS_ADOPTION_WAIT_S;
}

static void
cleaned_cb (CsRequest *request, GVariant *result, const GError *error, gpointer service)
{
  if (error != NULL)
    g_warning (_ ("Cannot clean up after an interrupted adoption: %s"), error->message);
  g_object_set_data (service, CLEANING, NULL);
}

/* Returns the description of a group that this node's script has not finished. */
const char *
cs_adoption_get_mark (CsAdoption *self)
{
  return cs_adoption_format (self, UNDER_WAY, self->nodes[0].name);
}

/* The last stage of a script that has succeeded. A group that keeps its description only looks unfinished. */
void
cs_adoption_unmark (CsAdoption *self)
{
  CsGroup *group = self->group != NULL ? find_group (self, self->group) : NULL;

  if (is_described (group, cs_adoption_get_mark (self)) || is_described (group, INTERRUPTED))
    cs_errand_send (cs_errand_new (self, CS_OBJECT_GROUP, self->group, "ResetProperties",
                                   g_variant_new_parsed ("(['Description'],)")));
  cs_adoption_then (self, 0, cs_adoption_succeed);
}

/* Returns %FALSE, and runs @again later, while this node is cleaning up. */
gboolean
cs_adoption_is_clean (CsAdoption *self, CsAdoptionStage again)
{
  if (g_object_get_data (self->host.service, CLEANING) == NULL)
    return TRUE;
  cs_adoption_then (self, POLL_MS, again);
  return FALSE;
}

/* Whether the group of @self is left from an interrupted adoption of the same units. */
gboolean
cs_adoption_was_interrupted (CsAdoption *self)
{
  for (guint i = 0; i < self->n_units; i++)
    if (g_strcmp0 (cs_adoption_find_manager (self, self->units[i], G_MAXUINT64), self->group) != 0)
      return FALSE;
  return is_described (find_group (self, self->group), INTERRUPTED);
}

/* Call it once, when the service has caught up with the cluster. */
void
cs_adoption_clean_up (const CsAdoptionHost *host)
{
  CsModel *model = cs_engine_get_model (host->engine);
  g_autoptr (GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP), left = g_ptr_array_new ();
  const char *node = cs_model_get_name (model, CS_OBJECT_NODE, cs_model_get_local_node_id (model));
  g_autofree char *mark = g_strdup_printf (UNDER_WAY, node != NULL ? node : "");
  g_autoptr (CsRequest) request = NULL;
  CsAdoption *self;

  for (guint i = 0; i < groups->len; i++)
    if (is_described (groups->pdata[i], mark))
      g_ptr_array_add (left, groups->pdata[i]);
  if (left->len == 0)
    return;
  request = cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", "Adopt", g_variant_new ("(as)", NULL), NULL,
                            cleaned_cb, host->service);
  request->author = g_strdup ("clusterd");
  self = cs_adoption_new (host, request);
  if (self == NULL)
    return;
  for (guint i = 0; i < left->len; i++)
    if (!cs_group_is_desired (left->pdata[i]) || is_trial (left->pdata[i]))
      queue_deletion (self, left->pdata[i]);
    else
      queue_note (self, left->pdata[i]);
  g_object_set_data (host->service, CLEANING, self);
  cs_adoption_then (self, 0, cs_adoption_run_script);
}
