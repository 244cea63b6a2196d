/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-instance.h"
#include "ocf-migration.h"
#include "ocf-program.h"
#include "ocf-shells.h"
#include "ocf-storage.h"

#define VIRSH_TIMEOUT_MS 10000

static ClusterResourceResult
run (ClusterResource *resource,
     OcfSetup *setup,
     const ClusterMigration *migration,
     const char *action,
     const char *timeout_property,
     GError **error)
{
  g_autofree char *source = g_strconcat ("OCF_RESKEY_CRM_meta_migrate_source=", migration->source, NULL);
  g_autofree char *target = g_strconcat ("OCF_RESKEY_CRM_meta_migrate_target=", migration->target, NULL);
  char *meta[] = { source, target, NULL };
  g_autofree char *reason = NULL;
  OcfExit code = ocf_instance_run_with_meta (resource, setup, action, timeout_property, meta, &reason);

  if (code == OCF_SUCCESS)
    return CLUSTER_RESOURCE_DONE;
  ocf_instance_set_error (error, setup, action, code, reason);
  return CLUSTER_RESOURCE_FAILED;
}

/* @option: (nullable) */
static char *
ask_virsh (const OcfSetup *setup, const char *command, const char *option, GError **error)
{
  const char *uri = ocf_storage_get_parameter (setup->parameters, "hypervisor", "");
  g_autofree char *definition = NULL, *name = NULL;

  if (!g_file_get_contents (ocf_storage_get_parameter (setup->parameters, "config", ""), &definition, NULL, error))
    return NULL;
  name = ocf_storage_extract (definition, "<name>([^<]+)</name>");
  return ocf_program_ask (
    (const char *const[]){ "virsh", "--connect", uri, command, "--domain", name != NULL ? name : "", option, NULL },
    VIRSH_TIMEOUT_MS, error);
}

/* libvirt may continue a migration after the agent was killed, and VirtualDomain counts a paused copy as running. */
static ClusterCopyState
settle_domain (const OcfSetup *setup, const ClusterMigration *migration, GError **error)
{
  g_autofree char *job = migration->is_source ? ask_virsh (setup, "domjobinfo", NULL, error) : g_strdup ("");
  g_autofree char *state = job != NULL ? ask_virsh (setup, "domstate", "--reason", error) : NULL;

  if (state == NULL)
    return CLUSTER_COPY_UNKNOWN;
  if (strstr (job, "Outgoing migration") != NULL)
    g_free (ask_virsh (setup, "domjobabort", NULL, NULL));
  else if (g_str_has_prefix (state, "shut off"))
    return CLUSTER_COPY_ABSENT;
  else if (!g_str_has_prefix (state, "paused (migrating)") && !g_str_has_prefix (state, "paused (starting up)"))
    return migration->is_source || !g_str_has_prefix (state, "paused") ? CLUSTER_COPY_RUNNING : CLUSTER_COPY_PAUSED;
  else if (migration->is_source)
    return CLUSTER_COPY_PAUSED;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("libvirt has not ended the migration yet"));
  return CLUSTER_COPY_UNKNOWN;
}

ClusterResourceResult
ocf_migration_prepare (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  g_autoptr (OcfSetup) setup = ocf_instance_take_described_setup (resource, FALSE, error);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (setup == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (setup->metadata != NULL && ocf_metadata_find_action (setup->metadata, "migrate_to") == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                   _ ("agent '%s' has no migrate_to action; set AllowMigrate=no, or move the group with --cold"),
                   setup->identity->text);
      return CLUSTER_RESOURCE_FAILED;
    }
  /* A probe would hide missing software and files, and migrate_from would fail when the source has already let go. */
  code = ocf_instance_run_check (resource, setup, &reason);
  ocf_shells_leave (resource);
  if (code < OCF_ERR_ARGS || code > OCF_ERR_CONFIGURED || code == OCF_ERR_UNIMPLEMENTED)
    return CLUSTER_RESOURCE_DONE;
  ocf_instance_set_error (error, setup, "monitor", code, reason);
  return CLUSTER_RESOURCE_FAILED;
}

ClusterResourceResult
ocf_migration_to (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  g_autoptr (OcfSetup) setup = ocf_instance_take_described_setup (resource, FALSE, error);

  return setup != NULL ? run (resource, setup, migration, "migrate_to", "MigrateToTimeoutMs", error)
                       : CLUSTER_RESOURCE_FAILED;
}

/* An agent's copy runs as soon as it arrives, so a copy that was left paused on the source may be outdated. */
static ClusterResourceResult
keep_on_source (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  ClusterCopyState copy = ocf_migration_settle (resource, migration, error);

  if (copy == CLUSTER_COPY_RUNNING)
    return CLUSTER_RESOURCE_DONE;
  if (copy != CLUSTER_COPY_UNKNOWN)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                         _ ("the resource did not survive a failed live migration"));
  return CLUSTER_RESOURCE_FAILED;
}

ClusterResourceResult
ocf_migration_from (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  g_autoptr (OcfSetup) setup = ocf_instance_take_described_setup (resource, FALSE, error);
  OcfInstance *agent = cluster_resource_get_instance (resource);
  ClusterResourceResult result;

  if (setup == NULL)
    return CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&agent->is_degraded, FALSE);
  result = migration->is_source ? keep_on_source (resource, migration, error)
                                : run (resource, setup, migration, "migrate_from", "MigrateFromTimeoutMs", error);
  if (result == CLUSTER_RESOURCE_DONE)
    ocf_shells_join (setup->identity->path, resource);
  return result;
}

ClusterCopyState
ocf_migration_settle (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  g_autoptr (OcfSetup) setup = ocf_instance_take_described_setup (resource, FALSE, error);
  g_autofree char *reason = NULL;
  OcfExit code;

  if (setup == NULL)
    return CLUSTER_COPY_UNKNOWN;
  code = ocf_instance_run (resource, setup, "monitor", "MonitorTimeoutMs", NULL, &reason);
  if (code == OCF_SUCCESS || code == OCF_DEGRADED)
    return g_str_equal (setup->identity->type, "VirtualDomain") ? settle_domain (setup, migration, error)
                                                                : CLUSTER_COPY_RUNNING;
  if (code == OCF_NOT_RUNNING)
    return CLUSTER_COPY_ABSENT;
  /* A failed copy would stay unknown forever. The cluster stops a paused one, because migrate_from rejects it. */
  if (code != OCF_TIMED_OUT)
    return CLUSTER_COPY_PAUSED;
  ocf_instance_set_error (error, setup, "monitor", code, reason);
  return CLUSTER_COPY_UNKNOWN;
}
