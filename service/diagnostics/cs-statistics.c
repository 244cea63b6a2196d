/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-limits.h"
#include "cs-serving.h"
#include "cs-statistics.h"

/* Durations are taken from the times in the events, so all nodes report the same values. The exception is a
 * failover after which the group runs for a while without serving. */

typedef enum
{
  FAILOVER,
  FAILURE,
  RESTART,
  FENCING,
  FENCING_FAILURE,
  N_ACTIVITIES,
} Activity;

static const char *const activity_names[N_ACTIVITIES] = { "failover", "failure", "restart", "fencing",
                                                          "fencing-failure" };

typedef struct
{
  guint64 count;
  guint64 completed;
  guint64 duration_us;
  guint64 since_us; /* start of the one that is under way; 0: none is */
} Counter;

typedef struct
{
  Counter counters[N_ACTIVITIES];
  guint64 failed_us;   /* the last failure of the resource, or in the group */
  guint64 online_us;   /* the last start in the group since its failover began; 0: none */
  guint64 timed_us;    /* the end of the group's last failover, while later starts may still belong to it; else 0 */
  guint64 vacated_us;  /* when the clone lost a primary that has no successor yet; else 0 */
  gboolean is_stalled; /* the group has failed to serve since its last start */
  char vacated_on[CS_LIMIT_NAME_BYTES + 1]; /* the node of that primary, if it may be promoted again */
} Record;

struct CsStatistics
{
  CsEngine *engine;
  CsModel *model;
  GHashTable *records; /* object path -> Record */
  guint64 lost_us;     /* when a node was last lost; 0: it is back */
};

static Record *
get_record (CsStatistics *self, const char *path)
{
  Record *record = g_hash_table_lookup (self->records, path);

  if (record == NULL)
    {
      record = g_new0 (Record, 1);
      g_hash_table_insert (self->records, g_strdup (path), record);
    }
  return record;
}

/* Further attempts belong to the outage that is already being timed. */
static void
begin (Counter *counter, guint64 time_us)
{
  if (counter->since_us == 0)
    counter->since_us = time_us;
}

static void
complete (Counter *counter, guint64 time_us)
{
  if (counter->since_us == 0)
    return;
  counter->completed++;
  counter->duration_us += MAX (time_us, counter->since_us) - counter->since_us;
  counter->since_us = 0;
}

/* A clone has failed over when it has its primaries, even if a replica is missing. */
static gboolean
is_serving (CsStatistics *self, CsGroup *group, Record *record)
{
  CsServing serving = cs_serving_judge (self->engine, group);
  gboolean is_up;

  record->is_stalled |= serving.state == CS_SERVING_FAILED && cs_serving_is_running (group);
  is_up = cs_serving_is_up (serving);
  for (guint i = 0; is_up && cs_group_is_promotable (group) && i < group->primaries->len; i++)
    is_up = cs_serving_is_up (cs_serving_judge_server (self->engine, group->primaries->pdata[i]));
  return is_up;
}

/* The state of a remote group and the events of its resources arrive separately, in either order. */
static void
look_at_group (CsStatistics *self, CsGroup *group)
{
  Record *record = g_hash_table_lookup (self->records, group->path);

  if (record == NULL || (record->counters[FAILOVER].since_us == 0 && record->timed_us == 0))
    return;
  if (!is_serving (self, group, record))
    record->timed_us = 0;
  else if (record->online_us != 0 && record->counters[FAILOVER].since_us != 0)
    {
      if (record->is_stalled)
        record->online_us = MAX (record->online_us, (guint64) self->engine->now.wall_us);
      complete (&record->counters[FAILOVER], record->online_us);
      record->timed_us = record->online_us;
    }
  else if (record->timed_us != 0 && record->online_us > record->timed_us)
    {
      record->counters[FAILOVER].duration_us += record->online_us - record->timed_us;
      record->timed_us = record->online_us;
    }
}

static void
note_failure_in_clone (CsStatistics *self, CsGroup *clone, GVariant *event, guint64 time_us)
{
  const char *name = "";
  g_autofree char *node = NULL;
  Record *record = get_record (self, clone->path);

  g_variant_lookup (event, "node", "&s", &name);
  node = cs_model_find (self->model, CS_OBJECT_NODE, name);
  if (node == NULL || cs_clone_get_primary (clone, node) == NULL)
    return;
  record->vacated_us = time_us;
  g_strlcpy (record->vacated_on, name, sizeof record->vacated_on);
}

static void
note_resource (CsStatistics *self, CsResource *resource, const char *kind, guint64 time_us)
{
  gboolean is_start = g_str_equal (kind, "resource-online") || g_str_equal (kind, "promoted");
  Record *of_group = resource->group != NULL ? g_hash_table_lookup (self->records, resource->group->path) : NULL;
  Record *record = g_hash_table_lookup (self->records, resource->path);

  if (g_str_equal (kind, "resource-failed") && resource->group != NULL)
    {
      record = get_record (self, resource->path);
      record->counters[FAILURE].count++;
      record->failed_us = get_record (self, resource->group->path)->failed_us = time_us;
    }
  else if (g_str_equal (kind, "restart") && record != NULL)
    {
      record->counters[RESTART].count++;
      begin (&record->counters[RESTART], record->failed_us);
    }
  else if (is_start && record != NULL)
    complete (&record->counters[RESTART], time_us);
  else if (record != NULL && (g_str_equal (kind, "gave-up") || g_str_equal (kind, "offline-requested")))
    record->counters[RESTART].since_us = 0;
  if (is_start && of_group != NULL)
    {
      of_group->online_us = time_us;
      of_group->failed_us = 0;
      of_group->is_stalled = FALSE;
      look_at_group (self, resource->group);
    }
  else if (of_group != NULL)
    of_group->timed_us = 0;
}

static void
count_failover (Record *record, CsGroup *group, guint64 cause_us)
{
  record->counters[FAILOVER].count++;
  record->online_us = 0;
  if (cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    begin (&record->counters[FAILOVER], cause_us);
}

/*
 * A failover is timed from its cause: the failure of a resource, or the loss of a node. A primary role that was vacant
 * for a moment is recorded as placed again, which is a failover too if it goes to another node.
 */
static void
note_group (CsStatistics *self, CsGroup *group, GVariant *event, const char *kind, guint64 time_us)
{
  g_autoptr (GVariant) inputs = g_variant_lookup_value (event, "inputs", G_VARIANT_TYPE_VARDICT);
  Record *record = get_record (self, group->path);
  gboolean is_node_loss = inputs != NULL && g_variant_lookup (inputs, "basis", "&s", NULL);
  guint64 cause_us = is_node_loss ? self->lost_us : record->failed_us, vacated_us = record->vacated_us;
  const char *node = "";

  if (inputs != NULL)
    g_variant_lookup (inputs, "node", "&s", &node);
  record->timed_us = record->vacated_us = 0;
  if (g_str_equal (kind, "failover"))
    count_failover (record, group, cause_us != 0 ? cause_us : time_us);
  else if (g_str_equal (kind, "group-placed") && vacated_us != 0 && !g_str_equal (node, record->vacated_on))
    count_failover (record, group, vacated_us);
  else if (g_str_equal (kind, "group-blocked") && cs_group_is_promotable (group))
    {
      record->vacated_us = cause_us != 0 ? cause_us : time_us;
      record->vacated_on[0] = '\0';
    }
  else if (g_str_equal (kind, "offline-requested"))
    record->counters[FAILOVER].since_us = 0;
  else if (!g_str_equal (kind, "group-placed") && !g_str_has_prefix (kind, "move"))
    record->vacated_us = vacated_us;
  look_at_group (self, group);
}

static void
note_node (CsStatistics *self, CsNode *node, const char *kind, guint64 time_us)
{
  Counter *counters = get_record (self, node->path)->counters;

  if (g_str_equal (kind, "node-lost"))
    {
      self->lost_us = time_us;
      begin (&counters[FENCING], time_us);
    }
  else if (g_str_equal (kind, "fencing-started"))
    begin (&counters[FENCING], time_us);
  else if (g_str_equal (kind, "fencing-failed"))
    counters[FENCING_FAILURE].count++;
  else if (g_str_equal (kind, "node-fenced"))
    {
      counters[FENCING].count++;
      complete (&counters[FENCING], time_us);
    }
  else if (g_str_equal (kind, "node-up") || g_str_equal (kind, "node-left"))
    self->lost_us = counters[FENCING].since_us = 0;
}

static void
changed_cb (CsModel *model, guint kind, const char *id, CsStatistics *self)
{
  CsResource *resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, id) : NULL;
  CsGroup *group = kind == CS_OBJECT_GROUP ? cs_model_get_group (model, id) : NULL;
  const Record *record =
    resource != NULL && resource->group != NULL ? g_hash_table_lookup (self->records, resource->group->path) : NULL;

  /* The end of a stall changes only the resource. */
  if (record != NULL && record->is_stalled)
    group = resource->group;
  if (group != NULL)
    look_at_group (self, group->clone != NULL ? group->clone : group);
}

static void
removed_cb (CsModel *model, guint kind, const char *id, CsStatistics *self)
{
  g_autofree char *path = cs_path_build (kind, id);

  g_hash_table_remove (self->records, path);
}

CsStatistics *
cs_statistics_new (CsEngine *engine)
{
  CsModel *model = cs_engine_get_model (engine);
  CsStatistics *self = g_new0 (CsStatistics, 1);

  self->engine = engine;
  self->model = g_object_ref (model);
  self->records = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_signal_connect (model, "changed", G_CALLBACK (changed_cb), self);
  g_signal_connect (model, "removed", G_CALLBACK (removed_cb), self);
  return self;
}

void
cs_statistics_free (CsStatistics *self)
{
  g_signal_handlers_disconnect_by_data (self->model, self);
  g_object_unref (self->model);
  g_hash_table_unref (self->records);
  g_free (self);
}

void
cs_statistics_add_event (CsStatistics *self, GVariant *event)
{
  const char *kind = "", *path = "/";
  g_autofree char *id = NULL;
  CsObjectKind object_kind;
  CsResource *resource;
  guint64 time_us = 0;

  g_variant_lookup (event, "kind", "&s", &kind);
  g_variant_lookup (event, "object", "&o", &path);
  g_variant_lookup (event, "time", "t", &time_us);
  if (!cs_path_parse (path, &object_kind, &id) || cs_model_get_name (self->model, object_kind, id) == NULL)
    return;
  resource = object_kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;
  if (resource != NULL && resource->group != NULL && cs_group_is_promotable (resource->group)
      && g_str_equal (kind, "resource-failed"))
    note_failure_in_clone (self, resource->group, event, time_us);
  if (resource != NULL)
    note_resource (self, resource, kind, time_us);
  else if (object_kind == CS_OBJECT_NODE)
    note_node (self, cs_model_get_node (self->model, id), kind, time_us);
  else if (object_kind == CS_OBJECT_GROUP)
    note_group (self, cs_model_get_group (self->model, id), event, kind, time_us);
}

/* Returns: (transfer floating): `aa{sv}`, as Cluster.GetStatistics answers */
GVariant *
cs_statistics_list (CsStatistics *self)
{
  GVariantBuilder list;
  GHashTableIter iter;
  gpointer path, record;

  g_variant_builder_init (&list, G_VARIANT_TYPE ("aa{sv}"));
  g_hash_table_iter_init (&iter, self->records);
  while (g_hash_table_iter_next (&iter, &path, &record))
    for (guint i = 0; i < N_ACTIVITIES; i++)
      {
        const Counter *counter = &((Record *) record)->counters[i];

        if (counter->count > 0)
          g_variant_builder_add_parsed (
            &list, "{'object': <%o>, 'activity': <%s>, 'count': <%t>, 'completed': <%t>, 'duration': <%t>}", path,
            activity_names[i], counter->count, counter->completed, counter->duration_us);
      }
  return g_variant_builder_end (&list);
}
