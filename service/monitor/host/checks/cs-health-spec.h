/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"
#include "cs-health-url.h"

G_BEGIN_DECLS

/* The settings of one health check. It is reference-counted and never changes, so any thread may read it. */
typedef struct
{
  GVariant *source; /* everything that the fields below were made from */
  char *target;     /* the URL or the command */
  CsHealthUrl *url; /* (nullable) */
  char **argv;      /* (nullable) */
  char *problem;    /* (nullable): why there is neither */
  char *user, *directory;
  char **environment;
  guint interval_ms, timeout_ms, misses;
  gboolean has_own_limits; /* a user has chosen the timeout or the misses, so even a hang takes all of them */
  gboolean asks_holder;    /* the URL names a virtual IP address that follows the instances of this clone */
  gboolean only_reports;
  gboolean is_trusted; /* it acts without having passed in this run */
  char *id;            /* (nullable): of the configuration of a HealthCheck */
} CsHealthSpec;

CsHealthSpec *cs_health_spec_new (CsInstance *instance, GVariant *config);
CsHealthSpec *cs_health_spec_new_for_module (CsInstance *instance, GVariant *config, guint is_alive_ms);
CsHealthSpec *cs_health_spec_ref (CsHealthSpec *self);
void cs_health_spec_unref (CsHealthSpec *self);
gboolean cs_health_spec_has_lost_address (const CsHealthSpec *self);
CsHealthAnswer cs_health_spec_run (const CsHealthSpec *self, CsCall *call, GCancellable *cancellable, char **message);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsHealthSpec, cs_health_spec_unref)

G_END_DECLS
