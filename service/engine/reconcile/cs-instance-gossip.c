/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-decide.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-followers.h"
#include "cs-gossip.h"
#include "cs-instance-gossip.h"
#include "cs-instances.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-run.h"

/*
 * Sends the status of this node's instances to the others, and receives theirs. Unlike the gossip for display, it is
 * never delayed. The message is an a{sv} with "incarnation" (t), "instance-number" (t, rises), "instances" and
 * "old-monitors" (as). That list is empty; without it, release 0.5 would refuse to declare a database safe.
 */

/* Resource id, then the members of CsInstanceStatus: phase, role, wants_notify, is_restarting, restarted, notice,
 * answers */
#define STATUS_TYPE "(syybbt" CS_NOTICE_TYPE "a{st})"

static gboolean
is_same (GVariant *one, GVariant *other)
{
  return one == NULL || other == NULL ? one == other : g_variant_equal (one, other);
}

/* Everything that this node does about a clone may have waited for the status. */
static void
note_change (CsEngine *self, const CsGroup *clone)
{
  cs_engine_mark_group (self, cs_clone_get_instance (clone, cs_model_get_local_node_id (self->model)));
  for (guint i = 0; i < clone->primaries->len; i++)
    {
      CsGroup *primary = clone->primaries->pdata[i];

      cs_followers_mark (self, primary);
      self->due->coordinator |= cs_ownership_is_free (self, primary);
      self->due->drain |= cs_ownership_is_mine (self, primary);
    }
}

/* Agents ask for the primary while they are notified, which is before the gossip for display arrives. */
static void
show_role (CsEngine *self, CsResource *resource, const CsInstanceStatus *status)
{
  gboolean is_running = cs_instance_status_is_running (status);

  resource->is_primary = is_running && status->role == CS_ROLE_PRIMARY;
  resource->is_replica = is_running && status->role == CS_ROLE_REPLICA;
  cs_model_touch (self->model, CS_OBJECT_GROUP, resource->group->clone->id);
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->definition->id);
}

static void
note_primary (CsEngine *self, const CsResource *definition)
{
  gboolean has_primary = FALSE;

  for (guint i = 0; i < definition->parts->len; i++)
    if (cs_resource_is_instance (definition->parts->pdata[i]))
      {
        const CsInstanceStatus *status = cs_instances_get_current (self, definition->parts->pdata[i]);

        has_primary |= cs_instance_status_is_running (status) && cs_instance_may_be_primary (status->role);
      }
  for (guint i = 0; i < definition->parts->len && has_primary; i++)
    cs_instances_get_status (self, ((CsResource *) definition->parts->pdata[i])->id)->has_seen_primary = TRUE;
}

/* Takes the variants of @news. Returns whether anything has changed. */
static gboolean
update (CsEngine *self, const char *id, CsInstanceStatus news)
{
  CsInstanceStatus *status = cs_instances_get_status (self, id);
  CsResource *resource = cs_model_get_resource (self->model, id);
  gboolean is_new_phase = status->phase != news.phase || status->incarnation != news.incarnation;
  gboolean is_changed = is_new_phase || status->role != news.role || status->wants_notify != news.wants_notify
                        || status->is_restarting != news.is_restarting || status->restarted != news.restarted
                        || !is_same (status->notice, news.notice) || !is_same (status->answers, news.answers);

  news.since_us = is_new_phase ? self->now.steady_us : status->since_us;
  news.has_seen_primary = !is_new_phase && status->has_seen_primary;
  g_clear_pointer (&status->notice, g_variant_unref);
  g_clear_pointer (&status->answers, g_variant_unref);
  *status = news;
  if (!is_changed || resource == NULL || !cs_resource_is_instance (resource))
    return is_changed;
  show_role (self, resource, status);
  note_primary (self, resource->definition);
  note_change (self, resource->group->clone);
  return TRUE;
}

static CsInstancePhase
get_phase (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_mine = cs_ownership_is_mine (self, resource->group);

  if (run->here == CS_RESOURCE_OFFLINE_PENDING || run->is_failing || cs_instances_get_run (self, resource)->is_doomed)
    return CS_INSTANCE_STOPPING;
  if (run->here == CS_RESOURCE_ONLINE)
    return is_mine && cs_decide_stays (self, resource) ? CS_INSTANCE_RUNNING : CS_INSTANCE_LEAVING;
  if (run->here == CS_RESOURCE_ONLINE_PENDING)
    return CS_INSTANCE_STARTING;
  if (!is_mine || !cs_decide_wants (self, resource))
    return CS_INSTANCE_STOPPED;
  return cs_decide_is_blocked (self, resource) || cs_ownership_is_moving (resource->group) ? CS_INSTANCE_BLOCKED
                                                                                           : CS_INSTANCE_STARTING;
}

static GVariant *
pack_answers (const CsGroup *clone, GHashTable *answers)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{st}"));
  for (guint i = 0; i < clone->instances->len; i++)
    {
      const char *node = ((CsGroup *) clone->instances->pdata[i])->node;
      const guint64 *serial = g_hash_table_lookup (answers, node);

      if (serial != NULL)
        g_variant_builder_add (&builder, "{st}", node, *serial);
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

/* Brings the status of a resource of this node's instance up to date. */
void
cs_instance_gossip_publish (CsEngine *self, CsResource *resource)
{
  const CsInstanceRun *run = cs_instances_get_run (self, resource);
  CsInstanceStatus news = {
    .phase = get_phase (self, resource),
    .role = run->role,
    .wants_notify = run->wants_notify,
    .is_restarting = run->is_restarting,
    .restarted = run->restarted,
    .notice = run->notice != NULL ? g_variant_ref (run->notice) : NULL,
    .answers = pack_answers (resource->group->clone, run->answers),
  };

  if (update (self, resource->id, news))
    g_hash_table_add (self->instances->changed, g_strdup (resource->id));
}

static void
add_status (GVariantBuilder *statuses, const char *id, const CsInstanceStatus *status)
{
  GVariant *notice =
    status->notice != NULL ? status->notice : g_variant_new (CS_NOTICE_TYPE, G_GUINT64_CONSTANT (0), "", "", NULL);

  g_variant_builder_add (statuses, "(syybbt@" CS_NOTICE_TYPE "@a{st})", id, status->phase, (guchar) status->role,
                         status->wants_notify, status->is_restarting, status->restarted, notice, status->answers);
}

/* Must run before cs_gossip_flush(), which resets sends_all. */
void
cs_instance_gossip_flush (CsEngine *self)
{
  GHashTable *ids = self->gossip->sends_all ? self->instances->runs : self->instances->changed;
  const CsMember *here = cs_membership_find (self->presence->membership, cs_model_get_local_node_id (self->model));
  GVariantBuilder statuses;
  GHashTableIter iter;
  gpointer id;

  if (g_hash_table_size (ids) == 0 || here == NULL || self->presence->membership->members->len < 2)
    return;
  g_variant_builder_init (&statuses, G_VARIANT_TYPE ("a" STATUS_TYPE));
  g_hash_table_iter_init (&iter, ids);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      const CsInstanceStatus *status = cs_instances_get_status (self, id);

      if (status->answers != NULL)
        add_status (&statuses, id, status);
    }
  g_hash_table_remove_all (self->instances->changed);
  cs_action_add (
    self, CS_ACTION_GOSSIP,
    g_variant_new_parsed ("{'incarnation': <%t>, 'instance-number': <%t>, 'instances': %v, 'old-monitors': <@as []>}",
                          here->incarnation, ++self->instances->last_number, g_variant_builder_end (&statuses)));
}

static void
take_status (CsEngine *self, const char *node, GVariant *value, CsInstanceStatus news)
{
  const CsInstanceStatus *before;
  const CsResource *resource;
  guint64 serial;
  const char *id;
  CsInstancePhase phase;
  guchar role;

  g_variant_get_child (value, 0, "&s", &id);
  resource = cs_model_get_resource (self->model, id);
  if (resource != NULL && !(cs_resource_is_instance (resource) && g_str_equal (resource->group->node, node)))
    return;
  before = cs_instances_get_status (self, id);
  if (before->incarnation > news.incarnation
      || (before->incarnation == news.incarnation && before->number > news.number))
    return;
  g_variant_get (value, "(&syybbt@" CS_NOTICE_TYPE "@a{st})", NULL, &phase, &role, &news.wants_notify,
                 &news.is_restarting, &news.restarted, &news.notice, &news.answers);
  news.phase = phase <= CS_INSTANCE_STOPPING ? phase : CS_INSTANCE_UNKNOWN;
  news.role = MIN (role, CS_ROLE_UNKNOWN);
  g_variant_get_child (news.notice, 0, "t", &serial);
  if (serial == 0)
    g_clear_pointer (&news.notice, g_variant_unref);
  update (self, id, news);
}

/* @message is any gossip of @node. Other kinds are ignored. */
void
cs_instance_gossip_hear (CsEngine *self, const char *node, GVariant *message)
{
  g_autoptr (GVariant) statuses = NULL;
  CsInstanceStatus news = { 0 };

  if (!g_variant_is_of_type (message, G_VARIANT_TYPE_VARDICT)
      || !g_variant_lookup (message, "instance-number", "t", &news.number)
      || !g_variant_lookup (message, "incarnation", "t", &news.incarnation)
      || g_str_equal (node, cs_model_get_local_node_id (self->model)))
    return;
  statuses = g_variant_lookup_value (message, "instances", G_VARIANT_TYPE ("a" STATUS_TYPE));
  for (gsize i = 0; statuses != NULL && i < g_variant_n_children (statuses); i++)
    {
      g_autoptr (GVariant) value = g_variant_get_child_value (statuses, i);

      take_status (self, node, value, news);
    }
}
