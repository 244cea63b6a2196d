/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "cluster-expression.h"
#include "pcmk-parts.h"
#include "pcmk-primitive.h"

/* Replaces fencing through shared disks: SBD by a disk witness, and fence_scsi and fence_mpath by reservations. */

#define SBD_AGENTS "fence_sbd external/sbd"
#define SCSI_AGENTS "fence_scsi fence_mpath"

gboolean
pcmk_is_disk_fencing (const char *agent)
{
  return pcmk_text_is (agent, SBD_AGENTS " " SCSI_AGENTS);
}

/* Returns the device of a file system, "" for other users of disks, or NULL. */
static const char *
get_device (PcmkResource *resource)
{
  const char *agent = pcmk_section_get (resource->section, "Agent");
  const char *device = pcmk_text_is (agent, "ocf:heartbeat:Filesystem")
                         ? pcmk_section_get_entry (resource->section, "Parameters", "device")
                         : pcmk_section_get (resource->section, "Device");

  if (device != NULL)
    return g_regex_match_simple ("^(/dev/|-[UL]|(PART)?(UUID|LABEL)=)", device, 0, 0) ? device : NULL;
  return pcmk_text_is (
           agent,
           "ocf:heartbeat:LVM ocf:heartbeat:LVM-activate ocf:heartbeat:Raid1 ocf:heartbeat:mdraid ocf:heartbeat:crypt ocf:heartbeat:ZFS")
           ? ""
           : NULL;
}

static gboolean
is_on_disk (const char *device, const char *disk)
{
  const char *partition = g_ascii_isdigit (disk[strlen (disk) - 1]) || strstr (disk, "/by-") != NULL
                            ? "^((-part|p)[0-9]+)?$"
                            : "^((-part|p)?[0-9]+)?$";

  return g_str_has_prefix (device, disk) && g_regex_match_simple (partition, device + strlen (disk), 0, 0);
}

/* Returns the groups that mount @disk, or with NULL, all groups that use disks. */
static GPtrArray *
list_users (PcmkConversion *self, const char *disk)
{
  GPtrArray *groups = g_ptr_array_new ();

  for (guint i = 0; i < self->resources->len; i++)
    {
      PcmkResource *resource = self->resources->pdata[i];
      const char *device = resource->section != NULL && resource->group != NULL ? get_device (resource) : NULL;

      if (device != NULL && (disk == NULL || is_on_disk (device, disk))
          && !g_ptr_array_find (groups, resource->group, NULL))
        g_ptr_array_add (groups, resource->group);
    }
  return groups;
}

/* The disk starts just before its first user, because an earlier member may attach it. */
static void
insert_disk (PcmkGroup *group, PcmkSection *disk)
{
  g_autofree char *name = cluster_expression_quote (disk->name);
  gboolean is_first = TRUE;

  for (guint i = 0; i < group->members->len; i++)
    {
      PcmkResource *member = group->members->pdata[i];
      const char *before = pcmk_section_get (member->section, "DependencyExpression");
      g_autofree char *after = g_strjoin (" and ", name, before, NULL);

      if (get_device (member) == NULL)
        continue;
      if (is_first && before != NULL)
        pcmk_section_set (disk, "DependencyExpression", before);
      is_first = FALSE;
      pcmk_section_set (member->section, "DependencyExpression", after);
    }
}

/* @number makes the names unique. */
static void
reserve (PcmkConversion *self, xmlNode *element, const char *path, guint *number)
{
  g_autoptr (GPtrArray) named = list_users (self, path), all = list_users (self, NULL);
  GPtrArray *users = named->len > 0 ? named : all;
  PcmkGroup *group = users->len == 1 ? users->pdata[0] : NULL;
  g_autoptr (GString) name = g_string_new (NULL);
  PcmkSection *disk;

  if (group == NULL || group->is_clone)
    {
      pcmk_loss (
        self, element,
        _ (
          "“%s” is not reserved, because the CIB does not show that exactly one group uses it. If only one does, add a physical-disk resource to that group."),
        path);
      return;
    }
  do
    g_string_printf (name, "%s-disk-%u", group->section->name, ++*number);
  while (g_hash_table_contains (self->by_id, name->str));
  disk = pcmk_conversion_add_section (self, "resource", name->str);
  pcmk_section_set (disk, "Group", group->section->name);
  pcmk_section_set (disk, "Type", "physical-disk");
  pcmk_section_set (disk, "Path", path);
  pcmk_section_set (disk, "Reservation", "scsi");
  insert_disk (group, disk);
  pcmk_note (
    self, element,
    _ ("“%1$s” reserves “%2$s” for the owner of its group. Remove the old reservation keys from the disk first."),
    name->str, path);
}

static GStrv
list_disks (PcmkOptions *parameters)
{
  const char *list = pcmk_options_get (parameters, "devices");
  g_autoptr (GStrvBuilder) disks = g_strv_builder_new ();
  g_auto (GStrv) words = NULL;

  list = list != NULL ? list : pcmk_options_get (parameters, "sbd_device");
  words = g_strsplit_set (list != NULL ? list : "", ",; \t", -1);
  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0')
      g_strv_builder_add (disks, words[i]);
  return g_strv_builder_end (disks);
}

/* Whether @path is on a disk of fence_scsi or fence_mpath. */
static gboolean
is_reserved (PcmkConversion *self, const char *path)
{
  for (guint i = 0; i < self->devices->len; i++)
    {
      PcmkResource *device = self->devices->pdata[i];
      g_autoptr (PcmkOptions) parameters = pcmk_primitive_get_options (self, device->element, "instance_attributes");
      g_auto (GStrv) disks =
        pcmk_text_is (pcmk_xml_get (parameters->agent, "type"), SCSI_AGENTS) ? list_disks (parameters) : NULL;

      for (guint k = 0; disks != NULL && disks[k] != NULL; k++)
        if (is_on_disk (path, disks[k]))
          return TRUE;
    }
  return FALSE;
}

/* @seen has the paths of the disks that other devices have named. */
static void
convert_device (PcmkConversion *self, xmlNode *element, GHashTable *seen, guint *number)
{
  g_autoptr (PcmkOptions) parameters = pcmk_primitive_get_options (self, element, "instance_attributes");
  const char *agent = pcmk_xml_get (parameters->agent, "type");
  g_auto (GStrv) disks = pcmk_is_disk_fencing (agent) ? list_disks (parameters) : NULL;
  g_autofree char *first = disks != NULL && disks[0] != NULL ? g_shell_quote (disks[0]) : g_strdup ("SBD_DEVICE");

  if (pcmk_text_is (agent, SBD_AGENTS) && disks[0] != NULL && is_reserved (self, disks[0]))
    pcmk_loss (
      self, element,
      _ (
        "SBD is replaced by watchdogs and a witness, so no node can be fenced on request. A reserved disk cannot be the witness. Disable sbd on all nodes, and run: cluster quorum witness server Host=HOST"));
  else if (pcmk_text_is (agent, SBD_AGENTS))
    pcmk_loss (
      self, element,
      _ (
        "SBD is replaced by watchdogs and a disk witness, so no node can be fenced on request. Disable sbd on all nodes, erase only the SBD device, and run: cluster quorum witness disk Path=%s"),
      first);
  if (!pcmk_text_is (agent, SCSI_AGENTS))
    return;
  pcmk_loss (
    self, element,
    _ (
      "Fabric fencing is replaced by reservations. They protect the disks, but a failover also needs a watchdog or a fence device that cuts the power."));
  if (disks[0] == NULL)
    pcmk_note (
      self, element,
      _ ("The device lists no disks. Add a physical-disk resource for each shared disk to the group that uses it."));
  for (guint i = 0; disks[i] != NULL; i++)
    if (g_hash_table_add (seen, g_strdup (disks[i])))
      reserve (self, element, disks[i], number);
}

void
pcmk_convert_disk_fencing (PcmkConversion *self)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint number = 0;

  for (guint i = 0; i < self->devices->len && self->has_fencing; i++)
    convert_device (self, ((PcmkResource *) self->devices->pdata[i])->element, seen, &number);
}
