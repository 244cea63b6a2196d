/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* The verbs "use", "replace", "verify" and "repair". They only change the record, so any node can run them. */
ClusterResourceResult
volume_control_run (VolumeInstance *self, const char *verb, GVariant *input, GVariant **output, GError **error);
/* Ends replication, and leaves a primary running without the cluster. */
gboolean volume_control_release (VolumeInstance *self, GError **error);

G_END_DECLS
