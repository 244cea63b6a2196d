/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-deadlines.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-key.h"
#include "cs-maintenance-mode.h"
#include "cs-maintenance.h"
#include "cs-monitoring.h"
#include "cs-probe-triggers.h"
#include "cs-run.h"

/* What happens when a group or the cluster enters or leaves maintenance mode. */

static void
update_group (CsEngine *self, CsGroup *group, gboolean is_round)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      cs_monitoring_changed (self, group->resources->pdata[i]);
      if (is_round || !cs_group_is_maintained (group))
        cs_probes_end_maintenance (self, group->resources->pdata[i]);
    }
  cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
  if (group->clone != NULL)
    cs_model_touch (self->model, CS_OBJECT_GROUP, group->clone->id);
  cs_engine_mark_group (self, group);
}

static void
update_cluster (CsEngine *self, gboolean is_round)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    update_group (self, groups->pdata[i], is_round);
}

void
cs_maintenance_applied (CsEngine *self, CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const char *key = ((CsAppliedChange *) applied->changes->pdata[i])->key;
      gboolean is_round = g_str_has_suffix (key, "/Resumed");
      CsKey parts;

      if (g_str_equal (key, "/cluster/MaintenanceUntil"))
        cs_deadlines_arm (self, CS_OBJECT_CLUSTER, "");
      if ((!is_round && !g_str_has_suffix (key, "/Maintenance")) || !cs_key_parse (key, &parts) || parts.is_private)
        continue;
      if (parts.kind == CS_OBJECT_CLUSTER)
        update_cluster (self, is_round);
      else if (parts.kind == CS_OBJECT_GROUP && cs_model_get_group (self->model, parts.id) != NULL)
        update_group (self, cs_model_get_group (self->model, parts.id), is_round);
      cs_due_mark_all (self);
    }
}
