/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-plan.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-unlogged.h"

/* A plan told: the steps with their times, who is interrupted and for how long, what speaks against it. */

/* Where it is, or where it will be. */
static CsNode *
owner_of (CsPlan   *plan,
          CsGroup  *group,
          gboolean  then)
{
  if (group == NULL)
    return NULL;
  return then ? cs_model_get_node (plan->engine->model, cs_group_get_owner (group)) : cs_plan_get_group_outlook (plan, group)->origin;
}

/* The first of the alternatives counts; one that is online and stays is there from the beginning. */
static guint
when_clause_holds (CsPlan    *plan,
                   GPtrArray *clause)
{
  guint first = G_MAXUINT;

  for (guint i = 0; i < clause->len; i++)
    {
      CsResource *provider = cs_model_get_resource (plan->engine->model, clause->pdata[i]);
      CsOutlook *outlook = provider != NULL ? cs_plan_get_outlook (plan, provider) : NULL;

      if (outlook != NULL && outlook->comes_up)
        first = MIN (first, outlook->ready_ms);
      else if (provider != NULL && provider->state == CS_RESOURCE_ONLINE)
        first = 0;
    }
  return first != G_MAXUINT ? first : 0;
}

static guint
when_begins (CsPlan     *plan,
             CsResource *resource,
             gboolean    online)
{
  gboolean is_linked = resource->group != NULL && cs_group_links_has_any (plan->engine->model, resource->group);
  guint begin = is_linked ? cs_plan_when_group_begins (plan, resource->group, online) : 0;

  for (guint i = 0; online && resource->expression != NULL && i < resource->expression->clauses->len; i++)
    begin = MAX (begin, when_clause_holds (plan, resource->expression->clauses->pdata[i]));
  for (guint i = 0; !online && i < resource->dependents->len; i++)
    begin = MAX (begin, cs_plan_get_outlook (plan, resource->dependents->pdata[i])->ready_ms);
  return begin;
}

/* (sossu), see org.cluster.Cluster.Plan. There may be thousands: what exists as a value already is used as it is. */
static GVariant *
new_step (GVariant *action,
          GVariant *path,
          GVariant *name,
          GVariant *place,
          GVariant *expected_ms)
{
  GVariant *parts[] = { action, path, name, place, expected_ms };

  return g_variant_new_tuple (parts, G_N_ELEMENTS (parts));
}

static void
note_group_time (CsGroupOutlook *outlook,
                 gboolean        online,
                 guint           ready_ms)
{
  guint *last_ms = online ? &outlook->started_ms : &outlook->stopped_ms;

  *last_ms = MAX (*last_ms, ready_ms);
}

static guint
add_steps (CsPlan    *plan,
           GPtrArray *resources,
           gboolean   online,
           GPtrArray *steps)
{
  g_autoptr(GVariant) action = g_variant_ref_sink (g_variant_new_string (online ? "online" : "offline"));
  g_autoptr(GVariant) nowhere = g_variant_ref_sink (g_variant_new_string (""));
  g_autoptr(GVariant) expected = g_variant_ref_sink (g_variant_new_uint32 (0));
  CsGroup *group = NULL;
  CsNode *node = NULL;
  guint total_ms = 0;

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      guint expected_ms = cs_monitoring_expected_ms (resource, online);
      guint ready_ms = when_begins (plan, resource, online) + expected_ms;

      if (resource->group != group)
        node = owner_of (plan, resource->group, online);
      group = resource->group;
      cs_plan_get_outlook (plan, resource)->ready_ms = ready_ms;
      total_ms = MAX (total_ms, ready_ms);
      if (group != NULL && cs_group_links_is_in_use (plan->engine->model))
        note_group_time (cs_plan_get_group_outlook (plan, group), online, ready_ms);
      if (g_variant_get_uint32 (expected) != expected_ms)
        {
          g_variant_unref (expected);
          expected = g_variant_ref_sink (g_variant_new_uint32 (expected_ms));
        }
      g_ptr_array_add (steps, new_step (resource->is_role ? g_variant_new_string (online ? "promote" : "demote") : action, resource->path_value, cs_properties_get (&resource->properties, CS_RESOURCE_NAME),
                                        node != NULL ? cs_properties_get (&node->properties, CS_NODE_NAME) : nowhere, expected));
    }
  return total_ms;
}

static void
add_migration_steps (CsPlan    *plan,
                     GPtrArray *steps)
{
  for (guint i = 0; i < plan->scope->len; i++)
    {
      CsGroup *group = plan->scope->pdata[i];
      CsResource *guest = cs_plan_get_group_outlook (plan, group)->guest;

      if (guest != NULL && !cs_plan_get_outlook (plan, guest)->goes_down && cs_plan_concerns (plan, group) && owner_of (plan, group, TRUE) != NULL)
        g_ptr_array_add (steps, g_variant_new ("(sossu)", "migrate", guest->path, cs_resource_get_name (guest),
                                               cs_node_get_name (owner_of (plan, group, TRUE)), 0));
    }
}

static gboolean
changes_configuration (CsTransaction *change)
{
  for (guint i = 0; i < change->changes->len; i++)
    if (!g_str_has_suffix (((CsChange *) change->changes->pdata[i])->key, "/Asked")
        && !g_str_has_prefix (((CsChange *) change->changes->pdata[i])->key, "/problems/starts/"))
      return TRUE;
  return FALSE;
}

static void
add_configuration_step (CsRequest     *request,
                        CsTransaction *change,
                        GPtrArray     *steps)
{
  g_autofree char *path = cs_path_build (request->kind, request->object_id);

  if (changes_configuration (change))
    g_ptr_array_add (steps, new_step (g_variant_new_string ("configure"), g_variant_new_object_path (path),
                                      g_variant_new_string (change->summary != NULL ? change->summary : request->method), g_variant_new_string (""),
                                      g_variant_new_uint32 (0)));
}

/* Whether another instance keeps the resource online. */
static gboolean
is_covered (CsPlan *plan, CsResource *resource)
{
  for (guint i = 0; cs_resource_is_instance (resource) && i < resource->definition->parts->len; i++)
    {
      CsResource *other = resource->definition->parts->pdata[i];

      if (!other->is_role && other->state == CS_RESOURCE_ONLINE && !cs_plan_get_outlook (plan, other)->goes_down)
        return TRUE;
    }
  return FALSE;
}

static GVariant *
interruptions (CsPlan *plan,
               guint   stop_ms,
               guint   start_ms)
{
  g_autoptr(GHashTable) seen = g_hash_table_new (NULL, NULL);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{su}"));
  for (guint i = 0; i < plan->stops->len; i++)
    {
      CsResource *resource = plan->stops->pdata[i];

      /* 4294967295: until somebody brings it online again */
      if (resource->group != NULL && !is_covered (plan, resource) && g_hash_table_add (seen, resource->group->clone != NULL ? resource->group->clone : resource->group))
        g_variant_builder_add (&builder, "{su}", cs_group_get_name (resource->group),
                               cs_plan_get_outlook (plan, resource)->comes_up ? stop_ms + start_ms : G_MAXUINT32);
    }
  return g_variant_builder_end (&builder);
}

static void
add_unmeasured (GPtrArray       *resources,
                gboolean         online,
                GHashTable      *seen,
                GVariantBuilder *names)
{
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (resource);

      if ((online ? run->starts.count : run->stops.count) == 0 && resource->group != NULL && g_hash_table_add (seen, resource->group))
        g_variant_builder_add (names, "s", cs_group_get_name (resource->group));
    }
}

/* The groups with a step that has never been timed. The sums count such a step as 0. */
static GVariant *
unmeasured (CsPlan *plan)
{
  g_autoptr(GHashTable) seen = g_hash_table_new (NULL, NULL);
  GVariantBuilder names;

  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  add_unmeasured (plan->stops, FALSE, seen, &names);
  add_unmeasured (plan->starts, TRUE, seen, &names);
  return g_variant_builder_end (&names);
}

/* Also of groups that are offline, and so have no steps. */
static GVariant *
moves (CsPlan *plan)
{
  GPtrArray *groups = plan->scope;
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsNode *from = owner_of (plan, group, FALSE), *to = owner_of (plan, group, TRUE);

      if (from != to && !cs_parts[group->part].is_pinned && cs_plan_get_group_outlook (plan, group)->existed && cs_plan_concerns (plan, group))
        g_variant_builder_add_parsed (&builder, "{'object': <%o>, 'name': <%s>, 'from': <%s>, 'to': <%s>}", group->path, cs_group_get_name (group),
                                      from != NULL ? cs_node_get_name (from) : "", to != NULL ? cs_node_get_name (to) : "");
    }
  return g_variant_builder_end (&builder);
}

typedef gboolean (*Concern) (CsPlan *plan, CsResource *resource);

static gboolean
was_never_online (CsPlan     *plan,
                  CsResource *resource)
{
  return !resource->is_role && cs_engine_resource_run (resource)->starts.count == 0;
}

static gboolean
lacks_module (CsPlan     *plan,
              CsResource *resource)
{
  CsNode *node = owner_of (plan, resource->group, TRUE);

  if (node != NULL && !node->is_local)
    return !cs_presence_has_type (plan->engine, node->id, cs_resource_get_type_name (resource));
  return resource->type == NULL || !resource->type->is_available;
}

static gboolean
is_on_paused_node (CsPlan     *plan,
                   CsResource *resource)
{
  CsNode *node = owner_of (plan, resource->group, TRUE);

  return node != NULL && cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED);
}

static gboolean
is_not_possible_there (CsPlan     *plan,
                       CsResource *resource)
{
  CsNode *node = owner_of (plan, resource->group, TRUE);

  return node == NULL || cs_ownership_is_stopped (node) || !cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) ||
         !cs_resource_allows_owner (resource, node->id);
}

static gboolean
is_not_restarted (CsPlan     *plan,
                  CsResource *resource)
{
  CsOutlook *outlook = cs_plan_get_outlook (plan, resource);

  return outlook->fails && !outlook->is_due && !cs_plan_is_left_alone (plan, resource) && cs_plan_is_supported (plan, resource);
}

static gboolean
lacks_support (CsPlan     *plan,
               CsResource *resource)
{
  return !cs_plan_is_supported (plan, resource);
}

/* The first is about resources that start; the others say why a resource does not. */
static const struct
{
  Concern concern;
  const char *format; /* whom it is about */
} concerns[] = {
  { was_never_online, N_("%s: start time unknown (never started on this node)") },
  { lacks_module, N_("%s will not start: the resource type is not installed") },
  { is_on_paused_node, N_("%s will not start: the node is paused") },
  { is_not_possible_there, N_("%s will not start: no possible owner is available") },
  { is_not_restarted, N_("%s will stay failed because of the restart policy") },
  { cs_plan_is_left_alone, N_("%s will stay failed until the maintenance or hold ends") },
  { lacks_support, N_("%s will wait for dependencies that are not online") },
};

static GVariant *
new_warning (const char *format,
             CsResource *first,
             guint       count)
{
  const char *name = cs_resource_get_name (first);
  g_autofree char *whom = count == 1 ? g_strdup_printf (_("“%s”"), name) : g_strdup_printf (_("“%s” and %u more"), name, count - 1);

  return g_variant_new_take_string (g_strdup_printf (format, whom));
}

static GPtrArray *
list_losses (CsPlan *plan)
{
  GPtrArray *losses = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < plan->stops->len; i++)
    if (((CsResource *) plan->stops->pdata[i])->is_role)
      cs_unlogged_warn (((CsResource *) plan->stops->pdata[i])->group, losses);
  return losses;
}

/* Each resource is looked at once: a thousand of them do not fit the processor's cache. */
static GVariant *
warnings (CsPlan    *plan,
          GPtrArray *losses)
{
  CsResource *firsts[G_N_ELEMENTS (concerns)] = { NULL };
  guint counts[G_N_ELEMENTS (concerns)] = { 0 };
  GVariantBuilder builder;

  for (guint i = 0; i < plan->starts->len; i++)
    if (concerns[0].concern (plan, plan->starts->pdata[i]) && counts[0]++ == 0)
      firsts[0] = plan->starts->pdata[i];
  for (guint i = 0; i < plan->blocked->len; i++)
    for (guint j = 1; j < G_N_ELEMENTS (concerns); j++)
      if (concerns[j].concern (plan, plan->blocked->pdata[i]) && counts[j]++ == 0)
        firsts[j] = plan->blocked->pdata[i];
  g_variant_builder_init (&builder, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < losses->len; i++)
    g_variant_builder_add (&builder, "s", losses->pdata[i]);
  for (guint i = 0; i < plan->notes->len; i++)
    g_variant_builder_add (&builder, "s", plan->notes->pdata[i]);
  for (guint j = 0; j < G_N_ELEMENTS (concerns); j++)
    if (counts[j] > 0)
      g_variant_builder_add_value (&builder, new_warning (_(concerns[j].format), firsts[j], counts[j]));
  return g_variant_builder_end (&builder);
}

/* The plan without its revision, a{sv}. @request: (nullable) */
GVariant *
cs_plan_answer (CsPlan        *plan,
                CsRequest     *request,
                CsTransaction *change)
{
  g_autoptr(GPtrArray) steps = g_ptr_array_sized_new (plan->stops->len + plan->starts->len + 1);
  g_autoptr(GPtrArray) losses = list_losses (plan);
  GVariantDict result;
  guint stop_ms, start_ms;

  if (request != NULL)
    add_configuration_step (request, change, steps);
  stop_ms = add_steps (plan, plan->stops, FALSE, steps);
  add_migration_steps (plan, steps);
  start_ms = add_steps (plan, plan->starts, TRUE, steps);
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "steps", g_variant_new_array (G_VARIANT_TYPE ("(sossu)"), (GVariant **) steps->pdata, steps->len));
  g_variant_dict_insert (&result, "duration-ms", "u", stop_ms + start_ms);
  g_variant_dict_insert_value (&result, "interruption-ms", interruptions (plan, stop_ms, start_ms));
  g_variant_dict_insert_value (&result, "unmeasured", unmeasured (plan));
  g_variant_dict_insert_value (&result, "warnings", warnings (plan, losses));
  if (losses->len > 0)
    g_variant_dict_insert_value (&result, "losses", g_variant_new_strv ((const char *const *) losses->pdata, losses->len));
  g_variant_dict_insert_value (&result, "moves", moves (plan));
  return g_variant_dict_end (&result);
}
