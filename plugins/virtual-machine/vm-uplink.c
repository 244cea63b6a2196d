/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-reach.h"
#include "cluster-resource-health.h"
#include "vm-check.h"
#include "vm-xml.h"

/* A guest leaves a node whose uplink is down, but only for a standby that has one right now. */

/* The ports of a switch that has rebooted do not come up together. */
#define SETTLE_US (20 * G_TIME_SPAN_SECOND)

/* Returns: whether the interfaces in @text have all that they need on this node */
static gboolean
count_uplinks (const char *uri, const char *text, VmUplinks *uplinks)
{
  g_auto (VmCheck) check = { .connection = vm_libvirt_connect (uri, NULL) };

  check.messages = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_variant_builder_init (&check.problems, G_VARIANT_TYPE ("aa{sv}"));
  vm_check_networks (&check, text);
  g_variant_builder_clear (&check.problems);
  *uplinks = check.uplinks;
  return check.connection != NULL && g_hash_table_size (check.messages) == 0;
}

static void
request_move (VmGuest *self, char **standbys)
{
  gint64 now = g_get_monotonic_time (), *since = &self->health.bypassed_since;

  if (standbys == NULL || standbys[0] == NULL)
    *since = 0;
  else if (*since == 0)
    *since = now;
  vm_guest_set_move_to (self, *since != 0 && now - *since >= SETTLE_US ? standbys : NULL);
}

/* @live is NULL for a guest that must stay where it is. Returns: (nullable): a message if the guest has no network left
 */
char *
vm_uplink_check (VmGuest *self, const char *live)
{
  g_autofree char *uri = cluster_resource_dup_string (self->resource, "Hypervisor");
  g_auto (GStrv) interfaces = vm_xml_dump_all (live, VM_DEVICES "interface[not(link/@state='down')]"), standbys = NULL;
  g_autofree char *joined = g_strjoinv ("", interfaces), *message = NULL;
  g_autofree char *text = g_strconcat ("<domain><devices>", joined, "</devices></domain>", NULL);
  VmHealth *health = &self->health;
  VmUplinks uplinks = { 0 };
  gboolean is_outage;

  if (interfaces[0] != NULL)
    count_uplinks (uri, text, &uplinks);
  if (health->n_interfaces != g_strv_length (interfaces))
    health->n_uplinks = 0;
  health->n_interfaces = g_strv_length (interfaces);
  health->n_uplinks = MAX (health->n_uplinks, uplinks.n_up + uplinks.n_down);
  if (uplinks.n_up < health->n_uplinks)
    standbys = cluster_reach_ask_standbys (
      self->resource,
      g_variant_new_parsed ("{'Hypervisor': <%s>, 'interfaces': <%s>, 'uplinks': <%u>}", uri, text, health->n_uplinks));
  request_move (self, standbys);
  /* An uplink that was removed from the bridge on all nodes is no fault. */
  if (uplinks.n_down > 0 || health->bypassed_since != 0)
    message = g_strdup (_ ("A network of the guest has lost its uplink on this node. Check the cable and the switch"));
  is_outage = uplinks.n_up == 0 && health->n_uplinks >= health->n_interfaces;
  cluster_resource_set_degraded (self->resource, "uplink", is_outage ? NULL : message, NULL);
  return is_outage ? g_steal_pointer (&message) : NULL;
}

/* Answers the owner's question on a standby. */
gboolean
vm_uplink_is_present (const char *uri, GVariant *input)
{
  VmUplinks uplinks;
  const char *text;
  guint wanted;

  return g_variant_lookup (input, "interfaces", "&s", &text) && g_variant_lookup (input, "uplinks", "u", &wanted)
         && count_uplinks (uri, text, &uplinks) && uplinks.n_up >= wanted;
}
