/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-multipath.h"
#include "cluster-reach.h"
#include "disk-choices.h"
#include "disk-paths.h"
#include "disk-verbs.h"

ClusterResourceResult
disk_type_control (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  static const struct
  {
    const char *verb;
    ClusterResourceResult (*run) (GVariant *input, GVariant **output, GError **error);
  } verbs[] = {
    { "check", disk_choices_check },
    { "check-paths", disk_paths_check },
    { CLUSTER_REACH_VERB, cluster_multipath_control_reach },
    { "choices", disk_choices_list },
    { "validate", disk_choices_validate },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (verb, verbs[i].verb))
      return verbs[i].run (input, output, error);
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}
