/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What a fence agent says of a plug with its exit status. */
#define CS_FENCE_AGENT_OK 0
#define CS_FENCE_AGENT_OFF 2

/**
 * CsFenceAgent:
 * @path: of the program
 * @lines: what it gets at its standard input, without the action
 * @secrets: (element-type utf8): what is not to be repeated from what it says
 * @deadline_us: monotonic time when it is killed
 * @caller_fd: the socket on which the service can withdraw its request, or -1
 *
 * A fence agent that is about to be run.
 */
typedef struct
{
  char *path;
  GString *lines;
  GPtrArray *secrets;
  gint64 deadline_us;
  int caller_fd;
} CsFenceAgent;

CsFenceAgent *cs_fence_agent_new  (const char *folder, const char *name, gint64 deadline_us, GError **error);
void          cs_fence_agent_free (CsFenceAgent *self);
gboolean      cs_fence_agent_add  (CsFenceAgent *self, const char *key, const char *value, const char *secrets_folder, GError **error);
int           cs_fence_agent_run  (CsFenceAgent *self, const char *action, char **output, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsFenceAgent, cs_fence_agent_free)

G_END_DECLS
