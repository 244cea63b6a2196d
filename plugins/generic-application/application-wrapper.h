/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "application-options.h"

G_BEGIN_DECLS

void application_wrapper_set_main (ClusterResource *resource, int pid);
void application_wrapper_learn (ClusterResource *resource, const ApplicationOptions *options);
ApplicationOptions *application_wrapper_resolve (ClusterResource *resource, gboolean is_title);

G_END_DECLS
