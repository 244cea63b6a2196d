/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"

G_BEGIN_DECLS

/* The role entry points of a module, called on a worker thread. */

/* These run a #CsCall. The input of a notify is the config of its order. */
void cs_entry_promote (CsCall *call);
void cs_entry_demote (CsCall *call);
void cs_entry_notify (CsCall *call);
void cs_entry_first_role (CsCall *call);

gboolean cs_entry_has_roles (const ClusterResourceTable *table, ClusterResource *resource);
ClusterRole cs_entry_ask_role (CsCall *call, ClusterResource *resource, GError **error);
gboolean cs_entry_check_role (CsCall *call);

G_END_DECLS
