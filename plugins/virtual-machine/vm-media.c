/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "vm-definition.h"
#include "vm-disks.h"
#include "vm-xml.h"

/* Returns: (nullable): @definition with empty drives in place of the missing media, if there are any */
static char *
eject_missing (VmGuest *guest, const char *definition, virConnect *connection)
{
  g_autoptr (GPtrArray) disks = vm_disks_list (definition, connection);
  char *changed = NULL;

  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];
      g_autofree char *before = NULL;

      if (!disk->is_removable || disk->keys != NULL || disk->target == NULL)
        continue;
      cluster_resource_log (guest->resource, G_LOG_LEVEL_WARNING,
                            _ ("“%s” does not exist, so the guest starts with an empty drive %s"), disk->name,
                            disk->target);
      before = changed;
      changed = vm_xml_eject (before != NULL ? before : definition, disk->target);
    }
  return changed;
}

/* Like virDomainCreate(), but a missing CD or floppy image is left out. The guest's definition keeps the image. */
int
vm_media_start (VmGuest *guest, virDomain *domain)
{
  virConnect *connection = virDomainGetConnect (domain);
  g_autofree char *definition = virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
  g_autofree char *changed = eject_missing (guest, definition, connection);
  g_autoptr (GError) error = NULL;
  virDomain *started;

  if (changed == NULL)
    return virDomainCreate (domain);
  /* Saved memory cannot be restored without the image, and would not match the disks after this boot. */
  if (!vm_definition_set_memory_aside (guest, domain, &error))
    {
      cluster_resource_log (guest->resource, G_LOG_LEVEL_WARNING, "%s", error->message);
      return -1;
    }
  /* For a guest that is defined, libvirt uses this XML only until the guest stops. */
  started = virDomainCreateXML (connection, changed, 0);
  return started != NULL ? virDomainFree (started) : -1;
}
