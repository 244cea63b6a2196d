/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

void admin_error_quote_follow (GtkLabel *label, ClusterObject *resource, ClusterProblem *problem, const char *message);

G_END_DECLS
