/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-command.h"
#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cluster-resource-private.h"
#include "vm-disks.h"

/*
 * A start announces its disks on its own node, and only then asks all nodes. So of two simultaneous starts, at least
 * one sees the other. A start that sees another one withdraws, and tries again after a random pause.
 */

#define WAIT_US (2 * G_TIME_SPAN_MINUTE)
#define PAUSE_MIN_MS 100
#define PAUSE_MAX_MS 1000

typedef enum
{
  VERDICT_FREE,
  VERDICT_UNKNOWN,
  VERDICT_IN_USE,
} Verdict;

typedef struct
{
  const GPtrArray *disks;
  const char *uuid;
  const char *starter; /* (nullable): the ID of the resource, if it is about to start */
  Verdict verdict;
  char *reason;
} Search;

/* Consumes @reason. */
static void
conclude (Search *self, Verdict verdict, char *reason)
{
  g_autofree char *other = reason;

  if (verdict <= self->verdict)
    return;
  self->verdict = verdict;
  other = self->reason;
  self->reason = reason;
}

static char *
describe_use (const VmDisk *disk, VmDiskUse other_use, const char *guest, const char *node)
{
  if (other_use == VM_DISK_BACKING)
    return g_strdup_printf (_ ("the disk “%s” is in use by the guest “%s” on node “%s” as a backing file; "
                               "give each guest an overlay of its own"),
                            disk->name, guest, node);
  if (disk->use == VM_DISK_BACKING)
    return g_strdup_printf (_ ("the backing file “%s” is in use by the guest “%s” on node “%s”, which writes to it; "
                               "give each guest an overlay of its own"),
                            disk->name, guest, node);
  return g_strdup_printf (_ ("the disk “%s” is in use by the guest “%s” on node “%s”; remove it from one of them, "
                             "or mark it as shareable in both if they coordinate their writes"),
                          disk->name, guest, node);
}

static void
search_guest (Search *self, GVariant *node, GVariant *guest)
{
  const char *name = cluster_lookup_text (guest, "name"), *uuid = cluster_lookup_text (guest, "uuid"),
             *where = cluster_lookup_text (node, "name");
  const char *starter = cluster_lookup_text (guest, "starter");
  gboolean is_past = g_str_equal (cluster_lookup_text (node, "state"), "remembered"),
           is_same = g_strcmp0 (uuid, self->uuid) == 0;
  gboolean is_silent = g_str_equal (cluster_lookup_text (node, "state"), "silent");
  g_autoptr (GVariant) others = g_variant_lookup_value (guest, "disks", G_VARIANT_TYPE (VM_DISKS_TYPE));
  VmDiskUse use;
  const VmDisk *disk = others != NULL ? vm_disks_find_conflict (self->disks, others, &use) : NULL;

  if (disk == NULL || (*starter != '\0' && (is_past || self->starter == NULL || g_str_equal (starter, self->starter))))
    return;
  /* The cluster knows that its own guests have stopped on a node that has left, and it starts no guest that a silent
   * node may still run. A review finds its own guest. */
  if (is_past ? is_same || vm_node_is_managed (uuid) : is_same && (is_silent || self->starter == NULL))
    return;
  if (*starter != '\0')
    conclude (self, VERDICT_UNKNOWN,
              g_strdup_printf (_ ("the guest “%s” is starting on node “%s” with the same disk, “%s”"), name, where,
                               disk->name));
  else if (is_past || is_silent)
    conclude (
      self, VERDICT_IN_USE,
      g_strdup_printf (
        _ ("the disk “%1$s” was in use by the guest “%2$s” when node “%3$s” last answered; "
           "if that node is powered off, run: cluster node confirm-down %3$s; otherwise start its cluster service"),
        disk->name, name, where));
  else
    conclude (self, VERDICT_IN_USE, describe_use (disk, use, name, where));
}

static void
search (Search *self, GVariant *nodes)
{
  for (gsize i = 0; i < g_variant_n_children (nodes); i++)
    {
      g_autoptr (GVariant) node = g_variant_get_child_value (nodes, i);
      g_autoptr (GVariant) guests = g_variant_lookup_value (node, "guests", G_VARIANT_TYPE ("aa{sv}"));

      if (g_str_equal (cluster_lookup_text (node, "state"), "unknown"))
        conclude (self, VERDICT_UNKNOWN, g_strdup (cluster_lookup_text (node, "message")));
      for (gsize j = 0; guests != NULL && j < g_variant_n_children (guests); j++)
        {
          g_autoptr (GVariant) guest = g_variant_get_child_value (guests, j);

          search_guest (self, node, guest);
        }
    }
}

/* Answers that are at most @max_age_ms old are used again. Returns: (nullable): the result of ListOpenDisks */
GVariant *
vm_claim_ask_nodes (ClusterResource *resource, guint max_age_ms, GError **error)
{
  g_autofree char *uri = cluster_resource_dup_string (resource, "Hypervisor");
  g_autoptr (GVariant) arguments = g_variant_ref_sink (g_variant_new ("(s)", cluster_resource_get_id (resource)));
  g_autoptr (GVariant) options = g_variant_ref_sink (g_variant_new_parsed (
    "{'type': <%s>, 'hypervisor': <%s>, 'max-age-ms': <%u>}", resource->type_name, uri, max_age_ms));
  g_autoptr (GVariant) reply = resource->ask (resource->ask_data, "ListOpenDisks", arguments, options,
                                              cluster_resource_get_cancellable (resource), error);

  if (reply == NULL)
    return NULL;
  g_variant_get_data (reply); /* serializing it later would invalidate borrowed strings */
  return g_variant_get_child_value (reply, 0);
}

/* Returns: (nullable): a message if a guest on @nodes, other than the one with @uuid, is in conflict with @disks */
char *
vm_claim_find_user (GVariant *nodes, const GPtrArray *disks, const char *uuid)
{
  Search result = { disks, uuid };

  search (&result, nodes);
  if (result.verdict != VERDICT_IN_USE)
    g_clear_pointer (&result.reason, g_free);
  return result.reason;
}

static Search
examine (ClusterResource *resource, const GPtrArray *disks, const char *uuid)
{
  Search result = { disks, uuid, cluster_resource_get_id (resource) };
  g_autoptr (GVariant) wanted = g_variant_ref_sink (vm_disks_serialize (disks)), nodes = NULL;
  g_autoptr (GError) error = NULL;

  if (g_variant_n_children (wanted) == 0)
    return result;
  nodes = vm_claim_ask_nodes (resource, 0, &error);
  if (nodes != NULL)
    search (&result, nodes);
  else
    conclude (&result, VERDICT_UNKNOWN, g_strdup (error->message));
  return result;
}

/*
 * Makes sure that no guest on any node uses the disks of the stopped @domain. Waits for nodes that do not answer.
 * Returns: (nullable): keeps other starts away from these disks. Free it once the guest runs
 */
VmAnnouncement *
vm_claim_disks (VmGuest *guest, virDomain *domain, GError **error)
{
  ClusterResource *resource = guest->resource;
  g_autofree char *definition = virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE);
  gint64 deadline = g_get_monotonic_time () + WAIT_US;
  char uuid[VIR_UUID_STRING_BUFLEN] = "";

  if (definition == NULL)
    {
      vm_libvirt_fail (error, _ ("cannot read the guest's definition"));
      return NULL;
    }
  virDomainGetUUIDString (domain, uuid);
  for (guint attempt = 1;; attempt++)
    {
      g_autoptr (GPtrArray) disks = vm_disks_list (definition, virDomainGetConnect (domain));
      VmAnnouncement *announcement = vm_users_announce (guest, domain, disks, error);
      Search result = announcement != NULL ? examine (resource, disks, uuid) : (Search){ NULL };
      g_autofree char *reason = result.reason;

      if (result.verdict == VERDICT_FREE)
        return announcement;
      vm_announcement_free (announcement);
      if (result.verdict == VERDICT_IN_USE || g_get_monotonic_time () >= deadline
          || !cluster_resource_report (resource, attempt, "%s", reason))
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY, reason);
          return NULL;
        }
      cluster_command_pause (g_random_int_range (PAUSE_MIN_MS, PAUSE_MAX_MS * (int) MIN (attempt, 3)),
                             cluster_resource_get_cancellable (resource));
    }
}
