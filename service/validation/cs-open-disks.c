/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-doubt.h"
#include "cs-object-keys.h"
#include "cs-open-disks.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-reviews.h"
#include "cs-unfenced.h"

/* Asks every node which disks its guests have open, on behalf of a module. The module compares them. */

/* Together with the time for the way, this is less than the 10 s for which the module waits. */
#define TIMEOUT_MS 5000
/* The service of a node without the module answers this itself. */
#define UNCHECKED_VERB "unchecked-guests"

struct _CsOpenDisks
{
  CsEngine *engine;
  const CsRoute *route;
  GHashTable *answers; /* node, type and hypervisor -> Answer */
};

typedef struct
{
  GVariant *guests;
  gint64 asked_us;
  guint64 revision; /* of the model when the question was asked */
} Answer;

typedef struct
{
  CsOpenDisks *owner; /* invalid once the route has stopped */
  GDBusMethodInvocation *invocation;
  char *resource_id;
  char *type;
  char *hypervisor;
  guint max_age_ms; /* of an answer that is used again */
  GVariantBuilder nodes;
  gint64 began_us;
  guint64 revision;
} Poll;

static void
answer_free (gpointer data)
{
  g_variant_unref (((Answer *) data)->guests);
  g_free (data);
}

/* Returns the key of the last answer of @node. */
static char *
dup_key (const Poll *self, const CsNode *node)
{
  return g_strjoin (" ", node->id, self->type, self->hypervisor, NULL);
}

static const Answer *
get_last_answer (const Poll *self, const CsNode *node)
{
  g_autofree char *key = dup_key (self, node);

  return g_hash_table_lookup (self->owner->answers, key);
}

/* @detail (may be floating) is the value of @key. */
static void
add_node (Poll *self, CsResource *resource, CsNode *node, const char *state, const char *key, GVariant *detail)
{
  g_autofree const char **addresses = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
  gboolean is_target = !node->is_local && node->is_up && cs_reviews_apply (resource, node);

  g_variant_builder_add_parsed (&self->nodes, "{'name': <%s>, 'address': <%s>, 'target': <%b>, 'state': <%s>, %s: %v}",
                                cs_node_get_name (node), addresses[0] != NULL ? addresses[0] : cs_node_get_name (node),
                                is_target, state, key, detail);
}

/* A summary shows only the remedy, so that must make sense without the cause. */
static char *
describe_silence (CsResource *resource, CsNode *node, const GError *error)
{
  const char *name = cs_node_get_name (node);

  return g_strdup_printf (
    _ ("node “%s” has not said which disks its guests use (%s); if no guest on the silent node “%s” "
       "uses the disks of this guest, run: cluster resource confirm-offline %s --node=%s"),
    name, error != NULL ? error->message : _ ("it is unreachable"), name, CS_WORD (cs_resource_get_name (resource)),
    CS_WORD (name));
}

/* Whether the desired state of @resource has not changed since @answer was asked for. */
static gboolean
is_covered (CsEngine *engine, CsResource *resource, const Answer *answer)
{
  return cs_engine_get_revision (engine, CS_OBJECT_GROUP, resource->group->id, "PersistentState") <= answer->revision
         && cs_engine_get_revision (engine, CS_OBJECT_RESOURCE, resource->id, "PersistentState") <= answer->revision;
}

/*
 * A start waits for a node that may be running the cluster's guests. It does not wait for one that has left, but guests
 * that were started by hand survive that unless the machine is off, so the node's last answer still counts.
 * That answer also suffices to restart a guest whose desired state was online by then, because the hook on
 * the silent node keeps other guests away from its disks.
 */
static void
add_silent_node (Poll *self, CsResource *resource, CsNode *node, const GError *error)
{
  CsEngine *engine = self->owner->engine;
  const Answer *last = get_last_answer (self, node);
  gboolean is_up = node->is_up || node->is_local;
  gboolean has_left = !is_up
                      && (cs_ownership_is_stopped (node) || cs_unfenced_excuses (engine, resource->group, node)
                          || *cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP) == '\0');

  if (cs_doubt_is_node_off (engine, node)
      || cs_doubt_is_waived (engine, resource, node,
                             cs_engine_get_revision (engine, CS_OBJECT_NODE, node->id, "Incarnation")))
    return;
  if (!has_left && !is_up && last != NULL && is_covered (engine, resource, last))
    add_node (self, resource, node, "silent", "guests", last->guests);
  else if (!has_left)
    add_node (self, resource, node, "unknown", "message",
              g_variant_new_take_string (describe_silence (resource, node, is_up ? error : NULL)));
  else if (last != NULL)
    add_node (self, resource, node, "remembered", "guests", last->guests);
}

/* The subject of @answer says whether its node has the module. */
static void
take_answer_cb (const CsRoundAnswer *answer, gpointer user_data)
{
  Poll *self = user_data;
  CsModel *model = cs_engine_get_model (self->owner->engine);
  CsResource *resource = cs_model_get_resource (model, self->resource_id);
  CsNode *node = cs_model_get_node (model, answer->node_id);
  g_autoptr (GVariant) output = cs_round_answer_dup_output (answer);
  g_autoptr (GVariant) guests =
    output != NULL ? g_variant_lookup_value (output, "guests", G_VARIANT_TYPE ("aa{sv}")) : NULL;

  if (resource == NULL || resource->type == NULL || resource->group == NULL || node == NULL)
    return;
  if (guests != NULL)
    {
      Answer last = { g_variant_ref (guests), self->began_us, self->revision };

      g_hash_table_insert (self->owner->answers, dup_key (self, node), g_memdup2 (&last, sizeof last));
      add_node (self, resource, node, "answered", "guests", guests);
    }
  else if (GPOINTER_TO_INT (answer->subject))
    add_silent_node (self, resource, node, answer->error);
}

static void
answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  g_autofree Poll *self = user_data;

  if (!is_stopped)
    g_dbus_method_invocation_return_value (
      self->invocation, g_variant_new_parsed ("(<(%@aa{sv},)>,)", g_variant_builder_end (&self->nodes)));
  else
    g_dbus_method_invocation_return_error_literal (self->invocation, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                                                   _ ("the cluster service is not running"));
  g_variant_builder_clear (&self->nodes);
  g_free (self->resource_id);
  g_free (self->type);
  g_free (self->hypervisor);
}

static void
ask (Poll *self, CsRound *round, CsResource *resource, CsNode *node)
{
  const Answer *last = get_last_answer (self, node);

  if (!node->is_local && !node->is_up)
    add_silent_node (self, resource, node, NULL);
  else if (last != NULL && self->began_us - last->asked_us < self->max_age_ms * G_TIME_SPAN_MILLISECOND)
    add_node (self, resource, node, "answered", "guests", last->guests);
  else
    {
      gboolean has_module = node->is_local || cs_presence_has_type (self->owner->engine, node->id, self->type);
      CsQuestion question =
        cs_question_for_module (self->type, has_module ? "open-disks" : UNCHECKED_VERB,
                                g_variant_new_parsed ("{'Hypervisor': <%s>}", self->hypervisor), TIMEOUT_MS);

      question.subject = GINT_TO_POINTER (has_module);
      question.take = take_answer_cb;
      cs_round_ask (round, node, &question);
    }
}

static void
ask_all (CsOpenDisks *owner, GDBusMethodInvocation *invocation, CsResource *resource, GVariant *options)
{
  CsModel *model = cs_engine_get_model (owner->engine);
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  Poll *self = g_new (Poll, 1);
  CsRound *round = cs_round_new (owner->route, NULL, self);
  const char *hypervisor = "";

  g_variant_lookup (options, "hypervisor", "&s", &hypervisor);
  *self = (Poll){ owner,
                  invocation,
                  g_strdup (resource->id),
                  g_strdup (resource->type->name),
                  g_strdup (hypervisor),
                  .began_us = g_get_monotonic_time (),
                  .revision = cs_model_get_revision (model) };
  g_variant_lookup (options, "max-age-ms", "u", &self->max_age_ms);
  g_variant_builder_init (&self->nodes, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < nodes->len; i++)
    ask (self, round, resource, nodes->pdata[i]);
  cs_round_then (round, answered_cb);
}

/* @route must have stopped before the result is freed. */
CsOpenDisks *
cs_open_disks_new (CsEngine *engine, const CsRoute *route)
{
  CsOpenDisks self = { engine, route, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, answer_free) };

  return g_memdup2 (&self, sizeof self);
}

void
cs_open_disks_free (CsOpenDisks *self)
{
  g_hash_table_unref (self->answers);
  g_free (self);
}

/* Returns: whether this call of ResourceMonitor.Ask was ListOpenDisks. The pool has verified `type`. */
gboolean
cs_open_disks_answer (CsOpenDisks *self, GDBusMethodInvocation *invocation)
{
  CsModel *model = cs_engine_get_model (self->engine);
  g_autofree const char **words = NULL;
  g_autoptr (GVariant) options = NULL;
  const char *method, *type = "";
  CsResource *resource;

  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(&s^a&s@a{sv})", &method, &words, &options);
  if (!g_str_equal (method, "ListOpenDisks"))
    return FALSE;
  g_variant_lookup (options, "type", "&s", &type);
  resource = words[0] != NULL ? cs_model_get_resource (model, words[0]) : NULL;
  if (resource == NULL || resource->group == NULL || resource->type == NULL
      || !g_str_equal (resource->type->name, type))
    {
      g_dbus_method_invocation_return_error_literal (invocation, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                                                     _ ("The resource no longer exists"));
      return TRUE;
    }
  ask_all (self, invocation, resource, options);
  return TRUE;
}

/* Only the module may read a guest's open files, but any user sees that QEMU runs. Returns: whether @request, a call of
 * Control, asked for that */
gboolean
cs_open_disks_answer_unchecked (CsRequest *request)
{
  g_auto (GVariantBuilder) guests = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GDir) processes = NULL;
  const char *verb, *pid;

  g_variant_get_child (request->parameters, 0, "&s", &verb);
  if (!g_str_equal (verb, UNCHECKED_VERB))
    return FALSE;
  processes = g_dir_open ("/proc", 0, NULL);
  while (processes != NULL && (pid = g_dir_read_name (processes)) != NULL)
    {
      g_autofree char *path = g_build_filename ("/proc", pid, "comm", NULL), *command = NULL;

      if (g_ascii_isdigit (*pid) && g_file_get_contents (path, &command, NULL, NULL)
          && (g_str_has_prefix (command, "qemu-system") || g_str_equal (command, "qemu-kvm\n")
              || g_str_equal (command, "kvm\n")))
        g_variant_builder_add_parsed (&guests, "{'name': <%s>, 'unchecked': <true>}", pid);
    }
  cs_request_return (request, g_variant_new_parsed ("({'guests': %v},)", g_variant_builder_end (&guests)));
  return TRUE;
}
