/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Reads and describes the replies of Cluster.ListCandidates and Cluster.Adopt. */

const char *cluster_adoption_get_text (GVariant *dictionary, const char *key);
GPtrArray *cluster_adoption_get_list (GVariant *dictionary, const char *key);
char *cluster_adoption_describe_ports (GVariant *unit);
char **cluster_adoption_describe_cron_jobs (GVariant *unit);
char *cluster_adoption_name_templates (GVariant *unit);
GPtrArray *cluster_adoption_describe_steps (GVariant *plan);

G_END_DECLS
