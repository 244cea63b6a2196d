/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alarms.h"
#include "cs-call-pool.h"
#include "cs-configuration-review.h"
#include "cs-order.h"
#include "cs-report.h"

G_BEGIN_DECLS

/**
 * CsHosted:
 *
 * A resource inside its monitor: obeys orders, watches the time and the resource's health, and sees to it that entry points do not overlap.
 * Belongs to the main loop; only what the module calls back comes from other threads.
 */
typedef struct _CsHosted CsHosted;

/**
 * CsHostedContext:
 * @calls: the worker threads
 * @alarms: the timers
 * @run_dir: has the record of the lease
 * @run_directory: for records of processes
 * @uplink: (nullable): the connection to clusterd, for cs_monitor_ask()
 * @configuration: the part of the reviews that compares files, packages and users
 * @checkpoints: restores and saves the checkpoints
 * @report: (transfer full): tells clusterd
 * @quorum_lost: a quorum device was lost
 * @closed: the resource was closed and is to be freed
 * @user_data: for all of them
 *
 * What a resource asks of the monitor.
 */
typedef struct
{
  CsCallPool *calls;
  CsAlarms *alarms;
  const char *run_dir;
  const char *run_directory;
  GWeakRef *uplink;
  CsConfigurationReview *configuration;
  CsCheckpointAgent *checkpoints;
  void (*report) (CsReport *report, gpointer user_data);
  void (*quorum_lost) (const char *resource_id, const char *message, gpointer user_data);
  void (*closed) (CsHosted *hosted, gpointer user_data);
  gpointer user_data;
} CsHostedContext;

/**
 * CsControlFunc:
 * @call: a control that was answered, or refused (@error)
 * @user_data: as given
 */
typedef void (*CsControlFunc) (CsCall *call, gpointer user_data);

CsHosted   *cs_hosted_new     (const CsHostedContext       *context,
                               const ClusterResourceTable  *table,
                               const char                  *id,
                               GVariant                    *config);
void        cs_hosted_probe   (CsHosted                    *self,
                               const CsOrder               *order);
void        cs_hosted_forget_probes (CsHosted *self);
void        cs_hosted_give    (CsHosted                    *self,
                               CsOrder                     *order);
void        cs_hosted_refresh (CsHosted                    *self,
                               GVariant                    *config);
void        cs_hosted_control (CsHosted                    *self,
                               const char                  *verb,
                               GVariant                    *input,
                               guint                        timeout_ms,
                               CsControlFunc                answer,
                               gpointer                     user_data);
void        cs_hosted_repeat  (CsHosted                    *self);
void        cs_hosted_abandon (CsHosted                    *self,
                               const char                  *why);
GVariant   *cs_hosted_to_held (CsHosted                    *self);
GVariant   *cs_hosted_to_held_role (CsHosted               *self);
gboolean    cs_hosted_is_idle (CsHosted                    *self);
const char *cs_hosted_get_id  (CsHosted                    *self);
void        cs_hosted_unref   (CsHosted                    *self);

G_END_DECLS
