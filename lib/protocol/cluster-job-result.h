/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cluster_job_result_read (GVariant *properties);

G_END_DECLS
