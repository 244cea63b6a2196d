/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/*
 * What the engine must never order, worked out a second time from the database and from the monitors:
 *  1. nothing is started before every monitor from before is known;
 *  2. nothing is started that is not wanted, or that is not down;
 *  3. nothing is started while something it needs is not online;
 *  4. nothing is stopped while a dependent that needs it runs.
 */

static const char *
text_at (TeamNode   *node,
         const char *folder,
         const char *id,
         const char *property)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (node->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : NULL;
}

static gboolean
is_true (TeamNode   *node,
         const char *folder,
         const char *id,
         const char *property)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (node->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value);
}

/* Whether the database says that the resource is to be online. */
gboolean
order_rules_wants (TeamNode   *node,
                   const char *id)
{
  const char *group = text_at (node, "resources", id, "Group"), *own = text_at (node, "resources", id, "PersistentState"), *owner;

  if (group == NULL || text_at (node, "groups", group, "Name") == NULL || text_at (node, "resources", id, "Name") == NULL)
    return FALSE;
  owner = text_at (node, "groups", group, "Owner");
  if (owner == NULL || is_true (node, "nodes", owner, "Stopped"))
    return FALSE;
  return own == NULL || g_str_equal (own, "group") ? is_true (node, "groups", group, "PersistentState") : g_str_equal (own, "online");
}

static gboolean
is_up (TeamNode   *node,
       const char *id)
{
  TeamMonitor *provider = g_hash_table_lookup (node->monitors, id);

  return provider != NULL && provider->state == MONITOR_UP;
}

/* A failure in maintenance is not acted on: the dependents keep running. */
static gboolean
is_excused (TeamNode   *node,
            const char *id)
{
  return is_true (node, "resources", id, "Maintenance") && order_rules_wants (node, id);
}

/* Whether all clauses hold; @without: (nullable): does not count. */
gboolean
order_rules_holds (TeamNode   *node,
                   const char *id,
                   const char *without)
{
  const char *text = text_at (node, "resources", id, "DependencyExpression");
  g_autoptr(CsExpression) expression = text != NULL ? cs_expression_parse (text, NULL) : NULL;

  for (guint i = 0; expression != NULL && i < expression->clauses->len; i++)
    {
      GPtrArray *clause = expression->clauses->pdata[i];
      gboolean any = FALSE;

      for (guint j = 0; j < clause->len; j++)
        any |= g_strcmp0 (clause->pdata[j], without) != 0 && (is_up (node, clause->pdata[j]) || (without != NULL && is_excused (node, clause->pdata[j])));
      if (!any)
        return FALSE;
    }
  return TRUE;
}

static gboolean
depends_on (TeamNode   *node,
            const char *id,
            const char *provider)
{
  const char *text = text_at (node, "resources", id, "DependencyExpression");
  g_autoptr(CsExpression) expression = text != NULL ? cs_expression_parse (text, NULL) : NULL;

  return expression != NULL && cs_expression_contains (expression, provider);
}

static void
check_online (TeamNode    *node,
              TeamMonitor *self)
{
  if (!node->is_settled)
    team_violate (node->team, "%s is started before the monitors from before are known", self->id);
  else if (self->state != MONITOR_DOWN)
    team_violate (node->team, "%s is started a second time", self->id);
  else if (!order_rules_wants (node, self->id))
    team_violate (node->team, "%s is started and not wanted", self->id);
  else if (!order_rules_holds (node, self->id, NULL))
    team_violate (node->team, "%s is started while what it needs is not online", self->id);
}

static void
check_offline (TeamNode    *node,
               TeamMonitor *self)
{
  GHashTableIter iter;
  gpointer value;

  g_hash_table_iter_init (&iter, node->monitors);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      TeamMonitor *other = value;

      if (other->state != MONITOR_DOWN && depends_on (node, other->id, self->id) && !order_rules_holds (node, other->id, self->id))
        team_violate (node->team, "%s is stopped while %s needs it", self->id, other->id);
    }
}

/* An order is about to be carried out. */
void
order_rules_check (TeamNode      *node,
                   TeamMonitor   *self,
                   const CsOrder *order)
{
  if (node->has_exited)
    team_violate (node->team, "%s gets an order after the service has ended", self->id);
  else if (order->kind == CS_ORDER_ONLINE)
    check_online (node, self);
  else if (order->kind == CS_ORDER_OFFLINE)
    check_offline (node, self);
}
