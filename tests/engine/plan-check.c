/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "plan-check.h"

struct _PlanCheck
{
  Team *team;
  GHashTable *planned; /* set of "offline NAME on NODE", "online NAME on NODE", "move NAME to NODE" */
  GHashTable *running; /* "NAME on NODE" -> number of the order that started it */
  GHashTable *owners;  /* set of "NAME to NODE" */
};

static GHashTable *
new_table (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
}

/* According to the monitors, not to any engine. */
static GHashTable *
list_running (Team *team)
{
  CsModel *model = team->nodes[team->leader - 1].model;
  GHashTable *running = new_table ();

  for (guint i = 0; i < team->n_nodes; i++)
    {
      GHashTableIter iter;
      TeamMonitor *monitor;

      g_hash_table_iter_init (&iter, team->nodes[i].monitors);
      while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &monitor))
        if (monitor->state == MONITOR_UP)
          g_hash_table_insert (running,
                               g_strdup_printf ("%s on %s", cs_model_get_name (model, CS_OBJECT_RESOURCE, monitor->id),
                                                team->nodes[i].name),
                               GUINT_TO_POINTER (monitor->run));
    }
  return running;
}

static GHashTable *
list_owners (Team *team)
{
  g_autoptr (GPtrArray) groups = cs_model_list (team->nodes[team->leader - 1].model, CS_OBJECT_GROUP);
  GHashTable *owners = new_table ();

  for (guint i = 0; i < groups->len; i++)
    {
      const char *name = cs_group_get_name (groups->pdata[i]);

      g_hash_table_insert (owners, g_strdup_printf ("%s to %s", name, team_owner (team, name)), GUINT_TO_POINTER (1));
    }
  return owners;
}

static GHashTable *
list_planned (GVariant *reply)
{
  g_autoptr (GVariant) result = g_variant_get_child_value (reply, 1);
  g_autoptr (GVariant) plan = g_variant_lookup_value (result, "plan", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) steps = g_variant_lookup_value (plan, "steps", NULL);
  g_autoptr (GVariant) moves = g_variant_lookup_value (plan, "moves", NULL);
  GHashTable *planned = new_table ();
  const char *action, *name, *node;

  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    {
      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, NULL, &name, &node, NULL);
      if (!g_str_equal (action, "configure"))
        g_hash_table_add (planned, g_strdup_printf ("%s %s on %s", action, name, node));
    }
  for (gsize i = 0; i < g_variant_n_children (moves); i++)
    {
      g_autoptr (GVariant) move = g_variant_get_child_value (moves, i);

      g_assert_true (g_variant_lookup (move, "name", "&s", &name));
      g_assert_true (g_variant_lookup (move, "to", "&s", &node));
      g_hash_table_add (planned, g_strdup_printf ("move %s to %s", name, node));
    }
  return planned;
}

/* Asks node @number for the plan of a call. Returns: (nullable): %NULL if the call is refused */
PlanCheck *
plan_check_begin (Team *team,
                  guint number,
                  const char *object,
                  const char *method,
                  GVariant *arguments,
                  const char *options)
{
  PlanCheck *self;

  if (team_do (team, number, object, method, arguments, options) != -1)
    return NULL;
  self = g_new0 (PlanCheck, 1);
  self->team = team;
  self->planned = list_planned (team->result);
  self->running = list_running (team);
  self->owners = list_owners (team);
  return self;
}

/* Each entry of @these that @others lacks, or has with another value, must have been planned. */
static void
tick_off (PlanCheck *self, const char *action, GHashTable *these, GHashTable *others)
{
  GHashTableIter iter;
  gpointer key, value;

  g_hash_table_iter_init (&iter, these);
  while (g_hash_table_iter_next (&iter, &key, &value))
    {
      g_autofree char *step = g_strconcat (action, " ", key, NULL);

      if (g_hash_table_lookup (others, key) != value && !g_hash_table_remove (self->planned, step))
        team_violate (self->team, "not in the plan: %s", step);
    }
}

/* The call has been made, and the cluster is at rest again. */
void
plan_check_end (PlanCheck *self)
{
  g_autoptr (GHashTable) running = list_running (self->team);
  g_autoptr (GHashTable) owners = list_owners (self->team);
  g_autoptr (GList) left = NULL;

  tick_off (self, "move", owners, self->owners);
  tick_off (self, "offline", self->running, running);
  tick_off (self, "online", running, self->running);
  left = g_hash_table_get_keys (self->planned);
  if (left != NULL)
    team_violate (self->team, "planned, but not done: %s", (char *) left->data);
}

void
plan_check_free (PlanCheck *self)
{
  g_hash_table_unref (self->planned);
  g_hash_table_unref (self->running);
  g_hash_table_unref (self->owners);
  g_free (self);
}

static void
check_group (TeamNode *node, CsGroup *group, GString *reasons)
{
  gboolean is_wanted = cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);

  if (is_wanted && group->state != CS_GROUP_ONLINE && group->state != CS_GROUP_PENDING && group->reason == NULL)
    team_violate (node->team, "%s shows %s as %s without a reason", node->name, cs_group_get_name (group),
                  cs_group_state_to_string (group->state));
  g_string_append_printf (reasons, "%s\n", group->reason != NULL ? group->reason : "");
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE && resource->reason != NULL)
        team_violate (node->team, "%s is online with the reason: %s", cs_resource_get_name (resource),
                      resource->reason);
      g_string_append_printf (reasons, "%s\n", resource->reason != NULL ? resource->reason : "");
    }
}

static char *
check_groups (TeamNode *node)
{
  g_autoptr (GPtrArray) groups = cs_model_list (node->model, CS_OBJECT_GROUP);
  GString *reasons = g_string_new (NULL);

  for (guint i = 0; i < groups->len; i++)
    check_group (node, groups->pdata[i], reasons);
  return g_string_free (reasons, FALSE);
}

/* No reason is missing, and none changes when the engine is made to look at everything again. */
void
plan_check_reasons (Team *team)
{
  for (guint i = 0; i < team->n_nodes; i++)
    {
      TeamNode *node = &team->nodes[i];
      g_autofree char *before = NULL;
      g_autofree char *after = NULL;

      if (node->engine == NULL)
        continue;
      before = check_groups (node);
      cs_engine_look (node->engine, &team->now);
      team_flush (node);
      after = check_groups (node);
      if (!g_str_equal (before, after))
        team_violate (team, "%s showed stale reasons:\n%s\ninstead of:\n%s", node->name, before, after);
    }
}
