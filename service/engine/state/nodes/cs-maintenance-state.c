/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-maintenance-state.h"
#include "cs-phrase.h"

/* Returns: (transfer full): the command that ends the maintenance mode that @group is in */
char *
cs_maintenance_get_end_command (CsGroup *group)
{
  if (cs_cluster_is_maintained (group->cluster))
    return g_strdup ("cluster maintenance off");
  return g_strdup_printf ("cluster maintenance off %s", CS_WORD (cs_group_get_name (group)));
}

/* Returns: (transfer full): the reason why nothing happens to a group in maintenance mode */
CsWhy *
cs_maintenance_why (CsGroup *group)
{
  g_autofree char *command = cs_maintenance_get_end_command (group);

  return cs_why_new (_ ("the group is in maintenance mode"), CS_FORMAT (_ ("run: %s"), command));
}

/*
 * Whether maintenance mode lets resources keep running without a lease. Other nodes may end the mode meanwhile, so this
 * is safe only if they need proof that this node has stopped. The caller must also check that they do not count on
 * its watchdog.
 */
gboolean
cs_maintenance_outlives_lease (CsEngine *self)
{
  CsProperties *cluster = cs_model_get_cluster (self->model);

  return cs_cluster_is_maintained (cluster)
         && !g_str_equal (cs_properties_get_string (cluster, CS_CLUSTER_FENCING_POLICY), "none");
}
