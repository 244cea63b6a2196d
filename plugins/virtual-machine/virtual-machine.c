/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <libxml/parser.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-resource-private.h"
#include "vm-migration.h"

#define RESTART CLUSTER_PROPERTY_RESTART

/* clang-format off */
static const ClusterPropertySpec properties[] = {
  { "Domain", "s", "''", 0, 0, NULL, NULL, RESTART, N_("Name or UUID of the guest in libvirt") },
  { "ConfigFile", "s", "''", 0, 0, NULL, NULL, RESTART,
    N_("File with the definition, for a guest that is not defined in libvirt") },
  { "Hypervisor", "s", "'" VM_DEFAULT_URI "'", 0, 0, NULL, NULL, RESTART, N_("libvirt URI of the local hypervisor") },
  { "CompareDisks", "b", "true", 0, 0, NULL, NULL, 0,
    N_("Keep the guest off nodes where a writable disk cannot be shown to be its own") },
  { "ForceStop", "b", "false", 0, 0, NULL, NULL, 0, N_("Power the guest off instead of shutting it down") },
  { "ShutdownTimeoutMs", "u", "120000", 0, 0, NULL, "ms", 0,
    N_("Time that the guest gets to shut down before it is powered off") },
  { "StopGraceMs", "u", "3600000", 0, 0, NULL, "ms", 0,
    N_("If set, the time after which a guest that was shut down outside the cluster is started again; otherwise it stays off") },
  { "DiskErrorTimeoutMs", "u", "120000", 0, 0, NULL, "ms", 0,
    N_("Time after which a pause by an I/O error is a failure; 0 means never") },
  { "AgentTimeoutMs", "u", "0", 0, 0, NULL, "ms", 0,
    N_("Time after which a silent QEMU guest agent is a failure; 0 turns the check off") },
  { "HangTimeoutMs", "u", "60000", 0, 0, NULL, "ms", 0,
    N_("Time after which a hung QEMU process is a failure; 0 means never") },
  { "MigrationTransport", "s", "'ssh'", 0, 0, "ssh|tls", NULL, 0,
    N_("How to reach libvirt on the target of a live migration") },
  { "MigrationChannel", "s", "'tunnel'", 0, 0, "tunnel|tls|unencrypted", NULL, 0,
    N_("How the memory travels: through the transport, or on a faster connection of its own") },
  { "MigrationHosts", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, 0,
    N_("Host name or address of each node on a separate migration network") },
  { "MigrationBandwidth", "u", "0", 0, 1048576, NULL, NULL, 0,
    N_("Limit for a live migration in MiB/s; 0 means unlimited") },
  { "MigrationDowntimeMs", "u", "300", 1, 60000, NULL, "ms", 0,
    N_("Time for which the guest may be paused to copy the last of its memory") },
  { "MigrationStallTimeoutMs", "u", "60000", 1000, 86400000, NULL, "ms", 0,
    N_("Time without progress after which a live migration is canceled") },
  { NULL },
};
/* clang-format on */

static gpointer
vm_open (ClusterResource *resource, GError **error)
{
  resource->check_storage = vm_check_storage_now;
  return vm_guest_new (resource);
}

static void
vm_close (ClusterResource *resource)
{
  VmGuest *guest = cluster_resource_get_instance (resource);

  vm_keeper_stop (guest);
  vm_guest_free (guest);
}

static ClusterResourceResult
hand_back (VmGuest *guest, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (virDomain) domain = vm_guest_look_up (guest, error);
  gboolean is_at_boot = cluster_hand_back_has (input, "at-boot");

  if (domain == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (!cluster_hand_back_has (input, "plan"))
    {
      if (virDomainIsPersistent (domain) == 0 && !vm_state_make_persistent (guest, error))
        return CLUSTER_RESOURCE_FAILED;
      /* The keeper would turn autostart off again. */
      vm_keeper_stop (guest);
      is_at_boot = is_at_boot && virDomainSetAutostart (domain, 1) == 0;
    }
  if (is_at_boot)
    return cluster_hand_back_add (output, "notes", _ ("libvirt's autostart is turned on for the guest"));
  return cluster_hand_back_add (
    output, "warnings",
    _ ("the guest will not start after a reboot. Once its storage is available at boot, run: virsh autostart %s"),
    virDomainGetName (domain));
}

static ClusterResourceResult
control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  if (g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return hand_back (cluster_resource_get_instance (resource), input, output, error);
  if (!g_str_equal (verb, "start"))
    return vm_control (resource, verb, input, output, error);
  return vm_rest_start (cluster_resource_get_instance (resource), error) ? CLUSTER_RESOURCE_DONE
                                                                         : CLUSTER_RESOURCE_FAILED;
}

/* clang-format off */
static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "virtual-machine",
  .display_name = N_("Virtual Machine"),
  .description = N_("A guest of libvirt"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_CONFIRM,
  .properties = properties,
  .is_alive_poll_ms = 5000,
  .open = vm_open,
  .close = vm_close,
  .online = vm_online,
  .offline = vm_offline,
  .terminate = vm_terminate,
  .probe = vm_probe,
  .review = vm_review,
  .sync_definition = vm_sync_definition,
  .resource_control = control,
  .is_alive = vm_is_alive,
  .resource_type_control = vm_type_control,
  .migrate_prepare = vm_migrate_prepare,
  .migrate_to = vm_migrate_to,
  .migrate_from = vm_migrate_from,
  .migrate_settle = vm_migrate_settle,
};
/* clang-format on */

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  xmlInitParser ();
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _ ("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
