/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-key.h"
#include "cs-maintenance.h"
#include "cs-object-keys.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-run.h"
#include "cs-unfenced.h"

/*
 * Where a resource may be running after maintenance mode. The transaction that ends the mode writes the key Resumed,
 * whose revision is called the round. From then on the resource is in doubt on every possible owner, until that node's
 * key Probed covers the round. Both are in the log, so a restart of clusterd forgets no doubt, and an ordinary failover
 * finds none.
 */

static void
record_free (gpointer data)
{
  g_hash_table_unref (((CsDoubtRecord *) data)->open);
  g_free (data);
}

CsDoubts *
cs_doubts_new (void)
{
  CsDoubts *self = g_new0 (CsDoubts, 1);

  self->records = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, record_free);
  return self;
}

void
cs_doubts_free (CsDoubts *self)
{
  g_hash_table_unref (self->records);
  g_free (self);
}

/* The service has started, or its database was replaced. */
void
cs_doubts_load (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  g_hash_table_remove_all (self->doubts->records);
  self->doubts->last_round = cs_engine_get_revision (self, CS_OBJECT_CLUSTER, "", "Resumed");
  for (guint i = 0; i < resources->len; i++)
    self->doubts->last_round = MAX (self->doubts->last_round, cs_doubt_get_round (self, resources->pdata[i]));
}

void
cs_doubts_applied (CsEngine *self, const CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const CsAppliedChange *change = applied->changes->pdata[i];

      if (g_str_has_prefix (change->key, "/nodes/"))
        g_hash_table_remove_all (self->doubts->records);
      else if (change->after != NULL && g_str_has_suffix (change->key, "/Resumed") && cs_key_is_internal (change->key))
        self->doubts->last_round = applied->index;
    }
}

/* Begins a round for each object whose maintenance @change ends, also by moving it to another group. */
void
cs_doubts_add_rounds (CsEngine *self, CsTransaction *change)
{
  /* A service that has just started is no member yet, but its change may be committed once it is. */
  gboolean may_probe =
    cs_probe_is_enabled (self) || !cs_presence_is_member (self, cs_model_get_local_node_id (self->model));
  guint count = may_probe ? change->changes->len : 0;

  for (guint i = 0; i < count; i++)
    {
      const CsChange *one = change->changes->pdata[i];
      gboolean is_end;
      CsKey key;

      if (!cs_key_parse (one->key, &key))
        continue;
      is_end = one->kind == CS_CHANGE_DELETE && cs_key_is (&key, key.kind, "Maintenance");
      if (is_end && cs_tree_lookup (cs_model_get_tree (self->model), one->key, NULL) == NULL)
        cs_transaction_add_condition (change, CS_CONDITION_ABSENT, one->key, NULL, 0);
      else if (is_end
               || (one->kind == CS_CHANGE_SET && cs_key_is (&key, CS_OBJECT_RESOURCE, "Group")
                   && cs_doubt_may_run_anywhere (self, cs_model_get_resource (self->model, key.id))))
        {
          cs_engine_set (change, key.kind, key.id, "Resumed", g_variant_new_int64 (self->now.wall_us));
          /* Before the other changes, which may delete the whole object. */
          g_ptr_array_insert (change->changes, 0, g_ptr_array_steal_index (change->changes, change->changes->len - 1));
          i++;
          count++;
        }
    }
}

static GVariant *
lookup (CsEngine *self, CsObjectKind kind, const char *id, const char *property, const char *type)
{
  g_autofree char *key = cs_engine_key (kind, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

const CsDoubtRecord *
cs_doubt_get_record (CsEngine *self, const CsNode *node)
{
  CsDoubtRecord *record = g_hash_table_lookup (self->doubts->records, node->id);
  g_autofree char **ids = NULL;
  GVariant *value;

  if (record != NULL)
    return record;
  record = g_new0 (CsDoubtRecord, 1);
  record->open = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  value = lookup (self, CS_OBJECT_NODE, node->id, "Probed", CS_DOUBT_RECORD_TYPE);
  if (value != NULL)
    g_variant_get (value, "(t^as)", &record->round, &ids);
  else if (!node->is_local && *cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP) == '\0')
    record->round = cs_engine_get_revision (self, CS_OBJECT_NODE, node->id, "Name"); /* it has never joined */
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    g_hash_table_add (record->open, ids[i]);
  g_hash_table_insert (self->doubts->records, g_strdup (node->id), record);
  return record;
}

/* Returns the revision at which maintenance of @resource last ended, or 0. */
guint64
cs_doubt_get_round (CsEngine *self, CsResource *resource)
{
  const CsResource *definition = cs_resource_get_definition (resource);
  guint64 of_cluster = cs_engine_get_revision (self, CS_OBJECT_CLUSTER, "", "Resumed");
  guint64 of_group =
    definition->group != NULL ? cs_engine_get_revision (self, CS_OBJECT_GROUP, definition->group->id, "Resumed") : 0;
  guint64 own = cs_engine_get_revision (self, CS_OBJECT_RESOURCE, definition->id, "Resumed");

  return MAX (MAX (of_cluster, of_group), own);
}

/* Whether even what was started by hand on @node has stopped. A watchdog does not prove that, because it spares a node
 * that has stopped the cluster's own resources in time. */
gboolean
cs_doubt_is_node_off (CsEngine *self, const CsNode *node)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);
  const char *basis = cs_properties_get_string (&node->properties, CS_NODE_STOPPED_BY);

  if (node->is_up || node->is_local || cs_membership_has_machine (self->presence->membership, node->id))
    return FALSE;
  if (g_str_equal (membership, CS_MEMBERSHIP_FENCED))
    return !g_str_equal (basis, "watchdog");
  return g_str_equal (membership, CS_MEMBERSHIP_DOWN)
         && cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) == 0 && !g_str_equal (basis, "service");
}

/* Whether an operator has confirmed, from revision @since on, that @node does not run @resource. */
gboolean
cs_doubt_is_waived (CsEngine *self, CsResource *resource, const CsNode *node, guint64 since)
{
  GVariant *waived = lookup (self, CS_OBJECT_RESOURCE, cs_resource_get_definition (resource)->id, "Waived", "a{sv}");
  guint64 revision;

  return waived != NULL && g_variant_lookup (waived, node->id, "t", &revision) && revision >= since;
}

/* A machine that has never joined is like any other outside the cluster. The exception is a takeover in maintenance
 * mode, where the previous cluster manager may be running the resource on it. */
static gboolean
is_outsider (CsEngine *self, CsResource *definition, const CsNode *node)
{
  if (node->is_up || node->is_local || *cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP) != '\0'
      || cs_membership_has_machine (self->presence->membership, node->id))
    return FALSE;
  for (guint i = 0; i < definition->parts->len; i++)
    if (cs_probe_was_ever_started (definition->parts->pdata[i]))
      return TRUE;
  return cs_probe_was_ever_started (definition)
         || (!cs_resource_is_maintained (definition)
             && cs_doubt_get_round (self, definition)
                  < cs_engine_get_revision (self, CS_OBJECT_RESOURCE, definition->id, "Type"));
}

/* Whether @node need not say if it runs @resource. An operator's confirmation counts from revision @since on. */
gboolean
cs_doubt_is_excused (CsEngine *self, CsResource *resource, const CsNode *node, guint64 since)
{
  CsResource *definition = cs_resource_get_definition (resource);

  if (cs_doubt_is_waived (self, resource, node, since) || is_outsider (self, definition, node))
    return TRUE;
  return definition->group == NULL || !cs_resource_allows_owner (definition, node->id)
         || !cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST)
         || g_str_equal (cs_properties_get_string (&definition->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore")
         || cs_doubt_is_node_off (self, node) || cs_unfenced_excuses (self, definition->group, node);
}

/* Whether the record of @node leaves anything in doubt. This is quick, and almost always false. */
gboolean
cs_doubt_is_recorded (CsEngine *self, const CsNode *node)
{
  const CsDoubtRecord *record = self->doubts->last_round != 0 && node != NULL ? cs_doubt_get_record (self, node) : NULL;

  return record != NULL && (record->round < self->doubts->last_round || g_hash_table_size (record->open) > 0);
}

/* Whether @resource may be running on @node (nullable), or have a role there, other than the log says. */
gboolean
cs_doubt_is_open (CsEngine *self, CsResource *resource, const CsNode *node)
{
  const CsDoubtRecord *record;
  guint64 round;

  if (!cs_doubt_is_recorded (self, node))
    return FALSE;
  record = cs_doubt_get_record (self, node);
  round = cs_doubt_get_round (self, resource);
  return (record->round < round || g_hash_table_contains (record->open, cs_resource_get_definition (resource)->id))
         && !cs_doubt_is_excused (self, resource, node, round);
}

gboolean
cs_doubt_is_open_here (CsEngine *self, CsResource *resource)
{
  return cs_doubt_is_open (self, resource, cs_presence_get_local_node (self));
}

/* Whether a resource that the cluster controls again is in doubt on @node. */
gboolean
cs_doubt_is_node_awaited (CsEngine *self, const CsNode *node)
{
  g_autoptr (GPtrArray) resources =
    cs_doubt_is_recorded (self, node) ? cs_model_list (self->model, CS_OBJECT_RESOURCE) : NULL;

  for (guint i = 0; resources != NULL && i < resources->len; i++)
    if (!cs_resource_is_maintained (resources->pdata[i]) && cs_doubt_is_open (self, resources->pdata[i], node))
      return TRUE;
  return FALSE;
}

/* Returns a node other than the one with the id @except on which @resource is in doubt, or NULL. */
CsNode *
cs_doubt_find_node (CsEngine *self, CsResource *resource, const char *except)
{
  g_autoptr (GPtrArray) nodes = self->doubts->last_round != 0 ? cs_model_list (self->model, CS_OBJECT_NODE) : NULL;

  for (guint i = 0; nodes != NULL && i < nodes->len; i++)
    if (!g_str_equal (((CsNode *) nodes->pdata[i])->id, except) && cs_doubt_is_open (self, resource, nodes->pdata[i]))
      return nodes->pdata[i];
  return NULL;
}

/* Whether @resource (nullable) is in maintenance, or still in doubt after it. */
gboolean
cs_doubt_may_run_anywhere (CsEngine *self, CsResource *resource)
{
  return resource != NULL && (cs_resource_is_maintained (resource) || cs_doubt_find_node (self, resource, "") != NULL);
}

/* Whether the monitor of @resource accepts a role that was changed by hand: during a hold, and until the probe after
 * it. */
gboolean
cs_doubt_accepts_role (CsEngine *self, CsResource *resource)
{
  return cs_resource_is_instance (resource) && cs_resource_is_promotable (resource->definition)
         && (cs_group_is_held (resource->group) || cs_probe_get_entry (self, resource)->was_held);
}

/* Whether @resource counts as online on this node, but has not been checked since maintenance ended. Its monitor stays
 * in maintenance until then, because it would take a role that was changed by hand for a failure. */
gboolean
cs_doubt_awaits_check (CsEngine *self, CsResource *resource)
{
  return cs_engine_resource_run (resource)->here == CS_RESOURCE_ONLINE && cs_doubt_is_open_here (self, resource)
         && cs_probe_get_entry (self, resource)->own.revision < cs_doubt_get_round (self, resource);
}
