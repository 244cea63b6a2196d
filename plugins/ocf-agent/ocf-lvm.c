/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "ocf-lvm.h"

/* The requirements of ocf:heartbeat:LVM-activate with system IDs. See lvmsystemid(7) and lvmautoactivation(7). */

/* Whether a volume list of lvm.conf can match the group. An unset list matches everything, and a tag may match. */
static gboolean
may_match (const char *list, const char *group)
{
  g_autofree char *whole = g_strdup_printf ("\"%s\"", group), *volume = g_strdup_printf ("\"%s/", group);

  return list == NULL || strstr (list, whole) != NULL || strstr (list, volume) != NULL || strstr (list, "\"@") != NULL;
}

static void
check_system_id (OcfStorageCheck *check)
{
  g_autofree char *output = ocf_storage_ask (check, (const char *[]){ "lvm", "systemid", NULL });

  if (output == NULL)
    return;
  check->system_id = ocf_storage_extract (output, "system ID: *(\\S+)");
  if (check->system_id == NULL)
    ocf_storage_report (check, TRUE,
                        _ ("LVM has no system ID, so it cannot activate the volume group; set "
                           "system_id_source = \"uname\" in the section global of /etc/lvm/lvm.conf"));
}

/* A resource without any physical-disk relies on fencing alone, which is a supported choice. */
static void
check_disk_count (OcfStorageCheck *check, const char *group, const char *report)
{
  g_autofree char *count = ocf_storage_extract (report, "PV_COUNT='(\\d+)'");

  if (check->n_disks > 0 && count != NULL && g_ascii_strtoull (count, NULL, 10) > check->n_disks)
    ocf_storage_report (check, FALSE,
                        _ ("volume group '%s' has more physical volumes than physical-disk resources, so a disk may be "
                           "unreserved; add a physical-disk for each disk, and make this resource depend on it"),
                        group);
}

static void
check_group (OcfStorageCheck *check, const char *group, gboolean is_listed_for_boot)
{
  const char *const argv[] = { "lvm",
                               "vgs",
                               "--foreign",
                               "--readonly",
                               "--noheadings",
                               "--nameprefixes",
                               "--options=systemid,autoactivation,pv_count",
                               "--",
                               group,
                               NULL };
  g_autofree char *output = ocf_storage_ask (check, argv);

  if (output == NULL)
    return;
  if (strstr (output, "SYSTEMID=''") != NULL)
    ocf_storage_report (check, FALSE,
                        _ ("volume group '%s' has no system ID, so every node can write to it and the "
                           "agent refuses it; run on one node: vgchange --systemid %s %s"),
                        group, check->system_id, group);
  if (is_listed_for_boot && strstr (output, "AUTOACTIVATION='enabled'") != NULL)
    ocf_storage_report (check, FALSE,
                        _ ("volume group '%s' is activated at boot, outside the cluster's control; run on "
                           "its owner: vgchange --setautoactivation n %s"),
                        group, group);
  check_disk_count (check, group, output);
}

/* Blocks, and writes nothing to the disks. Other access modes than system_id are not checked. */
void
ocf_lvm_check (OcfStorageCheck *check)
{
  const char *group = ocf_storage_get_parameter (check->parameters, "vgname", NULL);
  g_autofree char *config = NULL, *allowed = NULL, *at_boot = NULL;

  if (group == NULL || !g_str_equal (ocf_storage_get_parameter (check->parameters, "vg_access_mode", ""), "system_id"))
    return;
  check_system_id (check);
  if (check->system_id != NULL)
    config = ocf_storage_ask (check, (const char *[]){ "lvm", "lvmconfig", NULL });
  if (config == NULL)
    return;
  allowed = ocf_storage_extract (config, "^\\s*volume_list *=(.*)");
  at_boot = ocf_storage_extract (config, "^\\s*auto_activation_volume_list *=(.*)");
  if (!may_match (allowed, group))
    ocf_storage_report (check, TRUE,
                        _ ("volume_list in /etc/lvm/lvm.conf prevents the activation of volume group '%s'; "
                           "remove that setting"),
                        group);
  if (!check->may_be_absent)
    check_group (check, group, may_match (at_boot, group));
}
