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
#include "cs-saved-state.h"
#include "cs-unfenced.h"

/* Asks every node which disks its guests have open, on behalf of a module. The module compares them. */

/* Together with the time for the way, this is less than the 10 s for which the module waits. */
#define TIMEOUT_MS 5000
/* The service of a node without the module answers this itself. */
#define UNCHECKED_VERB "unchecked-guests"

struct _CsOpenDisks
{
  CsEngine *engine; /* NULL once the service has closed; rounds may outlast that */
  CsForwardHandle carry_out;
  gpointer service;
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
  CsOpenDisks *owner;
  GDBusMethodInvocation *invocation;
  char *resource_id;
  GVariantBuilder nodes;
  gint64 began_us;
  guint64 revision;
  guint pending;
} Round;

typedef struct
{
  Round *round;
  char *node_id;
  char *key;
  gboolean has_module;
} Question;

static void
answer_free (gpointer data)
{
  g_variant_unref (((Answer *) data)->guests);
  g_free (data);
}

static void
release (Round *self)
{
  if (--self->pending > 0)
    return;
  if (self->owner->engine != NULL)
    g_dbus_method_invocation_return_value (
      self->invocation, g_variant_new_parsed ("(<(%@aa{sv},)>,)", g_variant_builder_end (&self->nodes)));
  else
    g_dbus_method_invocation_return_error_literal (self->invocation, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                                                   _ ("the cluster service is not running"));
  g_variant_builder_clear (&self->nodes);
  g_rc_box_release (self->owner);
  g_free (self->resource_id);
  g_free (self);
}

/* @detail (may be floating) is the value of @key. */
static void
add_node (Round *self, CsResource *resource, CsNode *node, const char *state, const char *key, GVariant *detail)
{
  g_autofree const char **addresses = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
  gboolean is_target = !node->is_local && node->is_up && cs_reviews_apply (resource, node);

  g_variant_builder_add_parsed (&self->nodes, "{'name': <%s>, 'address': <%s>, 'target': <%b>, 'state': <%s>, %s: %v}",
                                cs_node_get_name (node), addresses[0] != NULL ? addresses[0] : cs_node_get_name (node),
                                is_target, state, key, detail);
}

/* A node of an earlier release does not know the question. The saved state has the devices of its clustered guests. */
static GVariant *
list_saved_guests (CsModel *model, CsResource *resource, const CsNode *node)
{
  GVariantBuilder guests = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (guint i = 0; i < resource->type->resources->len; i++)
    {
      CsResource *other = resource->type->resources->pdata[i];
      GVariant *state = cs_saved_state_look_up (model, other->id, NULL);
      const char *uuid = cs_saved_state_get_guest (state), *name, *devices;

      if (uuid != NULL && other != resource && other->group != NULL && !cs_resource_state_is_down (other->state)
          && g_str_equal (cs_group_get_owner (other->group), node->id) && g_variant_lookup (state, "name", "&s", &name)
          && (g_variant_lookup (state, "devices", "&s", &devices)
              || g_variant_lookup (state, "definition", "&s", &devices)))
        g_variant_builder_add_parsed (&guests, "{'name': <%s>, 'uuid': <%s>, 'devices': <%s>}", name, uuid, devices);
    }
  return g_variant_builder_end (&guests);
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
add_silent_node (Round *self, CsResource *resource, CsNode *node, const char *key, const GError *error)
{
  CsEngine *engine = self->owner->engine;
  const Answer *last = g_hash_table_lookup (self->owner->answers, key);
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

static void
take_answer (Question *question, GVariant *guests, const GError *error)
{
  Round *self = question->round;
  CsModel *model = cs_engine_get_model (self->owner->engine);
  CsResource *resource = cs_model_get_resource (model, self->resource_id);
  CsNode *node = cs_model_get_node (model, question->node_id);
  Answer answer = { guests, self->began_us, self->revision };

  if (resource == NULL || resource->type == NULL || resource->group == NULL || node == NULL)
    return;
  if (guests != NULL)
    {
      g_variant_ref (guests);
      g_hash_table_insert (self->owner->answers, g_strdup (question->key), g_memdup2 (&answer, sizeof answer));
      add_node (self, resource, node, "answered", "guests", guests);
    }
  else if (!question->has_module)
    return;
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    add_node (self, resource, node, "answered", "guests", list_saved_guests (model, resource, node));
  else
    add_silent_node (self, resource, node, question->key, error);
}

static void
answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  g_autofree Question *question = user_data;
  g_autoptr (GVariant) output = result != NULL ? g_variant_get_child_value (result, 0) : NULL;
  g_autoptr (GVariant) guests =
    output != NULL ? g_variant_lookup_value (output, "guests", G_VARIANT_TYPE ("aa{sv}")) : NULL;

  if (question->round->owner->engine != NULL)
    take_answer (question, guests, error);
  release (question->round);
  g_free (question->node_id);
  g_free (question->key);
}

static void
ask (Round *self, CsResource *resource, CsNode *node, GVariant *options)
{
  const char *type = resource->type->name, *hypervisor = "";
  g_autoptr (CsRequest) request = NULL;
  g_autofree char *key = NULL;
  guint max_age_ms = 0;
  const Answer *last;
  Question question;

  g_variant_lookup (options, "hypervisor", "&s", &hypervisor);
  g_variant_lookup (options, "max-age-ms", "u", &max_age_ms);
  key = g_strjoin (" ", node->id, type, hypervisor, NULL);
  last = g_hash_table_lookup (self->owner->answers, key);
  if (!node->is_local && !node->is_up)
    add_silent_node (self, resource, node, key, NULL);
  else if (last != NULL && self->began_us - last->asked_us < max_age_ms * G_TIME_SPAN_MILLISECOND)
    add_node (self, resource, node, "answered", "guests", last->guests);
  else
    {
      gboolean has_module = node->is_local || cs_presence_has_type (self->owner->engine, node->id, type);

      question = (Question){ self, g_strdup (node->id), g_steal_pointer (&key), has_module };
      request = cs_request_new (
        CS_OBJECT_RESOURCE_TYPE, type, "org.cluster.ResourceType", "Control",
        g_variant_new_parsed ("(%s, {'Hypervisor': <%s>})", has_module ? "open-disks" : UNCHECKED_VERB, hypervisor),
        g_variant_new_parsed ("{'node': <%o>, 'timeout-ms': <%u>}", node->path, TIMEOUT_MS), answered_cb,
        g_memdup2 (&question, sizeof question));
      self->pending++;
      self->owner->carry_out (request, self->owner->service);
    }
}

/* @carry_out gets @service, and handles a request on the node that its options name. */
CsOpenDisks *
cs_open_disks_new (CsEngine *engine, CsForwardHandle carry_out, gpointer service)
{
  CsOpenDisks self = { engine, carry_out, service,
                       g_hash_table_new_full (g_str_hash, g_str_equal, g_free, answer_free) };

  return g_rc_box_dup (sizeof self, &self);
}

void
cs_open_disks_free (CsOpenDisks *self)
{
  self->engine = NULL;
  g_hash_table_unref (self->answers);
  g_rc_box_release (self);
}

/* Returns: whether this call of ResourceMonitor.Ask was ListOpenDisks. The pool has verified `type`. */
gboolean
cs_open_disks_answer (CsOpenDisks *self, GDBusMethodInvocation *invocation)
{
  CsModel *model = cs_engine_get_model (self->engine);
  g_autofree const char **words = NULL;
  g_autoptr (GVariant) options = NULL;
  g_autoptr (GPtrArray) nodes = NULL;
  const char *method, *type = "";
  CsResource *resource;
  Round *round;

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
  round = g_new (Round, 1);
  *round = (Round){ g_rc_box_acquire (self),
                    invocation,
                    g_strdup (resource->id),
                    .began_us = g_get_monotonic_time (),
                    .revision = cs_model_get_revision (model),
                    .pending = 1 };
  g_variant_builder_init (&round->nodes, G_VARIANT_TYPE ("aa{sv}"));
  nodes = cs_model_list (model, CS_OBJECT_NODE);
  for (guint i = 0; i < nodes->len; i++)
    ask (round, resource, nodes->pdata[i], options);
  release (round);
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
