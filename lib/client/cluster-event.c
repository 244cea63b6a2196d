/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-event.h"

/**
 * ClusterEvent:
 *
 * An immutable record of a cluster event or decision.
 */
struct _ClusterEvent
{
  GObject parent_instance;

  GVariant *fields;   /* (owned): a{sv} */
};

G_DEFINE_FINAL_TYPE (ClusterEvent, cluster_event, G_TYPE_OBJECT)

static const char *
get_text (ClusterEvent *self,
          const char   *field)
{
  const char *text = NULL;

  if (!g_variant_lookup (self->fields, field, "&s", &text))
    g_variant_lookup (self->fields, field, "&o", &text);
  return text;
}

static guint64
get_number (ClusterEvent *self,
            const char   *field)
{
  guint64 number = 0;

  g_variant_lookup (self->fields, field, "t", &number);
  return number;
}

static void
cluster_event_finalize (GObject *object)
{
  g_clear_pointer (&CLUSTER_EVENT (object)->fields, g_variant_unref);
  G_OBJECT_CLASS (cluster_event_parent_class)->finalize (object);
}

static void
cluster_event_class_init (ClusterEventClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_event_finalize;
}

static void
cluster_event_init (ClusterEvent *self)
{
}

/**
 * cluster_event_new:
 * @fields: an `a{sv}` with the fields of an event, as sent by the service
 *
 * Creates an event from the fields that the service sent.
 *
 * Returns: (transfer full): the event
 */
ClusterEvent *
cluster_event_new (GVariant *fields)
{
  ClusterEvent *self;

  g_return_val_if_fail (g_variant_is_of_type (fields, G_VARIANT_TYPE_VARDICT), NULL);
  self = g_object_new (CLUSTER_TYPE_EVENT, NULL);
  self->fields = g_variant_ref_sink (fields);
  /* Serialized, it keeps its texts at one place for good. */
  g_variant_get_data (self->fields);
  return self;
}

/**
 * cluster_event_get_id:
 * @self: an event
 *
 * Gets the ID of the event.
 *
 * Returns: the ID; later events have higher IDs
 */
guint64
cluster_event_get_id (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), 0);
  return get_number (self, "id");
}

/**
 * cluster_event_get_time_us:
 * @self: an event
 *
 * Gets the time of the event.
 *
 * Returns: microseconds UTC since 1970
 */
guint64
cluster_event_get_time_us (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), 0);
  return get_number (self, "time");
}

/**
 * cluster_event_get_severity:
 * @self: an event
 *
 * Gets the severity.
 *
 * Returns: (transfer none) (nullable): `info`, `notice`, `warning`, `error` or `critical`
 */
const char *
cluster_event_get_severity (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return get_text (self, "severity");
}

/**
 * cluster_event_get_kind:
 * @self: an event
 *
 * Gets the kind of event.
 *
 * Returns: (transfer none) (nullable): the kind, such as `group-online`
 */
const char *
cluster_event_get_kind (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return get_text (self, "kind");
}

/**
 * cluster_event_get_object_path:
 * @self: an event
 *
 * Gets the path of the object that the event is about.
 *
 * Returns: (transfer none) (nullable): the object path; the object may have been deleted since
 */
const char *
cluster_event_get_object_path (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return get_text (self, "object");
}

/**
 * cluster_event_get_name:
 * @self: an event
 *
 * Gets the name that the object had at the time of the event.
 *
 * Returns: (transfer none) (nullable): the name
 */
const char *
cluster_event_get_name (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return get_text (self, "name");
}

/**
 * cluster_event_get_message:
 * @self: an event
 *
 * Gets the human-readable message.
 *
 * Returns: (transfer none) (nullable): a sentence
 */
const char *
cluster_event_get_message (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return get_text (self, "message");
}

/**
 * cluster_event_get_rule:
 * @self: an event
 *
 * Gets the rule that made the decision.
 *
 * Returns: (transfer none) (nullable): the name of the rule, or %NULL if the event is not a decision
 */
const char *
cluster_event_get_rule (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return get_text (self, "rule");
}

/**
 * cluster_event_get_fields:
 * @self: an event
 *
 * Gets all fields of the event. For a decision, they include its `inputs` (a{sv}).
 *
 * Returns: (transfer none): an `a{sv}`
 */
GVariant *
cluster_event_get_fields (ClusterEvent *self)
{
  g_return_val_if_fail (CLUSTER_IS_EVENT (self), NULL);
  return self->fields;
}
