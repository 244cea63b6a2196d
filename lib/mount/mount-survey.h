/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-review.h"

G_BEGIN_DECLS

#define MOUNT_CUPSD_CONF "/etc/cups/cupsd.conf"

/* What the servers of this node need, so that some directories have all that they acknowledge. */
typedef struct
{
  const char *const *directories;
  const char *const *others; /* (nullable): the directories of other storage that moves with them */

  GPtrArray *unsynced;    /* static names of the servers that write before they acknowledge, but do not sync */
  GPtrArray *turned_off;  /* a message for each setting with which a user has given up durability */
  char *data_directory;   /* (nullable): MariaDB's, if it is in the directories */
  char *log_directory;    /* (nullable): that of its binary log, if that does not move */
  gboolean delays_jobs;   /* CUPS has its spool here, and would write new jobs only after 30 s */
  gboolean is_incomplete; /* a server's configuration could not be read */
} MountSurvey;

/* Blocks. The lists must outlive the result. Without @is_thorough, it skips what can only be reported. */
MountSurvey *mount_survey_new (const char *const *directories, const char *const *others, gboolean is_thorough);
void mount_survey_free (MountSurvey *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (MountSurvey, mount_survey_free)

/* Returns the names in `unsynced`, as a list for people. */
char *mount_survey_join_unsynced (const MountSurvey *self);
/* Repeats @review when a server's configuration changes. */
void mount_survey_watch (ClusterReview *review);
/* Answers the verb `plan-takeover` for a resource with these @properties. Returns a full reference. */
GVariant *mount_survey_plan (const char *const *directories, GVariant *properties);

G_END_DECLS
