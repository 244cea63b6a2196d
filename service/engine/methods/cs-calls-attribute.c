/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-attribute-watch.h"
#include "cs-attributes.h"
#include "cs-calls-submit.h"
#include "cs-calls.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-gate.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-traits.h"

/* Cluster.SetAttribute, DeleteAttribute and ListAttributes. */

typedef struct
{
  const char *node; /* its id; empty for the cluster */
  const char *name;
  const char *value;    /* empty: the attribute is deleted */
  const char *expected; /* NULL, or the value that it must have; empty: it must not be set */
  const char *unless;   /* NULL, or the id of a node that must not have the attribute */
  CsAttributeLifetime lifetime;
  gboolean has_lifetime;
  gboolean is_state; /* written by an agent, so it leaves the configuration alone */
  guint delay_ms;
  CsAttribute old;
} Write;

static CsObjectKind
get_kind (const Write *write)
{
  return *write->node != '\0' ? CS_OBJECT_NODE : CS_OBJECT_CLUSTER;
}

/* Returns: (transfer none) (nullable): the id of the node called @name, or "" for "" */
static const char *
find_node (CsEngine *self, const char *name, GError **error)
{
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_NODE, name);

  if (*name == '\0')
    return "";
  if (id != NULL)
    return cs_model_get_node (self->model, id)->id;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("There is no node named “%s”"), name);
  return NULL;
}

static gboolean
read_options (CsRequest *request, Write *write, GError **error)
{
  const char *lifetime = "permanent";

  write->has_lifetime = g_variant_lookup (request->options, "lifetime", "&s", &lifetime);
  g_variant_lookup (request->options, "state", "b", &write->is_state);
  g_variant_lookup (request->options, "expected", "&s", &write->expected);
  g_variant_lookup (request->options, "delay-ms", "u", &write->delay_ms);
  while (write->lifetime < CS_N_ATTRIBUTE_LIFETIMES
         && !g_str_equal (lifetime, cs_attribute_lifetime_to_string (write->lifetime)))
    write->lifetime++;
  if (write->lifetime == CS_N_ATTRIBUTE_LIFETIMES)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("The lifetime of an attribute is permanent, reboot or private, not “%s”"), lifetime);
  else if (*write->node == '\0' && write->lifetime != CS_ATTRIBUTE_PERMANENT)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                         _ ("A cluster-wide attribute is always permanent. Give a node, or leave out the lifetime"));
  else if (write->delay_ms > CS_ATTRIBUTE_DELAY_MAX_MS)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                         _ ("The delay of an attribute can be at most 1 hour"));
  else
    return TRUE;
  return FALSE;
}

static gboolean
check_room (CsEngine *self, const Write *write, GError **error)
{
  g_autoptr (GPtrArray) names = NULL;

  if (*write->value == '\0' || write->old.value != NULL)
    return TRUE;
  names = cs_attributes_list_names (self->model, write->node);
  if (names->len < CS_ATTRIBUTES_PER_NODE_MAX)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("A node, or the cluster, can have at most %d attributes"), CS_ATTRIBUTES_PER_NODE_MAX);
  return FALSE;
}

static gboolean
check_expected (const Write *write, GError **error)
{
  if (write->expected == NULL || g_str_equal (write->expected, write->old.value != NULL ? write->old.value : ""))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("Attribute “%s” was changed by another writer"),
               write->name);
  return FALSE;
}

static gboolean
read_unless (CsEngine *self, CsRequest *request, Write *write, GError **error)
{
  const char *name;

  if (!g_variant_lookup (request->options, "unless-node", "&s", &name))
    return TRUE;
  write->unless = find_node (self, name, error);
  if (write->unless == NULL)
    return FALSE;
  if (cs_attributes_lookup (self->model, write->unless, write->name).value == NULL)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("Attribute “%s” is set on “%s”"), write->name, name);
  return FALSE;
}

static gboolean
read_write (CsEngine *self, CsRequest *request, Write *write, GError **error)
{
  const char *node_name;

  g_variant_get_child (request->parameters, 0, "&s", &node_name);
  g_variant_get_child (request->parameters, 1, "&s", &write->name);
  write->value = "";
  if (g_variant_n_children (request->parameters) > 2)
    g_variant_get_child (request->parameters, 2, "&s", &write->value);
  write->node = find_node (self, node_name, error);
  if (write->node == NULL || !cs_attribute_check (write->name, write->value, error)
      || !read_options (request, write, error))
    return FALSE;
  write->old = cs_attributes_lookup (self->model, write->node, write->name);
  return check_expected (write, error) && read_unless (self, request, write, error) && check_room (self, write, error);
}

static gboolean
configures (const Write *write)
{
  return !write->is_state && write->lifetime == CS_ATTRIBUTE_PERMANENT;
}

static gboolean
changes_nothing (const Write *write)
{
  if (*write->value == '\0')
    return write->old.value == NULL || (write->old.is_configured && !configures (write))
           || (write->has_lifetime && write->old.lifetime != write->lifetime);
  return g_strcmp0 (write->old.value, write->value) == 0 && write->old.lifetime == write->lifetime
         && (write->old.is_configured || !configures (write));
}

/* Returns: whether the configured attributes change */
static gboolean
add_configured (CsEngine *self, const Write *write, CsTransaction *change)
{
  GVariant *before = cs_attributes_get_configured (self->model, write->node);
  g_autofree char *key = cs_engine_key (get_kind (write), write->node, "Attributes");
  g_autoptr (GPtrArray) names = cs_attributes_list_names (self->model, write->node);
  g_autoptr (GVariant) after = NULL;
  GVariantBuilder builder;
  guint64 revision = 0;

  if (write->old.value == NULL && !g_ptr_array_find_with_equal_func (names, write->name, g_str_equal, NULL))
    g_ptr_array_add (names, g_strdup (write->name));
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ss}"));
  for (guint i = 0; i < names->len; i++)
    {
      const char *value = "";

      if (g_str_equal (names->pdata[i], write->name))
        value = write->value;
      else if (before != NULL)
        g_variant_lookup (before, names->pdata[i], "&s", &value);
      if (*value != '\0')
        g_variant_builder_add (&builder, "{ss}", names->pdata[i], value);
    }
  after = g_variant_ref_sink (g_variant_builder_end (&builder));
  if (before != NULL ? g_variant_equal (before, after) : g_variant_n_children (after) == 0)
    return FALSE;
  cs_tree_lookup (cs_model_get_tree (self->model), key, &revision);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, revision);
  if (g_variant_n_children (after) > 0)
    cs_transaction_set (change, key, after);
  else
    cs_transaction_delete (change, key);
  return TRUE;
}

/* Placement keeps seeing the old value until the delay of the first change is over. */
static void
add_damping (CsEngine *self, const Write *write, CsTransaction *change)
{
  g_autofree char *key = cs_attributes_build_key (write->node, CS_ATTRIBUTES_HELD, write->name);
  const char *seen = cs_attributes_get (self->model, write->node, write->name);

  if (seen == NULL)
    seen = "";
  if (write->delay_ms == 0 || write->lifetime == CS_ATTRIBUTE_PRIVATE || g_str_equal (seen, write->value))
    cs_transaction_delete (change, key);
  else if (cs_attributes_get_held (self->model, write->node, write->name) == NULL)
    cs_transaction_set (change, key, g_variant_new ("(su)", seen, write->delay_ms));
}

static char *
describe (const Write *write, const char *owner)
{
  if (*write->value == '\0')
    return g_strdup_printf (_ ("Attribute “%s” of “%s” was deleted"), write->name, owner);
  return g_strdup_printf (_ ("Attribute “%s” of “%s” was set to “%s”"), write->name, owner, write->value);
}

/* A module's own records mean nothing to a reader of the events. Its problems say what has changed. */
static gboolean
is_module_record (CsEngine *self, const Write *write)
{
  g_autoptr (GPtrArray) types = write->is_state ? cs_model_list (self->model, CS_OBJECT_RESOURCE_TYPE) : NULL;

  for (guint i = 0; types != NULL && i < types->len; i++)
    {
      const CsResourceType *type = types->pdata[i];
      const char *prefix = type->traits != NULL ? g_hash_table_lookup (type->traits, CS_TRAIT_ATTRIBUTE_PREFIX) : NULL;

      if (prefix != NULL && type->resources->len > 0 && g_str_has_prefix (write->name, prefix))
        return TRUE;
    }
  return FALSE;
}

/* Adds the event, and for a change of the configuration the summary that makes it an entry of the history. */
static void
add_record (CsEngine *self, CsRequest *request, const Write *write, gboolean is_configuration, CsTransaction *change)
{
  const char *owner = cs_model_get_name (self->model, get_kind (write), write->node);
  g_autofree char *path = cs_path_build (get_kind (write), write->node), *message = NULL;
  CsAttributePace pace;

  if (request->plan)
    change->summary = describe (write, owner);
  if (request->plan || (!is_configuration && is_module_record (self, write))
      || (!is_configuration && (*write->value != '\0' ? write->lifetime : write->old.lifetime) == CS_ATTRIBUTE_PRIVATE))
    return;
  pace = cs_attribute_watch_count (self, write->node, write->name);
  if (pace == CS_ATTRIBUTE_PACE_FAST)
    return;
  if (pace == CS_ATTRIBUTE_PACE_NORMAL)
    message = describe (write, owner);
  else
    message =
      g_strdup_printf (_ ("Attribute “%s” of “%s” changes more than %d times a minute. Its changes take effect, "
                          "but they are not recorded until it is unchanged for a minute"),
                       write->name, owner, CS_ATTRIBUTE_RECORDED_MAX);
  if (is_configuration)
    change->summary = describe (write, owner);
  cs_transaction_add_event (
    change,
    cs_event_new (self->now.wall_us, pace == CS_ATTRIBUTE_PACE_NORMAL ? CS_EVENT_INFO : CS_EVENT_WARNING,
                  pace == CS_ATTRIBUTE_PACE_NORMAL ? "attribute-changed" : "attribute-flapping", path, owner, NULL,
                  g_variant_new_parsed ("{'attribute': <%s>, 'value': <%s>}", write->name, write->value), message));
}

static void
submit (CsEngine *self, CsRequest *request, const Write *write)
{
  g_autoptr (CsTransaction) change = cs_engine_new_change (self, request);
  g_autofree char *name_key = cs_engine_key (get_kind (write), write->node, "Name");
  gboolean is_configuration = configures (write) && add_configured (self, write, change);
  CsPending *pending;

  cs_attributes_put (change, write->node, write->name, configures (write) ? NULL : write->value, write->lifetime);
  add_damping (self, write, change);
  add_record (self, request, write, is_configuration, change);
  if (request->plan)
    {
      cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
      return;
    }
  if (is_configuration && !cs_gate_admit (self, request, change))
    return;
  cs_transaction_add_condition (change, CS_CONDITION_EXISTS, name_key, NULL, 0);
  if (write->expected != NULL)
    cs_attributes_require_same (self->model, change, write->node, write->name);
  if (write->unless != NULL)
    cs_attributes_require_same (self->model, change, write->unless, write->name);
  pending = g_new0 (CsPending, 1);
  pending->request = cs_request_ref (request);
  pending->is_exclusive = is_configuration;
  if (is_configuration)
    request->repeats = 0; /* a conflict means that another write got through, so every writer has its turn */
  cs_engine_commit (self, g_steal_pointer (&change), pending);
}

/* SetAttribute and DeleteAttribute. */
void
cs_method_change_attribute (CsEngine *self, CsRequest *request)
{
  g_autoptr (GError) error = NULL;
  Write write = { NULL };

  if (!read_write (self, request, &write, &error))
    cs_request_return_error (request, error);
  else if (configures (&write) && !request->plan && self->commits->is_exclusive_busy)
    g_queue_push_tail (&self->calls->waiting, cs_request_ref (request)); /* they share one value, so they take turns */
  else if (*write.value == '\0' && write.old.value == NULL && !write.is_state)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("Attribute “%s” is not set"), write.name);
  else if (!changes_nothing (&write))
    submit (self, request, &write);
  else if (request->plan)
    cs_calls_submit (self, request, cs_engine_new_change (self, request), NULL, NULL, NULL);
  else
    {
      cs_request_add_result (request, "changed", g_variant_new_boolean (FALSE));
      cs_request_return_changed (request, NULL, cs_model_get_revision (self->model), NULL);
    }
}

static void
add_item (CsEngine *self, GVariantBuilder *items, const char *node, const char *name)
{
  CsAttribute attribute = cs_attributes_lookup (self->model, node, name);
  const char *effective = cs_attributes_get (self->model, node, name);

  if (attribute.value == NULL || *attribute.value == '\0')
    return;
  g_variant_builder_add_parsed (
    items, "{'node': <%s>, 'name': <%s>, 'value': <%s>, 'lifetime': <%s>, 'configured': <%b>, 'effective': <%s>}",
    *node != '\0' ? cs_model_get_name (self->model, CS_OBJECT_NODE, node) : "", name, attribute.value,
    cs_attribute_lifetime_to_string (attribute.lifetime), attribute.is_configured, effective != NULL ? effective : "");
}

static void
add_items (CsEngine *self, GVariantBuilder *items, const char *node, const char *name)
{
  g_autoptr (GPtrArray) names = name == NULL ? cs_attributes_list_names (self->model, node) : NULL;

  if (name != NULL)
    add_item (self, items, node, name);
  for (guint i = 0; names != NULL && i < names->len; i++)
    add_item (self, items, node, names->pdata[i]);
}

void
cs_method_list_attributes (CsEngine *self, CsRequest *request)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  const char *node_name = NULL, *name = NULL, *node = "";
  g_autoptr (GError) error = NULL;
  GVariantBuilder items;

  g_variant_lookup (request->options, "name", "&s", &name);
  if (g_variant_lookup (request->options, "node", "&s", &node_name))
    node = find_node (self, node_name, &error);
  if (node == NULL || (name != NULL && !cs_attribute_check (name, "", &error)))
    {
      cs_request_return_error (request, error);
      return;
    }
  g_variant_builder_init (&items, G_VARIANT_TYPE ("aa{sv}"));
  add_items (self, &items, node, name);
  for (guint i = 0; node_name == NULL && i < nodes->len; i++)
    add_items (self, &items, ((CsNode *) nodes->pdata[i])->id, name);
  cs_request_return (request, g_variant_new ("(aa{sv})", &items));
}
