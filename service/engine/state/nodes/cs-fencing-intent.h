/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* A request to fence a node. It is stored below /fencings/ until it succeeds or is withdrawn. */
typedef struct
{
  char *id; /* NODE-INCARNATION */
  char *node;
  guint64 incarnation;
  char *author;  /* empty: the cluster, because the node was lost */
  guint tries;   /* failed attempts */
  char *message; /* the last error */
} CsFencingIntent;

char *cs_fencing_make_intent_id (CsNode *node);
gboolean cs_fencing_intent_is_for_stop (const CsFencingIntent *self);
CsFencingIntent *cs_fencing_intent_new (CsNode *node, guint tries);
void cs_fencing_intent_free (CsFencingIntent *self);
gboolean cs_fencing_is_intended (CsEngine *self, const char *id);
GPtrArray *cs_fencing_list_intents (CsEngine *self);
CsFencingIntent *cs_fencing_find_intent (CsEngine *self, const char *node);
void cs_fencing_intend (CsEngine *self, CsTransaction *change, CsNode *node, const char *author);
void cs_fencing_intend_once (CsEngine *self, CsTransaction *change, CsNode *node, const char *author);
void cs_fencing_withdraw_once (CsEngine *self, CsTransaction *change, const CsNode *node);
void cs_fencing_hold (CsEngine *self, CsTransaction *change, const CsNode *node);
gboolean cs_fencing_is_held (CsEngine *self, const CsNode *node, const char *id);
gboolean cs_fencing_may_try (CsEngine *self, const CsNode *node, const char *id, guint tries);
void cs_fencing_record_failure (CsEngine *self, const char *id, guint tries, const char *message);
gboolean cs_fencing_report_if_idle (CsEngine *self, CsNode *node, const char *device);
void cs_fencing_record_success (CsEngine *self, CsNode *node, const char *device);
gint64 cs_fencing_get_return (CsEngine *self, const char *node);
gboolean cs_fencing_target_responds (CsEngine *self, CsNode *node, CsFencingIntent *intent);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsFencingIntent, cs_fencing_intent_free)

G_END_DECLS
