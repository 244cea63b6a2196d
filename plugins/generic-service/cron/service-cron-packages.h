/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* What dpkg knows about cron jobs. */
typedef struct ServiceCronPackages ServiceCronPackages;

ServiceCronPackages *service_cron_packages_read (const char *root);
void service_cron_packages_free (ServiceCronPackages *self);
const char *service_cron_packages_find (ServiceCronPackages *self, const char *path, const char **md5);
GPtrArray *service_cron_packages_list_siblings (ServiceCronPackages *self, const char *package);
char **service_cron_packages_list_files (ServiceCronPackages *self, const char *package);
gboolean service_cron_packages_are_busy (ServiceCronPackages *self);
gboolean service_cron_packages_divert (ServiceCronPackages *self,
                                       const char *path,
                                       const char *target,
                                       gboolean is_wanted,
                                       GError **error);
