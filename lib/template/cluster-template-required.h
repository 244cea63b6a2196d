/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-reader.h"

G_BEGIN_DECLS

gboolean cluster_template_required_read (ClusterReader *reader);

G_END_DECLS
