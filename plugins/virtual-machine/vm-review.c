/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdckdint.h>

#include "cluster-resource-state.h"
#include "cluster-review-private.h"
#include "vm-check.h"
#include "vm-disks.h"
#include "vm-migration.h"
#include "vm-places.h"
#include "vm-xml.h"

/* All guests of a node share one round of answers, so that the cost does not grow with the square of their number. */
#define ROUTINE_AGE_MS 30000
#define STANDBY_AGE_MS 120000
#define TRIGGERED_AGE_MS 2000
/* A node that shuts down migrates for 20 minutes. Half of that is left for the memory that changes meanwhile. */
#define FIRST_PASS_S 600

static gboolean
get_flag (ClusterReview *review, const char *key)
{
  gboolean flag;

  return g_variant_lookup (review->config, key, "b", &flag) && flag;
}

/* Returns the input of a check. A standby does not have the guest, so it includes the saved definition. */
static GVariant *
build_input (ClusterResource *resource, ClusterReview *review, GVariant *state)
{
  g_autoptr (GVariant) properties = cluster_review_dup_input (review, resource);
  GVariantDict input;
  const char *text;

  g_variant_dict_init (&input, properties);
  if (g_variant_lookup (state, "definition", "&s", &text))
    g_variant_dict_insert (&input, "definition", "s", text);
  if (g_variant_lookup (state, "cpu", "&s", &text))
    g_variant_dict_insert (&input, "cpu", "s", text);
  g_variant_dict_insert (&input, "can-migrate", "b", get_flag (review, "CanMigrate"));
  g_variant_dict_insert (&input, "may-be-absent", "b", cluster_review_may_lack_providers (review));
  return g_variant_ref_sink (g_variant_dict_end (&input));
}

/* The service compares them between the clustered guests, also those that are offline. */
static void
add_disks (ClusterReview *review, const GPtrArray *disks)
{
  g_autoptr (GVariant) keys = g_variant_ref_sink (vm_disks_list_keys (disks));
  const char *key, *name;
  GVariantIter iter;

  g_variant_iter_init (&iter, keys);
  while (g_variant_iter_next (&iter, "(&s&s)", &key, &name))
    cluster_review_add (review, CLUSTER_REVIEW_DISK, key, name);
}

/* Returns: (nullable): the XML of the running guest */
static char *
check_differences (VmCheck *check, const char *uuid)
{
  g_autoptr (virDomain) domain = vm_libvirt_look_up (check->connection, uuid, NULL);
  char *live = domain != NULL && virDomainIsActive (domain) == 1 ? virDomainGetXMLDesc (domain, 0) : NULL;
  g_autofree char *next = live != NULL ? virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE) : NULL;
  g_autoptr (GPtrArray) messages = next != NULL ? vm_differences_list (live, next) : NULL;

  for (guint i = 0; messages != NULL && i < messages->len; i++)
    cluster_review_add_pending (check->review, "%s", (const char *) messages->pdata[i]);
  return live;
}

/* A disk may have moved between guests since @nodes answered, so a conflict is confirmed with new answers. */
static char *
find_user (ClusterResource *resource, GVariant *nodes, const GPtrArray *disks, const char *uuid)
{
  g_autofree char *suspected = nodes != NULL && disks != NULL ? vm_claim_find_user (nodes, disks, uuid) : NULL;
  g_autoptr (GVariant) fresh = suspected != NULL ? vm_claim_ask_nodes (resource, 0, NULL) : NULL;

  return fresh != NULL ? vm_claim_find_user (fresh, disks, uuid) : NULL;
}

static gboolean
is_target (GVariant *node)
{
  gboolean flag;

  return g_variant_lookup (node, "target", "b", &flag) && flag;
}

/* Returns: the memory of the cluster's guests on this node, in bytes */
static guint64
sum_memory (ClusterResource *resource, GVariant *nodes)
{
  guint64 sum = 0;

  for (gsize i = 0; i < g_variant_n_children (nodes); i++)
    {
      g_autoptr (GVariant) node = g_variant_get_child_value (nodes, i);
      g_autoptr (GVariant) guests = g_variant_lookup_value (node, "guests", G_VARIANT_TYPE ("aa{sv}"));
      const char *name, *uuid;

      if (guests == NULL || !g_variant_lookup (node, "name", "&s", &name)
          || !g_str_equal (name, cluster_resource_get_node_name (resource)))
        continue;
      for (gsize j = 0; j < g_variant_n_children (guests); j++)
        {
          g_autoptr (GVariant) guest = g_variant_get_child_value (guests, j);
          guint64 memory;

          if (g_variant_lookup (guest, "memory", "t", &memory) && g_variant_lookup (guest, "uuid", "&s", &uuid)
              && vm_node_is_managed (uuid) && ckd_add (&sum, sum, memory))
            return G_MAXUINT64;
        }
    }
  return sum;
}

static void
check_route (ClusterResource *resource, ClusterReview *review, GVariant *node, guint64 memory)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *size = NULL, *speed = NULL;
  const char *name, *address;
  guint64 rate;

  if (!g_variant_lookup (node, "name", "&s", &name) || !g_variant_lookup (node, "address", "&s", &address))
    return;
  if (!vm_route_test (resource, name, address, get_flag (review, "IsRoutineReview"), &error))
    {
      cluster_review_add_warning (review,
                                  _ ("the guest cannot migrate to node “%s”, so a shutdown of this node may reboot it "
                                     "(%s); repair the connection, or set AllowMigrate=no"),
                                  name, error->message);
      return;
    }
  rate = vm_route_get_rate (resource, name, address);
  if (memory / rate <= FIRST_PASS_S)
    return;
  size = g_format_size_full (memory, G_FORMAT_SIZE_IEC_UNITS);
  speed = g_format_size_full (rate, G_FORMAT_SIZE_IEC_UNITS);
  cluster_review_add_warning (
    review,
    _ ("this node's guests have %s of memory and migrate to node “%s” at %s/s at most, so a shutdown may "
       "reboot them after 20 minutes; drain the node before a shutdown, or check MigrationBandwidth and "
       "MigrationHosts"),
    size, name, speed);
}

/* Reports why a shutdown of this node, the owner, would reboot a guest that is meant to migrate. */
static void
check_shutdown (ClusterResource *resource, VmCheck *check, guint age_ms)
{
  g_autoptr (GVariant) nodes = vm_claim_ask_nodes (resource, age_ms, NULL);
  guint64 memory = nodes != NULL ? sum_memory (resource, nodes) : 0;

  for (gsize i = 0; nodes != NULL && i < g_variant_n_children (nodes); i++)
    {
      g_autoptr (GVariant) node = g_variant_get_child_value (nodes, i);

      if (!is_target (node))
        continue;
      if (check->why_bound != NULL)
        {
          cluster_review_add_warning (
            check->review, _ ("%s. A shutdown of this node reboots the guest; to accept that, set AllowMigrate=no"),
            check->why_bound);
          return;
        }
      check_route (resource, check->review, node, memory);
    }
}

static void
report_unchecked (ClusterReview *review, GVariant *node)
{
  g_autoptr (GVariant) guests = g_variant_lookup_value (node, "guests", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GVariant) first =
    guests != NULL && g_variant_n_children (guests) > 0 ? g_variant_get_child_value (guests, 0) : NULL;
  const char *name;

  if (first != NULL && g_variant_lookup (first, "unchecked", "b", NULL) && g_variant_lookup (node, "name", "&s", &name))
    cluster_review_add_warning (
      review, _ ("node “%s” runs guests that could use the same disks unnoticed; install cluster-server-libvirt there"),
      name);
}

/* A standby asks too, because after a failover its service may have no later answer from the lost node. */
static void
check_users (ClusterResource *resource, VmCheck *check, guint age_ms)
{
  ClusterReview *review = check->review;
  g_autofree char *uuid = vm_xml_get (check->definition, "/domain/uuid");
  g_autofree char *live = uuid != NULL && cluster_review_is_running (review) ? check_differences (check, uuid) : NULL;
  g_autoptr (GVariant) nodes = vm_claim_ask_nodes (resource, vm_node_watch_disks (review, age_ms), NULL);
  g_autoptr (GPtrArray) present = vm_disks_list (live, check->connection);
  g_autofree char *at_start = find_user (resource, nodes, check->disks, uuid);
  g_autofree char *now = at_start == NULL ? find_user (resource, nodes, present, uuid) : NULL;

  if (at_start != NULL)
    cluster_review_add_obstacle (review, "%s", at_start);
  if (now != NULL)
    cluster_review_add_warning (review, "%s", now);
  for (gsize i = 0; nodes != NULL && i < g_variant_n_children (nodes); i++)
    {
      g_autoptr (GVariant) node = g_variant_get_child_value (nodes, i);

      report_unchecked (review, node);
    }
}

static void
review_among_nodes (ClusterResource *resource, VmCheck *check, gboolean is_owner)
{
  ClusterReview *review = check->review;
  guint age_ms = !is_owner ? STANDBY_AGE_MS : get_flag (review, "IsRoutineReview") ? ROUTINE_AGE_MS : TRIGGERED_AGE_MS;
  g_autofree char *uri = cluster_resource_dup_string (resource, "Hypervisor");

  if (!g_str_has_prefix (uri, "qemu"))
    cluster_review_add_warning (review, _ ("only QEMU guests migrate live and are protected from a second start with "
                                           "virsh; start this guest only through the cluster"));
  if (is_owner && get_flag (review, "CanMigrate") && (check->why_bound != NULL || g_str_has_prefix (uri, "qemu")))
    check_shutdown (resource, check, age_ms);
  /* This comes last, because a disk that is attached during a review triggers no other one. */
  check_users (resource, check, age_ms);
}

void
vm_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (GError) error = NULL;
  gboolean is_owner = FALSE;
  g_autoptr (GVariant) state = cluster_resource_load_state (resource, NULL, &is_owner, &error);
  g_autoptr (GVariant) input = state != NULL ? build_input (resource, review, state) : NULL;
  g_auto (VmCheck) check = { .input = input, .review = review };

  if (state == NULL)
    {
      cluster_review_set_unknown (review, error->message);
      return;
    }
  cluster_review_add_problems (review, vm_check_node (&check, "check"), CLUSTER_REVIEW_WARNING);
  add_disks (review, check.disks);
  if (!cluster_review_is_running (review))
    vm_places_review (resource, state, check.disks, review);
  if (check.definition != NULL)
    review_among_nodes (resource, &check, is_owner);
}
