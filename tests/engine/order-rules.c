/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "engine-fixture.h"

/*
 * What the engine must never order, worked out a second time from the database and from what was reported:
 *  1. nothing is started before every monitor from before is known;
 *  2. nothing is started that is not wanted, or that is not down;
 *  3. nothing is started while something it needs is not online;
 *  4. nothing is stopped while a dependent that needs it runs.
 */

static const char *
text_at (Fixture    *fixture,
         const char *folder,
         const char *id,
         const char *property)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (fixture->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : NULL;
}

static gboolean
is_true (Fixture    *fixture,
         const char *folder,
         const char *id,
         const char *property)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (fixture->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value);
}

/* Whether the database says that the resource is to be online. */
gboolean
order_rules_wants (Fixture    *fixture,
                   const char *id)
{
  const char *group = text_at (fixture, "resources", id, "Group"), *own = text_at (fixture, "resources", id, "PersistentState"), *owner;

  if (group == NULL || text_at (fixture, "groups", group, "Name") == NULL || text_at (fixture, "resources", id, "Name") == NULL)
    return FALSE;
  owner = text_at (fixture, "groups", group, "Owner");
  if (owner == NULL || is_true (fixture, "nodes", owner, "Stopped"))
    return FALSE;
  return own == NULL || g_str_equal (own, "group") ? is_true (fixture, "groups", group, "PersistentState") : g_str_equal (own, "online");
}

static gboolean
is_up (Fixture    *fixture,
       const char *id)
{
  FakeResource *provider = g_hash_table_lookup (fixture->resources, id);

  return provider != NULL && provider->told == FAKE_UP && (provider->state == FAKE_UP || provider->in_flight > 0);
}

/* A failure in maintenance is not acted on: the dependents keep running. */
static gboolean
is_excused (Fixture    *fixture,
            const char *id)
{
  return is_true (fixture, "resources", id, "Maintenance") && order_rules_wants (fixture, id);
}

/* Whether all clauses hold; @without: (nullable): does not count. */
gboolean
order_rules_holds (Fixture    *fixture,
                   const char *id,
                   const char *without)
{
  const char *text = text_at (fixture, "resources", id, "DependencyExpression");
  g_autoptr(CsExpression) expression = text != NULL ? cs_expression_parse (text, NULL) : NULL;

  for (guint i = 0; expression != NULL && i < expression->clauses->len; i++)
    {
      GPtrArray *clause = expression->clauses->pdata[i];
      gboolean any = FALSE;

      for (guint j = 0; j < clause->len; j++)
        any |= g_strcmp0 (clause->pdata[j], without) != 0 && (is_up (fixture, clause->pdata[j]) || (without != NULL && is_excused (fixture, clause->pdata[j])));
      if (!any)
        return FALSE;
    }
  return TRUE;
}

static gboolean
depends_on (Fixture    *fixture,
            const char *id,
            const char *provider)
{
  const char *text = text_at (fixture, "resources", id, "DependencyExpression");
  g_autoptr(CsExpression) expression = text != NULL ? cs_expression_parse (text, NULL) : NULL;

  return expression != NULL && cs_expression_contains (expression, provider);
}

static void
check_online (Fixture      *fixture,
              FakeResource *self)
{
  if (!fixture->is_settled)
    fixture_violate (fixture, "%s is started before the monitors from before are known", self->id);
  else if (self->told != FAKE_DOWN)
    fixture_violate (fixture, "%s is started and was not down", self->id);
  else if (self->state != FAKE_DOWN)
    fixture_violate (fixture, "%s is started a second time", self->id);
  else if (!order_rules_wants (fixture, self->id))
    fixture_violate (fixture, "%s is started and not wanted", self->id);
  else if (!order_rules_holds (fixture, self->id, NULL))
    fixture_violate (fixture, "%s is started while what it needs is not online", self->id);
}

static void
check_offline (Fixture      *fixture,
               FakeResource *self)
{
  GHashTableIter iter;
  gpointer value;

  g_hash_table_iter_init (&iter, fixture->resources);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      FakeResource *other = value;

      if (other->told != FAKE_DOWN && !other->is_closing && depends_on (fixture, other->id, self->id) && !order_rules_holds (fixture, other->id, self->id))
        fixture_violate (fixture, "%s is stopped while %s needs it", self->id, other->id);
    }
}

/* An order is about to be carried out. */
void
order_rules_check (Fixture      *fixture,
                   FakeResource *self,
                   CsOrder      *order)
{
  if (order->kind == CS_ORDER_ONLINE)
    check_online (fixture, self);
  else if (order->kind == CS_ORDER_OFFLINE)
    check_offline (fixture, self);
}
