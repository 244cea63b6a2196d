/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Watches the paths that reviews have named. It lives as long as the process. */
typedef struct _CsPathWatch CsPathWatch;

/* Called in the main loop when a path has changed. */
typedef void (*CsPathWatchFunc) (const char *resource_id, gpointer user_data);

CsPathWatch *cs_path_watch_new (CsPathWatchFunc changed, gpointer user_data);
void cs_path_watch_set (CsPathWatch *self, const char *resource_id, const GPtrArray *paths);
void cs_path_watch_remind (CsPathWatch *self, const char *resource_id, guint delay_ms);

G_END_DECLS
