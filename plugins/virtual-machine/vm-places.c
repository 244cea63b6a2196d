/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "vm-disks.h"
#include "vm-identity.h"
#include "vm-places.h"
#include "vm-xml.h"

/* For the name of each writable disk: the node that used it last, and its keys there. */
#define PLACES_TYPE "a{s(sas)}"

/* A network disk has no path, and its name means the same on every node. */
static gboolean
is_compared (const VmDisk *disk)
{
  return disk->path != NULL && !disk->is_removable && (disk->use == VM_DISK_WRITTEN || disk->use == VM_DISK_SHARED);
}

/* Returns the disks of the running guest and of its next start, as a <devices>. */
static char *
dup_devices (virDomain *domain)
{
  GString *devices = g_string_new ("<devices>");

  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *xml = virDomainGetXMLDesc (domain, i == 0 ? 0 : VIR_DOMAIN_XML_INACTIVE);
      g_auto(GStrv) drives = vm_xml_dump_all (xml, "/domain/devices/*[self::disk or self::hostdev]");

      if (xml == NULL)
        return g_string_free (devices, TRUE);
      for (guint j = 0; drives[j] != NULL; j++)
        g_string_append (devices, drives[j]);
    }
  return g_string_free (g_string_append (devices, "</devices>"), FALSE);
}

static void
save_devices (VmRecord *record, const char *devices, virConnect *connection, gboolean replaces)
{
  g_autoptr(GVariant) before = g_variant_dict_lookup_value (record->next, "places", G_VARIANT_TYPE (PLACES_TYPE));
  g_autoptr(GPtrArray) disks = vm_disks_list (devices, connection);
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GVariantBuilder places = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (PLACES_TYPE));

  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];
      g_autoptr(GVariant) known = before != NULL ? g_variant_lookup_value (before, disk->name, NULL) : NULL;
      g_auto(GStrv) keys = NULL;

      if (!g_hash_table_add (seen, disk->name))
        continue;
      if (is_compared (disk) && (known == NULL || replaces))
        keys = vm_identity_of_place (disk->path);
      if (keys != NULL && keys[0] != NULL)
        g_variant_builder_add (&places, "{s(s^as)}", disk->name,
                               cluster_resource_get_node_name (record->guest->resource), keys);
      else if (known != NULL)
        g_variant_builder_add (&places, "{s*}", disk->name, known);
    }
  vm_record_set (record, "places", g_variant_builder_end (&places));
}

/* Puts this node's disks into the next commit as the guest's own. */
void
vm_places_save (VmRecord *record, virDomain *domain)
{
  g_autofree char *devices = dup_devices (domain);

  if (devices != NULL)
    save_devices (record, devices, virDomainGetConnect (domain), TRUE);
}

/* The same for a guest that runs here, and otherwise only for new disks. The storage may hang, so it is examined only
 * after the guest has moved or its drives have changed. */
void
vm_places_follow (VmRecord *record, virDomain *domain, gboolean is_active)
{
  g_autofree char *devices = dup_devices (domain), *sources = NULL;
  g_auto(GStrv) names = vm_xml_list (devices, "/devices/*[not(@device='cdrom')]/source//@*[name()!='index']");
  const char *node = cluster_resource_get_node_name (record->guest->resource);

  if (devices == NULL)
    return;
  sources = g_strjoinv ("\n", names);
  if (vm_record_set (record, "places-sources", g_variant_new_string (sources))
      || (is_active && !vm_record_is_here (record, "places-node")))
    save_devices (record, devices, virDomainGetConnect (domain), is_active);
  if (is_active)
    vm_record_set_text (record, "places-node", node);
}

static gboolean
is_at (const VmDisk *disk, const char *const *saved)
{
  g_auto(GStrv) keys = vm_identity_of_place (disk->path);

  for (guint i = 0; keys != NULL && keys[i] != NULL; i++)
    if (g_strv_contains (saved, keys[i]))
      return TRUE;
  return keys == NULL; /* a missing disk is reported elsewhere */
}

/* Describes the first of @disks (nullable) that is not what a node other than @here has saved under its name in @state.
 * Returns NULL if there is none. */
char *
vm_places_find_difference (GVariant *state, const GPtrArray *disks, const char *here)
{
  g_autoptr(GVariant) places = g_variant_lookup_value (state, "places", G_VARIANT_TYPE (PLACES_TYPE));

  for (guint i = 0; places != NULL && disks != NULL && i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];
      g_autofree const char **keys = NULL;
      const char *node;

      if (is_compared (disk) && g_variant_lookup (places, disk->name, "(&s^a&s)", &node, &keys)
          && !g_str_equal (node, here) && !is_at (disk, keys))
        return g_strdup_printf (_("“%s” on this node is not the disk that the guest has on node “%s”"), disk->name,
                                   node);
    }
  return NULL;
}

/* Fails if there is such a difference on this node. */
gboolean
vm_places_check (ClusterResource *resource, GVariant *state, const GPtrArray *disks, GError **error)
{
  const char *here = cluster_resource_get_node_name (resource);
  g_autofree char *name = g_shell_quote (cluster_resource_get_name (resource)), *difference = NULL;

  if (cluster_resource_get_boolean (resource, "CompareDisks"))
    difference = vm_places_find_difference (state, disks, here);
  if (difference != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _("%s; use shared storage. If it is the same disk, set CompareDisks=no. To continue from this "
        "copy, run: cluster resource control %s use-disks --node=%s"),
                    difference, name, here);
  return difference == NULL;
}

/* The same for the disks of @xml (nullable), before a start or an incoming migration. */
gboolean
vm_places_admit (VmRecord *record, const char *xml, virConnect *connection, GError **error)
{
  g_autoptr(GPtrArray) disks = vm_disks_list (xml, connection);

  return vm_places_check (record->guest->resource, record->saved, disks, error);
}

/* The verb "use-disks". The disks that the guest had before are refused from now on. */
gboolean
vm_places_use_local (VmRecord *record, GError **error)
{
  g_autoptr(virConnect) connection = vm_guest_connect (record->guest, error);

  if (connection == NULL || !vm_guest_check_unclaimed (record->guest, "stopped", g_variant_new_boolean (TRUE), error))
    return FALSE;
  if (vm_record_get_text (record, "definition") == NULL)
    return TRUE;
  save_devices (record, vm_record_get_text (record, "definition"), connection, TRUE);
  vm_record_set (record, "places-node", NULL);
  return vm_record_commit (record, error);
}
