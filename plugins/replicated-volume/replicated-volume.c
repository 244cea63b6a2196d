/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-command.h"
#include "cluster-hand-back.h"
#include "mount-durability.h"
#include "volume-control.h"
#include "volume-files.h"
#include "volume-hand-back.h"
#include "volume-holder.h"
#include "volume-notes.h"
#include "volume-pool.h"
#include "volume-preflight.h"
#include "volume-role.h"
#include "volume-snapshot.h"
#include "volume-tool.h"

#define TYPE_NAME "replicated-volume"
#define START_PAUSE_MS 20

/* Returns the running instance, or else a temporary one. */
static VolumeInstance *
ref_instance (ClusterResource *resource, GError **error)
{
  VolumeInstance *instance = volume_holder_ref_instance (resource);

  return instance != NULL ? instance : volume_instance_new (resource, error);
}

/* A copy that another resource runs does not exist. */
static gboolean
look (ClusterResource *resource, VolumeState *state, gboolean *is_mounted, GError **error)
{
  g_autoptr (VolumeInstance) instance = volume_instance_new (resource, NULL);
  VolumeSite site;

  *state = (VolumeState){ 0 };
  *is_mounted = FALSE;
  if (instance == NULL || volume_notes_is_locked (instance->name))
    return TRUE;
  site = volume_instance_get_site (instance);
  if (!volume_drbd_observe (&instance->drbd, state, error))
    return FALSE;
  *is_mounted = state->is_primary && volume_files_is_mounted (&site);
  return TRUE;
}

static ClusterProbeResult
probe (ClusterResource *resource, char **finding, GError **error)
{
  gboolean is_mounted;
  VolumeState state;

  if (!look (resource, &state, &is_mounted, error))
    return CLUSTER_PROBE_UNKNOWN;
  if (!state.exists)
    return CLUSTER_PROBE_STOPPED;
  return state.disk != VOLUME_DISK_NONE && state.is_primary == is_mounted ? CLUSTER_PROBE_RUNNING
                                                                          : CLUSTER_PROBE_PARTIAL;
}

static ClusterRole
get_role (ClusterResource *resource, GError **error)
{
  g_autoptr (VolumeInstance) instance = volume_holder_ref_instance (resource);
  gboolean is_primary;
  VolumeState state;

  if (instance != NULL)
    is_primary = g_atomic_int_get (&instance->is_serving);
  else if (!look (resource, &state, &is_primary, error))
    return CLUSTER_ROLE_UNKNOWN;
  return is_primary ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_REPLICA;
}

static gboolean
check_configuration (ClusterResource *resource, GError **error)
{
  g_autofree char *size = cluster_resource_dup_string (resource, "Size");
  guint64 bytes;

  if (cluster_resource_get_max_primaries (resource) != 1)
    return volume_fail (
      error, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("Type %s needs a clone with one primary. To make it one, run: cluster group set %s Clone=yes PrimaryCount=1"),
      TYPE_NAME, cluster_resource_get_group_name (resource));
  return volume_pool_parse_size (size, &bytes, error);
}

static gboolean
await_start (VolumeInstance *instance, GError **error)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (instance->resource);

  while (!g_atomic_int_get (&instance->is_started))
    if (!cluster_command_pause (START_PAUSE_MS, cancellable) || g_cancellable_is_cancelled (instance->ending))
      return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("This node has stopped using the volume"));
  return instance->refusal == NULL || volume_fail (error, CLUSTER_ERROR_FAILED, "%s", instance->refusal);
}

static ClusterResourceResult
online (ClusterResource *resource, GError **error)
{
  g_autoptr (VolumeInstance) instance = NULL;
  gboolean is_found = cluster_resource_was_found (resource);
  gboolean is_serving = is_found && get_role (resource, NULL) == CLUSTER_ROLE_PRIMARY;
  VolumeSite site;

  if (!check_configuration (resource, error))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (!volume_preflight_check_software (error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (!is_serving && !volume_holder_stop (resource, TRUE, error))
    return CLUSTER_RESOURCE_FAILED;
  instance = volume_holder_start (resource, is_serving, error);
  if (instance == NULL)
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (!await_start (instance, error))
    return CLUSTER_RESOURCE_FAILED;
  site = volume_instance_get_site (instance);
  (is_serving ? volume_hand_back_revoke : volume_files_tend_standby) (&site);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
offline (ClusterResource *resource, GError **error)
{
  return volume_holder_stop (resource, TRUE, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static void
terminate (ClusterResource *resource)
{
  g_autoptr (GError) error = NULL;

  if (!volume_holder_stop (resource, FALSE, &error))
    cluster_resource_signal_remains (resource, "%s", error->message);
}

static gboolean
is_alive (ClusterResource *resource, GError **error)
{
  g_autoptr (VolumeInstance) instance = ref_instance (resource, error);
  VolumeSite site;

  if (instance == NULL)
    return FALSE;
  if (g_cancellable_is_cancelled (instance->ending))
    return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("This node has stopped using the volume"));
  site = volume_instance_get_site (instance);
  if (!g_atomic_int_get (&instance->is_serving))
    {
      if (!instance->is_handed_back)
        volume_files_tend_standby (&site);
      return TRUE;
    }
  g_atomic_int_set (&instance->used_percent, volume_files_get_used_percent (&site));
  return volume_files_check (&site, error);
}

static ClusterResourceResult
promote (ClusterResource *resource, GError **error)
{
  g_autoptr (VolumeInstance) instance = check_configuration (resource, error) ? ref_instance (resource, error) : NULL;
  ClusterResourceResult result =
    instance != NULL ? volume_role_promote (instance, error) : CLUSTER_RESOURCE_NOT_ON_THIS_NODE;

  volume_holder_wake (resource);
  return result;
}

static ClusterResourceResult
demote (ClusterResource *resource, GError **error)
{
  g_autoptr (VolumeInstance) instance = ref_instance (resource, error);

  return instance != NULL && volume_role_demote (instance, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
hand_back (VolumeInstance *instance, GVariant *input, GVariant **output, GError **error)
{
  VolumeSite site = volume_instance_get_site (instance);
  ClusterResourceResult result =
    volume_hand_back (&site, g_atomic_int_get (&instance->is_serving), input, output, error);

  if (result != CLUSTER_RESOURCE_DONE || cluster_hand_back_has (input, "plan")
      || volume_control_release (instance, error))
    return result;
  volume_hand_back_revoke (&site);
  g_clear_pointer (output, g_variant_unref);
  return CLUSTER_RESOURCE_FAILED;
}

static gboolean
check_copied (VolumeInstance *instance, GVariant *input, GError **error)
{
  VolumeSite site = volume_instance_get_site (instance);
  g_autofree const char **directories = NULL;

  g_variant_lookup (input, "Directories", "^a&s", &directories);
  site.directories = directories;
  return volume_files_check_imported (&site, error);
}

static ClusterResourceResult
control_resource (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (VolumeInstance) instance = ref_instance (resource, error);
  ClusterResourceResult result;

  if (instance == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return hand_back (instance, input, output, error);
  if (g_str_equal (verb, "check-copied"))
    return check_copied (instance, input, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
  result = volume_control_run (instance, verb, input, output, error);
  volume_holder_wake (resource);
  return result;
}

static ClusterResourceResult
refuse_property (const char *property, const char *message, GVariant **output)
{
  *output = g_variant_ref_sink (
    g_variant_new_parsed ("{'problems': <[{'property': <%s>, 'message': <%s>}]>}", property, message));
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
control_type (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (GInetAddressMask) subnet = NULL;
  g_autoptr (GError) problem = NULL;
  const char *name, *network = "";

  if (g_str_has_suffix (verb, "-snapshot"))
    return volume_snapshot_control (verb, input, output, error);
  if (!g_str_equal (verb, "validate") && !g_str_has_prefix (verb, "check"))
    return volume_preflight_control (verb, input, output, error);
  if (g_variant_lookup (input, "VolumeName", "&s", &name) && !volume_instance_check_name (name, &problem))
    return refuse_property ("VolumeName", problem->message, output);
  g_variant_lookup (input, "Network", "&s", &network);
  subnet = g_inet_address_mask_new_from_string (network, NULL);
  if (subnet == NULL && *network != '\0')
    return refuse_property ("Network", _ ("use a subnet such as 192.0.2.0/24"), output);
  return volume_preflight_control (verb, input, output, error);
}

static void
review_resource (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "VolumeName");

  if (!volume_instance_check_name (name, NULL))
    return;
  volume_preflight_review (resource, name, review);
  volume_files_review (&(VolumeSite){ .resource = resource, .id = name }, review);
}

/* clang-format off */
static const ClusterPropertySpec properties[] = {
  { "VolumeName", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | CLUSTER_PROPERTY_RESTART,
    N_("Name under which the data is stored; another name is another volume") },
  { "Size", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED,
    N_("Size of the volume, such as 20G; a larger value grows it, and it never shrinks") },
  { "Directories", "as", "@as []", 0, 0, NULL, NULL, CLUSTER_PROPERTY_RESTART,
    N_("Directories whose contents are on the volume") },
  { "Source", "s", "''", 0, 0, NULL, NULL, 0, N_("Node whose files are copied into a new volume") },
  { "ImportFrom", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, 0,
    N_("Set by “cluster backup restore”: where a new volume finds the files of each directory") },
  { "FirstPass", "s", "'auto'", 0, 0, "auto|only|done", NULL, 0,
    N_("Set by “cluster volume add”: the import ends after its first pass, or that pass is done") },
  { "Network", "s", "''", 0, 0, NULL, NULL, 0,
    N_("Subnet for replication, such as 192.0.2.0/24; if empty, the first cluster network that works") },
  { "Port", "u", "0", 0, 65535, NULL, NULL, 0,
    N_("TCP port for replication, and DRBD's minor number; 0 chooses one from 7700 to 7787") },
  MOUNT_DURABILITY_PROPERTY,
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = TYPE_NAME,
  .display_name = N_("Replicated Volume"),
  .description = N_("Directories with a synchronous copy on a second node, without shared storage"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_STORAGE,
  .properties = properties,
  .is_alive_poll_ms = 5000,
  .open = volume_holder_open,
  .close = volume_holder_close,
  .online = online,
  .offline = offline,
  .terminate = terminate,
  .is_alive = is_alive,
  .resource_control = control_resource,
  .resource_type_control = control_type,
  .probe = probe,
  .review = review_resource,
  .promote = promote,
  .demote = demote,
  .role = get_role,
};
/* clang-format on */

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  if (g_str_equal (type_name, TYPE_NAME) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  volume_fail (error, CLUSTER_ERROR_INCOMPATIBLE, _ ("this module provides type '%s' only for Resource API version %d"),
               type_name, CLUSTER_RESOURCE_ABI);
  return NULL;
}
