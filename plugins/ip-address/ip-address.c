/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/if_addr.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address-check.h"
#include "address-choices.h"
#include "address-connections.h"
#include "address-guard.h"
#include "address-keeper.h"
#include "address-options.h"
#include "address-path.h"
#include "address-place.h"
#include "address-probe.h"
#include "cluster-error.h"
#include "cluster-hand-back.h"

/* Duplicate address detection takes one to two seconds (RFC 4862: a random delay up to one, then one to wait); the kernel cannot be hurried. */
#define DAD_LIMIT_MS 10000
#define DAD_LOOK_MS 20
/* The part of the conflict check that precedes a move or failover. A machine on the link normally answers within a millisecond. */
#define SHORT_CHECK_MS 10

typedef struct
{
  GMutex lock;
  AddressCheck *check; /* (nullable) (owned): continues in the background; guarded by @lock */
  AddressKeeper *keeper;
} Address;

static AddressKeeper *
get_keeper (ClusterResource *resource)
{
  return ((Address *) cluster_resource_get_instance (resource))->keeper;
}

static void
set_check (ClusterResource *resource,
           AddressCheck    *check)
{
  Address *address = cluster_resource_get_instance (resource);
  g_autoptr(AddressCheck) old = NULL;

  g_mutex_lock (&address->lock);
  old = g_steal_pointer (&address->check);
  address->check = check;
  g_mutex_unlock (&address->lock);
}

static gpointer
address_open (ClusterResource  *resource,
              GError          **error)
{
  Address *address = g_new0 (Address, 1);

  g_mutex_init (&address->lock);
  address->keeper = address_keeper_new (resource);
  return address;
}

static void
address_close (ClusterResource *resource)
{
  Address *address = cluster_resource_get_instance (resource);

  set_check (resource, NULL);
  address_keeper_free (address->keeper);
  g_mutex_clear (&address->lock);
  g_free (address);
}

static ClusterResourceResult
get_place_result (const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  return CLUSTER_RESOURCE_FAILED;
}

/* Returns: whether the place can take the address: it is not this node's own, and the interface works */
static gboolean
check_place (const AddressOptions  *options,
             const AddressPlace    *place,
             GError               **error)
{
  if (place->is_found && !place->found.is_ours)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                   _("%s is already configured on this node, but not by the cluster; remove it from the node or choose a different address"), options->text);
      return FALSE;
    }
  if (!address_kernel_is_usable (&place->link))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("interface '%s' is down or has no carrier; check its cable and configuration"),
                   place->link.name);
      return FALSE;
    }
  return TRUE;
}

/*
 * Runs the part of the conflict check that must precede the use of the address. That is all of it, unless the cluster had the address a moment ago.
 * Sets @check unless the check is off or is left to the kernel's duplicate address detection.
 */
static gboolean
begin_check (ClusterResource       *resource,
             const AddressOptions  *options,
             const AddressPlace    *place,
             gboolean               is_there,
             AddressCheck         **check,
             GError               **error)
{
  gboolean is_recent = cluster_resource_was_recently_online (resource);

  /* The lost owner may answer until its lease ends. The guard still reports a conflict. */
  if (!options->is_checked || !place->link.is_ethernet || cluster_resource_may_overlap (resource))
    return TRUE;
  /* An adopted copy is not interrupted. A dead monitor may have left the address before its check was complete. */
  if (is_there ? cluster_resource_was_found (resource) : options->family == AF_INET6 && !is_recent)
    return TRUE;
  *check = address_check_new (options, place, ADDRESS_CHECK_CLAIM, error);
  if (*check == NULL || is_there)
    return *check != NULL;
  if (!is_recent)
    cluster_resource_report (resource, 1, _("checking whether %s is already in use"), options->text);
  return address_check_run (*check, is_recent ? SHORT_CHECK_MS : ADDRESS_CHECK_ALL, cluster_resource_get_cancellable (resource), error);
}

/* Without this the kernel removes every other address of a subnet together with the first one that was added. */
static void
keep_secondaries (const AddressPlace *place)
{
  g_autofree char *path = g_strdup_printf ("/proc/sys/net/ipv4/conf/%s/promote_secondaries", place->link.name);
  g_autofree char *value = NULL;
  FILE *file;

  if (place->entry.family != AF_INET || !g_file_get_contents (path, &value, NULL, NULL) || *value != '0')
    return;
  file = fopen (path, "we");
  if (file == NULL)
    return;
  fputs ("1\n", file);
  fclose (file);
}

static void
pause_ms (guint         milliseconds,
          GCancellable *cancellable)
{
  GPollFD fd = { .fd = -1 };

  if (!g_cancellable_make_pollfd (cancellable, &fd))
    return;
  g_poll (&fd, 1, (int) milliseconds);
  g_cancellable_release_fd (cancellable);
}

/* IPv6: waits until the kernel has made sure that nobody else has the address. */
static gboolean
wait_for_detection (ClusterResource       *resource,
                    const AddressOptions  *options,
                    GError               **error)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  AddressEntry entry;

  for (guint waited_ms = 0; waited_ms < DAD_LIMIT_MS; waited_ms += DAD_LOOK_MS)
    {
      if (g_cancellable_set_error_if_cancelled (cancellable, error) || !address_place_fetch (options, &entry, error))
        return FALSE;
      if ((entry.flags & IFA_F_DADFAILED) != 0)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("%s is in use by another machine; remove it from that machine or choose a different address"),
                       options->text);
          return FALSE;
        }
      if ((entry.flags & IFA_F_TENTATIVE) == 0)
        return TRUE;
      pause_ms (DAD_LOOK_MS, cancellable);
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("duplicate address detection for %s did not finish within %d ms"), options->text,
               DAD_LIMIT_MS);
  return FALSE;
}

/* An old kernel takes the address and drops its mark: from then on it would pass for one of the node's own, and stay. */
static gboolean
check_mark (const AddressOptions  *options,
            const AddressEntry    *added,
            GError               **error)
{
  AddressPlace place;

  if (!address_place_find (options, &place, NULL) || !place.is_found || place.found.is_ours)
    return TRUE;
  if (address_kernel_remove (added, error))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                 _("this kernel cannot mark addresses as managed by the cluster; use Linux 5.18 or later, or the agent ocf:heartbeat:IPaddr2"));
  return FALSE;
}

static gboolean
add_address (ClusterResource       *resource,
             const AddressOptions  *options,
             const AddressPlace    *place,
             gboolean               kernel_checks,
             GError               **error)
{
  AddressEntry entry = place->entry;

  if (options->family == AF_INET6 && !kernel_checks)
    entry.flags |= IFA_F_NODAD;
  keep_secondaries (place);
  if (!address_kernel_add (&entry, error))
    {
      g_prefix_error (error, _("cannot add %s to '%s': "), options->text, place->link.name);
      return FALSE;
    }
  if (!check_mark (options, &entry, error))
    return FALSE;
  cluster_resource_report (resource, 2, _("added %s to '%s'"), options->text, place->link.name);
  if (cluster_resource_may_overlap (resource)) /* without quorum, the events reach the journal only later */
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, _("added %s to '%s'"), options->text, place->link.name);
  if (options->family == AF_INET6 && kernel_checks && !wait_for_detection (resource, options, error))
    return FALSE;
  /* Terminate may have looked for the address just before it was there. */
  return !g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), error);
}

static gboolean
address_is_alive (ClusterResource  *resource,
                  GError          **error)
{
  return address_keeper_check (get_keeper (resource), error);
}

/* The watch ends first, so that it neither announces the address again nor reports its removal. If the removal fails, terminate repeats it. */
static void
conflict_cb (const GError *conflict,
             gpointer      user_data)
{
  ClusterResource *resource = user_data;
  g_autoptr(AddressOptions) options = address_options_read (resource, NULL);

  address_keeper_stop (get_keeper (resource));
  if (options != NULL)
    address_guard_remove (options, NULL);
  cluster_resource_signal_failure (resource, "%s", conflict->message);
}

static ClusterResourceResult
address_online (ClusterResource  *resource,
                GError          **error)
{
  g_autoptr(AddressOptions) options = address_options_read (resource, error);
  g_autoptr(GError) problem = NULL;
  g_autoptr(AddressCheck) check = NULL;
  AddressPlace place;
  gboolean is_there;

  if (options == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (!address_probe_claim (resource, options, error))
    return CLUSTER_RESOURCE_FAILED;
  if (!address_place_find (options, &place, &problem) || !check_place (options, &place, &problem))
    {
      ClusterResourceResult result = get_place_result (problem);

      g_propagate_error (error, g_steal_pointer (&problem));
      return result;
    }
  is_there = place.is_found && place.found.index == place.entry.index && place.found.prefix == place.entry.prefix
             && (place.found.flags & (IFA_F_TENTATIVE | IFA_F_DADFAILED)) == 0 && address_connections_are_accepted (&place.found);
  if (place.is_found && !is_there && !address_place_remove (options, error))
    return CLUSTER_RESOURCE_FAILED;
  if (!begin_check (resource, options, &place, is_there, &check, &problem)
      || (!is_there && !add_address (resource, options, &place, options->is_checked && check == NULL && !cluster_resource_may_overlap (resource), &problem)))
    {
      gboolean is_hopeless = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED);

      g_propagate_error (error, g_steal_pointer (&problem));
      address_guard_remove (options, NULL);
      return is_hopeless ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
    }
  if (!address_keeper_start (get_keeper (resource), options, &place, error)
      || (check != NULL && !address_check_finish (check, conflict_cb, resource, cluster_resource_get_cancellable (resource), error)))
    return CLUSTER_RESOURCE_FAILED;
  set_check (resource, g_steal_pointer (&check));
  return CLUSTER_RESOURCE_DONE;
}

static gboolean
withdraw_address (ClusterResource       *resource,
                  const AddressOptions  *options,
                  GError               **error)
{
  g_autoptr(GError) problem = NULL;
  AddressEntry entry;

  if (address_place_fetch (options, &entry, NULL) && !address_connections_reset (&entry, &problem))
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, "%s", problem->message);
  return address_guard_remove (options, error);
}

static ClusterResourceResult
address_offline (ClusterResource  *resource,
                 GError          **error)
{
  g_autoptr(AddressOptions) options = address_options_read (resource, NULL);

  set_check (resource, NULL);
  address_keeper_stop (get_keeper (resource));
  /* With properties that cannot be understood it was never online. */
  if (options == NULL || (address_probe_claim (resource, options, error) && withdraw_address (resource, options, error)))
    return CLUSTER_RESOURCE_DONE;
  return CLUSTER_RESOURCE_FAILED;
}

static void
address_terminate (ClusterResource *resource)
{
  g_autoptr(GError) error = NULL;

  if (address_offline (resource, &error) == CLUSTER_RESOURCE_DONE)
    return;
  if (cluster_resource_was_started (resource))
    cluster_resource_signal_remains (resource, "%s", error->message);
  else
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL, "%s", error->message);
}

static gboolean
address_looks_alive (ClusterResource *resource)
{
  return address_keeper_looks_alive (get_keeper (resource));
}

/* An address that is handed back keeps its mark, which older kernels cannot change without removing the address. */
static ClusterResourceResult
address_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr(AddressOptions) options = NULL;
  AddressPlace place;

  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  options = address_options_read (resource, error);
  if (options == NULL || !address_place_find (options, &place, error))
    return CLUSTER_RESOURCE_FAILED;
  return cluster_hand_back_add (output, "warnings", _("%s/%u will not survive a reboot or a restart of networking. To keep it, add it to the network configuration of '%s'"),
                                options->text, place.entry.prefix, place.link.name);
}

static ClusterResourceResult
address_type_control (const char  *type_name,
                      const char  *verb,
                      GVariant    *input,
                      GVariant   **output,
                      GError     **error)
{
  static const struct
  {
    const char *verb;
    ClusterResourceResult (*run) (GVariant *input, GVariant **output, GError **error);
  } verbs[] = {
    { "check", address_choices_check },
    { "check-holder", address_path_check_holder },
    { "check-link", address_probe_check_link },
    { "check-path", address_path_check },
    { "choices", address_choices_list },
    { "validate", address_choices_validate },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (verb, verbs[i].verb))
      return verbs[i].run (input, output, error);
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "Address", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Virtual IPv4 or IPv6 address") },
  { "PrefixLength", "u", "0", 0, 128, NULL, "bits", RESTART, N_("Subnet prefix length; 0 uses the prefix length of the interface") },
  { "Interface", "s", "''", 0, 0, NULL, NULL, RESTART, N_("Network interface; if empty, the interface in the same subnet as the address") },
  { "ConflictCheck", "b", "true", 0, 0, NULL, NULL, 0, N_("Check that no other machine uses the address; after a move or failover, the check finishes in the background") },
  { "ConflictTimeoutMs", "u", G_STRINGIFY (ADDRESS_CHECK_MS), 1, 60000, NULL, "ms", 0, N_("How long the IPv4 conflict check waits for a reply; for IPv6, the kernel sets the time") },
  { "Announce", "u", "3", 0, 100, NULL, NULL, 0, N_("Number of times to announce the address to neighbors, one second apart") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "ip-address",
  .display_name = N_("IP Address"),
  .description = N_("A virtual IPv4 or IPv6 address that fails over with its group"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_NETWORK,
  .properties = properties,
  .open = address_open,
  .close = address_close,
  .online = address_online,
  .offline = address_offline,
  .probe = address_probe,
  .review = address_probe_review,
  .terminate = address_terminate,
  .looks_alive = address_looks_alive,
  .is_alive = address_is_alive,
  .resource_control = address_control,
  .resource_type_control = address_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
