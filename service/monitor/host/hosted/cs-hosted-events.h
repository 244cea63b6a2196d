/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource-private.h"
#include "cs-hosted.h"

G_BEGIN_DECLS

/* What the module has reported through its handle. */
typedef struct
{
  GTree *status;     /* (owned) (nullable): what it publishes, as text by name */
  int is_health_due; /* (atomic): a report of its health is scheduled */
  guint checkpoint;  /* the last one that the main loop has taken */

  GMutex lock;        /* guards the fields below, which the module's threads set */
  GPtrArray *sources; /* (owned): GSource */
  gboolean has_source;
  gboolean is_told; /* an event is on its way to the main loop */
  guint new_checkpoint;
  char *progress; /* (owned) (nullable): the message of the last checkpoint */
  gboolean is_completed;
  ClusterResourceResult completion;
  GError *completion_error; /* (owned) (nullable) */
  char *new_suspicion;      /* (owned) (nullable) */
  gboolean is_certain;
} CsHostedEvents;

extern const ClusterResourceHost cs_hosted_host;

void cs_hosted_drop_sources (CsHosted *self);
void cs_hosted_forget_events (CsHosted *self);
void cs_hosted_reset_events (CsHosted *self);
void cs_hosted_init_events (CsHosted *self);
void cs_hosted_clear_events (CsHosted *self);
void cs_hosted_reset_progress (CsHosted *self);
void cs_hosted_count_progress (CsHosted *self);
char *cs_hosted_dup_progress (CsHosted *self);
char *cs_hosted_steal_suspicion (CsHosted *self, gboolean *is_certain);
void cs_hosted_take_completion (CsHosted *self);
char *cs_hosted_dup_status (CsHosted *self);
void cs_hosted_report_health (ClusterResource *resource);

G_END_DECLS
