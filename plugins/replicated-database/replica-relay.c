/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-resource-attributes.h"
#include "replica-relay.h"
#include "replica-seal.h"

#define QUESTION "question"
#define ANSWER "answer"
#define ANSWER_TYPE "(sbbbbttts)"
/* An ordinary failover or switchover is over before anything is published unasked. */
#define UNASKED_DELAY (2 * G_TIME_SPAN_SECOND)

static GHashTable *
list_values (ReplicaInstance *self, const char *suffix)
{
  g_autofree char *name = replica_instance_name_attribute (self, suffix);

  return cluster_resource_list_attribute (self->server->resource, name, NULL);
}

static void
publish (ReplicaInstance *self, const char *suffix, const char *value)
{
  g_autofree char *name = replica_instance_name_attribute (self, suffix);

  cluster_resource_set_attribute (self->server->resource, NULL, name, value, CLUSTER_ATTRIBUTE_PRIVATE, NULL);
}

/* Returns whether @text, which may be NULL, answers @question. A NULL question takes any answer. */
static gboolean
parse_answer (const char *text, const char *question, ReplicaReading *reading)
{
  g_autoptr (GVariant) answer =
    text != NULL ? g_variant_parse (G_VARIANT_TYPE (ANSWER_TYPE), text, NULL, NULL, NULL) : NULL;
  const char *answered, *history;

  if (answer == NULL)
    return FALSE;
  *reading = (ReplicaReading){ 0 };
  g_variant_get (answer, "(&sbbbbttt&s)", &answered, &reading->is_primary, &reading->is_attached,
                 &reading->has_position, &reading->has_restarted, &reading->position, &reading->replayed,
                 &reading->durable, &history);
  g_strlcpy (reading->history, history, sizeof reading->history);
  return question == NULL || g_str_equal (answered, question);
}

static char *
format_answer (const char *question, const ReplicaReading *reading)
{
  g_autoptr (GVariant) answer = g_variant_ref_sink (
    g_variant_new (ANSWER_TYPE, question, reading->is_primary, reading->is_attached, reading->has_position,
                   reading->has_restarted, reading->position, reading->replayed, reading->durable, reading->history));

  return g_variant_print (answer, FALSE);
}

void
replica_relay_begin (ReplicaInstance *self)
{
  self->question = g_uuid_string_random ();
}

void
replica_relay_end (ReplicaInstance *self)
{
  g_clear_pointer (&self->question, g_free);
  if (self->has_asked)
    publish (self, QUESTION, NULL);
  self->has_asked = FALSE;
}

gboolean
replica_relay_ask (ReplicaInstance *self, const char *node, ReplicaReading *reading)
{
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);
  g_autoptr (GHashTable) questions = self->question != NULL ? list_values (self, QUESTION) : NULL;
  g_autoptr (GHashTable) answers = NULL;

  if (self->question == NULL && !g_strv_contains ((const char *const *) active, node))
    return FALSE;
  self->has_asked |= questions != NULL;
  if (questions != NULL && g_strcmp0 (g_hash_table_lookup (questions, self->node), self->question) != 0)
    publish (self, QUESTION, self->question);
  answers = list_values (self, ANSWER);
  return answers != NULL && parse_answer (g_hash_table_lookup (answers, node), self->question, reading);
}

/* Only one node is promoted at a time, but one whose monitor died may have left its question behind. */
static const char *
find_question (ReplicaInstance *self, GHashTable *questions)
{
  GHashTableIter iter;
  gpointer question;

  if (g_hash_table_remove (questions, self->node))
    publish (self, QUESTION, NULL);
  g_hash_table_iter_init (&iter, questions);
  return g_hash_table_iter_next (&iter, NULL, &question) ? question : NULL;
}

void
replica_relay_answer (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;
  g_autoptr (GHashTable) questions = list_values (self, QUESTION);
  g_autoptr (GHashTable) answers = questions != NULL ? list_values (self, ANSWER) : NULL;
  const char *question = answers != NULL ? find_question (self, questions) : NULL;
  const char *given = answers != NULL ? g_hash_table_lookup (answers, self->node) : NULL;
  g_autofree char *answer = NULL;
  ReplicaReading reading;

  if (question != NULL && parse_answer (given, question, &reading))
    return;
  /* A candidate seals the record before it asks. */
  if (question != NULL && !(replica_instance_load_record (self, NULL) && replica_seal_obey (self)))
    return;
  if (question == NULL && self->vacant_since != 0 && g_get_monotonic_time () > self->vacant_since + UNASKED_DELAY)
    question = "";
  if (question != NULL && server->process != NULL && server->driver->read (server, NULL, &reading, NULL)
      && reading.has_position)
    answer = format_answer (question, &reading);
  if (g_strcmp0 (answer, given) != 0)
    publish (self, ANSWER, answer);
}
