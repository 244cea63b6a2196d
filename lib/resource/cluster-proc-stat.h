/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <sys/types.h>

G_BEGIN_DECLS

/* Times are in clock ticks. */
typedef struct
{
  char name[64];
  char state; /* R, S, D, Z, … */
  pid_t parent;
  pid_t session;
  gboolean has_terminal;
  guint64 own_time;      /* on a processor, in user and kernel mode */
  guint64 children_time; /* the same for the children that it has waited for */
  guint64 start_time;    /* after the boot; no other process has both this time and this ID */
  guint64 resident_pages;
} ClusterProcStat;

/* @pid may be a thread. Returns FALSE, and leaves @stat as it is, if it does not exist. Never waits for the process. */
gboolean cluster_proc_stat_read (pid_t pid, ClusterProcStat *stat);

G_END_DECLS
