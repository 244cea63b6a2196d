/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-cron-choice.h"
#include "service-cron-record.h"

/* Brings the jobs of one resource on this machine in line with its record. It changes only the lines in @files. */
typedef struct
{
  ServiceCronFiles *files;
  ServiceCronChoice *choice;
  const char *resource; /* its ID */
  const char *group;
  const char *const *added;    /* CronJobs */
  const char *const *excluded; /* LocalCronJobs */
  GVariant *record;            /* (nullable) */
  GVariant *previous;          /* (nullable): the record that this machine has applied last */
  const char *const *had;      /* the keys of the jobs that it had then */
  GHashTable *foreign;         /* the keys that other resources have, with the lowest of their IDs */
  gboolean is_owner;
  gboolean only_guards; /* the record is unknown, so the copies stay as they are */

  /* The results */
  GVariant *result;    /* on the owner, the new record */
  GPtrArray *keys;     /* for @had */
  GPtrArray *warnings; /* UTF-8 */
} ServiceCronMerge;

void service_cron_merge_run (ServiceCronMerge *self);
void service_cron_merge_clear (ServiceCronMerge *self);
void service_cron_merge_release (ServiceCronFiles *files, const char *resource, gboolean is_last_owner, char **storage);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ServiceCronMerge, service_cron_merge_clear)
