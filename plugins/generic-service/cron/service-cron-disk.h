/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>
#include <sys/stat.h>

/* Reads and replaces files that cron, crontab(1) and people use at the same time. */

char *service_cron_disk_read (const char *path, gsize limit);
gboolean service_cron_disk_replace (const char *path,
                                    const char *expected,
                                    const char *text,
                                    const struct stat *like,
                                    GError **error);
gboolean service_cron_disk_link (const char *from, const char *to, GError **error);
gboolean service_cron_disk_keep (const char *root, const char *path, const char *text, GError **error);
gboolean service_cron_disk_fail (const char *path, GError **error);
