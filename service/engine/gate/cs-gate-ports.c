/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-object-keys.h"
#include "cs-probe-port.h"

/* Every node listens on every ProbePort, so nothing else can have that port. validation/cs-port-poll.c asks the nodes
 * about the ports that the configuration does not name. */

static const char *
get_name (CsGate *gate, CsObjectKind kind, const char *id)
{
  g_autofree char *key = cs_engine_key (kind, id, "Name");
  GVariant *name = cs_overlay_lookup (gate->after, key);

  return name != NULL && g_variant_is_of_type (name, G_VARIANT_TYPE_STRING) ? g_variant_get_string (name, NULL) : id;
}

/* Returns the ProbePorts that the change leaves as they are, by port. They point into @stored. */
static GHashTable *
map_kept_ports (CsGate *gate, const GArray *stored)
{
  GHashTable *kept = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < stored->len; i++)
    {
      CsProbePort *port = &g_array_index (stored, CsProbePort, i);
      g_autofree char *key = cs_engine_key (port->kind, port->id, "ProbePort");
      GVariant *value = cs_overlay_lookup (gate->after, key);

      if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32)
          && g_variant_get_uint32 (value) == port->port)
        g_hash_table_insert (kept, GUINT_TO_POINTER (port->port), port);
    }
  return kept;
}

/* @taken gains the ports of @added. A backup cannot be edited, so it may bring back a port that a resource needs. */
static gboolean
check_added (CsGate *gate, const GArray *added, GHashTable *taken)
{
  g_autoptr (CsTree) resources = cs_tree_new ();
  g_autoptr (GHashTable) users = NULL;

  if (gate->source != CS_GATE_RESTORE)
    cs_overlay_copy (gate->after, "/resources/", resources);
  users = cs_port_user_map (gate->engine->model, gate->after, resources);
  for (guint i = 0; i < added->len && gate->error == NULL; i++)
    {
      CsProbePort *port = &g_array_index (added, CsProbePort, i);
      const CsProbePort *other = g_hash_table_lookup (taken, GUINT_TO_POINTER (port->port));
      const CsPortUser *user = g_hash_table_lookup (users, GUINT_TO_POINTER (port->port));

      if (other != NULL)
        g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                     _ ("“%s” already has the ProbePort %u. Choose another port"),
                     get_name (gate, other->kind, other->id), port->port);
      else if (user != NULL)
        g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _ ("Port %u belongs to “%s”, whose %s names it. The cluster itself listens on a ProbePort on "
                        "every node, so choose a port that no server needs"),
                     port->port, get_name (gate, CS_OBJECT_RESOURCE, user->id), user->property);
      if (gate->error != NULL)
        gate->key = cs_engine_key (port->kind, port->id, "ProbePort");
      g_hash_table_insert (taken, GUINT_TO_POINTER (port->port), port);
    }
  return gate->error == NULL;
}

static const char *
get_group (CsGate *gate, CsObjectKind kind, const char *id)
{
  g_autofree char *object = g_strconcat ("/resources/", id, NULL);

  return kind == CS_OBJECT_GROUP ? id : cs_overlay_get_string (gate->after, object, "Group");
}

/* A check may ask for the state of another group on purpose. Within its own group it would test only itself. */
static gboolean
check_users (CsGate *gate, GHashTable *users, GHashTable *taken)
{
  GHashTableIter iter;
  gpointer number, value;

  for (g_hash_table_iter_init (&iter, users); g_hash_table_iter_next (&iter, &number, &value);)
    {
      const CsProbePort *port = g_hash_table_lookup (taken, number);
      const CsPortUser *user = value;
      g_autofree char *text = NULL;

      if (port == NULL)
        continue;
      text = g_strdup_printf (_ ("%s of “%s” names port %u, which is the ProbePort of “%s”, so no server can listen "
                                 "there. Change one of the two ports"),
                              user->property, get_name (gate, CS_OBJECT_RESOURCE, user->id), port->port,
                              get_name (gate, port->kind, port->id));
      if (gate->source == CS_GATE_CALL
          && g_strcmp0 (get_group (gate, port->kind, port->id), get_group (gate, CS_OBJECT_RESOURCE, user->id)) == 0)
        {
          g_set_error_literal (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, text);
          return FALSE;
        }
      cs_request_add_warning (gate->request, text);
    }
  return TRUE;
}

gboolean
cs_gate_check_probe_ports (CsGate *gate)
{
  g_autoptr (GArray) added = cs_probe_port_list_added (gate->after), stored = NULL;
  g_autoptr (GHashTable) users = cs_port_user_map (gate->engine->model, gate->after, gate->after->written),
                         taken = NULL;

  if (added->len == 0 && g_hash_table_size (users) == 0)
    return TRUE;
  stored = cs_probe_port_list (gate->engine->model);
  taken = map_kept_ports (gate, stored);
  return (added->len == 0 || check_added (gate, added, taken)) && check_users (gate, users, taken);
}
