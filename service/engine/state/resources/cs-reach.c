/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-reach.h"

/* Corosync brings up the links to a node one by one, and each node reads their states once a second. */
#define JOIN_US (5 * G_TIME_SPAN_SECOND)
/* The nodes report a change at different times, so the first report can blame the wrong interface. */
#define CONFIRM_US (3 * G_TIME_SPAN_SECOND)
/* A new network can need two reloads of Corosync, and a node waits up to 8 s before each. */
#define RELOAD_US (20 * G_TIME_SPAN_SECOND)

/* An interface that is not up. */
typedef struct
{
  const char *state;
  gint64 state_us; /* steady time at which it entered that state */
  gint64 since_us; /* and at which it stopped being up */
} Trouble;

static void
request_free (gpointer data)
{
  CsReachRequest *self = data;

  g_free (self->resource);
  g_free (self->url);
  g_free (self->key);
  g_free (self->port_key);
  g_free (self);
}

static void
address_free (gpointer data)
{
  CsReachAddress *self = data;

  g_free (self->resource);
  g_free (self->text);
  g_free (self->network);
  g_free (self->path_key);
  g_ptr_array_unref (self->requests);
  g_free (self);
}

static void
group_free (gpointer data)
{
  CsReachGroup *self = data;

  g_free (self->id);
  g_ptr_array_unref (self->addresses);
  cs_reach_verdict_clear (&self->verdict);
  g_free (self);
}

static void
sighting_free (gpointer data)
{
  g_variant_unref (((CsSighting *) data)->wire);
  g_free (data);
}

CsReach *
cs_reach_new (void)
{
  CsReach *self = g_new0 (CsReach, 1);

  self->groups = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, group_free);
  self->order = g_ptr_array_new ();
  self->sightings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_hash_table_unref);
  self->interfaces = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->unsent = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->positions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
cs_reach_free (CsReach *self)
{
  g_hash_table_unref (self->groups);
  g_ptr_array_unref (self->order);
  g_hash_table_unref (self->sightings);
  g_hash_table_unref (self->interfaces);
  g_hash_table_unref (self->unsent);
  g_hash_table_unref (self->positions);
  g_free (self);
}

/* Returns the entry of the group, which may exist already. */
CsReachGroup *
cs_reach_add_group (CsReach *self, const char *id)
{
  CsReachGroup *group = g_hash_table_lookup (self->groups, id);

  if (group != NULL)
    return group;
  group = g_new0 (CsReachGroup, 1);
  group->id = g_strdup (id);
  group->addresses = g_ptr_array_new_with_free_func (address_free);
  g_hash_table_insert (self->groups, group->id, group);
  g_ptr_array_add (self->order, group);
  return group;
}

CsReachAddress *
cs_reach_group_add_address (CsReachGroup *self)
{
  CsReachAddress *address = g_new0 (CsReachAddress, 1);

  address->requests = g_ptr_array_new_with_free_func (request_free);
  g_ptr_array_add (self->addresses, address);
  return address;
}

void
cs_reach_verdict_clear (CsReachVerdict *self)
{
  g_clear_pointer (&self->nodes, g_hash_table_unref);
  g_free (self->outage.why);
  g_free (self->no_gateway);
  g_free (self->unproven);
  g_free (self->culprit);
  g_free (self->unproven_resource);
  *self = (CsReachVerdict){ 0 };
}

/* Never returns NULL. @key may be NULL. */
const CsSighting *
cs_reach_get_sighting (CsEngine *engine, const char *node, const char *key)
{
  static const CsSighting none = { .subject = "", .message = "" };
  GHashTable *table = key != NULL ? g_hash_table_lookup (engine->reach->sightings, node) : NULL;
  const CsSighting *sighting = table != NULL ? g_hash_table_lookup (table, key) : NULL;

  return sighting != NULL ? sighting : &none;
}

/* @wire has CS_SIGHTING_TYPE and may be floating; NULL forgets the sighting. Returns whether it has changed. */
gboolean
cs_reach_set_sighting (CsEngine *engine, const char *node, const char *key, GVariant *wire)
{
  g_autoptr (GVariant) owned = wire != NULL ? g_variant_ref_sink (wire) : NULL;
  const CsSighting *before = cs_reach_get_sighting (engine, node, key);
  GHashTable *table = g_hash_table_lookup (engine->reach->sightings, node);
  CsSighting *sighting;

  if (wire == NULL)
    return table != NULL && g_hash_table_remove (table, key);
  if (before->wire != NULL && g_variant_equal (before->wire, wire))
    return FALSE;
  if (table == NULL)
    {
      table = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, sighting_free);
      g_hash_table_insert (engine->reach->sightings, g_strdup (node), table);
    }
  sighting = g_new (CsSighting, 1);
  sighting->wire = g_steal_pointer (&owned);
  g_variant_get (wire, "(yybt&s&s)", &sighting->sight, &sighting->level, &sighting->is_sure, &sighting->token,
                 &sighting->subject, &sighting->message);
  sighting->since_us =
    before->sight == sighting->sight && before->token == sighting->token ? before->since_us : engine->now.steady_us;
  g_hash_table_insert (table, g_strdup (key), sighting);
  return TRUE;
}

/* Returns NULL if nothing is known against @node for the addresses of @group. */
const CsReachFault *
cs_reach_get_fault (CsEngine *engine, const CsGroup *group, const char *node)
{
  const CsReachGroup *entry = g_hash_table_lookup (engine->reach->groups, group->id);

  return entry != NULL && entry->verdict.nodes != NULL ? g_hash_table_lookup (entry->verdict.nodes, node) : NULL;
}

/* Returns NULL if @group has no address, or has not been judged on its present owner yet. */
const CsReachVerdict *
cs_reach_get_verdict (CsEngine *engine, CsGroup *group)
{
  const CsReachGroup *entry = g_hash_table_lookup (engine->reach->groups, group->id);

  return entry != NULL && entry->verdict.token == cs_ownership_get_token (engine, group) ? &entry->verdict : NULL;
}

/* Notes since when each interface has its state. Returns whether a state has changed. */
gboolean
cs_reach_follow_interfaces (CsEngine *engine)
{
  g_autoptr (GPtrArray) interfaces = cs_model_list (engine->model, CS_OBJECT_NETWORK_INTERFACE);
  gboolean has_changed = FALSE;

  for (guint i = 0; i < interfaces->len; i++)
    {
      const CsNetworkInterface *interface = interfaces->pdata[i];
      Trouble *trouble = g_hash_table_lookup (engine->reach->interfaces, interface->id);

      if ((!interface->is_told && !cs_model_is_interface_unused (engine->model, interface))
          || g_str_equal (interface->state, "up"))
        {
          has_changed |= trouble != NULL && g_hash_table_remove (engine->reach->interfaces, interface->id);
          continue;
        }
      if (trouble == NULL)
        {
          trouble = g_memdup2 (&(Trouble){ "", 0, engine->now.steady_us }, sizeof (Trouble));
          g_hash_table_insert (engine->reach->interfaces, g_strdup (interface->id), trouble);
        }
      if (g_str_equal (trouble->state, interface->state))
        continue;
      trouble->state = interface->state;
      trouble->state_us = engine->now.steady_us;
      has_changed = TRUE;
    }
  return has_changed;
}

/* Returns the microseconds for which the state of @interface still says nothing, because the links to a node that has
 * just joined are coming up, or Corosync is about to load a new network. Otherwise 0. */
gint64
cs_reach_get_settling (CsEngine *engine, const CsNetworkInterface *interface)
{
  const Trouble *trouble = g_hash_table_lookup (engine->reach->interfaces, interface->id);
  gint64 joined_us = engine->presence->joined_us;

  if (cs_model_is_interface_unused (engine->model, interface))
    return trouble != NULL ? MAX (trouble->state_us + RELOAD_US - engine->now.steady_us, 0) : RELOAD_US;
  if (!interface->is_told || g_str_equal (interface->state, "up") || *interface->adapter == '\0'
      || g_str_equal (interface->link_state, "down") || (trouble != NULL && trouble->since_us < joined_us - JOIN_US))
    return 0;
  return MAX (joined_us + JOIN_US - engine->now.steady_us, 0);
}

/* Returns the steady time from which the failure of @interface counts, or G_MAXINT64 if it has not failed. */
gint64
cs_reach_get_failure_time (CsEngine *engine, const CsNetworkInterface *interface)
{
  const Trouble *trouble = g_hash_table_lookup (engine->reach->interfaces, interface->id);

  if (trouble == NULL || !g_str_equal (trouble->state, "failed"))
    return G_MAXINT64;
  return MAX (trouble->state_us + CONFIRM_US, engine->now.steady_us + cs_reach_get_settling (engine, interface));
}
