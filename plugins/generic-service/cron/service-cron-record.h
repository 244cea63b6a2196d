/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/*
 * The cron jobs that the owner of a resource has. Later releases read this `a{sv}`, so entries are only added:
 *
 *   jobs     aa{sv}: key (s); path, schedule, user, command and detail (ay); programs (as); and these flags:
 *            packaged (its file is a conffile), fixed (it is not copied), added (by CronJobs), private (not for all)
 *   node     s: the name of the owner
 *   removed  as: the keys of the jobs that were deleted, and the hashed paths of the packages' files that were edited
 */
GPtrArray *service_cron_record_list_jobs (GVariant *record);
char *service_cron_record_describe_job (GVariant *job);

const char *service_cron_entry_get_text (GVariant *job, const char *name);
const char *service_cron_entry_get_key (GVariant *job);
gboolean service_cron_entry_get_flag (GVariant *job, const char *name);
GVariant *service_cron_entry_find (GPtrArray *jobs, const char *key);
