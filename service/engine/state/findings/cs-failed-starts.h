/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* A resource is unstable while it has had this many crashes in this period. */
#define CS_CRASH_LIMIT 3
#define CS_CRASH_PERIOD_US (5 * G_TIME_SPAN_MINUTE)

/* The last start of a resource on a node, if it failed. It is valid until the tree changes. */
typedef struct
{
  CsResource *resource;
  CsNode *node;
  guint64 time_us;
  const char *message;
  gboolean is_promotion;
  gboolean is_missing; /* no start was tried, but the node lacks the software */
  gboolean is_crash;   /* the start succeeded, and the resource failed later */
  gboolean is_sick;    /* it ran, and failed its health check */
} CsFailedStart;

void cs_failed_starts_note_crash (CsEngine *self, CsResource *resource, const char *message);
void cs_failed_starts_note_failure (CsEngine *self, CsResource *resource, const char *message);
void cs_failed_starts_note_sick (CsEngine *self, CsResource *resource, const char *message);
void cs_failed_starts_forget_sick (CsEngine *self, CsResource *resource, const char *node);
void cs_failed_starts_note_success (CsEngine *self, CsResource *resource);
void cs_failed_starts_note_missing (CsEngine *self, CsResource *resource, const char *node, const char *message);
void cs_failed_starts_note_repair (CsEngine *self, CsResource *resource, gint64 from_us, gint64 to_us);
GArray *cs_failed_starts_list (CsEngine *self, CsTransaction *cleanup);
gboolean cs_failed_starts_may_be_on_storage (CsModel *model, CsResource *resource);
gboolean cs_failed_starts_exist (CsEngine *self);
gboolean cs_failed_starts_find_obstacle (CsEngine *self, CsGroup *group, const char *node, CsFailedStart *found);
gboolean cs_failed_starts_find_failure (CsEngine *self, CsGroup *group, const char *node, CsFailedStart *found);
gboolean cs_failed_starts_find (CsEngine *self, CsGroup *group, const char *node, CsFailedStart *found);
void cs_failed_starts_clear (CsEngine *self, CsTransaction *change, CsResource *resource, CsNode *node);

G_END_DECLS
