/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"

G_BEGIN_DECLS

/* The coordinator orders work on a machine through this key, and the node reports back in it. It may hold secrets. */
#define CS_TASK_KEY "/sequences/task"

/* The numbers of both enumerations are stored. */
typedef enum
{
  CS_TASK_COMMAND,
  CS_TASK_REBOOT,
  CS_TASK_DOWNLOAD, /* with apt, on a node that is in service */
  CS_TASK_INSTALL,  /* what was downloaded; likewise */
} CsTaskKind;

typedef enum
{
  CS_TASK_ORDERED,
  CS_TASK_RUNNING, /* the node has claimed it */
  CS_TASK_DONE,
  CS_TASK_FAILED,
} CsTaskState;

/* A step of an update that a node runs at most once. The strings are borrowed. NULL is stored as "". */
typedef struct
{
  const char *id;      /* never used twice */
  const char *node;    /* id of the node */
  const char *boot_id; /* the task may start only in this boot; empty: in any */
  CsTaskKind kind;
  const char *command; /* for /bin/sh; empty: upgrade with apt */
  guint64 timeout_ms;  /* of the command */
  CsTaskState state;
  const char *message;       /* why it failed; never quotes the command or its output */
  const char *reboot_reason; /* after a command; empty: no reboot is needed */
  gboolean is_unchanged;     /* it has changed no package, or a download has found none to change */
  const char *kept_back;     /* the packages that apt does not upgrade */
} CsTask;

gboolean cs_task_read (CsTree *tree, CsTask *task);
void cs_task_order (CsTransaction *change, const CsTask *task);
void cs_task_clear (CsTransaction *change);

G_END_DECLS
