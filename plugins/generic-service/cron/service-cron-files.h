/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <sys/stat.h>

#include "service-cron-packages.h"
#include "service-crontab.h"

#define SERVICE_CRON_SCRIPT_MAX ((gsize) 64 * 1024)

typedef enum
{
  SERVICE_CRON_USER_TABLE,
  SERVICE_CRON_SYSTEM_TABLE,
  SERVICE_CRON_SCRIPT, /* it has one line, or none once it is deleted */
} ServiceCronKind;

typedef struct ServiceCronFile
{
  char *path; /* without the root */
  ServiceCronKind kind;
  GPtrArray *lines;     /* ServiceCronLine */
  const char *package;  /* (nullable): it is a conffile of this package */
  gboolean is_pristine; /* apart from the marks, it is as the package ships it */
  gboolean is_ignored;  /* cron does not run it */
  gboolean has_loss;    /* text has been taken out of it, so a copy is kept */

  /* As it was read */
  struct stat info;
  gboolean exists;
  gboolean is_link;
  gboolean is_set_aside; /* its real version is in the directory NAME.cluster */
  char *text;            /* (nullable) */
  char *original;        /* (nullable): the text of that version */
  char *formatted;       /* its lines, to notice a change */
} ServiceCronFile;

/* All cron jobs of a machine. Change the lines of the files, and then save them. */
typedef struct
{
  char *root; /* empty, except in tests */
  ServiceCronPackages *packages;
  GPtrArray *files; /* ServiceCronFile */
} ServiceCronFiles;

extern const char *const service_cron_directories[];

ServiceCronFiles *service_cron_files_read (const char *root);
void service_cron_files_free (ServiceCronFiles *self);
GPtrArray *service_cron_files_list_jobs (ServiceCronFiles *self);
ServiceCronFile *service_cron_files_get (ServiceCronFiles *self, const char *path);
gboolean service_cron_files_save (ServiceCronFiles *self, GError **error);
void service_cron_file_require_mount (ServiceCronFile *file,
                                      ServiceCronLine *job,
                                      const char *directory,
                                      gboolean is_last_owner);
ServiceCronLine *service_cron_file_set_script (ServiceCronFile *file, const char *text);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceCronFiles, service_cron_files_free)
