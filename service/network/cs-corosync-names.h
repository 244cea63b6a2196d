/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-corosync-conf.h"

G_BEGIN_DECLS

void cs_corosync_names_disambiguate (CsCorosyncConf *conf, guint32 local_node, const char *host_name);
void cs_corosync_names_make_room (CsCorosyncConf *conf, const char *name, const char *const *addresses);

G_END_DECLS
