/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-cron-files.h"

/* Decides which cron jobs belong to an application. docs/scheduled-jobs.md has the rules. */
typedef struct ServiceCronChoice ServiceCronChoice;

ServiceCronChoice *service_cron_choice_new (ServiceCronFiles *files, GVariant *clues);
void service_cron_choice_free (ServiceCronChoice *self);
gboolean service_cron_choice_concerns (ServiceCronChoice *self, const ServiceCronLine *job);
gboolean service_cron_choice_takes (ServiceCronChoice *self, const ServiceCronLine *job);
gboolean service_cron_job_can_follow (const ServiceCronLine *job);
GPtrArray *service_cron_job_list_programs (const ServiceCronLine *job, const char *root);
char *service_cron_job_describe (const char *path, const char *schedule, const char *command);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceCronChoice, service_cron_choice_free)
