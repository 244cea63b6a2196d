/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-corosync-conf.h"
#include "cs-model.h"

G_BEGIN_DECLS

void cs_link_priorities_set (CsCorosyncConf *conf, CsModel *model);

G_END_DECLS
