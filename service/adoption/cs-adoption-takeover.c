/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"
#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-health-url.h"
#include "cs-probe-state.h"
#include "cs-volumes.h"

/* The script that adopts units. The steps that are likely to fail come before the cluster controls the service.
 * clusterd may end after any step. A unit starts at boot until the cluster has started it, and so guards it. */

#define ANSWER_S 6

static void
queue_requests (CsAdoption *self, const char *address)
{
  for (guint i = 0; i < self->n_units; i++)
    {
      const char *check = cs_adoption_get_text (self->checks[i], "HealthCheck");
      CsErrand *errand;

      if (*check == '\0')
        continue;
      errand = cs_errand_new_step (self, 0, cs_health_is_url (check) ? "request" : "command",
                                   g_variant_new_parsed ("{'check': <%s>, 'address': <%s>}", check, address));
      errand->patience_s = ANSWER_S;
      errand->failure = cs_adoption_format (self,
                                            _ ("%s does not answer at %s. Let it accept requests for all addresses, or "
                                               "name another check with --check"),
                                            cs_adoption_get_unit (self, i), address);
      cs_adoption_queue (self, errand);
    }
}

/* The new addresses get a group of their own for a moment. If one fails there, no service depends on it. */
static void
queue_trial (CsAdoption *self)
{
  g_auto (GVariantBuilder) resources = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sssa{sv}a{sv})"));
  const char *group = cs_adoption_name_numbered (self, "trial", 0);
  guint count = 0;

  for (guint i = 0; i < self->addresses->len; i++)
    if (!cs_adoption_has_address (self, i))
      g_variant_builder_add_parsed (&resources, "(%s, %s, '', {'RestartAction': <'none'>}, %@a{sv})",
                                    cs_adoption_name_numbered (self, "trial-address", count++),
                                    CS_ADOPTION_ADDRESS_TYPE, self->addresses->pdata[i]);
  if (count > 0)
    {
      cs_adoption_queue_creation (self, group,
                                  g_variant_new_parsed ("(%s, {'Description': <%s>}, %*)", group,
                                                        cs_adoption_get_mark (self),
                                                        g_variant_builder_end (&resources)));
      cs_adoption_queue_undo (self, cs_errand_new (self, CS_OBJECT_GROUP, group, "Offline", NULL));
      cs_adoption_queue_start (self, group);
    }
  for (guint i = 0; i < self->addresses->len; i++)
    queue_requests (self, cs_adoption_get_text (self->addresses->pdata[i], "Address"));
  if (self->addresses->len == 0)
    queue_requests (self, "127.0.0.1");
  if (count == 0)
    return;
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_GROUP, group, "Offline", NULL));
  cs_adoption_queue (self, cs_errand_new_deletion (self, group, "destroy"));
}

static void
queue_systemctl (CsAdoption *self, guint node, const char *verb, const char *opposite, const char **units)
{
  if (units[0] != NULL)
    cs_adoption_queue (self, cs_errand_new_systemctl (self, node, verb, units))->undo =
      cs_errand_new_systemctl (self, node, opposite, units);
  for (guint i = 0; units[i] != NULL; i++)
    cs_adoption_add_step (self, verb, units[i], node);
}

static CsErrand *
new_write (CsAdoption *self, guint node, GVariant *paths, const CsErrand *reading)
{
  g_auto (GVariantDict) input = G_VARIANT_DICT_INIT (reading->output);

  g_variant_dict_insert_value (&input, "paths", paths);
  if (paths == self->nodes[node].changes)
    g_variant_dict_insert (&input, "complete", "b", TRUE);
  return cs_errand_new_step (self, node, "write", g_variant_dict_end (&input));
}

/* An instance of a clone keeps running, unless its files change. The job of a timer is never stopped or repeated. */
static void
queue_node (CsAdoption *self, guint index)
{
  const CsAdoptionNode *node = &self->nodes[index];
  gboolean must_stop = index > 0 && (node->changes != NULL || !cs_adoption_get_flag (self->request->options, "clone"));
  const char *none[] = { NULL };

  for (guint i = 0; i < self->n_units; i++)
    {
      GVariant *unit = node->units[i]->output;
      const char *own[] = { cs_adoption_get_unit (self, i), NULL };
      const char **active = cs_adoption_get_texts (self, unit, "active");

      if (g_str_has_suffix (own[0], ".timer"))
        active = g_strv_contains (active, own[0]) ? own : none;
      queue_systemctl (self, index, "stop", "start", must_stop ? active : none);
    }
  cs_adoption_queue_accounts (self, index);
  if (node->changes == NULL)
    return;
  cs_adoption_queue_undo (self, cs_errand_new_systemctl (self, index, "daemon-reload", none));
  cs_adoption_queue (self, new_write (self, index, node->changes, node->new_files))->undo =
    new_write (self, index, node->reversal, node->old_files);
  cs_adoption_queue (self, cs_errand_new_systemctl (self, index, "daemon-reload", none));
}

/* The engine restarts a resource unless its probes find exactly one copy, and that one is healthy. */
static const char *
test_adoptable (CsAdoption *self, const char *id)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsResource *resource =
    cs_resource_get_part_on (cs_model_get_resource (self->model, id), cs_model_get_local_node_id (self->model));

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const CsProbeAnswer *answer = cs_probe_get_answer (self->host.engine, resource, node);

      if (node->is_local
          && (answer == NULL || (answer->result != CS_PROBE_RUNNING && answer->result != CS_PROBE_SHARED)))
        return cs_adoption_format (
          self, _ ("“%s” cannot be taken over while it runs: %s"), cs_resource_get_name (resource),
          answer != NULL && answer->message != NULL ? answer->message : _ ("its probe did not find it"));
      if (!node->is_local && !cs_adoption_get_flag (self->request->options, "clone")
          && cs_probe_get_copy (self->host.engine, resource, node) != NULL)
        return cs_adoption_format (self, _ ("“%s” still runs on node “%s”. Stop it there"),
                                   cs_resource_get_name (resource), cs_node_get_name (node));
    }
  return NULL;
}

static void
queue_probe (CsAdoption *self, const char *resource, const char *subject)
{
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_RESOURCE, resource, "Probe", NULL));
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_RESOURCE, resource, test_adoptable))->patience_s = 20;
  cs_adoption_add_step (self, "adopt", subject, 0);
}

static void
queue_dependency (CsAdoption *self)
{
  gboolean as_primary = cs_adoption_get_flag (self->request->options, "primary");
  const char *provider;
  CsErrand *errand;

  if (!g_variant_lookup (self->request->options, "with", "&o", &provider))
    return;
  errand = cs_errand_new (self, CS_OBJECT_GROUP, self->group, "AddDependency", g_variant_new ("(o)", provider));
  errand->options = cs_adoption_hold (
    self, g_variant_new_parsed ("{'same-node': <true>, 'primary': <%b>, 'follow-only': <%b>}", as_primary, as_primary));
  cs_adoption_queue (self, errand);
}

static const char *
test_arrived (CsAdoption *self, const char *id)
{
  const char *owner = cs_group_get_owner (cs_model_get_group (self->model, id)),
             *wanted = self->nodes[self->destination].name;

  if (g_strcmp0 (cs_model_get_name (self->model, CS_OBJECT_NODE, owner), wanted) != 0)
    return cs_adoption_format (self, _ ("The group could not move to node “%s”"), wanted);
  return cs_adoption_test_online (self, id);
}

/* A timer is taken over first, so that the cluster knows when its job last ran. */
static void
queue_move (CsAdoption *self)
{
  cs_adoption_add_step (self, "move", self->group, self->destination);
  cs_adoption_queue (self, cs_errand_new (self, CS_OBJECT_GROUP, self->group, "Move",
                                          g_variant_new ("(o)", self->nodes[self->destination].path)));
  cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, self->group, test_arrived));
  queue_dependency (self);
}

/* A clone has started the units on all nodes. */
static void
queue_unit_reset (CsAdoption *self, guint node, guint unit)
{
  GVariant *before = self->nodes[node].units[unit]->output;
  const char *own[] = { cs_adoption_get_unit (self, unit), NULL };
  gboolean has_new_files = self->nodes[node].changes != NULL;

  if (!has_new_files && !g_str_equal (cs_adoption_get_text (before, "load-state"), "loaded"))
    return;
  cs_adoption_queue_undo (
    self, cs_errand_new_systemctl (self, node,
                                   cs_adoption_get_flag (before, "running") && !has_new_files ? "start" : "stop", own));
}

static const char *
test_stopped (CsAdoption *self, const char *id)
{
  return cs_resource_is_started (cs_model_get_resource (self->model, id)) ? _ ("the address is still online") : NULL;
}

/* These run from the last to the first: the new addresses go, and the rest is handed back while it runs. */
static void
queue_retreat (CsAdoption *self, const char *followers)
{
  for (guint i = 0; i < self->n_nodes; i++)
    for (guint j = 0; j < self->n_units; j++)
      queue_unit_reset (self, i, j);
  cs_adoption_queue_undo (self, cs_errand_new_deletion (self, self->group, "keep-running"));
  if (followers != NULL)
    cs_adoption_queue_undo (self, cs_errand_new_deletion (self, followers, "keep-running"));
  for (guint i = 0; i < self->addresses->len; i++)
    if (!cs_adoption_has_address (self, i))
      {
        const char *name = cs_adoption_name_numbered (self, "address", i);

        cs_adoption_queue_undo (self, cs_errand_new_wait (self, CS_OBJECT_RESOURCE, name, test_stopped));
        cs_adoption_queue_undo (self, cs_errand_new (self, CS_OBJECT_RESOURCE, name, "Offline", NULL));
      }
  for (guint i = 0; i < self->n_units; i++)
    cs_adoption_queue_undo (self, cs_errand_new (self, CS_OBJECT_RESOURCE, cs_adoption_name_service (self, i),
                                                 "SetDependencyExpression", g_variant_new ("(s)", "")));
}

/* @arguments are those of CreateApplication. */
void
cs_adoption_queue_volume (CsAdoption *self, GVariant *arguments)
{
  cs_adoption_queue_volume_creation (self, arguments);
  if (self->servers == NULL)
    cs_adoption_queue_claim (self);
  queue_node (self, 1);
  cs_adoption_queue_import (self);
  cs_adoption_queue_arrival (self);
}

/* What an interrupted script has left undone after it has brought the group online. */
void
cs_adoption_queue_rest (CsAdoption *self)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_GROUP, self->group);
  CsGroup *group = cs_model_get_group (self->model, id);

  if (cs_group_has_volume (group))
    cs_adoption_queue_serving (self);
  else
    cs_adoption_queue_start (self, self->group);
  if (cs_group_links_get (self->model, group)->len == 0)
    queue_dependency (self);
}

void
cs_adoption_queue_takeover (CsAdoption *self)
{
  gboolean is_clone = cs_adoption_get_flag (self->request->options, "clone");
  const char *followers =
    is_clone && self->addresses->len > 0 ? cs_adoption_name_numbered (self, "addresses", 0) : NULL;

  queue_trial (self);
  if (self->volume.resource != NULL)
    {
      cs_adoption_queue_volume (self, cs_adoption_build_group (self));
      return;
    }
  cs_adoption_queue_creation (self, self->group, cs_adoption_build_group (self));
  if (followers != NULL)
    cs_adoption_queue_undo (self, cs_errand_new_deletion (self, followers, "destroy"));
  cs_adoption_queue_claim (self);
  if (self->destination == 0)
    queue_dependency (self);
  for (guint i = 0; i < self->n_nodes; i++)
    queue_node (self, i);
  for (guint i = 0; i < self->mounts->len; i++)
    queue_probe (self, cs_adoption_name_numbered (self, "files", i),
                 cs_adoption_get_text (self->mounts->pdata[i], "path"));
  for (guint i = 0; i < self->n_units; i++)
    queue_probe (self, cs_adoption_name_service (self, i), cs_adoption_get_unit (self, i));
  for (guint i = 0; i < self->addresses->len; i++)
    cs_adoption_add_step (self, "add-address", cs_adoption_get_text (self->addresses->pdata[i], "Address"), 0);
  for (guint i = 1; is_clone && i < self->n_nodes; i++)
    for (guint j = 0; j < self->n_units; j++)
      cs_adoption_add_step (
        self,
        self->nodes[i].changes == NULL && cs_adoption_get_flag (self->nodes[i].units[j]->output, "running") ? "adopt"
                                                                                                            : "start",
        cs_adoption_get_unit (self, j), i);
  queue_retreat (self, followers);
  cs_adoption_queue_start (self, self->group);
  for (guint i = 0; !is_clone && i < self->n_nodes; i++)
    for (guint j = 0; j < self->n_units; j++)
      cs_adoption_add_step (self, "guard", cs_adoption_get_unit (self, j), i);
  if (self->destination != 0)
    queue_move (self);
  if (followers != NULL)
    cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, followers, cs_adoption_test_online));
}
