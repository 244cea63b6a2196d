/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint-store.h"

G_BEGIN_DECLS

/* One checkpoint on this node. It answers the monitor's calls, stores the node's record, and finds out whether the
 * resource runs with a version. Reference counted. */
typedef struct
{
  CsModel *model;
  CsDatabase *database;
  char *resource_id; /* of the definition, if it is in a clone */
  char *path;
  char *record_key;

  GVariant *record; /* (nullable): this node's record, until it is in the database */
  gboolean is_writing;
  gboolean is_saving;
  GPtrArray *waiting; /* the calls of LoadCheckpoint that wait for that save */
  gint64 events_us;   /* when the period began in which @n_events saves were recorded */
  guint n_events;

  GVariant *trial;      /* (nullable): the digests of the version that the resource was last started with */
  gint64 trial_us;      /* when it began */
  gboolean has_served;  /* the resource has been online and healthy for a moment since */
  gboolean is_fallback; /* @trial is the good version, in place of the current one */
  GVariant *proven;     /* (nullable): the digests that are to become the good version */
  guint64 rejected;     /* with @proven: the serial number of the version that it replaces, or 0 */
  gboolean is_proving;
} CsCheckpointSlot;

/* cs-checkpoint-slot.c */
CsCheckpointSlot *
cs_checkpoint_slot_new (CsModel *model, CsDatabase *database, const char *resource_id, const char *path);
void cs_checkpoint_slot_unref (gpointer self);
CsResource *cs_checkpoint_slot_get_resource (CsCheckpointSlot *self);
CsCheckpointHead *cs_checkpoint_slot_read_head (CsCheckpointSlot *self);
GVariant *cs_checkpoint_slot_dup_record (CsCheckpointSlot *self);
void cs_checkpoint_slot_set (CsCheckpointSlot *self, const char *key, GVariant *value);
void cs_checkpoint_slot_flush (CsCheckpointSlot *self);
gboolean cs_checkpoint_slot_is_owner (CsCheckpointSlot *self);
gboolean cs_checkpoint_slot_may_save (CsCheckpointSlot *self, const CsCheckpointHead *head);
void cs_checkpoint_slot_follow_owner (CsCheckpointSlot *self);

/* cs-checkpoint-trial.c */
gboolean cs_checkpoint_trial_wants_fallback (CsCheckpointSlot *self, const CsCheckpointHead *head);
gboolean cs_checkpoint_trial_is_falling_back (CsCheckpointSlot *self);
void cs_checkpoint_trial_begin (CsCheckpointSlot *self, GVariant *digests, gboolean is_fallback);
void cs_checkpoint_trial_note_reload (CsCheckpointSlot *self);
void cs_checkpoint_trial_end (CsCheckpointSlot *self, gboolean has_failed);
void cs_checkpoint_trial_advance (CsCheckpointSlot *self);

/* cs-checkpoint-answers.c */
void cs_checkpoint_answer (CsCheckpointSlot *self, GDBusMethodInvocation *invocation);

G_END_DECLS
