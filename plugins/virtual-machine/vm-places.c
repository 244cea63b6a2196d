/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "cluster-shell.h"
#include "vm-disks.h"
#include "vm-likeness.h"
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
      g_auto (GStrv) drives = vm_xml_dump_all (xml, "/domain/devices/*[self::disk or self::hostdev]");

      if (xml == NULL)
        return g_string_free (devices, TRUE);
      for (guint j = 0; drives[j] != NULL; j++)
        g_string_append (devices, drives[j]);
    }
  return g_string_free (g_string_append (devices, "</devices>"), FALSE);
}

/* @known (nullable) is the saved entry of the disk at @path. Returns: (nullable): the keys to save instead */
static char **
describe (const char *path, GVariant *known)
{
  g_auto (GStrv) keys = vm_likeness_describe (path);
  g_autofree const char **former = NULL;
  const char *node;

  if (keys == NULL || known == NULL)
    return g_steal_pointer (&keys);
  g_variant_get (known, "(&s^a&s)", &node, &former);
  return vm_likeness_inherit ((const char *const *) keys, former, node);
}

static void
save_devices (VmRecord *record, const char *devices, virConnect *connection, gboolean replaces)
{
  g_autoptr (GVariant) before = g_variant_dict_lookup_value (record->next, "places", G_VARIANT_TYPE (PLACES_TYPE));
  g_autoptr (GPtrArray) disks = vm_disks_list (devices, connection);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GVariantBuilder places = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (PLACES_TYPE));

  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];
      g_autoptr (GVariant) known = before != NULL ? g_variant_lookup_value (before, disk->name, NULL) : NULL;
      g_auto (GStrv) keys = NULL;

      if (!g_hash_table_add (seen, disk->name))
        continue;
      if (is_compared (disk) && (known == NULL || replaces))
        keys = describe (disk->path, known);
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
  g_auto (GStrv) names = vm_xml_list (devices, "/devices/*[not(@device='cdrom')]/source//@*[name()!='index']");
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

typedef struct
{
  VmLikeness likeness;
  gboolean is_refused;
  char *text; /* NULL for the same disks */
} Verdict;

static gboolean
is_within (const char *path, const char *directory)
{
  g_autofree char *real_path = realpath (path, NULL), *real_directory = realpath (directory, NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path), parent = g_file_new_for_path (directory);
  g_autoptr (GFile) real_file = g_file_new_for_path (real_path != NULL ? real_path : path);
  g_autoptr (GFile) real_parent = g_file_new_for_path (real_directory != NULL ? real_directory : directory);

  return g_file_has_prefix (file, parent) || g_file_has_prefix (real_file, real_parent);
}

/* Whether a provider attaches the disk. @path is NULL if this node cannot resolve the disk's name yet. */
static gboolean
is_brought (const char *const *brought, const char *path)
{
  for (guint i = 0; brought != NULL && brought[i] != NULL; i++)
    if (path == NULL || is_within (path, brought[i]))
      return TRUE;
  return FALSE;
}

/* A missing disk is reported elsewhere. */
static VmLikeness
compare_disk (const GPtrArray *disks,
              const char *name,
              const char *const *saved,
              gboolean is_migration,
              const char **path)
{
  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];
      g_auto (GStrv) keys =
        is_compared (disk) && g_str_equal (disk->name, name) ? vm_likeness_describe (disk->path) : NULL;

      *path = disk->path;
      if (keys != NULL)
        return vm_likeness_compare (saved, (const char *const *) keys, is_migration);
    }
  return VM_LIKENESS_SAME;
}

/* Returns the worst result for the disks that a node other than @here has saved in @state. @disks is NULL if this node
 * may get its storage only together with the group. @brought (nullable) has the directories of that storage. */
static Verdict
compare (GVariant *state, const GPtrArray *disks, const char *here, const char *const *brought, gboolean is_migration)
{
  g_autoptr (GVariant) places = g_variant_lookup_value (state, "places", G_VARIANT_TYPE (PLACES_TYPE));
  Verdict worst = { VM_LIKENESS_SAME };

  for (gsize i = 0; places != NULL && i < g_variant_n_children (places); i++)
    {
      g_autofree const char **keys = NULL;
      const char *name, *node, *path;
      VmLikeness likeness;
      gboolean is_refused;

      g_variant_get_child (places, i, "{&s(&s^a&s)}", &name, &node, &keys);
      if (g_str_equal (node, here))
        continue;
      path = g_path_is_absolute (name) && (disks != NULL || g_file_test (name, G_FILE_TEST_EXISTS)) ? name : NULL;
      likeness =
        disks != NULL ? compare_disk (disks, name, keys, is_migration, &path) : vm_likeness_predict (keys, here);
      is_refused =
        likeness == VM_LIKENESS_DIFFERENT || (likeness == VM_LIKENESS_UNKNOWN && !is_brought (brought, path));
      if (is_refused == worst.is_refused ? likeness <= worst.likeness : worst.is_refused)
        continue;
      g_free (worst.text);
      worst.likeness = likeness;
      worst.is_refused = is_refused;
      worst.text = g_strdup_printf (
        likeness == VM_LIKENESS_DIFFERENT ? _ ("“%s” on this node is not the disk that the guest has on node “%s”")
        : likeness == VM_LIKENESS_UNSEEN
          ? _ ("this node does not see the storage that holds “%s” on node “%s”")
          : _ ("no ID shows whether “%s” on this node is the disk that the guest has on node “%s”"),
        name, node);
    }
  return worst;
}

static char **
dup_brought_paths (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);

  return g_strdupv (resource->brought_paths);
}

/* Like compare(), and the text includes the remedy. */
static Verdict
judge (ClusterResource *resource, GVariant *state, const GPtrArray *disks, gboolean is_migration)
{
  const char *here = cluster_resource_get_node_name (resource);
  g_autofree char *name = cluster_shell_quote (cluster_resource_get_name (resource)), *cause = NULL;
  g_auto (GStrv) brought = dup_brought_paths (resource);
  Verdict verdict = { VM_LIKENESS_SAME };

  if (cluster_resource_get_boolean (resource, "CompareDisks"))
    verdict = compare (state, disks, here, (const char *const *) brought, is_migration);
  cause = g_steal_pointer (&verdict.text);
  if (verdict.likeness == VM_LIKENESS_DIFFERENT)
    verdict.text = g_strdup_printf (
      _ (
        "%s; use shared storage. If it is the same disk or is replicated, set CompareDisks=no. To continue from this copy, run: cluster resource control %s use-disks --node=%s"),
      cause, name, here);
  else if (verdict.is_refused)
    verdict.text = g_strdup_printf (
      _ (
        "%1$s, so the guest does not start here. If it is shared or replicated, run: cluster resource set %2$s CompareDisks=no. To continue from a copy, run: cluster resource control %2$s use-disks --node=%3$s"),
      cause, name, here);
  else if (verdict.likeness == VM_LIKENESS_UNSEEN)
    verdict.text = g_strdup_printf (
      _ (
        "%s, and the guest will not start on a disk with another ID. If the group attaches that storage, move it here once. If it is replicated, run: cluster resource set %s CompareDisks=no"),
      cause, name);
  else if (verdict.likeness == VM_LIKENESS_UNKNOWN)
    verdict.text = g_strdup_printf (
      _ (
        "%s, so a failover relies on the group to attach the right one. If it does, run: cluster resource set %s CompareDisks=no"),
      cause, name);
  return verdict;
}

/* For the plan of a migration to this node. Returns: (nullable): which of @disks is not the one saved in @state */
char *
vm_places_find_difference (GVariant *state, const GPtrArray *disks)
{
  Verdict verdict = compare (state, disks, "", NULL, TRUE);
  g_autofree char *text = verdict.text;

  return verdict.likeness == VM_LIKENESS_DIFFERENT ? g_steal_pointer (&text) : NULL;
}

/* Reports a disk that differs on this node, or cannot be compared. @disks is NULL if they were not examined. */
void
vm_places_review (ClusterResource *resource, GVariant *state, const GPtrArray *disks, ClusterReview *review)
{
  Verdict verdict = judge (resource, state, disks, FALSE);
  g_autofree char *text = verdict.text;

  if (verdict.is_refused)
    cluster_review_add_obstacle (review, "%s", text);
  else if (verdict.likeness != VM_LIKENESS_SAME)
    cluster_review_add_warning (review, "%s", text);
  if (text != NULL && verdict.likeness != VM_LIKENESS_DIFFERENT)
    cluster_review_add_remedy (review,
                               g_variant_new_parsed ("{'action': <'properties'>, 'settings': <['CompareDisks=no']>}"));
  if (verdict.is_refused)
    cluster_review_add_remedy (review,
                               g_variant_new_parsed ("{'action': <'control'>, 'control': <'use-disks'>, 'node': <%s>}",
                                                     cluster_resource_get_node_name (resource)));
}

/* Before a start or an incoming migration. Fails unless each disk of @xml (nullable) is the guest's own, or may be and
 * comes with the group. */
gboolean
vm_places_admit (VmRecord *record, const char *xml, virConnect *connection, gboolean is_migration, GError **error)
{
  g_autoptr (GPtrArray) disks = vm_disks_list (xml, connection);
  Verdict verdict = judge (record->guest->resource, record->saved, disks, is_migration);
  g_autofree char *text = verdict.text;

  if (verdict.is_refused)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, text);
  return !verdict.is_refused;
}

/* The verb "use-disks". The disks that the guest had before are refused from now on. */
gboolean
vm_places_use_local (VmRecord *record, GError **error)
{
  g_autoptr (virConnect) connection = vm_guest_connect (record->guest, error);

  if (connection == NULL || !vm_guest_check_unclaimed (record->guest, "stopped", g_variant_new_boolean (TRUE), error))
    return FALSE;
  if (vm_record_get_text (record, "definition") == NULL)
    return TRUE;
  save_devices (record, vm_record_get_text (record, "definition"), connection, TRUE);
  vm_record_set (record, "places-node", NULL);
  return vm_record_commit (record, error);
}
