/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "ocf-control.h"
#include "ocf-program.h"
#include "ocf-review.h"
#include "ocf-storage.h"

/* An agent's validate-all is not called: many agents need their resource's providers for it, and some change things. */

/* Also finds an agent that is not installed. */
static void
check_storage (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (GVariant) properties = cluster_review_dup_input (review, resource);
  g_autoptr (GVariant) input = NULL, output = NULL, problems = NULL;
  gboolean needs_only_disks = FALSE;
  const char *system_id;
  GVariantDict values;

  g_variant_lookup (review->config, "NeedsOnlyDisks", "b", &needs_only_disks);
  g_variant_dict_init (&values, properties);
  g_variant_dict_insert (&values, "may-be-absent", "b",
                         cluster_review_may_lack_providers (review) && !needs_only_disks);
  g_variant_dict_insert (&values, "disk-count", "u", resource->disks != NULL ? g_strv_length (resource->disks) / 2 : 0);
  input = g_variant_ref_sink (g_variant_dict_end (&values));
  if (ocf_control_run ("check-storage", input, &output, NULL) != CLUSTER_RESOURCE_DONE)
    return;
  problems = g_variant_lookup_value (output, "problems", NULL);
  cluster_review_add_problems (review, problems, CLUSTER_REVIEW_WARNING);
  if (g_variant_lookup (output, "system-id", "&s", &system_id) && *system_id != '\0')
    cluster_review_add_identity (
      review, system_id,
      _ ("they have the same LVM system ID, so both can activate the volume group; give each "
         "node its own ID with system_id_source in /etc/lvm/lvm.conf"));
}

/* A pull during a failover takes time and needs the registry, so a missing image is at least a risk. */
static void
check_image (ClusterReview *review, const char *engine, GVariant *parameters)
{
  const char *image = ocf_storage_get_parameter (parameters, "image", "");
  const char *const argv[] = { engine, "image", "inspect", "--format={{.Id}}", "--", image, NULL };
  gboolean may_pull = ocf_storage_is_true (ocf_storage_get_parameter (parameters, "allow_pull", ""));
  g_autofree char *name = g_strconcat ("image:", image, NULL), *quoted = g_shell_quote (image), *id = NULL;
  g_autoptr (GError) error = NULL;

  if (*image == '\0')
    return;
  id = ocf_program_ask (argv, OCF_STORAGE_TIMEOUT_MS, &error);
  /* An image that each node builds for itself never has the same ID. */
  if (id != NULL && g_str_has_prefix (image, "localhost/"))
    return;
  if (id != NULL)
    cluster_review_add_fact (review, name, g_strstrip (id));
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    cluster_review_add_obstacle (review, _ ("%s is not installed"), engine);
  else if (strstr (error->message, "image not known") == NULL && strstr (error->message, "No such image") == NULL)
    cluster_review_set_unknown (review, error->message);
  else if (may_pull)
    cluster_review_add_warning (
      review, _ ("the image is missing, so a start must pull it first; on that node, run: %s pull %s"), engine, quoted);
  else
    cluster_review_add_obstacle (review, _ ("the image is missing; load it on that node, or run there: %s pull %s"),
                                 engine, quoted);
}

/* The parameters by which the common agents name their server's program. */
static void
check_programs (ClusterReview *review, GVariant *parameters)
{
  static const char *const names[] = { "binary", "binfile", "httpd", "pgctl" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      const char *path = ocf_storage_get_parameter (parameters, names[i], "");

      if (g_path_is_absolute (path) && strchr (path, ' ') == NULL && !cluster_review_may_lack_path (review, path)
          && !g_file_test (path, G_FILE_TEST_EXISTS))
        cluster_review_add_obstacle (review, _ ("%s is not installed"), path);
    }
}

/* The agent has these faults with any parameters, so only the node that runs the guest reports them. */
static void
warn_of_virtual_domain (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *name = g_shell_quote (cluster_resource_get_name (resource));

  cluster_review_add_warning (
    review,
    _ (
      "the agent VirtualDomain erases a guest's TPM and ignores a pause by a disk error. The guest can run twice after "
      "“virsh migrate”, the loss of its definition file, or a network failure during a migration. To convert the "
      "resource without a reboot, run as root on that node: %s %s"),
    CLUSTER_LIBEXEC_DIR "/convert-to-virtual-machine", name);
}

void
ocf_review (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *agent = cluster_resource_dup_string (resource, "Agent");
  g_autoptr (GVariant) parameters = cluster_resource_get_property (resource, "Parameters");

  check_storage (resource, review);
  check_programs (review, parameters);
  if (g_str_has_suffix (agent, "heartbeat:podman") || g_str_has_suffix (agent, "heartbeat:docker"))
    check_image (review, strrchr (agent, ':') + 1, parameters);
  if (g_str_has_suffix (agent, "heartbeat:VirtualDomain") && cluster_review_is_running (review))
    warn_of_virtual_domain (resource, review);
}
