/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-site.h"

G_BEGIN_DECLS

/* A walk through directories that are to be imported. A stamp is a 64-bit digest of a file's path, inode and ctime. */
typedef struct
{
  /* Options, which may be zero */
  const VolumeSite *site;   /* for progress and cancellation */
  gint64 deadline;          /* monotonic; the counts are incomplete after it */
  gboolean refuses_writers; /* fails if a file is open for writing */
  GBytes *copied;           /* the sorted stamps of the files whose copies can stay */
  GArray *stamps;           /* receives the stamps of the files whose ctime is before @settled */
  gint64 settled;           /* seconds since the epoch */
  GHashTable *users;        /* with @groups, receives the IDs of the owners */
  GHashTable *groups;

  guint64 n_entries;
  double n_inodes; /* hard links share one */
  guint64 n_files; /* regular files that are not empty */
  guint64 bytes;
  guint64 unseen; /* at most so many bytes were not counted because of the deadline */
  guint64 digest; /* of all entries */
} VolumeSurvey;

/* Adds @path, which may be missing. Below @copy, if not NULL, removes the copies of files that may have changed. */
gboolean volume_survey_add (VolumeSurvey *self, const char *path, const char *copy, GError **error);
/* Whether the data fits into a file system with this much room. */
gboolean volume_survey_check_fit (const VolumeSurvey *self, guint64 bytes, guint64 inodes, GError **error);
/* The space that the data needs on a volume, with an inode for each file. After the deadline, it is an upper limit. */
guint64 volume_survey_get_space (const VolumeSurvey *self);
int volume_survey_compare_stamps (gconstpointer one, gconstpointer other);

G_END_DECLS
