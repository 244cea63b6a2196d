/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-coordinator.h"

G_BEGIN_DECLS

/**
 * CsFencingIntent:
 * @id: `NODE-INCARNATION`
 * @node: id of the node that is to be cut off
 * @incarnation: of its service
 * @author: who wanted it; empty: the cluster, because it was lost
 * @tries: how often it failed
 * @message: why, the last time
 *
 * That a node is to be cut off, as it stands in the tree below /fencings/ until that is done or no longer wanted.
 */
typedef struct
{
  char *id;
  char *node;
  guint64 incarnation;
  char *author;
  guint tries;
  char *message;
} CsFencingIntent;

/* cs-fencing-intent.c: what is in the tree */
GPtrArray       *cs_fencing_list_intents (CsEngine *engine);
CsFencingIntent *cs_fencing_find_intent  (CsEngine *engine, const char *node);
CsFencingIntent *cs_fencing_intent_new   (CsNode *node, guint tries);
void             cs_fencing_intent_free  (CsFencingIntent *self);
void             cs_fencing_intend       (CsEngine *engine, CsTransaction *change, CsNode *node, const char *author);
void             cs_fencing_withdraw     (CsEngine *engine, const char *node);
void             cs_fencing_decide       (CsDecision *decision);
void             cs_fencing_decide_stopped (CsDecision *decision);
gint64           cs_fencing_get_return   (CsEngine *engine, const char *node);
char            *cs_fencing_describe     (CsEngine *engine, CsNode *node);
gboolean         cs_fencing_is_intended  (CsEngine *engine, const char *id);
void             cs_fencing_applied      (CsEngine *engine, const char *key);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsFencingIntent, cs_fencing_intent_free)

/* cs-fencing-order.c: what is to be asked of devices */
gboolean  cs_fencing_has_levels    (CsEngine *engine, CsNode *node);
guint     cs_fencing_give_order    (CsEngine *engine, const char *id, const char *verb, const char *executor, CsNode *target, GVariant *levels);
GVariant *cs_fencing_make_levels   (CsEngine *engine, CsNode *target);
GVariant *cs_fencing_make_level_of (CsFenceDevice *device, CsNode *target);
guint     cs_fencing_get_device_delay_ms (CsEngine *engine, CsNode *target);

/* cs-fencing.c: how it goes */
void      cs_fencing_init          (CsEngine *engine);
void      cs_fencing_clear         (CsEngine *engine);
void      cs_fencing_look          (CsEngine *engine);
const char *cs_fencing_get_device  (CsEngine *engine, const char *id);
gboolean  cs_fencing_is_under_way  (CsEngine *engine, const char *node);
void      cs_fencing_seen          (CsEngine *engine, const CsMember *member);
void      cs_fencing_disbelieve    (CsEngine *engine, const char *prefix);

/* cs-fencing-test.c */
void      cs_fencing_test          (CsEngine *engine, CsRequest *request, CsFenceDevice *device, CsNode *node);
void      cs_fencing_monitor       (CsEngine *engine);
void      cs_fencing_monitor_soon  (CsEngine *engine);
gboolean  cs_fencing_tested        (CsEngine *engine, const char *id, gboolean ok, const char *message);

G_END_DECLS
