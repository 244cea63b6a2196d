/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-plan.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-watch.h"

/* The times and risks that follow from a new value of Detection. */

static guint
get_longest_terminate_ms (CsEngine *self)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  guint longest_ms = 0;

  for (guint i = 0; i < groups->len; i++)
    longest_ms = MAX (longest_ms,
                      cs_properties_get_uint (&((CsGroup *) groups->pdata[i])->properties, CS_GROUP_TERMINATE_TIMEOUT));
  return longest_ms;
}

static void
note_times (CsPlan *plan, CsDetection detection)
{
  CsEngine *self = plan->engine;
  const CsMembership *membership = self->presence->membership;
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint device_ms = membership->device_wait_ms;
  guint detection_ms = cs_detection_get_time_ms (detection, nodes->len);
  gboolean has_witness = cs_membership_get_votes (membership, CS_MEMBERSHIP_WITNESS) > 0;
  guint n_voters = MAX (membership->voters->len, 1);
  guint lease_ms =
    device_ms + cs_detection_get_lease_ms (detection, detection_ms, n_voters, device_ms != 0 || has_witness);
  guint takeover_ms = cs_protection_make_promise (lease_ms, get_longest_terminate_ms (self), self->watch->timeout_ms);

  g_ptr_array_add (
    plan->notes,
    g_strdup_printf (
      _ ("a lost node is detected after %.1f s, and a node without quorum terminates its resources after %.1f s"),
      (detection_ms + device_ms) / 1000.0, lease_ms / 1000.0));
  if (self->watch->timeout_ms != 0 && cs_protection_get_wait_ms (self->model) != 0)
    g_ptr_array_add (plan->notes,
                     g_strdup_printf (_ ("with only a watchdog like this node's, groups fail over after %.1f s"),
                                      takeover_ms / 1000.0));
  if (detection == CS_DETECTION_FAST)
    g_ptr_array_add (
      plan->notes,
      g_strdup (_ (
        "a node that pauses for longer than the detection time, as a virtual machine can during a snapshot or migration, is fenced; if a restart of Corosync, a crash of clusterd or an election on slow disks outlasts the lease, resources are restarted")));
  else if (detection != CS_DETECTION_NORMAL)
    g_ptr_array_add (
      plan->notes,
      g_strdup (_ (
        "after a node fails, its groups are unavailable and the configuration cannot be changed for the whole detection time")));
}

/* The change has been applied on trial. @before is the setting without it. */
void
cs_plan_detection (CsPlan *plan, CsDetection before)
{
  CsDetection after = cs_detection_get_configured (plan->engine->model);

  if (after != before)
    note_times (plan, after);
}
