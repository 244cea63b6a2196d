/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"

/* Cluster.AdoptGuests: one group for each libvirt guest, on the guest's node and in its present state. */

#define GUEST_TYPE "virtual-machine"

static gboolean
is_running (GVariant *guest)
{
  return g_str_equal (cs_adoption_get_text (guest, "state"), "running");
}

static gboolean
is_managed (CsAdoption *self, GVariant *guest)
{
  g_autoptr (GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);
  const char *names[] = { cs_adoption_get_text (guest, "value"), cs_adoption_get_text (guest, "uuid"), NULL };

  for (guint i = 0; i < resources->len; i++)
    {
      const CsResource *resource = resources->pdata[i];
      GVariant *domain = g_hash_table_lookup (resource->private_properties, "Domain");
      const char *uuid;

      if (resource->figures != NULL && g_variant_lookup (resource->figures, "uuid", "&s", &uuid)
          && g_strv_contains (names, uuid))
        return TRUE;
      if (domain != NULL && g_variant_is_of_type (domain, G_VARIANT_TYPE_STRING)
          && g_strv_contains (names, g_variant_get_string (domain, NULL)))
        return TRUE;
    }
  return FALSE;
}

static const char *
test_settled (CsAdoption *self, const char *id)
{
  return *cs_properties_get_string (&cs_model_get_group (self->model, id)->properties, CS_GROUP_MOVING_TO) != '\0'
           ? _ ("the group did not reach the guest's node")
           : NULL;
}

static void
queue_guest (CsAdoption *self, guint node, GVariant *guest)
{
  const char *name = cs_adoption_get_text (guest, "value");
  g_autofree char *existing = cs_model_find (self->model, CS_OBJECT_GROUP, name);

  if (existing != NULL)
    {
      cs_adoption_warn (self,
                        _ ("Guest “%s” is left out, because a group has its name. Run: cluster group create NAME "
                           "--template=virtual-machine --set=domain=%s"),
                        name, CS_WORD (name));
      return;
    }
  cs_adoption_add_step (self, is_running (guest) ? "adopt" : "adopt-offline", name, node);
  cs_adoption_queue_creation (
    self, name,
    g_variant_new_parsed (
      "(%s, @a{sv} {}, [(%s, %s, '', {'Packages': <['libvirt-daemon', 'qemu-system-common']>}, {'Domain': <%s>})])",
      name, CS_FORMAT ("%s-machine", name), GUEST_TYPE, name));
  if (is_running (guest))
    {
      cs_adoption_queue_undo (self, cs_errand_new_deletion (self, name, "keep-running"));
      cs_adoption_queue_start (self, name);
    }
  else if (node != 0)
    {
      cs_adoption_queue (
        self, cs_errand_new (self, CS_OBJECT_GROUP, name, "Move", g_variant_new ("(o)", self->nodes[node].path)));
      cs_adoption_queue (self, cs_errand_new_wait (self, CS_OBJECT_GROUP, name, test_settled));
    }
}

/* @seen maps the names of guests to the names of their nodes. */
static void
judge_node (CsAdoption *self, guint node, gboolean wants_running, GHashTable *seen)
{
  const char *here = self->nodes[node].name;
  g_autofree char *id = cs_model_find (self->model, CS_OBJECT_NODE, here);
  gboolean is_paused =
    id == NULL || cs_properties_get_boolean (&cs_model_get_node (self->model, id)->properties, CS_NODE_PAUSED);

  CS_EACH_ENTRY (guest, self, self->nodes[node].facts->output, "choices")
    {
      const char *name = cs_adoption_get_text (*guest, "value"), *first = g_hash_table_lookup (seen, name);

      if (is_running (*guest) != wants_running || is_managed (self, *guest))
        continue;
      if (first != NULL && wants_running)
        cs_adoption_refuse (self, "", _ ("A guest named “%s” runs on both “%s” and “%s”. Shut one of them down"), name,
                            first, here);
      else if (first != NULL)
        cs_adoption_warn (self,
                          _ ("Guest “%s” of node “%s” is also defined on “%s”. If the definitions differ, it cannot "
                             "restart until you choose one"),
                          name, first, here);
      else if (is_paused)
        cs_adoption_refuse (self, "",
                            _ ("Node “%s” is paused, so its guests could not stay on it. Run: cluster node resume %s"),
                            here, CS_WORD (here));
      else
        queue_guest (self, node, *guest);
      if (first == NULL)
        g_hash_table_insert (seen, (gpointer) name, (gpointer) here);
    }
}

static void
judge_guests (CsAdoption *self)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  if (cs_adoption_fail_if_unanswered (self))
    return;
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < self->n_nodes; i++)
      if (self->nodes[i].facts != NULL)
        judge_node (self, i, pass == 0, seen);
  if (!cs_adoption_end_with_plan (self))
    cs_adoption_run_script (self);
}

void
cs_adoption_adopt_guests (const CsAdoptionHost *host, CsRequest *request)
{
  CsAdoption *self = cs_adoption_new (host, request);
  gboolean can_host;

  if (self == NULL)
    return;
  can_host = cs_properties_get_boolean (
    &cs_model_get_node (self->model, cs_model_get_local_node_id (self->model))->properties, CS_NODE_CAN_HOST);
  if (cs_model_get_type_by_name (self->model, GUEST_TYPE) == NULL)
    cs_adoption_refuse (
      self, "", "%s",
      _ ("The cluster cannot manage guests yet. On every node, run: apt-get install cluster-server-libvirt"));
  for (guint i = can_host ? 0 : 1; i < self->n_nodes && self->refusals->len == 0; i++)
    self->nodes[i].facts = cs_errand_send (
      cs_errand_new_control (self, i, GUEST_TYPE, "choices", g_variant_new_parsed ("{'property': <'Domain'>}")));
  cs_adoption_then (self, 0, judge_guests);
}
