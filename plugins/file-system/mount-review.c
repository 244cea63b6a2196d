/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-free-space.h"
#include "mount-durability.h"
#include "mount-options.h"
#include "mount-review.h"
#include "mount-survey.h"

static void
check_checker (ClusterReview *review, const MountOptions *options)
{
  g_autofree char *program = g_strconcat ("fsck.", options->type, NULL), *path = g_find_program_in_path (program);

  if (path == NULL)
    cluster_review_add_obstacle (
      review, _ ("FsckPolicy is 'force', but '%s' is not installed on this node; install it or change FsckPolicy"),
      program);
}

/* The probe reports a missing device. */
void
mount_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (MountOptions) options = mount_options_read (resource, NULL);

  if (options == NULL)
    return;
  if (g_str_equal (options->fsck_policy, "force") && *options->type != '\0' && !mount_options_is_remote (options))
    check_checker (review, options);
  if (!mount_options_has (options, "bind"))
    mount_durability_review (resource, cluster_review_is_running (review) ? options->mount_point : NULL, NULL, review);
  /* statvfs() keeps the mount busy while it waits for a file server, which would delay a stop. */
  if (cluster_review_is_running (review) && !mount_options_is_remote (options)
      && cluster_free_space_is_low (options->mount_point))
    cluster_review_add_warning (review, _ ("the file system on '%s' is nearly full; free some space"),
                                options->mount_point);
}

ClusterResourceResult
mount_review_plan (GVariant *input, GVariant **output, GError **error)
{
  const char *named = "";
  g_autofree char *path = NULL;

  g_variant_lookup (input, "MountPoint", "&s", &named);
  path = *named == '/' ? g_canonicalize_filename (named, NULL) : NULL;
  *output = mount_survey_plan ((const char *const[]){ path, NULL }, input);
  return CLUSTER_RESOURCE_DONE;
}
