/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean service_wrapper_is_candidate (char **argv);
char **service_wrapper_find_compose (char **argv, char **directory, char ***environment, guint *verb);

G_END_DECLS
