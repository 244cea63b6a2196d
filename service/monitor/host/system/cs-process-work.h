/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* How much work a process and its descendants had done at one time. Begin with all fields zero. */
typedef struct
{
  gint64 time;
  guint64 ticks, bytes;
} CsProcessWork;

typedef enum
{
  CS_LOAD_IDLE,
  CS_LOAD_CPU,
  CS_LOAD_DISK,
} CsLoad;

/* What the kernel says that processes wait for. A later value tells more, and wins among several threads. */
typedef enum
{
  CS_WAIT_EVENT, /* an ordinary sleep, or unknown */
  CS_WAIT_PROCESSOR,
  CS_WAIT_DEVICE,
  CS_WAIT_FILE_SERVER,
  CS_WAIT_SUSPENDED, /* by a signal, a debugger or a freezer */
} CsProcessWait;

GArray *cs_process_list_tree (int pid);
CsProcessWait cs_process_find_wait (const GArray *pids);
CsLoad cs_process_work_measure (CsProcessWork *self, int pid, gint64 now);

G_END_DECLS
