/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"

G_BEGIN_DECLS

/* What a CsCall runs on its thread: a module's entry points, with nothing that they answer believed. */

void cs_entry_online       (CsCall *call);
void cs_entry_offline      (CsCall *call);
void cs_entry_terminate    (CsCall *call);
void cs_entry_kill         (CsCall *call);
void cs_entry_check        (CsCall *call);
void cs_entry_close        (CsCall *call);
void cs_entry_cancel       (CsCall *call);
void cs_entry_control      (CsCall *call);
void cs_entry_type_control (CsCall *call);

gboolean cs_entry_open (CsCall *call);

G_END_DECLS
