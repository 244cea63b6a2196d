/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-limit.h"

G_BEGIN_DECLS

void service_job_queue_stop (const char *unit);
char *service_job_run (const char *method, const char *unit, const ServiceLimit *limit, GError **error);

G_END_DECLS
