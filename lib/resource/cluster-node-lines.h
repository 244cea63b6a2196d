/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The lines of a configuration file that may differ between nodes. A regular expression matches them one by one. Its
 * first group is the name of a setting whose value each node keeps. A line without such a name is only not compared.
 * Comments begin with #.
 */

#include <glib.h>

G_BEGIN_DECLS

GRegex *cluster_node_lines_compile (const char *pattern);
/* Returns the part of @text that must be the same on all nodes, or NULL if the file has only the node's settings. */
char *cluster_node_lines_remove (const GRegex *regex, const char *text);
/* Returns @incoming with the node's settings from @own. Those that @own lacks become comments. */
char *cluster_node_lines_merge (const GRegex *regex, const char *incoming, const char *own);

G_END_DECLS
