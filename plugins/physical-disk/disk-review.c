/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>

#include "cluster-review-private.h"
#include "disk-options.h"
#include "disk-paths.h"
#include "disk-persist.h"
#include "disk-review.h"
#include "disk-topology.h"

static void
check_reservation (ClusterReview *review, const DiskOptions *options, const char *device)
{
  g_auto (DiskTopology) topology = { 0 };
  g_autofree char *program = NULL;
  const char *package;

  disk_topology_read (&topology, device);
  if (g_str_equal (options->reservation, "none") || !topology.is_scsi || topology.disk == NULL)
    return;
  program = g_find_program_in_path (disk_persist_get_program (topology.is_multipath));
  package = topology.is_multipath ? "multipath-tools" : "sg3-utils";
  if (program == NULL)
    (g_str_equal (options->reservation, "scsi") ? cluster_review_add_obstacle : cluster_review_add_warning) (
      review,
      _ ("the disk cannot be reserved, because %s is missing; set Reservation to 'none', or run: apt install %s"),
      disk_persist_get_program (topology.is_multipath), package);
}

/* Reads only sysfs and the device mapper, never the disk. */
void
disk_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (DiskOptions) options = disk_options_read (resource, NULL);
  g_autoptr (GVariant) input = cluster_review_dup_input (review, resource), output = NULL, problems = NULL;
  g_autofree char *device = NULL;

  if (options == NULL || !g_str_has_prefix (options->path, "/dev/"))
    return;
  device = realpath (options->path, NULL);
  if (device != NULL)
    check_reservation (review, options, device);
  if (cluster_review_may_lack_providers (review))
    return;
  if (device == NULL)
    cluster_review_add_obstacle (review, _ ("the disk '%s' does not exist on this node"), options->path);
  disk_paths_check (input, &output, NULL);
  problems = g_variant_lookup_value (output, "problems", NULL);
  /* The owner reports a failed path as a degradation. */
  if (!cluster_review_is_running (review))
    cluster_review_add_problems (review, problems, CLUSTER_REVIEW_WARNING);
}
