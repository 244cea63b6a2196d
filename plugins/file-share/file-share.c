/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-process.h"
#include "cluster-resource.h"
#include "cluster-review.h"
#include "mount-durability.h"
#include "share-definition.h"
#include "share-files.h"
#include "share-options.h"
#include "share-samba.h"

/* How long the smbd processes get to close the share before they are killed. */
#define OFFLINE_GRACE_MS 10000
#define TERMINATE_GRACE_MS 500
#define KILL_WAIT_MS 5000
#define POLL_MS 50

#define RESTART CLUSTER_PROPERTY_RESTART

/* clang-format off */
static const ClusterPropertySpec properties[] = {
  { "ShareName", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Name of the share") },
  { "Path", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Directory to share") },
  { "Remark", "s", "''", 0, 0, NULL, NULL, RESTART, N_("Comment that clients see in the list of shares") },
  { "ReadOnly", "b", "false", 0, 0, NULL, NULL, RESTART, N_("Refuse all changes by clients") },
  { "GuestAccess", "b", "false", 0, 0, NULL, NULL, RESTART, N_("Allow access without a password") },
  { "Browseable", "b", "true", 0, 0, NULL, NULL, RESTART, N_("Show the share in the list of shares") },
  { "ValidUsers", "as", "@as []", 0, 0, NULL, NULL, RESTART,
    N_("Users and @groups that may connect; all users if empty") },
  { "MaxUsers", "u", "0", 0, G_MAXINT32, NULL, NULL, RESTART,
    N_("Maximum number of connections, or 0 for no limit") },
  { "Options", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, CLUSTER_PROPERTY_SETTINGS | RESTART,
    N_("Other share parameters of smb.conf") },
  { NULL },
};
/* clang-format on */

static GVariant *
read_properties (ClusterResource *resource)
{
  GVariantBuilder values;

  g_variant_builder_init (&values, G_VARIANT_TYPE_VARDICT);
  for (const ClusterPropertySpec *spec = properties; spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) value = cluster_resource_get_property (resource, spec->name);

      if (value != NULL)
        g_variant_builder_add (&values, "{sv}", spec->name, value);
    }
  return g_variant_ref_sink (g_variant_builder_end (&values));
}

static char *
make_section (ClusterResource *resource, GError **error)
{
  g_autoptr (GVariant) values = read_properties (resource), problems = share_definition_find_problems (values),
                       first = NULL;
  const char *property = "", *message = "";

  if (g_variant_n_children (problems) == 0)
    return share_definition_format (values);
  first = g_variant_get_child_value (problems, 0);
  g_variant_lookup (first, "property", "&s", &property);
  g_variant_lookup (first, "message", "&s", &message);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, "%s: %s", property, message);
  return NULL;
}

/* The name under which the share exists on this node, which the properties may no longer say. */
static char *
read_published_name (ClusterResource *resource)
{
  g_autofree char *section = share_files_read (cluster_resource_get_id (resource));

  return section != NULL && *section == '[' ? g_strndup (section + 1, strcspn (section + 1, "]")) : NULL;
}

static gboolean
check_directory (const char *path, GError **error)
{
  if (g_file_test (path, G_FILE_TEST_IS_DIR))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("the directory “%s” does not exist"), path);
  return FALSE;
}

static gboolean
share_is_alive (ClusterResource *resource, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ShareName"),
                  *path = cluster_resource_dup_string (resource, "Path"), *actual = NULL;

  if (!check_directory (path, error) || !share_samba_look_up (resource, name, &actual, error))
    return FALSE;
  if (actual == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _ ("Samba does not read the cluster's shares. Add this line at the end of smb.conf: include = %s"),
                 SHARE_FILES_INDEX);
  else if (!g_str_equal (actual, path))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _ ("Samba already has a share named “%1$s”, for the directory “%2$s”"), name, actual);
  else if (!share_samba_tell (resource, "ping", NULL, error))
    g_prefix_error (error, "%s: ", _ ("smbd is not running or does not respond"));
  else
    return TRUE;
  return FALSE;
}

static gboolean
share_looks_alive (ClusterResource *resource)
{
  g_autofree char *name = read_published_name (resource), *path = cluster_resource_dup_string (resource, "Path");

  return name != NULL && check_directory (path, NULL);
}

/* Samba would merge two sections of the same name. */
static gboolean
check_name_is_free (ClusterResource *resource, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ShareName"),
                  *published = read_published_name (resource), *actual = NULL;

  if (g_strcmp0 (published, name) == 0)
    return TRUE;
  if (!share_samba_look_up (resource, name, &actual, error))
    return FALSE;
  if (actual != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _ ("Samba already has a share named “%1$s”, for the directory “%2$s”"), name, actual);
  return actual == NULL;
}

static gboolean
check_options (ClusterResource *resource, GError **error)
{
  g_autoptr (GVariant) values = read_properties (resource);
  g_autofree char *fault = share_options_find_fault (values);

  if (fault != NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, fault);
  return fault == NULL;
}

static ClusterResourceResult
share_online (ClusterResource *resource, GError **error)
{
  g_autofree char *section = make_section (resource, error), *path = cluster_resource_dup_string (resource, "Path");

  if (section == NULL || !check_options (resource, error))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (!check_name_is_free (resource, error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (!check_directory (path, error) || !share_files_write (cluster_resource_get_id (resource), section, error))
    return CLUSTER_RESOURCE_FAILED;
  mount_durability_extend (resource, path);
  /* smbd handles messages in order, so the check's ping also shows that the share is loaded. */
  share_samba_tell (resource, "reload-config", NULL, NULL);
  return share_is_alive (resource, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static gboolean
wait_for_clients (ClusterResource *resource, const char *name, guint grace_ms, GError **error)
{
  gint64 kill_at = g_get_monotonic_time () + grace_ms * G_TIME_SPAN_MILLISECOND,
         end = kill_at + KILL_WAIT_MS * G_TIME_SPAN_MILLISECOND;

  while (TRUE)
    {
      g_autoptr (GArray) clients = share_samba_list_clients (resource, name, error);
      gint64 now = g_get_monotonic_time ();

      if (clients == NULL || clients->len == 0)
        return clients != NULL;
      if (now > end)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _ ("smbd process %1$d still serves the share “%2$s”"), g_array_index (clients, int, 0), name);
          return FALSE;
        }
      for (guint i = 0; now > kill_at && i < clients->len; i++)
        kill (g_array_index (clients, int, i), SIGKILL);
      g_usleep (POLL_MS * G_TIME_SPAN_MILLISECOND);
    }
}

/* Refuses new connections, ends the existing ones, and then removes the share. */
static gboolean
withdraw (ClusterResource *resource, guint grace_ms, GError **error)
{
  const char *id = cluster_resource_get_id (resource);
  g_autofree char *name = read_published_name (resource), *closed = NULL;

  if (name == NULL)
    return TRUE;
  closed = share_definition_format_closed (name);
  if (!share_files_write (id, closed, error))
    return FALSE;
  /* If smbd is not running, any processes that it left are killed after the grace period. */
  if (share_samba_tell (resource, "reload-config", NULL, NULL))
    share_samba_tell (resource, "close-share", name, NULL);
  if (!wait_for_clients (resource, name, grace_ms, error) || !share_files_write (id, NULL, error))
    return FALSE;
  share_samba_tell (resource, "reload-config", NULL, NULL);
  return TRUE;
}

static ClusterResourceResult
share_offline (ClusterResource *resource, GError **error)
{
  return withdraw (resource, OFFLINE_GRACE_MS, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static void
share_terminate (ClusterResource *resource)
{
  g_autoptr (GError) error = NULL;

  cluster_process_tree_kill (resource);
  if (!withdraw (resource, TERMINATE_GRACE_MS, &error))
    cluster_resource_signal_remains (resource, "%s", error->message);
}

static ClusterProbeResult
share_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autofree char *published = share_files_read (cluster_resource_get_id (resource)),
                  *wanted = make_section (resource, NULL);

  if (published == NULL)
    return CLUSTER_PROBE_STOPPED;
  return g_strcmp0 (published, wanted) == 0 ? CLUSTER_PROBE_RUNNING : CLUSTER_PROBE_PARTIAL;
}

static gpointer
share_open (ClusterResource *resource, GError **error)
{
  /* All state is in the share's file. */
  return resource;
}

static ClusterResourceResult
share_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  return cluster_hand_back_add (
    output, "warnings", _ ("the share will not survive a reboot. To keep it, move its definition from %s to smb.conf"),
    SHARE_FILES_DIRECTORY);
}

static ClusterResourceResult
share_type_control (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (GVariant) invalid = NULL, problem = NULL;
  g_autofree char *program = NULL, *fault = NULL;
  GVariantBuilder problems;

  if (!g_str_equal (verb, "validate") && !g_str_equal (verb, "check"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  invalid = share_definition_find_problems (input);
  g_variant_builder_init (&problems, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (invalid); i++)
    {
      g_clear_pointer (&problem, g_variant_unref);
      problem = g_variant_get_child_value (invalid, i);
      g_variant_builder_add_value (&problems, problem);
    }
  fault = g_variant_n_children (invalid) == 0 ? share_options_find_fault (input) : NULL;
  if (fault != NULL)
    g_variant_builder_add_parsed (&problems, "{'property': <'Options'>, 'message': <%s>}", fault);
  if (g_str_equal (verb, "check") && (program = g_find_program_in_path ("smbcontrol")) == NULL)
    g_variant_builder_add_parsed (&problems, "{'property': <'ShareName'>, 'message': <%s>}",
                                  _ ("Samba is not installed on this node"));
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%@aa{sv}>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}

static void
share_review (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *program = g_find_program_in_path ("smbcontrol");

  if (program == NULL)
    cluster_review_add_obstacle (review, _ ("Samba is not installed on this node"));
}

/* clang-format off */
static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "file-share",
  .display_name = N_("File Share"),
  .description = N_("One share of a running Samba server"),
  .version = PACKAGE_VERSION,
  .properties = properties,
  .open = share_open,
  .online = share_online,
  .offline = share_offline,
  .probe = share_probe,
  .review = share_review,
  .terminate = share_terminate,
  .looks_alive = share_looks_alive,
  .is_alive = share_is_alive,
  .resource_control = share_control,
  .resource_type_control = share_type_control,
};
/* clang-format on */

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _ ("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
