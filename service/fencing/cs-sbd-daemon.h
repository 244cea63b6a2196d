/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

typedef struct
{
  const char *proc;      /* where procfs is mounted */
  const char *watchdogs; /* their class in sysfs */
  const char *programs;  /* the directory that contains sbd */
  gboolean is_virtual;
} CsSbdHost;

gboolean
cs_sbd_daemon_check (const CsSbdHost *host, GVariant *parameters, const char *plug, gboolean *is_weak, GError **error);

G_END_DECLS
