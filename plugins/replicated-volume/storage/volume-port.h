/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* The choice of a volume's TCP port. A cluster-wide attribute names the volume that has claimed a port. */

/* Reserves the property Port, or a free port, in the whole cluster. Returns 0 after an error. */
guint volume_port_reserve (ClusterResource *resource, const char *name, GError **error);
/* Returns the port that the volume would get from this node, or 0. @input is that of the verb "check-create". */
guint volume_port_foresee (GVariant *input);

G_END_DECLS
