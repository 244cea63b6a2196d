/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cs-entry-hand-back.h"
#include "cs-hosted-private.h"

/* A resource is handed back in maintenance mode. It then counts as online until it is deleted or maintenance ends. */

/* Sets the error of @control, unless it is a hand-back that may run now. */
void
cs_hosted_admit_hand_back (CsHosted *self, CsCall *control)
{
  if (self->state != CS_RESOURCE_ONLINE || self->migration.is_unsettled
      || !g_str_equal (control->verb, CLUSTER_HAND_BACK_VERB))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _ ("the resource is not online on this node"));
  else if (!self->config.is_maintained && !cluster_hand_back_has (control->input, "plan"))
    g_set_error (&control->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                 _ ("the resource is not in maintenance mode"));
  else
    control->run = cs_entry_hand_back;
}
