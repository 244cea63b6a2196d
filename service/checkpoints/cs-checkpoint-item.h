/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint-slot.h"
#include "cs-checkpoint-sync.h"

G_BEGIN_DECLS

/* The checkpoints of one resource. */
typedef struct
{
  char *id;
  GPtrArray *slots;
  GQueue tasks;     /* GTask; the first one is under way if @is_asked */
  gboolean is_busy; /* a call to the monitor is under way */
  gboolean is_asked;
  guint wait; /* ticks until the next poll */
  guint failed_calls;

  gint64 reload_us; /* from this monotonic time on, the resource needs a reload; 0: it needs none */
  gboolean is_reloading;
  guint64 turn_revision; /* of another node's turn to reload */
  gint64 turn_seen_us;   /* when this node first saw that turn */
} CsCheckpointItem;

struct _CsCheckpointSync
{
  CsModel *model;
  CsDatabase *database;
  CsMonitors *monitors;
  CsCheckpointGetConfig get_config;
  gpointer user_data;
  GHashTable *items; /* resource id → CsCheckpointItem */
  gboolean is_stale; /* resources may have gained or lost checkpoints */
  gboolean needs_sweep;
  gboolean is_settled; /* the monitors have reported what was running before */
  gboolean is_closed;
  guint tick_id;
  guint soon_id;
};

CsCheckpointItem *cs_checkpoint_item_update (CsCheckpointSync *self, CsResource *resource);
void cs_checkpoint_item_unref (gpointer item);
CsCheckpointSlot *cs_checkpoint_item_find_slot (CsCheckpointItem *item, const char *path);
void cs_checkpoint_item_advance (CsCheckpointSync *self, CsCheckpointItem *item);
void
cs_checkpoint_item_ask (CsCheckpointItem *item, GTask *task, const char *path, CsCheckpointMode mode, guint64 revision);
void cs_checkpoint_sync_unref (CsCheckpointSync *self);

/* cs-checkpoint-reload.c */
void cs_checkpoint_reload_advance (CsCheckpointSync *self, CsCheckpointItem *item);

G_END_DECLS
