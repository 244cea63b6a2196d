/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Translated words for Cluster.LastDrill and Cluster.LastUpdate. An unknown word is returned as it is. */

const char *cluster_sequence_describe_kind (const char *kind);
const char *cluster_sequence_describe_state (const char *state);
char *cluster_sequence_describe_step (const char *action, const char *group, const char *node);
char *cluster_sequence_describe_result (GVariant *step);

G_END_DECLS
