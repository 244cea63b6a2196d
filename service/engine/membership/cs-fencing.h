/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-fence-timing.h"

G_BEGIN_DECLS

/* Commits the result of a successful test and answers its request. Takes ownership of the transaction. */
typedef void (*CsFenceTestSubmit) (CsEngine *engine, CsRequest *request, CsTransaction *change);

/* Fence orders that are under way. */
typedef struct _CsFencing
{
  GHashTable *attempts;  /* by id of the intent */
  GHashTable *results;   /* id of an intent -> the device that succeeded under another coordinator */
  GHashTable *tests;     /* id of an order -> CsRequest, or NULL for a periodic check */
  CsFenceTestSubmit submit_test;
  guint64 last_order;
  gint64 monitor_us;     /* steady time of the next check of the devices */
  GHashTable *outcomes;  /* id of a device -> the outcome of its last attempt to fence; not yet in the log */
  gint64 record_us;      /* steady time before which no outcome is committed */
  GHashTable *sbd_orders; /* id of an order -> its key in the property Sbd */
  GHashTable *sbd_faults; /* key -> the answer to such an order */
  gint64 sbd_us;         /* steady time of the next check of sbd */
  guint withdrawn_tries; /* the failed attempts when this node last withdrew its request to be fenced */
  CsFenceTiming *timing;
} CsFencing;

/* cs-fencing.c: how it goes */
void      cs_fencing_look          (CsEngine *engine);
const char *cs_fencing_get_device  (CsEngine *engine, const char *id);
gboolean  cs_fencing_is_under_way  (CsEngine *engine, const char *node);
void      cs_fencing_seen          (CsEngine *engine, const CsMember *member);
void      cs_fencing_disbelieve    (CsEngine *engine, const char *prefix);

typedef enum
{
  CS_FENCE_VERDICT_FAILURE,
  CS_FENCE_VERDICT_SUCCESS,
  CS_FENCE_VERDICT_FALSE_SUCCESS, /* the device reported success, but the node kept running or another one went down */
} CsFenceVerdict;

/* cs-fencing-test.c */
void      cs_fencing_monitor       (CsEngine *engine);
void      cs_fencing_monitor_soon  (CsEngine *engine);
void      cs_fencing_note_attempt  (CsEngine *engine, CsNode *target, CsFenceVerdict verdict, const char *devices, const char *message);
void      cs_fencing_note_failures (CsEngine *engine, CsNode *target, const char *devices, const char *const *failed, const char *message);
void      cs_fencing_record_attempts (CsEngine *engine);
gboolean  cs_fencing_tested        (CsEngine *engine, const char *id, gboolean ok, gboolean was_asked, const char *message);

void cs_fencing_init_checks (CsFencing *self);
void cs_fencing_clear_checks (CsFencing *self);
void cs_fencing_test (CsEngine *self, CsRequest *request, CsFenceDevice *device, CsNode *node, CsFenceTestSubmit submit);
CsFencing *cs_fencing_new (void);
void cs_fencing_free (CsFencing *self);
void cs_fencing_take_result (CsEngine *self, const char *id, gboolean ok, const char *device, const char *const *failed, const char *message);

G_END_DECLS
